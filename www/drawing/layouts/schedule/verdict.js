// The verdicts on a schedule: one for each isolation level, and that of the present level in full, with the
// application's gauge and the dependency cycle.

import { between, centreOf, curve, distance, inflate, rectAround } from "../../geometry.js";
import { TEXT } from "../../sizes.js";
import { SCHEDULE } from "../../sizes/bands.js";
import { withoutTop } from "../context.js";
import { addLines, colourOf } from "./grid.js";

/**
 * @import { CellState } from "../../../../crates/web/types/types.js"
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Grid, Line } from "./grid.js"
 */

/** A text with the sign and the colour of its state. @param {string} text @param {CellState} state @returns {Line} */
function signed(text, state, prefix = "") {
  const sign = text && { bad: "✗ ", settled: "✓ " }[/** @type {string} */ (state)];
  const colour = state === "bad" ? "bad" : "ok";
  return { texts: [prefix, ""].map((start) => `${start}${sign ?? ""}${text}`), colour: sign ? colour : "soft" };
}

/** Puts the button for the table of anomalies at the end of an area, and returns the rest. @param {Grid} grid @param {Rect} area @param {number} top */
export function addTableButton(grid, area, top) {
  const { scene, small, t } = grid;
  if (!grid.view.hasTable || !grid.isInteractive) return area;
  const [key, w] = ["levels table", SCHEDULE.tableButtonEm * small];
  const bounds = { ...withoutTop(area, top), x: area.x + area.w - w, w };
  const texts = [t("versions.allLevels"), t("versions.allAnomalies")];
  scene.group({ key, role: "button", motion: "none" }, () => {
    scene.rect(bounds, { fill: "panel", stroke: "ink", radius: SCHEDULE.radius });
    addLines(
      grid,
      bounds,
      texts.map((text) => ({ texts: [text] })),
    );
  });
  const attributes = { "aria-label": texts.join(" "), "aria-haspopup": "dialog" };
  scene.controls.push({ key, bounds, target: { type: "level" }, attributes });
  return { ...area, w: area.w - w - SCHEDULE.padding };
}

/**
 * Draws a button for each isolation level, which opens the same interleaving at that level.
 * @param {Grid} grid @param {Rect} area @param {number} rowCount @param {number} familyHeight
 */
export function addLevels(grid, area, rowCount, familyHeight) {
  const { scene, view, em, small, t } = grid;
  const { padding: gap, radius } = SCHEDULE;
  const perRow = Math.ceil(view.levels.length / rowCount);
  view.levels.forEach(({ text, note, state }, level) => {
    const row = Math.floor(level / perRow);
    const [dx, dy] = [(area.w + gap) / Math.min(perRow, view.levels.length - row * perRow), (area.h + gap) / rowCount];
    const slot = { x: area.x + (level % perRow) * dx, y: area.y + row * dy, w: dx - gap, h: dy - gap };
    const [bounds, family] = [withoutTop(slot, familyHeight), view.families[level]];
    const [header, size] = [{ ...bounds, h: bounds.h / 2 }, bounds.w > 10 * em ? em : small];
    const [key, isChosen] = [`level ${level}`, level === view.level];
    scene.group({ key, role: "level", motion: "none" }, () => {
      if (family !== view.families[level - 1])
        addLines(grid, { ...slot, h: familyHeight }, [{ texts: [family], weight: 700, align: "left" }]);
      scene.rect(bounds, { fill: "panel", stroke: isChosen ? "ink" : "line", lineWidth: isChosen ? 2 : 1, radius });
      if (isChosen) scene.rect(header, { fill: "ink", radius });
      addLines(grid, header, [{ texts: [text], size, colour: isChosen ? "bg" : "soft" }]);
      const result = note ? signed(note, state) : { ...signed("", "open"), texts: [t("versions.pending"), "–"] };
      if (state === "bad") result.texts = [...result.texts, note];
      addLines(grid, withoutTop(bounds, header.h), [{ ...result, size, weight: isChosen ? 700 : 400 }]);
    });
    const attributes = {
      "aria-label": `${family} ${text}${note && t("page.colon")}${note}`.trim(),
      "aria-description": t("versions.levels"),
      "aria-pressed": String(isChosen),
    };
    if (grid.isInteractive)
      scene.controls.push({
        key,
        bounds,
        target: { type: "level", level: view.firstLevel + level, isChosen },
        attributes,
      });
  });
}

/** @param {Grid} grid @param {Rect} box @param {boolean} isColumn */
export function addVerdict(grid, box, isColumn) {
  const { scene, view } = grid;
  const isBad = view.verdict.state === "bad";
  scene.group({ key: "verdict", role: "verdict", motion: "none" }, () => {
    scene.rect(box, {
      fill: "panel",
      stroke: isBad ? "bad" : "line",
      lineWidth: isBad ? 2 : 1,
      radius: SCHEDULE.radius,
    });
    (isColumn ? addColumn : addFooter)(grid, inflate(box, -SCHEDULE.margin, 0));
  });
}

/** @param {Grid} grid */
function resultOf({ view: { verdict, classified }, t }, prefix = "") {
  const anomaly = classified ? `${verdict.name} (${verdict.class})` : verdict.name;
  const other = t(verdict.state === "open" ? "versions.none" : "versions.serializable");
  if (verdict.state !== "bad") return signed(other, verdict.state, prefix);
  const line = signed(anomaly, "bad", prefix);
  return { ...line, texts: [...line.texts, ...signed(verdict.name, "bad").texts] };
}

/** @param {Grid} grid @param {Rect} box */
function addFooter(grid, box) {
  const { scene, view, em, t } = grid;
  const [[name, gauge], colon] = [view.gauge, t("page.colon")];
  if (!gauge || !grid.isNarrow) {
    const lines = [resultOf(grid, t("versions.checker") + colon)];
    if (gauge) lines.unshift(signed(gauge.note, gauge.state, `${name.text}${colon}${gauge.text} · `));
    const w = box.w / lines.length;
    return lines.forEach((line, index) => addLines(grid, { ...box, x: box.x + index * w, w }, [line]));
  }
  const colour = gauge.state === "bad" ? "bad" : "ink";
  const position = { x: box.x + SCHEDULE.gap, y: centreOf(box).y };
  const size = box.h > 4 * em && box.w > 26 * em ? em + 2 : em;
  const large = Math.min(0.7 * box.h, (em * box.w) / 4 / grid.measurer.width(gauge.text, { size: em, weight: 700 }));
  const indent =
    2 * SCHEDULE.gap +
    scene.text(gauge.text, position, { size: Math.max(em, large), colour, weight: 700, maxWidth: box.w / 4 });
  addLines(grid, { ...box, x: box.x + indent, w: box.w - indent }, [
    {
      ...signed(gauge.note, gauge.state, name.text + (gauge.state === "open" ? colon : " ")),
      colour,
      size,
      align: "left",
    },
    { ...resultOf(grid), size: size + 2, weight: 700, align: "left" },
  ]);
}

/** @param {Grid} grid @param {Rect} box */
function addColumn(grid, box) {
  const { scene, view, em, small, t } = grid;
  const [[name, gauge], { why, edges, state }] = [view.gauge, view.verdict];
  if (gauge) {
    const h = Math.min(SCHEDULE.gaugeEm * em, box.h / 3);
    addLines(grid, { ...box, h }, [
      { texts: [name.text], size: em },
      {
        texts: [gauge.text],
        size: Math.min(0.38 * h, (1.4 * box.w) / gauge.text.length),
        weight: 700,
        colour: gauge.state === "bad" ? "bad" : "ink",
      },
      { ...signed(gauge.note, gauge.state), size: em, weight: 700 },
    ]);
    box = withoutTop(box, h);
    scene.rect({ ...inflate(box, -SCHEDULE.gap, 0), h: 1 }, { fill: "line" });
  }
  const heading = { ...box, h: em + small + 3 * SCHEDULE.gap };
  addLines(grid, heading, [
    { texts: [t("versions.checker")], colour: "soft" },
    { ...resultOf(grid), size: em, weight: 700 },
  ]);

  const rest = inflate(withoutTop(box, heading.h), 0, -SCHEDULE.margin);
  const lineHeight = TEXT.lineHeightEm * small;
  const lines = grid.measurer.wrap(why, { size: small }, box.w - SCHEDULE.gap).slice(0, rest.h / lineHeight);
  const h = lines.length * lineHeight;
  const [colour, hasCycle] = [/** @type {"bad" | "client"} */ (state === "bad" ? "bad" : "client"), edges.length > 0];
  const reason = hasCycle ? withoutTop(rest, rest.h - h) : { ...rest, h };
  addLines(
    grid,
    reason,
    lines.map((text) => ({ texts: [text], colour: hasCycle ? colour : "ink" })),
  );
  if (hasCycle) (edges.length > 2 ? addTriangle : addCycle)(grid, { ...rest, h: rest.h - h - SCHEDULE.margin }, colour);
}

/**
 * Draws a dependency cycle of two transactions: T1 above T2, with a labelled arrow in each direction.
 * @param {Grid} grid @param {Rect} box @param {import("../../scene.js").Colour} stroke
 */
function addCycle(grid, box, stroke) {
  const { scene, view, small } = grid;
  const { nodeEm, maxRadius, bow } = SCHEDULE.cycle;
  const { x, y } = centreOf(box);
  const nodeRadius = nodeEm * small;
  const radius = Math.min(maxRadius, box.h / 2 - nodeRadius);
  const edges = view.verdict.edges.toSorted((a, b) => a.at - b.at);
  edges.forEach(({ at: transaction, text }, index) => {
    /** @type {(dx: number, dy: number) => Point} */
    const point = (dx, dy) => (index === 0 ? { x: x + dx, y: y + dy } : { x: x - dx, y: y - dy });
    const [from, to] = [-1, 1].map((end) => point(nodeRadius + 2, end * (radius - SCHEDULE.padding)));
    scene.path(curve(from, point(bow * box.w, 0), to), { stroke, lineWidth: 2.5, arrow: true });
    addEdgeLabel(grid, text, point(box.w / 4, 0), box.w / 2 - SCHEDULE.padding);
    addNode(grid, transaction, point(0, -radius));
  });
}

/** A cycle of three transactions, clockwise from the top. @type {typeof addCycle} */
function addTriangle(grid, box, stroke) {
  const radius = SCHEDULE.cycle.nodeEm * grid.small;
  const { x, y, w, h } = inflate({ ...box, h: Math.min(box.h, box.w) }, -radius - SCHEDULE.margin);
  const corners = [
    { x: x + w / 2, y },
    { x: x + w, y: y + h },
    { x, y: y + h },
  ];
  grid.view.verdict.edges.forEach(({ at: transaction, text }, index) => {
    const [from, to] = [corners[index], corners[(index + 1) % 3]];
    const inset = (radius + 2) / distance(from, to);
    grid.scene.path([between(from, to, inset), between(to, from, inset)], { stroke, lineWidth: 2.5, arrow: true });
    addEdgeLabel(grid, text, between(from, to, 0.5), w / 2 - 2);
    addNode(grid, transaction, from);
  });
}

/** @param {Grid} grid @param {string} text @param {Point} centre @param {number} width */
function addEdgeLabel(grid, text, centre, width) {
  const pill = rectAround(centre, width, SCHEDULE.pillEm * grid.small);
  grid.scene.rect(pill, { fill: "panel", stroke: "ink", radius: grid.small });
  addLines(grid, pill, [{ texts: [text] }]);
}

/** @param {Grid} grid @param {number} transaction @param {Point} centre */
function addNode(grid, transaction, centre) {
  const [radius, colour] = [SCHEDULE.cycle.nodeEm * grid.small, colourOf(transaction)];
  const node = rectAround(centre, 2 * radius);
  grid.scene.rect(node, { fill: "panel", stroke: colour, lineWidth: 2, radius });
  addLines(grid, node, [{ texts: [`T${transaction}`], weight: 700, colour }]);
}
