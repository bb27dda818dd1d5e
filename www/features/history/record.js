// The history of the run up to the present moment, and its verdicts. It is checked again whenever it has grown, one
// check at a time.

import { isCoreError, isLost, phraseOf } from "../../core/errors.js";
import { callCoreAsync } from "../../core/engine.js";
import { Checker } from "./client.js";
import { limits } from "./limits.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./checker.js").Facts} Facts */
/** @typedef {import("./checker.js").Ranking} Ranking */
/** @typedef {import("./checker.js").Standing} Standing */
/** @typedef {import("./checker.js").Verdict} Verdict */

/**
 * How long a check may continue after its history has grown, in milliseconds. Restarting at once would let no check
 * finish during playback.
 */
const OVERTAKEN_MS = 700;
/** While a run plays its history is read this often at most. */
const READ_EVERY_MS = 300;
/** The most histories that are remembered with their verdicts. */
const KNOWN_MAX = 40;

/** @typedef {{text: string, facts: Facts | null, verdicts: Map<string, Verdict>, ranking: Ranking | null, isWhole: boolean}} Known */

/**
 * Converts a verdict's operation indexes to those of the run, by discounting the `before` operations that precede the
 * run in its history.
 * @param {Verdict} verdict @param {number} before
 * @returns {Verdict}
 */
function ofRun(verdict, before) {
  if (!before) return verdict;
  const { at, culprits, orders, cycle } = verdict;
  const placed = (/** @type {string} */ _, /** @type {string} */ place) => `data-place="${Number(place) - before}"`;
  return {
    ...verdict,
    at: at === null || at < before ? null : at - before,
    culprits: culprits.map((culprit) => ({ ...culprit, place: culprit.place - before })),
    cycle: cycle && { ...cycle, markup: cycle.markup.replace(/data-place="(\d+)"/g, placed) },
    orders: orders.map((order) => ({
      ...order,
      places: order.places.filter((place) => place >= before).map((place) => place - before),
    })),
  };
}

export class Record {
  checker = new Checker();
  /** The shown history. @type {Known | null} */
  shown = null;
  /**
   * Each model's latest verdict on an earlier history, shown until the model has a verdict on the current one.
   * @type {Map<string, Verdict>}
   */
  former = new Map();
  /** @type {Standing | null} */
  standing = null;
  /** @type {"idle"|"running"|"done"|"stopped"|"wrong"|"failed"} */
  state = "idle";
  /** Why nothing can be checked. @type {import("../../i18n/phrase.js").Phrase} */
  why = "";

  /** The ranking that was shown for the history before. @type {Ranking | null} */
  #formerRanking = null;
  /** @type {Map<string, Known>} */
  #known = new Map();
  /**
   * The newest history, which waits while an older one is being checked.
   * @type {string | null}
   */
  #next = null;
  #beganAt = 0;
  #readAt = 0;
  #timer = 0;
  #isReading = false;

  /** @param {App} app @param {() => void} changed */
  constructor(app, changed) {
    this.app = app;
    this.changed = changed;
  }

  /** Reads the run's current history, and checks it if it has changed. */
  async follow() {
    if (this.#isReading || !this.app.run.playground) return;
    const wait = this.app.playback.playing ? this.#readAt + READ_EVERY_MS - performance.now() : 0;
    if (wait > 0) {
      clearTimeout(this.#timer);
      this.#timer = window.setTimeout(() => void this.follow(), wait);
      return;
    }
    this.#isReading = true;
    const { playground } = this.app.run;
    try {
      const text = await callCoreAsync(() => playground.history());
      if (playground === this.app.run.playground) this.#take(text);
    } catch (error) {
      if (playground !== this.app.run.playground) return;
      if (!isCoreError(error) && !isLost(error)) return this.app.fail(error);
      if (this.state === "running") this.checker.stop();
      this.#next = null;
      this.#rest(isLost(error) ? "failed" : "wrong", phraseOf(error));
    } finally {
      this.#isReading = false;
      this.#readAt = performance.now();
      if (playground !== this.app.run.playground) void this.follow();
    }
  }

  /** Forgets the history and verdicts of the previous run. */
  reset() {
    this.former = new Map();
    this.shown = this.standing = this.#formerRanking = null;
  }

  /** @param {string} text */
  #take(text) {
    if (this.shown?.text === text && this.state !== "wrong") return;
    const known = this.#known.get(text);
    if (known) {
      if (this.state === "running") this.checker.stop();
      this.#next = null;
      this.#show(known);
      this.#rest("done");
    } else if (this.state === "running" && performance.now() - this.#beganAt < OVERTAKEN_MS) {
      const isFirst = this.#next === null;
      this.#next = text;
      if (isFirst) window.setTimeout(() => this.#goOn(), OVERTAKEN_MS);
    } else {
      this.#begin(text);
    }
  }

  #goOn() {
    const text = this.#next;
    this.#next = null;
    if (text !== null) this.#begin(text);
  }

  /** @param {Known} known */
  #show(known) {
    if (this.shown) this.former = new Map([...this.former, ...this.shown.verdicts]);
    this.#formerRanking = this.ranking;
    this.shown = known;
    this.standing = null;
  }

  /** @param {"done"|"stopped"|"wrong"|"failed"} state @param {import("../../i18n/phrase.js").Phrase} [why] */
  #rest(state, why = "") {
    this.state = state;
    this.why = why;
    this.standing = null;
    if (state === "wrong") {
      this.shown = this.#formerRanking = null;
      this.former = new Map();
    }
    this.changed();
  }

  /** @param {string} text */
  #begin(text) {
    /** @type {Known} */
    const known = { text, facts: null, verdicts: new Map(), ranking: null, isWhole: false };
    // Operations that were pending before the run began come first in its history, but are not the run's own.
    const before = text.match(/^\{"client":"before the run"/gm)?.length ?? 0;
    this.#show(known);
    this.state = "running";
    this.why = "";
    this.#beganAt = performance.now();
    this.checker.judge({ text, object: null, ...limits.asked }, (answer) => {
      switch (answer.kind) {
        case "opened":
          known.facts = answer.facts;
          break;
        case "standing":
          this.standing = answer.standing;
          known.ranking = answer.ranking;
          if (answer.standing.model && answer.standing.verdict)
            known.verdicts.set(answer.standing.model, ofRun(answer.standing.verdict, before));
          break;
        case "done":
          known.isWhole = true;
          if (this.state !== "running") break;
          this.#keep(known);
          this.#rest("done");
          this.#goOn();
          break;
        case "stopped":
          if (this.state === "running") this.#rest("stopped");
          break;
        case "wrong":
        case "failed":
          this.#rest(answer.kind, answer.message);
          this.#goOn();
      }
      this.changed();
    });
    this.changed();
  }

  /** @param {Known} known */
  #keep(known) {
    this.#known.set(known.text, known);
    const oldest = this.#known.keys().next().value;
    if (this.#known.size > KNOWN_MAX && oldest !== undefined) this.#known.delete(oldest);
  }

  /**
   * While a history that has just grown is checked, its former ranking stands, so that the summary does not flicker.
   * Only a first violation, which is final, replaces it before the end.
   * @returns {Ranking | null}
   */
  get ranking() {
    const [present, former] = [this.shown?.ranking ?? null, this.#formerRanking];
    const isNews = present?.broken && !former?.broken;
    return this.state === "running" && former && !isNews ? former : present;
  }

  /**
   * Returns the verdict on a model. While a history that has just grown is being checked, this falls back to the
   * previous verdict.
   * @param {string} model
   */
  verdict(model) {
    return this.shown?.verdicts.get(model) ?? (this.state === "running" ? this.former.get(model) : undefined) ?? null;
  }

  /**
   * Returns true if a model has no verdict on the current history yet, so that any verdict shown is from the previous
   * one.
   * @param {string} model
   */
  isFormer(model) {
    return !this.shown?.verdicts.has(model);
  }

  stop() {
    this.#next = null;
    this.checker.stop();
  }

  /** Checks what is shown once more, as after stopping or with other limits. */
  again() {
    this.#known.clear();
    if (this.shown) this.#begin(this.shown.text);
    else void this.follow();
  }
}
