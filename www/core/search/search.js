// One search as the page sees it: the budget levels that the core has planned, each searched by a worker of its own,
// several at once if there are processor cores. If a worker dies, its last report is kept.

import { WorkerClient } from "../../lib/rpc.js";
import { searchWorker } from "../../lib/workers.js";
import { isCoreError, phraseOf } from "../errors.js";
import { withModule } from "../user-modules.js";

/** @import { Handlers, Progress } from "./search-worker.js" */
/** @typedef {import("../../../crates/web/types/types.js").SearchPlan} Plan */
/** @typedef {import("../../../crates/web/types/types.js").SearchForm} Form */
/**
 * @typedef {{descriptor: import("../types.js").Descriptor, title: import("../types.js").Words, index: number}} From where a search begins: the
 *   protocol, the scenario and the moment
 * @typedef {import("../../../crates/web/types/types.js").ExplorationView} View
 * @typedef {import("../../../crates/web/types/types.js").Counterexample & {transcript?: string,
 *   sentences?: import("../../i18n/phrase.js").Phrase[],
 *   reasons?: import("../../../crates/web/types/types.js").StepReason[]}} Counterexample
 * @typedef {{language: string, title: string, note: string}} Caption the words under which a run is sent to others
 * @typedef {"waiting"|"running"|"exhausted"|"covered"|"limited"|"found"|"stopped"|"died"} LevelState
 * @typedef {Plan["levels"][number] & {state: LevelState, view: View | null, searchedMs: number, lane: number, memoryBytes: number,
 *   worker: WorkerClient<Handlers> | null, why: string, deadEnd?: string, caveats: import("../../../crates/web/types/types.js").Caveat[],
 *   conclusion?: import("../../../pkg/consensus_playground.js").Conclusion,
 *   report?: import("../../../crates/web/types/types.js").SearchReport | null}} Level lane: several budgets are searched beside each other, a worker each
 * @typedef {{text: string, form: Form, plan: Plan, from: From}} Request
 * @typedef {"running"|"paused"|"found"|"exhausted"|"limited"|"stopped"|"died"|"refused"} SearchState
 */

/** The number of workers of a search. The page itself needs a processor core. */
export const WORKERS = Math.max(1, Math.min(4, (navigator.hardwareConcurrency || 2) - 1));

export class Search {
  /** Called whenever something has changed. */
  onChange = () => {};
  /** @type {SearchState} */
  state = "running";
  /** @type {Counterexample | null} */
  counterexample = null;
  /** @type {Level | null} where something was found */
  found = null;
  /** True if a random choice had too many outcomes to try them all. */
  isRandomised = false;
  /**
   * The reason why the search could not start; empty if it started.
   * @type {import("../../i18n/phrase.js").Phrase}
   */
  problem = "";
  /** The peak memory use of all workers together. */
  memoryMostBytes = 0;
  /** The search time, without pauses, up to the last start. */
  #searchedMs = 0;
  /** The time at which the search last started or resumed. */
  #sinceMs = performance.now();

  /**
   * @param {Request} request
   * @param {(view: View) => Caption} caption says what was found
   */
  constructor({ text, form, plan, from }, caption) {
    this.caption = caption;
    this.text = text;
    this.form = form;
    this.plan = plan;
    this.from = from;
    /** @type {Level[]} */
    this.levels = plan.levels.map((level) => ({
      ...level,
      state: "waiting",
      view: null,
      searchedMs: 0,
      lane: 0,
      memoryBytes: 0,
      worker: null,
      why: "",
      caveats: [],
    }));
    this.#fill();
  }

  /** True if the search has not ended: it is running or paused. */
  get isOpen() {
    return this.state === "running" || this.state === "paused";
  }

  pause() {
    if (this.state === "running") this.#order("paused", "pause");
  }

  goOn() {
    if (this.state === "paused") this.#order("running", "go");
    this.#fill();
  }

  stop() {
    if (!this.isOpen) return;
    for (const level of this.levels)
      if (level.state === "running" || level.state === "waiting") this.#close(level, "stopped");
    this.#end("stopped");
  }

  /** The search time, without pauses. */
  get elapsedMs() {
    return this.#searchedMs + (this.state === "running" ? performance.now() - this.#sinceMs : 0);
  }

  /** A lower bound on the progress, from 0 to 1. A budget level may finish before it reaches the limit on states. */
  get share() {
    const shares = this.levels.map(({ state, view, seed }) => {
      if (state !== "running") return state === "waiting" ? 0 : 1;
      // Random runs may go through the same states again.
      return Math.min(1, (view ? (seed === null ? view.distinct : view.generated) : 0) / Number(this.form.states));
    });
    return shares.reduce((sum, share) => sum + share, 0) / shares.length;
  }

  /** The totals of all workers. */
  totals() {
    const views = this.levels.flatMap(({ view }) => (view ? [view] : []));
    const sum = (/** @type {(view: View) => number} */ of) => views.reduce((total, view) => total + of(view), 0);
    const running = this.levels.filter(({ worker }) => worker !== null);
    const distinct = sum((view) => view.distinct);
    // Each worker slot (lane) searches one budget level after another, so the busiest slot gives the total time.
    /** @type {number[]} */
    const lanesMs = Array(WORKERS).fill(0);
    for (const level of this.levels) lanesMs[level.lane] += level.searchedMs;
    const searchedMs = Math.max(...lanesMs);
    return {
      distinct,
      generated: sum(({ generated }) => generated),
      frontier: sum(({ frontier }) => frontier),
      depth: Math.max(0, ...views.map(({ depth }) => depth)),
      collisionsMillionths: sum(({ collisionsMillionths }) => collisionsMillionths),
      pruned: views.reduce(
        (all, { pruned }) => pruned.map((number, at) => number + (all[at] ?? 0)),
        /** @type {number[]} */ ([]),
      ),
      rate: searchedMs > 0 ? (distinct / searchedMs) * 1000 : 0,
      memoryBytes: this.isOpen
        ? running.reduce((total, { memoryBytes }) => total + memoryBytes, 0)
        : this.memoryMostBytes,
      workers: running.length,
      done: this.levels.filter(({ state }) => state !== "waiting" && state !== "running").length,
    };
  }

  /** The largest budgets that were searched to the end. */
  covered() {
    const done = this.levels.filter(({ state }) => state === "exhausted");
    return done.filter((level) => !done.some((other) => other !== level && this.#covers(other, level)));
  }

  /** The assumptions of the counterexample or, if none was found, what the largest finished search did not check. */
  get caveats() {
    return this.reported?.caveats ?? [];
  }

  /**
   * The budget level whose report represents the whole search: the one that found a counterexample, or else the largest
   * that has finished.
   */
  get reported() {
    return this.found ?? this.covered().at(-1) ?? this.levels.findLast(({ report }) => report);
  }

  /** True if every run within one budget is a run within the other. @param {Level} large @param {Level} small */
  #covers(large, small) {
    return large.covers.includes(this.levels.indexOf(small));
  }

  /** @param {SearchState} state */
  #turn(state) {
    this.#searchedMs = this.elapsedMs;
    this.#sinceMs = performance.now();
    this.state = state;
  }

  /** @param {SearchState} state @param {"pause" | "go"} kind */
  #order(state, kind) {
    this.#turn(state);
    for (const { worker } of this.levels) worker?.tell(kind);
    this.onChange();
  }

  /** Starts workers for the next budgets. */
  #fill() {
    if (this.state !== "running") return;
    for (const level of this.levels) {
      if (this.levels.filter(({ worker }) => worker !== null).length >= WORKERS) break;
      if (level.state === "waiting") this.#begin(level);
    }
    if (this.levels.every(({ state }) => state !== "waiting" && state !== "running")) {
      const isAll = this.levels.at(-1)?.state === "exhausted";
      this.#end(isAll ? "exhausted" : this.levels.some(({ state }) => state === "died") ? "died" : "limited");
    }
    this.onChange();
  }

  /** @param {Level} level */
  #begin(level) {
    /** @type {WorkerClient<Handlers>} */
    const worker = new WorkerClient(searchWorker(), "");
    const taken = this.levels.flatMap((other) => (other.worker ? [other.lane] : []));
    const lane = taken.findIndex((_, place) => !taken.includes(place));
    Object.assign(level, { worker, state: "running", lane: lane < 0 ? taken.length : lane });
    const job = withModule({ text: this.text, request: level.request });
    worker
      .ask("explore", job, (progress) => this.#advance(level, progress))
      .then(
        (result) => this.#finish(level, result),
        (error) => (isCoreError(error) ? this.#refuse(error) : this.#die(level, error.message ?? String(error))),
      );
  }

  /** @param {Level} level @param {Progress} progress */
  #advance(level, progress) {
    Object.assign(level, progress);
    const held = this.levels.reduce((sum, { worker, memoryBytes }) => sum + (worker ? memoryBytes : 0), 0);
    this.memoryMostBytes = Math.max(this.memoryMostBytes, held);
    if (progress.view.progress === "found") level.worker?.tell("caption", { caption: this.caption(progress.view) });
    this.onChange();
  }

  /**
   * Ends the whole search with an error from the core. Such an error is about the request, so it holds for every
   * budget.
   * @param {unknown} error
   */
  #refuse(error) {
    this.problem = phraseOf(error);
    for (const level of this.levels) this.#close(level, "stopped");
    this.#end("refused");
  }

  /** @param {Level} level @param {Awaited<ReturnType<Handlers["explore"]>>} result */
  #finish(level, { counterexample, conclusion, caveats, report, deadEnd }) {
    Object.assign(level, { conclusion, caveats, report, deadEnd });
    this.isRandomised ||= Boolean(report?.isSampled);
    const word = level.view?.progress;
    if (counterexample && level.view) {
      this.#close(level, "found");
      for (const other of this.levels)
        if (other.state === "running" || other.state === "waiting") this.#close(other, "stopped");
      Object.assign(this, { counterexample, found: level });
      this.#end("found");
      return;
    }
    this.#close(level, word === "exhausted" ? "exhausted" : "limited");
    if (word === "exhausted") {
      for (const other of this.levels) {
        const isOpen = other.state === "running" || other.state === "waiting";
        if (isOpen && this.#covers(level, other)) this.#close(other, "covered");
      }
    }
    this.#fill();
  }

  /**
   * Handles the death of a worker. Its last report is kept, and waiting levels with larger budgets are given up,
   * because they would fail in the same way.
   * @param {Level} level @param {string} why
   */
  #die(level, why) {
    level.why = why;
    this.#close(level, "died");
    for (const other of this.levels) {
      if (other.state === "waiting" && this.#covers(other, level)) this.#close(other, "died");
    }
    this.#fill();
  }

  /** @param {Level} level @param {LevelState} state */
  #close(level, state) {
    level.worker?.end();
    Object.assign(level, { worker: null, state });
  }

  /** @param {SearchState} state */
  #end(state) {
    this.#turn(state);
    this.onChange();
  }
}
