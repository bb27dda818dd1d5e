// Cuts of the network on the stage: a partition is one dashed line between the sides, anything else
// a mark on each link that is cut. Finding out which, drawing it, and hitting it.

import { RADIUS } from "./draw-card.js";
import { pathBetween, partOf, pointAt, tracePath } from "./paths.js";
import { partitionLines } from "./partition-lines.js";
import { drawIcon, paint, roundRect } from "./pen.js";
import { touches } from "./place.js";

/**
 * @typedef {{x: number, y: number}} Point
 * @typedef {{kind: "line", points: Point[], sides: number[][], caption: import("./place.js").Rect | null,
 *     stop: (path: import("./paths.js").Path) => number | null}
 *   | {kind: "link", from: number, to: number, both: boolean}} CutShape
 * @typedef {import("./layout.js").Layout} Layout
 */

/**
 * @param {number[][]} cuts for each node the nodes it cannot reach
 * @param {Layout} layout
 * @param {import("./figure.js").Figure} figure
 * @returns {CutShape[]}
 */
export function cutShapes(cuts, layout, { tiles }) {
  if (!cuts.some((row) => row.length > 0)) return [];
  const blocked = cuts.map((row) => new Set(row));
  const sides = components(blocked);
  /** @type {CutShape[]} */
  const shapes = [];
  const side = sideOf(sides, cuts.length);
  const clean = sides.length > 1 && allBlockedBetween(blocked, side);
  const tileSides = layout.nodes.map((_, tile) => side[tiles[tile]?.node ?? tile]);
  for (const points of clean ? partitionLines(tileSides, layout) : [])
    shapes.push({ kind: "line", points, sides, caption: null, stop: (path) => stopOn(path, shapes) });
  for (let from = 0; from < cuts.length; from++) {
    for (const to of cuts[from]) {
      if (clean && side[from] !== side[to]) continue;
      const both = blocked[to].has(from);
      if (both && to < from) continue;
      shapes.push({ kind: "link", from, to, both });
    }
  }
  return shapes;
}

/**
 * The sets of nodes that are whole among themselves, joined by any link that works both ways.
 * @param {Set<number>[]} blocked
 */
function components(blocked) {
  const seen = new Set();
  /** @type {number[][]} */
  const sides = [];
  for (let first = 0; first < blocked.length; first++) {
    if (seen.has(first)) continue;
    const side = [first];
    seen.add(first);
    for (let at = 0; at < side.length; at++) {
      for (let next = 0; next < blocked.length; next++) {
        if (seen.has(next) || blocked[side[at]].has(next) || blocked[next].has(side[at])) continue;
        seen.add(next);
        side.push(next);
      }
    }
    sides.push(side.sort((a, b) => a - b));
  }
  return sides;
}

/**
 * @param {number[][]} sides
 * @param {number} count
 */
function sideOf(sides, count) {
  const side = new Array(count).fill(0);
  sides.forEach((members, index) => members.forEach((node) => (side[node] = index)));
  return side;
}

/**
 * @param {Set<number>[]} blocked
 * @param {number[]} side
 */
function allBlockedBetween(blocked, side) {
  return side.every((mine, from) => side.every((theirs, to) => mine === theirs || blocked[from].has(to)));
}

/** @type {import("./layout.js").Draw} */
export function drawCuts(context, { cuts: shapes, layout, colours, hoveredCut: hovered }) {
  const lines = shapes.filter((shape) => shape.kind === "line");
  // Straight lines do not tell who is cut off: all but the largest side get a dashed outline.
  if (layout.isRows && lines.length > 0) {
    const [, ...smaller] = [...lines[0].sides].sort((a, b) => b.length - a.length);
    for (const { x, y, w, h } of smaller.flat().map((node) => layout.nodes[node])) {
      roundRect(context, x - w / 2, y - h / 2, w, h, RADIUS);
      paint(context, null, colours.bg, 2.5);
      paint(context, null, colours.ink, 2, [6, 5]);
    }
  }
  for (const shape of shapes) {
    const strong = shape === hovered;
    context.lineCap = "round";
    context.strokeStyle = colours.bad;
    if (shape.kind === "line") {
      context.beginPath();
      shape.points.forEach(({ x, y }, at) => (at === 0 ? context.moveTo(x, y) : context.lineTo(x, y)));
      context.lineWidth = strong ? 3.5 : 2.5;
      context.setLineDash([9, 7]);
      context.stroke();
      context.setLineDash([]);
      continue;
    }
    const path = pathBetween(layout, shape.from, shape.to);
    if (!path) continue;
    context.beginPath();
    tracePath(context, path, path.start, path.end);
    context.lineWidth = strong ? 2.4 : 1.4;
    context.setLineDash([6, 6]);
    context.stroke();
    context.setLineDash([]);
    drawMark(context, linkMark(layout, shape), path, shape.both, colours);
  }
}

/**
 * A cross on the link; where only one direction is cut, an arrowhead says which.
 * @param {CanvasRenderingContext2D} context
 * @param {Point} at
 * @param {import("./paths.js").Path} path
 * @param {boolean} both
 * @param {import("../lib/theme.js").Colours} colours
 */
function drawMark(context, at, path, both, colours) {
  context.beginPath();
  context.arc(at.x, at.y, 10, 0, 2 * Math.PI);
  context.fillStyle = colours.bg;
  context.fill();
  context.lineWidth = 1.4;
  context.stroke();
  drawIcon(context, "cross", at.x, at.y, 11, colours.bad, 1.8);
  if (both) return;
  const tip = pointAt(path, 0.5 + 26 / Math.max(60, path.length));
  const angle = Math.atan2(tip.y - at.y, tip.x - at.x);
  context.beginPath();
  for (const turn of [-2.5, 2.5]) {
    context.moveTo(tip.x, tip.y);
    context.lineTo(tip.x + Math.cos(angle + turn) * 8, tip.y + Math.sin(angle + turn) * 8);
  }
  context.lineWidth = 1.8;
  context.stroke();
}

/**
 * @param {Layout} layout
 * @param {{from: number, to: number, both: boolean}} link
 */
function linkMark(layout, link) {
  const path = pathBetween(layout, link.from, link.to);
  if (!path) return { x: -99, y: -99 };
  return pointAt(path, 0.5);
}

/**
 * @param {CutShape[]} shapes
 * @param {Layout} layout
 * @param {Point} point
 * @param {number} reach
 * @returns {CutShape | null}
 */
export function cutAt(shapes, layout, point, reach) {
  for (const shape of shapes) {
    if (shape.kind === "line") {
      for (let at = 1; at < shape.points.length; at++) {
        if (distanceToSegment(point, shape.points[at - 1], shape.points[at]) < reach) return shape;
      }
      const { caption } = shape;
      if (caption && touches(caption, { ...point, w: 0, h: 0 }, reach / 2)) return shape;
    } else {
      const mark = linkMark(layout, shape);
      if (Math.hypot(point.x - mark.x, point.y - mark.y) < reach + 6) return shape;
    }
  }
  return null;
}

/**
 * The actions that heal what a shape shows.
 * @param {CutShape} shape
 * @param {CutShape[]} all
 * @returns {import("../core/types.js").Action[]}
 */
export function healActions(shape, all) {
  if (shape.kind === "link") {
    const actions = [{ type: "heal", from: [shape.from], to: [shape.to] }];
    if (shape.both) actions.push({ type: "heal", from: [shape.to], to: [shape.from] });
    return actions;
  }
  if (all.every((other) => other.kind === "line")) return [{ type: "heal-all" }];
  return shape.sides.flatMap((from, mine) =>
    shape.sides.flatMap((to, theirs) => (mine === theirs ? [] : [{ type: "heal", from, to }])),
  );
}

/**
 * @param {Point} point
 * @param {Point} a
 * @param {Point} b
 */
function distanceToSegment(point, a, b) {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const t = Math.max(0, Math.min(1, ((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(point.x - a.x - t * dx, point.y - a.y - t * dy);
}

/**
 * After which part of its way a cut stops a message; null where none does.
 * @param {import("./paths.js").Path} path
 * @param {CutShape[]} cuts
 */
function stopOn(path, cuts) {
  const STEPS = 32;
  let before = pointAt(path, path.start);
  for (let step = 1; step <= STEPS; step++) {
    const here = pointAt(path, partOf(path, step / STEPS));
    for (const cut of cuts) {
      if (cut.kind !== "line") continue;
      for (let at = 1; at < cut.points.length; at++) {
        const [c, d] = [cut.points[at - 1], cut.points[at]];
        if (meet(before, here, c, d))
          return (step - turn(c, d, here) / (turn(c, d, here) - turn(c, d, before))) / STEPS;
      }
    }
    before = here;
  }
  return null;
}

/** Grows with the distance of `r` from the line through the others; its sign is the side. @param {Point} p @param {Point} q @param {Point} r */
const turn = (p, q, r) => (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);

/** True if two straight pieces cross. @param {Point} a @param {Point} b @param {Point} c @param {Point} d */
export function meet(a, b, c, d) {
  return turn(a, b, c) > 0 !== turn(a, b, d) > 0 && turn(c, d, a) > 0 !== turn(c, d, b) > 0;
}
