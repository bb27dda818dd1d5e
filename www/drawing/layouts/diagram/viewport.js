// The visible window of a run, and its time axis. A step is as wide as the time that it took, within limits. Positions
// are computed outwards from an anchor, so the cost does not depend on the length of the run.

import { clamp } from "../../geometry.js";
import { mix } from "../../interpolation.js";
import { VIEWPORT } from "../../sizes/diagram.js";

/** @typedef {{length: number, isManual: boolean, msOf: (step: number) => number}} Timing step n follows n actions */

const { padding, overscan, followAt } = VIEWPORT;

/** The fractional index at which an ascending list reaches a value. @param {number[]} values @param {number} value */
function indexAt(values, value) {
  const next = values.findIndex((other) => other >= value);
  if (next <= 0) return next < 0 ? values.length - 1 : 0;
  return next - (values[next] - value) / (values[next] - values[next - 1]);
}

export class Viewport {
  /** The range of steps in and near the window, with the position and time of each. */
  first = 0;
  last = 0;
  xs = [padding];
  times = [0];
  width = 0;
  #zoom = 1;
  #anchor = { step: 0, x: padding };
  /** @type {Timing} */
  #run = { length: 0, isManual: false, msOf: () => 0 };
  /** The width to which the zoom was fitted; null once the user has zoomed. @type {number | null} */
  #fittedWidth = 0;

  /** The width of the narrowest step, which decides the level of detail. */
  get spacing() {
    return this.#zoom * (this.#run.isManual ? VIEWPORT.minManualStep : VIEWPORT.minStep);
  }

  /** @param {Timing} run @param {number} width @param {boolean} [keepsZoom] */
  update(run, width, keepsZoom) {
    this.#run = run;
    this.width = width;
    if (!keepsZoom) this.#fitShortRun();
    this.#moveTo(Math.min(this.#anchor.step, run.length), this.#anchor.x);
  }

  /**
   * Returns the x coordinate of a step, which may be fractional. Outside the range from `first` to `last`, the result
   * is an estimate.
   * @param {number} step
   */
  xOf(step) {
    const known = clamp(step, this.first, this.last);
    const index = known - this.first;
    return mix(this.xs[Math.floor(index)], this.xs[Math.ceil(index)], index % 1) + (step - known) * this.spacing;
  }

  /** @param {number} ms */
  xOfTime(ms) {
    return this.xOf(this.first + indexAt(this.times, ms));
  }

  /**
   * Returns the step nearest to an x coordinate.
   * @param {number} x
   */
  stepAt(x) {
    return this.first + Math.round(indexAt(this.xs, x));
  }

  /**
   * Returns the x coordinate of the playhead, which moves from `step` towards the neighbouring step as the displayed
   * time `nowMs` changes.
   * @param {number} step @param {number} nowMs
   */
  playheadX(step, nowMs) {
    if (step < this.first || step > this.last) return this.xOf(step);
    const [ms, x] = [this.times[step - this.first], this.xOf(step)];
    if (step === this.last && nowMs > ms) return x + this.#widthOfTime(nowMs - ms);
    const gapMs = Math.abs(this.times[step - this.first + Math.sign(nowMs - ms)] - ms);
    return gapMs > 0 ? this.xOf(step + clamp((nowMs - ms) / gapMs, -1, 1)) : x;
  }

  /** @param {number} pixels @returns {boolean} false at the end of the run in that direction */
  scroll(pixels) {
    const canMove =
      pixels > 0 ? this.xOf(this.#run.length) > this.width - padding : pixels < 0 && this.xOf(0) < padding - 0.5;
    if (canMove) this.#moveTo(this.#anchor.step, this.#anchor.x - pixels);
    return canMove;
  }

  /** @param {number} x stays in place @param {number} factor */
  zoomAround(x, factor) {
    const [step, former] = [this.stepAt(x), this.#zoom];
    this.#zoom = clamp(former * factor, VIEWPORT.minZoom, VIEWPORT.maxZoom);
    this.#fittedWidth = null;
    this.#moveTo(step, mix(x, this.xOf(step), this.#zoom / former));
  }

  /** Scrolls to a step that is out of sight or at an edge. @param {number} step */
  reveal(step) {
    const x = this.xOf(step);
    if (x < VIEWPORT.edge) this.#moveTo(step, this.width * (1 - followAt));
    else if (x > this.width - VIEWPORT.edge) this.#moveTo(step, this.width * followAt);
  }

  /** Scrolls along with the playhead, for one frame. @param {number} step @param {number} nowMs @param {boolean} glides */
  follow(step, nowMs, glides) {
    const x = this.playheadX(step, nowMs);
    const excess = x - this.width * followAt;
    if (x < 0 || x > this.width) this.#moveTo(step, this.xOf(step) - excess);
    else if (excess > 0) this.#moveTo(step, this.xOf(step) - excess * (glides ? VIEWPORT.glide : 1));
  }

  /** @param {number} ms */
  #widthOfTime(ms) {
    return this.#zoom * Math.min(VIEWPORT.maxStep, ms * VIEWPORT.pixelsPerMs);
  }

  /** @param {number} step */
  #widthBefore(step) {
    return Math.max(this.spacing, this.#widthOfTime(this.#run.msOf(step) - this.#run.msOf(step - 1)));
  }

  /**
   * Zooms so that a short run fills the width. When the run outgrows the width, it is zoomed to half the width, so that
   * the scale seldom changes.
   */
  #fitShortRun() {
    const isFitted = this.#fittedWidth === this.width;
    if (this.#fittedWidth === null || (isFitted && this.#zoom === 1)) return;
    const available = this.width - 2 * padding;
    let needed = 0;
    for (let step = 1; step <= this.#run.length && needed < available; step++)
      needed += this.#widthBefore(step) / this.#zoom;
    const fitting = needed > 0 ? available / needed : 1;
    if (isFitted && fitting >= this.#zoom) return;
    this.#zoom = clamp(fitting * (isFitted ? 0.5 : VIEWPORT.fitFraction), 1, VIEWPORT.maxZoom);
    if (fitting > 1) this.#anchor = { step: 0, x: padding };
    this.#fittedWidth = this.width;
  }

  /** Puts a step at a position, or as near as the ends of the run allow. @param {number} step @param {number} x */
  #moveTo(step, x) {
    const { length, msOf } = this.#run;
    this.#spreadFrom(Math.min(step, length), x);
    if (this.xOf(length) < this.width * followAt) this.#spreadFrom(length, this.width * followAt);
    if (this.xOf(0) > padding) this.#spreadFrom(0, padding);
    this.times = this.xs.map((_, index) => msOf(this.first + index));
    const middle = this.stepAt(this.width / 2);
    this.#anchor = { step: middle, x: this.xOf(middle) };
  }

  /** @param {number} step @param {number} origin the step's position */
  #spreadFrom(step, origin) {
    this.xs = [origin];
    this.first = this.last = step;
    for (let x = origin; this.first > 0 && x > -overscan; this.first--) {
      x -= this.#widthBefore(this.first);
      this.xs.push(x);
    }
    this.xs.reverse();
    for (let x = origin; this.last < this.#run.length && x < this.width + overscan; this.last++) {
      x += this.#widthBefore(this.last + 1);
      this.xs.push(x);
    }
  }
}
