// A cache of a run's action rows, fetched in chunks as they are shown, and an index of its faults and violations.

import { AT_MS, CODE, Code, FLAGS, FLAG_CUT, FLAG_VIOLATED, ROW } from "./action-rows.js";

const CHUNK = 512;
const CHUNKS_KEPT = 96;
/** The number of rows that one call scans for faults. */
const SCAN_ROWS = 8192;

/** @typedef {{ data: Int32Array, filled: number }} Chunk */
/** A fault or its end: the action's index and code, and whether some link is cut afterwards. @typedef {{ index: number, code: number, cut: boolean }} Fault */

export class ActionCache {
  /** @param {{ diagram(branch: number, from: number, to: number): Int32Array }} playground */
  constructor(playground) {
    this.playground = playground;
    /** @type {Map<number, Chunk>} */
    this.chunks = new Map();
    /** @type {Map<number, { scanned: number, faults: Fault[], violations: number[] }>} */
    this.scans = new Map();
  }

  /**
   * Calls `visit` for each action of [from, to) of a branch, with the data and the offset of the action's row.
   * @param {number} branch @param {number} from @param {number} to
   * @param {number} length actions on the branch
   * @param {(data: Int32Array, offset: number, index: number) => void} visit
   */
  each(branch, from, to, length, visit) {
    const end = Math.min(to, length);
    for (let index = Math.max(0, from); index < end;) {
      const number = Math.floor(index / CHUNK);
      const chunk = this.chunk(branch, number, length);
      const stop = Math.min(end, number * CHUNK + chunk.filled);
      if (stop <= index) return;
      for (; index < stop; index++) visit(chunk.data, (index - number * CHUNK) * ROW, index);
    }
  }

  /**
   * The time of an action; 0 before the first.
   * @param {number} branch @param {number} index @param {number} length
   */
  atMs(branch, index, length) {
    if (index < 0 || length === 0) return 0;
    const row = Math.min(index, length - 1);
    const chunk = this.chunk(branch, Math.floor(row / CHUNK), length);
    return chunk.data[(row % CHUNK) * ROW + AT_MS];
  }

  /** @param {number} branch @param {number} number @param {number} length @returns {Chunk} */
  chunk(branch, number, length) {
    const key = branch * 1e7 + number;
    let chunk = this.chunks.get(key);
    if (!chunk) {
      chunk = { data: new Int32Array(CHUNK * ROW), filled: 0 };
      this.chunks.set(key, chunk);
      if (this.chunks.size > CHUNKS_KEPT) {
        const oldest = this.chunks.keys().next().value;
        if (oldest !== undefined) this.chunks.delete(oldest);
      }
    }
    // A branch only grows, so cached rows stay valid.
    const wanted = Math.min(CHUNK, length - number * CHUNK);
    if (chunk.filled < wanted) {
      const from = number * CHUNK + chunk.filled;
      const rows = this.playground.diagram(branch, from, number * CHUNK + wanted);
      chunk.data.set(rows, chunk.filled * ROW);
      chunk.filled += Math.floor(rows.length / ROW);
    }
    return chunk;
  }

  /**
   * The faults, rule changes and violations of a branch, in order. Each call scans a further batch of actions, until
   * the result's `complete` is true.
   * @param {number} branch @param {number} length
   * @returns {{ faults: Fault[], violations: number[], complete: boolean }}
   */
  eventful(branch, length) {
    let scan = this.scans.get(branch);
    if (!scan) this.scans.set(branch, (scan = { scanned: 0, faults: [], violations: [] }));
    if (scan.scanned < length) {
      const to = Math.min(length, scan.scanned + SCAN_ROWS);
      const rows = this.playground.diagram(branch, scan.scanned, to);
      for (let offset = 0; offset < rows.length; offset += ROW) {
        const code = rows[offset + CODE];
        if (code === Code.FAIL_SITE || (code >= Code.CRASH && code <= Code.SET_RULE) || code === Code.SET_RULE_AT) {
          scan.faults.push({ index: scan.scanned + offset / ROW, code, cut: (rows[offset + FLAGS] & FLAG_CUT) !== 0 });
        }
        if (rows[offset + FLAGS] & FLAG_VIOLATED) scan.violations.push(scan.scanned + offset / ROW);
      }
      scan.scanned = to;
    }
    return { faults: scan.faults, violations: scan.violations, complete: scan.scanned >= length };
  }
}
