// The run that a user works with: opening it, acting in it, and rebuilding it after a panic of the core.

import { fetchLinkReader, fetchMore, fetchPart, fetchProtocol, isMoreThere, scenarioText } from "../core/engine.js";
import { isCoreError, reasonWords, whyOf, withRetry } from "../core/errors.js";
import { attachTranslator } from "../i18n/i18n.js";
import { Simulation } from "./simulation.js";
import { DONE, inSlices, replayed, reportCut } from "./slices.js";

/** @typedef {import("../core/types.js").Action} Action */
/** @typedef {import("../core/types.js").Playground} Playground */
/** @typedef {import("../core/types.js").Selection} Selection */
/** @typedef {{words: string, aside?: string, mood?: "bad" | "ok"}} Headline */
/** @typedef {{branch: number, index: number, words: (hasEnded: boolean) => string}} Failure `index` is its last step */
/**
 * @typedef {object} OpenOptions
 * @property {boolean} [isModified] whether it is the user's own work, to be saved
 * @property {string | null} [scenarioId] the built-in scenario that it comes from
 * @property {boolean} [replaces] whether it replaces the present run in the browser's history, too
 * @property {boolean} [isPreview] whether the address keeps naming the present run, so that a reload returns to that run
 * @property {boolean} [plays] false if it must not start to play
 * @property {(playground: Playground) => Promise<void>} [prepare] completes the replayed run before it is shown
 */

/**
 * @typedef {object} RunEditor the open Steps panel, with which an action at an earlier step is an insertion
 * @property {() => boolean} finishTyping false if a text cannot be saved
 * @property {(before: import("../core/types.js").Cursor) => boolean} keepLaterSteps false if the action was taken back
 * @property {(target: import("../drawing/scene.js").Target | undefined) => boolean} takeClick true if it uses the click
 */

/** @extends {Simulation<import("./run-page.js").RunPage>} */
export class Run extends Simulation {
  /** The built-in scenario that is open, if it is one. @type {string | null} */
  scenarioId = null;
  /** The text of the open built-in scenario, as its author wrote it. */
  scenarioText = "";
  /** True if the user has done or written something that no built-in scenario holds. */
  isModified = false;
  /** True if its replay was stopped, or reached a bound, before the last step. */
  isCut = false;
  /** True if it was changed since the last recovery point. */
  isDirty = false;
  /** The last recovery point: a link, and the text for runs that no link holds. */
  recoveryLink = "";
  recoveryText = "";
  /** Replaces the note while a card is open. @type {Headline | null} */
  headline = null;
  /** While the closing card is open, the number of steps that were played. @type {number | null} */
  endedAfter = null;
  /** How the run that was opened fails, if no card says so. @type {Failure | null} */
  failure = null;
  /**
   * The view that the user has chosen for the stage.
   * @type {"figure" | "circle" | "lanes" | "protocol"}
   */
  view = "figure";
  /** @type {RunEditor | null} */
  editor = null;
  /** Counts requests to open a run: only the last one opens. */
  #ticket = 0;
  /** The ticket of the run that is being opened. */
  #opening = -1;
  /**
   * A hook that is called with each action. It returns true if it first asks the user for the outcome of a choice, and
   * then applies the action itself.
   * @type {(action: Action) => boolean}
   */
  #chooser = () => false;

  /** True if the protocol is user-defined. */
  get hasSource() {
    return isMoreThere() && this.playground?.program() !== undefined && !this.frame?.figure.hasSessions;
  }

  /** True if an author explains the run, in notes or in a lesson. */
  get isNarrated() {
    return Boolean(this.frame.note || this.page.lesson.id) || this.playground.notes().length > 0;
  }

  /** Changes with each request to open a run. */
  get ticket() {
    return this.#ticket;
  }

  get isOpening() {
    return this.#opening === this.#ticket;
  }

  /** True at the end of a manual run, where a further step changes the run. */
  get isAtManualEnd() {
    const { index, length } = this.frame.cursor;
    return this.about.pace === "by-hand" && index >= length;
  }

  /** True at the step of a note with a question. */
  get isAtQuestion() {
    const { note, cursor } = this.frame;
    return note?.index === cursor.index && ` ${note.en} ${note.zh}`.includes(" @ask: ");
  }

  /** In a lesson and at a question, the next action is to be guessed. */
  get hidesNext() {
    return this.page.lesson.revealedUntil <= this.frame.cursor.index || this.isAtQuestion;
  }

  get next() {
    return this.hidesNext ? null : super.next;
  }

  /** The note of the moment, unless the user has changed the run since. */
  get note() {
    const [{ note }, { last }] = [this.frame, this.page.undo];
    return last && note && note.index < last.index ? null : note;
  }

  /** @param {string | null} view one that is unknown means the protocol's figure */
  setView(view) {
    this.view = view === "circle" || view === "lanes" || view === "protocol" ? view : "figure";
    this.page.changed();
  }

  readFrame() {
    const frame = super.readFrame();
    // A lesson shows its own text instead of the scenario's notes.
    if (this.page.lesson.revealedUntil !== Infinity) frame.note = null;
    return frame;
  }

  // ---- opening; each returns false if something else was opened meanwhile

  /**
   * @param {string} text
   * @param {OpenOptions} [options]
   * @returns {Promise<boolean>}
   */
  openText(text, options) {
    return this.#open(
      () => this.page.engine.Playground.beginText(text),
      { isModified: true, ...options },
      () => this.openText(text, options),
    );
  }

  /**
   * Opens a link, paused at the step at which it was shared.
   * @param {string} link
   * @param {OpenOptions} [options]
   * @returns {Promise<boolean>}
   */
  async openLink(link, options) {
    const { page } = this;
    const make = () => page.engine.Playground.beginLink(link);
    try {
      if (!(await this.#open(make, { ...options, link, plays: false }, () => this.openLink(link, options))))
        return false;
    } catch (error) {
      // If the link's SQL cannot be read, the editor opens it and shows the parser's message.
      if (!isCoreError(error) || !error.sql || !page.openSql) throw error;
      await page.openSql(error.sql);
      return false;
    }
    const divergence = this.playground.divergence();
    if (divergence) page.toast(divergence, "bad");
    if (this.frame.cursor.index === 0 && !this.isCut) page.playback.autoplay();
    if (!page.playback.playing) page.playback.invite();
    return true;
  }

  /**
   * @param {string} id
   * @param {number | null} [at] the step to pause at; without one it plays
   * @returns {Promise<boolean>}
   */
  async openScenario(id, at = null) {
    const { page } = this;
    const retry = () => this.openScenario(id, at);
    // The code is fetched while the text is.
    fetchProtocol(id.split("/")[0]).catch(() => {});
    const ticket = ++this.#ticket;
    const text = await scenarioText(id).catch((error) => Promise.reject(withRetry(error, retry)));
    if (ticket !== this.#ticket) return false;
    if (text === null) throw { kind: "link", code: "no-such-scenario", message: page.t("error.noScenario", { id }) };
    const make = () => page.engine.Playground.beginText(text);
    const isOpen = await this.#open(make, { scenarioId: id, text, plays: at === null }, retry);
    if (isOpen && at !== null) await page.playback.goTo({ index: at });
    return isOpen;
  }

  /** @param {string} query which names a protocol @returns {Promise<boolean>} */
  openQuery(query) {
    const make = () => {
      const playground = this.page.engine.Playground.fromQuery(query);
      if (!playground) throw new TypeError("the query names no protocol");
      return playground;
    };
    return this.#open(make, {}, () => this.openQuery(query));
  }

  /**
   * @param {() => Playground} make
   * @param {OpenOptions & {text?: string, link?: string}} options
   * @param {() => unknown} retry
   */
  async #open(make, options, retry) {
    const { scenarioId = null, isModified = false, replaces, isPreview, text, link, plays = true } = options;
    const { page } = this;
    const ticket = (this.#opening = ++this.#ticket);
    let playground, cut;
    try {
      if (link) await fetchLinkReader();
      ({ playground, cut } = await replayed(page, make, () => ticket !== this.#ticket));
      if (cut === null) await options.prepare?.(playground);
      await attachTranslator(page, playground, playground.about().protocol);
    } catch (error) {
      if (ticket !== this.#ticket) return false;
      withRetry(error, retry);
      if (!isCoreError(error)) page.fail(error);
      throw error;
    } finally {
      if (ticket === this.#opening) this.#opening = -1;
    }
    if (ticket !== this.#ticket) {
      playground.free();
      return false;
    }
    // Listeners still see the former run.
    if (this.playground) page.emit("closing");
    this.setOrigin({ scenarioId, isModified });
    this.scenarioText = text ?? this.scenarioText;
    this.isCut = cut !== null;
    // The code that makes a recovery point may come later.
    if (link) [this.recoveryLink, this.recoveryText] = [link, ""];
    this.#show(playground, { replaces, isPreview });
    if (cut !== null) reportCut(page, cut);
    else if (plays) page.playback.autoplay();
    return true;
  }

  /**
   * Marks the steps at which the user intervened, so that the notes and title of a shared run say that it was changed.
   * @param {Uint32Array} steps
   */
  setInterventions(steps) {
    this.playground.setInterventions(steps);
    this.about = this.playground.about();
    this.page.emit("title");
  }

  /** Abandons a run that is being opened. */
  cancelOpening() {
    this.#ticket++;
  }

  /**
   * Continues with another playground of the same run.
   * @param {Playground} playground
   * @param {boolean} [saves] false to leave the recovery point for later, since it takes time
   * @param {import("./page.js").PageEvents["open"]} [detail] for a retained playground of another run
   */
  resume(playground, saves, detail = { isSame: true }) {
    this.#show(playground, detail, saves);
  }

  /**
   * @param {Playground} playground
   * @param {import("./page.js").PageEvents["open"]} detail
   */
  #show(playground, detail, saves = true) {
    const { page } = this;
    page.playback.pause();
    page.playback.setLoop(null);
    this.adopt(playground);
    playground.setContinuing(true);
    page.lesson.leave();
    if (this.about.openAt > 0 && playground.cursor().index === 0) playground.seek(0, this.about.openAt);
    page.playback.jump();
    // Fetched early, because the layout would request this module of the core only after its own code has loaded.
    if ([this.view, this.frame.figure.arrangement].includes("lanes")) fetchPart("lanes").catch(() => {});
    if (saves && !this.saveRecoveryPoint())
      fetchMore().then(
        () => this.saveRecoveryPoint(),
        () => {},
      );
    page.emit("open", detail);
    page.playback.invite(false);
    page.emit("selection");
  }

  /** Whether this is a built-in scenario that the user has not changed. */
  get isBuiltIn() {
    return this.scenarioId !== null && !this.isModified;
  }

  /** @param {Pick<OpenOptions, "scenarioId" | "isModified">} origin what is left out stays */
  setOrigin({ scenarioId = this.scenarioId, isModified = this.isModified }) {
    this.scenarioId = scenarioId;
    this.isModified = isModified;
  }

  /**
   * Marks the run as modified by the user.
   * @param {boolean} [isDirty] false if saving may wait
   */
  markModified(isDirty = true) {
    this.isModified = true;
    this.isDirty = isDirty;
  }

  // ---- acting

  /** @param {RunEditor | null} editor */
  setEditor(editor) {
    this.editor = editor;
    this.page.changed();
  }

  /** @param {(action: Action) => boolean} chooser */
  setChooser(chooser) {
    this.#chooser = chooser;
  }

  /**
   * Applies an action at the present time; a refusal is shown as a toast.
   * @param {Action} action
   * @param {() => unknown} [apply] for one that is several actions in the core
   * @returns {boolean} whether it was applied
   */
  act(action, apply = () => this.playground.act(action)) {
    if (this.editor?.finishTyping() === false) return false;
    const { page, isModified, editor } = this;
    const before = this.frame.cursor;
    try {
      if (!this.byHand) this.playground.setNow(Math.floor(page.playback.simMs));
      if (!action.outcomes && this.#chooser(action)) return false;
      for (const outcome of action.outcomes ?? []) this.playground.choose(action.chooser, outcome, action.isInitial);
      if (!action.isInitial) apply();
    } catch (error) {
      if (isCoreError(error)) page.toast(reasonWords(page, error), "bad");
      else page.fail(error);
      return false;
    }
    if (editor?.keepLaterSteps(before) === false) return false;
    this.markModified();
    this.refresh("act");
    // An author's action does not outdate the notes.
    page.undo.record(editor ? null : action, before, isModified);
    page.playback.settle();
    page.emit("act", before);
    return true;
  }

  /**
   * Why an action is impossible now; null if it is possible.
   * @param {Action} action
   * @returns {string | null}
   */
  refusal(action) {
    const { page } = this;
    try {
      const reason = this.playground.can(action);
      return reason ? page.withNames(reasonWords(page, reason)) : null;
    } catch (error) {
      if (isCoreError(error)) return whyOf(page, error);
      page.fail(error);
      return "";
    }
  }

  /** @param {Selection} selection */
  select(selection) {
    this.selection = selection;
    this.page.emit("selection");
    this.page.invalidate();
  }

  /** Selects the node or client that was selected in a former run, if this one has it. @param {Selection} selection */
  reselect(selection) {
    const { nodes, clients } = this.frame;
    if (selection?.type === "node" ? nodes[selection.node] : selection?.type === "client" && clients[selection.client])
      this.select(selection);
  }

  /** Sets the caption's heading until the next frame. @param {string} words in the page's language */
  showNote(words) {
    this.frame.remark = words;
    this.page.changed();
  }

  /** @param {Failure | null} failure */
  setFailure(failure) {
    if (failure === this.failure) return;
    this.failure = failure;
    this.page.emit("headline");
  }

  /** @param {Headline | null} headline */
  setHeadline(headline) {
    this.headline = headline;
    this.page.emit("headline");
  }

  /** @param {Run["endedAfter"]} steps */
  setEnded(steps) {
    this.endedAfter = steps;
    this.page.emit("play");
  }

  // ---- recovery

  /**
   * Keeps a link and the text, from which the run can be rebuilt. An untouched built-in scenario needs no link: it
   * always plays the same way.
   * @param {boolean} [exactly] whether to keep the step even then
   * @returns {boolean} false if the module that makes links must be fetched first
   */
  saveRecoveryPoint(exactly = false) {
    const isBuiltIn = !exactly && this.isBuiltIn;
    if (!isBuiltIn && !isMoreThere()) return false;
    this.isDirty = false;
    try {
      this.recoveryText = isBuiltIn ? this.scenarioText : this.playground.text();
      this.recoveryLink = "";
      if (!isBuiltIn) this.recoveryLink = this.playground.link(true);
    } catch {
      // The run is too long for a link, so only its text is kept.
    }
    return true;
  }

  /**
   * Rebuilds the run after a panic, from the recovery point up to the step that was shown last.
   * @returns {Promise<Playground>} one of the fresh core, for `resume`
   */
  async recover() {
    const { page, recoveryLink: link, recoveryText: text } = this;
    const { index } = this.frame.cursor;
    const { Playground } = page.engine;
    const { playground, cut } = await replayed(page, () =>
      link ? Playground.beginLink(link) : Playground.beginText(text),
    );
    playground.translator = this.playground.translator;
    const saved = playground.cursor();
    playground.seek(saved.branch, index);
    let at = playground.cursor().index;
    if (cut === null) await inSlices(page, () => (at < index && playground.forward() ? (DONE * ++at) / index : DONE));
    return playground;
  }
}
