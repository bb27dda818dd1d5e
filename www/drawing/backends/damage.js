// Finds the areas in which two scenes differ. Between two animation frames most of a scene stays the same, and
// painting costs several times more than comparing.

import { boundsOf, inflate, overlaps } from "../geometry.js";
import { SHAPE } from "../sizes.js";

/**
 * @import { Rect } from "../geometry.js"
 * @import { Group, Shape } from "../scene.js"
 */

/** Each area is painted separately, so further areas are merged into one. */
const AREAS_MAX = 16;
const ANTIALIASING = 1.5;
/** Accents, descenders and emoji reach out of a text shape by at most this fraction of the font size. */
const GLYPH_OVERHANG = 0.5;

/** The area that painting a shape can change. @param {Shape} shape */
export function paintedBounds(shape) {
  if (shape.type === "text") return inflate(shape, GLYPH_OVERHANG * shape.size);
  const margin = ANTIALIASING + (shape.lineWidth ?? 1) / 2 + (shape.arrow ? SHAPE.maxArrowhead : 0);
  return inflate(shape.type === "path" ? boundsOf(shape.points) : shape, margin);
}

/**
 * Disjoint rectangles outside of which two scenes look the same.
 * @param {Group[]} before
 * @param {Group[]} after
 */
export function damagedAreas(before, after) {
  /** @type {Rect[]} */
  let areas = [];
  const damage = (/** @type {Shape[]} */ shapes) => {
    if (shapes.length > 0) areas = merged(areas, boundsOf(shapes.map(paintedBounds)));
  };
  const indices = new Map(before.map(({ key }, index) => [key, index]));
  // Groups are matched in order, so a group that has moved in front of another one counts as removed and added.
  let unmatched = 0;
  for (const group of after) {
    const index = indices.get(group.key) ?? -1;
    if (index < unmatched || !isEqual(before[index].clip, group.clip)) {
      damage(group.shapes);
      continue;
    }
    while (unmatched < index) damage(before[unmatched++].shapes);
    const { shapes } = before[unmatched++];
    if (shapes !== group.shapes) damage(changedShapes(shapes, group.shapes));
  }
  while (unmatched < before.length) damage(before[unmatched++].shapes);
  return areas;
}

/** @param {Shape[]} before @param {Shape[]} after */
function changedShapes(before, after) {
  const changed = [];
  for (let index = 0; index < Math.max(before.length, after.length); index++) {
    if (!isEqual(before[index], after[index])) changed.push(before[index], after[index]);
  }
  return changed.filter(Boolean);
}

/** Adds a rectangle to disjoint rectangles, and keeps them disjoint. @type {(areas: Rect[], added: Rect) => Rect[]} */
function merged(areas, added) {
  const touched = areas.filter((area) => overlaps(area, added));
  if (touched.length === 0) return areas.length < AREAS_MAX ? [...areas, added] : [boundsOf([...areas, added])];
  const others = areas.filter((area) => !touched.includes(area));
  return merged(others, boundsOf([...touched, added]));
}

/** Deep equality. The builder gives all shapes of a type the same fields. @type {(a: any, b: any) => boolean} */
function isEqual(a, b) {
  if (a === b) return true;
  if (typeof a !== "object" || typeof b !== "object") return false;
  if (Array.isArray(a)) return a.length === b.length && a.every((item, index) => isEqual(item, b[index]));
  for (const name in a) if (!isEqual(a[name], b[name])) return false;
  return true;
}
