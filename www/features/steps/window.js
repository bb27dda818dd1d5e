// Keeps only the rows near the viewport in a scrolling list. Padding stands for the others, at an estimated height.

import { clamp } from "../../drawing/geometry.js";

const ROWS = 120;
/** The window moves when the first visible row is this far from its usual place. */
const SLACK = 25;
const ROWS_ABOVE = 40;
const ROW_HEIGHT = 40;
/** The maximum height of the list in pixels, because browsers limit the height of an element. */
const HEIGHT_MAX = 8_000_000;

export class RowWindow {
  #first = 0;
  #count = 0;

  /** @param {HTMLElement} scroller holds a list whose rows have `data-index` @param {() => void} onMove */
  constructor(scroller, onMove) {
    this.scroller = scroller;
    scroller.addEventListener("scroll", () => this.#isFarFrom(this.#anchor().index) && onMove());
  }

  get #rowHeight() {
    return Math.min(ROW_HEIGHT, HEIGHT_MAX / this.#count);
  }

  /** @param {number} index */
  #firstFor(index) {
    return clamp(index - ROWS_ABOVE, 0, Math.max(0, this.#count - ROWS));
  }

  /** @param {number} index */
  #isFarFrom(index) {
    const first = this.#firstFor(index);
    const isAtEnd = first === 0 || first === this.#count - ROWS;
    return Math.abs(first - this.#first) > (isAtEnd ? 0 : SLACK);
  }

  /** @returns {HTMLElement[]} */
  rows() {
    return [.../** @type {NodeListOf<HTMLElement>} */ (this.scroller.querySelectorAll("[data-index]"))];
  }

  /** The first visible row, and its distance from the top of the viewport. */
  #anchor() {
    const { scrollTop, scrollHeight, clientHeight } = this.scroller;
    const row = this.rows().find((it) => it.offsetTop + it.offsetHeight > scrollTop);
    if (row && row.offsetTop < scrollTop + clientHeight)
      return { index: Number(row.dataset.index), offset: row.offsetTop - scrollTop };
    return { index: Math.round(((this.#count - 1) * scrollTop) / Math.max(1, scrollHeight - clientHeight)), offset: 0 };
  }

  /**
   * Draws the window. The visible rows stay in place, unless another row is wanted.
   * @param {number} count all rows
   * @param {(first: number, last: number, padding: string) => void} draw
   * @param {number} [wanted]
   */
  update(count, draw, wanted) {
    const anchor = this.#anchor();
    this.#count = count;
    if (this.#isFarFrom(wanted ?? anchor.index)) this.#first = this.#firstFor(wanted ?? anchor.index);
    const end = Math.min(count, this.#first + ROWS);
    draw(this.#first, end - 1, `padding: ${this.#first * this.#rowHeight}px 0 ${(count - end) * this.#rowHeight}px`);
    const row = this.rows()[anchor.index - this.#first];
    const shift = row ? row.offsetTop - anchor.offset - this.scroller.scrollTop : 0;
    // Assign `scrollTop` only when necessary, because any assignment stops a smooth scroll.
    if (Math.abs(shift) >= 1) this.scroller.scrollTop += shift;
  }
}
