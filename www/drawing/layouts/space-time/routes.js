// The paths of messages between the steps at which they are sent and received.

import { MESSAGE, MESSAGE_STRIDE } from "../../../core/types.js";
import { between, centreOf, clamp, curve, inflate, rectAround } from "../../geometry.js";
import { LANE_ARROW as ARROW, STEP_AXIS } from "../../sizes/lanes.js";
import { stampSize } from "./stamps.js";

/**
 * @import { Message } from "../../../../crates/web/types/space-time.js"
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Colour } from "../../scene.js"
 * @import { Axis } from "./axis.js"
 * @import { Context } from "./space-time.js"
 *
 * @typedef {object} Route
 * @property {Message} message
 * @property {Point[]} points
 * @property {Colour} colour
 * @property {boolean} [isBlocked] the points end at a partition instead of the receiver
 * @property {Point} [destination] the real end of a stub: a short arrow that only points towards its receiver
 *
 * @typedef {object} Site the surroundings of an event
 * @property {Point} point the position at which messages begin and end
 * @property {Rect} [box] the bounds of the stamps on the lane
 * @property {number} barThickness 0 without a bar
 * @typedef {(step: number, endpoint: number) => Site} Sites
 */

/** The line colours that match the fills of periods. @type {Colour[]} */
const ROUND_COLOURS = ["client", "append", "ok", "vote", "client", "append", "vote"];

/** @param {number} period */
export const lineColour = (period) => ROUND_COLOURS[(period - 1) % ROUND_COLOURS.length] ?? "ink";

/** The point at which the line from `point` to `other` leaves a box, or else an event's dot. @param {Point} point @param {Point} other @param {Rect} [box] */
export function leave(point, other, box = rectAround(point, ARROW.dotClearance)) {
  const [{ w, h }, centre] = [inflate(box, 2), centreOf(box)];
  /** @type {(delta: number, offset: number, size: number) => number} */
  const exit = (delta, offset, size) => (delta === 0 ? Infinity : (offset + (Math.sign(delta) * size) / 2) / delta);
  const fraction = Math.min(
    exit(other.x - point.x, centre.x - point.x, w),
    exit(other.y - point.y, centre.y - point.y, h),
  );
  return between(point, other, clamp(fraction, 0, ARROW.maxTrim));
}

/** An arrow's end: at the side of its event's bar, or at the edge of the box. @param {Context} context @param {Site} site @param {Point} other */
function endAt({ chart }, { point, box, barThickness }, other) {
  if (barThickness === 0 || (box && chart.across(box) > barThickness + ARROW.dotClearance))
    return leave(point, other, box);
  const side = Math.sign(chart.v(other) - chart.v(point));
  return chart.point(chart.u(point), chart.v(point) + side * (barThickness / 2 + 1));
}

/**
 * Returns the control point that bends an arrow around boxes. A straight arrow through a box on another lane would seem
 * to involve that lane's node.
 * @param {Context} context
 * @param {Point[]} ends
 * @param {Rect[]} boxes
 */
function bendOf({ chart, spacing, em }, ends, boxes) {
  const [[start, end], [a, b]] = [ends.map(chart.u), ends.map(chart.v)];
  if (a === b) return chart.point((start + end) / 2, a - Math.min(spacing - em, ARROW.archEm * em));
  // A curve that passes after the latest box in its way also clears the earlier boxes on that lane.
  for (const box of boxes.toReversed()) {
    const fraction = (chart.v(centreOf(box)) - a) / (b - a);
    const clearance = (chart.along(box) + Math.abs((end - start) / (b - a)) * chart.across(box) + em) / 2;
    const offset = start + (end - start) * fraction - chart.u(centreOf(box));
    if (fraction < 0.01 || fraction > 0.99 || Math.abs(offset) > clearance) continue;
    // The space after a box is usually emptier, because the messages that caused its event arrive before it.
    const shift =
      ((offset < (chart.isVertical ? 0 : -clearance / 2) ? -clearance : clearance) - offset) /
      (2 * fraction * (1 - fraction));
    return chart.point(clamp((start + end) / 2 + shift, start, end), (a + b) / 2);
  }
  return undefined;
}

/** The waiting messages that are drawn as stubs, because their whole paths would cross everything later. @param {Context} context */
function stubsOf({ isManual, diagram: { messages, steps, now } }) {
  const open = isManual ? messages.filter(({ ended }) => ended > now) : [];
  const waiting = new Set(open.filter(({ ended, isDuplicated }) => ended >= steps.length && !isDuplicated));
  return open.filter(
    (it) => it.sent < now && (it.role === "late" || (waiting.size > ARROW.maxWaiting && waiting.has(it))),
  );
}

/**
 * Returns the path of a waiting message's short stub. The stubs that leave one event lie side by side, so that each can
 * be clicked.
 * @param {Context} context @param {Message} message @param {Site} site @param {Message[]} stubs
 */
function stubPath({ chart, lane, em }, message, { point, box, barThickness }, stubs) {
  const sideOf = (/** @type {Message} */ { from, to }) => Math.sign(lane(to) - lane(from)) || -1;
  const side = sideOf(message);
  const siblings = stubs.filter((it) => it.sent === message.sent && it.from === message.from && sideOf(it) === side);
  const thickness = box ? chart.across(box) : barThickness;
  const u = chart.u(point) + siblings.indexOf(message) * ARROW.stubGapEm * em;
  const v = chart.v(point) + (side * (thickness + ARROW.dotClearance)) / 2;
  return [chart.point(thickness > 0 ? u : chart.u(point), v), chart.point(u + em / 2, v + side * ARROW.stubEm * em)];
}

/** The messages in flight to an endpoint, in the order in which they are due. @param {Context} context @param {number} to */
function arrivalOrder({ frame: { messages } }, to) {
  const rows = [];
  for (let row = 0; row < messages.length; row += MESSAGE_STRIDE) if (messages[row + MESSAGE.to] === to) rows.push(row);
  rows.sort((a, b) => messages[a + MESSAGE.dueMs] - messages[b + MESSAGE.dueMs]);
  return rows.map((row) => ({ id: messages[row + MESSAGE.id], dueMs: messages[row + MESSAGE.dueMs] }));
}

/**
 * For a message that was sent after a snapshot's cut but arrived before it, returns the step up to which the receiver
 * holds the message back, as shown by a bar on its lane.
 * @param {Context} context
 * @param {Message} message
 */
function heldUntil({ diagram: { stamps, bars, now } }, { from, to, sent, ended, role, isLost }) {
  if (isLost || role === "orphan" || !bars.some((it) => it.node === to && it.step === ended)) return undefined;
  const [left, cut] = [from, to].map(
    (node) => stamps.find((it) => it.node === node && it.content.kind === "recorded")?.step ?? Infinity,
  );
  if (sent < left || ended >= cut || cut > now) return undefined;
  const bar = bars.findLast((it) => it.kind === "state" && it.node === to && it.step <= cut && cut <= it.until);
  return bar && Math.min(bar.until, now);
}

/** The routes of the messages sent so far. @param {Context} context @param {Axis} axis @param {Sites} siteOf @returns {Route[]} */
export function routeMessages(context, { us, offsets, rowHalves, tail, scale }, siteOf) {
  const { chart, lane, em, small } = context;
  const { messages, bars, now } = context.diagram;
  const stubs = stubsOf(context);
  const boxes = (messages.length > ARROW.maxBent ? [] : [...offsets.keys()]).map((stamp) => {
    const { w, h } = stampSize(context, stamp);
    const notes = stamp.note && !chart.isVertical ? ARROW.noteClearanceEm * small : 0;
    return rectAround(chart.point(us[stamp.step], lane(stamp.node)), w, h + notes);
  });
  /** In a row of boxes, a message arrives at the first box and leaves from the last. @type {(step: number, endpoint: number, side: number) => Site} */
  const terminal = (step, endpoint, side) => {
    const site = siteOf(step, endpoint);
    if (!site.box || rowHalves[step] === 0) return site;
    return { ...site, point: chart.point(us[step] + (side * (chart.along(site.box) - em)) / 2, lane(endpoint)) };
  };
  /** @type {Record<number, ReturnType<typeof arrivalOrder>>} */
  const arrivals = {};
  /** Messages without a recorded end fan out after the last step; in a timed run, in their order of arrival. @param {Message} message @returns {Site} */
  const openEnd = ({ id, to }) => {
    const last = us[us.length - 1];
    const flight = Math.max(STEP_AXIS.openFlightEm * em, context.isStill ? chart.end - last - em : 0);
    let u = last + flight * ARROW.fan[id % ARROW.fan.length];
    const order = context.isManual ? [] : (arrivals[to] ??= arrivalOrder(context, to));
    const place = order.findIndex((it) => it.id === id);
    if (place >= 0 && scale) u = Math.max(last, scale.u(order[place].dueMs));
    else if (place >= 0) {
      const reach = Math.min(
        chart.end - ARROW.dotClearance - last,
        Math.max(tail, flight, 2 * STEP_AXIS.openFlightEm * em),
      );
      u = last + reach * (0.5 + (0.5 * (place + 1)) / order.length);
    }
    return { point: chart.point(Math.min(chart.end - ARROW.dotClearance, u), lane(to)), barThickness: 0 };
  };
  const sent = messages.filter((it) => it.sent <= now);
  return sent.map((message) => {
    // A message sent before the first step shown must not seem to leave a node that has crashed since.
    const precedesFault =
      message.sent === 0 && bars.some((it) => it.kind === "fault" && it.step === 0 && it.node === message.from);
    const from = precedesFault
      ? { point: chart.point(chart.start, lane(message.from)), barThickness: 0 }
      : terminal(message.sent, message.from, 1);
    const to = message.ended < us.length ? terminal(message.ended, message.to, -1) : openEnd(message);
    if (stubs.includes(message)) {
      return { message, points: stubPath(context, message, from, stubs), colour: "ink", destination: to.point };
    }
    const bend = bendOf(context, [from.point, to.point], boxes);
    const [start, end] = [endAt(context, from, bend ?? to.point), endAt(context, to, bend ?? from.point)];
    const round = message.round === null ? 0 : bars[message.round].colour;
    const colour = message.role === "marker" ? "vote" : lineColour(round);
    const release = heldUntil(context, message);
    if (release !== undefined) {
      // The arrow follows the bar, because an arrowhead before the cut would show an inconsistent cut.
      const last = endAt(context, siteOf(release, message.to), from.point);
      const v = chart.v(end) + Math.sign(chart.v(start) - chart.v(end)) * em;
      const along = [chart.u(end), Math.max(chart.u(end), chart.u(last) - em)].map((u) => chart.point(u, v));
      return { message, points: [start, ...along, last], colour };
    }
    return { message, points: bend ? curve(start, bend, end) : [start, end], colour };
  });
}
