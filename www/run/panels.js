// Which panel is open beside the stage. Features ask for each other's panels here, and import nothing of each other.

/**
 * @typedef {object} PanelRequest what a panel is asked to do as it opens
 * @property {string} [without] explore: the rule to switch off; empty for none
 * @property {string} [rule] rules: the rule to show
 * @property {boolean} [start] explore: begin the search at once
 * @property {"handler" | "invariant"} [at] code: what to show on the step of a violation
 * @property {boolean} [focus] protocol, code: take the focus
 * @property {number} [line] protocol: the line to show
 * @property {import("../core/search/search.js").Search} [search] protocol: mark what this search has reached
 */

/** @import { DiagramOverlay } from "../drawing/layouts/diagram/types.js" */
/**
 * A run as its address names it; `work` is its name among the saved runs.
 * @typedef {Pick<import("./run.js").Run, "frame" | "about" | "scenarioId" | "isModified" | "recoveryLink">
 *   & {work: string}} AddressedRun
 */
/**
 * The state of the analysis of a violation. While its reduced run is open, the URL names the `original` run, from which
 * both can be rebuilt. `isSwitching` is true while one of the two replaces the other.
 * @typedef {{property: string, original: AddressedRun | null, isSwitching: boolean}} ShownAnalysis
 */

export class Panels {
  /** The id of the open panel; empty if none is. */
  current = "";
  /** What the open panel draws on the space-time diagram. @type {DiagramOverlay | null} */
  overlay = null;
  /**
   * The analysis of a violation that is shown in place of the stage; null if there is none.
   * @type {ShownAnalysis | null}
   */
  why = null;

  /** @param {import("./run-page.js").RunPage} page */
  constructor(page) {
    this.page = page;
  }

  /** Asks for a panel, which may have to be fetched first. @param {string} id empty to close @param {PanelRequest} [request] */
  show(id, request) {
    this.page.emit("panel-request", { id, request });
  }

  /** Opens a panel, or closes it if it is open. @param {string} id */
  toggle(id) {
    this.show(this.current === id ? "" : id);
  }

  /** @param {DiagramOverlay | null} overlay */
  setOverlay(overlay) {
    this.overlay = overlay;
    this.page.changed();
  }

  /** @param {ShownAnalysis | null} why */
  setWhy(why) {
    this.why = why;
  }

  /**
   * Records which panel is now open. It is called by the code that displays the panels.
   * @param {string} id
   */
  markShown(id) {
    this.current = id;
    this.page.emit("panel", id);
  }
}
