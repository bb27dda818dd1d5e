// The controls that rows lay over a stage: a button for each fold, and the nodes of the small circle of nodes.

import { h } from "../lib/dom.js";

/**
 * @typedef {import("./log-columns.js").Stretch} Stretch
 * @typedef {import("./place.js").Rect} Rect
 * @typedef {Stretch & {rect: Rect, isOpen: boolean, name: string}} Fold
 */

/** @type {WeakMap<object, RowButtons>} */
const known = new WeakMap();

export class RowButtons {
  /** The fold that is open. @type {Stretch | undefined} */
  opened;
  #host = h("div", { class: "row-buttons" });
  /** By a key that a fold keeps when it opens, and with it the focus. @type {Map<string, HTMLElement>} */
  #elements = new Map();
  /** @type {Fold[]} */
  #folds = [];
  #shown = "";
  #stage;

  /** @param {import("./stage.js").Stage} stage */
  static of(stage) {
    const buttons = known.get(stage) ?? new RowButtons(stage);
    known.set(stage, buttons);
    return buttons;
  }

  /** @param {import("./stage.js").Stage} stage */
  constructor(stage) {
    this.#stage = stage;
    const { page } = stage;
    page.on("open", () => (this.opened = undefined));
    page.on("layout", () => stage.layout.isRows || this.#host.remove());
  }

  /**
   * @param {Fold[]} folds
   * @param {{endpoint: number, rect: Rect}[]} dots
   */
  show(folds, dots) {
    const { overlay, watched } = this.#stage;
    if (watched || folds.length + dots.length === 0) return this.#host.remove();
    if (!this.#host.isConnected) overlay.append(this.#host);
    const shown = JSON.stringify([folds, dots]);
    if (shown === this.#shown) return;
    [this.#shown, this.#folds] = [shown, folds];
    const former = this.#elements;
    this.#elements = new Map();
    const put = (/** @type {string} */ key, /** @type {Rect} */ rect, /** @type {() => HTMLElement} */ make) => {
      const element = former.get(key) ?? this.#host.appendChild(make());
      const [left, top, width, height] = [rect.x, rect.y, rect.w, rect.h].map((px) => `${px}px`);
      const look = { position: "absolute", padding: 0, border: 0, background: "none", cursor: "pointer" };
      Object.assign(element.style, { left, top, width, height, minHeight: 0, pointerEvents: "auto" }, look);
      former.delete(key);
      this.#elements.set(key, element);
      return element;
    };
    for (const { to, rect, isOpen, name } of folds) {
      const onclick = (/** @type {Event} */ event) => this.#toggle(event, to);
      const button = put(`fold ${to}`, rect, () => h("button", { type: "button", onclick }));
      button.setAttribute("aria-label", name);
      button.setAttribute("aria-expanded", String(isOpen));
    }
    // For pointers alone: the keyboard reaches these nodes at their rows.
    for (const { endpoint, rect } of dots) put(`dot ${endpoint}`, rect, () => h("span", { data: { endpoint } }));
    for (const element of former.values()) element.remove();
  }

  /** @param {Event} event @param {number} to the last index of the fold */
  #toggle(event, to) {
    event.stopPropagation();
    const fold = this.#folds.find((one) => one.to === to);
    this.opened = fold?.isOpen ? undefined : fold;
    this.#stage.page.invalidate();
  }
}
