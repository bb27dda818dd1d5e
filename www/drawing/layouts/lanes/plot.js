// The coordinates of a chart in lanes, in pixels: `u` runs along the lanes, and `v` across them. Code that uses only
// these coordinates works for horizontal and vertical lanes alike.

import { clamp, range } from "../../geometry.js";
import { LANES } from "../../sizes/lanes.js";

/**
 * @import { Point, Rect, Size } from "../../geometry.js"
 *
 * @typedef {object} PlotOptions
 * @property {Rect} bounds the area of the lanes, without their heads
 * @property {number[]} lanes the `v` of each lane
 * @property {number} fontSize of labels
 * @property {boolean} [isVertical] true if the lanes run downwards
 * @property {Rect} [clip]
 */

export class Plot {
  /** @param {PlotOptions} options */
  constructor({ bounds, lanes, fontSize, isVertical = false, clip }) {
    this.isVertical = isVertical;
    this.lanes = lanes;
    this.fontSize = fontSize;
    this.clip = clip;
    this.start = this.u(bounds);
    this.end = this.start + this.along(bounds);
    this.minV = this.v(bounds);
    this.maxV = this.minV + this.across(bounds);
  }

  /** @type {(u: number, v: number) => Point} */
  point = (u, v) => (this.isVertical ? { x: v, y: u } : { x: u, y: v });

  /** @param {Point} point */
  u = ({ x, y }) => (this.isVertical ? y : x);

  /** @param {Point} point */
  v = ({ x, y }) => (this.isVertical ? x : y);

  /** @param {Size} size */
  along = ({ w, h }) => (this.isVertical ? h : w);

  /** @param {Size} size */
  across = ({ w, h }) => (this.isVertical ? w : h);

  /** A rectangle between two values of `u`, by default across all lanes. @param {number} from @param {number} to @returns {Rect} */
  area(from, to, [min, max] = [this.minV, this.maxV]) {
    const { x: w, y: h } = this.point(to - from, max - min);
    return { ...this.point(from, min), w, h };
  }

  /** A rectangle along a lane. @type {(from: number, to: number, v: number, thickness: number) => Rect} */
  band = (from, to, v, thickness) => this.area(from, to, [v - thickness / 2, v + thickness / 2]);

  /**
   * Returns a centre for a label, shifted across the lanes as far as needed to keep the label inside the plot.
   * @type {(u: number, v: number, size: Size) => Point}
   */
  inside = (u, v, size) => {
    const half = this.across(size) / 2 + LANES.labelGap;
    return this.point(u, clamp(v, this.minV + half, this.maxV - half));
  };

  /**
   * Candidate centres for a label on either side of a rectangle on a lane.
   * @param {Rect} rect
   * @param {Size} size of the label
   * @param {number} [side] the sign of `v` that is tried first; by default above, or right of a vertical lane
   * @param {number[]} [shifts] along the lane, as fractions of the label's length
   */
  beside(rect, size, side = 0, shifts = LANES.labelShifts) {
    const [u, v] = [this.u(rect) + this.along(rect) / 2, this.v(rect) + this.across(rect) / 2];
    const gap = (this.across(rect) + this.across(size)) / 2 + LANES.labelGap;
    const offset = gap * (side || (this.isVertical ? 1 : -1));
    return [offset, -offset].flatMap((dv) => shifts.map((shift) => this.point(u + shift * this.along(size), v + dv)));
  }

  /** Candidate centres after and before a rectangle, on the same lane. @param {Rect} rect @param {Size} size */
  inLine(rect, size) {
    const gap = this.along(size) / 2 + LANES.labelGap;
    const us = [this.u(rect) + this.along(rect) + gap, this.u(rect) - gap];
    return us.map((u) => this.inside(u, this.v(rect) + this.across(rect) / 2, size));
  }

  /**
   * Candidate centres within the visible length of a rectangle; none if the label is longer.
   * @param {Rect} rect
   * @param {Size} size
   * @param {number[]} [fractions] 0 is flush with the start, and 1 with the end
   */
  within(rect, size, fractions = LANES.spanFractions) {
    const margin = this.along(size) / 2 + LANES.labelGap;
    const from = Math.max(this.start, this.u(rect)) + margin;
    const to = Math.min(this.end, this.u(rect) + this.along(rect)) - margin;
    const v = this.v(rect) + this.across(rect) / 2;
    return to < from ? [] : fractions.map((fraction) => this.point(from + fraction * (to - from), v));
  }

  /** The path through one point on each lane, extended to both edges of the plot. @param {Point[]} points */
  boundary(points) {
    const sorted = points.toSorted((a, b) => this.v(a) - this.v(b));
    const [first, last] = [sorted[0], sorted[sorted.length - 1]].map(this.u);
    return [this.point(first, this.minV), ...sorted, this.point(last, this.maxV)];
  }
}

/** The round interval (1, 2 or 5 times a power of ten) that divides a span into at most `count` parts. @param {number} span @param {number} count */
export function roundInterval(span, count) {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, span / count)));
  return power * ([1, 2, 5].find((factor) => factor * power >= span / count) ?? 10);
}

/** The round values on an axis. @param {number} from @param {number} to @param {number} count the most intervals */
export function roundTicks(from, to, count) {
  const interval = roundInterval(to - from, count);
  const first = Math.ceil(from / interval);
  return range(Math.floor(to / interval) - first + 1).map((index) => (first + index) * interval);
}
