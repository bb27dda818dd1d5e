// The leaders over time, along the present branch: what the strip of time tells in bars. A copy of the run is stepped through
// in small portions, so that it is known of what is still to come, too; what is played on is noted as it is seen.

/** @typedef {import("../run/run-page.js").RunPage} RunPage */
/**
 * @typedef {{node: string, role: string, period: number, from: number, to: number}} Reign `role` is what the node does
 *   ("leads") where that is the same all along, else what it is ("coordinator")
 */

/** Longer runs, and larger clusters, are noted only as they are seen. */
const SCANNED_MAX = 3000;
const NODES_MAX = 50;
const PORTION_MS = 6;
/** The first movement comes first. */
const BEGINS_MS = 1200;

export class Reigns {
  /** The leader after a number of actions, as far as it is known. @type {(string | undefined)[]} */
  #seen = [];
  #branch = -1;
  #timer = 0;
  /** @type {any} */
  #copy = null;

  /** @param {RunPage} app @param {() => void} onNews */
  constructor(app, onNews) {
    this.app = app;
    this.onNews = onNews;
    app.on("refresh", () => this.#note());
    app.on("open", () => this.#begin());
    app.on("language", () => this.#begin());
  }

  /** @param {number} until the last moment that may be told @returns {Reign[]} */
  upTo(until) {
    /** @type {Reign[]} */
    const reigns = [];
    let former = "";
    for (let index = 0; index <= until && index < this.#seen.length; index++) {
      const leader = this.#seen[index] ?? former;
      const [node, period, role, activity] = leader.split("\n");
      const [nodeBefore, periodBefore, roleBefore] = former.split("\n");
      const present = reigns.at(-1);
      former = leader;
      if (!leader) continue;
      if (present && node === nodeBefore && period === periodBefore && role === roleBefore) {
        present.to = index;
        if (present.role !== activity) present.role = role;
      } else reigns.push({ node, role: activity || role, period: Number(period), from: index, to: index });
    }
    return reigns;
  }

  #note() {
    const { cursor, nodes } = this.app.run.frame;
    if (cursor.branch !== this.#branch) this.#begin();
    this.#seen[cursor.index] = leaderOf(nodes);
  }

  #begin() {
    clearTimeout(this.#timer);
    try {
      this.#copy?.free();
    } catch {
      // It went down with a panic.
    }
    this.#copy = null;
    this.#seen = [];
    const { cursor, nodes } = this.app.run.frame;
    this.#branch = cursor.branch;
    if (cursor.length === 0 || cursor.length > SCANNED_MAX || nodes.length > NODES_MAX) return;
    this.#timer = window.setTimeout(() => this.#scan(), BEGINS_MS);
  }

  #scan() {
    const { app } = this;
    try {
      if (!this.#copy) {
        const isShipped = app.run.scenarioId !== null && !app.run.isModified && app.run.frame.cursor.branch === 0;
        this.#copy = app.engine.Playground.fromText(isShipped ? app.run.scenarioText : app.run.playground.text());
        this.#copy.translator = app.run.playground.translator;
        this.#copy.seek(0, 0);
      }
      const end = performance.now() + PORTION_MS;
      const { length } = this.#copy.cursor();
      while (performance.now() < end) {
        const { index } = this.#copy.cursor();
        this.#seen[index] ??= leaderOf(this.#copy.nodes());
        if (index < length && this.#copy.forward()) continue;
        this.#copy.free();
        this.#copy = null;
        this.onNews();
        return;
      }
      this.#timer = window.setTimeout(() => this.#scan(), PORTION_MS);
    } catch {
      // Without it there are no bars for what is to come; what went wrong is told where it matters.
      this.#copy = null;
    }
  }
}

/**
 * The node that the protocol draws with a double edge; of several that of the latest period.
 * @param {import("../core/types.js").NodeState[]} nodes
 */
function leaderOf(nodes) {
  const leaders = nodes.filter(({ status, view }) => status === "up" && view.shape === "double");
  leaders.sort((one, other) => other.view.period - one.view.period);
  const [leader] = leaders;
  return leader ? [leader.name, leader.view.period, leader.view.role, leader.card.activity].join("\n") : "";
}
