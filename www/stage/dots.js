// Nodes as dots, where cards have no room: each in the colour of the newest that it has, with a legend.

import { colourOfPeriod } from "../lib/theme.js";
import { ringPlaces } from "./circle.js";
import { drawIcon, font, textWidth } from "./pen.js";

/**
 * @typedef {import("./pen.js").Context} Context
 * @typedef {import("./pen.js").Colours} Colours
 * @typedef {import("../core/types.js").NodeState} NodeState
 * @typedef {import("../core/types.js").LogCell} LogCell
 * @typedef {import("./layout.js").Layout} Layout
 * @typedef {import("./scene.js").Look} Look
 * @typedef {import("./layout.js").Box} Box
 */

/** The outlines of roles where no word says them. @type {Record<string, number[]>} */
const DASHES = { plain: [], double: [], dashed: [4, 2.5], dotted: [1, 2.5] };
/** Dots from this radius on have room for a number. */
const NUMBER_FROM = 10;
const KEY_GAP = 16;

/** The way along the ring that a small node's name needs. */
const NAME_ROOM = 34;
/** Dots on a ring are at least this far apart; more of them stand in rows. */
const DOT_ROOM = 17;
/** The room for a name at the beginning of a row. */
const ROW_NAME = 36;
/** The line below dots that says what their colours are. */
const KEY_HEIGHT = 26;

/**
 * @param {import("./layout.js").Room} room
 * @returns {import("./layout.js").Arranged}
 */
export function dotLayout({ count, box, ems }) {
  const nodes = dots(count, { ...box, bottom: box.bottom - KEY_HEIGHT });
  return { nodes, em: Math.min(...ems), lines: -1, isDots: true, drawNodes: drawDots };
}

/**
 * Dots on a ring with their names outside, or in rows where there are too many for that.
 * @param {number} count
 * @param {Box} box
 */
function dots(count, box) {
  const outside = 40;
  const ring = ringPlaces(count, { w: 2 * outside, h: 2 * outside }, box, false);
  const { centre, rx, ry } = ring;
  const apart = (Math.PI * (3 * (rx + ry) - Math.sqrt((3 * rx + ry) * (rx + 3 * ry)))) / Math.max(1, count);
  if (apart < DOT_ROOM) return rows(count, box);
  const size = Math.min(38, apart * 0.62);
  const every = Math.ceil(NAME_ROOM / apart);
  const nodes = ring.places.map(({ x, y }, node) => {
    const angle = Math.atan2((y - centre.y) / ry, (x - centre.x) / rx);
    const away = size / 2 + 13;
    return {
      x,
      y,
      w: size,
      h: size,
      nameX: x + Math.cos(angle) * away,
      nameY: y + Math.sin(angle) * away * 0.9,
      isNamed: node % every === 0,
    };
  });
  return nodes;
}

/**
 * Rows of dots, of which the first one of each has its name beside it.
 * @param {number} count
 * @param {Box} whole
 */
function rows(count, whole) {
  const box = { ...whole, left: whole.left + ROW_NAME };
  const [wide, high] = [box.right - box.left, box.bottom - box.top];
  let room = Math.sqrt((wide * high) / count);
  while (Math.floor(wide / room) * Math.floor(high / room) < count) room *= 0.99;
  const across = Math.floor(wide / room);
  const size = Math.min(18, room * 0.7);
  const left = box.left + (wide - across * room) / 2;
  const top = box.top + (high - Math.ceil(count / across) * room) / 2;
  const nodes = Array.from({ length: count }, (_, node) => {
    const x = left + ((node % across) + 0.5) * room;
    const y = top + (Math.floor(node / across) + 0.5) * room;
    const isNamed = node % across === 0;
    // Others say their name when one points at them.
    const name = isNamed ? { nameX: x - size / 2 - ROW_NAME / 2, nameY: y } : { nameX: x, nameY: y - size / 2 - 8 };
    return { x, y, w: size, h: size, ...name, isNamed };
  });
  return nodes;
}

/** @type {import("./layout.js").Draw} */
function drawDots(context, { frame: { nodes }, layout, colours, look }) {
  const groups = groupsOf(nodes, look);
  for (const { members, isRare } of groups)
    for (const index of members) drawDot(context, nodes[index], { index, isRare }, layout, colours, look);
  drawKey(context, groups, layout, colours, look);
}

/**
 * The nodes that have the same, the largest group first. A group is rare if a larger one has its period.
 * @param {NodeState[]} nodes
 * @param {Look} look
 */
function groupsOf(nodes, look) {
  /** @type {Map<string, {what: string, period: number, members: number[]}>} */
  const groups = new Map();
  nodes.forEach((node, index) => {
    const newest = newestOf(node);
    const what = newest ? `${newest.period > 0 ? `${newest.period} ` : ""}${newest.text}` : look.words.nothing;
    if (!groups.has(what)) groups.set(what, { what, period: newest?.period ?? 0, members: [] });
    groups.get(what)?.members.push(index);
  });
  const sorted = [...groups.values()].sort((one, other) => other.members.length - one.members.length);
  return sorted.map((group) => ({ ...group, isRare: sorted.find(({ period }) => period === group.period) !== group }));
}

/** Fills the present path; palely for a rare group. @param {Context} context @param {string} colour @param {boolean} isRare */
function fillDot(context, colour, isRare) {
  context.fillStyle = colour;
  context.globalAlpha = isRare ? 0.25 : 1;
  context.fill();
  context.globalAlpha = 1;
}

/** The newest of what a node has. @param {NodeState} node @returns {LogCell | undefined} */
const newestOf = ({ card: { cells } }) =>
  cells.reduce((best, cell) => (cell.period >= best.period ? cell : best), cells[0]);

/**
 * @param {Context} context
 * @param {NodeState} node
 * @param {{index: number, isRare: boolean}} dot
 * @param {Layout} layout
 * @param {Colours} colours
 * @param {Look} look
 */
function drawDot(context, node, { index, isRare }, layout, colours, look) {
  const place = layout.nodes[index];
  const isDown = node.status === "down";
  const r = place.w / 2;
  const circle = (/** @type {number} */ radius) => {
    context.beginPath();
    context.arc(place.x, place.y, radius, 0, 2 * Math.PI);
  };
  const isFocused = look.selectedNode === index || look.hoveredNode === index;
  if (isFocused) {
    circle(r + 6);
    context.lineWidth = look.selectedNode === index ? 2 : 1;
    context.strokeStyle = look.selectedNode === index ? colours.accent : colours.soft;
    context.stroke();
  }
  const newest = newestOf(node);
  circle(r);
  fillDot(context, newest ? colourOfPeriod(colours, newest.period) : colours.panel, isRare);
  context.lineWidth = look.touchedNode === index ? 2.4 : 1.2;
  context.strokeStyle = look.badNodes.includes(index) ? colours.bad : isDown ? colours.soft : colours.ink;
  context.setLineDash(isDown ? [2, 3] : (DASHES[node.view.shape] ?? []));
  context.stroke();
  context.setLineDash([]);
  if (node.view.shape === "double" && !isDown) {
    circle(r + 3);
    context.lineWidth = 3;
    context.stroke();
  }
  context.textAlign = "center";
  context.textBaseline = "middle";
  if (isDown) drawIcon(context, "cross", place.x, place.y, Math.min(14, r * 1.5), colours.bad);
  else if (node.status === "paused") drawIcon(context, "pause", place.x, place.y, Math.min(14, r * 1.5), colours.ink);
  else if (newest && newest.period > 0 && r >= NUMBER_FROM) {
    const text = String(newest.period);
    if (textWidth(context, text, font(12, 600)) < 2 * r - 4) {
      context.font = font(12, 600);
      context.fillStyle = colours.ink;
      context.fillText(text, place.x, place.y + 0.5);
    }
  }
  if (!place.isNamed && !isFocused) return;
  context.font = font(12);
  context.fillStyle = isDown ? colours.soft : colours.ink;
  context.fillText(node.name, place.nameX ?? place.x, place.nameY ?? place.y);
}

/**
 * The legend of the dots' colours, with the number of nodes for each: the most usual ones, as far as there is room.
 * @param {Context} context
 * @param {ReturnType<typeof groupsOf>} groups
 * @param {Layout} layout
 * @param {Colours} colours
 * @param {Look} look
 */
function drawKey(context, groups, layout, colours, look) {
  const style = font(12.5);
  const left = Math.max(14, ...layout.clients.filter(() => !layout.narrow).map(({ left, w }) => left + w + KEY_GAP));
  const bottom = Math.min(layout.height, ...layout.clients.filter(() => layout.narrow).map(({ y, h }) => y - h / 2));
  const y = bottom - KEY_HEIGHT / 2 - 2;
  let x = left;
  context.textBaseline = "middle";
  context.textAlign = "left";
  for (const { what, period, members, isRare } of groups) {
    const text = look.words.has(what, members.length, layout.count);
    const w = 17 + textWidth(context, text, style);
    if (x + w > layout.width - 10 && x > left) return;
    context.beginPath();
    context.arc(x + 5.5, y, 5.5, 0, 2 * Math.PI);
    fillDot(context, colourOfPeriod(colours, period), isRare);
    context.lineWidth = 1.2;
    context.strokeStyle = colours.ink;
    context.stroke();
    context.font = style;
    context.fillStyle = colours.ink;
    context.fillText(text, x + 17, y + 0.5);
    x += w + KEY_GAP;
  }
}

/**
 * Thousands of messages at once: one path for all.
 * @param {Context} context
 * @param {import("./place.js").Placed[]} placed
 * @param {Colours} colours
 */
export function drawPoints(context, placed, colours) {
  const size = placed.length > 1000 ? 3 : 4;
  context.beginPath();
  for (const { x, y } of placed) context.rect(x - size / 2, y - size / 2, size, size);
  context.fillStyle = colours.soft;
  context.fill();
}
