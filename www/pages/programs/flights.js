// Animates the messages of real programs. Most are too fast to see, so each flight has a minimum duration, and a reply
// leaves only after its request has visibly arrived.

import { MESSAGE_STRIDE } from "../../core/types.js";
import { clamp } from "../../drawing/geometry.js";
import { easeInOut, mix } from "../../drawing/interpolation.js";

/**
 * @typedef {{id: number, from: number, to: number}} Message
 * @typedef {{start: number, end: number, startMs: number, endMs: number}} Motion between two fractions of the path
 * @typedef {Message & Motion & {hasEnded: boolean, isLost: boolean}} Flight
 */

const FLIGHT_MS = { min: 420, max: 4000 };
/** The fraction of its path at which a held message rests. */
const REST = 0.5;
const LOST_MS = 600;
/** A message that would leave later than this is skipped, so that the picture keeps up with the programs. */
const LAG_MAX_MS = 1500;
const FLIGHTS_MAX = 300;
/** A frame holds integers, so progress is expressed as the times of a flight of this duration. */
const RESOLUTION = 10_000;

export class Flights {
  /** @type {Map<number, Flight>} */
  #flights = new Map();
  /** The time of the last visible arrival, by receiver. @type {Map<number, number>} */
  #arrivalMs = new Map();
  skipped = 0;

  clear() {
    this.#flights.clear();
    this.#arrivalMs.clear();
  }

  /**
   * @param {Message} message
   * @param {number | null} durationMs in wall time; null for a held message
   * @param {number} nowMs
   */
  send(message, durationMs, nowMs) {
    const startMs = Math.max(nowMs, this.#arrivalMs.get(message.from) ?? 0);
    if (startMs - nowMs > LAG_MAX_MS || this.#flights.size > FLIGHTS_MAX) {
      this.skipped++;
      return;
    }
    const endMs = startMs + clamp(durationMs ?? 0, FLIGHT_MS.min, FLIGHT_MS.max);
    const end = durationMs === null ? REST : 1;
    this.#flights.set(message.id, { ...message, start: 0, end, startMs, endMs, hasEnded: false, isLost: false });
  }

  /** A message arrives, or is lost. @param {number} id @param {boolean} isLost @param {number} nowMs */
  end(id, isLost, nowMs) {
    const flight = this.#flights.get(id);
    if (!flight) return;
    flight.hasEnded = true;
    if (isLost) {
      flight.isLost = true;
      flight.endMs = Math.max(nowMs, flight.startMs) + LOST_MS;
      return;
    }
    if (flight.end < 1) {
      Object.assign(flight, { start: progressAt(flight, nowMs), end: 1, startMs: nowMs, endMs: nowMs + FLIGHT_MS.min });
    }
    this.#arrivalMs.set(flight.to, Math.max(this.#arrivalMs.get(flight.to) ?? 0, flight.endMs));
  }

  /** The visible messages, as rows of a frame. Forgets finished flights. @param {number} nowMs */
  rows(nowMs) {
    const rows = [];
    let moves = false;
    for (const [id, flight] of this.#flights) {
      moves ||= nowMs < flight.endMs;
      if (flight.hasEnded && nowMs >= flight.endMs) this.#flights.delete(id);
      else if (nowMs >= flight.startMs) rows.push(row(flight, progressAt(flight, nowMs), flight.isLost));
    }
    return { rows: Int32Array.from(rows.flat()), moves };
  }
}

/**
 * A message's progress along its path at a given time. Only a movement to or from the resting point of a held message
 * is eased.
 * @param {Motion} motion @param {number} nowMs
 */
function progressAt({ start, end, startMs, endMs }, nowMs) {
  const t = clamp((nowMs - startMs) / (endMs - startMs), 0, 1);
  return mix(start, end, end - start < 1 ? easeInOut(t) : t);
}

/** A message's row in a frame that is drawn at time 0. @param {Message} message @param {number} progress @param {boolean} isLost */
export function row({ id, from, to }, progress, isLost) {
  const sentMs = -Math.round(progress * RESOLUTION);
  const columns = [id, from, to, 0, sentMs, sentMs + RESOLUTION, Number(isLost)];
  return Array.from({ length: MESSAGE_STRIDE }, (_, column) => columns[column] ?? 0);
}
