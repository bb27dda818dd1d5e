// The faults of a run, read from its record: crashes, disks, cuts and clocks.

import { AT_MS, CODE, Code, ROW } from "../../core/action-rows.js";

/** @typedef {{at: number, index: number}} Fault */

/**
 * @param {import("../../core/types.js").Playground} playground
 * @returns {Fault[]} those to the end of the present branch
 */
export function faultsOf(playground) {
  const { branch, length } = playground.cursor();
  const rows = playground.diagram(branch, 0, length);
  /** @type {Fault[]} */
  const faults = [];
  for (let index = 0; index * ROW < rows.length; index++) {
    const code = rows[index * ROW + CODE];
    if (code >= Code.CRASH && code <= Code.CLOCK_JUMP) faults.push({ at: rows[index * ROW + AT_MS], index });
  }
  return faults;
}
