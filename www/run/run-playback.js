// Playback of one run: by simulated time or, in a manual run, one fixed interval (a “beat”) per action. It leaves time
// to read each caption, and supports stepping and seeking.

import { CODE, Code } from "../core/action-rows.js";
import { isCoreError } from "../core/errors.js";
import { prefersReducedMotion } from "../lib/theme.js";
import { easeInOut, mix } from "../drawing/interpolation.js";
import { readingMs } from "./notes.js";
import { Playback, RATE } from "./playback.js";
import { DONE, inSlices, reportCut } from "./slices.js";

export const SPEEDS = [0.25, 0.5, 1, 2, 4, 8];

/** The greatest speed-up while nothing is in flight. */
const QUIET_FACTOR = 10;
/** The length of one action when no time passes, in wall milliseconds at speed 1. */
export const BEAT_MS = 700;
/** The part of a beat in which a message flies, before it is delivered. */
const FLIGHT = 0.72;
const GLIDE_MS = 320;
/** While a caption is read, a timed run approaches its next step at this part of its speed. */
const READING_PACE = 0.15;

/** A value of `#noteIndex` that matches no note, and so means that no note has been read. */
const NOT_READ = -2;

/** @extends {Playback<import("./run-page.js").RunPage>} */
export class RunPlayback extends Playback {
  /** True while a run that was shared with the user waits for them to press Play. */
  #isInvited = false;
  /**
   * The loop of steps (a lasso) that playback repeats endlessly; null if there is none.
   * @type {import("../../crates/web/types/types.js").Lasso | null}
   */
  loop = null;
  /** True after Pause or a single step. A run also stands still at its end, at a violation, or after Undo. */
  isPausedByUser = false;
  /** False in an answer's live figure, whose decisive step may follow the violation. */
  pausesAtViolations = true;
  /** True while the user is about to pick a move. Time stands still, but the run counts as playing. */
  #isSuspended = false;
  #beatMs = 0;
  #beatApplied = false;
  #readMs = 0;
  /** The step at which Play was pressed to continue a manual run; -1 while a recording plays. */
  #continuedFrom = -1;
  /** The frame at which nothing was left to happen. @type {object | null} */
  #quietFrame = null;
  /** True if playback stopped only because no event was left, so that the user's next action resumes it. */
  #awaitsAction = false;
  #quiet = 1;
  #noteIndex = NOT_READ;
  /**
   * The animation of the displayed time towards the new time after a step; null if none is under way.
   * @type {{from: number, to: number, passedMs: number} | null}
   */
  #glide = null;

  /** @param {import("./run-page.js").RunPage} page */
  constructor(page) {
    super(page);
    page.on("open", ({ isSame }) => (this.isPausedByUser &&= Boolean(isSame)));
  }

  get viewMs() {
    const glide = this.#glide;
    return glide ? mix(glide.from, glide.to, easeInOut(glide.passedMs / GLIDE_MS)) : this.simMs;
  }

  get isQuiet() {
    return this.#quietFrame === this.page.run.frame;
  }

  /** The time for which the next step is still delayed. */
  get waitMs() {
    return Math.max(0, this.#readMs);
  }

  get isWaiting() {
    return this.#readMs > 0;
  }

  /** Delays the next step while a caption is read. @param {number} ms at speed 1 */
  wait(ms) {
    this.#readMs = ms;
  }

  /** @param {boolean} isSuspended */
  suspend(isSuspended) {
    this.#isSuspended = isSuspended;
    this.page.invalidate();
  }

  get isInvited() {
    return this.#isInvited && !this.page.run.isModified;
  }

  /** @param {boolean} [isInvited] */
  invite(isInvited = true) {
    this.#isInvited = isInvited;
    this.page.emit("play");
  }

  /** @param {RunPlayback["loop"]} loop */
  setLoop(loop) {
    this.loop = loop;
  }

  /** At the end of a loop, goes back to its start. @returns {boolean} whether it did */
  #goRound() {
    const { loop } = this;
    const { playground, frame } = this.page.run;
    if (!loop || loop.start === loop.end || frame.cursor.index !== loop.end) return false;
    playground.seek(0, loop.start);
    this.jump();
    return true;
  }

  /** Plays a run that was just opened, unless the user prefers no motion or must make the first move. */
  autoplay() {
    const { byHand, frame } = this.page.run;
    if (!prefersReducedMotion() && !(byHand && frame.cursor.index === frame.cursor.length)) this.play();
    // An invariant may be false from the start.
    this.#pauseAtViolation();
  }

  pause() {
    this.#awaitsAction = false;
    if (this.playing) this.#dropBeat();
    super.pause();
  }

  /** A user who presses Play has read the caption. */
  toggle() {
    this.isPausedByUser = this.playing;
    super.toggle();
    this.wait(0);
  }

  /** @param {1 | -1} direction */
  step(direction) {
    const { page } = this;
    const { run } = page;
    this.pause();
    this.isPausedByUser = true;
    page.guard(() => {
      const { branch, index } = run.frame.cursor;
      if (direction < 0) {
        if (index > 0) this.seek(branch, index - 1);
        return;
      }
      this.#goRound();
      const from = this.viewMs;
      if (run.isAtManualEnd && run.frame.next) this.#continueRun();
      else if (run.playground.forward()) run.refresh("step");
      else return this.end();
      this.wait(0);
      const to = (this.simMs = run.frame.cursor.nowMs);
      this.#glide = prefersReducedMotion() || to <= from ? null : { from, to, passedMs: 0 };
      this.#pauseAtViolation();
    });
  }

  /** Adds the core's next step to a manual run, as an action of the user. */
  #continueRun() {
    const { run } = this.page;
    if (!run.act({ type: "continue", outcomes: [] }, () => run.playground.forward())) this.pause();
  }

  /**
   * @param {number} branch
   * @param {number} index
   */
  seek(branch, index) {
    this.pause();
    this.page.guard(() => {
      this.page.run.playground.seek(branch, Math.max(0, index));
      this.jump();
    });
  }

  /**
   * Goes to a time or a step, also beyond the recording unless the run is manual.
   * @param {{ms: number} | {index: number}} at
   * @param {boolean} [isBlocking] true to arrive before this returns, instead of in time slices
   */
  async goTo(at, isBlocking) {
    this.pause();
    const { page } = this;
    const { playground, frame } = page.run;
    const isLeft = () => page.run.frame !== frame || this.playing;
    const piece = () => {
      const { index, nowMs } = playground.cursor();
      playground.setContinuing(false);
      const goesOn = "ms" in at ? playground.playUntil(at.ms) > 0 : index < at.index && playground.forward();
      playground.setContinuing(true);
      if (goesOn) return (DONE - 1) * ("ms" in at ? nowMs / (at.ms + 1) : index / at.index);
      // Showing the result here makes a short seek take effect at once, before the caller awaits it.
      this.jump();
      return DONE;
    };
    try {
      playground.seek(frame.cursor.branch, "index" in at ? at.index : 0);
      if (isBlocking) while (piece() < DONE);
      else await inSlices(page, piece, isLeft);
    } catch (error) {
      page.reportError(error);
      if (!isCoreError(error)) return;
    }
    if (!isLeft()) this.jump();
  }

  /** Shows the step at which the core stands, without animation. */
  jump() {
    const { run } = this.page;
    run.refresh("jump");
    this.simMs = run.frame.cursor.nowMs;
    this.#glide = null;
    this.#quiet = 1;
    this.#readMs = 0;
    this.#noteIndex = NOT_READ;
    this.#dropBeat();
  }

  /**
   * Resynchronises the playback clock with the core's after a user action, keeping only the fraction of a millisecond.
   */
  settle() {
    const { nowMs, index } = this.page.run.frame.cursor;
    if (nowMs > this.simMs || this.simMs - nowMs >= 1) this.simMs = nowMs;
    this.#dropBeat();
    this.#noticeNote(index);
    if (this.#awaitsAction) this.play();
    this.#pauseAtViolation();
  }

  /** @param {number} passedMs */
  tick(passedMs) {
    if (this.#glide && (this.#glide.passedMs += passedMs) >= GLIDE_MS) this.#glide = null;
    if (!this.playing || this.#isSuspended) return this.#glide !== null;
    const { run, caption } = this.page;
    this.#readMs -= passedMs * Math.max(1, this.speed);
    if (!this.isWaiting) void caption.load();
    if (run.byHand || this.loop) this.#tickByHand(passedMs);
    else super.tick(passedMs);
    caption.narrator?.tick(passedMs);
    return this.playing;
  }

  start() {
    const { run } = this.page;
    this.#goRound();
    this.#continuedFrom = run.isAtManualEnd ? run.frame.cursor.index : -1;
    this.#isInvited = this.isPausedByUser = false;
    this.#noticeNote(run.frame.cursor.index);
    return true;
  }

  nextMs() {
    return this.page.run.playground.nextMs() ?? null;
  }

  /** @param {number} gapMs @param {number} passedMs */
  timeScale(gapMs, passedMs) {
    if (this.isWaiting) return READING_PACE;
    const wanted = this.page.run.frame.messages.length > 0 ? 1 : Math.min(QUIET_FACTOR, Math.max(1, gapMs / 6));
    // The speed-up grows gradually, but drops at once.
    this.#quiet = Math.min(wanted, this.#quiet * (1 + passedMs / 120));
    return Math.max(this.#quiet, this.page.caption.narrator?.hurry ?? 1);
  }

  advance() {
    const { run, caption } = this.page;
    if (this.isWaiting) {
      this.simMs = Math.min(this.simMs, this.nextMs() ?? Infinity);
      return;
    }
    const player = caption.narrator?.isPacing ? caption.narrator : run.playground;
    if (player.playUntil(Math.floor(this.simMs)) === 0) return;
    this.#showPlayed();
    // If actions take long to compute, the clock slows down rather than running ahead of the core.
    this.simMs = Math.min(this.simMs, run.frame.cursor.nowMs + 1);
  }

  end() {
    const { page } = this;
    const limit = page.run.playground.limit();
    const wasPlaying = this.playing;
    this.pause();
    if (limit) return reportCut(page, limit);
    this.#quietFrame = page.run.frame;
    this.#awaitsAction = wasPlaying && !page.run.byHand;
    void page.caption.load();
    page.changed();
  }

  /** @param {number} passedMs */
  #tickByHand(passedMs) {
    const { run } = this.page;
    if (!this.beat) {
      if (this.isWaiting) return;
      this.#goRound();
      if (run.isAtManualEnd && this.#continuedFrom < 0) return this.pause();
      const next = this.nextMs();
      if (next === null) return this.end();
      if (next > this.simMs + 0.5) {
        const step = (passedMs / 1000) * RATE * this.speed * Math.max(1, (next - this.simMs) / 12);
        this.simMs = Math.min(next, this.simMs + step);
        return;
      }
      this.#beginBeat();
    }
    this.#beatMs += passedMs * this.speed;
    const part = this.#beatMs / BEAT_MS;
    if (this.beat) this.beat.progress = Math.min(1, part / FLIGHT);
    if (!this.#beatApplied && part >= FLIGHT) {
      this.#beatApplied = true;
      // One Undo takes back all steps that were added since Play was pressed.
      if (run.frame.cursor.index === this.#continuedFrom) return this.#continueRun();
      if (run.isAtManualEnd) run.markModified();
      run.playground.forward();
      this.#showPlayed();
      this.simMs = Math.max(this.simMs, run.frame.cursor.nowMs);
    }
    if (part >= 1) this.#dropBeat();
  }

  #beginBeat() {
    const { frame, playground, isAtManualEnd } = this.page.run;
    const { branch, index } = frame.cursor;
    const row = playground.diagram(branch, index, index + 1);
    const message = isAtManualEnd || row[CODE] === Code.DELIVER ? (frame.next?.message ?? null) : null;
    this.beat = { message, progress: 0 };
    // A fault has no message to animate before it, so most of the flight part of its beat is skipped.
    this.#beatMs = message === null ? BEAT_MS * FLIGHT * 0.6 : 0;
    this.#beatApplied = false;
  }

  #dropBeat() {
    this.beat = null;
    this.#beatMs = 0;
    this.#beatApplied = false;
  }

  #showPlayed() {
    const { run } = this.page;
    const from = run.frame.cursor.index;
    run.refresh("play");
    const { last, cursor } = run.frame;
    this.#noticeNote(from);
    if (last.violated.length > 0) this.simMs = cursor.nowMs;
    this.#pauseAtViolation();
  }

  /** Waits once for each note. @param {number} from notes before this step are only headings */
  #noticeNote(from) {
    const { page } = this;
    const { note } = page.run;
    if (!note || note.index < from || note.index === this.#noteIndex) return;
    this.#noteIndex = note.index;
    this.wait(this.loop ? BEAT_MS : readingMs(page.words(note), page.language));
  }

  /** A lesson explains a violation itself, and plays on. */
  #pauseAtViolation() {
    const { run, lesson } = this.page;
    if (this.pausesAtViolations && run.frame.last.violated.length > 0 && lesson.revealedUntil === Infinity)
      this.pause();
  }
}
