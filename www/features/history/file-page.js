// Shows a recorded history on the whole page below the header. The open run stays loaded behind it.

import { h } from "../../lib/dom.js";
import { oncePerFrame } from "../../lib/throttle.js";
import { render } from "../../ui/html.js";
import { viewHistory } from "../../ui/view-history.js";
import { FileCheck } from "./file-check.js";
import { FileView } from "./file-view.js";

export class FilePage {
  #behind = /** @type {HTMLElement} */ (document.getElementById("main"));
  #root = h("main", { id: "history", hidden: true });
  /** @type {FileView | null} */
  #view = null;
  #leaveEntry = () => {};
  #showSoon = oncePerFrame(() => this.#view?.show());

  /** @param {import("../../run/app.js").App} app */
  constructor(app) {
    this.app = app;
    this.#behind.after(this.#root);
    // Opening any run closes the history's page. This listens for `closing`, because the first run may only now be
    // opening.
    app.on("closing", () => this.close());
    app.on("panel-request", ({ id }) => id && this.close());
    document.getElementById("header")?.addEventListener("click", () => app.run.playground || this.close());
    app.on("play", () => this.#view && app.playback.playing && app.playback.pause());
    app.on("language", this.#showSoon);
  }

  /** @param {string} name @param {string | null} text null if the file is too large @param {import("../../i18n/phrase.js").Phrase[]} omitted */
  open(name, text, omitted) {
    const { app } = this;
    const close = () => this.close();
    if (this.#view) this.#view.check.checker.close();
    else this.#leaveEntry = viewHistory(app).enter("history", close);
    app.playback.pause();
    this.#view = new FileView(this.#root, app, new FileCheck(name, text, omitted, this.#showSoon), close);
    this.#behind.inert = true;
    this.#root.hidden = false;
    this.#view.show();
    this.#root.scrollTop = 0;
    this.#root.querySelector("h2")?.focus({ preventScroll: true });
  }

  close() {
    if (!this.#view) return;
    const hadFocus = this.#root.contains(document.activeElement);
    this.#view.check.checker.close();
    this.#leaveEntry();
    this.#view = null;
    render(null, this.#root);
    this.#root.hidden = true;
    this.#behind.inert = false;
    if (hadFocus) document.getElementById("bar")?.focus({ preventScroll: true });
  }
}
