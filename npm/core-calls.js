// The functions that core.d.ts declares. All other exports of wasm-bindgen's generated JavaScript are internal.

import * as glue from "../pkg/consensus_playground.js";
import { SHAPES, shaped } from "./core-results.js";

/** @import { Shape } from "./core-results.js" */

/**
 * Maps each lazily loaded part of the core to the name by which `load` fetches it.
 * @type {Record<string, string | undefined>}
 */
const FEATURES = { explore: "search", judge: "history" };

/** @param {string} code @param {string} argument as it is written in a call of `load` */
const notLoaded = (code, argument) => ({
  kind: "load",
  code,
  message: `this call needs \`await load(${argument})\` first`,
  line: null,
  column: null,
});

/** False in a browser until `load` has fetched the core. */
function hasStarted() {
  try {
    return Boolean(glue.coreExports());
  } catch {
    return false;
  }
}

/** @param {unknown} error what the glue has thrown */
function declaredError(error) {
  if (error instanceof Error) return hasStarted() ? error : notLoaded("core", "");
  const { kind, code } = Object(error);
  if (kind === "frozen") return notLoaded("link", "link");
  const name = kind === "protocol" ? code : kind === "part" && FEATURES[code];
  return name ? notLoaded(name, `"${name}"`) : shaped(error, SHAPES.error);
}

/**
 * Calls the WebAssembly core, and converts its result or error to the form that core.d.ts declares.
 * @template T
 * @param {() => T} ask
 * @param {true | Shape} [shape]
 */
function call(ask, shape = true) {
  try {
    return /** @type {T} */ (shaped(ask(), shape));
  } catch (error) {
    throw declaredError(error);
  }
}

/** @param {string} text */
export const transcriptOf = (text) => call(() => glue.transcriptOf(text));

/** @param {string} link */
export const shortenLink = (link) => call(() => glue.shortenLink(link));

/** @param {Uint8Array} bytes */
export const addModule = (bytes) => call(() => glue.addModule(bytes));

/** @type {typeof glue.judgeHistory} */
export const judgeHistory = (text, format, object, guarantee) =>
  call(() => glue.judgeHistory(text, format, object, guarantee), SHAPES.judgedFile);

export class Playground {
  #run;

  /** @param {glue.Playground} run */
  constructor(run) {
    this.#run = run;
  }

  /** @param {string} text */
  static fromText(text) {
    return new Playground(call(() => glue.Playground.fromText(text)));
  }

  /** @param {string} link */
  static fromLink(link) {
    return new Playground(call(() => glue.Playground.fromLink(link)));
  }

  cursor() {
    return call(() => this.#run.cursor(), SHAPES.cursor);
  }

  /** @param {number} branch @param {number} index */
  seek(branch, index) {
    call(() => this.#run.seek(branch, index));
  }

  forward() {
    return call(() => this.#run.forward());
  }

  /** @param {number} ms */
  runUntil(ms) {
    return call(() => this.#run.runUntil(ms));
  }

  /** @param {{type: string}} action */
  act(action) {
    call(() => this.#run.act(action));
  }

  /** @param {{type: string}} action */
  can(action) {
    return call(() => this.#run.can(action), SHAPES.error);
  }

  nodes() {
    return call(() => this.#run.nodes(), SHAPES.node);
  }

  clients() {
    return call(() => this.#run.clients(), SHAPES.client);
  }

  checks() {
    return call(() => this.#run.checks(), SHAPES.check);
  }

  expectations() {
    return call(() => this.#run.expectations(), SHAPES.expectation);
  }

  text() {
    return call(() => this.#run.text());
  }

  /** @param {boolean} whole */
  link(whole) {
    return call(() => this.#run.link(whole));
  }

  history() {
    return call(() => this.#run.history());
  }

  free() {
    this.#run.free();
  }
}

export class Explorer {
  #search;

  /** @param {glue.Explorer} search */
  constructor(search) {
    this.#search = search;
  }

  /** @param {string} text @param {string} request */
  static fromText(text, request) {
    return new Explorer(call(() => glue.Explorer.fromText(text, request)));
  }

  /** @param {number} states */
  advance(states) {
    return call(() => this.#search.advance(states));
  }

  view() {
    return call(() => this.#search.view(), SHAPES.progress);
  }

  report() {
    return call(() => this.#search.report(), SHAPES.report);
  }

  story() {
    return call(() => this.#search.counterexample(), SHAPES.story);
  }

  free() {
    this.#search.free();
  }
}

export class Judging {
  #check;

  /** @param {glue.Judging} check */
  constructor(check) {
    this.#check = check;
  }

  /** @param {Parameters<typeof glue.Judging.fromText>} values */
  static fromText(...values) {
    return new Judging(call(() => glue.Judging.fromText(...values)));
  }

  facts() {
    return call(() => this.#check.facts(), SHAPES.facts);
  }

  /** @param {number} steps */
  advance(steps) {
    return call(() => this.#check.advance(steps), SHAPES.standing);
  }

  levels() {
    return call(() => this.#check.levels(), SHAPES.level);
  }

  conclusion() {
    return call(() => this.#check.conclusion(), SHAPES.conclusion);
  }

  free() {
    this.#check.free();
  }
}
