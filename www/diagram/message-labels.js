// The labels of past and future messages. The core labels a message only while it is in flight, so other labels are
// read from a copy of the run that seeks to each message.

import { fetchMore } from "../core/engine.js";
import { DONE, inSlices, replayed } from "../run/slices.js";
import { COST_FACTOR } from "./content.js";

/** @typedef {import("../run/run-page.js").RunPage} RunPage */
/** @typedef {import("../core/types.js").MessageLabel} Label */

/** Longer runs are not copied: their messages are named as they are seen in flight. */
const COPIED_MAX = 20_000;
const PORTION_MS = 8;

export class MessageLabels {
  /** By message id; null for a message without a label. @type {Map<number, Label | null>} */
  #labels = new Map();
  /** By message id, the action that ends each message whose label is still to be read. @type {Map<number, number>} */
  #wanted = new Map();
  #key = "";
  /** @type {object | null} */
  #playground = null;
  /** @type {any} */
  #copy = null;
  /** The number of actions in the copy. */
  #length = 0;
  #timer = 0;
  #copiedAt = 0;
  #cost = 0;

  /** @param {RunPage} app @param {() => void} onChange */
  constructor(app, onChange) {
    this.app = app;
    this.onChange = onChange;
  }

  /** Forgets the labels of another run, branch or language. */
  #follow() {
    const { app } = this;
    const key = `${app.run.frame.cursor.branch} ${app.language}`;
    if (key === this.#key && app.run.playground === this.#playground) return;
    this.#key = key;
    this.#playground = app.run.playground;
    clearTimeout(this.#timer);
    this.#timer = 0;
    this.#labels.clear();
    this.#wanted.clear();
    this.#drop();
    this.#copiedAt = 0;
  }

  /**
   * Undefined while the label is being read.
   * @param {import("../drawing/layouts/diagram/types.js").Message} message
   * @returns {Label | null | undefined}
   */
  of({ id: message, sent, action }) {
    this.#follow();
    const known = this.#labels.get(message);
    if (known !== undefined) return known;
    const { index } = this.app.run.frame.cursor;
    const isInFlight = sent <= index && (action < 0 || action >= index);
    const label = isInFlight
      ? /** @type {Label | undefined} */ (this.app.withNames(this.app.run.playground.label(message, true)))
      : undefined;
    if (label) this.#labels.set(message, label);
    else if (action >= 0) this.#want(message, action);
    return label;
  }

  /** @param {number} message @param {number} action */
  #want(message, action) {
    if (this.app.run.frame.cursor.length > COPIED_MAX) return;
    this.#wanted.set(message, action);
    this.#timer ||= window.setTimeout(() => this.#read());
  }

  async #read() {
    const playground = this.#playground;
    const key = this.#key;
    const isStale = () => key !== this.#key || playground !== this.#playground;
    try {
      const wanted = [...this.#wanted].sort((one, other) => one[1] - other[1]);
      if (this.#length <= wanted[wanted.length - 1][1]) await this.#renew(isStale);
      if (isStale()) return;
      const end = performance.now() + PORTION_MS;
      for (const [message, action] of wanted) {
        if (performance.now() > end || this.#length <= action) break;
        this.#copy.seek(0, action);
        this.#labels.set(message, this.app.withNames(this.#copy.label(message, true)) ?? null);
        this.#wanted.delete(message);
      }
    } catch {
      // The diagram works without labels, and the run itself reports errors of the core.
      if (!isStale()) this.#wanted.clear();
    }
    if (isStale()) return;
    this.#timer = 0;
    if (this.#wanted.size > 0) {
      const isCopied = this.#length > Math.min(...this.#wanted.values());
      const wait = isCopied ? 0 : this.#copiedAt + this.#cost * COST_FACTOR - performance.now();
      this.#timer = window.setTimeout(() => this.#read(), Math.max(0, wait));
    }
    this.onChange();
  }

  /** Copies the run again, unless the last copy is too recent for its cost. @param {() => boolean} isStale */
  async #renew(isStale) {
    if (this.#copiedAt > 0 && performance.now() < this.#copiedAt + this.#cost * COST_FACTOR) return;
    const { app } = this;
    const isBuiltIn = app.run.isBuiltIn && app.run.frame.cursor.branch === 0;
    // Printing a run needs a part of the core that is loaded on demand.
    if (!isBuiltIn) await fetchMore();
    if (isStale()) return;
    const began = performance.now();
    this.#drop();
    const text = isBuiltIn ? app.run.scenarioText : app.run.playground.text();
    const { playground } = await replayed(null, () => app.engine.Playground.beginText(text), isStale);
    if (isStale()) return playground.free();
    this.#copy = playground;
    this.#copy.translator = app.run.playground.translator;
    this.#length = this.#copy.cursor().length;
    // A built-in run may have been played beyond the end of its text, so the copy catches up.
    this.#copy.seek(0, this.#length);
    const piece = () => {
      if (this.#length >= app.run.frame.cursor.length || !playground.forward()) return DONE;
      this.#length++;
      return 0;
    };
    if (isBuiltIn) await inSlices(null, piece, isStale);
    this.#copiedAt = performance.now();
    this.#cost = this.#copiedAt - began;
  }

  #drop() {
    try {
      this.#copy?.free();
    } catch {
      // After a panic of the core there is nothing to free.
    }
    this.#copy = null;
    this.#length = 0;
  }
}
