// The playback clock of every page: turns wall time into simulated time, and lets time pass faster while no message is
// in flight. A subclass says what is played.

/** Simulated milliseconds per second at speed 1. */
export const RATE = 40;

/** @template {import("./page.js").Page} [P=import("./page.js").Page] */
export class Playback {
  playing = false;
  speed = 1;
  /** The simulated time, with fractions. */
  simMs = 0;
  /**
   * In a manual run: the message of the next action, and how far it has flown.
   * @type {{message: number | null, progress: number} | null}
   */
  beat = null;

  /** The number of open forms and menus, and whether to play after the last has closed. */
  #holds = 0;
  #resumes = false;
  #whyHeld = "";

  /** @param {P} page */
  constructor(page) {
    this.page = page;
  }

  /** The time that is drawn. */
  get viewMs() {
    return this.simMs;
  }

  /** True if the run is playing, or will resume when the last hold on playback is released. */
  get isUnderWay() {
    return this.playing || this.#resumes;
  }

  play() {
    if (this.#holds > 0) {
      this.#resumes = true;
      if (this.#whyHeld) this.page.toast(this.#whyHeld);
    } else if (!this.playing && !this.page.isEmpty && this.page.guard(() => this.start())) this.#setPlaying(true);
  }

  pause() {
    this.#resumes = false;
    if (this.playing) this.#setPlaying(false);
  }

  toggle() {
    if (this.playing) this.pause();
    else this.play();
  }

  /** @param {boolean} playing */
  #setPlaying(playing) {
    this.playing = playing;
    /** @type {import("./page.js").Page} */ (this.page).emit("play");
    this.page.changed();
  }

  /** @param {number} speed */
  setSpeed(speed) {
    this.speed = speed;
    /** @type {import("./page.js").Page} */ (this.page).emit("play");
  }

  /**
   * Pauses while something is read or filled in. If it played, it continues after the last release, unless it was
   * paused meanwhile.
   * @param {string} [why] shown to a user who presses play meanwhile
   * @returns {() => void} releases it
   */
  hold(why = "") {
    this.#holds++;
    this.#whyHeld ||= why;
    if (this.playing) {
      this.pause();
      this.#resumes = true;
    }
    let isReleased = false;
    return () => {
      if (isReleased) return;
      isReleased = true;
      if (why) this.#whyHeld = "";
      if (--this.#holds > 0 || !this.#resumes) return;
      this.#resumes = false;
      this.play();
    };
  }

  /**
   * @param {number} passedMs of wall time
   * @returns {boolean} whether another animation frame is needed
   */
  tick(passedMs) {
    if (!this.playing) return false;
    const next = this.nextMs();
    if (next === null) this.end();
    else {
      const step = (passedMs / 1000) * RATE * this.speed;
      const scaled = step * this.timeScale(next - this.simMs, passedMs);
      // The speed-up must not carry the clock past the next event.
      this.simMs = Math.min(this.simMs + scaled, Math.max(next, this.simMs + step));
      this.advance(passedMs);
    }
    return this.playing;
  }

  // ---- for subclasses

  /** Prepares to play. @returns {boolean} false if there is nothing to play */
  start() {
    return true;
  }

  /** @returns {number | null} the time of the next event; null at the end */
  nextMs() {
    return null;
  }

  /**
   * The factor on the speed during this animation frame.
   * @param {number} _gapMs simulated time until the next event
   * @param {number} _passedMs of wall time
   */
  timeScale(_gapMs, _passedMs) {
    return 1;
  }

  /** Applies the events that are due by `simMs`. @param {number} _passedMs of wall time */
  advance(_passedMs) {}

  /** Called when no event is left. */
  end() {
    this.pause();
  }
}
