// The last search of the explorer's panel: its progress, its result, and what screen readers hear of them.

import { Search } from "../../core/search/search.js";
import { h } from "../../lib/dom.js";
import { prefersReducedMotion } from "../../lib/theme.js";
import { throttle } from "../../lib/throttle.js";
import { render } from "../../ui/html.js";
import { captionOf } from "./caption.js";
import { progressView, statusWords } from "./progress.js";
import { play } from "./result.js";

/** @import { Basis } from "../../run/basis.js" */

/** Screen readers hear the progress at this interval. */
const ANNOUNCE_EVERY_MS = 5000;
const SHOW_EVERY_MS = 200;

export class LastSearch {
  root = h("div", { class: "explore-progress" });
  status = h("p", { class: "unseen", role: "status", "aria-live": "polite" });
  /**
   * The last search, with the question that the form showed when it started.
   * @type {{search: Search, basis: Basis, question: string} | null}
   */
  #asked = null;
  #announced = { state: "", atMs: 0 };
  #showSoon = throttle(
    () => this.show(),
    () => (this.#asked?.search.isOpen ? SHOW_EVERY_MS : 0),
  );

  /** @param {import("../../run/app.js").App} app @param {() => string} question what the form asks now */
  constructor(app, question) {
    this.app = app;
    this.question = question;
  }

  /**
   * Starts a search. What it finds is played at once, if the step that it started from is still shown.
   * @param {import("../../core/search/search.js").Request} request
   * @param {Basis} basis
   * @param {HTMLElement} origin the part of the panel that starts it
   * @param {boolean} [closesPanel] to make room for the violation's card
   */
  start(request, basis, origin, closesPanel = false) {
    const { app } = this;
    this.#asked?.search.stop();
    const search = new Search(request, (view) => captionOf(app, request, view));
    this.#asked = { search, basis, question: this.question() };
    const { playground } = app.run;
    const { branch, index } = app.run.frame.cursor;
    search.onChange = () => {
      this.#showSoon();
      if (search.state !== "found" || !search.counterexample) return;
      search.onChange = this.#showSoon;
      const { cursor } = app.run.frame;
      const isUnmoved = app.run.playground === playground && cursor.branch === branch && cursor.index === index;
      if (!isUnmoved || app.playback.playing || this.#asked?.search !== search || !basis.matches) return;
      if (closesPanel) app.panels.show("");
      void play(app, search, basis, false);
    };
    origin.after(this.root);
    this.show();
    this.root.scrollIntoView({ block: "nearest", behavior: prefersReducedMotion() ? "auto" : "smooth" });
  }

  /** Ends the search and removes its result, which would look like the answer to the next question. */
  clear() {
    this.#asked?.search.stop();
    this.#asked = null;
    this.#hide();
  }

  show() {
    if (!this.#asked) return;
    const { root } = this;
    const { search, basis, question } = this.#asked;
    if (!basis.matches) {
      // Pause the search instead of ending it: it may have run for minutes, and the user may return to its run.
      search.pause();
      return this.#hide();
    }
    // After the form has changed, a pass would seem to answer the new question, so it is hidden. A counterexample
    // stays, because it is a real run whatever the form says.
    if (!search.isOpen && !search.found && question !== this.question()) return this.#hide();
    const hadFocus = root.contains(document.activeElement);
    render(progressView(this.app, search, basis), root);
    // If the focused button is gone, the focus moves to the start of the result.
    if (hadFocus && !root.contains(document.activeElement)) {
      const next = root.querySelector('[data-do="play"]') ?? root.querySelector("h2");
      if (next instanceof HTMLElement) next.focus({ preventScroll: true });
    }
    this.#announce(search);
  }

  /** @param {Search} search */
  #announce(search) {
    const isNew = search.state !== this.#announced.state;
    // The verdict stands first, where a growing result may have pushed it out of sight.
    if (isNew && !search.isOpen) this.root.querySelector("h2")?.scrollIntoView({ block: "nearest" });
    if (!isNew && performance.now() - this.#announced.atMs < ANNOUNCE_EVERY_MS) return;
    this.#announced = { state: search.state, atMs: performance.now() };
    this.status.textContent = statusWords(this.app, search);
  }

  #hide() {
    render(null, this.root);
    this.#announced.state = this.status.textContent = "";
  }
}
