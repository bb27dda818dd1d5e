// The ways of messages between the events at which they are sent and taken.

import { toEdge } from "./arrows.js";
import { crossingOf, sideOfCut } from "./regions.js";
import { barThickness, boxSize, isBoxed } from "./stamps.js";

/**
 * @typedef {import("./board.js").Board} Board
 * @typedef {import("./board.js").Point} Point
 * @typedef {import("./record.js").Record} Record
 */

/** Among more messages than this whose end is not recorded, the older ones are stubs. */
const WAITING_MAX = 4;
/** Among more arrows than this, all are straight. */
const BENDS_MAX = 60;

/**
 * A straight arrow through a box on a third lane would seem to touch that node, so it goes round the box.
 * @param {Board} board
 * @param {Record} record
 * @param {import("./record.js").Arrow} arrow
 * @param {number[]} ends their `u`
 * @param {number[]} us
 */
function bendOf(board, { marks, arrows }, { from, to }, [start, end], us) {
  const [a, b] = [board.lane(from), board.lane(to)];
  for (const mark of arrows.size > BENDS_MAX ? [] : marks.filter(isBoxed)) {
    const [part, size] = [(board.lane(mark.node) - a) / (b - a), boxSize(board, mark)];
    if (!(part > 0 && part < 1)) continue;
    const slope = Math.abs((end - start) / (b - a));
    const reach = board.along(size) / 2 + (slope * board.across(size)) / 2 + 8;
    const off = start + (end - start) * part - us[mark.step];
    if (Math.abs(off) > reach) continue;
    const by = ((off < 0 ? -reach : reach) - off) / (2 * part * (1 - part));
    return board.point(Math.max(start, Math.min(end, (start + end) / 2 + by)), (a + b) / 2);
  }
  return undefined;
}

/**
 * Writes a stub's receiver beyond its tip.
 * @param {Board} board
 * @param {number} receiver
 * @param {Point} tip
 * @param {number} side the sign of its direction across the lanes
 */
function nameReceiver(board, receiver, { x, y }, side) {
  const name = board.names[receiver] ?? "";
  const by = side * (board.across(board.sizeOf(name)) / 2 + 2);
  board.say(name, [board.plot.isDown ? { x: x + by, y } : { x, y: y + by }], { colour: "soft", yields: true });
}

/**
 * The ways of all messages that have been sent.
 * @param {Board} board
 * @param {Record} record
 * @param {number} now
 * @param {{us: number[], flight: number, boxes: Map<string, import("../place.js").Rect>,
 *   barAt: (node: number, step: number) => unknown}} places those of the events, and what stands on the lanes there
 * @returns {import("./arrows.js").Way[]}
 */
export function waysOf(board, record, now, { us, flight, boxes, barAt }) {
  const { plot } = board;
  const cuts = record.marks.filter(({ kind, step }) => kind === "cut" && step <= now);
  /** A node records before it sends its markers, and before the marker that it takes counts as received. */
  const behindCut = (/** @type {number} */ step, /** @type {number} */ node) => {
    const cut = cuts.find((it) => it.step === step && it.node === node);
    return cut && us[step] + board.along(boxSize(board, cut)) / 2 + board.em;
  };
  const waiting = [...record.arrows.values()].filter(({ sent, ended }) => sent <= now && ended === Infinity);
  return [...record.arrows.values()]
    .filter(({ sent }) => sent <= now)
    .map((arrow) => {
      const { sent, ended } = arrow;
      const [a, b] = [board.lane(arrow.from), board.lane(arrow.to)];
      const isStub = ended === Infinity && waiting.length > WAITING_MAX && sent < now;
      const open = isStub
        ? us[sent] + flight * (Math.abs(b - a) > 1.5 * plot.apart ? 0.25 : 1.1)
        : us[us.length - 1] + flight * (0.55 + 0.15 * (arrow.id % 4));
      const end = us[ended] ?? Math.min(plot.end - 4, open);
      // A stub leans more steeply towards a receiver that is further away.
      const across = isStub
        ? a + Math.sign(b - a) * plot.apart * Math.min(0.7, 0.25 + (0.2 * Math.abs(b - a)) / plot.apart)
        : b;
      const [start, arrival] = [
        behindCut(sent, arrow.from) ?? (sent === 0 ? plot.start : us[sent]),
        behindCut(ended, arrow.to) ?? end,
      ];
      const [from, to] = [board.point(start, a), board.point(arrival, across)];
      if (isStub) nameReceiver(board, arrow.to, to, Math.sign(b - a));
      /** An arrow's end: at the edge of its event's box, or on the side of a bar. */
      const anchor = (
        /** @type {number} */ step,
        /** @type {number} */ node,
        /** @type {Point} */ at,
        /** @type {Point} */ other,
      ) => {
        if (behindCut(step, node)) {
          board.dot(at, 4.5, { fill: "ink" });
          return toEdge(other, at, undefined);
        }
        const box = boxes.get(`${step} ${node}`);
        if (box || step > now || !barAt(node, step)) return toEdge(other, at, box);
        const side = (Math.sign(plot.isDown ? other.x - at.x : other.y - at.y) * (barThickness(board) + 2)) / 2;
        return plot.isDown ? { x: at.x + side, y: at.y } : { x: at.x, y: at.y + side };
      };
      const bend = isStub ? undefined : bendOf(board, record, arrow, [us[sent], end], us);
      // A message that its receiver holds back has not been delivered.
      const isOrphan = sideOfCut(cuts, arrow) < 0 && !barAt(arrow.to, ended);
      const ends = [
        [start, a],
        [arrival, b],
      ];
      const crossing = isOrphan ? 0.3 : sideOfCut(cuts, arrow) > 0 ? crossingOf(board, cuts, us, ends) : undefined;
      const isMarker = cuts.some(({ node, step }) => node === arrow.from && step === sent);
      const colour = /** @type {"vote" | "ink"} */ (isMarker ? "vote" : "ink");
      return {
        arrow,
        from: anchor(sent, arrow.from, from, bend ?? to),
        to: anchor(ended, arrow.to, to, bend ?? from),
        bend,
        isStub,
        isOrphan,
        isMarker,
        colour,
        crossing,
      };
    });
}
