// A tree of who told whom, beside the nodes, and on a phone above them. Each level repeats the nodes of the one before,
// so that its width is the number of nodes reached.

import { colourOfPeriod } from "../lib/theme.js";
import { discsOn, drawDisc } from "./discs.js";
import { drawTip } from "./draw-tip.js";
import { partOfKind } from "./figure.js";
import { bowed, endpointBox } from "./paths.js";
import { circle, paint, roundRect, write } from "./pen.js";

/**
 * @typedef {import("./figure.js").Cell} Cell an arc: `to` was told by `at`, on the level `colour`, counted from 1
 * @typedef {{x: number, y: number}} Point
 */

/** The least size of a tree, in px. */
const LEAST = { w: 300, h: 240 };
/** Room is kept for so many levels, so that the first ones stand still. */
const LEVELS = 4;
/** The least height of a level, in px. */
const LEVEL_HEIGHT = 44;

/**
 * @param {import("./layout.js").Room} room
 * @returns {import("./layout.js").Arranged | null}
 */
export function treeLayout({ box, count, narrow, ems }) {
  const [wide, high] = [box.right - box.left, box.bottom - box.top];
  const side = narrow ? 160 : Math.min(high, Math.max(160, 0.23 * wide));
  const [w, h] = narrow ? [wide, high - side - 6] : [wide - 1.15 * side, high];
  if (w < LEAST.w || h < LEAST.h) return null;
  const [panel, size] = [{ x: box.right - w, y: box.top, w, h }, 0.185 * side];
  const cutBox = narrow ? { ...box, top: box.bottom - side } : { ...box, right: box.left + side };
  const ring = { x: (cutBox.left + cutBox.right) / 2, y: (cutBox.top + cutBox.bottom) / 2, r: (side - size) / 2 };
  const nodes = discsOn(ring, count, size);
  return {
    nodes,
    em: ems[0],
    lines: -1,
    hasOwnTraces: true,
    route(layout, from, to) {
      const [a, b] = [endpointBox(layout, from), endpointBox(layout, to)];
      return a && b && from !== to && Math.max(from, to) < count ? bowed(a, b, 0.15 * ring.r) : undefined;
    },
    cutBox,
    reserved: [panel],
    drawBehind: (pen, scene) => drawTree(pen, panel, scene),
    drawNodes(pen, scene) {
      const arcs = partOfKind(scene.figure, "arcs")?.cells ?? [];
      nodes.forEach((_, node) => drawDisc(pen, node, arcs.find(({ to }) => to === node)?.colour ?? 0, scene));
    },
  };
}

/**
 * A node and all that it has reached after a level, in an order in which no arrows cross.
 * @param {Cell} arc
 * @param {Cell[]} arcs by level
 * @param {number} [level]
 * @returns {Cell[]}
 */
export function branch(arc, arcs, level = 0) {
  const others = arcs.filter((other) => other !== arc);
  const told = others.filter(({ at, colour }) => at === arc.to && colour > level).reverse();
  return [arc, ...told.flatMap((child) => branch(child, others))];
}

/**
 * @param {import("./pen.js").Context} pen
 * @param {import("./place.js").Rect} panel
 * @param {import("./scene.js").Scene} scene
 */
function drawTree(pen, panel, { figure, frame, layout: { em, small, count }, colours, look }) {
  const { cells: arcs = [], name = "" } = partOfKind(figure, "arcs") ?? {};
  const levels = (partOfKind(figure, "log")?.cells ?? []).slice(-Math.floor(panel.h / LEVEL_HEIGHT));
  const roots = arcs.filter(({ at, to }) => at === to);
  // A sender may have lost what it told.
  const order = [...new Set([...roots, ...arcs].flatMap((arc) => branch(arc, arcs)))];
  const [head, high] = [(panel.w > 600 ? 7 : 4.8) * em, panel.h / Math.max(LEVELS, levels.length)];
  const slot = (panel.w - head - 4) / count;
  const r = Math.min(0.44 * slot, 0.27 * high);
  const placeOf = (/** @type {Cell} */ arc, /** @type {number} */ row) => {
    const below = branch(arc, arcs, levels[row].colour);
    const middle = below.reduce((sum, one) => sum + order.indexOf(one), 0) / below.length;
    return { x: panel.x + head + (middle + (count - order.length + 1) / 2) * slot, y: panel.y + (row + 0.5) * high };
  };
  const reached = levels.map((level) => arcs.filter(({ colour }) => colour <= level.colour));
  levels.forEach(({ text, colour }, row) => {
    roundRect(pen, panel.x, panel.y + row * high + 2, panel.w, high - 4, 10);
    pen.globalAlpha = 0.25;
    paint(pen, colourOfPeriod(colours, colour));
    pen.globalAlpha = 1;
    const [x, y] = [panel.x + 0.1 * head, panel.y + (row + 0.5) * high];
    const [style, size] = [{ colour: colours.ink, room: 0.88 * head }, Math.min(0.23 * head, 0.35 * high)];
    write(pen, text, x, y - 0.65 * size, { ...style, size: small });
    write(pen, look.words.of(reached[row].length, count), x, y + 0.65 * small, { ...style, size, weight: 700 });
  });
  levels.forEach((level, row) => {
    for (const arc of reached[row]) {
      const [place, isNew] = [placeOf(arc, row), arc.colour === level.colour];
      const parent = isNew ? reached[row].find(({ to }) => to === arc.at) : arc;
      if (parent && row > 0) {
        const from = placeOf(parent, parent.colour < level.colour ? row - 1 : row);
        drawEdge(pen, from, place, r, isNew ? colours.ink : colours.soft, isNew);
      }
      circle(pen, place.x, place.y, r);
      paint(pen, colourOfPeriod(colours, arc.colour), isNew ? colours.ink : colours.soft, isNew ? 2.4 : 0.8);
      const style = { size: 0.72 * r, weight: isNew ? 700 : 400, colour: colours.ink };
      write(pen, frame.nodes[arc.to].name, place.x, place.y, { ...style, align: "center" });
      if (isNew && roots.length === 1 && arc === roots[0])
        write(pen, name, place.x + r + 0.5 * em, place.y, { ...style, size: em });
    }
  });
}

/**
 * An arrow to a node that is told, or a dotted line to the same node a level later.
 * @param {import("./pen.js").Context} pen
 * @param {Point} from
 * @param {Point} to
 * @param {number} r the radius of both
 * @param {string} colour
 * @param {boolean} isArrow
 */
function drawEdge(pen, from, to, r, colour, isArrow) {
  // Within a level, it bows over the nodes between.
  const bend = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 - (from.y === to.y ? 2.6 * r : 0) };
  const off = (/** @type {Point} */ { x, y }, /** @type {number} */ by) => {
    const part = by / Math.hypot(bend.x - x, bend.y - y);
    return { x: x + part * (bend.x - x), y: y + part * (bend.y - y) };
  };
  const [start, end, tip] = [off(from, r + 2), off(to, r + (isArrow ? 8 : 2)), off(to, r + 2)];
  pen.beginPath();
  pen.moveTo(start.x, start.y);
  pen.quadraticCurveTo(bend.x, bend.y, end.x, end.y);
  paint(pen, null, colour, isArrow ? 2.6 : 1.3, isArrow ? [] : [2, 4]);
  if (isArrow) drawTip(pen, tip.x, tip.y, Math.atan2(to.y - bend.y, to.x - bend.x), colour, 7 + 0.3 * r);
}
