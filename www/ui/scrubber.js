// A native slider over the steps of a run.

import { h, stopShortcuts } from "../lib/dom.js";

/** @type {Record<string, 1 | -1 | undefined>} */
const ARROW_STEPS = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 };

export class Scrubber {
  input = h("input", { type: "range", class: "scrubber", min: 0, max: 0 });
  #snap = (/** @type {number} */ index) => index;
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

  /** @param {(index: number) => number} snap gives the step that a press near `index` means */
  setSnap(snap) {
    this.#snap = snap;
  }
}
