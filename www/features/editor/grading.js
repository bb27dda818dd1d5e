// Grades a task's text: one search in a worker for each requirement. src/course/assignment/grade.rs decides in the
// same way for the command line.

import { assignmentOf } from "../../../pkg/consensus_playground.js";
import { loaded } from "../../core/engine.js";
import { runJob } from "../../core/search/job.js";
import { budgetLine } from "../../core/search/budgets.js";

/** @typedef {import("../../../src/page/types.js").Assignment} Assignment */
/** @typedef {import("../../core/search/job.js").Result & {grade: "met" | "failed" | "undecided"}} Graded */

/** @param {string} text */
export const readTask = (text) => loaded(() => assignmentOf(text));

/**
 * Yields the result for each requirement in turn, until it is aborted.
 * @param {Assignment} task
 * @param {AbortSignal} signal
 * @returns {AsyncGenerator<Graded>}
 */
export async function* grades({ scenario, budget, requirements }, signal) {
  for (const { isGoal, request: lines } of requirements) {
    const request = [...lines, `budget ${budgetLine(Object.fromEntries(budget))}`].join("\n");
    const result = await runJob({ kind: "explore", text: scenario, request }, signal);
    if (!result) return;
    yield { ...result, grade: gradeOf(result.view, isGoal) };
  }
}

/** @param {Graded["view"]} view @param {boolean} isGoal @returns {Graded["grade"]} */
function gradeOf(view, isGoal) {
  if (view?.progress === "found") return isGoal ? "met" : "failed";
  if (view?.progress !== "exhausted") return "undecided";
  if (isGoal) return "failed";
  const [, unjudged] = view.judged;
  return unjudged === 0 ? "met" : "undecided";
}
