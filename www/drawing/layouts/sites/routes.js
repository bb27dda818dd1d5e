// The routes of messages and the lines between sites. Both pass through the gutter, so they cross no card.

import { between, centreOf, clamp, curve, nearestPoint, range } from "../../geometry.js";
import { boxOf } from "../context.js";
import { roundCorners } from "../orthogonal-route.js";
import { bent, trimToBoxes } from "../routes.js";

/**
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Grid, SiteBox } from "./grid.js"
 */

/** The sideways offset of a route in pixels. The two directions of a link are twice this far apart. */
const LANE = 5;
const SEGMENTS = 20;

/**
 * Returns the middle of a rectangle's right (`side` 1) or left (`side` -1) edge.
 * @type {(rect: Rect, side: number, dy?: number) => Point}
 */
const edgeOf = (rect, side, dy = 0) => ({ x: centreOf(rect).x + side * (rect.w / 2 + 1), y: centreOf(rect).y + dy });

/** A curve that leaves and arrives horizontally, with both control points at `x`. @type {(from: Point, x: number, to: Point) => Point[]} */
function sweep(from, x, to) {
  const [first, second] = [from, to].map(({ y }) => ({ x, y }));
  return range(SEGMENTS + 1).map((index) => {
    const t = index / SEGMENTS;
    const [a, b, c] = [between(from, first, t), between(first, second, t), between(second, to, t)];
    return between(between(a, b, t), between(b, c, t), t);
  });
}

/**
 * Returns an arc between two points of one column. The further apart they are, the further it bulges out.
 * @type {(grid: Grid, from: Point, to: Point, side: number) => Point[]}
 */
function bulge({ gutter, em, columns }, from, to, side) {
  const reach = clamp(4.5 * em + Math.abs(to.y - from.y) / 4, 0, (columns === 1 ? 1.05 : 0.85) * gutter);
  return sweep(from, from.x + side * (reach + Math.sign(to.y - from.y) * LANE), to);
}

/**
 * Returns the route from a member of the site below the gutter to a member of an upper site.
 * @type {(grid: Grid, lower: number, upper: number, side: number, lane: number) => Point[]}
 */
function climb(grid, lower, upper, side, lane) {
  const [box, card, end] = [grid.boxes[2], boxOf(grid, lower), edgeOf(boxOf(grid, upper), side, lane)];
  const x = centreOf(box).x - side * (grid.gutter / 6 + lane);
  const turn = { x, y: end.y };
  if (box.members[0] === lower) return roundCorners([{ x, y: card.y - 1 }, turn, end], grid.gutter / 2);
  const start = edgeOf(card, -side, lane);
  const [outer, y] = [start.x - side * (2 * grid.em + lane), box.y - grid.em + lane];
  const corners = [start, { x: outer, y: start.y }, { x: outer, y }, { x, y }, turn, end];
  return roundCorners(corners, 2 * grid.em);
}

/** @type {(grid: Grid, from: number, to: number) => Point[]} */
function pathOf(grid, from, to) {
  const [a, b] = [boxOf(grid, from), boxOf(grid, to)];
  if (grid.form === "chip" && from !== to)
    return trimToBoxes(curve(...bent(centreOf(a), centreOf(b), 3 * grid.em)), a, b, 1);
  const [sideA, sideB] = [from, to].map(
    (member) => grid.boxes.find(({ members }) => members.includes(member))?.side ?? 1,
  );
  const lane = from < to ? -LANE : LANE;
  if (sideA === sideB) {
    const side = sideA || -1;
    return bulge(grid, edgeOf(a, side, -LANE), edgeOf(b, side, LANE), side);
  }
  if (sideA === 0) return climb(grid, from, to, sideB, lane);
  if (sideB === 0) return climb(grid, to, from, sideA, lane).toReversed();
  const [start, end] = [edgeOf(a, sideA, lane), edgeOf(b, sideB, lane)];
  return sweep(start, (start.x + end.x) / 2, end);
}

/** @param {Grid} grid @returns {import("../routes.js").Router} */
export const siteRouter = (grid) => (from, to) => ({ points: pathOf(grid, from, to), isDetour: true });

/** The line from a site to a later site; null if other boxes are in the way. @type {(grid: Grid, a: SiteBox, b: SiteBox) => Point[] | null} */
export function lineBetween(grid, a, b) {
  if (grid.columns > 2) return null;
  const bottom = { x: centreOf(a).x, y: a.y + a.h };
  // The line runs at the height of the sites' names, where no message passes.
  if (a.row === b.row) return [a, b].map((box) => edgeOf(box, box.side, 1.7 * grid.em - box.h / 2));
  if (b.side === 0) return [bottom, { x: centreOf(b).x - 0.3 * a.side * b.w, y: b.y }];
  if (a.side !== b.side) return [edgeOf(a, a.side, a.h / 4), edgeOf(b, b.side, -b.h / 4)];
  return b.row === a.row + 1
    ? [bottom, nearestPoint(b, bottom)]
    : bulge(grid, edgeOf(a, a.side), edgeOf(b, b.side), a.side);
}
