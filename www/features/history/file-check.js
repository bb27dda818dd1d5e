// The check of one recorded history: its options, its verdicts so far, and the drawings of the chosen one.

import { Checker } from "./client.js";
import { limits } from "./limits.js";

/** @typedef {import("./checker.js").Facts} Facts */

/** The core's limit for a file. */
export const FILE_BYTES_MAX = 64 << 20;
/** The value of the option `guarantee` that checks transactions by the consistency models, not by levels. */
export const BY_MODELS = "models";

/**
 * The user's mappings in this tab, by the names of the columns of the file that they were made for.
 * @type {Map<string, Pick<FileCheck, "columns" | "words" | "nil" | "dateOrder">>}
 */
const mappings = new Map();

export class FileCheck {
  checker = new Checker();
  /** @type {"running" | "done" | "stopped" | "wrong" | "failed"} */
  state = "running";
  /** Why nothing can be checked. @type {import("../../i18n/phrase.js").Phrase} */
  why = "";
  /** The line that cannot be read. @type {number | null} */
  wrongLine = null;
  /** @type {Facts | null} */
  facts = null;
  /** @type {import("./checker.js").Standing | null} */
  standing = null;
  /** @type {Map<string, import("./checker.js").Verdict>} */
  verdicts = new Map();
  /** The core's conclusion from the verdicts so far. @type {import("./checker.js").Conclusion | null} */
  conclusion = null;
  /** @type {import("./checker.js").Ranking | null} */
  ranking = null;
  /** The levels of isolation, if these are checked in place of the models. @type {import("./checker.js").Level[]} */
  levels = [];
  /** @type {{model: string, picture: import("./checker.js").Picture} | null} */
  drawn = null;
  /** @type {{[name: string]: string}} */
  options = {};
  /**
   * The names of the options that apply to this history. They are kept after an invalid value, so that the user can
   * correct it.
   * @type {string[]}
   */
  offered = [];
  /** The first rows, if the format has names to map. @type {import("./checker.js").Preview | null} */
  preview = null;
  /** The field that the user has chosen for a column. @type {Map<string, string>} */
  columns = new Map();
  /** The meaning that the user has chosen for a word. @type {Map<string, string>} */
  words = new Map();
  /** The text that stands for a missing value (nil) in the file, as entered by the user. */
  nil = "";
  /** The order of day, month and year that the user has chosen, such as `dmy`. */
  dateOrder = "";
  /** The names of the columns, as they are read without a mapping; empty until they are known. */
  #header = "";
  #wanted = "";

  /**
   * @param {string} name @param {string | null} text null if the file is too large
   * @param {import("../../i18n/phrase.js").Phrase[]} omitted the core's sentences on the rest of the file's folder @param {() => void} changed
   */
  constructor(name, text, omitted, changed) {
    this.name = name;
    this.omitted = omitted;
    this.text = text;
    this.changed = changed;
    this.again();
  }

  /** Checks from the start, as after stopping or with other limits. */
  again() {
    Object.assign(this, { why: "", wrongLine: null, facts: null, standing: null, drawn: null, levels: [] });
    this.verdicts = new Map();
    this.conclusion = this.ranking = null;
    this.#wanted = "";
    this.state = this.text === null ? "wrong" : "running";
    this.changed();
    if (this.text === null) return;
    const { object = "", ...others } = this.options;
    const given = Object.entries(others).filter(
      ([name, value]) => value && !(name === "guarantee" && value === BY_MODELS),
    );
    const mapped = [
      ...[...this.columns].flatMap(([name, fields]) => fields.split(", ").map((one) => `column ${one}=${name}`)),
      ...[...this.words].map(([word, meaning]) => `word ${meaning}=${word}`),
      ...(this.nil ? [`word nil=${this.nil}`] : []),
      ...(this.dateOrder ? [`date-order ${this.dateOrder}`] : []),
    ];
    // The core reads the object, then a line for each option.
    const lines = [object, "for page", ...given.map((option) => option.join(" ")), ...mapped].join("\n");
    const byLevels = others.guarantee !== BY_MODELS;
    const question = { text: this.text, object: lines, byLevels, isFile: true, ...limits.asked };
    this.checker.judge(question, (answer) => {
      this.#hear(answer);
      this.changed();
    });
  }

  /** @param {import("./client.js").Answer} answer */
  #hear(answer) {
    if ("conclusion" in answer) [this.conclusion, this.ranking] = [answer.conclusion, answer.ranking];
    switch (answer.kind) {
      case "opened":
        this.facts = answer.facts;
        this.offered = optionsFor(answer.facts);
        break;
      case "preview":
        this.preview = answer.preview ?? this.preview;
        if (answer.preview && !this.#header) this.#recallMapping(answer.preview);
        break;
      case "standing": {
        const { model, verdict } = (this.standing = answer.standing);
        if (model && verdict) this.verdicts.set(model, verdict);
        break;
      }
      case "levels":
        this.levels = answer.levels;
        this.verdicts = new Map(answer.levels.map(({ id, verdict }) => [id, verdict]));
        break;
      case "picture":
        this.drawn = answer;
        break;
      case "done":
      case "stopped":
        this.state = answer.kind;
        break;
      case "wrong":
      case "failed":
        [this.state, this.why] = [answer.kind, answer.message];
        this.wrongLine = answer.kind === "wrong" ? answer.line : null;
    }
  }

  /** True if the user has mapped anything. */
  get isMapped() {
    return this.columns.size + this.words.size > 0 || this.nil !== "" || this.dateOrder !== "";
  }

  /** @param {import("./checker.js").Preview} preview */
  #recallMapping({ columns }) {
    // The fields of JSON have no order.
    this.#header = JSON.stringify(columns.map(({ name }) => name).toSorted());
    Object.assign(this, mappings.get(this.#header));
    if (this.isMapped) this.again();
  }

  #keepMapping() {
    const { columns, words, nil, dateOrder } = this;
    mappings.set(this.#header, { columns, words, nil, dateOrder });
    this.again();
  }

  stop() {
    this.checker.stop();
  }

  /** Checks with another value of an option; empty for the usual one. @param {string} name @param {string} value */
  set(name, value) {
    if (name === "object") [this.options, this.offered] = [{}, []];
    this.options[name] = value;
    this.again();
  }

  /** Maps a column or word; `ours` is empty to undo that. @param {Map<string, string>} pairs @param {string} theirs @param {string} ours */
  map(pairs, theirs, ours) {
    if (ours) pairs.set(theirs, ours);
    else pairs.delete(theirs);
    this.#keepMapping();
  }

  /** @param {string} text */
  setNil(text) {
    this.nil = text;
    this.#keepMapping();
  }

  /** @param {string} order */
  setDateOrder(order) {
    this.dateOrder = order;
    this.#keepMapping();
  }

  /** Asks for the drawings of a model, and again once it has a verdict. @param {string} model */
  draw(model) {
    const wanted = `${model} ${this.verdicts.has(model)}`;
    // A failed worker is replaced by one that has no history until it is checked again.
    if (!this.facts || this.state === "failed" || wanted === this.#wanted) return;
    this.#wanted = wanted;
    this.checker.picture(model);
  }
}

/** The options that apply to a history. @param {Facts} facts */
function optionsFor({ object, models }) {
  if (object === "long-fork") return ["group-size"];
  if (object === "bank")
    return models[0] === "rule" ? ["total-amount", "negative-balances"] : ["guarantee", "initial", "nil"];
  return object === "register" || object === "kv" ? ["initial", "nil"] : [];
}
