// A run in the core, as the page uses it. Each method is that of the generated class (src/page/wasm.rs), with two
// additions: a fetched module is installed when a call needs it, also after a panic, and the result is translated.

import { Playground as Core, lastPanic, panicOnPurpose } from "../../pkg/consensus_playground.js";
import { callCore, fetchMore, templateOf } from "./engine.js";
import { fieldsOf } from "./fields.js";

export class Playground {
  /** Null on an English page. @type {import("../i18n/messages.js").Translator | null} */
  translator = null;
  #core;

  /** @param {Core} core */
  constructor(core) {
    this.#core = core;
  }

  static fromText = (/** @type {string} */ text) => new Playground(callCore(() => Core.fromText(text)));
  static beginText = (/** @type {string} */ text) => new Playground(callCore(() => Core.beginText(text)));
  static beginLink = (/** @type {string} */ link) => new Playground(callCore(() => Core.beginLink(link)));
  static qrModules = (/** @type {string} */ text) => callCore(() => Core.qrModules(text));

  /** A scenario's text with a title and a summary. @param {string} text @param {object} words */
  static described = (text, words) => callCore(() => Core.described(text, fieldsOf(words)));

  /** Undefined if the query names no protocol. @param {string} query */
  static fromQuery(query) {
    const core = callCore(() => Core.fromQuery(query));
    return core && new Playground(core);
  }

  /** This run with another source for its protocol. @param {string} source */
  beginRewriting(source) {
    return new Playground(callCore(() => this.#core.beginRewriting(source)));
  }

  /** @param {Playground} before */
  rewrite(before) {
    return this.#core.rewrite(before.#core);
  }

  /** Throws after a panic: the run's memory then belongs to another instance, which only the other methods check. */
  free() {
    this.#core.nextMs();
    this.#core.free();
  }

  // The scenario
  sheet = this.#method("sheet");
  about = this.#method("about");
  notes = this.#method("notes");
  note = this.#method("note");
  expectations = this.#method("expectations");

  // Time
  replay = this.#method("replay");
  stop = this.#method("stop");
  cursor = this.#method("cursor");
  branches = this.#method("branches");
  seek = this.#method("seek");
  forward = this.#method("forward");
  next = this.#method("next");
  nextMs = this.#method("nextMs");
  playUntil = this.#method("playUntil");
  limit = this.#method("limit");
  setNow = this.#method("setNow");
  setPace = this.#method("setPace");
  act = this.#method("act");
  can = this.#method("can");

  // The present step
  nodes = this.#method("nodes");
  figure = this.#method("figure");
  clients = this.#method("clients");
  messages = this.#method("messages");
  label = this.#method("label");
  cuts = this.#method("cuts");
  last = this.#method("last");
  rules = this.#method("rules");
  notableRulesOff = this.#method("notableRulesOff");
  upcoming = this.#method("upcoming");
  checks = this.#method("checks");
  meters = this.#method("meters");
  inspect = this.#method("inspect");

  // The whole branch
  diagram = this.#method("diagram");
  statuses = this.#method("statuses");
  operations = this.#method("operations");
  describe = this.#method("describe");
  transcript = this.#method("transcript");
  leaderSpans = this.#method("leaderSpans");
  setInterventions = this.#method("setInterventions");

  // In `part_more`
  text = this.#method("text");
  link = this.#method("link");
  query = this.#method("query");
  divergence = this.#method("divergence");
  fingerprint = this.#method("fingerprint");
  json = this.#method("json");
  jsonActions = this.#method("jsonActions");
  mermaid = this.#method("mermaid");
  mermaidNotes = this.#method("mermaidNotes");
  setTitle = this.#method("setTitle");
  setNote = this.#method("setNote");
  setup = this.#method("setup");
  withSetup = this.#method("withSetup");
  newRun = this.#method("newRun");
  forComparison = this.#method("forComparison");
  forProtocol = this.#method("forProtocol");
  program = this.#method("program");
  lies = this.#method("lies");
  snapshotCut = this.#method("snapshotCut");
  formulas = this.#method("formulas");
  metrics = this.#method("metrics");
  tradeoff = this.#method("tradeoff");
  bounds = this.#method("bounds");
  caveats = this.#method("caveats");
  doubt = this.#method("doubt");
  figureFailure = this.#method("figureFailure");
  missed = this.#method("missed");
  preventions = this.#method("preventions");
  replayWith = this.#method("replayWith");
  branchLike = this.#method("branchLike");
  searchText = this.#method("searchText");
  searchStart = this.#method("searchStart");
  checkStart = this.#method("checkStart");

  // In `part_explore`
  searchOptions = this.#method("searchOptions");
  searchForm = this.#method("searchForm");
  searchPlan = this.#method("searchPlan");
  knownCounterexamples = this.#method("knownCounterexamples");
  after = this.#method("after");
  checkPlan = this.#method("checkPlan");

  // In `part_code`
  code = this.#method("code");

  // In `part_design`
  design = this.#method("design");
  openChoice = this.#method("openChoice");
  choose = this.#method("choose");
  edit = this.#method("edit");
  lasso = this.#method("lasso");

  // In `part_lanes`, `part_course` and `part_judge`
  lanes = this.#method("lanes");
  quiz = this.#method("quiz");
  reached = this.#method("reached");
  history = this.#method("history");
  versions = this.#method("versions");

  /**
   * @template {keyof Core & string} Name
   * @param {Name} name
   * @returns {Core[Name]}
   */
  #method(name) {
    const call = (/** @type {unknown[]} */ ...values) => {
      const result = callCore(() => /** @type {Function} */ (this.#core[name])(...values));
      return this.translator ? this.translator.translateResult(name, result) : result;
    };
    return /** @type {Core[Name]} */ (call);
  }
}

/** What a page needs of the core. Tests of the page panic on purpose. */
export const engine = { Playground, fetchMore, lastPanic, panicOnPurpose, wordingOf: templateOf };
