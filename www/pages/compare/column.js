// One of the two runs, with its metrics. It has no clock of its own.

import { reasonOf } from "../../run/reason.js";
import { Simulation } from "../../run/simulation.js";

/** @typedef {import("../../core/types.js").Metrics} Metrics */

const MEASURED_EVERY_MS = 200;

export class Column extends Simulation {
  /** A copy, since the fields are still drawn after a panic. @type {import("../../../src/page/types.js").Setup | undefined} */
  setup;
  /** @type {Metrics | null} */
  #metrics = null;
  #measuredMs = 0;

  /** @param {import("../../run/page.js").Page} page */
  constructor(page) {
    super(page);
    page.on("play", () => (this.#metrics = null));
  }

  /** @param {import("../../core/types.js").Playground | null} playground null if it could not be made */
  adopt(playground) {
    // Two runs have one clock only where time passes by itself.
    playground?.setPace("by-time");
    super.adopt(playground);
    this.setup = playground?.setup();
  }

  /**
   * Applies every action that is due by a time, violations or not.
   * @param {number} ms
   * @returns {number} how many there were
   */
  runTo(ms) {
    let applied = 0;
    for (let more = 1; more > 0; applied += more) more = this.playground.playUntil(ms);
    return applied;
  }

  /** The run's costs and results so far. @returns {Metrics} */
  get metrics() {
    if (!this.#metrics) this.#measuredMs = performance.now();
    return (this.#metrics ??= this.playground.metrics());
  }

  /** Whether anybody can send a request: without, there is nothing to measure. */
  get hasClients() {
    return this.about.clients > 0 && this.sheet.operations.length > 0;
  }

  get hasRegister() {
    return this.about.workloads.some(({ id }) => id === "register");
  }

  /** @returns {string[]} for each violated invariant, the sentence that says why */
  violated() {
    return this.frame.checks.flatMap(({ violated }) => (violated ? [reasonOf(this.page, violated).why] : []));
  }

  /** @param {import("../../run/page.js").ChangeKind} kind */
  refresh(kind) {
    // The metrics check the whole history each time: while it plays, only as often as the eye can follow.
    if (kind !== "play" || performance.now() - this.#measuredMs > MEASURED_EVERY_MS) this.#metrics = null;
    super.refresh(kind);
  }
}
