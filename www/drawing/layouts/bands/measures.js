// Draws the measurements of one run in a comparison: beside the lanes in a wide figure, and otherwise as a table below
// them.

import { rectAround } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { MEASURED } from "../../sizes/bands.js";

/**
 * @import { Compared, Group, Measure } from "../../../../crates/web/types/compare.js"
 * @import { Rect } from "../../geometry.js"
 * @import { Colour, SceneBuilder } from "../../scene.js"
 * @import { Input, Run } from "./bands.js"
 * @typedef {{name: string, text: string, mark: Colour | false}} Cell
 */

/** @param {Input["t"]} t @param {Measure} measure @param {Compared["period"]} period @returns {Cell[]} */
export function cellsOf(t, { due, answered, unanswered, reads, stale, longestMs, waits, awaitsEnd }, period) {
  const length = `${unanswered > 0 ? "≥ " : ""}${t("bar.ms", { ms: longestMs })}`;
  return [
    {
      name: t("compare.answered"),
      text: t("compare.of", { part: answered, whole: due }),
      mark: answered < due && "ink",
    },
    {
      name: t("compare.staleReads"),
      text: reads > 0 ? t("compare.of", { part: stale, whole: reads }) : "–",
      mark: stale > 0 && "bad",
    },
    {
      name: t("compare.longestWait"),
      text: awaitsEnd ? t(`compare.untilShort.${period}`) : length,
      mark: waits && "ink",
    },
  ];
}

/**
 * Returns the name of a group of clients, such as "Cut off: B, C".
 * @param {Input["t"]} t @param {Compared["clients"]} all @param {Group} group
 */
export const groupName = (t, all, { location, clients }) =>
  t(`compare.group.${location}`, { clients: clients.map((client) => all[client][0]).join(", ") });

/** @param {Run} run */
export function addMeasures(run) {
  const { chart, figure, grid, panel, rows, t } = run;
  const { measured } = figure;
  if (!measured || !panel.measures?.length) return;
  const cells = panel.measures.map((measure) => cellsOf(t, measure, measured.period));
  chart.scene.group({ key: "measures", role: "measures", layer: LAYER.labels }, () => {
    const { x, y, w, h } = rows.measures;
    chart.scene.path([{ x, y }, grid.isWide ? { x, y: y + h } : { x: x + w, y }], { stroke: "line" });
    (grid.isWide ? addBlocks : addTable)(run, measured, cells);
  });
}

/** @typedef {(run: Run, measured: Pick<Compared, "period" | "groups">, cells: Cell[][]) => void} Arrangement */

/** @type {Arrangement} */
function addBlocks({ chart: { scene }, figure, grid, rows, t }, { period, groups }, cells) {
  const { x, y, w, h } = rows.measures;
  const { padding, groupHeight, fonts } = MEASURED;
  const [height, column, maxWidth] = [h / groups.length, (w - padding) / 3, w - 2 * padding];
  const soft = /** @type {const} */ ({ colour: "soft", align: "center" });
  if (rows === grid.panels[0]) {
    const title = rectAround({ x: x + w / 2, y: y - fonts.title }, maxWidth, fonts.title);
    scene.placer.reserve(title);
    scene.text(
      t(`compare.period.${period}`),
      { x: x + w / 2, y: y - fonts.title },
      { ...soft, size: fonts.title, maxWidth },
    );
  }
  for (const [index, group] of groups.entries()) {
    const top = y + index * height;
    const [middle, offset] = [top + height / 2, groupHeight / 3];
    if (index > 0)
      scene.path(
        [
          { x, y: top },
          { x: x + w, y: top },
        ],
        { stroke: "line" },
      );
    const heading = { size: fonts.title, weight: 700, maxWidth };
    scene.text(groupName(t, figure.clients, group), { x: x + padding, y: middle - offset }, heading);
    for (const [place, cell] of cells[index].entries()) {
      const centre = { x: x + padding / 2 + (place + 0.5) * column, y: middle };
      addCell(scene, cell, rectAround(centre, column - 2, offset), fonts.value);
      scene.text(cell.name, { x: centre.x, y: middle + offset - 2 }, { ...soft, size: fonts.name, maxWidth: column });
    }
  }
}

/** @type {Arrangement} */
function addTable({ chart: { scene }, rows, t }, { period, groups }, cells) {
  const { x, y, w, h } = rows.measures;
  const { padding, rowHeight, fonts } = MEASURED;
  const [column, pitch] = [(w - padding) / 4, (h - 2) / (groups.length + 1)];
  /** @type {(place: number, row: number) => {x: number, y: number}} */
  const at = (place, row) => ({ x: x + padding - 4 + place * column, y: y + 1 + (row + 0.5) * pitch });
  const soft = /** @type {const} */ ({ size: fonts.name, maxWidth: column - 2, colour: "soft" });
  scene.text(t(`compare.periodShort.${period}`), at(0, 0), { ...soft, colour: "ink", weight: 700 });
  for (const [place, { name }] of cells[0].entries())
    scene.text(name, at(place + 1.5, 0), { ...soft, align: "center" });
  for (const [row, { location }] of groups.entries()) {
    scene.text(t(`compare.groupShort.${location}`), at(0, row + 1), soft);
    for (const [place, cell] of cells[row].entries())
      addCell(scene, cell, rectAround(at(place + 1.5, row + 1), column - 2, rowHeight - 2), fonts.name);
  }
}

/** @param {SceneBuilder} scene @param {Cell} cell @param {Rect} room @param {number} largest font size */
function addCell(scene, { text, mark }, { x, y, w, h }, largest) {
  const [centre, weight, maxWidth] = [{ x: x + w / 2, y: y + h / 2 }, mark ? 700 : 400, w - MEASURED.cellRadius];
  const widthAt = (/** @type {number} */ size) => scene.measurer.width(text, { size, weight });
  const size = widthAt(largest) <= maxWidth ? largest : MEASURED.fonts.name;
  const width = Math.min(w, widthAt(size) + MEASURED.padding);
  if (mark) scene.rect(rectAround(centre, width, h), { fill: mark, radius: MEASURED.cellRadius });
  scene.text(text, centre, { size, weight, maxWidth, align: "center", colour: mark ? "panel" : "ink" });
}
