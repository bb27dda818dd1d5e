// The playground's main page, as features see it: a run with its playback, undo stack and lesson, and beside these
// panels and saved runs.

import { Panels } from "./panels.js";
import { RunPage } from "./run-page.js";
import { SavedRuns } from "./saved-runs.js";

export class App extends RunPage {
  /** @type {Panels} */
  panels = new Panels(this);
  /** @type {SavedRuns} */
  savedRuns = new SavedRuns(this);

  /** @param {import("../core/errors.js").Engine} engine @param {RunPage["requestModule"]} [requestModule] */
  constructor(engine, requestModule) {
    super(engine);
    this.requestModule = requestModule;
  }
}
