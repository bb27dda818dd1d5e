// The basis of a result: the source, setup and start that it is about. A panel keeps it with each result, and shows
// the result only while it matches the open run.

// @ts-expect-error: only the page uses this export, so the package does not declare it.
import { tableAnswer } from "../../pkg/consensus_playground.js";
import { callCore } from "../core/engine.js";
import { fieldsOf } from "../core/fields.js";

/** @import { App } from "./app.js" */

/**
 * A cache of the results of `startOf`. It is keyed by frame, because a step may switch a rule on or off.
 * @type {WeakMap<object, string>}
 */
const starts = new WeakMap();
/**
 * A cache of the results of `cellRequest`, keyed by playground.
 * @type {WeakMap<object, string | undefined>}
 */
const cells = new WeakMap();

/** The core's text of the run's start, with its source and the present rules. @param {App} app */
function startOf({ run: { frame, playground } }) {
  const text = starts.get(frame) ?? playground.searchStart();
  starts.set(frame, text);
  return text;
}

/**
 * The search budget and options of the table cell whose run is open. Throws if a module of the core that it needs has
 * not been fetched.
 * @param {App} app
 */
export function cellRequest({ run: { frame, playground } }) {
  if (frame.figure.isCell && !cells.has(playground))
    cells.set(playground, callCore(() => tableAnswer(fieldsOf({ request: "cell" }), playground.text())) ?? undefined);
  return cells.get(playground);
}

export class Basis {
  #app;
  #start;
  /** For a result from a later step, the branch that has this step. */
  #branch;
  /**
   * The start texts of the run that the search found: with the rules as they are before, and after, the steps from
   * which the search began.
   * @type {string[]}
   */
  #found = [];
  #isOpening = false;

  /** @param {App} app @param {boolean} [isFromHere] true if the result is about the steps so far too */
  constructor(app, isFromHere = false) {
    const { playground, frame } = app.run;
    this.#app = app;
    this.#start = startOf(app);
    this.#branch = isFromHere ? { playground, id: frame.cursor.branch } : null;
  }

  get matches() {
    const { run, savedRuns } = this.#app;
    if (savedRuns.hasDraft) return false;
    const [start, branch] = [startOf(this.#app), this.#branch];
    if (this.#isOpening || this.#found.includes(start)) return true;
    const isOnBranch = !branch || (branch.playground === run.playground && branch.id === run.frame.cursor.branch);
    return start === this.#start && isOnBranch;
  }

  /**
   * Opens the run that the result has found. Its setup may differ, as by a rule that the search has switched off.
   * @param {string} text
   * @param {{index?: number, isModified?: boolean}} [options] the search began after `index` steps
   */
  async openFound(text, { index = 0, isModified = true } = {}) {
    const app = this.#app;
    this.#isOpening = true;
    try {
      if (!(await app.run.openText(text, { isModified }))) return false;
      const first = startOf(app);
      if (index > 0) app.playback.seek(0, index);
      this.#found = [first, startOf(app)];
      return true;
    } finally {
      this.#isOpening = false;
    }
  }
}
