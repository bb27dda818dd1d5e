// The run that is shown, with another text for its protocol. It is always made from the run as it was before the text
// was touched: a word that is half written may make most of it impossible, and the next letter brings it back.

import { MESSAGE, ROW } from "../../core/action-rows.js";
import { callCoreAsync, fetchMore, fetchPart, fetchProtocol } from "../../core/engine.js";
import { inSlices } from "../../run/slices.js";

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
  /** Counts replays: only the last one is shown. */
  #ticket = 0;
  /** Whether the run was the user's own before the first keystroke; null before that. @type {boolean | null} */
  #wasModified = null;
  /** True while the run is replaced by one with another text. */
  isShowing = false;

  /** @param {App} app */
  constructor(app) {
    this.app = app;
    app.on("act", () => (this.#wasModified = null));
  }

  /** Fetches all that a change needs, so that it comes at once. */
  async prepare() {
    const { app } = this;
    // Typed source code may declare symmetric nodes.
    await Promise.all([fetchMore(), fetchProtocol(app.run.about.protocol), app.run.hasSource && fetchPart("symmetry")]);
    // Put into the core, too, where nobody waits for it.
    await callCoreAsync(() => app.run.playground.program());
  }

  /** Saves a typed text, which makes the run the user's own. @param {string} text */
  keep(text) {
    this.#wasModified ??= this.app.run.isModified;
    this.app.savedRuns.setDraft("protocol", text);
  }

  /** Abandons a replay that is under way. */
  cancel() {
    this.#ticket++;
  }

  /** Forgets the run that was open. */
  reset() {
    this.cancel();
    this.#wasModified = null;
  }

  /**
   * Shows the present run with that text, at the moment that is shown.
   * @param {string} text
   * @returns {Promise<string | null>} where it diverges, in words; empty where it does not; null if the replay was
   *   stopped or abandoned, and the run stays
   */
  async rewrite(text) {
    const { app } = this;
    const ticket = ++this.#ticket;
    const present = app.run.playground;
    const { cursor } = app.run.frame;
    const isSame = present === this.#made.playground && momentsOf(cursor) === this.#made.moments;
    const before = (isSame && this.#before) || present;
    const isObsolete = () => ticket !== this.#ticket || app.run.playground !== present;
    const playground = before.beginRewriting(text);
    if (!(await inSlices(app, () => playground.rewrite(before), isObsolete)) || isObsolete()) {
      playground.free();
      return null;
    }
    if (!isSame) this.#begin();
    if (!isSame || cursor.index !== this.#made.index) this.#index = cursor.index;
    playground.seek(0, this.#index);
    playground.translator = present.translator;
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
    const { scenarioId, isModified } = app.run;
    // It stays as it is, with all its branches, for whoever takes the change back.
    const playground = (this.#before = app.run.retain());
    const { last } = app.undo;
    const back = app.undo.clear();
    app.undo.restore(last);
    this.#userAction = { ...this.#userAction, index: Infinity };
    app.undo.push(
      () => {
        // There is no redo, so the typed text stays among the saved runs.
        app.savedRuns.setAside();
        app.run.resume(playground);
        app.run.setOrigin({ scenarioId });
        back();
      },
      this.#wasModified ?? isModified,
      this.#userAction,
    );
    this.#wasModified = true;
  }

  /** @param {Playground} playground */
  #show(playground) {
    const { app } = this;
    const { selection } = app.run;
    app.run.setOrigin({ scenarioId: null });
    app.run.markModified();
    // Its link is made, and put into the address, after it has been drawn.
    this.isShowing = true;
    try {
      app.run.resume(playground, false);
    } finally {
      this.isShowing = false;
    }
    // The first change is saved at once.
    app.run.markModified(!app.savedRuns.name);
    app.run.reselect(selection);
  }
}

/**
 * The number of actions that two runs have in common.
 * @param {Playground} one
 * @param {Playground} other
 */
function turnOf(one, other) {
  const [before, after] = [one, other].map((run) => run.diagram(run.cursor().branch, 0, run.cursor().length));
  let at = 0;
  // The columns before a message's id say what an action is.
  while (at < before.length && (at % ROW >= MESSAGE || before[at] === after[at])) at++;
  return Math.floor(at / ROW);
}

/** @param {import("../../core/types.js").Cursor} cursor */
function momentsOf({ branch, branches, length }) {
  return `${branch} ${branches} ${length}`;
}
