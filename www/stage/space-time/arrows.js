// The messages of a space-time figure that have arrived or were lost: arrows, with a label where there is room.

import { between } from "./board.js";

/**
 * @typedef {import("./board.js").Board} Board
 * @typedef {import("./board.js").Point} Point
 * @typedef {object} Way a message's line
 * @property {import("./record.js").Arrow} arrow
 * @property {Point} from
 * @property {Point} to
 * @property {Point} [bend] the control point of a way that goes round a box
 * @property {import("./board.js").Ink} colour
 * @property {boolean} [isNamed] true if its phase's title says what it is
 * @property {boolean} [isFaint]
 * @property {boolean} [isOrphan] true if it crosses a cut backwards
 * @property {boolean} [isMarker] true if its sender recorded its state as it sent it
 * @property {boolean} [isUncounted] true if its receiver's tally leaves it out
 * @property {boolean} [isStub] true if it only points towards the receiver
 * @property {number} [crossing] the part of its way at which it crosses a snapshot's cut
 */

/** A lost message is seen to go this far. */
export const LOST_REACH = 0.6;
/** With more arrows than this they are thin, so that the latest stands out. */
const FEW = 36;
/** Among so many, only the latest ones get a label. */
const CROWD_LABELS = 8;
/** Up to so many arrows, each gets a label. */
const ALL_LABELLED = 6;
const LABEL_PLACES = [0.5, 0.38, 0.62, 0.27, 0.73, 0.18, 0.82];
const CURVE_PIECES = 14;
const ZIGZAG = { along: 7, aside: 3.5 };

/**
 * Moves a line's end back to the edge of a box that it ends in.
 * @param {Point} from
 * @param {Point} to
 * @param {import("../place.js").Rect | undefined} rect
 * @returns {Point}
 */
export function toEdge(from, to, rect) {
  if (!rect) return between(to, from, 5 / Math.max(10, Math.hypot(to.x - from.x, to.y - from.y)));
  const leaves = (
    /** @type {number} */ at,
    /** @type {number} */ by,
    /** @type {number} */ least,
    /** @type {number} */ size,
  ) => (by === 0 ? Infinity : ((by > 0 ? least + size + 2 : least - 2) - at) / by);
  const part = Math.min(leaves(to.x, from.x - to.x, rect.x, rect.w), leaves(to.y, from.y - to.y, rect.y, rect.h));
  return between(to, from, Math.max(0, Math.min(0.45, part)));
}

/** The point after a part of a way. @param {Way} way @param {number} part */
export const pointOn = ({ from, to, bend }, part) =>
  bend ? between(between(from, bend, part), between(bend, to, part), part) : between(from, to, part);

/** A piece of a way, as a line. @param {Way} way @param {number} from @param {number} to */
export function pieceOf(way, from, to) {
  const count = way.bend ? CURVE_PIECES : 1;
  return Array.from({ length: count + 1 }, (_, place) => pointOn(way, from + ((to - from) * place) / count));
}

/** A Byzantine node's line, straight at its end. @param {Point} from @param {Point} to */
function zigzag(from, to) {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const count = Math.max(2, Math.round(length / ZIGZAG.along));
  return Array.from({ length: count + 1 }, (_, place) => {
    const { x, y } = between(from, to, place / count);
    const aside = place === 0 || place > count - 3 ? 0 : ((place % 2 ? 1 : -1) * ZIGZAG.aside) / length;
    return { x: x + (to.y - from.y) * aside, y: y - (to.x - from.x) * aside };
  });
}

/**
 * @param {Board} board
 * @param {Way[]} ways
 * @param {number} now
 */
export function addArrows(board, ways, now) {
  const ended = ways.filter(({ arrow }) => arrow.ended <= now);
  const isCrowd = ended.length > (ended[0]?.isNamed ? 2 : 1) * FEW;
  for (const way of ended) {
    const { arrow, from, colour, isFaint, crossing } = way;
    const reach = arrow.isLost ? LOST_REACH : 1;
    const end = pointOn(way, reach);
    const isBold = arrow.ended === now || Boolean(crossing) || arrow.isForged;
    board.layers.lines.push({
      points: arrow.isForged ? zigzag(from, end) : pieceOf(way, 0, reach),
      stroke: arrow.isLost || arrow.isForged || way.isOrphan ? "bad" : crossing ? "client" : colour,
      width: isBold ? 2.6 : isCrowd ? 1 : 1.5,
      alpha: isFaint ? 0.35 : isCrowd && !isBold ? 0.5 : 1,
      dash: way.isMarker ? [7, 5] : [],
      hasTip: !arrow.isLost && !way.isUncounted,
    });
    if (arrow.isLost || way.isUncounted) board.dot(end, isCrowd ? 5 : 9, { icon: "cross", stroke: "bad" });
  }
  /** Among many, one label names all that a node sent in one step. @type {Set<string>} */
  const named = new Set();
  const rank = (/** @type {Way} */ { arrow, crossing }) => (crossing || arrow.isForged ? 0 : 1);
  for (const way of ended.slice(isCrowd ? -CROWD_LABELS : 0).sort((a, b) => rank(a) - rank(b))) {
    const { arrow, isNamed, crossing } = way;
    const key = `${arrow.sent} ${arrow.text} ${ended.length > ALL_LABELLED || arrow.to}`;
    if (named.has(key) || (isNamed && !arrow.isForged)) continue;
    const all = LABEL_PLACES.map((part) => pointOn(way, part * (arrow.isLost ? LOST_REACH * 0.8 : 1)));
    // On a lane, a label would seem to be that node's.
    const points = [...(crossing ? [pointOn(way, crossing)] : []), ...all.filter((at) => !board.isOnLane(at)), ...all];
    /** @type {Parameters<Board["say"]>[2]} */
    const style =
      arrow.isForged || way.isOrphan
        ? { fill: "bad", stroke: "bad", colour: "bg", weight: 700 }
        : crossing
          ? { fill: "mark", stroke: "client", weight: 700 }
          : { fill: arrow.period || "bg", stroke: arrow.isLost ? "bad" : "soft", colour: arrow.isLost ? "bad" : "ink" };
    const texts = way.isOrphan ? [`${arrow.text} · ${board.t("lanes.orphan")}`, arrow.text] : [arrow.text];
    if (texts.some((text) => board.say(text, points, { ...style, yields: true }))) named.add(key);
  }
}
