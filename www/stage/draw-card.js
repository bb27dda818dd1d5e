// Draws a node's card: its name, what it does, the answers it counts, its term, its timer, and the end of what it
// holds. Pure: context, node, place, time.

import { colourOfPeriod } from "../lib/theme.js";
import { drawCells } from "./draw-cells.js";
import { ROWS } from "./layout.js";
import { drawIcon, font, roundRect, textWidth, writeFitting } from "./pen.js";

/**
 * @typedef {import("./pen.js").Context} Context
 * @typedef {import("./pen.js").Colours} Colours
 * @typedef {import("../core/types.js").NodeState} NodeState
 * @typedef {import("./layout.js").Layout} Layout
 * @typedef {import("./layout.js").NodePlace} NodePlace
 * @typedef {import("./scene.js").Look} Look
 */

/** Between a card's edge and what stands on it, in em. */
export const PAD = 0.72;
const RADIUS = 0.85;
/** Answers are drawn as dots up to so many. */
const TALLY_DOTS_MAX = 6;
const TALLY = { r: 0.33, apart: 0.95 };
/** Between the lines that hatch a crashed node. */
const HATCH = 11;

/**
 * @param {Context} context
 * @param {NodeState} node
 * @param {number} index
 * @param {{layout: Layout, nowMs: number, colours: Colours, look: Look, areNumbers: boolean}} scene
 */
export function drawCard(context, node, index, { layout, nowMs, colours, look, areNumbers }) {
  const place = layout.nodes[index];
  const { em } = layout;
  const rows = ROWS[/** @type {"full"} */ (layout.tier)];
  const isDown = node.status === "down";
  const [x, y] = [place.x - place.w / 2, place.y - place.h / 2];
  drawOutline(context, node, index, { layout, colours, look });
  const left = x + PAD * em;
  const room = place.w - 2 * PAD * em;
  const ink = isDown ? colours.soft : colours.ink;

  let top = y + rows.top * em;
  const middle = top + (rows.title * em) / 2;
  context.textBaseline = "middle";
  context.textAlign = "left";
  const nameFont = font(em * (rows.state > 0 ? 1.25 : 1.12), 700);
  context.font = nameFont;
  context.fillStyle = ink;
  context.fillText(node.name, left, middle);
  let from = left + textWidth(context, node.name, nameFont) + 0.45 * em;
  from = drawSigns(context, node, from, middle, em, colours, rows.state === 0);
  const { activity, tally, cells } = node.card;
  const words = isDown ? look.words.down : node.status === "paused" ? look.words.paused : activity || node.view.role;
  const size = em * 0.9;
  const tallyRoom = tally && !isDown ? tallyWidth(context, tally, em) : 0;
  const beside = rows.state > 0 && textWidth(context, words, font(size)) + tallyRoom + 0.4 * em <= room;
  // The period is shortened to make room for a tally that does not fit beside the words.
  const periodRoom = left + room - from - (beside || !tallyRoom ? 0 : tallyRoom + 0.5 * em);
  const to = drawPeriod(context, node, left + room, middle, periodRoom, { layout, colours, look });

  if (rows.state > 0) {
    top += rows.title * em;
    const leads = !isDown && node.view.shape !== "plain";
    const colour = isDown ? colours.bad : leads ? colours.ink : colours.soft;
    const line = top + (rows.state * em) / 2;
    const wrote = writeFitting(context, words, { x: left, y: line, size, room, colour });
    if (tally && tallyRoom > 0 && beside) drawTally(context, tally, left + wrote + 0.45 * em, line, em, colours);
    else if (tally && tallyRoom > 0 && from + tallyRoom < to) drawTally(context, tally, from, middle, em, colours);
    top += rows.state * em;
  } else {
    top += rows.title * em;
    if (tally && tallyRoom > 0 && from + tallyRoom < to) drawTally(context, tally, from, middle, em, colours);
    else if (node.view.shape === "double" && !isDown) {
      const size = Math.max(11, em * 0.85);
      if (textWidth(context, activity, font(size)) <= to - from)
        writeFitting(context, activity, { x: from, y: middle, size, room: to - from, colour: colours.ink });
    }
  }
  if (cells.length > 0) {
    const box = { x: left, y: top + rows.gap * em, w: room, h: rows.cells * em };
    drawCells(context, node.card, box, { em, colours, areNumbers, isFaint: isDown });
  }
  if (!isDown) drawTimer(context, node, place, nowMs, em, colours, look.nextNode === index);
}

/**
 * @param {Context} context
 * @param {NodeState} node
 * @param {number} index
 * @param {{layout: Layout, colours: Colours, look: Look}} scene
 */
function drawOutline(context, node, index, { layout, colours, look }) {
  const { x, y, w, h } = layout.nodes[index];
  const radius = RADIUS * layout.em;
  const outline = (/** @type {number} */ away) =>
    roundRect(context, x - w / 2 - away, y - h / 2 - away, w + 2 * away, h + 2 * away, radius + away);
  const isDown = node.status === "down";
  const isBad = look.badNode === index;
  context.setLineDash([]);
  context.lineCap = "round";
  if (look.selectedNode === index || look.hoveredNode === index) {
    // A shade, since a second outline means that a node leads.
    outline(9);
    context.fillStyle = colours.line;
    context.strokeStyle = colours.soft;
    context.lineWidth = 1;
    if (look.selectedNode === index) context.fill();
    else context.stroke();
  }
  if ((node.view.shape === "double" && !isDown) || isBad) {
    outline(4);
    context.lineWidth = 1.8;
    context.fillStyle = colours.bg;
    context.fill();
    context.strokeStyle = isBad ? colours.bad : colours.ink;
    context.stroke();
  }
  outline(0);
  context.fillStyle = isDown ? colours.bg : colours.panel;
  context.fill();
  if (isDown) {
    hatch(context, { x: x - w / 2, y: y - h / 2, w, h }, radius);
    context.lineWidth = 2.5;
    context.strokeStyle = colours.line;
    context.stroke();
    outline(0);
  }
  context.lineWidth = look.touchedNode === index ? 2.6 : 1.5;
  context.strokeStyle = isBad ? colours.bad : isDown ? colours.soft : colours.ink;
  context.setLineDash(isDown ? [5, 4] : []);
  context.stroke();
  context.setLineDash([]);
}

/**
 * Adds slanted lines within a box to a path of their own; those that would only cut its round corners are left out.
 * @param {Context} context
 * @param {import("./place.js").Rect} box
 * @param {number} radius
 */
function hatch(context, { x, y, w, h }, radius) {
  const inset = 4;
  const [left, top, right, bottom] = [x + inset, y + inset, x + w - inset, y + h - inset];
  context.beginPath();
  for (let sum = left + top + radius; sum < right + bottom - radius; sum += HATCH) {
    const [ax, bx] = [Math.max(left, sum - bottom), Math.min(right, sum - top)];
    if (bx - ax < 4) continue;
    context.moveTo(ax, sum - ax);
    context.lineTo(bx, sum - bx);
  }
}

/**
 * The term, ballot, view or version, in its colour.
 * @param {Context} context
 * @param {NodeState} node
 * @param {number} right
 * @param {number} y
 * @param {number} room
 * @param {{layout: Layout, colours: Colours, look: Look}} scene
 * @returns {number} where it begins
 */
function drawPeriod(context, node, right, y, room, { layout, colours, look }) {
  const { em, tier } = layout;
  const { period } = node.view;
  if (look.words.period === "") return right;
  const style = font(em * 0.83);
  const long = `${look.words.period} ${period}`;
  const pad = 0.48 * em;
  const isLong = tier === "full" && textWidth(context, long, style) + 2 * pad <= room;
  const text = isLong ? long : `${look.words.periodLetter}${period}`;
  const w = Math.ceil(textWidth(context, text, style) + 2 * pad);
  const h = Math.round(1.4 * em);
  roundRect(context, right - w, y - h / 2, w, h, 0.4 * em);
  context.fillStyle = colourOfPeriod(colours, period);
  context.fill();
  context.lineWidth = 1;
  context.strokeStyle = colours.ink;
  context.stroke();
  context.fillStyle = colours.ink;
  context.font = style;
  context.textAlign = "center";
  context.fillText(text, right - w / 2, y + 0.5);
  context.textAlign = "left";
  return right - w - 0.4 * em;
}

/**
 * A node's unusual conditions, beside its name.
 * @param {Context} context
 * @param {NodeState} node
 * @param {number} x
 * @param {number} y
 * @param {number} em
 * @param {Colours} colours
 * @param {boolean} isWordless whether nothing else says that it stands still
 * @returns {number} where they end
 */
function drawSigns(context, node, x, y, em, colours, isWordless) {
  const put = (/** @type {string} */ name, /** @type {string} */ colour) => {
    drawIcon(context, name, x + em * 0.5, y, em, colour, 1.7);
    x += 1.2 * em;
  };
  if (node.status === "down" && isWordless) put("cross", colours.bad);
  if (node.status === "paused") put("pause", colours.ink);
  if (node.diskHeld) put("disk", colours.bad);
  if (node.clockRate === 1000) return x;
  put("clock", colours.ink);
  // A card without other words has no room for the rate.
  if (isWordless) return x;
  const text = `×${node.clockRate / 1000}`;
  const style = font(em * 0.8);
  context.font = style;
  context.fillStyle = colours.ink;
  context.fillText(text, x - 0.1 * em, y);
  return x + textWidth(context, text, style) + 0.3 * em;
}

/** @typedef {{count: number, needed: number}} Tally */

/** @param {Context} context @param {Tally} tally @param {number} em */
function tallyWidth(context, { count, needed }, em) {
  return needed <= TALLY_DOTS_MAX
    ? Math.max(needed, 1) * TALLY.apart * em
    : textWidth(context, `${count}/${needed}`, font(em * 0.9, 600));
}

/**
 * The answers a node has, of those it needs.
 * @param {Context} context
 * @param {Tally} tally
 * @param {number} x
 * @param {number} y
 * @param {number} em
 * @param {Colours} colours
 */
function drawTally(context, { count, needed }, x, y, em, colours) {
  if (needed > TALLY_DOTS_MAX) {
    context.font = font(em * 0.9, 600);
    context.fillStyle = colours.ink;
    context.fillText(`${count}/${needed}`, x, y);
    return;
  }
  for (let answer = 0; answer < needed; answer++) {
    context.beginPath();
    context.arc(x + (answer + 0.5) * TALLY.apart * em, y, TALLY.r * em, 0, 2 * Math.PI);
    context.fillStyle = answer < count ? colours.ink : colours.panel;
    context.fill();
    context.lineWidth = 1.4;
    context.strokeStyle = colours.ink;
    context.stroke();
  }
}

/**
 * The timer that runs out first: full when it was just armed.
 * @param {Context} context
 * @param {NodeState} node
 * @param {NodePlace} place
 * @param {number} nowMs
 * @param {number} em
 * @param {Colours} colours
 * @param {boolean} isNext whether that is what happens next
 */
function drawTimer(context, node, place, nowMs, em, colours, isNext) {
  const armed = node.timers.filter(({ dueMs }) => dueMs !== null);
  if (armed.length === 0) return;
  const { dueMs, spanMs } = armed.reduce((one, other) => ((other.dueMs ?? 0) < (one.dueMs ?? 0) ? other : one));
  const left = Math.min(1, Math.max(0, ((dueMs ?? 0) - nowMs) / Math.max(1, spanMs)));
  const from = place.x - place.w / 2 + PAD * em;
  const room = place.w - 2 * PAD * em;
  const y = place.y + place.h / 2 - 0.36 * em;
  const line = (/** @type {string} */ colour, /** @type {number} */ length) => {
    context.beginPath();
    context.moveTo(from, y);
    context.lineTo(from + length, y);
    context.strokeStyle = colour;
    context.stroke();
  };
  context.lineCap = "round";
  context.lineWidth = isNext ? 3.5 : 2.5;
  line(colours.line, room);
  if (left > 0.01) line(isNext ? colours.ink : colours.soft, room * left);
}
