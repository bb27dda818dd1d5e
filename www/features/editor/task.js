// The verdict on a task, below its text. A teacher whose solution passes gets the link for students here.

import { assignmentOf, taskConclusion } from "../../../pkg/consensus_playground.js";
import { callCoreAsync } from "../../core/engine.js";
import { runJob } from "../../core/search/job.js";
import { isCoreError, whyOf } from "../../core/errors.js";
import { keepDone } from "../../run/course-progress.js";
import { h } from "../../lib/dom.js";
import { icon, link, quiet } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { narrate } from "../../ui/search-steps.js";
import { budgetWords, copyField } from "../../ui/search-words.js";
import { pageAddress } from "../../lib/root.js";
import { isTask } from "./gaps.js";

/** @import { Key } from "../../locale/keys.js" */

/** @typedef {import("../../../crates/web/types/types.js").Assignment} Assignment */
/** @typedef {import("../../core/search/job.js").Result} Result */
/**
 * @typedef {{task?: Assignment, results: Result[], problem?: () => string, link?: string,
 *   isTrivial?: boolean}} Grading `isTrivial` if the task passes with empty gaps
 */

/** Searches begin after this pause in typing. */
const PAUSE_MS = 400;
const ICONS = { met: "check", failed: "cross", undecided: "help", running: "timer" };

const GRADES = /** @type {const} */ ({ holds: "met", violated: "failed", inconclusive: "undecided" });

const readTask = (/** @type {string} */ source) => callCoreAsync(() => assignmentOf(source));

/**
 * Has a worker grade each requirement in turn, until it is aborted.
 * @param {string} source
 * @param {Assignment} task
 * @param {AbortSignal} signal
 * @returns {AsyncGenerator<Result>}
 */
async function* grades(source, { scenario, requirements }, signal) {
  for (const [index, { isGoal }] of requirements.entries()) {
    const result = await runJob("grade", { text: scenario, source, index, isGoal }, signal);
    if (!result) return;
    // A worker that fails returns no grade.
    yield { ...result, grade: result.grade ?? "undecided" };
  }
}

/** @param {Grading} grading */
function verdictOf({ task, results }) {
  if (!task) return "running";
  const { verdict } = taskConclusion(task.requirements.map((_, index) => results.at(index)?.conclusion));
  return verdict === "inconclusive" && results.length < task.requirements.length ? "running" : GRADES[verdict];
}

/** @param {import("../../run/app.js").App} app */
export function createTask(app) {
  const root = h("div", { class: "task", tabindex: "0", hidden: true });
  let stopping = new AbortController();
  let timer = 0;
  /** The text that is graded; null while the typed one cannot run. @type {string | null} */
  let source = "";
  /** @type {Grading} */
  let grading = { results: [] };

  /** @param {string} text @param {Grading} own @param {AbortSignal} signal */
  async function grade(text, own, signal) {
    /** @type {Key} */
    let mistake = "task.mistake";
    try {
      const task = (own.task = await readTask(text));
      show();
      for await (const result of grades(text, task, signal)) {
        own.results.push(result);
        show();
      }
      if (verdictOf(own) !== "met") return;
      mistake = "task.handoutMistake";
      if (task.handout) Object.assign(own, await handOut(task.handout, signal));
      else if (task.id) keepDone(task.id);
    } catch (error) {
      if (!isCoreError(error)) return app.fail(error);
      own.problem = () => app.t(mistake, { line: error.line ?? 1, why: whyOf(app, error) });
    }
    show();
  }

  /** @param {string} handout @param {AbortSignal} signal */
  async function handOut(handout, signal) {
    const empty = await readTask(handout);
    for await (const { grade } of grades(handout, empty, signal)) {
      if (grade === "met") continue;
      const run = app.engine.Playground.fromText(empty.scenario);
      try {
        return { link: `${pageAddress()}#${run.link(true).replace(/^#/, "")}` };
      } finally {
        run.free();
      }
    }
    return { isTrivial: true };
  }

  /** @param {import("../../core/search/search.js").Counterexample} counterexample */
  async function play(counterexample) {
    if (!(await app.run.openText(counterexample.text))) return;
    narrate(app, counterexample);
  }

  /** @param {Assignment["requirements"][number]} requirement @param {number} index */
  function row({ isGoal, subject }, index) {
    const { grade = /** @type {const} */ ("running"), view, counterexample, problem } = grading.results.at(index) ?? {};
    const property = subject === "invariants" || subject === "liveness" ? subject : "always";
    const demand = /** @type {const} */ (`task.${isGoal ? "reach" : property}`);
    const states = view?.distinct.toLocaleString(app.language) ?? "";
    const why = problem ?? (isGoal ? null : view?.why);
    const outcome = why ? app.withNames(app.translated(why)) : app.t(`task.row.${counterexample ? "found" : grade}`, { states });
    const showRun = counterexample && link(app.t("task.showRun"), () => play(counterexample).catch((error) => app.reportError(error)));
    return html`
      <li class=${grade}>
        ${icon(ICONS[grade], 14)}
        <span>${app.t(demand, { subject })} <span class="quiet">${outcome}</span> ${showRun}</span>
      </li>`;
  }

  /** Says how to write a goal for this protocol. */
  function goalAdvice() {
    const { durable, volatile } = app.run.frame.nodes[0].view;
    const fields = [...durable, ...volatile].map(({ name }) => name);
    return app.t("task.trivial", { fields: fields.join(app.t("page.and")) });
  }

  function show() {
    const { task, problem, link: address, isTrivial } = grading;
    const verdict = problem || isTrivial ? "failed" : source === null ? "waiting" : verdictOf(grading);
    const words = problem?.() ?? (isTrivial ? goalAdvice() : app.t(address ? "task.ready" : `task.${verdict}`));
    const field = html`<input type="text" readonly .value=${address} aria-label=${app.t("task.link")}>`;
    const budget = budgetWords(app, task?.budget ?? []);
    const view = html`
      ${task && html`<p>${app.words(task.about)}</p>`}
      <p role="status" class="task-verdict ${verdict}">${words}</p>
      ${grading.results.some(({ isSampled }) => isSampled) && !problem && html`<p>${app.t("task.randomised")}</p>`}
      ${address && copyField(app, field, app.t("task.copy"), { look: "strong" })}
      ${task && !problem && html`<ul>${task.requirements.map(row)}</ul>`}
      ${task && quiet(app.t("task.scope", { nodes: task.nodes, budget, checksum: task.checksum }))}`;
    render(view, root);
  }

  return {
    root,
    show,
    /** Grades a text if it is a task. @param {string | null} text null while the typed one cannot run */
    follow(text) {
      if (text?.trim() === source?.trim()) return;
      stopping.abort();
      clearTimeout(timer);
      if (text !== null) root.hidden = !isTask(text);
      // The requirements stay in place while somebody types.
      grading = { task: root.hidden ? undefined : grading.task, results: [] };
      [source, stopping] = [text, new AbortController()];
      if (root.hidden) return;
      if (text) timer = window.setTimeout(() => grade(text, grading, stopping.signal), grading.task ? PAUSE_MS : 0);
      show();
    },
  };
}
