// The history being checked and its verdicts: the run up to the present moment, or a file. The run is
// checked again whenever its history has grown, one check at a time.

import { isCoreError, isLost } from "../../core/errors.js";
import { callCoreAsync } from "../../core/engine.js";
import { recall, remember } from "../../lib/storage.js";
import { Checker } from "./client.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./checker.js").Facts} Facts */
/** @typedef {import("./checker.js").Picture} Picture */
/** @typedef {import("./checker.js").Standing} Standing */
/** @typedef {import("./checker.js").Verdict} Verdict */

/** A check that is overtaken by its run goes on for so long, so that some come to an end. */
const OVERTAKEN_MS = 700;
/** While a run plays its history is read this often at most. */
const READ_EVERY_MS = 300;
/** The most histories that are remembered with their verdicts. */
const KNOWN_MAX = 40;
/** The core's limit for a file. */
export const FILE_BYTES_MAX = 64 << 20;

export const MEMORY_MB = [64, 256, 1024];
export const STEPS = [1e6, 5e7, 1e9];

/** @typedef {{text: string, facts: Facts | null, verdicts: Map<string, Verdict>, isWhole: boolean}} Known */

/**
 * The verdict with the places that operations have in the run.
 * @param {Verdict} verdict @param {number} before
 * @returns {Verdict}
 */
function ofRun(verdict, before) {
  if (!before) return verdict;
  const { at, culprits, orders, anomaly } = verdict;
  return {
    ...verdict,
    at: at === null || at < before ? null : at - before,
    culprits: culprits.map((culprit) => ({ ...culprit, place: culprit.place - before })),
    anomaly: anomaly && { ...anomaly, circle: anomaly.circle.map((one) => ({ ...one, place: one.place - before })) },
    orders: orders.map((order) => ({
      ...order,
      places: order.places.filter((place) => place >= before).map((place) => place - before),
    })),
  };
}

export class Record {
  checker = new Checker();
  /** The shown history: the run's history, or that of a file. @type {Known | null} */
  shown = null;
  /** Its verdicts of before, for models that have none yet. @type {Map<string, Verdict>} */
  former = new Map();
  /** @type {Standing | null} */
  standing = null;
  /** @type {"idle"|"running"|"done"|"stopped"|"wrong"|"failed"} */
  state = "idle";
  /** Why nothing can be checked. */
  why = "";
  /**
   * `offered` names the options that apply; it outlasts a wrong value, so that the value can be corrected.
   * @type {{name: string, number: number, text: string, options: {[name: string]: string}, offered: string[]} | null}
   */
  file = null;
  /** @type {Picture | null} */
  picture = null;
  memoryMb = choice("judge-memory", MEMORY_MB, 256);
  steps = choice("judge-steps", STEPS, 5e7);

  /** @type {Map<string, Known>} */
  #known = new Map();
  /** The newest history while an older one is checked. @type {string | null} */
  #next = null;
  #beganAt = 0;
  #readAt = 0;
  #timer = 0;
  #isReading = false;
  /** Counts the files that were opened: the last of them is checked. */
  #opened = 0;

  /** @param {App} app @param {() => void} changed */
  constructor(app, changed) {
    this.app = app;
    this.changed = changed;
  }

  /** Follows the run. */
  async follow() {
    if (this.file || this.#isReading || !this.app.run.playground) return;
    const wait = this.app.playback.playing ? this.#readAt + READ_EVERY_MS - performance.now() : 0;
    if (wait > 0) {
      clearTimeout(this.#timer);
      this.#timer = window.setTimeout(() => void this.follow(), wait);
      return;
    }
    this.#isReading = true;
    const { playground } = this.app.run;
    try {
      const text = await callCoreAsync(() => playground.history());
      if (playground === this.app.run.playground && !this.file) this.#take(text);
    } catch (error) {
      // Changes of the run do not matter while a file is checked.
      if (playground !== this.app.run.playground || this.file) return;
      if (!isCoreError(error) && !(error instanceof TypeError)) return this.app.fail(error);
      if (this.state === "running") this.checker.stop();
      this.#next = null;
      this.#rest(isLost(error) ? "failed" : "wrong", /** @type {Error} */ (error).message);
    } finally {
      this.#isReading = false;
      this.#readAt = performance.now();
      if (playground !== this.app.run.playground) void this.follow();
    }
  }

  /** Forgets what the run before left. */
  reset() {
    if (this.file) return;
    this.former = new Map();
    this.shown = this.standing = null;
  }

  /** @param {string} text */
  #take(text) {
    if (this.shown?.text === text && this.state !== "wrong") return;
    const known = this.#known.get(text);
    if (known) {
      if (this.state === "running") this.checker.stop();
      this.#next = null;
      this.#show(known);
      this.#rest("done");
    } else if (this.state === "running" && performance.now() - this.#beganAt < OVERTAKEN_MS) {
      const isFirst = this.#next === null;
      this.#next = text;
      if (isFirst) window.setTimeout(() => this.#goOn(), OVERTAKEN_MS);
    } else {
      this.#begin(text, null);
    }
  }

  #goOn() {
    const text = this.#next;
    this.#next = null;
    if (text !== null && !this.file) this.#begin(text, null);
  }

  /** @param {Known} known */
  #show(known) {
    if (this.shown) this.former = new Map([...this.former, ...this.shown.verdicts]);
    this.shown = known;
    this.standing = null;
    this.picture = null;
  }

  /** @param {"done"|"stopped"|"wrong"|"failed"} state @param {string} [why] */
  #rest(state, why = "") {
    this.state = state;
    this.why = why;
    this.standing = null;
    if (state === "wrong") {
      this.shown = null;
      this.former = new Map();
    }
    this.changed();
  }

  /** @param {string} text @param {string | null} object */
  #begin(text, object) {
    /** @type {Known} */
    const known = { text, facts: null, verdicts: new Map(), isWhole: false };
    // Operations that were open before the run come first in its history and are none of its own.
    const before = this.file ? 0 : (text.match(/^\{"client":"before the run"/gm)?.length ?? 0);
    this.#show(known);
    this.state = "running";
    this.why = "";
    this.#beganAt = performance.now();
    this.checker.judge({ text, object, steps: this.steps, memoryBytes: this.memoryMb * 2 ** 20 }, (answer) => {
      switch (answer.kind) {
        case "opened":
          known.facts = answer.facts;
          if (this.file) this.file.offered = optionsFor(answer.facts);
          break;
        case "standing":
          this.standing = answer.standing;
          if (answer.standing.model && answer.standing.verdict)
            known.verdicts.set(answer.standing.model, ofRun(answer.standing.verdict, before));
          break;
        case "picture":
          if (this.shown === known) this.picture = answer.picture;
          break;
        case "done":
          known.isWhole = true;
          if (this.state !== "running") break;
          if (!this.file) this.#keep(known);
          this.#rest("done");
          this.#goOn();
          break;
        case "stopped":
          if (this.state === "running") this.#rest("stopped");
          break;
        case "wrong":
        case "failed":
          this.#rest(answer.kind, answer.message);
          this.#goOn();
      }
      this.changed();
    });
    this.changed();
  }

  /** @param {Known} known */
  #keep(known) {
    this.#known.set(known.text, known);
    const oldest = this.#known.keys().next().value;
    if (this.#known.size > KNOWN_MAX && oldest !== undefined) this.#known.delete(oldest);
  }

  /** The status of a model; of a history that has just grown also what was known before. @param {string} model */
  verdict(model) {
    return this.shown?.verdicts.get(model) ?? (this.state === "running" ? this.former.get(model) : undefined) ?? null;
  }

  /** True if a verdict is one of before. @param {string} model */
  isFormer(model) {
    return !this.shown?.verdicts.has(model);
  }

  stop() {
    this.#next = null;
    this.checker.stop();
  }

  /** Checks what is shown once more, as after stopping or with other limits. */
  again() {
    this.#known.clear();
    if (this.file) this.#begin(this.file.text, optionsText(this.file.options));
    else if (this.shown) this.#begin(this.shown.text, null);
    else void this.follow();
  }

  /** @param {number} memoryMb @param {number} steps */
  limit(memoryMb, steps) {
    this.memoryMb = memoryMb;
    this.steps = steps;
    remember("judge-memory", String(memoryMb));
    remember("judge-steps", String(steps));
    this.again();
  }

  /** Checks a file in place of the run, which stays as it is. @param {File} file */
  async open(file) {
    this.app.playback.pause();
    const isTooLarge = file.size > FILE_BYTES_MAX;
    const ticket = ++this.#opened;
    const text = isTooLarge ? "" : textIn(await file.arrayBuffer());
    // Another one was opened while this one was read.
    if (ticket !== this.#opened) return;
    this.#next = null;
    this.former = new Map();
    this.shown = null;
    this.file = { name: file.name, number: ticket, text, options: {}, offered: [] };
    if (isTooLarge) this.#rest("wrong", this.app.t("consistency.tooLarge", { mb: FILE_BYTES_MAX / 2 ** 20 }));
    else this.#begin(text, optionsText({}));
  }

  /** Checks the file with another value of an option; empty for the usual one. @param {string} name @param {string} value */
  set(name, value) {
    if (!this.file) return;
    if (name === "object") Object.assign(this.file, { options: {}, offered: [] });
    this.file.options[name] = value;
    this.former = new Map();
    this.shown = null;
    this.#begin(this.file.text, optionsText(this.file.options));
  }

  /** Back to the run. */
  close() {
    this.#opened++;
    if (this.state === "running") this.checker.stop();
    this.file = this.picture = this.shown = this.standing = null;
    this.state = "idle";
    this.former = new Map();
    void this.follow();
    this.changed();
  }
}

/** Options as the core reads them: the object, then a line for each. @param {{[name: string]: string}} options */
function optionsText({ object = "", ...options }) {
  const given = Object.entries(options).filter(([, value]) => value);
  return [object, ...given.map((option) => option.join(" "))].join("\n");
}

/**
 * The text of a file as people save them: editors of Windows write UTF-16, and a mark before it that says so.
 * @param {ArrayBuffer} content
 */
function textIn(content) {
  const mark = content.byteLength < 2 ? 0 : new DataView(content).getUint16(0);
  return new TextDecoder(mark === 0xfffe ? "utf-16le" : mark === 0xfeff ? "utf-16be" : "utf-8").decode(content);
}

/** @param {string} name @param {number[]} values @param {number} usual */
function choice(name, values, usual) {
  const value = Number(recall(name));
  return values.includes(value) ? value : usual;
}

/** The options that apply to a history. @param {import("./checker.js").Facts} facts */
function optionsFor({ object, models }) {
  if (object === "long-fork") return ["group-size"];
  if (object === "bank")
    return models[0] === "rule" ? ["total-amount", "negative-balances"] : ["guarantee", "initial", "nil"];
  return object === "register" || object === "kv" ? ["initial", "nil"] : [];
}
