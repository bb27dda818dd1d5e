// Leads the user through a lesson or monitors a challenge. It tracks which lesson step's text is shown, how far the run
// has played towards that step, what the user predicted, and whether the goal was reached. It controls the page through
// the same interface as the user's controls, so the run can be paused, rewound and taken over at any moment. It draws
// nothing.

import { Playground } from "../../../pkg/consensus_playground.js";
import { prefersReducedMotion } from "../../lib/theme.js";
import { isCoreError } from "../../core/errors.js";
import { callCoreAsync } from "../../core/engine.js";
import { Emitter } from "../../lib/events.js";
import { RATE } from "../../run/playback.js";
import { BEAT_MS, SPEEDS } from "../../run/run-playback.js";
import { keepDone } from "../../run/course-progress.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./chapters.js").Item} Item */
/** @typedef {import("./chapters.js").Step} Step */
/** @typedef {import("../../../crates/web/types/types.js").NoteView} Note */

/**
 * The longest time, in seconds, that playing to the next lesson step should take. A longer stretch is played faster.
 */
const MOVEMENT_S = 6;

/**
 * The user's prediction for a lesson step, and the right answer, both as indexes into the question's choices.
 * @typedef {{step: number, chosen: number | null, right: number | null}} Prediction
 */

/** @param {string} scenario */
function lastNote(scenario) {
  const playground = Playground.fromText(scenario);
  try {
    playground.seek(0, playground.cursor().length);
    return playground.note();
  } finally {
    playground.free();
  }
}

/** @extends {Emitter<{change: void}>} */
export class Guide extends Emitter {
  /** The open lesson. @type {Item | null} */
  item = null;
  /** The step whose text is shown. */
  step = 0;
  /** True if the user has opened a run other than the lesson's. */
  isAway = false;
  /** True if the user has taken over the run, by acting in it or by going to a branch other than the original. */
  isTaken = false;
  /** @type {Prediction | null} */
  prediction = null;
  /** The choice that is selected but not yet submitted. @type {{step: number, index: number} | null} */
  #selection = null;
  /** The lesson to draw from a solved challenge: the last note of its solution. @type {Note | null} */
  conclusion = null;
  /** The action at which a challenge's goal was reached first. @type {number | null} */
  reachedAt = null;
  /** True if the challenge's stored solution is being shown. */
  isShown = false;

  /** The number of actions that a challenge begins with. */
  #begun = 0;
  #isOpening = false;
  /** True if the run is a saved attempt at the challenge. */
  #isResumed = false;
  /** The lesson's run. @type {unknown} */
  #playground = null;
  /**
   * The lesson step that playback is heading for.
   * @type {number | null}
   */
  #target = null;
  /**
   * The playback speed that the user chose, saved while a faster one is in use.
   * @type {number | null}
   */
  #ownSpeed = null;
  /** The last step of the run that the user has seen. */
  #seen = 0;
  /** The last step of the run that was checked for the challenge's goal. */
  #looked = 0;

  /** @param {App} app */
  constructor(app) {
    super();
    this.app = app;
    app.on("refresh", ({ kind }) => this.#onRefresh(kind));
    app.on("play", () => this.#onPlay());
    app.on("open", () => this.#onOpen());
  }

  /** The steps of the lesson that is open. @returns {Step[]} */
  get steps() {
    return this.item?.task.lesson?.steps ?? [];
  }

  /** True while the run is playing towards the next lesson step. */
  get isMoving() {
    return this.app.playback.playing && this.#target !== null;
  }

  /** True if a lesson is at its end, or if the user has reached a challenge's goal without being shown the solution. */
  get isDone() {
    if (this.item?.task.challenge) return this.reachedAt !== null && !this.isShown;
    return this.step === this.steps.length - 1 && !this.hasNext && !this.isMoving && !this.isAway && !this.isTaken;
  }

  /**
   * The lesson step whose question is waiting for the user's prediction, or null.
   * @returns {number | null}
   */
  get questionStep() {
    const next = this.step + 1;
    const isThere = !this.isAway && !this.isTaken && this.app.run.frame.cursor.index === this.steps[this.step]?.at;
    return isThere && !this.isMoving && this.steps[next]?.question && this.prediction?.step !== next ? next : null;
  }

  /** The index of the selected choice of the open question. */
  get chosen() {
    return this.#selection?.step === this.questionStep ? this.#selection.index : null;
  }

  /** True at the step where a challenge begins. */
  get isAtStart() {
    return this.item?.task.challenge !== undefined && this.app.run.frame.cursor.index === this.#begun;
  }

  get hasPrevious() {
    return this.steps.some(({ at }) => at < this.app.run.frame.cursor.index);
  }

  get hasNext() {
    return this.steps.some(({ at }) => at > this.app.run.frame.cursor.index);
  }

  /**
   * @param {Item} item
   * @param {number} [step] of a lesson
   */
  async open(item, step = 0) {
    const { lesson, challenge } = item.task;
    const { app } = this;
    const isOpen = await this.#opening(
      lesson ? app.run.openScenario(lesson.scenario) : app.run.openText(challenge?.start ?? "", { isModified: false }),
    );
    if (!isOpen) return;
    this.item = item;
    this.step = step;
    this.isShown = false;
    this.reachedAt = this.conclusion = null;
    this.#begin();
    // The scenario's own title may give an answer away.
    app.lesson.enter(item, step);
    app.emit("title");
    if (lesson) {
      app.playback.seek(0, lesson.steps[step].at);
    } else {
      this.#begun = this.#looked = app.run.frame.cursor.length;
      app.playback.seek(0, this.#begun);
      // Checking the goal once fetches the checker's code now, so that later checks after each action can be
      // synchronous.
      await callCoreAsync(() => app.run.playground.reached(challenge?.goal ?? "", this.#begun));
      if (challenge) this.conclusion = await callCoreAsync(() => lastNote(challenge.start + challenge.solution));
    }
    this.emit("change");
  }

  /** Continues an attempt at the open challenge. @param {import("../../run/saved-runs.js").SavedRun} attempt */
  async resume(attempt) {
    const { app, item } = this;
    if (!item || !(await this.#opening(app.savedRuns.restore(attempt)))) return;
    this.#begin();
    this.#isResumed = true;
    app.lesson.enter(item, 0);
    app.emit("title");
    app.run.refresh("jump");
  }

  /** Plays the run that is stored with a challenge. */
  async showSolution() {
    const { app, item } = this;
    const challenge = item?.task.challenge;
    if (
      !challenge ||
      !(await this.#opening(app.run.openText(challenge.start + challenge.solution, { isModified: false })))
    )
      return;
    this.isShown = true;
    this.reachedAt = null;
    this.#begin();
    this.#looked = this.#begun;
    app.playback.seek(0, this.#begun);
    this.emit("change");
    app.playback.play();
  }

  /** Returns to the current lesson step, or to the start of the challenge. */
  async back() {
    const { app, item } = this;
    if (!item) return;
    if (this.isAway) {
      await this.open(item, item.task.lesson ? this.step : 0);
      return;
    }
    this.isTaken = false;
    app.playback.seek(0, item.task.lesson ? this.steps[this.step].at : this.#begun);
  }

  /** Leaves the lesson; the run stays. */
  close() {
    this.#restoreSpeed();
    this.item = null;
    this.app.lesson.leave();
    this.app.emit("title");
    this.#target = null;
    this.app.lesson.reveal();
    this.app.run.refresh("jump");
    this.emit("change");
  }

  /** Shows the next lesson step's text and plays the run up to that step. */
  next() {
    const { app } = this;
    if (!this.hasNext || this.isTaken || this.isAway) return;
    if (!prefersReducedMotion() && !this.isMoving) {
      app.playback.play();
      return;
    }
    // With reduced motion, or on a second press during playback, jump straight to the step.
    const step = this.#aim();
    app.playback.seek(0, this.steps[step].at);
    this.#arrive(step);
  }

  previous() {
    if (this.isTaken || this.isAway) return;
    const { index } = this.app.run.frame.cursor;
    const reached = this.steps.filter(({ at }) => at < index).length - 1;
    if (reached < 0) return;
    this.app.playback.seek(0, this.steps[reached].at);
  }

  /**
   * Selects a choice of the open question. Any way of moving on submits it.
   * @param {number} index
   */
  choose(index) {
    const step = this.questionStep;
    if (step === null) return;
    this.#selection = { step, index };
    this.emit("change");
  }

  /** @param {Promise<boolean>} opening */
  async #opening(opening) {
    this.#isOpening = true;
    try {
      return await opening;
    } finally {
      this.#isOpening = false;
    }
  }

  #begin() {
    const { app } = this;
    app.playback.pause();
    app.lesson.reveal(this.item?.task.lesson ? 0 : Infinity);
    this.isAway = this.isTaken = this.#isResumed = false;
    this.prediction = this.#selection = null;
    this.#target = null;
    this.#seen = 0;
    this.#playground = app.run.playground;
  }

  /** @param {number} step */
  #setStep(step) {
    this.step = step;
    this.app.lesson.setStep(step);
    if (this.prediction && this.prediction.step !== step) this.prediction = null;
  }

  #onOpen() {
    if (!this.item || this.#isOpening) return;
    this.#restoreSpeed();
    this.#target = null;
    this.isAway = true;
    this.app.lesson.reveal();
    this.app.run.refresh("jump");
    this.emit("change");
  }

  #onPlay() {
    if (!this.item || this.isAway || this.app.run.playground !== this.#playground) return;
    // However playback was started, it runs only up to the next lesson step.
    if (!this.app.playback.playing) this.#restoreSpeed();
    else if (this.#target === null && this.hasNext && !this.isTaken) {
      this.#target = this.#aim();
      this.#hurry(this.steps[this.#target].at);
    }
    this.emit("change");
  }

  /**
   * Returns the index of the next lesson step, and shows its text unless that would give away the answer to a question.
   */
  #aim() {
    const { index } = this.app.run.frame.cursor;
    const step = this.steps.findIndex(({ at }) => at > index);
    if (!this.steps[step].question) this.#setStep(step);
    else if (this.prediction?.step !== step) this.#submit(step);
    return step;
  }

  /** @param {number} step the step that answers the question */
  #submit(step) {
    this.prediction = { step, chosen: this.#selection?.step === step ? this.#selection.index : null, right: null };
    this.#selection = null;
  }

  /**
   * Raises the playback speed above the user's choice if playing to step `to` of the run would take too long.
   * @param {number} to
   */
  #hurry(to) {
    const { app } = this;
    const { index, nowMs } = app.run.frame.cursor;
    const span = app.run.byHand
      ? ((to - index) * BEAT_MS) / 1000
      : (app.run.playground.diagram(0, to - 1, to)[0] - nowMs) / RATE;
    const needed = SPEEDS.find((speed) => span / speed <= MOVEMENT_S) ?? SPEEDS[SPEEDS.length - 1];
    if (needed <= app.playback.speed) return;
    this.#ownSpeed ??= app.playback.speed;
    app.playback.setSpeed(needed);
  }

  #restoreSpeed() {
    const own = this.#ownSpeed;
    this.#target = null;
    if (own === null) return;
    this.#ownSpeed = null;
    this.app.playback.setSpeed(own);
  }

  /** @param {import("../../run/page.js").ChangeKind} kind */
  #onRefresh(kind) {
    const { app } = this;
    // A newly opened run triggers a refresh before its `open` event, so the playground must be compared too.
    if (!this.item || this.isAway || app.run.playground !== this.#playground) return;
    const { branch, index } = app.run.frame.cursor;
    if (!this.isTaken && kind !== "act" && branch === 0) this.#seen = Math.max(this.#seen, index);
    if (kind === "act") this.isTaken = true;
    else if (kind === "jump") this.isTaken = branch !== 0;
    if (this.item.task.lesson) app.lesson.reveal(this.isTaken ? Infinity : this.#seen);
    if (this.item.task.challenge) this.#look();
    else if (kind === "act" || this.isTaken) this.#restoreSpeed();
    else if (kind === "play") this.#onMovement(index);
    else {
      const reached = this.steps.filter(({ at }) => at <= index).length - 1;
      this.#restoreSpeed();
      // A reader who jumps past the question still has the selected choice submitted.
      if (this.#selection?.step === reached) this.#submit(reached);
      if (this.prediction?.step === reached) this.#arrive(reached);
      else this.#setStep(Math.max(0, reached));
    }
    this.emit("change");
  }

  /** @param {number} index */
  #onMovement(index) {
    const target = this.#target;
    if (target === null || index < this.steps[target].at) return;
    const { at } = this.steps[target];
    const { app } = this;
    app.playback.pause();
    // Several actions may have happened within one frame.
    if (index > at) app.playback.seek(0, at);
    this.#arrive(target);
  }

  /** @param {number} step */
  #arrive(step) {
    const { app, item, prediction } = this;
    this.#target = null;
    this.step = step;
    app.lesson.setStep(step);
    if (item && step === this.steps.length - 1) {
      this.#finish(item);
      // Nothing is left to guess: a violation here is shown as everywhere else.
      this.#seen = Infinity;
      app.lesson.reveal();
      app.changed();
    }
    const question = this.steps[step].question;
    if (prediction?.step !== step) this.prediction = null;
    else if (question) {
      const { index } = app.run.frame.cursor;
      // The right choice is not stored anywhere: the engine evaluates each choice's condition on the run.
      const right = question.choices.map(({ when }) => callCoreAsync(() => app.run.playground.reached(when, index)));
      Promise.all(right).then(
        (found) => {
          prediction.right = found.indexOf(index);
          this.emit("change");
        },
        (error) => app.reportError(error),
      );
    }
    this.emit("change");
  }

  /** @param {Item} item */
  #finish({ id }) {
    if (!keepDone(id)) this.app.toast(this.app.t("toast.notKept"), "bad");
  }

  /**
   * Checks the goal of a resumed attempt by replaying it as a branch of the challenge's start. A saved attempt's steps
   * otherwise count as the scenario's own, in which the core allows rules to be switched.
   */
  #reachedFromStart() {
    const { playground, frame } = this.app.run;
    const { start = "", goal = "" } = this.item?.task.challenge ?? {};
    const judged = this.app.engine.Playground.fromText(start);
    try {
      judged.branchLike(playground.text(), this.#begun);
      judged.seek(1, frame.cursor.index);
      return judged.reached(goal, this.#begun);
    } finally {
      judged.free();
    }
  }

  /** Checks whether the goal was reached at any step since the last check. */
  #look() {
    const { app, item } = this;
    const { index } = app.run.frame.cursor;
    const from = Math.max(this.#begun, Math.min(this.#looked, index));
    this.#looked = index;
    if (this.reachedAt !== null || index <= this.#begun) return;
    try {
      this.reachedAt = app.run.playground.reached(item?.task.challenge?.goal ?? "", from);
      if (this.reachedAt !== null && this.#isResumed) this.reachedAt = this.#reachedFromStart();
    } catch (error) {
      // The code that checks the goal has not loaded yet; the check is repeated after the next action.
      if (!isCoreError(error)) app.fail(error);
      this.#looked = from;
    }
    if (this.reachedAt === null || !item || this.isShown) return;
    // The conclusion describes this state, so the run must not play past it.
    app.playback.pause();
    this.#finish(item);
  }
}
