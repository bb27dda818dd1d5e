// Paths of straight segments with rounded corners.

import { between, curve, distance, lengthOf } from "../geometry.js";
import { ROUTE } from "../sizes.js";

/**
 * @import { Point } from "../geometry.js"
 * @import { Route } from "./routes.js"
 */

/**
 * @param {Point[]} corners
 * @param {number} labelSegment the index of the segment that no other route shares
 * @returns {Route}
 */
export function orthogonalRoute(corners, labelSegment) {
  const fractionAt = (/** @type {number} */ corner) =>
    lengthOf(corners.slice(0, corner + 1)) / (lengthOf(corners) || 1);
  const points = roundCorners(corners, ROUTE.cornerRadius);
  return { points, labelRange: [fractionAt(labelSegment), fractionAt(labelSegment + 1)] };
}

/** @param {Point[]} points a polyline @param {number} radius */
export function roundCorners(points, radius) {
  /** @type {(corner: Point, neighbour: Point) => Point} */
  const towards = (corner, neighbour) =>
    between(corner, neighbour, Math.min(0.5, radius / distance(corner, neighbour)));
  return points.flatMap((corner, index) => {
    const [before, after] = [points[index - 1], points[index + 1]];
    return before && after ? curve(towards(corner, before), corner, towards(corner, after)) : corner;
  });
}
