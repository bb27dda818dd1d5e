// The user's changes to the present run. The last can be taken back.

import { fetchMore } from "../core/engine.js";
import { replayed } from "./slices.js";

/** @typedef {import("./run-page.js").RunPage} RunPage */
/** @typedef {import("../core/types.js").Action} Action */
/** @typedef {import("../core/types.js").Cursor} Cursor */
/** @typedef {{action: Action, branch: number, index: number}} UserAction an action, and the step after it */
/** @typedef {{branch: number, index: number, length?: number}} Origin the step before a change, and its branch's length if that grew */
/** @typedef {{userAction: UserAction | null, undo: Origin | (() => unknown), wasModified: boolean}} Entry */
/** @typedef {{entries: Entry[], restored: UserAction | null}} UndoState */

const ENTRIES_MAX = 200;

/**
 * The current branch and its ancestors, each with the index of its last step on the path to the current step.
 * @param {any} playground
 * @param {{branch: number, index: number, branches: number}} cursor
 * @returns {Map<number, number>}
 */
function ancestry(playground, { branch, index, branches }) {
  const reached = new Map([[branch, index]]);
  if (branches < 2) return reached;
  /** @type {{id: number, parent: number | null, at: number}[]} */
  const all = playground.branches();
  let [present, until] = [all.find(({ id }) => id === branch), index];
  while (present && present.parent !== null) {
    const { parent, at } = present;
    until = Math.min(until, at);
    reached.set(parent, until);
    present = all.find(({ id }) => id === parent);
  }
  return reached;
}

export class UndoStack {
  /** @type {Entry[]} */
  #entries = [];
  /** The last action in a saved run, which outdates earlier notes but cannot be taken back. @type {UserAction | null} */
  #restored = null;

  /** @param {RunPage} page */
  constructor(page) {
    this.page = page;
    page.on("open", ({ isSame }) => isSame || this.clear());
  }

  /** Empties the stack. @returns {() => void} brings its entries back */
  clear() {
    const { state } = this;
    this.setState({ entries: [], restored: null });
    return () => this.setState(state);
  }

  /** @returns {UndoState} */
  get state() {
    return { entries: this.#entries, restored: this.#restored };
  }

  /** @param {UndoState} state */
  setState({ entries, restored }) {
    [this.#entries, this.#restored] = [[...entries], restored];
  }

  get count() {
    return this.#entries.length;
  }

  /**
   * Records an action that was just applied.
   * @param {Action | null} action null for steps that the schedule picked
   * @param {Cursor} before
   * @param {boolean} wasModified
   */
  record(action, before, wasModified) {
    const { branch, index, length } = this.page.run.frame.cursor;
    // An action that was recorded anyway changes nothing.
    if (branch === before.branch && length === before.length) return;
    this.push(before, wasModified, action && { action, branch, index });
  }

  /**
   * @param {Entry["undo"]} undo a function outlasts a reload only if it comes from `textUndo`
   * @param {boolean} wasModified whether the run was the user's own before
   * @param {UserAction | null} [userAction]
   */
  push(undo, wasModified, userAction = null) {
    this.#entries = [...this.#entries, { userAction, undo, wasModified }].slice(-ENTRIES_MAX);
    this.page.emit("undo");
  }

  /** Takes back the last change. @returns {Promise<boolean>} whether there was one */
  async pop() {
    const { page } = this;
    page.run.editor?.finishTyping();
    const last = this.#entries.pop();
    if (!last) return false;
    await (typeof last.undo === "function" ? last.undo() : this.#rewind(last.undo));
    page.run.setOrigin({ isModified: last.wasModified });
    page.emit("undo");
    page.changed();
    return true;
  }

  /** Branch and index of the step after each of the user's actions, oldest first. */
  get steps() {
    const actions = this.#actions().filter(({ index }) => index < Infinity);
    return Uint32Array.from(actions.flatMap(({ branch, index }) => [branch, index]));
  }

  /** The user's last action before the present step. @returns {UserAction | null} */
  get last() {
    const { playground, frame } = this.page.run;
    const actions = [this.#restored ?? [], this.#actions()].flat();
    if (actions.length === 0) return null;
    const reached = ancestry(playground, frame.cursor);
    return actions.filter((one) => one.index <= (reached.get(one.branch) ?? -1)).at(-1) ?? null;
  }

  #actions() {
    return this.#entries.flatMap(({ userAction }) => userAction ?? []);
  }

  /**
   * Restores the user's last action from a saved run.
   * @param {UserAction | null | undefined} userAction
   */
  restore(userAction) {
    this.#restored = userAction ? { ...userAction, branch: 0 } : null;
    this.page.changed();
  }

  /**
   * Goes back to a step, with what was recorded after it at that time.
   * @param {Origin} origin
   */
  async #rewind({ branch, index, length = Infinity }) {
    const { run, playback, engine, lesson } = this.page;
    if (index < length) {
      playback.seek(branch, index);
      return;
    }
    playback.pause();
    run.playground.seek(branch, index);
    // A lesson ends when its run is replaced.
    if (run.frame.cursor.branches === 1 && !lesson.id) {
      try {
        await fetchMore();
        // The note that links add at a user's first action must not become part of the run.
        run.playground.setInterventions([]);
        const former = run.playground;
        const begin = () => engine.Playground.beginLink(former.link(false));
        const { playground, cut } = await replayed(this.page, begin, () => run.playground !== former);
        playground.translator = former.translator;
        if (cut === null && run.playground === former) return run.resume(playground);
        playground.free();
        if (run.playground !== former) return;
      } catch {
        // If the run does not fit in a link, or its replay is stopped, it is treated like a run with several branches.
      }
    }
    // Nothing was recorded after that step: the run continues from there on a new branch.
    this.page.guard(run.playground.endHere);
    playback.jump();
  }
}
