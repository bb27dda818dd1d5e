// The “situation” of a steady or stuck run: a summary of its state for the caption. The core determines it by trial
// runs, which get a part of each animation frame.

import { callCoreAsync } from "../core/engine.js";
import { isCoreError } from "../core/errors.js";
import { withNames } from "../core/node-names.js";
import { joinSentences } from "./step-caption.js";

/**
 * @typedef {object} Situation
 * @property {string} text
 * @property {string} failure the clause of `text` that says what fails; empty if the system does its job
 * @property {boolean} isSettled true if later steps tell nothing new
 */

const BUDGET_MS = 6;

export class SituationWatch {
  /** @type {Situation | null} */
  #situation = null;
  /** The frame that `#situation` describes. @type {unknown} */
  #frame = null;
  #isPending = false;
  /** The run for which code is being fetched, or that has no situation because of an error. @type {unknown} */
  #unavailable = null;

  /** @param {import("./run-page.js").RunPage} page @param {() => boolean} hasMoves answers without the core, which may have panicked */
  constructor(page, hasMoves) {
    this.page = page;
    this.hasMoves = hasMoves;
    page.on("tick", () => this.#work());
    page.on(["language", "act", "undo"], () => (this.#frame = null));
  }

  /** Null unless the run is steady at its present step. */
  get present() {
    if (!this.#isWanted) return null;
    if (this.#frame !== this.page.run.frame) this.#ask();
    return this.#situation;
  }

  /**
   * True if the situation should be computed. Lessons, narrated runs and recordings have their own captions instead.
   */
  get #isWanted() {
    const { run, lesson, playback, undo } = this.page;
    if (run.playground === this.#unavailable || lesson.revealedUntil !== Infinity || run.editor || playback.loop)
      return false;
    const { index, length } = run.frame.cursor;
    return this.hasMoves() || (index === length && (undo.last !== null || (!run.note && index > 0)));
  }

  #work() {
    if (!this.#isPending || !this.#isWanted) return;
    const [before, endMs] = [this.#situation?.text, performance.now() + BUDGET_MS];
    do this.#ask();
    while (this.#isPending && performance.now() < endMs);
    if (this.#situation?.text !== before) this.page.changed();
  }

  #ask() {
    const { page } = this;
    const { playground, frame } = page.run;
    [this.#frame, this.#situation, this.#isPending] = [frame, null, false];
    try {
      const { sentences, failure, isSettled, isPending } = playground.situation(page.language === "zh");
      const text = joinSentences(sentences.map((sentence) => withNames(playground, sentence)));
      if (text) this.#situation = { text, failure: failure ? withNames(playground, failure) : "", isSettled };
      this.#isPending = isPending;
      if (isPending) page.invalidate();
    } catch (error) {
      this.#unavailable = playground;
      // The row of moves reports a mistake in the scenario's blocks.
      if (!isCoreError(error)) queueMicrotask(() => page.reportError(error));
      else if (error.kind === "part") void this.#fetchCode();
    }
  }

  /** Without the code, the caption keeps describing steps. */
  async #fetchCode() {
    const { run } = this.page;
    const { playground } = run;
    try {
      await callCoreAsync(() => playground === run.playground && playground.situation(false));
    } catch {
      return;
    }
    this.#unavailable = this.#frame = null;
    this.page.changed();
  }
}
