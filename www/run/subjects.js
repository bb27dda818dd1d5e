// Relates runs to the gallery's subjects.

/** True for the id of a subject's scenario for free play. @param {string} id */
export const isPlayScenario = (id) => /[/-]play$/.test(id);

/**
 * The id of the open run's subject. A scenario names its built-in source until the user edits that source.
 * @param {import("./run.js").Run} run
 */
export const subjectOf = ({ scenarioId, scenarioText, recoveryText, about }) =>
  /^protocol \w+ ([\w@-]+)$/m.exec(scenarioId ? scenarioText : recoveryText)?.[1] ?? about?.protocol;
