// A broken promise as the core knows it: the promise, what happened, and what would have kept it.

import { isMoreThere } from "../../core/engine.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").Sheet["rules"][number]} Rule */
/**
 * A rule that would have kept a promise: from which moment on it must be on, and the action at which it would have
 * applied; none where it decides what a crash leaves.
 * @typedef {{rule: string, from: number, at: number | null}} Prevention
 */
/**
 * @typedef {{promise: string, why: string, rule: Rule | null, prevention: Prevention | null,
 *   formulas: import("../../core/types.js").Formula[]}} Broken `formulas` are those that fail, where no rule was off
 */

/** More than so many clients are not told of. */
const CLIENTS_MAX = 2;

/**
 * The promises that the last action broke.
 * @param {App} app
 * @returns {Broken}
 */
export function brokenPromise(app) {
  const { frame, sheet, playground } = app.run;
  const [id] = frame.last.violated;
  const why = frame.checks.find((check) => check.id === id)?.violated?.why ?? "";
  const promise = sheet.invariants.find((invariant) => invariant.id === id)?.text ?? "";
  /** @type {Prevention[]} */
  const preventions = isMoreThere() ? playground.preventions(id) : [];
  const prevention = preventions[0] ?? null;
  const off = frame.rules.filter(({ on, offAt }) => !on || offAt.length > 0).map((rule) => rule.id);
  const rule =
    sheet.rules.find((one) =>
      prevention ? one.id === prevention.rule : off.includes(one.id) && one.protects.includes(id),
    ) ?? null;
  const formulas =
    rule || !isMoreThere()
      ? []
      : playground.formulas().filter((/** @type {import("../../core/types.js").Formula} */ { holds }) => !holds);
  return { promise, why, rule, prevention, formulas };
}

/**
 * The clients' answers until then.
 * @param {App} app
 */
export function toldClients(app) {
  const told = app.run.frame.clients.filter(({ last }) => last?.outcome);
  return told
    .slice(0, CLIENTS_MAX)
    .map(({ name, last }) => app.t("card.told", { name, text: last?.text ?? "", outcome: last?.outcome ?? "" }))
    .join(" ");
}
