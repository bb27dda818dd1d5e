// The labels of the diagram's messages. For a past or future message the core replays a few actions, so those labels
// are read between frames, in portions.

/** @typedef {import("../run/run-page.js").RunPage} RunPage */
/** @typedef {import("../core/types.js").MessageLabel} Label */

const PORTION_MS = 8;

export class MessageLabels {
  /** By message id; null for a message without a label. @type {Map<number, Label | null>} */
  #labels = new Map();
  /** By message id, the action that ends each message whose label is still to be read. @type {Map<number, number>} */
  #wanted = new Map();
  #key = "";
  /** @type {object | null} */
  #playground = null;
  #timer = 0;

  /** @param {RunPage} app @param {() => void} onChange */
  constructor(app, onChange) {
    this.app = app;
    this.onChange = onChange;
  }

  /** Forgets the labels of another run, branch or language. */
  #follow() {
    const { run, language } = this.app;
    const key = `${run.frame.cursor.branch} ${language}`;
    if (key === this.#key && run.playground === this.#playground) return;
    this.#key = key;
    this.#playground = run.playground;
    this.#labels.clear();
    this.#wanted.clear();
  }

  /**
   * The label of a message; undefined while it has not been read yet.
   * @param {import("../drawing/layouts/diagram/types.js").Message} message
   * @returns {Label | null | undefined}
   */
  of({ id: message, sent, action }) {
    this.#follow();
    const known = this.#labels.get(message);
    if (known !== undefined) return known;
    const { index } = this.app.run.frame.cursor;
    const isInFlight = sent <= index && (action < 0 || action >= index);
    const label = isInFlight ? this.#read(message) : undefined;
    if (label) this.#labels.set(message, label);
    else if (action >= 0) {
      this.#wanted.set(message, action);
      if (!this.#timer) this.#timer = window.setTimeout(() => this.#readWanted());
    }
    return label;
  }

  /** @param {number} message @param {number} [at] the step at which it is in flight, if not the present one */
  #read(message, at) {
    return /** @type {Label | undefined} */ (this.app.withNames(this.app.run.playground.label(message, true, at)));
  }

  #readWanted() {
    this.#follow();
    const end = performance.now() + PORTION_MS;
    try {
      for (const [message, action] of this.#wanted) {
        this.#labels.set(message, this.#read(message, action) ?? null);
        this.#wanted.delete(message);
        if (performance.now() > end) break;
      }
    } catch {
      // The diagram works without labels, and the run itself reports errors of the core.
      for (const message of this.#wanted.keys()) this.#labels.set(message, null);
      this.#wanted.clear();
    }
    this.#timer = this.#wanted.size > 0 ? window.setTimeout(() => this.#readWanted()) : 0;
    this.onChange();
  }
}
