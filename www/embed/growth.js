// Lets an embedded run grow until its figure and caption are complete. It shrinks again only for another width or run,
// so the surrounding page does not jump from step to step.

import { HEIGHT } from "./attributes.js";

/** Finding a height takes several layouts, so a playing run searches at most this often. */
const SEARCH_EVERY_MS = 1500;

export class Growth {
  /** The greatest height that the figure has asked for, or 0. */
  figureHeight = 0;
  #extraFigure = 0;
  #extraCaption = 0;
  /** The step and height of the last search. */
  #searched = "";
  #searchedMs = -Infinity;

  /**
   * @param {HTMLElement} frame
   * @param {import("../stage/stage.js").Stage} stage
   * @param {HTMLElement} caption overflows its parent, which has the height reserved for captions
   */
  constructor(frame, stage, caption) {
    this.frame = frame;
    this.stage = stage;
    this.caption = caption;
  }

  reset() {
    this.figureHeight = this.#extraFigure = this.#extraCaption = 0;
    this.#searched = "";
    this.#searchedMs = -Infinity;
    this.#apply();
  }

  fitCaption() {
    const overflow = -this.caption.offsetTop;
    if (overflow <= 0 || this.stage.surface.isPrinting) return;
    this.#extraCaption += overflow;
    this.#apply();
  }

  fitFigure() {
    const { layout, source, page, surface, canvas } = this.stage;
    if (!layout || layout.isComplete || surface.isPrinting) return;
    if (page.playback.playing && performance.now() - this.#searchedMs < SEARCH_EVERY_MS) return;
    const height = canvas.clientHeight;
    const key = [source.frame.cursor.branch, source.frame.cursor.index, height].join();
    if (key === this.#searched) return;
    [this.#searched, this.#searchedMs] = [key, performance.now()];
    const needed = this.stage.heightNeeded(height);
    if (needed <= Math.max(height, this.figureHeight)) return;
    this.figureHeight = needed;
    this.#extraFigure += needed - height;
    this.#apply();
  }

  /** A `height` attribute or a rule for the part `frame` takes precedence over these properties. */
  #apply() {
    const { style } = this.frame;
    style.setProperty("--extra-caption", `${this.#extraCaption}px`);
    style.setProperty("--grown-height", `${HEIGHT.usual + this.#extraFigure + this.#extraCaption}px`);
  }
}
