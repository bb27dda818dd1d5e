// Helpers for the parts of the exploring panel.

import { referenceIn } from "../../core/user-modules.js";
import { lookUp } from "../../i18n/i18n.js";
import { plain } from "../../core/names.js";
import { cellRequest } from "../../run/basis.js";

/** @typedef {import("../../run/app.js").App} App */

/** The names of the reasons for which a search prunes an action or state, in the order of the core's counts. */
export const PRUNED = ["dead", "idle", "equal", "reordered", "budget", "depth"];

/** A search's goal, in words. @param {App} app @param {import("../../core/search/search.js").Form} form */
export function goalWords(app, { goal, goalText }) {
  if (goal === "expect") return goalText.trim().replace(/\s*\n\s*/g, app.t("page.and"));
  return goal.startsWith("property ")
    ? propertyWords(app, goal.slice("property ".length))
    : app.t(`explore.goal.${goal}`);
}

/**
 * Returns a key that identifies the protocol being searched. For a user-defined protocol, editing the source can change
 * the key.
 * @param {App} app
 */
export function subjectOf(app) {
  const { id, timers, rules, operations } = app.run.descriptor;
  const { nodes, settings } = app.run.about;
  // A design declares its own budget, which may depend on its setup.
  const declared = app.run.frame.figure?.isDeclared && [app.run.playground.program()?.trim(), nodes, settings];
  const module = referenceIn(app.run.recoveryText);
  return JSON.stringify([
    id,
    module,
    timers.map(({ name }) => name),
    rules.map((rule) => rule.id),
    operations,
    declared,
    cellRequest(app),
  ]);
}

/**
 * Returns the description of a property whose violation is searched for.
 * @param {App} app @param {string} word
 */
export function propertyWords(app, word) {
  return (
    lookUp(app.language, `explore.property.${word}`) ??
    app.t("explore.property", { model: plain(word, app.run.descriptor) })
  );
}

/** The name of a counterexample that needs no rule off. @param {App} app @param {string} id */
export const counterexampleName = (app, id) => app.translated(id.replaceAll("-", " "));
