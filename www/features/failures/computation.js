// The table of the present run, computed seed by seed in a worker.

import { RequestWorker } from "../../core/search/request-worker.js";

/** @import { Phrase, Table } from "../../../crates/web/types/failures.js" */
/**
 * @typedef {[table: Table | null, refusal: Phrase | null, isDone: boolean, offered: string[]]} Progress
 * @typedef {object} Answers
 * @property {Progress} start
 * @property {Progress} advance
 * @property {string} scenario
 */

export class Computation {
  /** @type {Table | null} */
  table = null;
  /** Why the run has no table. @type {Phrase | null} */
  refusal = null;
  /** The ids of the subjects that give a table for the run's nodes. @type {string[]} */
  offered = [];
  /** Why the worker has failed. @type {unknown} */
  error = null;
  /** While `starting`, the table is a former run's. @type {"starting" | "running" | "done"} */
  state = "starting";
  /** @type {RequestWorker<Answers> | null} */
  #worker = null;
  /** Counts scenarios: only the last one is computed. */
  #ticket = 0;

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.onChange = onChange;
  }

  /** Turns to a scenario. The results so far stay if that scenario has the same table. @param {string} text */
  async start(text) {
    const ticket = ++this.#ticket;
    this.state = "starting";
    this.error = null;
    try {
      this.#worker ??= new RequestWorker("failures");
      const worker = this.#worker;
      const started = await worker.ask("start", {}, text);
      let [table, refusal, isDone] = started;
      if (ticket === this.#ticket) this.offered = started[3];
      while (ticket === this.#ticket) {
        if (table || refusal) {
          [this.table, this.refusal, this.state] = [table, refusal, isDone ? "done" : "running"];
          this.onChange();
        }
        if (isDone) break;
        [table, refusal, isDone] = await worker.ask("advance", {});
      }
    } catch (error) {
      this.end();
      [this.error, this.state] = [error, "done"];
      this.onChange();
    }
  }

  /** The text of a row's run. @param {{row: number, seed: number, chinese: string[]}} fields */
  scenario(fields) {
    return this.#worker?.ask("scenario", fields);
  }

  end() {
    this.#ticket++;
    this.#worker?.end();
    [this.#worker, this.table, this.refusal] = [null, null, null];
  }
}
