// Messages as they are seen to fly. Real ones are often quicker than the eye, so each takes a moment here, and an answer
// leaves when its question has been seen to arrive.

import { ease } from "../../run/playback.js";
import { MESSAGE_STRIDE } from "../../core/types.js";

/** @typedef {{id: number, from: number, to: number, period: number, fromPart: number, toPart: number, startMs: number,
 *   endMs: number, ends: boolean, lost: boolean}} Seen parts of the way, and the times in which it goes from one to the other */

const FLIGHT_MS = { least: 420, most: 4000 };
/** The part of its way at which a held message rests. */
const REST = 0.5;
const LOST_MS = 600;
/** A message that is further behind than this is not drawn: the picture must not lag. */
const LAG_MAX_MS = 1500;
const SEEN_MAX = 300;
/** The numbers of a frame are whole, and a way is so many of them long. */
const WAY = 10_000;

export class Flights {
  /** @type {Map<number, Seen>} */
  #seen = new Map();
  /** Until when each node is seen to be told something. @type {Map<number, number>} */
  #told = new Map();
  /** The messages that were left out since the beginning. */
  skipped = 0;

  clear() {
    this.#seen.clear();
    this.#told.clear();
  }

  /**
   * A message leaves.
   * @param {{id: number, from: number, to: number, period: number}} message
   * @param {number | null} spanMs how long it takes, for whoever watches; null while it is held
   * @param {number} nowMs
   */
  send(message, spanMs, nowMs) {
    const startMs = Math.max(nowMs, this.#told.get(message.from) ?? 0);
    if (startMs - nowMs > LAG_MAX_MS || this.#seen.size > SEEN_MAX) {
      this.skipped++;
      return;
    }
    const isHeld = spanMs === null;
    const long = Math.min(FLIGHT_MS.most, Math.max(FLIGHT_MS.least, spanMs ?? 0));
    const way = { fromPart: 0, toPart: isHeld ? REST : 1, startMs, endMs: startMs + long };
    this.#seen.set(message.id, { ...message, ...way, ends: false, lost: false });
  }

  /**
   * A message arrives, or is lost.
   * @param {number} id
   * @param {boolean} isLost
   * @param {number} nowMs
   */
  end(id, isLost, nowMs) {
    const seen = this.#seen.get(id);
    if (!seen) return;
    seen.ends = true;
    if (isLost) {
      seen.lost = true;
      seen.endMs = Math.max(nowMs, seen.startMs) + LOST_MS;
      return;
    }
    if (seen.toPart < 1) {
      const fromPart = partAt(seen, nowMs);
      Object.assign(seen, { fromPart, toPart: 1, startMs: nowMs, endMs: nowMs + FLIGHT_MS.least });
    }
    this.#told.set(seen.to, Math.max(this.#told.get(seen.to) ?? 0, seen.endMs));
  }

  /**
   * The messages that are seen, as rows of a frame; what has ended is forgotten.
   * @param {number} nowMs
   * @returns {{rows: Int32Array, moves: boolean}}
   */
  rows(nowMs) {
    const rows = [];
    let moves = false;
    for (const [id, seen] of this.#seen) {
      if (seen.ends && nowMs >= seen.endMs) {
        this.#seen.delete(id);
        continue;
      }
      moves ||= nowMs < seen.endMs;
      // Still being told: it has not spoken yet.
      if (nowMs < seen.startMs) continue;
      rows.push(row(seen, partAt(seen, nowMs), seen.lost));
    }
    return { rows: Int32Array.from(rows.flat()), moves };
  }
}

/** @param {Seen} seen @param {number} nowMs */
function partAt({ fromPart, toPart, startMs, endMs }, nowMs) {
  const part = Math.min(1, Math.max(0, (nowMs - startMs) / (endMs - startMs)));
  return fromPart + (toPart - fromPart) * (toPart < 1 || fromPart > 0 ? ease(part) : part);
}

/**
 * A message of a frame that is drawn at the time 0.
 * @param {{id: number, from: number, to: number}} message
 * @param {number} part of its way
 * @param {boolean} isLost
 */
export function row({ id, from, to }, part, isLost) {
  const numbers = new Array(MESSAGE_STRIDE).fill(0);
  numbers.splice(0, 7, id, from, to, 0, -Math.round(part * WAY), Math.round((1 - part) * WAY), Number(isLost));
  return numbers;
}
