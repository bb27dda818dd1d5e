// The base of every page that shows runs: its events, language and theme, and its animation frames.

import { isCoreError, whyOf } from "../core/errors.js";
import { withNames } from "../core/node-names.js";
import { inEnglish } from "../i18n/phrase.js";
import { attachTranslator, fetchWords, keepLanguage, pick, translate } from "../i18n/i18n.js";
import { startLanguage } from "../i18n/start-language.js";
import { Emitter } from "../lib/events.js";
import { keepTheme, startTheme } from "../lib/theme.js";

/**
 * Why a run has a new frame. Nothing is animated across a `jump`.
 * @typedef {"jump" | "step" | "play" | "act"} ChangeKind
 */
/** @typedef {{words: string, run: () => void}} ToastButton */
/**
 * @typedef {object} PageEvents
 * @property {{isSame?: boolean, replaces?: boolean, isPreview?: boolean}} open a run was opened: the same one rebuilt, one
 *   that replaces the former in the browser's history, or one that gets no address
 * @property {{source: object, kind: ChangeKind, former: import("../core/types.js").Frame | null}} refresh a run has a new frame
 * @property {void} change something visible changed; at most once per animation frame
 * @property {void} tick an animation frame, after `change`
 * @property {number} draw an animation frame, after `tick`, with the wall time
 * @property {void} play playback started, stopped or changed its speed
 * @property {void} selection
 * @property {void} language
 * @property {void} theme
 * @property {void} reloading the page is about to reload, for a new build
 * @property {import("../drawing/layouts/context.js").Context} layout the stage has a new layout, which is not yet painted
 * @property {string} omitted the labels that do not fit on the stage, for the end of the caption
 * @property {import("../drawing/layouts/context.js").Input["overlay"]} overlay further marks for the stage
 * @property {{text: string, kind: string, button?: ToastButton, isOutdated?: () => boolean}} toast
 * @property {{permille: number, stop: () => void} | null} progress of a long replay; null when it is over
 * @property {unknown} failure an internal error, or a file that could not be fetched
 */

/**
 * The most time that one animation frame may advance the clock, so that it does not jump after a hidden tab or a long
 * pause.
 */
const FRAME_MAX_MS = 64;

/** Lets the browser draw and handle input before more is done. */
export const yieldToBrowser = () => new Promise((resolve) => setTimeout(resolve));

/**
 * @template [Events={}] the events of this kind of page
 * @extends {Emitter<PageEvents & Events>}
 */
export class Page extends Emitter {
  language = startLanguage();
  /** Translates the core's messages; null for English. @type {import("../i18n/messages.js").Translator | null} */
  translator = null;
  theme = startTheme();
  /**
   * The playback clock. Each kind of page sets its own subclass.
   * @type {import("./playback.js").Playback}
   */
  playback = /** @type {any} */ (null);
  /**
   * Obtains and adds a node module that the core reports as missing, or throws.
   * @type {((missing: import("../core/types.js").CoreError) => Promise<void>) | undefined}
   */
  requestModule;
  /** Opens SQL in the editor, on a page that has one. @type {((text: string) => Promise<unknown>) | undefined} */
  openSql;

  #isFrameRequested = false;
  #hasChanged = false;
  #lastWallMs = 0;
  /** This page, for the events that all pages have. */
  #page = /** @type {Emitter<PageEvents>} */ (/** @type {unknown} */ (this));

  /** The open runs that the core simulates. @returns {import("./simulation.js").Simulation[]} */
  runs() {
    return [];
  }

  /** True while there is nothing to play or draw. */
  get isEmpty() {
    return this.runs().length === 0;
  }

  /** True while the user waits for a run. */
  get isWaiting() {
    return this.isEmpty;
  }

  // ---- messages and errors

  /**
   * @param {string} text
   * @param {string} [kind] `info`, `bad`, `offer`, or `update`, which stays until it is closed
   * @param {ToastButton} [button]
   * @param {() => boolean} [isOutdated] closes a toast that is true only of the present state of the run
   */
  toast(text, kind = "info", button, isOutdated) {
    this.#page.emit("toast", { text, kind, button, isOutdated });
  }

  /** Reports an error after which the page cannot simply continue. */
  fail = (/** @type {unknown} */ error) => this.#page.emit("failure", error);

  /** Shows an error of the core as a toast, and any other as a failure. @param {unknown} error */
  reportError(error) {
    if (isCoreError(error)) this.toast(whyOf(this, error), "bad");
    else this.fail(error);
  }

  /** Says that a part of the page could not be fetched. @param {unknown} error */
  reportNotFetched(error) {
    this.toast(this.t("page.notFetched", { why: whyOf(this, error) }), "bad");
  }

  /**
   * Runs a function that calls the core. An error pauses playback and is reported.
   * @template T
   * @param {() => T} call
   * @returns {T | undefined}
   */
  guard(call) {
    try {
      return call();
    } catch (error) {
      this.playback.pause();
      this.reportError(error);
      return undefined;
    }
  }

  // ---- language and theme

  /**
   * @template {string} K
   * @param {import("../locale/keys.js").Checked<K>} key
   * @param {Record<string, string | number>} [parameters]
   */
  t(key, parameters) {
    return translate(this.language, key, parameters);
  }

  /** An author's text about the open run. @param {import("../core/types.js").Words | null | undefined} words */
  words(words) {
    return this.withNames(pick(this.language, words));
  }

  /**
   * A text or view of the open run, with its nodes' names in place of their ids.
   * @template T
   * @param {T} view
   */
  withNames(view) {
    return withNames(this.runs()[0]?.playground, view);
  }

  /**
   * A phrase of the core in the page's language. A run translates its own answers; this is for all others.
   * @param {import("../i18n/phrase.js").Phrase} phrase
   * @param {import("../i18n/messages.js").IsData} [isData]
   */
  translated(phrase, isData) {
    return (this.runs()[0]?.playground.translator ?? this.translator)?.translated(phrase, isData) ?? inEnglish(phrase);
  }

  /** Fetches a language, remembers the choice, and switches to it. @param {"en"|"zh"} language */
  async setLanguage(language) {
    try {
      await fetchWords(language);
    } catch (error) {
      this.toast(this.t("header.languageFailed", { why: whyOf(this, error) }), "bad");
      return;
    }
    keepLanguage(language);
    await this.useLanguage(language);
  }

  /** @param {"en"|"zh"} language whose catalogue has been fetched */
  async useLanguage(language) {
    this.language = language;
    await Promise.all([
      attachTranslator(this, this),
      ...this.runs().map(({ playground, about }) => attachTranslator(this, playground, about.protocol)),
    ]);
    for (const run of this.runs()) run.reread();
    this.#page.emit("language");
    this.changed();
  }

  /** @param {"auto"|"light"|"dark"} theme */
  setTheme(theme) {
    this.theme = theme;
    keepTheme(theme);
    this.#page.emit("theme");
    this.invalidate();
  }

  // ---- animation frames

  /** Requests an animation frame with a `change` event. */
  changed() {
    this.#hasChanged = true;
    this.invalidate();
  }

  /** Requests an animation frame. */
  invalidate() {
    if (this.#isFrameRequested) return;
    this.#isFrameRequested = true;
    requestAnimationFrame((wallMs) => this.#onFrame(wallMs));
  }

  /** @param {number} wallMs */
  #onFrame(wallMs) {
    this.#isFrameRequested = false;
    const passedMs = Math.min(FRAME_MAX_MS, Math.max(0, wallMs - this.#lastWallMs));
    this.#lastWallMs = wallMs;
    if (this.isEmpty) return;
    const isMoving = this.guard(() => this.playback.tick(passedMs));
    if (this.#hasChanged) {
      this.#hasChanged = false;
      this.#page.emit("change");
    }
    this.#page.emit("tick");
    this.guard(() => this.#page.emit("draw", wallMs));
    if (isMoving) this.invalidate();
  }
}
