// Finds the click target at a point of a scene.

import { boundsOf, contains, distance, distanceToPath, isInPolygon, nearestPoint } from "../geometry.js";

/**
 * @import { Point } from "../geometry.js"
 * @import { Group, Scene, Shape, Target } from "../scene.js"
 */

/** @param {Shape} shape @param {Point} point */
function distanceTo(shape, point) {
  if (shape.type !== "path") return distance(point, nearestPoint(shape, point));
  return shape.fill && isInPolygon(point, shape.points) ? 0 : distanceToPath(point, shape.points);
}

/**
 * The nearest group that has a target; of equally near groups, the one in front.
 * @param {Scene | null} scene
 * @param {Point} point
 * @param {number} tolerance the greatest distance
 * @param {(target: Target) => boolean} [accepts]
 */
export function hitTest(scene, point, tolerance, accepts = () => true) {
  let nearest = null;
  for (const group of scene?.groups ?? []) {
    if (!group.target || !accepts(group.target) || (group.clip && !contains(group.clip, point))) continue;
    const gap = Math.min(...group.shapes.map((shape) => distanceTo(shape, point)));
    if (gap <= tolerance) [nearest, tolerance] = [group, gap];
  }
  return /** @type {(Group & {target: Target}) | null} */ (nearest);
}

/** @param {Pick<Group, "shapes">} group */
export const groupBounds = ({ shapes }) =>
  boundsOf(shapes.flatMap((shape) => (shape.type === "path" ? shape.points : [shape])));
