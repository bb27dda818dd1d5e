// Draws the faults of the bands figure: a bar for each fault above the runs, and a shaded area in each run.

import { centreOf, inflate, range } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { BANDS } from "../../sizes/bands.js";
import { PLANNED, faultsIn, isTorn, sharedNames, spanOf } from "./grid.js";

/**
 * @import { FaultView as Fault } from "../../../../crates/web/types/compare.js"
 * @import { Point, Size } from "../../geometry.js"
 * @import { LaneChart } from "../lanes/chart.js"
 * @import { Input, Run } from "./bands.js"
 */

const SOFT = /** @type {const} */ ({ colour: "soft", paddingX: 2 });

/** A fault's names, longest first. @param {Input["t"]} t @param {Input["figure"]} figure @param {Fault} fault */
export function faultNames(t, figure, { kind, subjects, role, takesClients }) {
  const values = { replica: role ? t(`compare.role.${role}`) : sharedNames(t, figure, subjects) };
  if (kind !== "partition") return [t(`compare.fault.${kind}`, values), t(`compare.short.${kind}`, values)];
  const short = t("bands.cutOff", values);
  if (subjects.length > 1) return [t(takesClients ? "compare.cut.theirClients" : "compare.cut.many", values), short];
  return [...(takesClients ? [t("compare.cut.itsClients", values)] : []), t("bands.partition", values), short];
}

/** @param {LaneChart} chart @param {Input} input */
export function addFaultBars(chart, input) {
  const { figure, grid, t } = input;
  for (const index of figure.faults.keys()) addBar(chart, input, index);
  if (figure.faults.length > 0 || figure.replicas.length === 1) return;
  chart.span({ key: "no fault", ...spanOf(grid.strip), style: PLANNED });
  chart.scene.text(t("bands.addPartition"), centreOf(grid.strip), {
    ...SOFT,
    size: grid.fontSize,
    align: "center",
    maxWidth: grid.strip.w,
  });
}

/** @param {LaneChart} chart @param {Input} input @param {number} index */
function addBar(chart, { figure, grid, t }, index) {
  const { faults, endMs } = figure;
  const [fault, strip, key] = [faults[index], grid.strips[index], `fault ${index}`];
  const bar = grid.during(strip, fault.fromMs, fault.toMs);
  const { y } = centreOf(bar);
  chart.span({ key, ...spanOf(bar), style: { fill: "bad", fillOpacity: 0.15 } });
  const inner = inflate(bar, -Math.min(BANDS.gripInset, bar.w / 4), -bar.h / 4);
  for (const [end, u] of [inner.x, inner.x + inner.w].entries()) {
    const style = /** @type {const} */ ({ stroke: "bad", lineWidth: 2 });
    chart.event({ key: `${key} grip ${end}`, shape: "tick", u, v: y, radius: inner.h / 2, style });
  }
  /** @param {(size: Size) => Point[]} positions */
  const addName = (positions) =>
    chart.label({
      key: `${key} name`,
      texts: faultNames(t, figure, fault),
      style: { ...SOFT, colour: "bad", weight: 700 },
      positions,
    });
  // If several faults share a row, a label beside one bar could cover another bar.
  const isAlone = grid.strips.every((other) => other === strip || other.y !== strip.y);
  const beside = (/** @type {Size} */ size) => (isAlone ? chart.inLine(bar, size).map(({ x }) => ({ x, y })) : []);
  if (!addName((size) => chart.within(inner, size))) addName(beside);
  if (fault.toMs < endMs && fault.kind !== "loss")
    chart.label({
      key: `${key} end`,
      texts: [t(fault.kind === "partition" ? "bands.healed" : `compare.ended.${fault.kind}`)],
      style: SOFT,
      positions: (size) => beside(size).filter(({ x }) => x > bar.x),
    });
}

/**
 * Shades the duration of each fault in one run, and draws a jagged line between the sides of a partition.
 * @param {Run} run
 */
export function addFaults({ chart, figure, grid, panel, rows: { gaps, bounds } }) {
  for (const [index, fault] of faultsIn(figure, panel).entries()) {
    const { x, w } = grid.during(bounds, fault.fromMs, fault.toMs);
    chart.region({ key: `fault ${index}`, from: x, to: x + w, style: { fill: "bad", fillOpacity: 0.07 } });
    const teeth = Math.max(2, Math.round(w / BANDS.tooth.w));
    chart.group({ key: `tear ${index}` }, "cut", LAYER.marks, () => {
      for (const row of gaps.filter((_, gap) => isTorn(fault, gap))) {
        const points = range(teeth + 1).map((tooth) =>
          chart.point(x + (tooth * w) / teeth, centreOf(row).y + (-1) ** tooth * BANDS.tooth.h),
        );
        chart.scene.path(points, { stroke: "bad", lineWidth: 2 });
      }
    });
  }
}
