// Which panel is open beside the stage. Features ask for each other's panels here, and import nothing of each other.

/**
 * @typedef {object} PanelRequest what a panel is asked to do as it opens
 * @property {string} [without] explore: the rule to switch off; empty for none
 * @property {boolean} [start] explore: begin the search at once
 * @property {"handler" | "invariant"} [at] code: what to show on the step of a violation
 * @property {boolean} [focus] protocol, code: take the focus
 * @property {number} [line] protocol: the line to show
 * @property {import("../core/search/search.js").Search} [search] protocol: mark what this search has reached
 */

/** @typedef {{draw(diagram: any): void, tell(operation: number): string}} DiagramOverlay */

export class Panels {
  /** The id of the open panel; empty if none is. */
  current = "";
  /** What the open panel draws on the space-time diagram. @type {DiagramOverlay | null} */
  overlay = null;

  /** @param {import("./run-page.js").RunPage} page */
  constructor(page) {
    this.page = page;
  }

  /** Asks for a panel, which may have to be fetched first. @param {string} id empty to close @param {PanelRequest} [request] */
  show(id, request) {
    this.page.emit("panel-request", { id, request });
  }

  /** @param {DiagramOverlay | null} overlay */
  setOverlay(overlay) {
    this.overlay = overlay;
    this.page.changed();
  }

  /** Called by whoever shows the panels. @param {string} id */
  markShown(id) {
    this.current = id;
    this.page.emit("panel", id);
  }
}
