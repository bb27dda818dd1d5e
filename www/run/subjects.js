// Relates runs to the gallery's subjects.

// @ts-expect-error The package does not declare the functions that only the page uses.
import { exampleOf } from "../../pkg/consensus_playground.js";
import { callCore } from "../core/engine.js";

/** True for the id of a subject's scenario for free play. @param {string} id */
export const isPlayScenario = (id) => /[/-]play$/.test(id);

/** @param {import("../core/types.js").ScenarioEntry[]} scenarios @param {string | null | undefined} subject */
export const playScenarioOf = (scenarios, subject) =>
  scenarios.find((entry) => entry.subject === subject && !entry.unlisted && isPlayScenario(entry.id))?.id;

/** The id of a scenario's subject. A scenario names its built-in source until the user edits that source. @param {string} text */
export const subjectIn = (text) => /^protocol (?:\w+ )?([\w@-]+)$/m.exec(text)?.[1];

/**
 * The id of a run's subject. Links and saved runs contain a built-in source in full, and no longer name it.
 * @param {import("./run.js").Run} run
 * @param {{id: string, protocol: string}[]} subjects
 */
export function subjectOf({ scenarioId, scenarioText, recoveryText, about, hasSource, playground }, subjects) {
  const named = subjectIn(scenarioId ? scenarioText : recoveryText) ?? about?.protocol;
  if (!hasSource || named !== about.protocol) return named;
  const example = callCore(() => exampleOf(playground.program()));
  return subjects.find(({ id }) => id === example)?.id ?? named;
}
