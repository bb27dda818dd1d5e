// The results of a table of designs, which the core computes in slices.

/** @import { TableView } from "../../../crates/web/types/design-table.js" */
/**
 * @typedef {{start: TableView, advance: TableView, view: TableView, scenario: string | null}} Answers
 * @typedef {object} Searcher a core that holds one table
 * @property {<Request extends keyof Answers>(request: Request, fields: object, text?: string) => Promise<Answers[Request]>} ask
 * @property {() => void} end
 */

const FIRST_SLICE_STATES = 50;
/** The limit of a later cell's first slice. Its states may cost far more than those of the cell before. */
const NEW_CELL_STATES_MAX = 500;

export class TableSource {
  /**
   * The table's results so far. While `isStarting` is true, they are still those of the previous scenario.
   * @type {TableView | null}
   */
  view = null;
  /** A mistake in the table, or the reason why the search has failed. @type {unknown} */
  error = null;
  isStarting = false;
  /** @type {Searcher | null} */
  #searcher = null;
  /** Counts the calls of `start`, so that only the latest scenario is searched. */
  #ticket = 0;
  /** @type {Promise<unknown>} */
  #opening = Promise.resolve();

  /** @param {() => Searcher} newSearcher @param {number} sliceMs @param {() => void} onChange */
  constructor(newSearcher, sliceMs, onChange) {
    this.newSearcher = newSearcher;
    this.sliceMs = sliceMs;
    this.onChange = onChange;
  }

  /** Searches a scenario's table to the end. The cells that have not changed keep their results. @param {string} text */
  async start(text) {
    const ticket = ++this.#ticket;
    [this.error, this.isStarting] = [null, true];
    try {
      // Wait for the previous start request: it may still fail, and a worker answers nothing after a failed request.
      await this.#opening.catch(() => {});
      if (ticket !== this.#ticket) return;
      const searcher = (this.#searcher ??= this.newSearcher());
      const opening = (this.#opening = searcher.ask("start", {}, text));
      opening.catch(() => searcher === this.#searcher && this.#endSearcher());
      let [view, states] = [await opening, FIRST_SLICE_STATES];
      /** The time of an answer without a search. It grows with the table, and a smaller slice does not shorten it. */
      let viewMs = 0;
      while (ticket === this.#ticket) {
        const present = presentOf(view);
        [this.view, this.isStarting] = [view, false];
        this.onChange();
        if (view.isDone) break;
        const began = performance.now();
        view = await searcher.ask("advance", { states });
        const tookMs = performance.now() - began;
        if (ticket === this.#ticket && tookMs - viewMs >= this.sliceMs) viewMs = await timeOfView(searcher);
        // A slice that ends its cell was cut short, so it does not show that a larger one would fit.
        const isCellDone = presentOf(view) !== present;
        if (tookMs - viewMs >= this.sliceMs) states = Math.ceil(states / 2);
        else if (!isCellDone) states *= 2;
        if (isCellDone) states = Math.min(states, NEW_CELL_STATES_MAX);
      }
    } catch (error) {
      if (ticket !== this.#ticket) return;
      this.end();
      this.error = error;
      this.onChange();
    }
  }

  /**
   * Returns the scenario text of the counterexample in a violated cell.
   * @param {number} cell
   */
  async runOf(cell) {
    return this.isStarting ? null : ((await this.#searcher?.ask("scenario", { cell })) ?? null);
  }

  end() {
    this.#ticket++;
    this.#endSearcher();
    [this.view, this.error, this.isStarting] = [null, null, false];
  }

  #endSearcher() {
    this.#searcher?.end();
    [this.#searcher, this.#opening] = [null, Promise.resolve()];
  }
}

/** @param {TableView} view */
const presentOf = ({ cells }) => cells.findIndex(({ state }) => state === "searching");

/** @param {Searcher} searcher */
async function timeOfView(searcher) {
  const began = performance.now();
  await searcher.ask("view", {});
  return performance.now() - began;
}
