// The playground's main page, as features see it: a run with its playback, undo stack and lesson, and beside these
// panels and saved runs.

import { Panels } from "./panels.js";
import { RunPage } from "./run-page.js";
import { SavedRuns } from "./saved-runs.js";

/**
 * A run as its address names it; `work` is its name among the saved runs.
 * @typedef {Pick<import("./run.js").Run, "frame" | "about" | "scenarioId" | "isModified" | "recoveryLink">
 *   & {work: string}} AddressedRun
 */

export class App extends RunPage {
  /**
   * The analysis that is shown in place of the stage. While its reduced run is open, the address names the
   * `original`, from which both can be had again; `isSwitching` while one replaces the other.
   * @type {{property: string, original: AddressedRun | null, isSwitching: boolean} | null}
   */
  why = null;
  /** @type {Panels} */
  panels = new Panels(this);
  /** @type {SavedRuns} */
  savedRuns = new SavedRuns(this);
}
