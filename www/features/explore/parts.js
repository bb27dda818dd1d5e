// Helpers for the parts of the exploring panel.

import { referenceIn } from "../../core/user-modules.js";
import { lookUp } from "../../i18n/i18n.js";
import { plain } from "../../core/names.js";
import { cellRequest } from "../../run/basis.js";

/** @typedef {import("../../run/app.js").App} App */

/** The names of what a search leaves out, in the order in which the core counts it. */
export const PRUNED = ["dead", "idle", "equal", "reordered", "budget", "depth"];

/** A search's goal, in words. @param {App} app @param {import("../../core/search/search.js").Form} form */
export function goalWords(app, { goal, goalText }) {
  if (goal === "expect") return goalText.trim().replace(/\s*\n\s*/g, app.t("page.and"));
  return goal.startsWith("property ")
    ? propertyWords(app, goal.slice("property ".length))
    : app.t(`explore.goal.${goal}`);
}

/**
 * The subject of a search: a protocol that is a text becomes another one when that is changed.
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
 * A property to look for the violation of, in words. @param {App} app @param {string} word
 */
export function propertyWords(app, word) {
  return (
    lookUp(app.language, `explore.property.${word}`) ??
    app.t("explore.property", { model: plain(word, app.run.descriptor) })
  );
}

/** The name of a counterexample that needs no rule off. @param {App} app @param {string} id */
export const counterexampleName = (app, id) => app.translated(id.replaceAll("-", " "));
