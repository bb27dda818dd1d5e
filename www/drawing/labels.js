// The label placer: records the occupied areas of a scene, and finds free positions.

import {
  centreOf,
  clamp,
  contains,
  crossesRect,
  gapBetween,
  inflate,
  overlaps,
  range,
  rectAround,
} from "./geometry.js";
import { LABEL } from "./sizes.js";

/** @import { Point, Rect, Size } from "./geometry.js" */

/**
 * @typedef {object} Constraints
 * @property {number} [gap] minimum distance from occupied areas
 * @property {boolean} [displaces] may take the area of a yielding label, which is then hidden
 * @property {Point[][]} [avoid] paths that are crossed only if no good position is clear of them
 * @property {Rect[]} [keepOut] further areas that count as occupied
 * @property {number} [sideMargin] `first` moves a label sideways until the label is this far inside the bounds
 * @property {boolean} [isStrict] `first` never crosses the paths in `avoid`
 */

/** Cost per pixel of offset from the anchor's centre. A label reads best at the same height as its anchor. */
const OFFSET_COST = { x: 0.16, y: 0.4 };

export class LabelPlacer {
  /** @type {Rect[]} */
  #fixed = [];
  /** @type {Rect[]} */
  #yielding = [];

  /** @param {Rect} bounds labels stay inside */
  constructor(bounds) {
    this.bounds = bounds;
  }

  clone() {
    const copy = new LabelPlacer(this.bounds);
    copy.#fixed = [...this.#fixed];
    copy.#yielding = [...this.#yielding];
    return copy;
  }

  /**
   * Reserves an area, so that labels placed later avoid it.
   * @param {Rect} rect @param {{yields?: boolean}} [options] a yielding area admits labels that displace
   */
  reserve({ x, y, w, h }, { yields } = {}) {
    (yields ? this.#yielding : this.#fixed).push({ x, y, w, h });
  }

  /** @param {Rect} rect @param {Constraints} [constraints] */
  isFree(rect, { gap = LABEL.gap, displaces, keepOut } = {}) {
    const collides = (/** @type {Rect} */ other) => overlaps(rect, other, gap);
    // The latest areas are the most likely neighbours, so the search runs backwards.
    if (!contains(this.bounds, rect) || keepOut?.some(collides) || this.#fixed.findLast(collides)) return false;
    return displaces || !this.#yielding.findLast(collides);
  }

  /**
   * Returns the rectangle around the first of `centres` at which it is free. The rectangle is not reserved.
   * @param {Size} size
   * @param {Iterable<Point>} centres in order of preference
   * @param {Constraints} [constraints]
   */
  first({ w, h }, centres, constraints = {}) {
    const inner = inflate(this.bounds, -(constraints.sideMargin ?? 0));
    let fallback;
    for (const centre of centres) {
      const rect = rectAround(centre, w, h);
      if (constraints.sideMargin) rect.x = clamp(rect.x, inner.x, inner.x + inner.w - w);
      if (!this.isFree(rect, constraints)) continue;
      if (!constraints.avoid?.some((path) => crossesRect(path, rect))) return rect;
      fallback ??= rect;
    }
    return constraints.isStrict ? undefined : fallback;
  }

  /**
   * The free rectangle that is nearest to an anchor, anywhere in the bounds. The rectangle is not reserved.
   * @param {Size} size
   * @param {Rect} anchor
   * @param {Constraints} [constraints]
   * @param {number} [maxCost] roughly the greatest acceptable distance
   * @returns {{rect: Rect, cost: number} | undefined}
   */
  nearest({ w, h }, anchor, constraints = {}, maxCost = Infinity) {
    const { gap = LABEL.gap, avoid = [] } = constraints;
    const centred = rectAround(centreOf(anchor), w, h);
    const columns = this.#coordinates("x", "w", centred, gap);
    let best;
    for (const y of this.#coordinates("y", "h", centred, gap)) {
      for (const x of columns) {
        const rect = { x, y, w, h };
        const offset = OFFSET_COST.x * Math.abs(x - centred.x) + OFFSET_COST.y * Math.abs(y - centred.y);
        let cost = gapBetween(rect, anchor) + offset;
        if (cost >= (best?.cost ?? maxCost) - 0.01) break;
        if (!this.isFree(rect, constraints)) continue;
        const padded = inflate(rect, gap);
        for (const path of avoid) if (crossesRect(path, padded)) cost += LABEL.pathPenalty;
        if (cost < (best?.cost ?? maxCost)) best = { rect, cost };
      }
    }
    return best;
  }

  /**
   * Candidate coordinates on one axis, nearest first: a grid, and the positions flush with an occupied area.
   * @param {"x" | "y"} axis
   * @param {"w" | "h"} extent
   * @param {Rect} wanted
   * @param {number} gap
   */
  #coordinates(axis, extent, wanted, gap) {
    const min = this.bounds[axis] + LABEL.gap;
    const max = min + this.bounds[extent] - wanted[extent] - 2 * LABEL.gap;
    const grid = range((max - min) / LABEL.searchGrid).map((index) => min + index * LABEL.searchGrid);
    const flush = this.#fixed.flatMap((rect) => [
      Math.floor(rect[axis] - wanted[extent] - gap),
      Math.ceil(rect[axis] + rect[extent] + gap),
    ]);
    // Messages pass through the middle of a figure, so of two equally near positions the outer one is preferred.
    const target = wanted[axis] + (wanted[axis] < (min + max) / 2 - 1 ? -1 : 1);
    return [...new Set([wanted[axis], max, ...grid, ...flush])]
      .filter((value) => value >= min && value <= max)
      .sort((a, b) => Math.abs(a - target) - Math.abs(b - target));
  }
}
