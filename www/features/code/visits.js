// A line in a loop or a function may run many times in one step, but has room for the values of only one execution
// ("visit"). This module picks visits that belong together: those of one iteration of each loop, and of one call of
// each function.

/** @import { CodeLine } from "../../../crates/web/types/types.js" */

/**
 * @typedef {object} Visit
 * @property {CodeLine} record
 * @property {boolean} isPlainBranch whether it has one condition, which is explained beside the line and not in it
 * @property {number} ordinal which turn or call it is, from 1; 0 at the end of a loop
 * @property {number} count of the turns or calls
 */

/** @param {string} text */
export const indentOf = (text) => text.length - text.trimStart().length;

/**
 * @param {CodeLine[]} records in the order of execution
 * @param {number} present an index into them
 * @param {string[]} texts the lines of the source
 * @returns {Map<number, Visit | null>} by line number; null for a line that ran only in other turns or calls
 */
export function visitsOf(records, present, texts) {
  /** The positions at which each line ran. @type {number[][]} */
  const positions = [];
  records.forEach(({ line }, position) => (positions[line] ??= []).push(position));
  /**
   * The loop iterations and function calls that enclose the line.
   * @type {{indent: number, from: number, to: number}[]}
   */
  let scopes = [];
  /** @type {Map<number, Visit | null>} */
  const visits = new Map();
  positions.forEach((all, line) => {
    const indent = indentOf(texts[line - 1]);
    scopes = scopes.filter((scope) => scope.indent < indent);
    const inside = all.filter((at) => scopes.every(({ from, to }) => from < at && at < to));
    const { kind, endLine } = records[all[0]];
    const turns = inside.filter((at) => kind !== "loop" || records[at].taken);
    const called = records[present].calls.includes(line) ? turns.find((at) => at > present) : undefined;
    const chosen = all.includes(present) ? present : (called ?? turns.findLast((at) => at < present) ?? inside[0]);
    const record = records[chosen];
    const visit = record
      ? { record, isPlainBranch: isPlainBranch(record, texts), ordinal: turns.indexOf(chosen) + 1, count: turns.length }
      : null;
    for (let part = line; part <= endLine; part++) visits.set(part, visit);
    if (record && (kind === "def" || kind === "loop"))
      scopes.push({ indent, from: chosen, to: all.find((at) => at > chosen) ?? Infinity });
  });
  return visits;
}

/** @param {CodeLine} record @param {string[]} texts */
function isPlainBranch({ kind, conditions, witnesses }, texts) {
  if (kind !== "branch" || conditions.length !== 1 || witnesses.length > 0) return false;
  const [{ rule, endLine, endColumn }] = conditions;
  // If the condition is not followed by the colon, further conditions follow that were not evaluated.
  return !rule && [...texts[endLine - 1]][endColumn - 1] === ":";
}
