// Lets an embedded run grow until its figure and caption are complete. It shrinks again only for another width or run,
// so the surrounding page does not jump from step to step.

/** Finding a height takes several layouts, so a playing run searches at most this often. */
const SEARCH_EVERY_MS = 1500;
const FIGURE_HEIGHT_MIN = 200;

export class Growth {
  /** The greatest height that the stage has asked for, or 0. */
  stageHeight = 0;
  /** Growing out of sight would move the text that is being read, in browsers without scroll anchoring. */
  isVisible = false;
  /** The height to which the frame has grown; 0 while its minimum height is enough. */
  #frameHeight = 0;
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

  /** Shrinks and grows again within one frame. A smaller frame in between could toggle the page's scrollbar for ever. */
  reset() {
    const hasGrown = this.#frameHeight > 0;
    this.stageHeight = this.#extraCaption = this.#frameHeight = 0;
    this.#searched = "";
    this.#searchedMs = -Infinity;
    this.#apply();
    this.fitCaption();
    if (hasGrown) this.#repaint();
  }

  fitCaption() {
    const overflow = -this.caption.offsetTop;
    if (overflow <= 0 || !this.isVisible || this.stage.surface.isPrinting) return;
    this.#extraCaption += overflow;
    this.#frameHeight = this.frame.offsetHeight + overflow;
    this.#apply();
  }

  fitFigure() {
    const { layout, source, page, surface, canvas, host } = this.stage;
    if (!layout || !this.isVisible || surface.isPrinting) return;
    if (layout.isComplete && layout.context.scene.height >= FIGURE_HEIGHT_MIN) return;
    if (page.playback.playing && performance.now() - this.#searchedMs < SEARCH_EVERY_MS) return;
    const height = canvas.clientHeight;
    const key = [source.frame.cursor.branch, source.frame.cursor.index, height].join();
    if (key === this.#searched) return;
    [this.#searched, this.#searchedMs] = [key, performance.now()];
    const needed = this.stage.heightNeeded(Math.max(height, FIGURE_HEIGHT_MIN));
    if (needed === height) return;
    this.stageHeight = Math.max(this.stageHeight, host.offsetHeight + needed - height);
    this.#frameHeight = Math.max(this.#frameHeight, this.frame.offsetHeight + needed - height);
    this.#apply();
    this.#repaint();
  }

  /** Draws before the browser shows the old picture stretched, but after the drawing that is under way. */
  #repaint() {
    const { page } = this.stage;
    queueMicrotask(() => page.isEmpty || page.guard(() => this.stage.render()));
  }

  /** A `height` attribute or a rule for the part `frame` takes precedence over these properties. */
  #apply() {
    const { style } = this.frame;
    style.setProperty("--extra-caption", `${this.#extraCaption}px`);
    style.setProperty("--grown-height", `${this.#frameHeight}px`);
  }
}
