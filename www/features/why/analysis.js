// The page's state of one "Why did it break?" analysis: the report so far, its pictures in the page's language, and its
// escapes (continuations that avoid the violation).

import { inEnglish } from "../../i18n/phrase.js";
import { WhyWorker } from "../../core/search/why-worker.js";

/** @import { Phrase } from "../../i18n/phrase.js" */

/** The work of one request, about 50 ms. Other requests are served between two of them. */
const SLICE_WORK = 1_000_000;

export class Analysis {
  /** @type {import("../../../crates/web/types/types.js").WhyReport | null} */
  report = null;
  /** @type {"running" | "stopped" | "done" | "failed" | "healthy"} a `healthy` run has no violation to explain */
  state = "running";
  /** Why it has failed. @type {unknown} */
  error = null;
  /** True once the cause of the violation has been found for each run of the report. */
  isExplained = false;
  hasChart = false;
  #worker = new WhyWorker();
  #isAdvancing = false;
  /** @type {(() => void)[]} */
  #waiting = [];
  /** The phrases that pictures have used, by their English. @type {Map<string, Phrase>} */
  #phrases = new Map();
  /** By run and step. @type {Map<string, Promise<import("../../../crates/web/types/types.js").WhyEscape | null>>} */
  #escapes = new Map();

  /** @param {string} text the run @param {string} property empty for the first violation @param {() => void} onChange */
  constructor(text, property, onChange) {
    this.onChange = onChange;
    void this.#start(text, property);
  }

  /** @param {string} text @param {string} property */
  async #start(text, property) {
    try {
      this.report = await this.#worker.ask("start", { property }, text);
    } catch (error) {
      // A worker answers nothing after a failed request.
      this.#worker.end();
      this.#worker = new WhyWorker();
      if ((await this.#worker.ask("violated", {}, text).catch(() => "")) !== null) return this.fail(error);
      this.state = "healthy";
      return this.#changed();
    }
    return this.#advance();
  }

  fail = (/** @type {unknown} */ error) => {
    [this.state, this.error] = ["failed", error];
    this.#changed();
  };

  async #advance() {
    if (this.#isAdvancing || !this.report) return;
    this.#isAdvancing = true;
    try {
      while (this.state === "running") {
        if (this.isExplained) this.report = await this.#worker.ask("advance", { work: SLICE_WORK });
        else [this.report, this.isExplained] = await this.#worker.ask("explain", { work: SLICE_WORK });
        if (this.#isComplete) this.state = "done";
        this.#changed();
      }
    } catch (error) {
      this.fail(error);
    }
    this.#isAdvancing = false;
  }

  get #isComplete() {
    return this.isExplained && (!this.hasChart || this.report?.phase === "done");
  }

  #changed() {
    if (this.state !== "running") for (const resolve of this.#waiting.splice(0)) resolve();
    this.onChange();
  }

  /** Resolves once the analysis is done, stopped or failed. @returns {Promise<void>} */
  settled() {
    return this.state === "running" ? new Promise((resolve) => void this.#waiting.push(resolve)) : Promise.resolve();
  }

  /** Stops or continues an unfinished analysis. @param {boolean} isRunning */
  setRunning(isRunning) {
    if (this.state === "failed" || this.state === "healthy") return;
    if (this.#isComplete) this.state = "done";
    else this.state = isRunning ? "running" : "stopped";
    void this.#advance();
    this.#changed();
  }

  /**
   * Shows or hides the chart of failure percentages. Random continuations are sampled only while it is shown.
   * @param {boolean} hasChart
   */
  setChart(hasChart) {
    this.hasChart = hasChart;
    this.setRunning(true);
  }

  /**
   * Requests a picture from the worker. The core joins and measures translated texts, so the request is repeated with
   * any translations that the core lacked.
   * @template {"picture" | "diagram"} Request an SVG file, or the data for a scene
   * @param {Request} request
   * @param {{run: number, width?: number, chart?: boolean}} target
   * @param {(phrase: Phrase) => string} translate
   * @returns {Promise<import("../../core/search/why-worker.js").Answers[Request][0]>}
   */
  async translated(request, target, translate) {
    for (;;) {
      const [english, phrases] = [[...this.#phrases.keys()], [...this.#phrases.values()]];
      const fields = { ...target, english, translated: phrases.map(translate) };
      const [picture, untranslated] = await this.#worker.ask(request, fields);
      // NUL separates fields.
      const missing = untranslated.filter((it) => translate(it) !== inEnglish(it) && !inEnglish(it).includes("\0"));
      if (missing.length === 0) return picture;
      for (const phrase of missing) this.#phrases.set(inEnglish(phrase), phrase);
    }
  }

  /** @param {number} run */
  scenario(run) {
    return this.#worker.ask("scenario", { run });
  }

  /** @param {number} run @param {number} step */
  escape(run, step) {
    const key = `${run} ${step}`;
    const escape = this.#escapes.get(key) ?? this.#worker.ask("escape", { run, step });
    this.#escapes.set(key, escape);
    return escape;
  }

  end() {
    this.onChange = () => {};
    this.#worker.end();
  }
}
