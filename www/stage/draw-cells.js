// Draws the end of a log, or a copy of the data, as cells in the colours of their terms or versions: each with its
// number, and below it what it says.

import { colourOfPeriod } from "../lib/theme.js";
import { drawIcon, font, roundRect, textWidth, writeFitting } from "./pen.js";

/**
 * @typedef {import("./pen.js").Context} Context
 * @typedef {import("../core/types.js").Card} Card
 * @typedef {import("../core/types.js").LogCell} LogCell
 * @typedef {{em: number, colours: import("./pen.js").Colours, areNumbers: boolean, isFaint: boolean}} Style
 */

const GAP = 3,
  GAP_OF_NUMBERS = 1.5;
/** Widths of cells, in em: with words, and with a number alone. */
const LEAST = { words: 2.3, number: 1.2 };
const AROUND = { words: 0.7, number: 0.4, tick: 1.65 };

/** @param {number} em */
const wordsFont = (em) => font(em * 0.84);
/** @param {number} em */
const numberFont = (em) => font(em * 0.92, 700);

/** @param {Context} context @param {LogCell} cell @param {number} em */
function wideCell(context, { text, period }, em) {
  const words = textWidth(context, text, wordsFont(em)) + AROUND.words * em;
  // The number stands in the middle, clear of the tick that a commit puts into the corner.
  const number = textWidth(context, String(period), numberFont(em)) + AROUND.tick * em;
  return Math.ceil(Math.max(LEAST.words * em, words, number));
}

/** @param {Context} context @param {LogCell} cell @param {number} em */
const numberCell = (context, { period }, em) =>
  Math.ceil(Math.max(LEAST.number * em, textWidth(context, String(period), numberFont(em)) + AROUND.number * em));

/**
 * True if cells show their numbers alone: where there is no room for words at all, or where logs are so long that
 * only so their terms can be compared from the beginning.
 * @param {Context} context
 * @param {Card[]} cards
 * @param {number} room
 * @param {import("./layout.js").Layout} layout
 */
export function showsNumbers(context, cards, room, { tier, em }) {
  if (tier === "numbers") return true;
  const width = (/** @type {Card} */ { cells }) =>
    cells.reduce((sum, cell) => sum + wideCell(context, cell, em) + GAP, -GAP);
  if (cards.every((card) => card.skipped === 0 && width(card) <= room)) return false;
  const periods = new Set(cards.flatMap(({ cells }) => cells.map(({ period }) => period)));
  return periods.size > 1 && cards.every(({ skipped }) => skipped === 0);
}

/**
 * @param {Context} context
 * @param {Card} card
 * @param {import("./place.js").Rect} box
 * @param {Style} style
 */
export function drawCells(context, { cells, skipped }, box, style) {
  const { em, colours, areNumbers } = style;
  const widthOf = (/** @type {LogCell} */ cell) => (areNumbers ? numberCell : wideCell)(context, cell, em);
  const down = areNumbers && box.h > 2 * em ? 2 : 1;
  const gap = areNumbers ? GAP_OF_NUMBERS : GAP;
  const leadFont = font(em * 0.84);
  const leadOf = (/** @type {number} */ count) => (count > 0 ? `+${count}` : "");
  /** @type {LogCell[][]} */
  let lines = [];
  let first = 0;
  // The end of it, and before it how many there are.
  for (; first < cells.length; first++) {
    const before = leadOf(skipped + first);
    const lead = before === "" ? 0 : textWidth(context, before, leadFont) + 2 * GAP;
    lines = linesOf(cells.slice(first), widthOf, box.w, lead, gap);
    if (lines.length <= down || first === cells.length - 1) break;
  }
  // The last cell is always shown, squeezed if it is wider than the room.
  if (lines.length > down) lines = [cells.slice(first)];
  const lead = leadOf(skipped + first);
  const high = (box.h - (down - 1) * GAP) / down;
  lines.slice(0, down).forEach((line, row) => {
    let x = box.x;
    const y = box.y + row * (high + GAP);
    if (row === 0 && lead !== "") {
      context.font = leadFont;
      context.fillStyle = colours.soft;
      context.textAlign = "left";
      context.textBaseline = "middle";
      context.fillText(lead, x, y + high / 2);
      x += textWidth(context, lead, leadFont) + 2 * GAP;
    }
    line.forEach((cell, at) => {
      // Values side by side under one key touch each other.
      if (at > 0 && line[at - 1].index !== cell.index) x += gap;
      const w = Math.min(widthOf(cell), box.x + box.w - x);
      drawCell(context, cell, { x, y, w, h: high }, style);
      x += w;
    });
  });
}

/**
 * Breaks cells into lines.
 * @param {LogCell[]} cells
 * @param {(cell: LogCell) => number} widthOf
 * @param {number} room
 * @param {number} lead what the first line has before its cells
 * @param {number} gap
 */
function linesOf(cells, widthOf, room, lead, gap) {
  /** @type {LogCell[][]} */
  const lines = [[]];
  let x = lead;
  for (const cell of cells) {
    const w = widthOf(cell);
    const line = /** @type {LogCell[]} */ (lines.at(-1));
    if (x + w > room + 0.5 && (line.length > 0 || x > 0)) {
      lines.push([cell]);
      x = w + gap;
    } else {
      line.push(cell);
      x += w + gap;
    }
  }
  return lines;
}

/**
 * @param {Context} context
 * @param {LogCell} cell
 * @param {import("./place.js").Rect} box
 * @param {Style} style
 */
function drawCell(context, { period, text, committed }, { x, y, w, h }, { em, colours, areNumbers, isFaint }) {
  const isHole = text === "" && period === 0;
  roundRect(context, x, y, w, h, 0.32 * em);
  context.fillStyle = colourOfPeriod(colours, period);
  if (!isHole) context.fill();
  context.lineWidth = 1;
  context.strokeStyle = colours.soft;
  context.setLineDash(isHole ? [3, 3] : []);
  context.stroke();
  context.setLineDash([]);
  if (isHole) return;
  const ink = isFaint ? colours.soft : colours.ink;
  context.textAlign = "center";
  context.textBaseline = "middle";
  const hasNumber = period > 0;
  if (hasNumber) {
    context.font = numberFont(em);
    context.fillStyle = ink;
    context.fillText(String(period), x + w / 2, areNumbers ? y + h / 2 + 0.5 : y + h * 0.29);
  }
  if (!areNumbers) {
    const line = hasNumber ? y + h * 0.72 : y + h / 2;
    writeFitting(context, text, { x: x + w / 2, y: line, size: em * 0.84, room: w - 4, colour: ink });
    if (committed) drawIcon(context, "check", x + w - 0.48 * em, y + 0.52 * em, 0.72 * em, ink, 1.5);
  } else if (committed) {
    context.beginPath();
    context.moveTo(x + 0.35 * em, y + h - 2.5);
    context.lineTo(x + w - 0.35 * em, y + h - 2.5);
    context.lineWidth = 1.6;
    context.strokeStyle = ink;
    context.stroke();
  }
}
