// The playground's main page, as features see it: a run with its playback, undo stack and lesson, and beside these
// panels and saved runs.

import { Panels } from "./panels.js";
import { RunPage } from "./run-page.js";
import { SavedRuns } from "./saved-runs.js";

/** @typedef {Pick<History, "pushState" | "replaceState"> & {takes(event: Event): boolean}} Views */

export class App extends RunPage {
  /** @type {Panels} */
  panels = new Panels(this);
  /** @type {SavedRuns} */
  savedRuns = new SavedRuns(this);
  /**
   * Manages the browser's history entries. Undefined until the first full-screen view opens.
   * @type {Views | undefined}
   */
  views;
  /** The name of the answer from which the user last came to a run; empty without one. */
  askedAnswer = "";

  /**
   * @param {import("../core/errors.js").Engine} engine
   * @param {RunPage["requestModule"]} [requestModule]
   * @param {RunPage["openSql"]} [openSql]
   */
  constructor(engine, requestModule, openSql) {
    super(engine);
    this.requestModule = requestModule;
    this.openSql = openSql;
  }

  /** @param {string} name */
  setAskedAnswer(name) {
    this.askedAnswer = name;
  }

  /** @param {Views} views */
  setViews(views) {
    this.views = views;
  }
}
