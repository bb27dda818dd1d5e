// The marks across all lanes: times, partitions, violations, and the loop of a liveness counterexample.

import { range, rectAround } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { GUIDE, LANES } from "../../sizes/lanes.js";
import { roundInterval, roundTicks } from "../lanes/plot.js";
import { hasStepNumbers } from "./step-numbers.js";

/**
 * @import { Size } from "../../geometry.js"
 * @import { Axis } from "./axis.js"
 * @import { Context } from "./space-time.js"
 */

const QUIET = /** @type {const} */ ({ priority: "optional", style: { colour: "soft", fill: "bg", paddingX: 2 } });

/** The ends of a line across the lanes, beginning with the end that has the title. @param {Context} context */
export const ruleExtent = ({ chart: { isVertical, minV, maxV }, small }) =>
  isVertical ? [maxV, minV] : [minV + GUIDE.marginEm * small, maxV - GUIDE.marginEm * small];

/** Adds a grid of times to an axis to scale. Any other axis gets the legend "not to scale" and the times of some events. @param {Context} context @param {Axis} axis */
export function addTimes(context, { us, scale }) {
  const { chart, t, diagram } = context;
  const [top, foot] = ruleExtent(context);
  const edges = chart.isVertical ? [chart.minV, chart.maxV] : [chart.maxV];
  const addTime = (/** @type {number} */ ms, /** @type {number} */ u) => {
    const positions = (/** @type {Size} */ size) =>
      [u, u + (ms === 0 ? chart.along(size) / 2 : 0)].flatMap((at) => edges.map((v) => chart.inside(at, v, size)));
    return chart.label({ ...QUIET, key: `time ${ms}`, role: "time", texts: [t("lanes.ms", { ms })], positions });
  };
  if (scale) {
    for (const ms of roundTicks(scale.fromMs, scale.toMs, GUIDE.ticks)) {
      chart.rule({ key: `tick ${ms}`, layer: LAYER.background - 1, u: scale.u(ms), extent: [top, foot] });
      addTime(ms, scale.u(ms));
    }
    if (!chart.isVertical) chart.lane({ key: "axis", role: "axis", v: foot, style: { stroke: "soft" } });
    return;
  }
  const times = diagram.steps.slice(0, diagram.now + 1).map(({ ms }) => ms);
  if (times[0] === times[diagram.now]) return;
  addLegend(context, "uneven", t("lanes.uneven"), [0, 1, 0.5]);
  const interval = roundInterval(times[diagram.now] - times[0], GUIDE.ticks);
  times.forEach((ms, step) => {
    // Label step 1, not step 0: the wait before the first event is shortened, so the start time would seem to be the
    // time of that event.
    const isDue = step === 1 || (step > 1 && Math.floor(ms / interval) !== Math.floor(times[step - 1] / interval));
    const rect = isDue && addTime(ms, us[step]);
    if (!rect) return;
    // A tick on the left of a time would read as a minus sign.
    const start = chart.isVertical ? rect.x + rect.w : rect.y - GUIDE.tickLength;
    const extent = [start, start + GUIDE.tickLength];
    chart.rule({ key: `tick ${ms}`, u: us[step], extent, style: { stroke: "soft" } });
  });
}

/**
 * Adds a short explanatory text, by default at the bottom of the figure.
 * @param {Context} context @param {string} key @param {string} text @param {number[]} fractions of the width, to try
 */
export function addLegend(
  { chart, scene, diagram },
  key,
  text,
  fractions,
  bottom = chart.isVertical ? chart.end : chart.maxV,
) {
  const positions = (/** @type {Size} */ { w, h }) =>
    fractions.map((fraction) => ({
      x: GUIDE.inset + w / 2 + fraction * (scene.width - w - 2 * GUIDE.inset),
      y: bottom - h / 2,
    }));
  chart.label({
    key,
    role: "legend",
    texts: [text],
    ...QUIET,
    ...(diagram.cone && { style: { colour: "soft" } }),
    positions,
  });
}

/** A red line at each violation and alarm, and a band over each partition. @param {Context} context @param {Axis} axis */
export function addFaults(context, { us }) {
  const { chart, t, em, small } = context;
  const { steps, bars, now, first } = context.diagram;
  const style = /** @type {const} */ ({ colour: "bad", weight: 700, fill: "bg", size: chart.isVertical ? small : em });
  const extent = ruleExtent(context);
  /** @type {(key: string, step: number, text: string, priority: "required" | "normal") => void} */
  const addAlarm = (key, step, text, priority) => {
    const anchor = priority === "required" ? rectAround(chart.point(us[step], extent[0])) : undefined;
    const label = { texts: [text], style, priority, anchor, maxDistance: GUIDE.titleDistanceEm * em };
    chart.rule({
      key,
      role: "alarm",
      u: us[step],
      extent,
      style: { stroke: "bad", lineWidth: 2, dash: DASH.dashed },
      label,
    });
  };
  for (const { alarm, step, node, slot } of bars) {
    if (alarm && step <= now) addAlarm(`alarm ${first + step} ${node} ${slot}`, step, alarm, "normal");
  }
  steps.slice(0, now + 1).forEach(({ isViolation, isPartitioned }, step, past) => {
    if (isViolation) addAlarm(`violation ${first + step}`, step, t("lanes.violation"), "required");
    if (!isPartitioned || past[step - 1]?.isPartitioned) return;
    const healed = past.findIndex((it, later) => later > step && !it.isPartitioned);
    chart.region({
      key: `partition ${first + step}`,
      from: us[step],
      to: Math.max(us[step] + GUIDE.inset, us[healed < 0 ? now : healed]),
      style: { fill: "bad", opacity: 0.08 },
      label:
        healed < 0
          ? undefined
          : { texts: [t("lanes.partition")], style: { ...style, fill: undefined }, priority: "optional" },
    });
  });
  chart.placeLabels();
}

/**
 * Marks the prefix and the loop of a liveness counterexample.
 * @param {Context} context @param {Axis} axis @param {number[]} cycle
 */
export function addLoop(context, { us }, cycle) {
  const { chart, scene, diagram, t, em, small } = context;
  const [start, end] = cycle.map((step) => step - diagram.first);
  // A long run is shown in pages, and the loop may begin on another page.
  const border = start < 0 ? chart.start + GUIDE.inset : (us[start] ?? chart.end);
  // The row of step numbers stays outside the frame.
  const below = hasStepNumbers(context) ? GUIDE.numberRowEm * small : GUIDE.inset;
  const [near, far] = [chart.minV + (chart.isVertical ? GUIDE.inset : em), chart.maxV - below];
  const radius = GUIDE.loopRadius;
  if (border > chart.start + 2 * em) {
    const rect = chart.area(chart.start + GUIDE.inset, border - GUIDE.inset, [near, far]);
    chart.group({ key: "prefix" }, "region", LAYER.background, () =>
      scene.rect(rect, { radius, fill: "soft", opacity: 0.09 }),
    );
    chart.label({
      key: "prefix title",
      texts: [chart.isVertical ? "" : t("lanes.prefixOnce"), t("lanes.prefix")],
      style: { colour: "soft", weight: 700, paddingX: GUIDE.inset },
      positions: ({ w }) => (w < rect.w ? [{ x: rect.x + w / 2, y: rect.y + small }] : []),
    });
  }
  if (start >= us.length) return;
  const rect = chart.area(border, chart.end, [near, far]);
  const isStuck = start === end;
  chart.group({ key: "loop" }, "loop", LAYER.background, () => {
    const line = /** @type {const} */ ({ stroke: "bad", lineWidth: isStuck ? 2 : 3.5 });
    scene.rect(rect, { ...line, radius, fill: "bad", fillOpacity: 0.06, dash: isStuck ? DASH.dashed : undefined });
    for (const fraction of isStuck ? [] : GUIDE.loopArrows) {
      const u = border + fraction * (chart.end - border);
      const [v, length] = fraction === 0.5 ? [far, em] : [near, -em];
      scene.path([chart.point(u, v), chart.point(u + length, v)], { ...line, arrow: true });
    }
  });
  // Messages cross the upper border of a vertical loop, so the title prefers the lower border.
  const ys = [rect.y, rect.y + rect.h - small / 2];
  if (chart.isVertical) ys.reverse();
  chart.label({
    key: "loop title",
    texts: [t(isStuck ? "lanes.stuck" : "lanes.loop")],
    priority: "required",
    style: chart.pill({ fill: "bad", stroke: "bad", colour: "bg" }),
    positions: ({ w }) => ys.map((y) => ({ x: Math.min(rect.x + rect.w / 2, scene.width - w / 2 - GUIDE.inset), y })),
  });
}

/**
 * Repeats the node names along the lanes, for when the start of the lanes scrolls out of sight.
 * @param {Context} context
 */
export function addLaneNames({ chart, names, nodes }) {
  for (const repeat of range(Math.floor((chart.end - chart.start) / GUIDE.nameInterval)).slice(1)) {
    names.forEach((name, node) => {
      const rect = rectAround(chart.point(chart.start + repeat * GUIDE.nameInterval, nodes[node]), 4 * LANES.labelGap);
      const positions = (/** @type {Size} */ size) => chart.beside(rect, size, -1, [0, 1, -1, 2, -2]);
      const style = /** @type {const} */ ({ colour: "soft", weight: 700 });
      chart.label({ key: `name ${node} ${repeat}`, texts: [name], priority: "optional", style, positions });
    });
  }
}
