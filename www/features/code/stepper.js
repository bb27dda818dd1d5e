// The position of the code viewer: the core's execution trace of the step at the cursor, and the current line in it.
// This module does not use the DOM.

import { fieldsOf } from "../../core/fields.js";

/** @import { CodeLine, CodeTrace, CodeView } from "../../../crates/web/types/types.js" */

export class Stepper {
  /**
   * The core's record of the code that ran in the current step. Null until `follow` is called.
   * @type {CodeView}
   */
  view = /** @type {any} */ (null);
  /**
   * The current trace and the position in it. Null if no line ran.
   * @type {CodeView["focus"]}
   */
  place = null;
  /**
   * The run, frame and playback state from which `view` was read.
   * @type {Partial<Pick<import("../../run/run.js").Run, "playground" | "frame"> & {playing: boolean}>}
   */
  #origin = {};

  /** @param {import("../../run/run-page.js").RunPage} page @param {() => boolean} mayAct */
  constructor(page, mayAct) {
    this.mayAct = mayAct;
    this.page = page;
  }

  /** @returns {CodeTrace | null} */
  get trace() {
    return this.place && this.view.traces[this.place.trace];
  }

  /** @returns {CodeLine | null} */
  get line() {
    return this.place && this.view.traces[this.place.trace].lines[this.place.position];
  }

  get isAtStart() {
    return this.view.step === 0 && !this.place?.trace && !this.place?.position;
  }

  /**
   * Reads the execution trace of the step at the cursor, unless it has been read already.
   * @param {"handler" | "invariant"} [at] where to open
   * @returns {boolean} whether it was read
   */
  follow(at) {
    const { playground, frame } = this.page.run;
    const [origin, place, { playing }] = [this.#origin, this.place, this.page.playback];
    // Liveness is checked only once the run stands still.
    const hasStopped = origin.playing && !playing;
    if (!at && origin.frame === frame && !hasStopped) return false;
    this.#adopt(this.#query({ playing, ...(at && { at }) }));
    // Changing the language or the scheduling mode creates a new frame of the same step, which should keep the current
    // line.
    const { branch, index } = origin.frame?.cursor ?? {};
    const isSame = origin.playground === playground && branch === frame.cursor.branch && index === frame.cursor.index;
    if (!at && isSame && !hasStopped && place && this.view.traces[place.trace]?.lines[place.position])
      this.place = place;
    return true;
  }

  /** Goes to the next or the previous line that ran, which may be in another step. @param {1 | -1} direction */
  move(direction) {
    const [{ place }, { step }] = [this, this.view];
    const places = this.#places();
    const at = places.findIndex(({ trace, position }) => trace === place?.trace && position === place.position);
    const neighbour = places[at + direction];
    if (neighbour) {
      this.place = neighbour;
      return;
    }
    this.page.playback.step(direction);
    this.follow();
    if (this.view.step !== step) this.place = this.#places().at(direction > 0 ? 0 : -1) ?? null;
  }

  /** Goes to the start of one of this step's traces. @param {number} trace */
  enter(trace) {
    this.place = this.#places().find((place) => place.trace === trace) ?? this.place;
  }

  /** Runs until a line is next reached, but not beyond what a lesson has revealed. @param {number} line */
  runTo(line) {
    const { lesson, run } = this.page;
    const until = run.byHand && !this.mayAct() ? run.frame.cursor.length : lesson.revealedUntil;
    return this.#search({ line, ...this.place, ...(until !== Infinity && { until }) });
  }

  /** Goes to the last step before this one that changed a field. @param {string} field */
  goToChange(field) {
    return this.#search({ field, node: this.view.node ?? 0, earlier: true });
  }

  /** @param {object} query */
  #search(query) {
    const { run, playback } = this.page;
    const before = run.frame.cursor;
    const view = this.#query(query);
    if (view.search !== "found") return view;
    playback.jump();
    // Only a manually scheduled run counts as modified: a timed run would have taken these steps by itself.
    if (run.byHand && run.frame.cursor.length > before.length) {
      this.page.undo.record(null, { ...before, index: before.length }, run.isModified);
      run.markModified();
      this.page.emit("act", before);
    }
    this.#adopt(view);
    return view;
  }

  /** @param {object} query @returns {CodeView} */
  #query(query) {
    return this.page.run.playground.code(fieldsOf(query));
  }

  /** @param {CodeView} view */
  #adopt(view) {
    const { playground, frame } = this.page.run;
    this.#origin = { playground, frame, playing: this.page.playback.playing };
    this.view = view;
    this.place = view.focus;
  }

  #places() {
    return this.view.traces.flatMap(({ lines }, trace) => lines.map((_, position) => ({ trace, position })));
  }
}
