// A native slider over the steps of a run. Its marks are background layers, so the slider is a single element.

import { h, stopShortcuts } from "../lib/dom.js";

/** @typedef {Partial<Record<typeof MARK_KINDS[number], number[]>>} Marks the steps that have each kind of mark */

/** From front to back. */
const MARK_KINDS = /** @type {const} */ (["violation", "note", "fault"]);
/** The track is divided into slots, and each slot shows at most one mark of a kind. */
const MARK_SLOTS = 50;
/** A press within this distance of a violation, or half this distance of a note, goes to that step. */
const SNAP_PX = 8;
/** @type {Record<string, 1 | -1 | undefined>} */
const ARROW_STEPS = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 };

export class Scrubber {
  input = h("input", { type: "range", class: "scrubber", min: 0, max: 0 });
  /** @type {Marks} */
  #marks = {};
  #index = 0;
  /** The type of pointer, from a press until the first value that the press yields. */
  #pressedBy = "";

  /**
   * @param {(index: number) => void} seek
   * @param {(direction: 1 | -1) => void} [step] handles the arrow keys in place of `seek`
   */
  constructor(seek, step) {
    const { input } = this;
    // A touch may be the start of scrolling, so its first value counts only when the finger lifts.
    let touched = -1;
    input.addEventListener("pointerdown", ({ pointerType }) => (this.#pressedBy = pointerType));
    input.addEventListener("input", () => {
      const index = this.#pressedBy ? this.#snap(input.valueAsNumber) : input.valueAsNumber;
      touched = this.#pressedBy === "touch" ? index : -1;
      this.#pressedBy = "";
      if (touched < 0) seek(index);
    });
    input.addEventListener("pointerup", () => {
      if (touched >= 0) seek(touched);
      touched = -1;
      this.#pressedBy = "";
    });
    input.addEventListener("pointercancel", () => {
      input.valueAsNumber = this.#index;
      touched = -1;
      this.#pressedBy = "";
    });
    input.addEventListener("keydown", (event) => {
      if (/^(Arrow|Home|End)/.test(event.key)) stopShortcuts(event);
      const direction = ARROW_STEPS[event.key];
      if (!direction || !step || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      step(direction);
    });
  }

  /** @param {number} index @param {number} length */
  setPosition(index, length) {
    this.input.max = String(length);
    this.input.valueAsNumber = this.#index = index;
    this.input.style.setProperty("--progress", String(index / Math.max(1, length)));
  }

  /** Marks beyond the slider's end are left out. @param {Marks} marks */
  setMarks(marks) {
    const length = Number(this.input.max);
    const visible = (/** @type {number[]} */ steps = []) => steps.filter((step) => step <= length);
    this.#marks = { violation: visible(marks.violation), note: visible(marks.note) };
    const layers = MARK_KINDS.flatMap((kind) => {
      const fractions = visible(marks[kind]).map((step) => step / Math.max(1, length));
      const slots = new Map(fractions.map((fraction) => [Math.round(fraction * MARK_SLOTS), fraction]));
      return [...slots.values()].map((fraction) => `${(100 * fraction).toFixed(1)}% 50% / var(--${kind}-mark)`);
    });
    this.input.style.setProperty("--marks", layers.join());
  }

  /** @param {number} index */
  #snap(index) {
    const range = (SNAP_PX / this.input.clientWidth) * Number(this.input.max);
    const distance = (/** @type {number} */ step) => Math.abs(step - index);
    /** @type {(steps: number[] | undefined, max: number) => number | undefined} */
    const nearest = (steps, max) =>
      steps?.filter((step) => distance(step) <= max).sort((a, b) => distance(a) - distance(b))[0];
    return nearest(this.#marks.violation, range) ?? nearest(this.#marks.note, range / 2) ?? index;
  }
}
