// A person's actions in the present run: it is told in the place of a narration that no longer holds, and the
// last of it can be taken back.

import { fetchMore } from "../core/engine.js";

/** @typedef {import("./app.js").App} App */
/** @typedef {import("../core/types.js").Action} Action */
/** @typedef {import("../core/types.js").Cursor} Cursor */
/** @typedef {{action: Action, branch: number, index: number}} Deed an action, and the moment after it */
/** @typedef {{deed: Deed | null, undo: () => unknown, wasOwn: boolean}} Done */

const DONE_MAX = 200;

/**
 * Up to where the way to a moment goes along each branch.
 * @param {any} playground
 * @param {{branch: number, index: number, branches: number}} moment
 * @returns {Map<number, number>}
 */
export function reachedAlong(playground, { branch, index, branches }) {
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

export class Deeds {
  /** @type {Done[]} */
  #done = [];
  /** The last deed of a run that was opened again. @type {Deed | null} */
  #former = null;

  /** @param {App} app */
  constructor(app) {
    this.app = app;
    app.on("open", (isSame) => {
      if (!isSame) this.take();
    });
  }

  /** Leaves nothing to be taken back, until what is returned is called. */
  take() {
    const present = [this.#done, this.#former];
    [this.#done, this.#former] = [[], null];
    return () => ([this.#done, this.#former] = /** @type {[Done[], Deed | null]} */ (present));
  }

  get count() {
    return this.#done.length;
  }

  /**
   * Notes an action that has been done.
   * @param {Action} action
   * @param {Cursor} before
   * @param {boolean} wasOwn
   */
  note(action, before, wasOwn) {
    const { branch, index, length } = this.app.frame.cursor;
    // An action that was recorded anyway changes nothing.
    if (branch === before.branch && length === before.length) return;
    this.keep(() => this.#back(before), wasOwn, { action, branch, index });
  }

  /**
   * Keeps a way back.
   * @param {() => unknown} undo
   * @param {boolean} wasOwn whether the run was the person's own before
   * @param {Deed | null} [deed]
   */
  keep(undo, wasOwn, deed = null) {
    this.#done = [...this.#done, { deed, undo, wasOwn }].slice(-DONE_MAX);
    this.app.emit("deed");
  }

  /** Takes back the last thing done. @returns {Promise<boolean>} whether there was any */
  async undo() {
    const last = this.#done.pop();
    if (!last) return false;
    await last.undo();
    this.app.ownWork = last.wasOwn;
    this.app.emit("deed");
    this.app.changed();
    return true;
  }

  /** The first deed on the present branch. @returns {Deed | null} */
  get first() {
    const { cursor } = this.app.frame;
    const reached = reachedAlong(this.app.playground, { ...cursor, index: cursor.length });
    const deeds = this.#done.flatMap(({ deed }) => deed ?? []);
    return deeds.find(({ branch, index }) => index <= (reached.get(branch) ?? -1)) ?? null;
  }

  /** The last deed on the way to the present moment. @returns {Deed | null} */
  get last() {
    const deeds = this.#done.flatMap(({ deed }) => deed ?? []);
    if (this.#former) deeds.unshift(this.#former);
    if (deeds.length === 0) return null;
    const reached = reachedAlong(this.app.playground, this.app.frame.cursor);
    return deeds.reverse().find(({ branch, index }) => index <= (reached.get(branch) ?? -1)) ?? null;
  }

  /** Takes up what was kept with a run. @param {Deed | null | undefined} deed */
  restore(deed) {
    this.#former = deed ? { ...deed, branch: 0 } : null;
    this.app.changed();
  }

  /**
   * Back to a moment, with what was recorded after it then.
   * @param {Cursor} before
   */
  async #back({ branch, index, length }) {
    const { app } = this;
    if (index < length) {
      app.seek(branch, index);
      return;
    }
    app.pause();
    app.playground.seek(branch, index);
    if (app.frame.cursor.branches === 1) {
      try {
        await fetchMore();
        const { speaker } = app.playground;
        /** @type {import("../core/types.js").Playground} */
        const playground = app.engine.Playground.fromLink(app.playground.link(false));
        playground.speaker = speaker;
        app.goOnWith(playground);
        return;
      } catch {
        // A run beyond what a link holds is left as one with several branches is.
      }
    }
    // Nothing was recorded after it: the run goes on from there on a way of its own.
    app.playground.act({ type: "wait", ms: 1 });
    app.refresh("jump");
    app.loop.reset();
  }
}

/** The words for a deed that say more than that something was changed. */
const TOLD = new Set([
  ...["crash", "restart", "pause", "resume", "lose-disk", "hold-disk", "sync-disk", "fire"],
  ...["drop", "duplicate", "delay", "deliver", "cut", "partition", "heal", "heal-all"],
  ...["invoke", "retry", "give-up"],
]);

/**
 * The action, in words for everybody.
 * @param {App} app
 * @param {Action} action
 */
export function deedWords(app, action) {
  const { nodes, clients } = app.frame;
  const named = (/** @type {number[] | undefined} */ list) =>
    (list ?? []).map((node) => nodes[node]?.name ?? "").join(app.t("page.and"));
  if (action.type === "rule") {
    const rule = app.sheet.rules.find(({ id }) => id === action.rule)?.text ?? "";
    return app.t(action.on ? "deed.ruleOn" : "deed.ruleOff", { rule });
  }
  return app.t(TOLD.has(action.type) ? `deed.${action.type}` : "deed.other", {
    node: nodes[action.node]?.name ?? "",
    client: clients[action.client]?.name ?? "",
    from: named(action.from ?? action.side),
    to: named(action.to),
  });
}
