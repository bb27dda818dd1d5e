// Computes the table of failures for the open run, one seed at a time in a worker.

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
  /**
   * The ids of the protocols for which a table can be computed with the run's nodes.
   * @type {string[]}
   */
  offered = [];
  /** Why the worker has failed. @type {unknown} */
  error = null;
  /**
   * The state of the computation. While it is `starting`, `table` still belongs to the previous run.
   * @type {"starting" | "running" | "done"}
   */
  state = "starting";
  /** @type {RequestWorker<Answers> | null} */
  #worker = null;
  /** Counts scenarios: only the last one is computed. */
  #ticket = 0;

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.onChange = onChange;
  }

  /**
   * Starts computing the table for a scenario. The results so far are kept if that scenario has the same table.
   * @param {string} text
   */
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

  /**
   * Returns the scenario text of the run behind a row of the table.
   * @param {{row: number, seed: number, chinese: string[]}} fields
   */
  scenario(fields) {
    return this.#worker?.ask("scenario", fields);
  }

  end() {
    this.#ticket++;
    this.#worker?.end();
    [this.#worker, this.table, this.refusal] = [null, null, null];
  }
}
