// Draws the nodes: cards, or dots in the colour of the newest that each of them has, with a line that says what
// these colours are. Pure: context, frame, layout, time.

import { colourOfPeriod } from "../lib/theme.js";
import { drawCard, PAD } from "./draw-card.js";
import { showsNumbers } from "./draw-cells.js";
import { KEY_HEIGHT } from "./layout.js";
import { drawIcon, font, textWidth } from "./pen.js";

/**
 * @typedef {import("./pen.js").Context} Context
 * @typedef {import("./pen.js").Colours} Colours
 * @typedef {import("../core/types.js").NodeState} NodeState
 * @typedef {import("../core/types.js").LogCell} LogCell
 * @typedef {import("./layout.js").Layout} Layout
 * @typedef {import("./scene.js").Look} Look
 */

/** The outlines of roles where no word says them. @type {Record<string, number[]>} */
const DASHES = { plain: [], double: [], dashed: [4, 2.5], dotted: [1, 2.5] };
/** Dots from this radius on have room for a number. */
const NUMBER_FROM = 10;
const KEY_GAP = 16;

/**
 * @param {Context} context
 * @param {NodeState[]} nodes
 * @param {Layout} layout
 * @param {number} nowMs
 * @param {Colours} colours
 * @param {Look} look
 */
export function drawNodes(context, nodes, layout, nowMs, colours, look) {
  if (layout.tier === "dot") {
    nodes.forEach((node, index) => drawDot(context, node, index, layout, colours, look));
    drawKey(context, nodes, layout, colours, look);
    return;
  }
  const room = layout.nodes[0].w - 2 * PAD * layout.em;
  const cards = nodes.map(({ card }) => card);
  const areNumbers = showsNumbers(context, cards, room, layout);
  nodes.forEach((node, index) => drawCard(context, node, index, { layout, nowMs, colours, look, areNumbers }));
}

/** The newest of what a node has. @param {NodeState} node @returns {LogCell | undefined} */
const newestOf = ({ card: { cells } }) =>
  cells.reduce((best, cell) => (cell.period >= best.period ? cell : best), cells[0]);

/**
 * @param {Context} context
 * @param {NodeState} node
 * @param {number} index
 * @param {Layout} layout
 * @param {Colours} colours
 * @param {Look} look
 */
function drawDot(context, node, index, layout, colours, look) {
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
  context.fillStyle = newest ? colourOfPeriod(colours, newest.period) : colours.panel;
  context.fill();
  context.lineWidth = look.touchedNode === index ? 2.4 : 1.2;
  context.strokeStyle = look.badNode === index ? colours.bad : isDown ? colours.soft : colours.ink;
  context.setLineDash(isDown ? [2, 3] : (DASHES[node.view.shape] ?? []));
  context.stroke();
  context.setLineDash([]);
  if (node.view.shape === "double" && !isDown) {
    circle(r + 3);
    context.stroke();
  }
  context.textAlign = "center";
  context.textBaseline = "middle";
  if (isDown) drawIcon(context, "cross", place.x, place.y, Math.min(14, r * 1.5), colours.bad);
  else if (node.status === "paused") drawIcon(context, "pause", place.x, place.y, Math.min(14, r * 1.5), colours.ink);
  else if (newest && newest.period > 0 && r >= NUMBER_FROM) {
    const text = String(newest.period);
    if (textWidth(context, text, font(11, 600)) < 2 * r - 4) {
      context.font = font(11, 600);
      context.fillStyle = colours.ink;
      context.fillText(text, place.x, place.y + 0.5);
    }
  }
  if (!place.isNamed && !isFocused) return;
  context.font = font(11);
  context.fillStyle = isDown ? colours.soft : colours.ink;
  context.fillText(node.name, place.nameX, place.nameY);
}

/**
 * The legend of the dots' colours, with the number of nodes for each: the most usual ones, as far as there is room.
 * @param {Context} context
 * @param {NodeState[]} nodes
 * @param {Layout} layout
 * @param {Colours} colours
 * @param {Look} look
 */
function drawKey(context, nodes, layout, colours, look) {
  /** @type {Map<string, {period: number, count: number}>} */
  const groups = new Map();
  for (const node of nodes) {
    const newest = newestOf(node);
    const what = newest ? `${newest.period > 0 ? `${newest.period} ` : ""}${newest.text}` : look.words.nothing;
    const group = groups.get(what);
    if (group) group.count++;
    else groups.set(what, { period: newest?.period ?? 0, count: 1 });
  }
  const style = font(12.5);
  const entries = [...groups]
    .sort(([, one], [, other]) => other.count - one.count)
    .map(([what, { period, count }]) => ({ period, text: look.words.has(what, count, nodes.length) }));
  const left = Math.max(14, ...layout.clients.filter(() => !layout.narrow).map(({ left, w }) => left + w + KEY_GAP));
  const bottom = Math.min(layout.height, ...layout.clients.filter(() => layout.narrow).map(({ y, h }) => y - h / 2));
  const y = bottom - KEY_HEIGHT / 2 - 2;
  let x = left;
  context.textBaseline = "middle";
  context.textAlign = "left";
  for (const { period, text } of entries) {
    const w = 17 + textWidth(context, text, style);
    if (x + w > layout.width - 10 && x > left) return;
    context.beginPath();
    context.arc(x + 5.5, y, 5.5, 0, 2 * Math.PI);
    context.fillStyle = colourOfPeriod(colours, period);
    context.fill();
    context.lineWidth = 1.2;
    context.strokeStyle = colours.ink;
    context.stroke();
    context.font = style;
    context.fillStyle = colours.ink;
    context.fillText(text, x + 17, y + 0.5);
    x += w + KEY_GAP;
  }
}
