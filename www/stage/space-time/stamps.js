// The state at events: values and vectors in boxes on the lanes, and the bars of states that last.

import { middleOf } from "./board.js";
import { OWN_EVENT } from "./record.js";

/**
 * @typedef {import("./board.js").Board} Board
 * @typedef {import("./board.js").Box} Box
 * @typedef {import("./record.js").Mark} Mark
 * @typedef {import("../figure.js").Cell} Cell
 */

/** A text that is wider than so many em gets no box; the inspector has it. */
const WIDEST = 13;
/** A bar's thickness in em, and in px where its words stand beside it. */
const BAR = { em: 1.75, thin: 10 };

/** True for a mark that stands in a box at its event. @param {Mark} mark */
export const isBoxed = ({ kind, name }) =>
  kind === "stamp" || kind === "cut" || (kind === "vector" && name === OWN_EVENT);

/** The size of the words in a box. @param {Board} board */
const sizeIn = ({ plot, em, small }) =>
  plot.isDown || plot.apart < 5 * em ? small : plot.apart < 7 * em ? em : Math.round(1.15 * em);

/** @param {Board} board @param {Mark} mark */
export function boxSize(board, { kind, cell, numbers }) {
  const size = sizeIn(board);
  if (kind !== "vector") {
    const w = board.width(cell.text, 700, size) + size;
    return w > WIDEST * board.em ? { w: 0, h: 0 } : { w: Math.max(w, 1.8 * size), h: 1.8 * size };
  }
  const widest = Math.max(...numbers.map((number) => board.width(String(number), 700, size)));
  return { w: numbers.length * (widest + 0.75 * size), h: 2.6 * size };
}

/** Cells look alike everywhere. @param {Cell} cell @returns {Omit<Box, "rect"> & {ink: import("./board.js").Ink}} */
function lookOf({ state, colour }) {
  if (state === "bad") return { fill: "bad", stroke: "bad", ink: "bg" };
  if (state === "locked") return { fill: "panel", stroke: "ok", width: 2.4, ink: "ok" };
  return { fill: colour, stroke: "ink", width: 1.2, dash: state === "open" ? [5, 3] : [], ink: "ink" };
}

/**
 * Puts a mark's box on its lane, or beside it where the lane is taken.
 * @param {Board} board
 * @param {Mark} mark
 * @param {number} u
 * @param {{away?: number, side?: number, chosen?: number[]}} [how] `away` keeps it off a bar, on that `side`; `chosen` is the vector that all are
 *   compared with
 * @returns {import("../place.js").Rect | undefined} its room, if that is on the lane
 */
export function stamp(board, mark, u, { away = 0, side, chosen } = {}) {
  const [size, v, letters] = [boxSize(board, mark), board.lane(mark.node), sizeIn(board)];
  const hasRoomBeside = board.plot.apart > 2 * board.across(size) + 2 * away;
  const beside = hasRoomBeside
    ? board.beside(u, v, Math.max(away, 0.4 * board.across(size)), size, side).slice(0, 2)
    : [];
  const on = board.point(u, v);
  const rect = size.w > 0 ? board.take(size, away > 0 ? [...beside, on] : [on, ...beside]) : undefined;
  if (!rect) return undefined;
  const { ink, ...look } = lookOf(mark.cell);
  const middle = middleOf(rect);
  /** @type {Box} */
  const box = {
    rect,
    radius: 6,
    ...look,
    texts: [{ text: mark.cell.text, ...middle, size: letters, weight: 700, colour: ink }],
  };
  if (mark.kind === "cut") Object.assign(box, { radius: size.h, width: 2.8 });
  if (mark.kind === "vector") Object.assign(box, vectorLook(board, mark.numbers, rect, chosen));
  board.layers.boxes.push(box);
  const isOnLane = Math.hypot(middle.x - on.x, middle.y - on.y) < 1;
  if (!isOnLane) board.layers.lines.push({ points: [on, middle], stroke: "soft", width: 1 });
  const note = mark.kind === "cut" ? board.t("lanes.records") : mark.cell.note;
  const colour = ink === "bg" ? "bad" : ink;
  const [at, from] = board.plot.isDown ? [middle.y, middle.x] : [middle.x, middle.y];
  const line = board.sizeOf(note, 600);
  const below = [1, -1].map((sign) => ({ x: middle.x, y: middle.y + sign * (size.h / 2 + 0.6 * board.small + 3) }));
  board.say(
    note,
    [...(board.plot.isDown ? below : []), ...board.beside(at, from, board.across(size) / 2, line, side)],
    {
      colour,
      weight: 600,
      fill: "bg",
      yields: true,
    },
  );
  return isOnLane ? rect : undefined;
}

/**
 * A vector's numbers, each above its comparison with the chosen vector.
 * @param {Board} board
 * @param {number[]} numbers
 * @param {import("../place.js").Rect} rect
 * @param {number[]} [chosen]
 * @returns {Omit<Box, "rect">}
 */
function vectorLook(board, numbers, { x, y, w, h }, chosen = numbers) {
  const signs = numbers.map((number, place) => "<=>"[Math.sign(number - chosen[place]) + 1]);
  const [isLess, isGreater, isChosen] = [signs.includes("<"), signs.includes(">"), chosen === numbers];
  const size = sizeIn(board);
  const texts = numbers.flatMap((number, place) => {
    const at = x + ((place + 0.5) * w) / numbers.length;
    /** @type {import("./board.js").Text} */
    const digits = {
      text: String(number),
      x: at,
      y: y + h * (isChosen ? 0.5 : 0.34),
      size,
      weight: 700,
      colour: "ink",
    };
    if (isChosen) return [{ ...digits, colour: /** @type {const} */ ("bg") }];
    return [digits, { ...digits, text: signs[place], y: y + h * 0.76, size: board.small, weight: 400 }];
  });
  return { fill: isChosen ? "ink" : isLess && isGreater ? "t1" : isLess ? "t2" : "t3", texts };
}

/** The thickness of bars. @param {Board} board */
export const barThickness = ({ plot, em }) => (plot.isDown || plot.apart < 3 * em ? BAR.thin : BAR.em * em);

/** The room along the lanes that a span's words want. @param {Board} board @param {Mark} mark */
export const spanLength = (board, { cell }) =>
  board.plot.isDown ? 2.4 * board.small : Math.min(WIDEST * board.em, board.width(cell.text, 700) + 1.2 * board.em);

/**
 * The bar of a span or a fault.
 * @param {Board} board
 * @param {Mark} mark
 * @param {number[]} us its beginning and end
 * @param {boolean} isAside true if another bar has the lane
 * @returns {import("../place.js").Rect}
 */
export function bar(board, { kind, node, cell }, us, isAside) {
  const thick = barThickness(board);
  const v = board.lane(node) - (isAside ? thick + 3 : 0);
  const rect = board.area(us, [v - thick / 2, v + thick / 2]);
  const { ink: _, ...look } = lookOf(cell);
  const isFault = kind === "fault" || cell.state === "bad";
  const own = isFault
    ? { fill: /** @type {const} */ ("bg"), width: 1.6, dash: [5, 3] }
    : { fill: cell.colour || /** @type {const} */ ("t5") };
  board.layers.bars.push({ rect, radius: 5, ...look, ...own, ...(kind === "fault" && { stroke: "soft" }) });
  return rect;
}

/**
 * The words of a bar: in it where they fit, else beside it.
 * @param {Board} board
 * @param {Mark} mark
 * @param {import("../place.js").Rect} rect
 */
export function barWords(board, { kind, cell }, rect) {
  const colour = cell.state === "bad" ? "bad" : kind === "fault" ? "soft" : "ink";
  const [from, length] = board.plot.isDown ? [rect.y, rect.h] : [rect.x, rect.w];
  const v = board.plot.isDown ? rect.x + rect.w / 2 : rect.y + rect.h / 2;
  const isThin = barThickness(board) === BAR.thin;
  for (const text of [[cell.text, cell.note].filter(Boolean).join(" · "), cell.text]) {
    const size = board.sizeOf(text, 700);
    const spare = length - board.along(size) - 8;
    if (board.plot.isDown && size.w > board.plot.apart && text !== cell.text) continue;
    if (spare < 0 && !(isThin && text === cell.text && length > 12)) continue;
    const us = [0.5, 0, 1, 0.25, 0.75].map((part) => from + length / 2 + (part - 0.5) * Math.max(0, spare));
    const on = us.map((u) => board.point(u, v));
    const points =
      !isThin || board.plot.isDown ? on : us.flatMap((u) => board.beside(u, v, BAR.thin / 2, size).slice(0, 2));
    const pill = isThin && board.plot.isDown ? { fill: /** @type {const} */ ("panel"), stroke: colour } : {};
    if (board.say(text, points, { colour, weight: 700, .../** @type {{}} */ (pill) })) return;
  }
}
