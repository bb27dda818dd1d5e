// Computes the lines between the sides of a partition. A line runs through the points that are equally near to boxes of
// different sides, and is traced by marching squares.

import { between, gapBetween, range, rectAround } from "../geometry.js";
import { PARTITION } from "../sizes.js";
import { memoize } from "../variants.js";

/**
 * @import { Point, Rect } from "../geometry.js"
 * @typedef {Rect & {side: number}} Box
 * @typedef {{point: Point, neighbours: Crossing[]}} Crossing a point at which a line crosses an edge of the grid
 */

/**
 * Returns the polylines that separate the sides of a partition, each running from left to right.
 * @type {(boxes: Box[], bounds: Rect) => Point[][]}
 */
export const partitionLines = memoize((boxes, bounds) => joinCrossings(findCrossings(boxes, bounds)));

/** @param {Box[]} boxes @param {Rect} bounds */
function findCrossings(boxes, { x, y, w, h }) {
  const [columns, rows] = [w, h].map((length) => Math.ceil(length / PARTITION.grid) + 1);
  const sideCount = Math.max(...boxes.map(({ side }) => side)) + 1;
  const vertices = range(columns * rows).map((index) => {
    const point = rectAround({
      x: x + ((index % columns) * w) / (columns - 1),
      y: y + (Math.floor(index / columns) * h) / (rows - 1),
    });
    const distances = Array(sideCount).fill(Infinity);
    for (const box of boxes) distances[box.side] = Math.min(distances[box.side], gapBetween(point, box));
    return { point, distances, side: distances.indexOf(Math.min(...distances)) };
  });
  // A line must be long enough to separate even the most distant boxes.
  const gaps = boxes.map((a) => Math.min(...boxes.map((b) => (a.side === b.side ? Infinity : gapBetween(a, b)))));
  const reach = Math.max(PARTITION.reach, 3 * PARTITION.grid + Math.max(...gaps) / 2);

  /** @type {Map<string, Crossing>} */
  const crossings = new Map();
  /** @type {(from: number, to: number) => Crossing[]} */
  const crossingOn = (from, to) => {
    const [a, b] = [vertices[from], vertices[to]];
    if (a.side === b.side || a.distances[a.side] > reach) return [];
    const [here, there] = [a, b].map(({ distances }) => distances[b.side] - distances[a.side]);
    const key = `${from} ${to}`;
    const crossing = crossings.get(key) ?? {
      point: between(a.point, b.point, here / (here - there || 1)),
      neighbours: [],
    };
    crossings.set(key, crossing);
    return [crossing];
  };
  for (let corner = 0; corner < columns * (rows - 1); corner++) {
    if (corner % columns === columns - 1) continue;
    const [right, below, opposite] = [corner + 1, corner + columns, corner + columns + 1];
    const found = [
      ...crossingOn(corner, right),
      ...crossingOn(right, opposite),
      ...crossingOn(below, opposite),
      ...crossingOn(corner, below),
    ];
    for (let index = 1; index < found.length; index += 2) {
      found[index].neighbours.push(found[index - 1]);
      found[index - 1].neighbours.push(found[index]);
    }
  }
  return [...crossings.values()];
}

/**
 * Joins the points that marching squares found into polylines. Open lines are followed first, from one end, so the
 * points that remain afterwards form loops.
 * @param {Crossing[]} crossings
 */
function joinCrossings(crossings) {
  const remaining = new Set(crossings.sort((a, b) => a.neighbours.length - b.neighbours.length));
  const lines = [];
  for (const start of remaining) {
    const line = [];
    /** @type {Crossing | undefined} */
    let crossing = start;
    while (crossing) {
      remaining.delete(crossing);
      line.push(crossing.point);
      crossing = crossing.neighbours.find((neighbour) => remaining.has(neighbour));
    }
    if (line.length > 1) lines.push(line[0].x <= line[line.length - 1].x ? line : line.reverse());
  }
  return lines;
}
