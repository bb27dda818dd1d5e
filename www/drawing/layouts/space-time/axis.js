// The position of each step along the lanes. The axis is to scale if all boxes, bars and arrows then fit. Otherwise steps
// keep their order, each gets the space that its state needs, and the distances grow with time. In free play, the
// latest steps get most of the space.

import { clamp, range, sum } from "../../geometry.js";
import { GUIDE, LIVE_AXIS as LIVE, STAMP, STEP_AXIS as AXIS, VALUE_BAND } from "../../sizes/lanes.js";
import { firstFit } from "../../variants.js";
import { barLength } from "./bars.js";
import { isCropped } from "./crop.js";
import { stampSize } from "./stamps.js";
import { hasStepNumbers } from "./step-numbers.js";

/**
 * @import { Stamp } from "../../../../crates/web/types/space-time.js"
 * @import { Context } from "./space-time.js"
 *
 * @typedef {object} Axis
 * @property {number[]} us the position of each step
 * @property {Map<Stamp, number>} offsets the distance along the lane from each stamp's step to its box
 * @property {number[]} rowHalves half the length of each step's row of boxes; 0 for fewer than two boxes
 * @property {number} tail the space after the last step
 * @property {{fromMs: number, toMs: number, u: (ms: number) => number}} [scale] only if the axis is to scale
 *
 * @typedef {{from: number, min: number, preferred: number}} Gap the distance that a step needs from an earlier step. An
 *   axis to scale keeps `min`. Any other axis uses `preferred`, which may be squeezed, or `min` if `preferred` is 0
 *
 * @typedef {object} Demands the inputs of both kinds of axis
 * @property {Gap[][]} gaps by step
 * @property {number[]} halves half the length of each step's boxes
 * @property {number} lead the space before the first step
 * @property {number} tail the space after the last step
 */

/** @param {Context} context */
const isLongRun = ({ diagram }) => diagram.steps.length > AXIS.coarseFrom;

/** Rounds a length or duration of a long run up, so that most new steps leave the scale unchanged. @type {(context: Context, value: number) => number} */
const coarse = (context, value) =>
  isLongRun(context) ? AXIS.coarseRatio ** Math.ceil(Math.log(value) / Math.log(AXIS.coarseRatio)) : value;

/** True if many steps of a short run lie too close for their arrows. @type {(us: number[], em: number) => boolean} */
const isBunched = (us, em) =>
  us.length <= AXIS.bunch.maxRunSteps &&
  us.some((u, step) => us[step + AXIS.bunch.steps] - u < AXIS.bunch.lengthEm * em);

/**
 * Arranges the stamps (boxes with a node's state) of each event side by side along the lane.
 * @param {Context} context @param {Stamp[]} stamps
 */
function arrangeRows(context, stamps) {
  const { chart, scene, diagram, small } = context;
  const [halves, rowHalves] = [diagram.steps.map(() => 0), diagram.steps.map(() => 0)];
  /** @type {Record<string, Stamp[]>} */
  const rows = {};
  for (const stamp of stamps.filter(({ content }) => content.kind !== "remark")) {
    // A snapshot's cut passes through the recorded state, which therefore stays at the event itself.
    (rows[`${stamp.step} ${stamp.node} ${stamp.content.kind === "recorded"}`] ??= []).push(stamp);
  }
  const offsets = new Map();
  for (const row of Object.values(rows)) {
    const lengths = row.map((stamp) => {
      const box = chart.along(stampSize(context, stamp));
      const note = chart.isVertical ? 0 : scene.measurer.width(stamp.note, { size: small, weight: 600 }) + STAMP.gap;
      return row.length === 1 ? box : Math.max(box, note) + STAMP.gap;
    });
    const [{ step }, half] = [row[0], sum(lengths) / 2];
    row.forEach((stamp, index) => offsets.set(stamp, sum(lengths.slice(0, index)) + lengths[index] / 2 - half));
    halves[step] = Math.max(halves[step], half);
    if (row.length > 1) rowHalves[step] = half;
  }
  return { offsets, halves, rowHalves };
}

/**
 * Returns the length of a bar that the boxes at its ends cover. They cover the bar only in free play, where horizontal
 * lanes are close together.
 * @param {Context} context @param {{step: number, until: number}} bar @param {number[]} halves
 */
const coveredLength = ({ isLive, chart, spacing, em }, { step, until }, halves) =>
  isLive && !chart.isVertical && spacing < STAMP.largeFromEm * em ? halves[step] + halves[until] : 0;

/** The preferred distance between consecutive steps. @param {Context} context @param {boolean} hasCut */
function stepGapEm(context, hasCut) {
  const { chart, diagram, isLive } = context;
  if (hasStepNumbers(context)) return AXIS.numberedStepEm;
  // Wider gaps leave space for the line of a snapshot's cut, and for each step's label in a vertical liveness loop.
  if (hasCut || (diagram.cycle && chart.isVertical)) return AXIS.wideStepEm;
  return (isLive ? LIVE : AXIS).stepEm;
}

/** The gaps that each step needs for messages, bars and boxes. @param {Context} context @param {ReturnType<typeof arrangeRows>} rows */
function gapsOf(context, { halves, rowHalves }) {
  const { chart, em } = context;
  const { steps, messages, bars, stamps, cycle, first } = context.diagram;
  const gaps = steps.map(() => /** @type {Gap[]} */ ([]));
  /** @type {(from: number, to: number, min: number, preferred: number) => unknown} */
  const add = (from, to, min, preferred) => from >= 0 && from < to && gaps[to]?.push({ from, min, preferred });
  // Short arrows to recorded states keep a snapshot's cut steep, which leaves space for the messages that cross the cut.
  const cuts = stamps.filter(({ content }) => content.kind === "recorded" && !chart.isVertical).map(({ step }) => step);
  // The distance from each step to the next event on its lane. The label of a main message stands in that space.
  const clearances = halves.map((half) => half + AXIS.sameLaneEm * em);
  for (const { sent, ended, role, isLost } of messages) {
    const isMain = role === "main" && !chart.isVertical;
    const usual = role === "minor" || role === "futile" || cuts.includes(ended) ? AXIS.minorFlightEm : AXIS.flightEm;
    if (isMain) clearances[sent] = Math.max(clearances[sent], (AXIS.mainFlightEm * em) / 2);
    if (ended >= steps.length) continue;
    if (isMain) clearances[ended] = halves[ended] + AXIS.flightEm * em;
    const preferred = Math.max((isMain ? AXIS.mainFlightEm : usual) * em, rowHalves[sent] + rowHalves[ended]);
    add(sent, ended, isLost ? 0 : AXIS.minFlightEm * em, preferred);
  }
  for (const bar of bars) {
    const length = barLength(context, bar) + coveredLength(context, bar, halves);
    add(bar.step, bar.until, length - em / 2 + rowHalves[bar.until], length + rowHalves[bar.until]);
  }
  // When a node records its state for a snapshot, the event's dot is drawn after the box with that state, and the
  // node's next event must come after the dot.
  for (const { step, node } of stamps.filter(({ content }) => content.kind === "recorded")) {
    const next = steps.findIndex(({ lane }, later) => later > step && lane === node);
    add(step, next, halves[step] + em + STAMP.gap, 0);
  }
  const [lastEvents, lastBoxes] = [new Map(), new Map()];
  const loopStart = cycle ? cycle[0] - first : Infinity;
  const stepGap = stepGapEm(context, cuts.length > 0) * em;
  steps.forEach(({ lane }, step) => {
    const [event, box] = [lastEvents.get(lane) ?? 0, lastBoxes.get(lane) ?? 0];
    const isAtLoopStart = step === loopStart || step === loopStart + 1;
    add(step - 1, step, 0, isAtLoopStart ? halves[step - 1] + halves[step] + em : stepGap);
    add(event, step, 0, clearances[event] + halves[step]);
    if (lane !== null) lastEvents.set(lane, step);
    if (halves[step] === 0) return;
    if (halves[box] > 0 || isCropped(context.diagram)) add(box, step, halves[box] + halves[step] + STAMP.gap, 0);
    lastBoxes.set(lane, step);
  });
  return gaps;
}

/**
 * Returns the start and end time of the run's activity, leaving out a long idle period at either end.
 * @param {Context} context
 */
function busyTimes({ diagram: { steps, messages } }) {
  const losses = new Set(messages.filter(({ isLost }) => isLost).map(({ ended }) => ended));
  const last = steps.findLast(
    ({ lane, isPartitioned }, step) =>
      lane !== null || losses.has(step) || isPartitioned !== steps[step - 1]?.isPartitioned,
  );
  const [openedMs, firstMs, lastMs] = [steps[0].ms, steps[1]?.ms ?? 0, last?.ms ?? 0];
  const startsIdle =
    firstMs - openedMs > AXIS.maxPause * (lastMs - openedMs) && firstMs < lastMs && messages[0]?.sent !== 0;
  return [startsIdle ? firstMs - AXIS.shownWait * (lastMs - firstMs) : openedMs, lastMs];
}

/** The space after the last step: for boxes, new bars, unfinished messages and the title of the causal future. @param {Context} context @param {number[]} halves */
function tailOf(context, halves) {
  const { chart, em } = context;
  const { steps, messages, bars, stamps, cycle } = context.diagram;
  const isOpen = cycle || isLongRun(context) || messages.some(({ ended }) => ended >= steps.length);
  const isWide = !chart.isVertical && chart.end - chart.start > AXIS.futureFromEm * em;
  const hasFuture = isWide && stamps.some(({ content }) => content.kind === "vector");
  const boxes = Math.max(...halves.slice(-AXIS.edgeSteps)) + em / 2;
  const isNew = (/** @type {(typeof bars)[number]} */ { kind, step }) =>
    step >= steps.length - (kind === "band" ? VALUE_BAND.lateSteps : 1);
  const newBars = bars.filter(isNew).map((bar) => barLength(context, bar) + em / 2);
  const ahead = context.isLive && (isOpen || !context.isStill) ? LIVE.ahead * (chart.end - chart.start) : 0;
  return Math.max(ahead, boxes, ...newBars, (hasFuture ? AXIS.futureEm : 1) * em, isOpen ? AXIS.openFlightEm * em : 0);
}

/**
 * Returns step positions in proportion to time, or null if two steps would then be too close together.
 * @param {Context} context @param {Demands} demands @param {number[]} times to include
 */
function axisToScale(context, { gaps, lead, tail }, times) {
  const { chart, em } = context;
  const { steps, cycle } = context.diagram;
  const [firstMs, lastMs] = busyTimes(context);
  if (lastMs <= firstMs || cycle) return null;
  const fromMs = Math.min(firstMs, ...times);
  const spanMs = coarse(context, Math.max(context.isStill ? 1 : AXIS.minSpanMs, Math.max(lastMs, ...times) - fromMs));
  const length = chart.end - chart.start - lead;
  // On horizontal lanes, the labels of the last arrow and the last time reach past the last step.
  const perMs = (length - Math.max(tail, chart.isVertical ? 0 : AXIS.flightEm * em)) / spanMs;
  const u = (/** @type {number} */ ms) => Math.min(chart.end, chart.start + lead + Math.max(0, ms - fromMs) * perMs);
  const us = steps.map(({ ms }) => u(ms));
  const fits = gaps.every((own, step) => own.every(({ from, min }) => us[step] - us[from] >= min));
  return fits ? { us, scale: { fromMs: Math.max(fromMs, steps[0].ms), toMs: fromMs + length / perMs, u } } : null;
}

/**
 * The distance of each step from the first, not to scale. Until the steps fit, the weight of elapsed time is
 * lowered, and then the preferred gaps shrink. The result may still be longer than the lanes.
 * @param {Context} context
 * @param {Demands} demands
 */
function spreadSteps(context, { gaps, lead, tail }) {
  const { chart, em } = context;
  const { steps } = context.diagram;
  const [firstMs, lastMs] = busyTimes(context);
  const length = chart.end - chart.start;
  const busyMs = coarse(context, Math.max(AXIS.minSpanMs, lastMs - firstMs));
  const shares = steps.map(({ ms }) => clamp(ms, firstMs, lastMs) / busyMs);
  const spread = (/** @type {number} */ timeWeight, squeeze = 1) => {
    const us = [0];
    for (let step = 1; step < steps.length; step++) {
      us[step] = us[step - 1] + length * Math.min(AXIS.maxPause, timeWeight * (shares[step] - shares[step - 1]));
      for (const { from, min, preferred } of gaps[step])
        us[step] = Math.max(us[step], us[from] + (squeeze * preferred || min));
    }
    return us;
  };
  // A long run always uses the same weight, because changing it would move every step.
  if (isLongRun(context)) return spread(AXIS.minTimeWeight);
  const fitting = (/** @type {number[]} */ us, limit = length) => us[steps.length - 1] <= limit && us;
  return (
    firstFit(AXIS.timeWeights, (weight) => {
      const us = spread(weight);
      return !isBunched(us, em) && fitting(us);
    }) ||
    fitting(spread(AXIS.minTimeWeight)) ||
    firstFit(AXIS.squeezes, (squeeze) =>
      fitting(spread(squeeze * AXIS.minTimeWeight, squeeze), length - lead - tail),
    ) ||
    spread(0, AXIS.squeezes.at(-1))
  );
}

/** The positions of the steps in free play. Older steps close up as far as their boxes and bars allow. @param {Context} context @param {Demands} demands */
function favourRecent({ chart, diagram }, { gaps, lead, tail }) {
  const { steps } = diagram;
  // In a snapshot diagram old steps do not shrink, because the cut remains the subject however old it is.
  const minWeight = diagram.sum ? 1 : LIVE.minWeight;
  const [last, length] = [steps.length - 1, Math.max(1, chart.end - chart.start - lead - tail)];
  const spanMs = Math.max(AXIS.minSpanMs, steps[last].ms - steps[0].ms);
  const spread = (/** @type {number} */ zoom) => {
    const us = [0];
    for (const step of range(steps.length).slice(1)) {
      const weight = zoom * clamp(LIVE.decay ** (last - step - LIVE.recentSteps), minWeight, 1);
      const pause = (AXIS.minTimeWeight * length * (steps[step].ms - steps[step - 1].ms)) / spanMs;
      const ends = gaps[step].map(({ from, min, preferred }) => us[from] + Math.max(min, weight * preferred));
      us[step] = Math.max(us[step - 1] + weight * pause, ...ends);
    }
    return us;
  };
  let [low, high] = LIVE.zoom;
  while (high - low > 0.01) {
    const zoom = (low + high) / 2;
    if (spread(zoom)[last] <= length) low = zoom;
    else high = zoom;
  }
  const us = spread(low);
  return us.map((u) => chart.start + lead + u * Math.min(1, length / us[last]));
}

/** Stretches or shrinks the distances of the steps to the length of the lanes. @param {Context} context @param {Demands} demands @param {number[]} distances */
function fillLanes(context, { halves, lead, tail }, distances) {
  const { start, end } = context.chart;
  const needed = coarse(context, Math.max(1, distances[distances.length - 1]));
  // Unless the distances must shrink, the gaps already keep the first boxes clear of the node cards at the start of the
  // lanes.
  const offset = lead + needed + tail <= end - start ? halves[0] + STAMP.gap : lead;
  const { steps, messages } = context.diagram;
  // In a still picture, the messages in flight use the length that the steps leave free.
  const stillMax = messages.some(({ ended }) => ended >= steps.length) ? AXIS.maxStretch / 2 : Infinity;
  const stretch = clamp((end - start - tail - offset) / needed, 0, context.isStill ? stillMax : AXIS.maxStretch);
  return distances.map((distance) => start + offset + distance * stretch);
}

/**
 * @param {Context} context
 * @param {Stamp[]} stamps the stamps that get a box
 * @param {number[]} [times] further times that an axis to scale must include
 * @returns {Axis}
 */
export function stepAxis(context, stamps, times = []) {
  const { em } = context;
  const rows = arrangeRows(context, stamps);
  const edge = isCropped(context.diagram) ? GUIDE.cropEm * em : em;
  const lead = Math.max(edge, Math.max(...rows.halves.slice(0, AXIS.edgeSteps)) + em / 2);
  const tail = tailOf(context, rows.halves);
  const demands = { gaps: gapsOf(context, rows), halves: rows.halves, lead, tail };
  if (context.isLive && times.length === 0 && !isLongRun(context))
    return { ...rows, us: favourRecent(context, demands), tail };
  const scaled = axisToScale(context, demands, times);
  // Crowded steps are accepted if the extra `times` need an axis to scale, or if there are no boxes that could hide the
  // arrows.
  const mayBunch = times.length > 0 || stamps.length === 0;
  if (scaled && (mayBunch || !isBunched(scaled.us, em))) return { ...rows, ...scaled, tail };
  return { ...rows, us: fillLanes(context, demands, spreadSteps(context, demands)), tail };
}
