// Lays out the bands figure, which shows the same requests and faults in several runs. Each run is a chart with a
// horizontal lane for each client and replica.

import { centreOf, inflate, range, rectAround } from "../../geometry.js";
import { LAYER, SceneBuilder } from "../../scene.js";
import { TEXT } from "../../sizes.js";
import { BANDS, MEASURED } from "../../sizes/bands.js";
import { LaneChart } from "../lanes/chart.js";
import { roundTicks } from "../lanes/plot.js";
import { addFaultBars, addFaults } from "./faults.js";
import { clockMs, fillOf, replicasIn, spanOf } from "./grid.js";
import { addMeasures } from "./measures.js";
import { addOperations } from "./operations.js";

/**
 * @import { Rect } from "../../geometry.js"
 * @import { Style } from "../../scene.js"
 * @import { Figure, Grid, Panel } from "./grid.js"
 *
 * @typedef {object} Input
 * @property {Figure} figure
 * @property {Grid} grid
 * @property {number} nowMs later events are not shown
 * @property {import("../../../locale/keys.js").Translate} t
 * @property {string[][]} valueNames the translated names of each value, longest first
 *
 * @typedef {Input & {chart: LaneChart, panel: Panel, rows: Grid["panels"][number]}} Run
 */

/** Candidate positions of a label along a band, from its start to its end. */
const ALONG_BAND = range(101).map((percent) => percent / 100);

/** @param {Input} input @param {import("../../text.js").TextMeasurer} measurer */
export function bandsScene(input, measurer) {
  const { figure, grid } = input;
  const scene = new SceneBuilder(grid, measurer);
  /** @type {(bounds: Rect, rows: Rect[]) => LaneChart} */
  const chartOf = (bounds, rows) =>
    new LaneChart(scene, { bounds, lanes: rows.map((row) => centreOf(row).y), fontSize: grid.fontSize });
  figure.panels.forEach((panel, index) => {
    const rows = grid.panels[index];
    const chart = chartOf(rows.bounds, [...rows.clients, ...rows.replicas]);
    scene.group({ key: panel.id, role: "run", layer: LAYER.background }, () => {
      scene.rect(rows.frame, { fill: "panel", stroke: "line", radius: BANDS.panelRadius });
      addRun({ ...input, chart, panel, rows });
    });
  });
  const strip = chartOf(grid.strip, [grid.strip]);
  addFaultBars(strip, input);
  addAxis(strip, input);
  strip.placeLabels();
  return scene.finish();
}

/** @param {LaneChart} chart @param {Input} input */
function addAxis(chart, { figure, grid, t }) {
  const [startMs, endMs] = [clockMs(figure, 0), clockMs(figure, figure.endMs)];
  const { ticksMax } = figure.measured ? MEASURED : BANDS;
  const bottom = grid.axisY + BANDS.tickLength;
  const ticks = roundTicks(startMs, endMs, grid.strip.w > ticksMax * BANDS.tickSpacing ? ticksMax : 5);
  for (const ms of ticks) {
    const u = grid.x(ms - startMs);
    const hasUnit = ms === ticks[0] || (grid.isWide && ms < endMs);
    chart.rule({
      key: `tick ${ms}`,
      u,
      extent: [bottom, grid.axisY],
      style: { stroke: "soft" },
      label: {
        texts: hasUnit ? [t("bar.ms", { ms }), String(ms)] : [String(ms)],
        style: { colour: "soft" },
        positions: ({ w, h }) => [{ x: Math.min(u, grid.width - w / 2 - 2), y: bottom + h / 2 }],
      },
    });
  }
}

/**
 * Draws one run. Its parts are added in order of importance, so that the most important labels are placed first.
 * @param {Run} run
 */
function addRun(run) {
  const { chart, figure, grid, nowMs, t } = run;
  const names = replicasIn(figure, run.panel);
  const clients = figure.clients.map(([client, replica]) =>
    grid.isWide ? t("bands.client", { client, replica: names[replica] }) : client,
  );
  const replicas = names.map((name, node) => {
    const site = grid.isWide && figure.sites.find(({ nodes }) => nodes.includes(node));
    const room = grid.nameWidth - 3 * grid.fontSize;
    return site ? `${chart.scene.measurer.truncate(site.name, { size: grid.fontSize }, room)} ${name}` : name;
  });
  [...clients, ...replicas].forEach((name, lane) =>
    chart.lane({
      key: `lane ${lane}`,
      v: chart.lanes[lane],
      style: { stroke: undefined },
      label: {
        texts: [name],
        style: { paddingX: 2, ...(lane < clients.length ? { weight: 700 } : { colour: "soft" }) },
      },
    }),
  );
  chart.placeLabels();
  addFaults(run);
  addMeasures(run);
  addElections(run);
  addOperations(run);
  addAgreements(run);
  addValues(run);
  if (nowMs >= figure.endMs) addDivergence(run);
  else chart.rule({ key: "playhead", layer: LAYER.marks, u: grid.x(nowMs), style: { stroke: "ink", lineWidth: 1.5 } });
  chart.placeLabels();
}

/**
 * Draws a crown wherever a node becomes leader within the time span of the figure.
 * @param {Run} run
 */
function addElections({ chart, grid, panel: { elections = [] }, rows, nowMs }) {
  if (elections.every(([ms]) => ms === 0)) return;
  for (const [index, [ms, node]] of elections.filter(([time]) => time <= nowMs).entries()) {
    const size = grid.fontSize;
    const centre = { x: Math.min(grid.x(ms) + size / 2 + 2, chart.end), y: centreOf(rows.replicas[node]).y };
    chart.group({ key: `election ${index}` }, "election", LAYER.marks, () =>
      chart.scene.icon("crown", centre, size, {}),
    );
    chart.scene.placer.reserve(rectAround(centre, size));
  }
}

/** @param {Run} run @param {number} value @returns {{style: Style, hatch?: Style, texts: string[]}} */
function lookOf({ figure: { values, key }, valueNames }, value) {
  const [held, texts] = [values[value], valueNames[value]];
  const [name] = texts;
  const style = { fill: fillOf(value), radius: BANDS.radius };
  if (held.kind === "data") return { style, texts: key ? [`${key} = ${name}`, `${key}=${name}`, name] : [name] };
  if (held.kind === "down")
    return { style: { ...style, fill: "panel", stroke: "line" }, hatch: { stroke: "line" }, texts: [name] };
  const roles = new Set(values.flatMap((other) => (other.kind === "state" ? [other.role] : [])));
  return {
    style: { ...style, fill: fillOf([...roles].indexOf(held.role)), fillOpacity: MEASURED.stateOpacity },
    texts,
  };
}

/** @param {Run} run */
function addValues(run) {
  const { chart, figure, grid, panel, rows, nowMs } = run;
  const { radius } = BANDS;
  rows.replicas.forEach((row, replica) => {
    if (nowMs < figure.endMs)
      chart.span({ key: `future ${replica}`, ...spanOf(row), style: { fill: "line", opacity: 0.3, radius } });
    panel.bands[replica].forEach(({ value, fromMs, toMs }, index) => {
      if (fromMs > nowMs) return;
      const band = grid.during(row, fromMs, Math.min(toMs, nowMs));
      const { texts, ...look } = lookOf(run, value);
      chart.span({
        key: `value ${replica} ${index}`,
        role: "value",
        ...spanOf(inflate(band, -0.5, 0)),
        ...look,
        label: {
          texts,
          gap: BANDS.replicaInset,
          positions: (size) => [
            ...chart.within(inflate(band, -2), size, ALONG_BAND),
            ...chart.within(inflate(band, 2), size, [0.5]),
          ],
        },
      });
    });
  });
}

/**
 * Adds the label that says how a run ended. If no position is free, the label may cover a line that crosses the lanes.
 * @param {LaneChart} chart @param {Parameters<LaneChart["label"]>[0]} label
 */
function addEnding(chart, label) {
  if (chart.label(label)) return;
  const style = { fill: /** @type {const} */ ("panel"), radius: BANDS.radius, ...label.style };
  chart.label({ ...label, style, priority: "required", displaces: true });
}

/**
 * Draws a line across the replicas at each time they converge, and a "converged" label if they stay converged to the
 * end.
 * @param {Run} run
 */
function addAgreements({ chart, grid, panel: { agreements = [], ending }, rows, nowMs, t }) {
  if (agreements.length === 0) return;
  const [first, middle, last] = rows.replicas;
  /** @type {[number, number]} */
  const extent = [first.y - 1, last.y + last.h + 1];
  agreements.forEach((ms, index) => {
    if (ms > nowMs) return;
    const u = grid.x(ms);
    const isLasting = ending === "converged" && index === agreements.length - 1;
    chart.rule({
      key: `agreement ${index}`,
      layer: LAYER.marks,
      u,
      extent,
      style: { stroke: "ok", lineWidth: isLasting ? 4 : 2 },
    });
    if (isLasting) {
      const paddingY = (middle.h - TEXT.lineHeightEm * grid.fontSize) / 2;
      addEnding(chart, {
        key: "converged",
        texts: [t("bands.ending.converged")],
        style: {
          icon: "check",
          weight: 700,
          colour: "panel",
          fill: "ok",
          radius: BANDS.radius,
          paddingX: BANDS.flagPadding,
          paddingY,
        },
        positions: ({ w }) =>
          [middle, first, last].flatMap((row) =>
            [u + w / 2, u - w / 2, chart.end - w / 2]
              .filter((x) => x + w / 2 <= chart.end + 1)
              .map((x) => ({ x, y: centreOf(row).y })),
          ),
      });
    }
    chart.scene.placer.reserve(chart.area(u - 4, u + 4, extent), { yields: true });
  });
}

/** Labels the replica that differs from the others at the end. @param {Run} run */
function addDivergence({
  chart,
  figure: { endMs },
  grid,
  panel: { ending = "unchanged", oddReplica = null },
  rows,
  t,
}) {
  if (oddReplica === null || ending === "converged" || ending === "unchanged") return;
  // The first quarter of the replica's lane is kept free for the name of its value.
  const rest = grid.during(rows.replicas[oddReplica], endMs / 4, endMs);
  addEnding(chart, {
    key: "ending",
    role: ending,
    texts: [t(`bands.ending.${ending}`, { ms: endMs }), t(`bands.short.${ending}`)],
    style: {
      weight: ending === "masked" ? 400 : 700,
      colour: ending === "never" ? "bad" : "ink",
      paddingX: BANDS.flagPadding,
    },
    positions: (size) => chart.within(rest, size, ALONG_BAND).reverse(),
  });
}
