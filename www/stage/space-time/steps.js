// The figure along the run's steps: the state on each lane, its events, and the messages between them.

import { plain } from "../../core/names.js";
import { addArrows } from "./arrows.js";
import { axis } from "./axis.js";
import { addAlarm, addFaults, addTimes } from "./guides.js";
import { addCone, addCut, chosenVector } from "./regions.js";
import { bar, barThickness, barWords, isBoxed, spanLength, stamp } from "./stamps.js";
import { waysOf } from "./step-ways.js";

/**
 * @typedef {import("./board.js").Board} Board
 * @typedef {import("./record.js").Record} Record
 * @typedef {import("./record.js").Mark} Mark
 * @typedef {import("../place.js").Rect} Rect
 */

/**
 * The side of its lane on which an event has fewer arrows.
 * @param {Board} board
 * @param {Record} record
 * @param {number} step
 */
function freeSide(board, { events, arrows }, step) {
  const { at, sent, taken } = events[step];
  const others = [...sent.map(({ to }) => to), arrows.get(taken ?? -1)?.from ?? []].flat();
  const lean = at === null ? 0 : others.reduce((sum, other) => sum + Math.sign(board.lane(other) - board.lane(at)), 0);
  return -Math.sign(lean) || undefined;
}

/**
 * @param {Board} board
 * @param {Record} record
 * @param {number} now the place of the present step among the events
 * @param {number} focus the node whose latest vector is chosen, or -1
 * @param {import("../../core/types.js").Sheet} sheet
 * @returns {import("./picture.js").Composed}
 */
export function alongSteps(board, record, now, focus, sheet) {
  const { plot, em } = board;
  const { us, flight, tail } = axis(board, record);
  const past = record.events.slice(0, now + 1);
  const marks = record.marks.filter(({ step }) => step <= now);
  const chosen = chosenVector(record, now, focus);
  const spans = record.marks.filter(({ kind }) => kind === "span" || kind === "fault");
  const bars = marks
    .filter((mark) => spans.includes(mark))
    .map((mark) => {
      const open = Math.max(us[now] + 0.6 * em, us[mark.step] + spanLength(board, mark));
      const end = Math.min(mark.until <= now ? us[mark.until] : open, us[mark.until] ?? plot.end);
      const goesFirst = (/** @type {Mark} */ other) =>
        other.kind === "span" && (mark.kind === "fault" || other.slot < mark.slot);
      const isAside = spans.some(
        (other) => other.node === mark.node && goesFirst(other) && other.step < mark.until && mark.step < other.until,
      );
      return { mark, isAside, rect: bar(board, mark, [us[mark.step], Math.max(end, us[mark.step] + 3)], isAside) };
    });
  const onLanes = plot.nodes.map((_, node) => bars.filter(({ mark, isAside }) => !isAside && mark.node === node));
  const barAt = (/** @type {number} */ node, /** @type {number} */ step) =>
    onLanes[node]?.find(({ mark }) => mark.step <= step && step <= mark.until)?.rect;

  /** The boxes on the lanes, by step and node. @type {Map<string, Rect>} */
  const boxes = new Map();
  const rank = (/** @type {Mark} */ mark) => (mark === chosen || mark.kind === "cut" || mark.step === now ? 0 : 1);
  for (const mark of marks.filter(isBoxed).sort((a, b) => rank(a) - rank(b))) {
    const away = mark.kind === "stamp" && barAt(mark.node, mark.step) ? barThickness(board) / 2 : 0;
    const rect = stamp(board, mark, us[mark.step], {
      away,
      side: freeSide(board, record, mark.step),
      chosen: chosen?.numbers,
    });
    if (rect) boxes.set(`${mark.step} ${mark.node}`, rect);
  }
  for (const { mark, rect } of bars) barWords(board, mark, rect);
  for (const { mark, rect } of bars) {
    board.cover(rect);
    // What goes wrong on one lane has its cause on another.
    if (mark.cell.state === "bad") addAlarm(board, mark.cell.text, us[mark.step]);
  }
  const horizon = now === us.length - 1 ? plot.end : Math.min(plot.end, us[now] + Math.max(tail, 2.5 * em));
  addFaults(board, past, us);
  if (chosen) addCone(board, marks, chosen, us, horizon);
  addCut(board, marks, us, horizon);

  const ways = waysOf(board, record, now, { us, flight, boxes, barAt });
  addArrows(board, ways, now);

  const r = Math.max(1.5, Math.min(4.5, (plot.end - plot.start) / us.length / 2));
  past.forEach(({ at, cause: id }, step) => {
    if (at === null || step === 0) return;
    const [box, onBar] = [boxes.get(`${step} ${at}`), barAt(at, step)];
    if (!box && !onBar) board.dot(board.point(us[step], board.lane(at)), r, { fill: "ink" });
    if (step === now && !box && !onBar)
      board.dot(board.point(us[step], board.lane(at)), r + 4, { stroke: "ink", width: 1.5 });
    // The end of a bar says enough of its timer.
    if (step < now && (us.length > 48 || onBar)) return;
    const cause = plain(id, sheet);
    const away = box ? board.across(box) / 2 : onBar ? barThickness(board) / 2 : r;
    board.say(
      cause,
      board.beside(us[step], board.lane(at), away, board.sizeOf(cause), freeSide(board, record, step)).slice(0, 2),
      {
        colour: "soft",
        fill: chosen ? undefined : "bg",
        yields: true,
      },
    );
  });
  if (past.length > 0) addTimes(board, record.events, us);
  const cutSince = past.findLastIndex(({ isCut }) => !isCut) + 1;
  return { ways, reached: us[now] ?? plot.start, cutFrom: us[cutSince] ?? plot.start };
}
