// The run that is shown, with another text for its protocol. It is always made from the run as it was before the text
// was touched: a word that is half written may make most of it impossible, and the next letter brings it back.

import { MESSAGE, ROW } from "../../core/action-rows.js";
import { callCore, callCoreAsync, fetchMore, fetchProtocol } from "../../core/engine.js";
import { keepDraft } from "./drafts.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").Playground} Playground */

/** After this pause the rest of the page learns of the change, which is too slow for each keystroke. */
const REST_MS = 600;

export class Rewriting {
  /** The run before its text was touched, which nobody sees. @type {Playground | null} */
  #before = null;
  /** The run that came of it, and its moments when it was made. */
  #made = { playground: /** @type {Playground | null} */ (null), moments: "", index: 0 };
  /** The moment that was looked at, which a shorter run may not have. */
  #index = 0;
  /** The change of the text; it stands where the run diverges. */
  #userAction = { action: { type: "text" }, branch: 0, index: Infinity };
  #rest = 0;

  /** @param {App} app */
  constructor(app) {
    this.app = app;
  }

  /** Fetches all that a change needs, so that it comes at once. */
  async prepare() {
    const { app } = this;
    await Promise.all([fetchMore(), fetchProtocol(app.run.about.protocol)]);
    // Put into the core, too, where nobody waits for it.
    await callCoreAsync(() => app.run.playground.program());
  }

  /**
   * Shows the present run with that text, at the moment that is shown.
   * @param {string} text
   * @returns {string} where it diverges, in words; empty where it does not
   */
  rewrite(text) {
    const { app } = this;
    const { cursor } = app.run.frame;
    const isSame = app.run.playground === this.#made.playground && momentsOf(cursor) === this.#made.moments;
    if (!isSame) this.#begin();
    if (!isSame || cursor.index !== this.#made.index) this.#index = cursor.index;
    const before = /** @type {Playground} */ (this.#before);
    before.seek(0, this.#index);
    /** @type {Playground} */
    const playground = callCore(() => before.rewritten(text));
    playground.translator = app.run.playground.translator;
    this.#show(playground);
    const shown = app.run.frame.cursor;
    this.#made = { playground, moments: momentsOf(shown), index: shown.index };
    const divergence = playground.divergence() ?? "";
    this.#userAction.index = divergence ? turnOf(before, playground) + 1 : Infinity;
    clearTimeout(this.#rest);
    this.#rest = window.setTimeout(() => {
      if (app.run.playground !== playground) return;
      app.emit("undo");
      app.run.markModified();
      app.changed();
    }, REST_MS);
    return divergence;
  }

  /** Keeps the present run, which the next texts are tried on, and which is come back to. */
  #begin() {
    const { app } = this;
    const { playground, scenarioId, isModified } = app.run;
    this.close();
    this.#before = callCore(() => app.engine.Playground.fromText(playground.text()));
    // It stays as it is, with all its branches, for whoever takes the change back.
    app.run.retain();
    const { last } = app.undo;
    const back = app.undo.clear();
    app.undo.restore(last);
    this.#userAction = { ...this.#userAction, index: Infinity };
    app.undo.push(
      () => {
        // The typed text is taken back with it.
        keepDraft(app.savedRuns.name, null);
        app.run.resume(playground);
        app.run.setOrigin({ scenarioId });
        back();
      },
      isModified,
      this.#userAction,
    );
  }

  /** @param {Playground} playground */
  #show(playground) {
    const { app } = this;
    const { selection } = app.run;
    app.run.setOrigin({ scenarioId: null });
    app.run.markModified();
    // Its link is made, and put into the address, after it has been drawn.
    app.run.resume(playground, false);
    // The first change is saved at once.
    app.run.markModified(!app.savedRuns.name);
    app.run.reselect(selection);
  }

  close() {
    clearTimeout(this.#rest);
    this.#before?.free();
    this.#before = null;
  }
}

/**
 * The number of actions that two runs have in common.
 * @param {Playground} one
 * @param {Playground} other
 */
function turnOf(one, other) {
  const [before, after] = [one, other].map((run) => run.diagram(0, 0, run.cursor().length));
  let at = 0;
  // The columns before a message's id say what an action is.
  while (at < before.length && (at % ROW >= MESSAGE || before[at] === after[at])) at++;
  return Math.floor(at / ROW);
}

/** @param {import("../../core/types.js").Cursor} cursor */
function momentsOf({ branch, branches, length }) {
  return `${branch} ${branches} ${length}`;
}
