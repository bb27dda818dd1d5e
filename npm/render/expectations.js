// Checks the `expect` lines of a run.

import { callCoreAsync } from "../../www/core/engine.js";

/** @typedef {{line: number | undefined, message: string}} Unmet only a run that is given as text has lines */

/**
 * The keywords that begin a block in a scenario (src/scenario/blocks.rs). The lines in such a block are not steps of
 * the run.
 */
const HEADINGS = ["move", "challenge", "setback", "start", "job", "table", "design", "circumstance"];

/**
 * The expectations that a run does not meet, worded as by the `check` command. This moves the playground's cursor.
 * @param {import("../../www/core/types.js").Playground} playground
 * @param {string} text of the scenario; empty for a link or a name
 * @returns {Promise<Unmet[]>}
 */
export async function unmetExpectations(playground, text) {
  const { branch, length } = playground.cursor();
  // The core gives no result for an expectation that lies ahead.
  playground.seek(branch, length);
  const [results, lines] = [await callCoreAsync(() => playground.expectations()), expectLines(text)];
  return results.flatMap(({ index, text: words, ok, why }, place) => {
    if (ok) return [];
    playground.seek(branch, index);
    const moment = `after action ${index}, at ${Math.floor(playground.cursor().nowMs)} ms`;
    return [{ line: lines[place], message: `${words}: ${why} (${moment})` }];
  });
}

/** The numbers of the lines that hold a run's expectations. The core does not keep them. @param {string} text */
function expectLines(text) {
  let headingIndent = Infinity;
  return text.split("\n").flatMap((line, index) => {
    const [, margin = "", word] = /^(\s*)([^\s#]+)/.exec(line) ?? [];
    if (!word || margin.length > headingIndent) return [];
    headingIndent = HEADINGS.includes(word) ? margin.length : Infinity;
    return word === "expect" ? [index + 1] : [];
  });
}
