// The regions behind the lanes: the causal past and future of an event, and the two sides of a snapshot's cut.

import { LAYER } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { GUIDE } from "../../sizes/lanes.js";
import { addLegend } from "./guides.js";
import { RELATION_FILLS } from "./stamps.js";

/**
 * @import { Cone } from "../../../../crates/web/types/space-time.js"
 * @import { Axis } from "./axis.js"
 * @import { Context } from "./space-time.js"
 */

const REGION_OPACITY = 0.32;
/** Among the many arrows of free play, a black cut would look like a message. */
const LIVE_CUT_OPACITY = 0.3;

/**
 * Returns the position along the lanes at which the shaded regions end, a little after the current step.
 * @param {Context} context @param {Axis} axis
 */
const horizonOf = ({ chart, diagram: { now }, em }, { us, tail }) =>
  now === us.length - 1 ? chart.end : Math.min(chart.end, us[now] + Math.max(tail, GUIDE.regionMarginEm * em));

/** @param {Context} context @param {string} text @param {number} weight @returns {import("../lanes/chart.js").Label} */
const title = ({ chart, em }, text, weight) => ({
  texts: [text],
  priority: "optional",
  style: chart.isVertical ? { weight, fill: "bg" } : { weight, size: em, paddingY: GUIDE.inset / 2 },
});

/** @param {Context} context @param {Axis} axis @param {Cone} cone */
export function addCone(context, axis, cone) {
  const { chart, nodes, em, t, diagram } = context;
  const [{ us }, horizon] = [axis, horizonOf(context, axis)];
  /** A boundary passes between two steps, so that each event is clearly on one side. @type {(steps: Cone["past"], side: number, fallback: number) => import("../../geometry.js").Point[]} */
  const boundary = (steps, side, fallback) =>
    steps.map((step, node) => {
      if (step === null) return chart.point(fallback, nodes[node]);
      const margin = Math.min(GUIDE.regionMarginEm * em, Math.abs((us[step + side] ?? Infinity) - us[step]) / 2);
      return chart.point(us[step] + (node === cone.node ? 0 : side * margin), nodes[node]);
    });
  const [past, future] = [boundary(cone.past, 1, chart.start), boundary(cone.future, -1, horizon)];
  const [vector] = diagram.stamps.flatMap(({ content }) =>
    content.kind === "vector" && content.relation === "chosen" ? `[${content.entries.join(", ")}]` : [],
  );
  const edges = [chart.start, past, future, horizon];
  /** @type {const} */ (["past", "concurrent", "future"]).forEach((key, index) => {
    const style = { fill: RELATION_FILLS[key], opacity: REGION_OPACITY };
    const label = title(context, t(`lanes.${key}`), 700);
    if (key === "past" && context.isLive) label.texts = [t("lanes.pastOf", { vector }), ...label.texts];
    chart.region({ key, from: edges[index], to: edges[index + 1], style, label });
  });
  // The chosen event divides the concurrent region in two, and each part gets the title.
  const [first, last] = [Math.min(...nodes), Math.max(...nodes)].map((v) => nodes.indexOf(v));
  if (cone.node !== first && cone.node !== last) {
    const [from, to] = [chart.u(past[last]), chart.u(future[last])];
    chart.label({
      ...title(context, t("lanes.concurrent"), 700),
      key: "concurrent second label",
      positions: (size) => chart.within(chart.band(from, to, chart.v(chart.inside(0, chart.maxV, size)), 0), size),
    });
  }
  chart.placeLabels();
  const vectors = diagram.stamps.filter(({ content, step }) => content.kind === "vector" && step <= diagram.now);
  if (vectors.length > 1)
    addLegend(context, "signs", t("lanes.legend", { vector }), chart.isVertical ? [0.5] : [0.99, 0.1]);
}

/**
 * Adds a snapshot's cut. A node that has not recorded its state is wholly before the cut so far.
 * @param {Context} context
 * @param {Axis} axis
 * @returns {import("../../geometry.js").Point[]} the cut's path, which is empty before the snapshot
 */
export function addCut(context, axis) {
  const { chart, scene, nodes, t, em } = context;
  const { stamps, messages, now } = context.diagram;
  const recorded = stamps.filter(({ content, step }) => content.kind === "recorded" && step <= now);
  if (recorded.length === 0) return [];
  const horizon = horizonOf(context, axis);
  const steps = nodes.map((_, node) => recorded.find((it) => it.node === node)?.step);
  // The provisional cut passes just after the present, so that no marker in flight seems to arrive before the cut.
  const pending = Math.min(horizon, axis.us[now] + em, axis.us[now + 1] ?? Infinity);
  const points = steps.map((step, node) => chart.point(step === undefined ? pending : axis.us[step], nodes[node]));
  const [path, isComplete] = [chart.boundary(points), !steps.includes(undefined)];
  const style = { fill: RELATION_FILLS.past, opacity: REGION_OPACITY };
  chart.region({ key: "before", from: chart.start, to: points, style, label: title(context, t("lanes.before"), 400) });
  chart.region({ key: "after", from: points, to: horizon, label: title(context, t("lanes.after"), 400) });
  scene.group({ key: "snapshot", role: "snapshot", layer: LAYER.background }, () =>
    scene.path(path, {
      stroke: "ink",
      ...(isComplete
        ? { lineWidth: 4, opacity: context.isLive ? LIVE_CUT_OPACITY : 1 }
        : { lineWidth: 1.5, dash: DASH.dashed }),
    }),
  );
  if (isComplete && !chart.isVertical) {
    const isConsistent = messages.every(({ role }) => role !== "orphan");
    const label = title(context, `← ${t(isConsistent ? "lanes.consistent" : "lanes.inconsistent")}`, 700);
    chart.label({
      ...label,
      key: "snapshot label",
      style: { ...label.style, colour: isConsistent ? "ink" : "bad" },
      positions: (size) => [chart.inside(path[0].x + (size.w + em) / 2, chart.minV, size)],
    });
  }
  chart.placeLabels();
  return path;
}
