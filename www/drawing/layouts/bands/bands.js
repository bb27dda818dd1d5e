// The figure "Strong, weak, eventual": one script in three runs, each a lane chart of clients and replicas.

import { centreOf, inflate, range } from "../../geometry.js";
import { LAYER, SceneBuilder } from "../../scene.js";
import { TEXT } from "../../sizes.js";
import { BANDS } from "../../sizes/bands.js";
import { LaneChart } from "../lanes/chart.js";
import { roundTicks } from "../lanes/plot.js";
import { PLANNED, VALUE_FILLS, spanOf } from "./grid.js";
import { addOperations } from "./operations.js";

/**
 * @import { Bands, BandsPanel, BandsPartition } from "../../../../src/page/types.js"
 * @import { Rect, Size } from "../../geometry.js"
 * @import { Grid } from "./grid.js"
 *
 * @typedef {object} Input
 * @property {Bands} figure
 * @property {Grid} grid
 * @property {number} nowMs later events are not shown
 * @property {import("../../../locale/keys.js").Translate} t
 * @property {string[]} valueNames translated
 *
 * @typedef {Input & {chart: LaneChart, panel: BandsPanel, rows: Grid["panels"][number]}} Run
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
  addPartitionBar(strip, input);
  addAxis(strip, input);
  strip.placeLabels();
  return scene.finish();
}

/** @param {LaneChart} chart @param {Input} input */
function addPartitionBar(chart, { figure: { partition, replicas, endMs }, grid, t }) {
  const soft = /** @type {const} */ ({ colour: "soft", paddingX: 2 });
  if (!partition) {
    chart.span({ key: "partition", ...spanOf(grid.strip), style: PLANNED });
    chart.scene.text(t("bands.addPartition"), centreOf(grid.strip), {
      ...soft,
      size: grid.fontSize,
      align: "center",
      maxWidth: grid.strip.w,
    });
    return;
  }
  const bar = grid.during(grid.strip, partition.fromMs, partition.toMs);
  chart.span({ key: "partition", ...spanOf(bar), style: { fill: "bad", fillOpacity: 0.15 } });
  const inner = inflate(bar, -Math.min(BANDS.gripInset, bar.w / 4), -bar.h / 4);
  [inner.x, inner.x + inner.w].forEach((u, end) =>
    chart.event({
      key: `grip ${end}`,
      shape: "tick",
      u,
      v: chart.lanes[0],
      radius: inner.h / 2,
      style: { stroke: "bad", lineWidth: 2 },
    }),
  );
  const values = { replica: replicas[partition.replica] };
  /** @param {(size: Size) => import("../../geometry.js").Point[]} positions */
  const addName = (positions) =>
    chart.label({
      key: "cut off",
      texts: [t("bands.partition", values), t("bands.cutOff", values)],
      style: { ...soft, colour: "bad", weight: 700 },
      positions,
    });
  const beside = (/** @type {Size} */ size) => chart.inLine(bar, size).map(({ x }) => ({ x, y: chart.lanes[0] }));
  if (!addName((size) => chart.within(inner, size))) addName(beside);
  if (partition.toMs < endMs)
    chart.label({
      key: "healed",
      texts: [t("bands.healed")],
      style: soft,
      positions: (size) => beside(size).slice(0, 1),
    });
}

/** @param {LaneChart} chart @param {Input} input */
function addAxis(chart, { figure: { endMs }, grid, t }) {
  const bottom = grid.axisY + BANDS.tickLength;
  for (const ms of roundTicks(0, endMs, grid.strip.w > 10 * BANDS.tickSpacing ? 10 : 5)) {
    const u = grid.x(ms);
    const hasUnit = ms === 0 || (grid.isWide && ms < endMs);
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

/** Parts are added in the order of their labels' importance. @param {Run} run */
function addRun(run) {
  const { chart, figure, grid, nowMs, t } = run;
  const clients = figure.clients.map(([client, replica]) =>
    grid.isWide ? t("bands.client", { client, replica: figure.replicas[replica] }) : client,
  );
  [...clients, ...figure.replicas].forEach((name, lane) =>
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
  if (figure.partition) addPartition(run, figure.partition);
  addOperations(run);
  addAgreements(run);
  addValues(run);
  if (nowMs >= figure.endMs) addDivergence(run);
  else chart.rule({ key: "playhead", layer: LAYER.marks, u: grid.x(nowMs), style: { stroke: "ink", lineWidth: 1.5 } });
  chart.placeLabels();
}

/** The partition's shade, and a torn edge between its replica and each neighbour. @param {Run} run @param {BandsPartition} partition */
function addPartition({ chart, grid, rows: { replicas } }, { fromMs, toMs, replica }) {
  const [from, to] = [fromMs, toMs].map(grid.x);
  chart.region({ key: "partition", from, to, style: { fill: "bad", fillOpacity: 0.07 } });
  const teeth = Math.max(2, Math.round((to - from) / BANDS.tooth.w));
  chart.group({ key: "tear" }, "cut", LAYER.marks, () => {
    for (const neighbour of [replicas[replica - 1], replicas[replica + 1]].filter(Boolean)) {
      const v = (centreOf(neighbour).y + centreOf(replicas[replica]).y) / 2;
      const points = range(teeth + 1).map((tooth) =>
        chart.point(from + (tooth * (to - from)) / teeth, v + (-1) ** tooth * BANDS.tooth.h),
      );
      chart.scene.path(points, { stroke: "bad", lineWidth: 2 });
    }
  });
}

/** @param {Run} run */
function addValues({ chart, figure, grid, panel, rows, nowMs, valueNames }) {
  const { radius } = BANDS;
  rows.replicas.forEach((row, replica) => {
    if (nowMs < figure.endMs)
      chart.span({ key: `future ${replica}`, ...spanOf(row), style: { fill: "line", opacity: 0.3, radius } });
    panel.bands[replica].forEach(({ value, fromMs, toMs }, index) => {
      if (fromMs > nowMs) return;
      const band = grid.during(row, fromMs, Math.min(toMs, nowMs));
      chart.span({
        key: `value ${replica} ${index}`,
        role: "value",
        ...spanOf(inflate(band, -0.5, 0)),
        style: { fill: VALUE_FILLS[value], radius },
        label: {
          texts: [valueNames[value]],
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

/** The label of a run's ending covers a line across the lanes if no position is free. @param {LaneChart} chart @param {Parameters<LaneChart["label"]>[0]} label */
function addEnding(chart, label) {
  if (chart.label(label)) return;
  const style = { fill: /** @type {const} */ ("panel"), radius: BANDS.radius, ...label.style };
  chart.label({ ...label, style, priority: "required", displaces: true });
}

/** A line wherever the replicas come to agree, with a flag if the agreement lasts. @param {Run} run */
function addAgreements({ chart, grid, panel: { agreements, ending }, rows, nowMs, t }) {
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
function addDivergence({ chart, figure: { endMs }, grid, panel: { ending, oddReplica }, rows, t }) {
  if (oddReplica === null || ending === "converged" || ending === "unchanged") return;
  // The start of the band is left to the name of its value.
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
