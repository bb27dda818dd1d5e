// Relates runs to the gallery's subjects.

/** True for the id of a subject's scenario for free play. @param {string} id */
export const isPlayScenario = (id) => /[/-]play$/.test(id);

/** The id of a scenario's subject. A scenario names its built-in source until the user edits that source. @param {string} text */
export const subjectIn = (text) => /^protocol (?:\w+ )?([\w@-]+)$/m.exec(text)?.[1];

/** @param {import("./run.js").Run} run */
export const subjectOf = ({ scenarioId, scenarioText, recoveryText, about }) =>
  subjectIn(scenarioId ? scenarioText : recoveryText) ?? about?.protocol;
