// The state of one embedded run. It is the main page's run state without the parts that belong to a whole page (the
// URL, saved runs, autoplay), plus the embed's options. A reader who acts in the run continues in a modified run of
// their own, and can return to the original.

import { prefersReducedMotion } from "../lib/theme.js";
import { callCoreAsync, fetchMore } from "../core/engine.js";
import { engine } from "../core/playground.js";
import { isLost } from "../core/errors.js";
import { RunPage } from "../run/run-page.js";

/** @typedef {import("./attributes.js").EmbedOptions} EmbedOptions */

/** The pause at the end of a looping run before it restarts, in wall-clock milliseconds. */
const END_MS = 2500;
/** The simulated time after which a looping run restarts if it has no recorded actions. */
const UNRECORDED_MS = 4000;
/** More failures than this within `FAILURES_WITHIN_MS` are treated as one failure that keeps recurring. */
const FAILURES_MAX = 3;
const FAILURES_WITHIN_MS = 10_000;

export class Embedded extends RunPage {
  loops = false;
  closed = false;
  /** The number of recorded actions when it was opened. */
  recorded = 0;
  /** True once the reader has acted in the run, so that it differs from the recorded one. */
  taken = false;
  /** The last toast. @type {{text: string, bad: boolean} | null} */
  said = null;

  /**
   * The source of the original run, and the position at which the reader diverged from it.
   * @type {Pick<EmbedOptions, "source"|"at">}
   */
  #shown = { source: null, at: null };
  #endTimer = 0;
  #isPlayOnly = false;
  #isConfined = false;
  /** @type {number[]} */
  #failures = [];
  #isRecovering = false;

  /** @param {(error: unknown) => void} onError shows that it cannot go on */
  constructor(onError) {
    super(engine);
    this.onError = onError;
    // The host page's author must supply a missing node module, so the reader is not asked for the file.
    this.requestModule = (/** @type {import("../core/types.js").CoreError} */ { kind, code }) =>
      Promise.reject({ kind, code, message: this.t("embed.moduleMissing", { reference: code }) });
    this.on("toast", ({ text, kind }) => {
      this.said = { text, bad: kind === "bad" };
      this.changed();
    });
    this.on("failure", (error) => void this.#panicked(error));
    this.on("act", (before) => this.#noticeAct(before));
    this.on("line", (field) => {
      this.taken ||= field.startsWith("site.");
      this.changed();
    });
    this.on("refresh", () => {
      this.said = null;
    });
    this.on("change", () => this.#stopAtLimit());
    this.on(["change", "play"], () => this.#noticeEnd());
    this.on("open", () => {
      this.recorded = this.run.frame.cursor.length;
      // Closed while it was being opened.
      if (this.closed) this.close();
    });
  }

  /**
   * Opens the run that an embed's options specify, paused at the requested position.
   * @param {Pick<EmbedOptions, "source"|"at">} options with a source
   */
  async openSource({ source, at }) {
    if (!source) return;
    this.#shown = { source, at };
    // A run plays by itself when it opens; an embedded one must not.
    const release = this.playback.hold();
    try {
      if (source.kind === "built-in") await this.run.openScenario(source.id);
      else if (source.kind === "text") await this.run.openText(source.text);
      else await this.run.openLink(`#${source.link}`);
    } finally {
      this.playback.pause();
      release();
    }
    this.taken = false;
    if (this.run.playground && at) await this.playback.goTo(at);
  }

  /** @param {import("../core/types.js").Cursor} before */
  #noticeAct({ branch, index, length }) {
    const { cursor } = this.run.frame;
    // A reader who performs the next recorded action manually has not left the recorded run.
    if (!this.taken && (cursor.branch !== branch || cursor.length > length)) {
      this.taken = true;
      this.#shown.at = { index };
    }
    fetchMore().then(
      () => this.run.isDirty && this.run.playground && this.run.saveRecoveryPoint(true),
      () => {},
    );
  }

  /**
   * True if the current step is past the point where the reader diverged from the recorded run, so no note describes
   * it.
   */
  get isOwn() {
    const { at } = this.#shown;
    return this.taken && at !== null && "index" in at && this.run.frame.cursor.index > at.index;
  }

  /** Makes the run play its whole recording and nothing more, for a page whose text is about that recording. */
  confine() {
    this.#isConfined = true;
    this.playback.pausesAtViolations = false;
  }

  get #isPastRecording() {
    return this.run.frame.cursor.index >= this.recorded;
  }

  /** True if a confined run has no further step. */
  get isAtLimit() {
    return this.#isConfined && this.#isPastRecording;
  }

  /** Plays or pauses. A run that the reader cannot continue starts again at its end. */
  togglePlay() {
    const { run, playback } = this;
    const mustRestart = this.#isConfined || (this.#isPlayOnly && run.byHand);
    if (mustRestart && !playback.playing && this.#isPastRecording) this.#rewind();
    playback.toggle();
  }

  /** @param {1 | -1} direction */
  step(direction) {
    if (direction < 0 || !this.isAtLimit) this.playback.step(direction);
  }

  /** Pauses a confined run at its end. A timed run can pass that end within one frame, and is then moved back. */
  #stopAtLimit() {
    if (!this.playback.playing || !this.isAtLimit) return;
    const { branch, index } = this.run.frame.cursor;
    // A seek would cut the last step's animation short.
    if (index === this.recorded) this.playback.pause();
    else this.playback.seek(branch, this.recorded);
  }

  #rewind() {
    const { about, frame } = this.run;
    const skipsOpening = !this.#isConfined && about.openAt < this.recorded;
    this.playback.seek(frame.cursor.branch, skipsOpening ? about.openAt : 0);
  }

  /** Reopens the original run at the step where the reader diverged from it. */
  async goBack() {
    if (this.taken) await this.openSource(this.#shown);
  }

  /** A link to the present moment. */
  async momentLink() {
    await fetchMore();
    return this.run.playground
      ? String(await callCoreAsync(() => this.run.playground.link(true))).replace(/^#/, "")
      : null;
  }

  /** @param {import("./attributes.js").EmbedOptions} options */
  configure({ loop, speed, theme, controls }) {
    this.#isPlayOnly = controls === "play";
    this.loops = loop;
    this.theme = theme;
    this.playback.setSpeed(speed);
  }

  /** @param {"en" | "zh"} language */
  async useLanguage(language) {
    if (this.run.playground) await super.useLanguage(language);
    else this.language = language;
  }

  /** Closes the run and releases its resources. */
  close() {
    this.closed = true;
    this.run.cancelOpening();
    window.clearTimeout(this.#endTimer);
    this.playback.pause();
    if (this.run.playground) this.emit("closing");
    this.run.adopt(null);
  }

  /** True at or beyond the end of a run that the attribute `loop` restarts. */
  get #isDueToRestart() {
    if (!this.loops || !this.run.playground || this.taken || prefersReducedMotion()) return false;
    const { loop, playing } = this.playback;
    if (loop && loop.start < loop.end) return false;
    const { index, nowMs } = this.run.frame.cursor;
    const isOver = this.recorded > 0 ? index >= this.recorded : nowMs > UNRECORDED_MS;
    return isOver && (playing || this.run.byHand || this.run.playground.nextMs() === undefined);
  }

  #noticeEnd() {
    if (!this.#isDueToRestart) {
      window.clearTimeout(this.#endTimer);
      this.#endTimer = 0;
      return;
    }
    // A timed run plays on beyond its end, and those steps must not postpone the restart.
    this.#endTimer ||= window.setTimeout(() => {
      this.#endTimer = 0;
      if (!this.run.playground) return;
      this.#rewind();
      this.playback.play();
    }, END_MS);
  }

  /**
   * Handles a panic of the core, caused by this run or by another on the page that shares the core, by rebuilding the
   * run up to the current step.
   * @param {unknown} error
   */
  async #panicked(error) {
    // Until the run is rebuilt, every use of the old one fails again.
    if (this.closed || this.#isRecovering) return;
    if (isLost(error)) return this.onError(error);
    const wasPlaying = this.playback.playing;
    this.playback.pause();
    const now = performance.now();
    this.#failures = [...this.#failures.filter((at) => now - at < FAILURES_WITHIN_MS), now];
    try {
      if (this.#failures.length > FAILURES_MAX || !this.run.frame) throw error;
      this.#isRecovering = true;
      const recovered = await this.run.recover().finally(() => (this.#isRecovering = false));
      if (this.closed) return recovered.free();
      this.run.resume(recovered);
      if (wasPlaying) this.playback.play();
    } catch (again) {
      console.error(again);
      this.onError(again);
    }
  }
}
