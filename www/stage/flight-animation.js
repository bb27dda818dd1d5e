// Moves messages while the run's clock stands still: new messages glide to their position in the queue, and a message
// that is delivered early flies the rest of its route.

import { easeInOut, easeOut, mix } from "../drawing/interpolation.js";

/** @import { Flight } from "../drawing/flights.js" */

const DURATION_MS = 420;
/** The maximum number of messages that are animated leaving the stage at once. More would only be noise. */
const EXITS_MAX = 60;
/** A message with more progress has visibly arrived. */
const ARRIVED = 0.93;

export class FlightAnimation {
  /** The flights of the last frame. @type {Flight[]} */
  #shown = [];
  /** The progress of each message when the step began; null after a jump. @type {Map<number, number> | null} */
  #origins = null;
  #startMs = 0;
  /** @type {{flight: Flight, startMs: number}[]} */
  #exits = [];
  isRunning = false;

  /** Shows the next frame without a transition. */
  jump() {
    [this.#shown, this.#origins, this.#exits] = [[], null, []];
  }

  /**
   * @param {Flight[]} flights of the new step
   * @param {() => Set<number>} droppedIds
   * @param {number} wallMs
   */
  step(flights, droppedIds, wallMs) {
    const present = new Set(flights.map(({ id }) => id));
    const gone = this.#shown.filter(({ id }) => !present.has(id));
    this.#shown = this.#shown.filter(({ id }) => present.has(id));
    this.#exits = this.#exits.filter(({ flight }) => !present.has(flight.id));
    this.#origins = new Map(this.#shown.map(({ id, progress }) => [id, progress]));
    this.#startMs = wallMs;
    if (gone.length === 0 || gone.length + this.#exits.length > EXITS_MAX) return;
    const dropped = droppedIds();
    for (const flight of gone) {
      const exit = dropped.has(flight.id) ? "dropped" : "delivered";
      if (!flight.lost && (exit === "dropped" || flight.progress < ARRIVED))
        this.#exits.push({ flight: { ...flight, exit }, startMs: wallMs });
    }
  }

  /**
   * @param {Flight[]} flights at their final progress
   * @param {number} wallMs
   * @param {{isManual: boolean, beat?: {message: number | null, progress: number} | null}} playback `beat` is the
   *   delivery that playback is about to make
   * @returns {Flight[]}
   */
  frame(flights, wallMs, { isManual, beat }) {
    const elapsed = (/** @type {number} */ startMs) => Math.max(0, wallMs - startMs) / DURATION_MS;
    const t = this.#origins && isManual ? easeOut(elapsed(this.#startMs)) : 1;
    const glide = (/** @type {Flight} */ flight) => {
      const progress = mix(this.#origins?.get(flight.id) ?? 0, flight.progress, t);
      return {
        ...flight,
        progress: beat?.message === flight.id ? mix(progress, 1, easeInOut(beat.progress)) : progress,
      };
    };
    this.#shown = isManual ? flights.map(glide) : flights;
    this.#exits = this.#exits.filter(({ startMs }) => elapsed(startMs) < 1);
    this.isRunning = (t < 1 && flights.length > 0) || this.#exits.length > 0;
    const exiting = this.#exits.map(({ flight, startMs }) =>
      flight.exit === "dropped"
        ? { ...flight, opacity: 1 - elapsed(startMs) }
        : { ...flight, progress: flight.progress + easeInOut(elapsed(startMs)) },
    );
    return [...this.#shown, ...exiting.filter(({ progress }) => progress <= 1)];
  }
}
