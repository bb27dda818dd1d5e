// Replays the open run with edited source code for its protocol. Each replay starts from the run as it was before the
// first edit: a half-typed word may make most of the run impossible, and the next letter must bring it back.

import { MESSAGE, ROW } from "../../core/action-rows.js";
import { callCoreAsync, fetchMore, fetchPart, fetchProtocol } from "../../core/engine.js";
import { inSlices } from "../../run/slices.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").Playground} Playground */

/**
 * The pause in milliseconds after which the rest of the page is notified of an edit. Notifying it on each keystroke
 * would be too slow.
 */
const REST_MS = 600;

export class Rewriting {
  /**
   * The run as it was before its source was edited. It is kept but not shown.
   * @type {Playground | null}
   */
  #before = null;
  /**
   * The run that the last replay produced, with its branch, length and cursor at that time, to detect whether it has
   * changed since.
   */
  #made = { playground: /** @type {Playground | null} */ (null), moments: "", index: 0 };
  /** The step that the user was viewing, which a shorter replay may not reach. */
  #index = 0;
  /** The undo entry for the edit of the source. Its index is the step at which the replay diverges. */
  #userAction = { action: { type: "text" }, branch: 0, index: Infinity };
  #rest = 0;
  /** Counts replays: only the last one is shown. */
  #ticket = 0;
  /**
   * Whether the run counted as modified by the user before the first keystroke; null until that keystroke.
   * @type {boolean | null}
   */
  #wasModified = null;
  /** True while the open run is being replaced by its replay with the edited source. */
  isShowing = false;

  /** @param {App} app */
  constructor(app) {
    this.app = app;
    app.on("act", () => (this.#wasModified = null));
  }

  /** Loads all code that a replay needs, so that the first edit takes effect without delay. */
  async prepare() {
    const { app } = this;
    // Typed source code may declare symmetric nodes.
    await Promise.all([fetchMore(), fetchProtocol(app.run.about.protocol), app.run.hasSource && fetchPart("symmetry")]);
    // This call also installs the fetched code in the core, at a time when the user is not waiting for it.
    await callCoreAsync(() => app.run.playground.program());
  }

  /**
   * Saves typed source code as a draft, which marks the run as modified by the user.
   * @param {string} text
   */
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
   * Replays the open run with the given source code, and shows it at the same step.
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

  /** Keeps the current run as the base on which later edits are replayed, and to which Undo returns. */
  #begin() {
    const { app } = this;
    const { scenarioId, isModified } = app.run;
    // Keep the run unchanged, with all its branches, in case the user undoes the edit.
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
    // The run's link is built, and written to the address bar, only after the run has been drawn.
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
  // Compare only the columns before the message id, which are the ones that identify an action.
  while (at < before.length && (at % ROW >= MESSAGE || before[at] === after[at])) at++;
  return Math.floor(at / ROW);
}

/** @param {import("../../core/types.js").Cursor} cursor */
function momentsOf({ branch, branches, length }) {
  return `${branch} ${branches} ${length}`;
}
