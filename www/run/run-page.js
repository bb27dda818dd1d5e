// A page with one run in which the user acts: the playground, or an embedded run. Each part owns its state, and the
// others change it only through its methods.

import { Caption } from "./caption.js";
import { Lesson } from "./lesson.js";
import { Page } from "./page.js";
import { Run } from "./run.js";
import { RunPlayback } from "./run-playback.js";
import { UndoStack } from "./undo.js";

/**
 * @typedef {object} RunEvents
 * @property {void} closing the run is about to be replaced
 * @property {import("../core/types.js").Cursor} act the user has acted; the cursor before that
 * @property {void} undo the undo stack changed
 * @property {void} pace the scheduling mode changed
 * @property {File | FileSystemDirectoryEntry} file the user has dropped or chosen it
 * @property {void} title
 * @property {{property: string}} why the user asks why a property is violated; empty for the first violation
 * @property {void} headline
 * @property {void} dismiss the user has closed the card of a violation, or the closing card that stood for it
 * @property {string} line a setup line was changed; empty if a change was taken back
 * @property {void} saved the run has a new recovery point, and a name if it is the user's own
 * @property {void} address it was written by the history of views
 * @property {void} gallery Forward has led to the gallery
 * @property {void} restored a saved run was opened
 * @property {{id: string, request?: import("./panels.js").PanelRequest}} panel-request
 * @property {string} panel the id of the panel that is now open
 */

/** @extends {Page<RunEvents>} */
export class RunPage extends Page {
  /** @type {Run} */
  run = new Run(this);
  /** @type {RunPlayback} */
  playback = new RunPlayback(this);
  /** @type {UndoStack} */
  undo = new UndoStack(this);
  lesson = new Lesson();
  /** @type {Caption} */
  caption = new Caption(this);
  /** Null where there is no room for panels. @type {import("./panels.js").Panels | null} */
  panels = null;

  /** @param {import("../core/errors.js").Engine} engine */
  constructor(engine) {
    super();
    this.engine = engine;
    this.on("undo", () => this.run.playground && this.run.setInterventions(this.undo.steps));
  }

  get isWaiting() {
    return this.isEmpty || this.run.isOpening;
  }

  runs() {
    return this.run.playground ? [this.run] : [];
  }
}
