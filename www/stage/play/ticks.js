// Which goals the user has reached, in this run or an earlier one. Ticks are stored with the course's progress.

import { done, keepDone } from "../../run/course-progress.js";

/**
 * @typedef {import("../../../crates/web/types/play.js").GoalView} Goal
 * @typedef {"open" | "shown" | "earned" | "earlier"} GoalState a goal is "shown" if the run reaches it without the user
 * @typedef {Goal & {state: GoalState, isNew: boolean}} TickedGoal `isNew` in the update that earns the tick
 */

export class Ticks {
  #stored = done();
  /**
   * The storage keys of the goals that the user has reached in this run.
   * @type {Set<string>}
   */
  #earned = new Set();
  /** The earliest step at which the user has acted in this run. */
  #actedAt = Infinity;
  /** The ids of the goals that the run has reached, and those of the run before it. @type {{now: string[], before: string[]}} */
  #reached = { now: [], before: [] };
  /** True if this run is the former one with a setting that the user has changed. */
  #hasNewSetting = false;

  /** @param {import("../../run/run-page.js").RunPage} app */
  constructor(app) {
    this.app = app;
    app.on("act", ({ index }) => (this.#actedAt = Math.min(this.#actedAt, index)));
    app.on("closing", () => (this.#reached.before = this.#reached.now));
    app.on("line", (field) => (this.#hasNewSetting = field !== ""));
    app.on("open", ({ isSame }) => {
      if (isSame) return;
      // Without storage, ticks last as long as the page.
      this.#stored = new Set([...this.#stored, ...this.#earned, ...done()]);
      this.#earned.clear();
      this.#actedAt = Infinity;
      this.#hasNewSetting = false;
    });
  }

  /**
   * Records the goals that the user has newly reached at the current step, and returns all goals with their ticks.
   * @param {Goal[]} goals @param {boolean} canEarn @returns {TickedGoal[]}
   */
  update(goals, canEarn) {
    this.#reached.now = goals.filter(({ reachedAt }) => reachedAt !== null).map(({ id }) => id);
    return goals.map((goal) => {
      // Authors choose ids freely, so the title is part of the key. No lesson's id has a space.
      const key = `goal ${this.app.run.about.protocol} ${goal.id} ${goal.title.en || goal.title.zh}`;
      const isNew = canEarn && !this.#earned.has(key) && this.#followsAction(goal);
      if (isNew) {
        this.#earned.add(key);
        keepDone(key);
      }
      return { ...goal, isNew, state: this.#stateOf(key, goal) };
    });
  }

  /** @param {Goal} goal */
  #followsAction({ id, reachedAt: step }) {
    if (step === null) return false;
    if (this.#hasNewSetting && !this.#reached.before.includes(id)) return true;
    const { last } = this.app.undo;
    // A restored run has a last action, but has sent no `act` event.
    return last !== null && (step > this.#actedAt || step >= last.index);
  }

  /** @param {string} key @param {Goal} goal @returns {GoalState} */
  #stateOf(key, { reachedAt }) {
    if (this.#earned.has(key)) return "earned";
    if (this.#stored.has(key)) return "earlier";
    return reachedAt === null ? "open" : "shown";
  }
}
