// Finds the areas in which two scenes differ. Between two animation frames most of a scene stays the same, and
// painting costs several times more than comparing.

import { boundsOf, inflate } from "../geometry.js";
import { SHAPE } from "../sizes.js";

/**
 * @import { Rect } from "../geometry.js"
 * @import { Group, Shape } from "../scene.js"
 */

/**
 * The maximum number of changed groups for a partial repaint. With more, the changed areas cover most shapes anyway.
 */
const CHANGES_MAX = 30;
const ANTIALIASING = 1.5;
/** Accents, descenders and emoji reach out of a text shape by at most this fraction of the font size. */
const GLYPH_OVERHANG = 0.5;

/** The area that painting some shapes can change. @param {Shape[]} shapes */
export const paintedBounds = (shapes) => boundsOf(shapes.map(shapeBounds));

/** @param {Shape} shape */
function shapeBounds(shape) {
  if (shape.type === "text") return inflate(shape, GLYPH_OVERHANG * shape.size);
  const margin = ANTIALIASING + (shape.lineWidth ?? 1) / 2 + (shape.arrow ? SHAPE.maxArrowhead : 0);
  return inflate(shape.type === "path" ? boundsOf(shape.points) : shape, margin);
}

/**
 * The rectangles outside of which two scenes look the same.
 * @param {Group[]} before
 * @param {Group[]} after
 * @returns {Rect[] | null} null if so much differs that a complete repaint is cheaper
 */
export function damagedAreas(before, after) {
  /** @type {Shape[][]} */
  const changes = [];
  const damage = (/** @type {Shape[]} */ shapes) => shapes.length > 0 && changes.push(shapes);
  const indices = new Map(before.map(({ key }, index) => [key, index]));
  // Groups are matched in order, so a group that has moved in front of another one counts as removed and added.
  let unmatched = 0;
  for (const group of after) {
    if (changes.length > CHANGES_MAX) return null;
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
  return changes.map(paintedBounds);
}

/** @param {Shape[]} before @param {Shape[]} after */
function changedShapes(before, after) {
  const changed = [];
  for (let index = 0; index < Math.max(before.length, after.length); index++) {
    if (!isEqual(before[index], after[index])) changed.push(before[index], after[index]);
  }
  return changed.filter(Boolean);
}

/** Deep equality. The builder gives all shapes of a type the same fields. @type {(a: any, b: any) => boolean} */
function isEqual(a, b) {
  if (a === b) return true;
  if (typeof a !== "object" || typeof b !== "object") return false;
  if (Array.isArray(a)) return a.length === b.length && a.every((item, index) => isEqual(item, b[index]));
  for (const name in a) if (a[name] !== b[name] && !isEqual(a[name], b[name])) return false;
  return true;
}
