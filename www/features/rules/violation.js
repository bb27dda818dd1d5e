// The invariants of the open run, and a violation as the core knows it: the invariant, what happened, and what would
// have prevented it.

import { isMoreThere } from "../../core/engine.js";
import { headlineOf, reasonOf } from "../../run/reason.js";
import { rulesOff } from "../../run/rules-off.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").Descriptor} Descriptor */
/** @typedef {import("../../core/types.js").Formula} Formula */
/** @typedef {Descriptor["invariants"][number] & {violated: import("../../core/types.js").Check["violated"]}} Invariant */
/**
 * A rule that would have prevented a violation: the step from which it must be on, and the action at which it would
 * have applied; none if it decides what survives a crash.
 * @typedef {{rule: string, from: number, at: number | null}} Prevention
 */
/**
 * @typedef {{id: string, invariant: string, headline: string, rule: Descriptor["rules"][number] | undefined,
 *   prevention: Prevention | undefined, formulas: Formula[]}} Violation `formulas` are those that fail, if no rule was off
 */

/**
 * Returns true if the run's nodes are a user's module: the scenario's `protocol` line has a further name, and the run
 * has no source code.
 * @param {App} app
 */
export const runsModule = ({ run }) => /^protocol \w+ [\w-]/m.test(run.recoveryText) && !run.hasSource;

/** The violated ones come first. @param {App} app @returns {Invariant[]} */
export function invariantsOf({ run: { descriptor, frame } }) {
  return descriptor.invariants
    .map((invariant) => ({
      ...invariant,
      violated: frame.checks.find(({ id }) => id === invariant.id)?.violated ?? null,
    }))
    .sort((one, other) => Number(other.violated !== null) - Number(one.violated !== null));
}

/**
 * Returns the violation caused by the last action. If there are several, it is the first in the protocol's list, which
 * is the main invariant and the one that "Why did it break?" explains.
 * @param {App} app
 * @returns {Violation}
 */
export function lastViolation(app) {
  const { frame, descriptor, playground } = app.run;
  const [{ id, text: invariant, violated }] = invariantsOf(app).filter((one) => frame.last.violated.includes(one.id));
  /** @type {Prevention | undefined} */
  const prevention = isMoreThere() ? playground.preventions(id)[0] : undefined;
  const off = rulesOff(app.run).map((rule) => rule.id);
  const rule = descriptor.rules.find((one) =>
    prevention ? one.id === prevention.rule : off.includes(one.id) && one.protects.includes(id),
  );
  const formulas =
    rule || !isMoreThere() ? [] : playground.formulas().filter((/** @type {Formula} */ { holds }) => !holds);
  return { id, invariant, headline: headlineOf(app, violated, noteOn(app, violated)), rule, prevention, formulas };
}

/**
 * The author's note at this step, if it says more than the reason: a list of variables, or the reason of a module.
 * @param {App} app @param {Invariant["violated"]} violated
 */
function noteOn(app, violated) {
  const { note, cursor } = app.run.frame;
  const isTerse = reasonOf(app, violated).state || runsModule(app);
  return isTerse && note?.index === cursor.index && !app.run.isModified ? app.words(note) : "";
}
