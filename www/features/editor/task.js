// The verdict on a task, below its text. A teacher whose solution passes gets the link for students here.

import { whyOf } from "../../core/errors.js";
import { h } from "../../lib/dom.js";
import { icon, link, quiet } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { narrate } from "../../ui/search-steps.js";
import { budgetWords, copyField } from "../../ui/search-words.js";
import { isTask } from "./gaps.js";
import { Grading } from "./grading.js";

/** @import { App } from "../../run/app.js" */

/** Searches begin after this pause in typing. */
const PAUSE_MS = 400;
const ICONS = { met: "check", failed: "cross", undecided: "help", running: "timer" };

export class TaskVerdict {
  root = h("div", { class: "task", tabindex: "0", hidden: true });
  /** The text that is graded; null while the typed one cannot run. @type {string | null} */
  #source = "";
  #timer = 0;
  #grading;

  /** @param {App} app */
  constructor(app) {
    this.app = app;
    this.#grading = new Grading(app);
  }

  /** Grades a text if it is a task. @param {string | null} text null while the typed one cannot run */
  follow(text) {
    if (text?.trim() === this.#source?.trim()) return;
    this.#grading.stop();
    clearTimeout(this.#timer);
    if (text !== null) this.root.hidden = !isTask(text);
    // The requirements stay in place while somebody types.
    const grading = new Grading(this.app, this.root.hidden ? undefined : this.#grading.task);
    [this.#source, this.#grading] = [text, grading];
    if (this.root.hidden) return;
    if (text)
      this.#timer = window.setTimeout(() => grading.start(text, () => this.show()), grading.task ? PAUSE_MS : 0);
    this.show();
  }

  show() {
    const { app } = this;
    const { task, results, mistake, link: address } = this.#grading;
    const field = html`<input type="text" readonly .value=${address} aria-label=${app.t("task.link")}>`;
    const budget = budgetWords(app, task?.budget ?? []);
    const view = html`
      ${task && html`<p>${app.words(task.about)}</p>`}
      ${this.#verdictLine()}
      ${results.some(({ isSampled }) => isSampled) && !mistake && html`<p>${app.t("task.randomised")}</p>`}
      ${address && copyField(app, field, app.t("task.copy"), { look: "strong" })}
      ${task && !mistake && html`<ul>${task.requirements.map((one, index) => row(app, one, results.at(index)))}</ul>`}
      ${task && quiet(app.t("task.scope", { nodes: task.nodes, budget, checksum: task.checksum }))}`;
    render(view, this.root);
  }

  #verdictLine() {
    const { app } = this;
    const { mistake, isTrivial, link: address } = this.#grading;
    /** @param {string} verdict @param {string} words */
    const line = (verdict, words) => html`<p role="status" class="task-verdict ${verdict}">${words}</p>`;
    if (mistake) {
      const place = { line: mistake.error.line ?? 1, why: whyOf(app, mistake.error) };
      return line("failed", app.t(mistake.isInHandout ? "task.handoutMistake" : "task.mistake", place));
    }
    if (isTrivial) return line("failed", goalAdvice(app));
    const verdict = this.#source === null ? "waiting" : this.#grading.verdict;
    return line(verdict, app.t(address ? "task.ready" : `task.${verdict}`));
  }
}

/**
 * @param {App} app
 * @param {import("../../../crates/web/types/types.js").Assignment["requirements"][number]} requirement
 * @param {import("../../core/search/job.js").Result} [result]
 */
function row(app, { isGoal, subject }, result) {
  const { grade = /** @type {const} */ ("running"), view, counterexample, problem } = result ?? {};
  const property = subject === "invariants" || subject === "liveness" ? subject : "always";
  const demand = /** @type {const} */ (`task.${isGoal ? "reach" : property}`);
  const states = view?.distinct.toLocaleString(app.language) ?? "";
  const why = problem ?? (isGoal ? null : view?.why);
  const outcome = why
    ? app.withNames(app.translated(why))
    : app.t(`task.row.${counterexample ? "found" : grade}`, { states });
  const showRun =
    counterexample &&
    link(app.t("task.showRun"), () => play(app, counterexample).catch((error) => app.reportError(error)));
  return html`
    <li class=${grade}>
      ${icon(ICONS[grade], 14)}
      <span>${app.t(demand, { subject })} <span class="quiet">${outcome}</span> ${showRun}</span>
    </li>`;
}

/** @param {App} app @param {import("../../core/search/search.js").Counterexample} counterexample */
async function play(app, counterexample) {
  if (await app.run.openText(counterexample.text)) narrate(app, counterexample);
}

/** Says how to write a goal for this protocol. @param {App} app */
function goalAdvice(app) {
  const { durable, volatile } = app.run.frame.nodes[0].view;
  const fields = [...durable, ...volatile].map(({ name }) => name);
  return app.t("task.trivial", { fields: fields.join(app.t("page.and")) });
}
