// Checks one history at a time, in time slices. Incoming calls are handled between slices, so that a check can be
// stopped or another one started.

import init, {
  Judging,
  Playground,
  consistencyModels,
  coreExports,
  judgeLoaded,
} from "../../../pkg/consensus_playground.js";
import { inPhrases } from "../../i18n/phrase.js";
import { compiled } from "../../lib/files.js";
import { yieldToCalls } from "../../lib/rpc.js";

/**
 * A request to check a history against all consistency models. With `byLevels`, a history of transactions is checked
 * against the isolation levels instead. With `isFile`, a preview of the file is returned too.
 * @typedef {{text: string, object: string | null, steps: number, memoryBytes: number, byLevels?: boolean,
 *   isFile?: boolean}} Question
 * @typedef {import("../../../crates/consistency/types/types.js").Facts} Facts
 * @typedef {import("../../../crates/consistency/types/types.js").Told} Told
 * @typedef {import("../../../crates/consistency/types/types.js").OrderView} Order
 * @typedef {import("../../../crates/consistency/types/types.js").CycleView} Cycle
 * @typedef {import("../../../crates/consistency/types/types.js").VerdictView & {cycle?: Cycle}} Verdict
 * @typedef {import("../../../crates/consistency/types/types.js").LevelView} Level
 * @typedef {import("../../../crates/consistency/types/types.js").Overview} Overview
 * @typedef {import("../../../crates/consistency/types/types.js").Ranking} Ranking
 * @typedef {import("../../../crates/consistency/types/types.js").Standing} Standing
 * @typedef {import("../../../crates/consistency/types/types.js").DrawnBar} Bar
 * @typedef {import("../../../crates/consistency/types/types.js").PictureView & {markup: string, overview: Overview}} Picture
 * @typedef {import("../../../crates/consistency/types/types.js").Models} Models
 * @typedef {import("../../../crates/consistency/types/preview.js").Preview} Preview
 * @typedef {ReturnType<Judging["conclusion"]>} Conclusion
 * @typedef {{kind: "preview", preview: Preview | null} | {kind: "opened", facts: Facts}
 *   | {kind: "standing", standing: Standing, conclusion: Conclusion, ranking: Ranking}
 *   | {kind: "levels", levels: Level[], conclusion: Conclusion, ranking: Ranking}} Progress
 * @typedef {(progress: Progress) => void} OnProgress
 * @typedef {Pick<Checks, "load" | "judge" | "stop" | "picture">} Handlers
 */

const MODULE = "pkg/consensus_playground_bg.wasm";
const PART = "pkg/part_judge.wasm";
const STEPS_AT_FIRST = 2000;

export class Checks {
  /** The last history, if it could be read. @type {Judging | null} */
  #judging = null;
  /**
   * Incremented by each new check and each stop. A check continues only while this still has the value that it started
   * with.
   */
  #ticket = 0;

  /** @param {number} sliceMs how long it may take until calls are read again */
  constructor(sliceMs) {
    this.sliceMs = sliceMs;
  }

  /**
   * Loads the core and the checker. This must complete before any other call.
   * @returns {Promise<Models>}
   */
  async load() {
    const part = compiled(PART);
    await Promise.all([init({ module_or_path: compiled(MODULE) }), part]);
    new WebAssembly.Instance(await part, { core: /** @type {any} */ (coreExports()) });
    judgeLoaded();
    return consistencyModels();
  }

  /** @param {Question} question @param {OnProgress} onProgress @returns {Promise<"done" | "stopped">} */
  async judge(question, onProgress) {
    this.stop();
    const judging = this.#open(question, onProgress);
    onProgress({ kind: "opened", facts: judging.facts() });
    const levels = question.byLevels ? inPhrases(Playground, () => judging.levels()) : [];
    if (levels.length === 0) return this.#judgeModels(judging, onProgress);
    for (const level of levels) addCycle(judging, level.id, level.verdict);
    onProgress({ kind: "levels", levels, ...summaryOf(judging) });
    return "done";
  }

  stop() {
    this.#ticket++;
  }

  /** A drawing of the last history. @param {{model: string}} request @returns {Picture | null} */
  picture({ model }) {
    const judging = this.#judging;
    if (!judging) return null;
    return { ...judging.picture(model), markup: judging.pictureMarkup(model), overview: judging.overview(model) };
  }

  /**
   * Parses a history for checking. A preview is reported even for a file that cannot be parsed.
   * @param {Question} question @param {OnProgress} onProgress
   */
  #open({ text, object, steps, memoryBytes, isFile }, onProgress) {
    this.#judging?.free();
    this.#judging = null;
    try {
      return (this.#judging = Judging.fromText(text, undefined, object ?? undefined, "", steps, memoryBytes));
    } finally {
      // @ts-expect-error The package does not declare the functions that only the page uses.
      if (isFile) onProgress({ kind: "preview", preview: Judging.preview(text, object, Boolean(this.#judging)) });
    }
  }

  /** @param {Judging} judging @param {OnProgress} onProgress */
  async #judgeModels(judging, onProgress) {
    const { sliceMs } = this;
    const ticket = this.#ticket;
    let share = STEPS_AT_FIRST;
    let toldAt = 0;
    while (ticket === this.#ticket) {
      const began = performance.now();
      let now = began;
      while (now - began < sliceMs) {
        const standing = /** @type {Standing} */ (inPhrases(Playground, () => judging.advance(share)));
        const passed = performance.now() - now;
        now += passed;
        // Adapt the number of steps per call, so that a call takes about a quarter of a time slice on this machine.
        share = Math.max(100, Math.min(2e6, share * Math.max(0.25, Math.min(4, sliceMs / 4 / Math.max(0.05, passed)))));
        if (standing.model && standing.verdict) addCycle(judging, standing.model, standing.verdict);
        if (standing.verdict || now - toldAt > 100) {
          toldAt = now;
          onProgress({ kind: "standing", standing, ...summaryOf(judging) });
        }
        if (standing.judged === standing.of) return "done";
      }
      await yieldToCalls();
    }
    return "stopped";
  }
}

/** @param {Judging} judging */
const summaryOf = (judging) => ({
  conclusion: inPhrases(Playground, () => judging.conclusion()),
  ranking: judging.ranking(),
});

/** @param {Judging} judging @param {string} model @param {Verdict} verdict */
function addCycle(judging, model, verdict) {
  if (verdict.anomaly && verdict.anomaly.circle.length > 1)
    verdict.cycle = inPhrases(Playground, () => judging.cycle(model));
}
