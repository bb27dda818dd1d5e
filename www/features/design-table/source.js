// The results of a table of designs, which the core computes in slices.

/** @import { TableView } from "../../../crates/web/types/design-table.js" */
/**
 * `advance` returns the cell that is searched next, or null once all are decided.
 * @typedef {{start: TableView, advance: number | null, view: TableView, scenario: string | null}} Answers
 * @typedef {object} Searcher a core that holds one table
 * @property {<Request extends keyof Answers>(request: Request, fields: object, text?: string) => Promise<Answers[Request]>} ask
 * @property {() => void} end
 */

const FIRST_SLICE_STATES = 50;
/** The limit of a later cell's first slice. Its states may cost far more than those of the cell before. */
const NEW_CELL_STATES_MAX = 500;
/** The view of a large table costs more than the search of one of its cells. */
const VIEW_EVERY_MS = 150;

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
      let view = await opening;
      const slice = { states: FIRST_SLICE_STATES, cell: view.cells.findIndex(({ state }) => state === "searching") };
      while (ticket === this.#ticket) {
        [this.view, this.isStarting] = [view, false];
        this.onChange();
        if (view.isDone) break;
        const viewDueMs = performance.now() + VIEW_EVERY_MS;
        do await this.#advance(searcher, slice);
        while (ticket === this.#ticket && slice.cell >= 0 && performance.now() < viewDueMs);
        if (ticket === this.#ticket) view = await searcher.ask("view", {});
      }
    } catch (error) {
      if (ticket !== this.#ticket) return;
      this.end();
      this.error = error;
      this.onChange();
    }
  }

  /**
   * Searches one slice, and adapts the size of the next to the time that it took.
   * @param {Searcher} searcher @param {{states: number, cell: number}} slice `cell` is -1 once all are decided
   */
  async #advance(searcher, slice) {
    const began = performance.now();
    const cell = (await searcher.ask("advance", { states: slice.states })) ?? -1;
    // A slice that ends its cell was cut short, so it does not show that a larger one would fit.
    const isCellDone = cell !== slice.cell;
    if (performance.now() - began >= this.sliceMs) slice.states = Math.ceil(slice.states / 2);
    else if (!isCellDone) slice.states *= 2;
    if (isCellDone) slice.states = Math.min(slice.states, NEW_CELL_STATES_MAX);
    slice.cell = cell;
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
