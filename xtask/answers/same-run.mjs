// Compares two scenarios, as the core prints them, by what happens in their runs.

/** Lines that change no step of a run. */
const COMMENTARY = /^((title|about|note)(\.zh)?|expect|budget|open-at) |^$/;

/**
 * Reduces a scenario to its settings, steps and model, without the narration and the table.
 * @param {string} text
 */
function essenceOf(text) {
  const [scenario, model = ""] = text.split(/^program\b/m);
  const [run] = scenario.split(/^table\b/m);
  return [...run.split("\n").filter((line) => !COMMENTARY.test(line)), model.trim()].join("\n");
}

/** @param {string} one @param {string} other */
export const isSameRun = (one, other) => essenceOf(one) === essenceOf(other);
