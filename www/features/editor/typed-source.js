// The text in the protocol's editor, and what has become of it. While the user types, the open run is replayed with
// the new source; if that has an error, the last valid run stays and the error is shown below its line.

import { Playground, protocolProblems, protocolText } from "../../../pkg/consensus_playground.js";
import { callCore } from "../../core/engine.js";
import { isCoreError, whyOf } from "../../core/errors.js";
import { inPhrases } from "../../i18n/phrase.js";
import { yieldToBrowser } from "../../run/page.js";
import { Rewriting } from "./rewriting.js";

/** @import { Problem } from "../../ui/code-editor.js" */

/** A change is replayed after this pause in typing. */
const PAUSE_MS = 20;
/** A first error is shown after this pause, since it may be a half-written word. */
const PATIENCE_MS = 500;

export class TypedSource {
  /** The source that runs; none if the protocol is built in. @type {string | undefined} */
  running;
  /** Where the run diverges with this source, in words; empty if nowhere; null before the first change. @type {string | null} */
  divergence = null;
  /** @type {Problem[]} */
  problems = [];
  /** True if the replay with the typed text was stopped. */
  isStopped = false;
  hasTyped = false;
  #pause = 0;
  #patience = 0;

  /**
   * @param {import("../../run/app.js").App} app
   * @param {import("./code.js").SourceEditor} code
   * @param {object} listener
   * @param {(text: string | null) => void} listener.read gets each text that has been read; null if it cannot run
   * @param {() => void} listener.changed
   */
  constructor(app, code, listener) {
    this.app = app;
    this.code = code;
    this.listener = listener;
    this.rewriting = new Rewriting(app);
  }

  /** True if the typed source could not be run, so that the stage still shows an earlier version. */
  get isRefused() {
    return this.problems.length > 0 || this.isStopped;
  }

  /** True if the user has typed something that has not been parsed yet. */
  get isUnread() {
    return this.#pause !== 0;
  }

  onInput() {
    this.app.playback.pause();
    this.#clearTimers();
    this.hasTyped = true;
    this.rewriting.cancel();
    this.rewriting.keep(this.code.text);
    this.#pause = window.setTimeout(() => this.read(), PAUSE_MS);
  }

  /** Runs what was typed, or shows its error. */
  async read() {
    const { app, code } = this;
    const { text } = code;
    clearTimeout(this.#pause);
    this.#pause = 0;
    this.isStopped = false;
    if (text === this.running) return this.#settle([]);
    try {
      const reading = callCore(() => protocolText(text));
      if (reading.problem) return this.#refuse(text);
      code.names = reading.names;
      this.listener.read(text);
      const turn = await this.rewriting.rewrite(text);
      if (turn !== null) [this.divergence, this.running] = [turn, text];
      if (code.text !== text || this.running === undefined) return;
      this.isStopped = turn === null;
      this.#settle([]);
    } catch (error) {
      if (!isCoreError(error)) return app.fail(error);
      this.#settle([{ line: error.line ?? 1, column: error.column ?? 1, message: whyOf(app, error) }]);
    }
  }

  /** @param {string} text */
  #refuse(text) {
    const found = callCore(() => inPhrases(Playground, () => protocolProblems(text))).map((one) => ({
      ...one,
      message: this.app.translated(one.message),
    }));
    this.listener.read(null);
    // An error that is shown already is updated at once; a first one may be a half-written word.
    if (this.problems.length > 0) this.#settle(found);
    else this.#patience = window.setTimeout(() => this.#settle(found), PATIENCE_MS);
  }

  /** @param {Problem[]} found */
  #settle(found) {
    if (found.length + this.problems.length > 0) this.code.mark(found);
    this.problems = found;
    this.listener.read(found.length > 0 ? null : this.code.text);
    this.listener.changed();
  }

  /** Forgets the former run. */
  reset() {
    this.rewriting.reset();
    this.#clearTimers();
    this.hasTyped = this.isStopped = false;
    this.problems = [];
    this.divergence = null;
    this.running = undefined;
  }

  #clearTimers() {
    clearTimeout(this.#pause);
    clearTimeout(this.#patience);
  }

  /** Takes the open run's source as the one that runs, and returns it. */
  followRun() {
    this.running = this.app.run.playground.program();
    this.listener.read(this.running ?? "");
    return this.running;
  }

  /**
   * Puts the run's source in the editor, or the draft that was typed for it and could not run.
   * @param {string} source
   * @returns {string} the one that is shown
   */
  fillEditor(source) {
    const { app, code } = this;
    code.names = callCore(() => protocolText(source)).names;
    const text = app.savedRuns.drafts.protocol ?? source;
    code.setText(source);
    code.setText(text);
    if (text !== source) void this.#readOnceDrawn();
    return text;
  }

  /** Parses a saved draft only after it has been drawn, because running it may be what made the user close the tab. */
  async #readOnceDrawn() {
    const { playground } = this.app.run;
    await new Promise(requestAnimationFrame);
    await yieldToBrowser();
    if (playground === this.app.run.playground) await this.read();
  }
}
