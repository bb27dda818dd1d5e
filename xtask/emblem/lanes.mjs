// Emblems of space-time figures. Each shows one kind of mark, and only the messages that explain the marks.

import { between, centreOf, distance, rectAround, slicePath } from "../../www/drawing/geometry.js";
import { LaneChart } from "../../www/drawing/layouts/lanes/chart.js";
import { addPadlock } from "../../www/drawing/parts/value-marks.js";
import { LAYER, periodColour } from "../../www/drawing/scene.js";
import { ARROW, BOUNDS, DASH, FAINT, NODE, OUTLINE, addNode, addSign, cellsOf, signOf, spread } from "./symbols.mjs";

/**
 * @import { Bar, Stamp } from "../../crates/web/types/space-time.js"
 * @import { Point } from "../../www/drawing/geometry.js"
 * @import { Emblem, Variant } from "../emblem.mjs"
 */

const [LEFT, RIGHT] = [BOUNDS.x, BOUNDS.x + BOUNDS.w];
const STAMP_RADIUS = 9;
const PHASE_COLOURS = ["control", "vote", "append", "client"];
/**
 * The maximum number of messages for which all phases are drawn. With more, the arrows would be indistinguishable, so
 * only the busiest phase is shown.
 */
const MESSAGES_MAX = 32;

/** A chart whose `lanes` are indexed by node. @param {Emblem} emblem @param {number[]} [nodes] the nodes that get a lane */
export function chartOf({ scene, figure: { tiles } }, nodes = tiles.map(({ node }) => node)) {
  const order = [...new Set(nodes)].sort((a, b) => tiles[a].tier - tiles[b].tier || a - b);
  const margin = order.length > 3 ? 7 : order.length > 2 ? STAMP_RADIUS : 12;
  const ys = spread(BOUNDS.y + margin, BOUNDS.y + BOUNDS.h - margin, order.length);
  const chart = new LaneChart(scene, { bounds: BOUNDS, lanes: tiles.map(({ node }) => ys[order.indexOf(node)]) });
  for (const v of ys) chart.lane({ v, style: FAINT, layer: LAYER.paths });
  return chart;
}

/** A time axis on which only the given steps take space. @type {(steps: number[], from: number, to: number) => (step: number) => number} */
export function axisOf(steps, from, to) {
  const sorted = [...new Set(steps)].sort((a, b) => a - b);
  return (step) => spread(from, to, sorted.length)[sorted.indexOf(step)];
}

/** @type {(chart: LaneChart, from: Point, to: Point, endGap?: number, stroke?: string) => void} */
export const addMessage = (chart, from, to, endGap = 0, stroke = "ink") =>
  chart.arrow({ points: slicePath([from, to], 0, 1 - endGap / distance(from, to)), style: { ...ARROW, stroke } });

/** @param {Stamp} stamp */
const isRefusal = ({ content }) => content.kind === "refusal";

/**
 * Draws a stamp (a value marked on a lane) as a circle that holds a tick or cross, a short number, or a clock icon for
 * any longer value.
 * @type {(chart: LaneChart, stamp: Stamp, centre: Point, radius?: number) => void}
 */
function addStamp({ scene }, stamp, centre, radius = STAMP_RADIUS) {
  const [sign, isTentative] = [signOf(stamp), stamp.tone === "tentative"];
  scene.group({ layer: LAYER.marks }, () => {
    if (!sign && (isRefusal(stamp) || stamp.tone === "success")) {
      scene.circle(centre, radius, { fill: isRefusal(stamp) ? "bad" : "ok" });
      return scene.icon(isRefusal(stamp) ? "cross" : "check", centre, 1.5 * radius, { stroke: "panel", lineWidth: 2 });
    }
    scene.circle(centre, radius, {
      ...OUTLINE,
      fill: periodColour(stamp.colour),
      dash: isTentative && !sign ? DASH : [],
    });
    if (sign) addSign(scene, sign, centre, 1.45 * radius);
    else if (!isTentative) scene.icon("clock", centre, 2.76 * radius, {});
  });
}

/**
 * Draws a thumbnail with a band for each protocol phase. For a long run it shows only the phase with the most messages,
 * between the first and the last values.
 * @type {Variant}
 */
export function phases(emblem) {
  const { figure, past } = emblem;
  if (!past.phases) return false;
  const chart = chartOf(emblem);
  const all = [...new Set(past.messages.map(({ column }) => column))]
    .sort((a, b) => a - b)
    .map((index) => past.messages.filter(({ column }) => column === index));
  const isLong = past.messages.length > MESSAGES_MAX;
  const shown = isLong ? all.sort((a, b) => b.length - a.length).slice(0, 1) : all;
  const edges = isLong ? [LEFT + 28, RIGHT - 28] : spread(LEFT, RIGHT, shown.length + 1);
  shown.forEach((messages, index) => {
    const [start, end] = edges.slice(index);
    const colour = isLong ? "vote" : PHASE_COLOURS[index % PHASE_COLOURS.length];
    chart.region({ from: start + 1, to: end - 1, style: { fill: colour, opacity: 0.17 } });
    for (const { from, to } of messages) {
      if (figure.tiles[from].isByzantine || figure.tiles[to].isByzantine) continue;
      const points = [chart.point(start + 4, chart.lanes[from]), chart.point(end - 4, chart.lanes[to])];
      chart.arrow({ points, ending: "none", style: { stroke: colour, lineWidth: 1.8 } });
    }
  });
  chart.lanes.forEach((v, node) => {
    const own = past.stamps.filter((stamp) => stamp.node === node);
    if (figure.tiles[node].isByzantine) {
      chart.lane({ v, style: { stroke: "bad", lineWidth: 3 }, layer: LAYER.paths });
      addNode(emblem, figure.tiles[node], rectAround(chart.point(LEFT + 13, v), NODE.w, NODE.h));
    } else if (isLong && own.length > 0) {
      addStamp(chart, own[0], chart.point(LEFT + 12, v), 7.5);
      addStamp(chart, own.at(-1), chart.point(RIGHT - 12, v), 7.5);
    }
  });
  return true;
}

/**
 * Draws a thumbnail of an event between its causal past and its causal future.
 * @type {Variant}
 */
export function cone(emblem) {
  const { cone: chosen, messages, stamps: vectors } = emblem.past;
  if (!chosen) return false;
  const chart = chartOf(emblem);
  const { lanes, point } = chart;
  const apex = point(centreOf(BOUNDS).x, lanes[chosen.node]);
  const edge = (/** @type {number} */ u) => [point(u, chart.minV), apex, point(u, chart.maxV)];
  const edges = [LEFT, edge(LEFT + 22), edge(RIGHT - 22), RIGHT];
  ["t2", "t1", "t3"].forEach((fill, index) =>
    chart.region({ from: edges[index], to: edges[index + 1], style: { fill } }),
  );
  for (const { from } of messages.filter(({ to, ended }) => to === chosen.node && ended <= chosen.step).slice(-1)) {
    chart.event({ u: LEFT + 12, v: lanes[from], radius: 4 });
    addMessage(chart, point(LEFT + 12, lanes[from]), apex, 7);
  }
  for (const { to } of messages.filter(({ sent }) => sent === chosen.step))
    addMessage(chart, apex, point(RIGHT - 8, lanes[to]));
  for (const { node } of vectors.filter(({ content }) => content.relation === "concurrent"))
    chart.event({ u: apex.x, v: lanes[node], radius: 4, style: { ...OUTLINE, fill: "panel" } });
  chart.event({ u: apex.x, v: apex.y, radius: 6 });
  return true;
}

/** A snapshot's cut, and the messages that cross the cut. @type {Variant} */
export function cut(emblem) {
  const { scene, past } = emblem;
  const recorded = past.stamps.filter(({ content }) => content.kind === "recorded");
  if (recorded.length === 0) return false;
  const chart = chartOf(emblem);
  const axis = axisOf(
    recorded.map(({ step }) => step),
    LEFT + 42,
    RIGHT - 42,
  );
  const corners = recorded.map(({ step, node }) => chart.point(axis(step), chart.lanes[node]));
  chart.region({ from: LEFT, to: corners, style: { fill: "t2" } });
  scene.path(chart.boundary(corners), { stroke: "ink", lineWidth: 3.5 });
  for (const corner of corners) scene.circle(corner, 4, { fill: "ink" });
  for (const { from, to } of past.messages.filter(({ role }) => role === "inChannel")) {
    const points = [chart.point(LEFT + 10, chart.lanes[from]), chart.point(RIGHT - 6, chart.lanes[to])];
    const style = { stroke: "client", lineWidth: 2.2 };
    chart.arrow({ points, style });
    scene.circle(points[0], 3.5, { fill: "client" });
    scene.circle(between(...points, 0.68), 7, { ...style, fill: "t1" });
  }
  return true;
}

/**
 * Draws a thumbnail of stamped messages that overtake each other or, if there are none, of the first messages whose
 * arrival puts a stamp on a lane.
 * @type {Variant}
 */
export function stamps(emblem) {
  const { past } = emblem;
  const stampAt = (node, step) => past.stamps.find((stamp) => stamp.node === node && stamp.step === step);
  const arrived = past.messages.filter(({ ended }) => ended <= past.now);
  const cross = (a, b) => a.from === b.from && a.to === b.to && (a.sent - b.sent) * (a.ended - b.ended) < 0;
  const crossing = arrived.filter((a) => stampAt(a.from, a.sent) && arrived.some((b) => cross(a, b)));
  const shown = crossing.length > 0 ? crossing : arrived.filter(({ to, ended }) => stampAt(to, ended)).slice(0, 3);
  if (shown.length === 0) return false;
  const chart = chartOf(
    emblem,
    shown.flatMap(({ from, to }) => [from, to]),
  );
  // Sends are offset by half a step, so that a message sent on the arrival of another gets its own position on the
  // axis.
  const axis = axisOf(
    shown.flatMap(({ sent, ended }) => [sent + 0.5, ended]),
    LEFT + STAMP_RADIUS,
    RIGHT - STAMP_RADIUS,
  );
  for (const { from, to, sent, ended } of shown) {
    const [start, end] = [chart.point(axis(sent + 0.5), chart.lanes[from]), chart.point(axis(ended), chart.lanes[to])];
    const cause = stampAt(from, sent);
    addMessage(chart, start, end, STAMP_RADIUS + 1);
    if (cause) addStamp(chart, cause, start);
    addStamp(chart, crossing.length > 0 ? cause : stampAt(to, ended), end);
  }
  return true;
}

/** Bars for rounds, waits, locks and leases. @type {Variant} */
export function bars(emblem) {
  const { past, figure } = emblem;
  const busy = [...new Set(past.bars.map(({ node }) => node))];
  const hasLock = figure.tiles.flatMap(cellsOf).some(({ state }) => state === "locked");
  if (busy.length < (hasLock ? 1 : 2)) return false;
  const isPair = busy.length === 2 && past.bars.every(({ kind }) => kind !== "round");
  const chart = chartOf(emblem, isPair ? busy : undefined);
  const refusals = past.stamps.filter((stamp) => isRefusal(stamp) && chart.lanes[stamp.node]).slice(0, 1);
  const endOf = (/** @type {Bar} */ { until }) => Math.min(until, past.now + 1);
  const steps = [...past.bars.flatMap((bar) => [bar.step, endOf(bar)]), ...refusals.map(({ step }) => step)];
  const axis = axisOf(steps, LEFT + 4, RIGHT - 7);
  for (const bar of past.bars) {
    const span = {
      from: axis(bar.step),
      to: axis(endOf(bar)) - 1.5,
      v: chart.lanes[bar.node],
      thickness: isPair ? 21 : 16,
    };
    addBar(emblem, chart, bar, span, hasLock);
  }
  for (const refusal of refusals) {
    const centre = chart.point(axis(refusal.step), chart.lanes[refusal.node]);
    addStamp(chart, refusal, centre);
    for (const { from, sent } of past.messages.filter(({ ended }) => ended === refusal.step))
      addMessage(chart, chart.point(axis(sent) ?? centre.x - 30, chart.lanes[from]), centre, STAMP_RADIUS + 1, "bad");
  }
  return true;
}

/** @type {(emblem: Emblem, chart: LaneChart, bar: Bar, span: {from: number, to: number, v: number, thickness: number}, hasLock: boolean) => void} */
function addBar({ scene, past }, chart, { node, step, until, kind, tone, colour }, span, hasLock) {
  const verdict =
    tone === "tentative" &&
    past.stamps.find((stamp) => stamp.node === node && stamp.step === until && stamp.tone === "success");
  const style = { failure: { stroke: "bad", dash: DASH }, tentative: !verdict && { fill: "panel", dash: DASH } }[tone];
  const centre = centreOf(
    chart.span({ ...span, layer: LAYER.bodies, style: { ...OUTLINE, fill: periodColour(colour), ...style } }),
  );
  const isHeld = hasLock && tone === "plain";
  scene.group({ layer: LAYER.marks }, () => {
    if (isHeld) addPadlock(scene, centre, span.thickness - 5, "ink");
    if (verdict) scene.icon("clock", { ...centre, x: centre.x - 4 }, span.thickness, { lineWidth: 2 });
  });
  if (verdict) addStamp(chart, verdict, chart.point(span.to, span.v));
  // A round is connected to the node whose reply ends the round, and a lock to the node that holds it.
  const answer = kind === "round" && past.messages.find(({ to, ended }) => to === node && ended === until);
  const grant = isHeld && past.messages.find(({ from, sent }) => from === node && sent === step);
  const v = chart.lanes[answer?.from ?? grant?.to];
  if (!v) return;
  const edge = span.v + Math.sign(v - span.v) * (span.thickness / 2 + 1);
  const points = [chart.point(span.from + 3, edge), chart.point(centre.x, v), chart.point(span.to - 3, edge)];
  chart.arrow({ points, style: ARROW });
  chart.event({ u: centre.x, v, radius: grant ? 6 : 3.5, style: grant && { ...OUTLINE, fill: periodColour(colour) } });
}
