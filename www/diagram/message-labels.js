// The stage's labels of messages, for those that the diagram shows as well: the core knows it only while a message
// is in flight. So those of the past and of the recorded future are read from a copy of the run, each at a moment at
// which it flew.

import { fetchMore } from "../core/engine.js";
import { DONE, inSlices, replayed } from "../run/slices.js";

/** @typedef {import("../run/run-page.js").RunPage} RunPage */
/** @typedef {import("../core/types.js").MessageLabel} Label */

/** Longer runs are not copied: their messages are named as they are seen in flight. */
const COPIED_MAX = 20_000;
const PORTION_MS = 8;
/** A copy is made anew after many times what the last one took. */
const COST_FACTOR = 20;

export class MessageLabels {
  /** By the number of the message; null for what has none. @type {Map<number, Label | null>} */
  #labels = new Map();
  /** When a message that was asked for is taken or lost. @type {Map<number, number>} */
  #wanted = new Map();
  #key = "";
  /** @type {object | null} */
  #playground = null;
  /** @type {any} */
  #copy = null;
  /** The number of its actions. */
  #length = 0;
  #timer = 0;
  #copiedAt = 0;
  #cost = 0;

  /** @param {RunPage} app @param {() => void} onNews */
  constructor(app, onNews) {
    this.app = app;
    this.onNews = onNews;
  }

  /** Forgets what belongs to another run, branch or language. */
  #follow() {
    const { app } = this;
    const key = `${app.run.frame.cursor.branch} ${app.language}`;
    if (key === this.#key && app.run.playground === this.#playground) return;
    this.#clear();
    this.#key = key;
    this.#playground = app.run.playground;
  }

  #clear() {
    clearTimeout(this.#timer);
    this.#timer = 0;
    this.#key = "";
    this.#labels.clear();
    this.#wanted.clear();
    this.#drop();
    this.#copiedAt = 0;
  }

  /**
   * The stage's label of a message; undefined as long as that is not known.
   * @param {Pick<import("./scene.js").Line, "message" | "sent" | "action">} line
   * @returns {Label | null | undefined}
   */
  of({ message, sent, action }) {
    this.#follow();
    const known = this.#labels.get(message);
    if (known !== undefined) return known;
    const { index } = this.app.run.frame.cursor;
    const isInFlight = sent <= index && (action < 0 || action >= index);
    const label = isInFlight
      ? /** @type {Label | undefined} */ (this.app.run.playground.label(message, true))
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
    // Meanwhile something else may have been opened.
    const isOver = () => key !== this.#key || playground !== this.#playground;
    try {
      const wanted = [...this.#wanted].sort((one, other) => one[1] - other[1]);
      if (this.#length <= wanted[wanted.length - 1][1]) await this.#renew(isOver);
      if (isOver()) return;
      const end = performance.now() + PORTION_MS;
      for (const [message, action] of wanted) {
        if (performance.now() > end || this.#length <= action) break;
        this.#copy.seek(0, action);
        this.#labels.set(message, this.#copy.label(message, true) ?? null);
        this.#wanted.delete(message);
      }
    } catch {
      // Without them messages are lines without words; what went wrong is told where it matters.
      if (!isOver()) this.#wanted.clear();
    }
    if (isOver()) return;
    this.#timer = 0;
    if (this.#wanted.size > 0) {
      const isThere = this.#length > Math.min(...this.#wanted.values());
      const wait = isThere ? 0 : this.#copiedAt + this.#cost * COST_FACTOR - performance.now();
      this.#timer = window.setTimeout(() => this.#read(), Math.max(0, wait));
    }
    this.onNews();
  }

  /** Copies the run anew, though not at every step of one that grows. @param {() => boolean} isOver */
  async #renew(isOver) {
    if (this.#copiedAt > 0 && performance.now() < this.#copiedAt + this.#cost * COST_FACTOR) return;
    const { app } = this;
    const isBuiltIn = app.run.scenarioId !== null && !app.run.isModified && app.run.frame.cursor.branch === 0;
    // The printer of runs is a part of the core that many never need.
    if (!isBuiltIn) await fetchMore();
    if (isOver()) return;
    const began = performance.now();
    this.#drop();
    const text = isBuiltIn ? app.run.scenarioText : app.run.playground.text();
    const { playground } = await replayed(null, () => app.engine.Playground.beginText(text), isOver);
    if (isOver()) return playground.free();
    this.#copy = playground;
    this.#copy.translator = app.run.playground.translator;
    this.#length = this.#copy.cursor().length;
    // A built-in run may have been played on beyond its end: so it goes on by itself.
    this.#copy.seek(0, this.#length);
    const piece = () => {
      if (this.#length >= app.run.frame.cursor.length || !playground.forward()) return DONE;
      this.#length++;
      return 0;
    };
    if (isBuiltIn) await inSlices(null, piece, isOver);
    this.#copiedAt = performance.now();
    this.#cost = this.#copiedAt - began;
  }

  #drop() {
    try {
      this.#copy?.free();
    } catch {
      // It went down with a panic.
    }
    this.#copy = null;
    this.#length = 0;
  }
}
