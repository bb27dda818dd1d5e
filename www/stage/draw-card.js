// Draws a node's card: its outline, its head with name, period, status and timer, and its parts.

import { colourOfPeriod } from "../lib/theme.js";
import {
  hasTwin,
  headHeight,
  HEIGHTS,
  inkOfMembers,
  isLeader,
  isPlaceholder,
  partOfKind,
  partsWithin,
} from "./figure.js";
import { CLOSEST, circle, drawIcon, font, hatch, paint, roundRect, textWidth, write } from "./pen.js";

/**
 * @typedef {import("./pen.js").Context} Context
 * @typedef {import("./place.js").Rect} Rect
 * @typedef {import("./figure.js").Tile} Tile
 * @typedef {import("./figure.js").Part} Part
 * @typedef {import("./scene.js").Scene} Scene
 */

/** Between a card's edge and what stands on it, in em. */
const PAD = 0.65;
export const RADIUS = 10;
/** The corners of a crown, in tenths of its width. */
const CROWN = [
  [-4, 4],
  [-5, -3],
  [-2, 0],
  [0, -4],
  [2, 0],
  [5, -3],
  [4, 4],
];
/** A timer's dial is a polygon, which a saved replay can move; it goes in steps, each of which a replay stores once. */
const DIAL_POINTS = 12,
  DIAL_STEPS = 16;

/**
 * @param {Context} pen
 * @param {Tile} tile
 * @param {import("./layout.js").NodePlace} place
 * @param {Scene} scene
 * @param {() => typeof import("./parts.js").default | null | undefined} partsCode asked for only if the card needs it
 */
export function drawCard(pen, tile, place, scene, partsCode) {
  const { em } = scene.layout;
  const { x, y, w, h, isFlat, air = 0, lines = scene.layout.lines } = place;
  const box = { x: x - w / 2, y: y - h / 2, w, h };
  if (isPlaceholder(w, scene.layout)) return partsCode()?.drawPlaceholder(pen, tile, { x, y, w, h }, scene);
  const shown = partsWithin(tile, lines);
  const hasKey = tile.colour > 0 && Boolean(partOfKind(scene.figure, "ring"));
  const head = { ...box, h: Math.min(h, headHeight({ em, lines, isFlat })), isFlat, hasKey };
  const tally = partOfKind(tile, "tally");
  drawOutline(pen, tile, box, scene);
  drawHead(pen, tile, head, scene, shown.some(({ part }) => part === tally) ? undefined : tally);
  const pad = w < 11 * em ? 4 : PAD * em;
  let top = box.y + head.h + 0.15 * em;
  for (const { part, lines: count } of shown) {
    const room = { x: box.x + pad, y: top, w: w - 2 * pad, h: (count * HEIGHTS.line - 0.3) * em };
    top += count * HEIGHTS.line * em + air * (shown.length / Math.max(1, shown.length - 1));
    if (part.kind === "tally") drawTally(pen, part, { ...room, y: room.y - air / 2, h: room.h + air }, scene);
    else if (part.cells.length === 0) continue;
    else if (part.kind === "table") partsCode()?.drawTable(pen, part, { ...room, h: room.h + air }, scene, count);
    else partsCode()?.[part.kind === "log" ? "drawLog" : "drawTrack"](pen, part, room, scene);
  }
}

/**
 * @param {Context} pen
 * @param {Tile} tile
 * @param {Rect} box
 * @param {Scene} scene
 */
export function drawOutline(pen, { node }, { x, y, w, h }, { frame, colours, look }) {
  const outline = (away = 0) => roundRect(pen, x - away, y - away, w + 2 * away, h + 2 * away, RADIUS + away);
  const [isDown, isBad] = [frame.nodes[node].status === "down", look.badNodes.includes(node)];
  pen.lineCap = "round";
  if (look.selectedNode === node || look.hoveredNode === node) {
    outline(4);
    paint(pen, null, colours.ink, look.selectedNode === node ? 3 : 1.2);
  }
  outline();
  paint(pen, isDown ? colours.bg : colours.panel);
  if (isDown) {
    // Words stand on it.
    pen.globalAlpha = 0.6;
    hatch(pen, { x, y, w, h }, colours.line);
    pen.globalAlpha = 1;
    outline();
  }
  const ink = isBad ? colours.bad : isDown ? colours.soft : colours.ink;
  paint(pen, null, ink, isBad ? 3.5 : look.touchedNode === node ? 2.1 : 1.4, isDown ? [5, 4] : []);
}

/** The timer that runs out first, if any. @param {import("../core/types.js").NodeState} node */
export const nextTimer = ({ status, timers }) =>
  timers.filter(({ dueMs }) => dueMs !== null && status !== "down").sort((a, b) => (a.dueMs ?? 0) - (b.dueMs ?? 0))[0];

/**
 * Name and period, and the status: between them on a flat head, or else below if the box is high enough. A leader's
 * head is inverted, and that of a Byzantine node is red.
 * @param {Context} pen
 * @param {Tile} tile
 * @param {Rect & {isFlat?: boolean, hasKey?: boolean}} box
 * @param {Scene} scene
 * @param {Part} [tally] to be shown beside the status
 */
export function drawHead(pen, tile, box, scene, tally) {
  const { frame, layout, colours, look, nowMs } = scene;
  const { em, small } = layout;
  const { words } = look;
  const node = frame.nodes[tile.node];
  const [isDown, isByzantine] = [node.status === "down", frame.figure?.byzantine.includes(tile.node)];
  const leads = isLeader(tile, node);
  const isFilled = leads || (isByzantine && !isDown);
  if (isFilled) {
    roundRect(pen, box.x, box.y, box.w, box.h, RADIUS);
    paint(pen, isByzantine ? colours.bad : colours.ink);
  }
  const ink = isFilled ? colours.bg : isDown ? colours.soft : colours.ink;
  const pad = box.w < 7 * em ? 6 : PAD * em;
  const first = nextTimer(node);
  /** @param {number} x @param {number} y @param {number} r */
  const dial = (x, y, r) => {
    const part = ((first.dueMs ?? 0) - nowMs) / Math.max(1, first.spanMs);
    drawDial(pen, x, y, r, part, isFilled ? ink : colours.client, look.nextNode === tile.node);
  };
  // A figure about timers has large ones, and the winner of their race is large, too.
  const isRace = box.w >= 10.4 * em && box.h >= 3.2 * em && partOfKind(scene.figure, "race");
  const [isTimed, isWinner] = [isRace && first && !leads, isRace && leads && box.w >= 14 * em];
  if (isTimed) dial(box.x + pad + em, box.y + box.h / 2 + 0.15 * em, em);
  if (isWinner) drawCrown(pen, box.x + pad + em, box.y + box.h / 2, 2 * em, colours);
  const [left, right] = [box.x + pad + (isTimed || isWinner ? 2.5 * em : 0), box.x + box.w - pad];
  // A narrow head has its period on a third line.
  const rows = box.h < 3.2 * em || isWinner ? 1 : box.w < 7.6 * em && box.h >= 4.6 * em ? 3 : 2;
  const step = Math.min(1.55 * em, (box.h - 6) / rows);
  const rowY = (/** @type {number} */ row) => box.y + box.h / 2 + (Math.min(row, rows - 1) - (rows - 1) / 2) * step;

  const name = isWinner ? `${node.name} ${node.view.role}` : node.name;
  const room = isWinner ? right - left - 4.2 * em : right - left;
  if (box.hasKey && !isDown && !isFilled) {
    // The key to the colours of entries and arcs lies behind the name.
    const side = Math.min(pad - 3, 0.4 * em);
    roundRect(pen, left - side, rowY(0) - 0.8 * em, textWidth(pen, name, font(1.2 * em, 700)) + 2 * side, 1.6 * em, em);
    paint(pen, colourOfPeriod(colours, tile.colour));
  }
  let x = left + write(pen, name, left, rowY(0), { size: em * (isWinner ? 1.3 : 1.2), weight: 700, colour: ink, room });
  const sign = (/** @type {string} */ name, colour = ink, size = 1.1 * em) => {
    if (x + 1.3 * em > right) return;
    drawIcon(pen, name, x + 0.25 * em + size / 2, rowY(0), size, colour, size / 10);
    x += size + 0.2 * em;
  };
  if (isByzantine) sign("mask", ink, Math.min(2.3 * em, right - x));
  else if (leads && !isWinner && x + 1.3 * em < right) drawCrown(pen, (x += 1.4 * em) - 0.6 * em, rowY(0), em, colours);
  if (isDown && rows === 1 && !box.isFlat) sign("cross", colours.bad);
  if (node.status === "paused") sign("pause");
  if (node.diskHeld) sign("disk", isFilled ? ink : colours.bad);
  if (node.clockRate !== 1000) sign("clock");

  const { period } = node.view;
  const chips = tile.chip ?? (words.period && [`${words.period} ${period}`, `${words.periodLetter}${period}`]);
  const fits = (/** @type {string} */ text, /** @type {number} */ room) => textWidth(pen, text, font(small)) <= room;
  // The long one leaves room for the word "crashed".
  const long = fits(tile.longChip, right - x - (box.isFlat ? 5.5 * em : 14)) && tile.longChip;
  const chip = long || [chips].flat().find((text) => text && fits(text, right - (rows === 3 ? left : x + 4) - 10));
  let end = right;
  if (chip) {
    const [w, y] = [textWidth(pen, chip, font(small)) + 10, rowY(rows === 3 ? 2 : 0)];
    const from = rows === 3 ? left : right - w;
    roundRect(pen, from, y - 0.72 * small, w, 1.44 * small, 5);
    paint(pen, colourOfPeriod(colours, tile.chip === null ? period : tile.colour), colours.soft, 1);
    write(pen, chip, from + 5, y, { size: small, colour: colours.ink });
    if (box.isFlat) end = from - 6;
  }
  if (rows === 1 && !box.isFlat) return;

  const counted = tally && !isEnough(tally) && !isDown ? `${tally.cells.length}/${tally.size}` : "";
  // Where no time passes, a timer matters only if it is the next to run out, or the user looks for it.
  const isRunning = !look.isManual || [look.nextNode, look.hoveredNode, look.selectedNode].includes(tile.node);
  const start = box.isFlat ? x + (box.hasKey ? 0.75 : 0.45) * em : left;
  if (counted) {
    end -= write(pen, counted, end, rowY(1), { size: small, weight: 700, colour: ink, align: "right" }) + 6;
  } else if (first && isRunning && !isTimed && box.w >= 9 * em) {
    dial(end - 0.5 * em, rowY(1) + 1, 0.45 * em);
    end -= em + 4;
  }
  const rate = node.clockRate === 1000 ? "" : ` ×${node.clockRate / 1000}`;
  const said = tile.status ?? node.card.activity;
  // A node's role is not that of each of its tiers, and a figure may ask for none.
  const role = hasTwin(scene.figure, tile) || tile.status === "" ? "" : node.view.role || said;
  const texts = isDown ? [words.down] : node.status === "paused" ? [words.paused] : [said + rate, said, role];
  const weight = isDown ? 700 : 400;
  const fitting = texts.find(
    (text) => text.trim() && textWidth(pen, text, font(small, weight)) * CLOSEST <= end - start,
  );
  const status = fitting ?? (isDown ? words.down : role);
  const colour = isDown ? colours.bad : isFilled ? ink : colours.soft;
  write(pen, status, start, rowY(1), { size: small, weight, colour, room: end - start });
}

/**
 * @param {Context} pen
 * @param {number} x its middle
 * @param {number} y
 * @param {number} size its width
 * @param {import("./pen.js").Colours} colours
 */
function drawCrown(pen, x, y, size, colours) {
  pen.beginPath();
  CROWN.forEach(([dx, dy], at) => pen[at ? "lineTo" : "moveTo"](x + (dx * size) / 10, y + (dy * size) / 10));
  pen.closePath();
  paint(pen, colours.t1);
}

/**
 * A timer, as a stopwatch: full when it was just armed.
 * @param {Context} pen
 * @param {number} x
 * @param {number} y
 * @param {number} r
 * @param {number} part what is left of it
 * @param {string} colour
 * @param {boolean} isNext
 */
export function drawDial(pen, x, y, r, part, colour, isNext) {
  const shown = Math.round(Math.min(1, Math.max(0, part)) * DIAL_STEPS) / DIAL_STEPS;
  pen.beginPath();
  pen.moveTo(x, y);
  for (let point = 0; point <= DIAL_POINTS; point++) {
    const angle = (2 * Math.PI * shown * point) / DIAL_POINTS;
    pen.lineTo(x - r * Math.sin(angle), y - r * Math.cos(angle));
  }
  pen.globalAlpha = 0.35;
  paint(pen, colour);
  pen.globalAlpha = 1;
  circle(pen, x, y, r);
  pen.moveTo(x, y);
  pen.lineTo(x, y - 1.35 * r);
  pen.moveTo(x - 0.3 * r, y - 1.35 * r);
  pen.lineTo(x + 0.3 * r, y - 1.35 * r);
  paint(pen, null, colour, (isNext ? 2.2 : 1) + r / 25);
}

const isEnough = (/** @type {Part} */ { cells, size, state }) => state === "now" || cells.length >= size;

/**
 * Who has answered, and an empty place for each answer that may still come.
 * @param {Context} pen
 * @param {Part} tally
 * @param {Rect} box
 * @param {Scene} scene
 */
function drawTally(pen, tally, { x, y, w, h }, { frame, layout: { small }, colours, look }) {
  const { name, size, cells } = tally;
  if (size === 0) return;
  const places = Math.max(size, cells.length);
  const [middle, colour] = [y + h / 2, isEnough(tally) ? colours.ok : colours.control];
  const wide = (/** @type {string} */ text, weight = 400) => textWidth(pen, text, font(small, weight));
  const isWide = w > 13 * small;
  const named = Math.max(places > 4 ? 0 : h, wide("n9", 700) + 5) + (isWide ? 3 : 1);
  // Short of room the count and the empty places shrink, and then the count goes; last go the names of the nodes.
  const [room, empty] = [w - wide(name) - 6 - cells.length * named, places - cells.length];
  const hasNames = room >= empty * 10;
  const counts = [look.words.of(cells.length, size), `${cells.length}/${size}`];
  const fitting = (/** @type {number} */ each) => counts.find((text) => wide(text, 700) + 4 + empty * each <= room);
  const count = hasNames ? (fitting(0.85 * named) ?? fitting(10) ?? "") : counts[1];
  let left = x + write(pen, name, x, middle, { size: small, colour: colours.soft, room: w * 0.6 }) + 6;
  // On a wide card the count stays beside what it counts.
  const end = Math.min(x + w, left + places * named + wide(count, 700) + small);
  const right = end - write(pen, count, end, middle, { size: small, weight: 700, colour, align: "right" }) - 4;
  const ink = colours[inkOfMembers(cells)] ?? colour;
  const r = isWide ? Math.min(named / 2 - 1.7, Math.max(h / 2 - 2, 0.75 * small)) : named / 2 - 1;
  if (hasNames && isWide && isEnough(tally)) {
    // Enough answers are one quorum.
    roundRect(pen, left + named / 2 - r - 3, middle - r - 3, (cells.length - 1) * named + 2 * r + 6, 2 * r + 6, named);
    paint(pen, null, ink, 1.4);
  }
  for (let place = 0; place < places; place++) {
    const cell = cells[place];
    const apart = cell && hasNames ? named : Math.min(hasNames ? named : 16, (right - left) / (places - place));
    if (apart < 6) break;
    const at = (left += apart) - apart / 2;
    circle(pen, at, middle, Math.min(r, apart / 2 - 1));
    paint(pen, cell ? ink : null, cell ? null : colours.soft, 1.3, [2, 3]);
    if (!cell || !hasNames) continue;
    write(pen, frame.nodes[cell.at].name, at, middle, {
      size: small,
      weight: 700,
      colour: colours.bg,
      align: "center",
    });
  }
}
