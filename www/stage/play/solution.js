// “Show me”: plays a goal's solution in place of the user's run, and brings that run back afterwards.

import { callCoreAsync } from "../../core/engine.js";
import { h } from "../../lib/dom.js";
import { setAside } from "../../run/set-aside.js";
import { setText } from "./text.js";

/** @import { Goal } from "./ticks.js" */

export class Solution {
  #label = h("span", { role: "status" });
  #back = h("button", { type: "button", class: "play-back", onclick: () => this.#leave() });
  element = h("div", { class: "play-solution", hidden: true }, this.#label, this.#back);
  /** The user's run while a solution is open. @type {ReturnType<typeof setAside> | null} */
  #own = null;
  /**
   * The goal whose solution is being shown, and in `end` the step that reaches it; null if none is shown.
   * @type {{goal: Goal, end: number} | null}
   */
  #shown = null;
  #isOpening = false;

  /** @param {import("../../run/run-page.js").RunPage} app @param {() => void} onLeave */
  constructor(app, onLeave) {
    this.app = app;
    this.onLeave = onLeave;
    app.on("closing", () => this.#isOpening && (this.#own ??= setAside(app)));
    app.on("open", ({ isSame, isPreview }) => {
      // The Why view opens a reduced form of the solution, whose steps are numbered differently.
      if (this.#shown && app.panels?.why?.isSwitching) this.#shown.end = 0;
      else if (!isSame && !isPreview) this.#discard();
    });
    // A run that was set aside does not survive a panic of the core. The main page has saved that run.
    app.on("failure", () => this.#discard());
    app.on("refresh", ({ kind, former }) => kind === "play" && former && this.#stopAtGoal(former.cursor.index));
    app.on("change", () => this.#update());
  }

  get isOpen() {
    return this.#own !== null;
  }

  get goalId() {
    return this.#shown?.goal.id;
  }

  /** @param {Goal} goal */
  async show(goal) {
    const { run, playback } = this.app;
    playback.pause();
    this.#isOpening = true;
    try {
      const text = await callCoreAsync(() => run.playground.solution(goal.id));
      if (!(await run.openText(text, { isModified: false, plays: false, isPreview: true }))) return this.#discard();
      this.#shown = { goal, end: run.frame.cursor.length };
      this.#update();
      this.app.changed();
      this.#back.focus({ preventScroll: true });
      playback.play();
    } catch (error) {
      this.app.reportError(error);
    } finally {
      this.#isOpening = false;
    }
  }

  /** @param {number} formerIndex */
  #stopAtGoal(formerIndex) {
    const { run, playback } = this.app;
    const { branch, index } = run.frame.cursor;
    const end = this.#shown?.end ?? Infinity;
    if (branch !== 0 || formerIndex >= end || index < end) return;
    // One animation frame may play several steps.
    if (index > end) playback.seek(branch, end);
    else playback.pause();
  }

  #update() {
    const { app } = this;
    this.element.hidden = !this.#shown;
    if (!this.#shown) return;
    const { branch, index } = app.run.frame.cursor;
    const onSolution = index >= this.#shown.end ? "play.solved" : "play.solving";
    const key = branch === 0 ? onSolution : "play.changed";
    setText(this.#label, app.t(key, { title: app.words(this.#shown.goal.title) }));
    setText(this.#back, app.t("play.back"));
  }

  #leave() {
    const own = this.#own;
    this.#own = this.#shown = null;
    this.onLeave();
    this.app.guard(() => own?.restore({ replaces: true }));
  }

  #discard() {
    this.#own?.free();
    this.#own = this.#shown = null;
  }
}
