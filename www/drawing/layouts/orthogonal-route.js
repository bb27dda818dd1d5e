import { lengthOf, roundCorners } from "../geometry.js";
import { ROUTE } from "../sizes.js";

/**
 * @import { Point } from "../geometry.js"
 * @import { Route } from "./routes.js"
 */

/**
 * A route of straight segments with rounded corners.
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
