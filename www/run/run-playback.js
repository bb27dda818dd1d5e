// Playback of one run: by time, or a beat for each action in a manual run; with time to read each note, and with
// stepping and seeking.

import { CODE, Code, MESSAGE } from "../core/action-rows.js";
import { isCoreError } from "../core/errors.js";
import { prefersReducedMotion } from "../lib/theme.js";
import { easeInOut, mix } from "../drawing/interpolation.js";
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
/** While a new note is read, a timed run continues at this part of its speed. */
const READING_PACE = 0.15;

/** No note has this index. */
const NOT_READ = -2;

/** @extends {Playback<import("./run-page.js").RunPage>} */
export class RunPlayback extends Playback {
  /** True while a run that somebody has sent waits to be played. */
  #isInvited = false;
  /** The steps that play round and round. @type {import("../../src/page/types.js").Lasso | null} */
  loop = null;
  #beatMs = 0;
  #beatApplied = false;
  #readMs = 0;
  /** The reading time of the first note, which is spent after the first action instead of before it. */
  #owedMs = 0;
  #quiet = 1;
  #noteIndex = NOT_READ;
  /** After a step: the time that is drawn, on its way to the new one. @type {{from: number, to: number, passedMs: number} | null} */
  #glide = null;

  get viewMs() {
    const glide = this.#glide;
    return glide ? mix(glide.from, glide.to, easeInOut(glide.passedMs / GLIDE_MS)) : this.simMs;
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
    if (!prefersReducedMotion() && !(byHand && frame.cursor.length === 0)) this.play();
    // An invariant may be false from the start.
    this.#pauseAtViolation();
  }

  pause() {
    if (this.playing) this.#dropBeat();
    super.pause();
  }

  /** Switches between manual and timed scheduling. */
  togglePace() {
    const { run } = this.page;
    this.pause();
    run.playground.setPace(run.byHand ? "by-time" : "by-hand");
    run.reread();
    this.jump();
    this.page.emit("pace");
  }

  /** @param {1 | -1} direction */
  step(direction) {
    const { page } = this;
    const { run } = page;
    this.pause();
    page.guard(() => {
      const { branch, index } = run.frame.cursor;
      if (direction < 0) {
        if (index > 0) this.seek(branch, index - 1);
        return;
      }
      this.#goRound();
      if (!run.playground.forward()) {
        this.end();
        return;
      }
      run.refresh("step");
      const from = this.viewMs;
      const to = (this.simMs = run.frame.cursor.nowMs);
      this.#glide = prefersReducedMotion() || to <= from ? null : { from, to, passedMs: 0 };
      this.#pauseAtViolation();
    });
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
   * Goes to a time or a step, also beyond what is recorded.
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
      const goesOn = "ms" in at ? playground.playUntil(at.ms) > 0 : index < at.index && playground.forward();
      if (goesOn) return (DONE - 1) * ("ms" in at ? nowMs / (at.ms + 1) : index / at.index);
      // A short way is over before anybody waits for it.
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
    this.#readMs = this.#owedMs = 0;
    this.#noteIndex = NOT_READ;
    this.#dropBeat();
  }

  /** After an action of the user: this clock and the core's agree up to the fraction. */
  settle() {
    const { nowMs } = this.page.run.frame.cursor;
    if (nowMs > this.simMs || this.simMs - nowMs >= 1) this.simMs = nowMs;
    this.#dropBeat();
    this.#pauseAtViolation();
  }

  /** @param {number} passedMs */
  tick(passedMs) {
    if (this.#glide && (this.#glide.passedMs += passedMs) >= GLIDE_MS) this.#glide = null;
    if (!this.playing) return this.#glide !== null;
    if (!this.page.run.byHand && !this.loop) return super.tick(passedMs);
    this.#tickByHand(passedMs);
    return this.playing;
  }

  start() {
    const { page } = this;
    const { byHand, about, frame } = page.run;
    if (!this.#goRound() && byHand && this.nextMs() === null) {
      // At the end of a recording, playing starts it again.
      this.seek(frame.cursor.branch, about.openAt < frame.cursor.length ? about.openAt : 0);
      if (this.nextMs() === null) {
        page.toast(page.t("toast.nothingRecorded"));
        return false;
      }
    }
    this.#isInvited = false;
    // An unread note is read first, once. The very first is read while something moves already.
    const isFirst = byHand && this.#noteIndex === NOT_READ;
    this.#noticeNote();
    if (isFirst) [this.#owedMs, this.#readMs] = [this.#readMs, 0];
    return true;
  }

  nextMs() {
    return this.page.run.playground.nextMs() ?? null;
  }

  /** @param {number} gapMs @param {number} passedMs */
  timeScale(gapMs, passedMs) {
    if (this.#readMs > 0) {
      this.#readMs -= passedMs * Math.max(1, this.speed);
      return READING_PACE;
    }
    const wanted = this.page.run.frame.messages.length > 0 ? 1 : Math.min(QUIET_FACTOR, Math.max(1, gapMs / 6));
    // Fast time begins gently and ends at once.
    return (this.#quiet = Math.min(wanted, this.#quiet * (1 + passedMs / 120)));
  }

  advance() {
    const { run } = this.page;
    if (run.playground.playUntil(Math.floor(this.simMs)) === 0) return;
    run.refresh("play");
    // Costly actions slow the clock.
    this.simMs = Math.min(this.simMs, run.frame.cursor.nowMs + 1);
    this.#afterAction();
  }

  end() {
    const { page } = this;
    const limit = page.run.playground.limit();
    this.pause();
    if (limit) reportCut(page, limit);
    // The buttons of actions say what may happen next.
    else if (page.run.byHand || !page.run.frame.figure?.commands.includes("action"))
      page.toast(page.t(page.run.byHand ? "toast.endByHand" : "toast.end"), "of-step");
  }

  /** @param {number} passedMs */
  #tickByHand(passedMs) {
    const { run } = this.page;
    if (this.#readMs > 0) {
      this.#readMs -= passedMs * this.speed;
      return;
    }
    if (!this.beat) {
      this.#goRound();
      const next = this.nextMs();
      if (next === null) {
        this.pause();
        return;
      }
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
      run.playground.forward();
      run.refresh("play");
      this.simMs = Math.max(this.simMs, run.frame.cursor.nowMs);
      [this.#readMs, this.#owedMs] = [this.#owedMs, 0];
      this.#afterAction();
    }
    if (part >= 1) this.#dropBeat();
  }

  #beginBeat() {
    const { frame, playground } = this.page.run;
    const { branch, index } = frame.cursor;
    const row = playground.diagram(branch, index, index + 1);
    const message = row[CODE] === Code.DELIVER ? row[MESSAGE] : null;
    this.beat = { message, progress: 0 };
    // A fault needs no flight before it: it begins its beat nearly at once.
    this.#beatMs = message === null ? BEAT_MS * FLIGHT * 0.6 : 0;
    this.#beatApplied = false;
  }

  #dropBeat() {
    this.beat = null;
    this.#beatMs = 0;
    this.#beatApplied = false;
  }

  #afterAction() {
    const { last, cursor } = this.page.run.frame;
    this.#noticeNote();
    if (last.violated.length > 0) this.simMs = cursor.nowMs;
    this.#pauseAtViolation();
  }

  #noticeNote() {
    const { page } = this;
    const { note } = page.run.frame;
    const index = note?.index ?? -1;
    if (index === this.#noteIndex) return;
    this.#noteIndex = index;
    // Chinese says more per character.
    const length = page.words(note).length * (page.language === "zh" ? 2.6 : 1);
    this.#readMs = length === 0 ? 0 : Math.min(this.loop ? BEAT_MS : 4500, 700 + length * 26);
  }

  /** A lesson explains a violation itself, and plays on. */
  #pauseAtViolation() {
    const { run, lesson } = this.page;
    if (run.frame.last.violated.length > 0 && lesson.revealedUntil === Infinity) this.pause();
  }
}
