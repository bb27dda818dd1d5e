// Physical clocks: readings on a ruler beside their lane, and intervals as brackets along the time axis.

import { LAYER, periodColour } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { CLOCK, LANES } from "../../sizes/lanes.js";
import { stepAxis } from "./axis.js";
import { barThickness } from "./bars.js";
import { ruleExtent } from "./guides.js";
import { TONES, stampKey } from "./stamps.js";

/**
 * @import { Stamp } from "../../../../crates/web/types/space-time.js"
 * @import { Axis } from "./axis.js"
 * @import { Context } from "./space-time.js"
 */

/** @param {Stamp} stamp */
const isReading = ({ content }) => content.kind === "reading";

/** @param {Stamp} stamp */
const endsOf = ({ content }) => (content.kind === "interval" ? [content.from, content.to] : []);

/**
 * Merges each clock reading into the other stamp (state box) of its event, for when there is no room for a ruler. The
 * reading becomes that stamp's note, or part of its text where lanes are so close that a note could belong to either
 * neighbour.
 * @param {Context} context
 */
function attachReadings({ chart, spacing, em, diagram: { stamps } }) {
  const isTight = !chart.isVertical && spacing < CLOCK.notesFromEm * em;
  if (!stamps.some(isReading)) return stamps;
  return stamps.flatMap((stamp) => {
    const other = stamps.find(
      (it) => it.step === stamp.step && it.node === stamp.node && isReading(it) !== isReading(stamp),
    );
    if (other && isReading(stamp)) return [];
    if (!other?.note || other.note === stamp.text) return stamp;
    if (isTight && stamp.tone === "plain") return { ...stamp, text: `${stamp.text} · ${other.note}`, note: "" };
    const note = stamp.tone === "failure" && stamp.note ? `${other.note} · ${stamp.note}` : other.note;
    return { ...stamp, note, repeatsNote: false };
  });
}

/** The free distance beside a lane, up to the next lane with events. @param {Context} context @param {number} node */
function roomBeside({ chart, lane, diagram }, node) {
  const busy = diagram.steps.flatMap((step) => (step.lane === null ? [] : lane(step.lane)));
  return Math.min(chart.maxV, ...busy.filter((v) => v > lane(node))) - lane(node);
}

/**
 * The row of an interval's bracket. The newest bracket is next to its lane, and an older one that overlaps moves outwards.
 * @param {Context} context
 * @param {Stamp} stamp
 */
function rowOf({ diagram: { stamps, now } }, stamp) {
  /** @type {number[][][]} */
  const rows = [];
  for (const other of stamps.filter((it) => it.node === stamp.node && it.step <= now).toReversed()) {
    const [from, to] = endsOf(other);
    let row = 0;
    while (rows[row]?.some(([start, end]) => start < to && from < end)) row++;
    if (other === stamp) return row;
    (rows[row] ??= []).push([from, to]);
  }
  return 0;
}

/** True for an interval that does not contain the time of its event. @param {Context} context @param {Stamp} stamp */
function missesTime({ diagram }, stamp) {
  const [[from, to], { ms }] = [endsOf(stamp), diagram.steps[stamp.step]];
  return ms < from || ms > to;
}

/**
 * Returns true if a clock's uncertainty interval is drawn as a bracket. An interval that misses the true time lies
 * among other events and would seem to belong to them, so free play drops its bracket once a later timestamp is picked.
 * @param {Context} context
 * @param {Stamp} stamp
 */
function hasBracket(context, stamp) {
  const { stamps, now } = context.diagram;
  const isSuperseded = stamps.some(({ step, tone }) => tone === "highlighted" && step > stamp.step && step <= now);
  return !(context.isLive && isSuperseded && missesTime(context, stamp));
}

/** @param {Context} context @param {Stamp} stamp */
const clockFault = ({ diagram, t }, stamp) =>
  t(diagram.steps[stamp.step].ms < endsOf(stamp)[0] ? "lanes.clockAhead" : "lanes.clockBehind");

/**
 * Returns true for the box of a clock jump that free play leaves out, because the note on a later wrong interval of
 * that node explains the jump.
 * @param {Context} context @param {Stamp} stamp
 */
function isExplainedJump(context, { node, step, tone, name }) {
  const { stamps, now } = context.diagram;
  const later = stamps.filter((it) => it.node === node && it.step > step && it.step <= now);
  return context.isLive && tone === "tentative" && !name && later.some((it) => missesTime(context, it));
}

/** @param {Context} context @param {Stamp[]} boxes @param {Stamp[]} intervals */
function intervalAxis(context, boxes, intervals) {
  const times = intervals.filter((it) => it.tone === "highlighted" || hasBracket(context, it)).flatMap(endsOf);
  if (!context.isLive) return stepAxis(context, boxes, times);
  // Ignore most bars and arrows when sizing the axis: the intervals already reach into the future, and an axis to scale
  // matters more.
  const messages = context.diagram.messages.filter(({ ended }) => ended >= context.diagram.steps.length);
  const bars = context.diagram.bars.filter(({ kind, until }) => kind === "fault" && until > context.diagram.now);
  return stepAxis({ ...context, isLive: false, diagram: { ...context.diagram, bars, messages } }, boxes, times);
}

/** Chooses the axis, and sorts the stamps into readings on rulers, brackets and boxes. @param {Context} context */
export function arrangeClocks(context) {
  const { chart, spacing, em, diagram } = context;
  const limits = chart.isVertical ? CLOCK.vertical : CLOCK.horizontal;
  const readings = spacing >= limits.rulersFromEm * em ? diagram.stamps.filter(isReading) : [];
  const all = readings.length > 0 ? diagram.stamps.filter((it) => !isReading(it)) : attachReadings(context);
  // When a long run is shown in pages, a later page repeats the previous page's last interval, but without the time of
  // its event, so it is dropped.
  const stamps = all.filter(({ content, step }) => content.kind !== "interval" || step > 0 || diagram.first === 0);
  const intervals = stamps.filter(({ content }) => content.kind === "interval");
  const needed = limits.bracketsFromEm * em;
  if (
    intervals.length > 0 &&
    (spacing >= needed || intervals.every(({ node }) => !chart.isVertical && roomBeside(context, node) >= needed))
  ) {
    const rest = stamps.filter((stamp) => !intervals.includes(stamp) && !isExplainedJump(context, stamp));
    const axis = intervalAxis(context, rest, intervals);
    if (axis.scale) return { axis, stamps: rest, readings, intervals };
  }
  const tone = /** @type {const} */ ("failure");
  const boxes = stamps.map((it) => (missesTime(context, it) ? { ...it, tone, note: clockFault(context, it) } : it));
  return { axis: stepAxis(context, boxes), stamps: boxes, readings, intervals: [] };
}

/** @param {Context} context @param {Axis} axis @param {Stamp[]} readings including future ones */
export function addRulers(context, { us }, readings) {
  const { chart, em, small, spacing, diagram } = context;
  const thickness = (chart.isVertical ? CLOCK.vertical : CLOCK.horizontal).rulerEm * small;
  const offset = chart.isVertical ? (spacing - thickness) / 2 : CLOCK.rulerOffsetEm * em;
  for (const [node, name] of new Map(readings.map((it) => [it.node, it.name]))) {
    // Messages run between the lanes, so the first ruler is on the outer side.
    const lane = context.lane(node);
    const v = lane + (lane === Math.min(...context.nodes) ? -offset : offset);
    const from = (chart.isVertical ? chart.start : 0) + 2 * LANES.labelGap;
    const ruler = { key: `ruler ${node}`, role: "ruler", layer: LAYER.background, from, to: chart.end, v, thickness };
    chart.span({ ...ruler, style: { fill: "soft", opacity: 0.14 } });
    for (const stamp of readings.filter((it) => it.node === node && it.step <= diagram.now)) {
      const [key, u] = [stampKey(context, stamp), us[stamp.step]];
      const text = chart.isVertical && "ms" in stamp.content ? String(stamp.content.ms) : stamp.text;
      const style = chart.pill({ fill: periodColour(stamp.colour), stroke: "soft" });
      if (!chart.label({ key, texts: [text], style, motion: "fade", positions: (size) => [chart.inside(u, v, size)] }))
        continue;
      chart.rule({ key: `${key} leader`, u, extent: [v, lane], style: { stroke: "soft", dash: DASH.dotted } });
    }
    chart.label({
      key: `ruler ${node} name`,
      texts: [name],
      priority: "optional",
      style: { weight: 600, paddingX: LANES.labelGap, fill: chart.isVertical ? "bg" : undefined },
      positions: (size) =>
        [from + chart.along(size) / 2, chart.end - chart.along(size) / 2].map((u) => chart.inside(u, v, size)),
    });
  }
}

/** A line across the lanes at the timestamp that a node took from its interval. @param {Context} context @param {Stamp} stamp @param {number} u */
function addTimestamp(context, stamp, u) {
  const { chart, small } = context;
  /** @type {import("../lanes/chart.js").Label} */
  const label = { texts: [stamp.note], style: chart.pill({ fill: periodColour(stamp.colour), stroke: "client" }) };
  const lane = chart.band(u, u, context.lane(stamp.node), barThickness(context) + small);
  if (chart.isVertical) label.positions = (size) => [chart.inside(u, chart.maxV, size), ...chart.beside(lane, size)];
  const style = /** @type {const} */ ({ stroke: "client", lineWidth: 2, dash: DASH.dashed });
  chart.rule({ key: `${stampKey(context, stamp)} end`, u, extent: ruleExtent(context), style, label });
  chart.placeLabels();
}

/**
 * Adds a note beside an event that the node's clock is outside its error bound, once for each timestamp.
 * @param {Context} context @param {Stamp} stamp @param {number} u
 */
function addClockFault(context, stamp, u) {
  const { chart, diagram, small } = context;
  const isPicked = stamp.tone === "highlighted";
  const previous = diagram.stamps.findLast(
    (it) => it.node === stamp.node && it.step > 0 && it.step < stamp.step && it.content.kind === "interval",
  );
  if (!isPicked && previous && missesTime(context, previous)) return;
  const title = clockFault(context, stamp);
  const edge = context.lane(stamp.node) + barThickness(context) / 2 + small / 2;
  const wrap = chart.isVertical ? [CLOCK.faultWrapEm * small] : undefined;
  chart.label({
    key: `${stampKey(context, stamp)} fault`,
    texts: isPicked ? [{ title, text: stamp.note }, title] : [title],
    priority: "optional",
    motion: "fade",
    style: { colour: "bad", weight: 700, fill: "bg", wrap },
    positions: (size) =>
      [0.25, 0.5, 0.75, 1, 0, -0.5].map((shift) =>
        chart.inside(u + shift * chart.along(size), edge + chart.across(size) / 2, size),
      ),
  });
}

/**
 * Draws a clock's uncertainty interval as a bracket, with a wedge from the event at which the clock was read.
 * @param {Context} context @param {Axis} axis @param {Stamp} stamp
 */
export function addInterval(context, { us, scale }, stamp) {
  const { chart, scene, small } = context;
  const { point, isVertical } = chart;
  const [key, lane, ends] = [stampKey(context, stamp), context.lane(stamp.node), endsOf(stamp)];
  const [from, to] = ends.map((ms) => scale?.u(ms) ?? 0);
  const isPicked = stamp.tone === "highlighted";
  if (isPicked) addTimestamp(context, stamp, to);
  const isWrong = missesTime(context, stamp);
  if (isWrong) addClockFault(context, stamp, us[stamp.step]);
  if (!hasBracket(context, stamp)) return;
  const depth = (isVertical ? CLOCK.vertical : CLOCK.horizontal).bracketEm * small;
  const [row, pitch] = [rowOf(context, stamp), CLOCK.rowEm * small];
  const v = lane + barThickness(context) / 2 + 2 * depth + row * pitch;
  if (row > 0 && (isVertical || v + pitch > lane + roomBeside(context, stamp.node))) return;
  const colour = isWrong ? "bad" : TONES[stamp.tone].colour;
  const fill = stamp.colour ? periodColour(stamp.colour) : "t3";
  scene.group({ key, role: "interval", layer: LAYER.background, motion: "fade" }, () => {
    scene.path([point(us[stamp.step], lane), point(from, v), point(to, v)], { fill, opacity: 0.5 });
    scene.path([point(from, v - depth), point(from, v), point(to, v), point(to, v - depth)], {
      stroke: colour,
      lineWidth: 2,
    });
  });
  const note = isWrong || isPicked ? "" : stamp.note;
  addIntervalLabel(context, { ...stamp, note }, chart.area(from, to, [v - depth, v]), colour);
}

/** @param {Context} context @param {Stamp} stamp @param {import("../../geometry.js").Rect} bracket @param {import("../../scene.js").Colour} colour */
function addIntervalLabel(context, stamp, bracket, colour) {
  const { chart, scene, small } = context;
  const { isVertical } = chart;
  const [key, ends, v] = [stampKey(context, stamp), endsOf(stamp), chart.v(bracket) + chart.across(bracket)];
  const notes = stamp.note ? [stamp.note] : [];
  const bounds = isVertical ? ends.join("–") : `[${ends.join(", ")}]`;
  const named = [stamp.name, bounds].join(isVertical ? " " : " = ");
  // Beside the last vertical lane there is no room, so the label stands above the bracket.
  const isAtEdge = isVertical && chart.maxV - v < CLOCK.wrapEm * small;
  const wrap = isVertical ? [CLOCK.wrapEm * small] : undefined;
  const texts = isVertical
    ? [named, bounds].map((title) => (notes.length > 0 ? { title, text: stamp.note } : title))
    : [named, bounds]
        .map((text) => [text, ...notes].join(" · "))
        .filter((text) => scene.measurer.width(text, { size: small, weight: 700 }) < bracket.w);
  chart.label({
    key: `${key} label`,
    texts: [...texts, ...notes.map((text) => ({ title: bounds, text })), bounds],
    priority: "optional",
    motion: "fade",
    style: { colour, weight: isVertical && notes.length === 0 ? 400 : 700, fill: "bg", align: "left", wrap },
    positions: (size) => [
      ...chart.beside(bracket, size, 1).filter((it) => chart.v(it) > v),
      ...(isAtEdge ? [chart.inside(bracket.y - size.h / 2 - 1, v, size)] : []),
    ],
  });
  if (!isVertical) scene.placer.reserve(bracket, { yields: true });
}
