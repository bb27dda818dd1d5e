// The verdict on a task, below its text. A teacher whose solution passes gets the link for students here.

import { isCoreError } from "../../core/errors.js";
import { keepDone } from "../../run/course-progress.js";
import { h, icon } from "../../lib/dom.js";
import { narrate } from "../../ui/search-steps.js";
import { Doer, patch } from "../../ui/patch.js";
import { budgetWords, showsCopies } from "../../ui/search-words.js";
import { pageAddress } from "../../lib/root.js";
import { isTask } from "./gaps.js";
import { grades, readTask } from "./grading.js";

/** @typedef {import("./grading.js").Assignment} Assignment */
/**
 * @typedef {{task?: Assignment, results: import("./grading.js").Graded[], problem?: () => string, link?: string,
 *   isTrivial?: boolean}} Grading `isTrivial` if the task passes with empty gaps
 */

/** Searches begin after this pause in typing. */
const PAUSE_MS = 400;
const ICONS = { met: "check", failed: "cross", undecided: "help", running: "timer" };

/** @param {Grading} grading */
function verdictOf({ task, results }) {
  if (results.some(({ grade }) => grade === "failed")) return "failed";
  if (results.length !== task?.requirements.length) return "running";
  return results.every(({ grade }) => grade === "met") ? "met" : "undecided";
}

/** @param {import("../../run/app.js").App} app */
export function createTask(app) {
  const root = h("div", { class: "task", tabindex: "0", hidden: true });
  const doer = new Doer(root);
  showsCopies(root, app);
  let stopping = new AbortController();
  let timer = 0;
  /** The text that is graded; null while the typed one cannot run. @type {string | null} */
  let source = "";
  /** @type {Grading} */
  let grading = { results: [] };

  /** @param {string} text @param {Grading} own @param {AbortSignal} signal */
  async function grade(text, own, signal) {
    let mistake = "task.mistake";
    try {
      const task = (own.task = await readTask(text));
      show();
      for await (const result of grades(task, signal)) {
        own.results.push(result);
        show();
      }
      if (verdictOf(own) !== "met") return;
      mistake = "task.handoutMistake";
      if (task.handout) Object.assign(own, await handOut(await readTask(task.handout), signal));
      else if (task.id) keepDone(task.id);
    } catch (error) {
      if (!isCoreError(error)) return app.fail(error);
      own.problem = () => app.t(mistake, { line: error.line ?? 1, why: app.say(error.message) });
    }
    show();
  }

  /** @param {Assignment} empty @param {AbortSignal} signal */
  async function handOut(empty, signal) {
    for await (const { grade } of grades(empty, signal)) {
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

  /** @param {import("../../core/search/search.js").Story} story */
  async function play(story) {
    if (!(await app.run.openText(story.text))) return;
    narrate(app, story);
  }

  /** @param {Assignment["requirements"][number]} requirement @param {number} place */
  function row({ isGoal, subject }, place) {
    const { grade = /** @type {const} */ ("running"), view, story, problem } = grading.results.at(place) ?? {};
    const demand = isGoal ? "task.reach" : subject === "invariants" ? "task.invariants" : "task.always";
    const states = view?.distinct.toLocaleString(app.language) ?? "";
    const why = problem ?? (isGoal ? null : view?.why);
    const showRun = story && doer.add(`run-${place}`, () => void play(story).catch((error) => app.reportError(error)));
    return h(
      "li",
      { class: grade, "data-key": `${place} ${grade}` },
      icon(ICONS[grade], 14),
      h(
        "span",
        null,
        app.t(demand, { subject }),
        " ",
        h("span", { class: "quiet" }, why ? app.say(why) : app.t(`task.row.${story ? "found" : grade}`, { states })),
        " ",
        showRun && h("button", { type: "button", class: "link", "data-do": showRun }, app.t("task.showRun")),
      ),
    );
  }

  /** @param {string} link */
  function linkField(link) {
    return h(
      "div",
      { class: "copy-field", "data-key": link },
      h("input", { type: "text", readonly: true, value: link, "aria-label": app.t("task.link") }),
      h("button", { type: "button", class: "strong", "data-copy": "link" }, app.t("task.copy")),
    );
  }

  function show() {
    const { task, problem, link, isTrivial } = grading;
    const verdict = problem || isTrivial ? "failed" : source === null ? "waiting" : verdictOf(grading);
    const words = problem?.() ?? app.t(isTrivial ? "task.trivial" : link ? "task.ready" : `task.${verdict}`);
    doer.begin();
    patch(root, [
      task && h("p", { "data-key": "about" }, app.words(task.about)),
      h("p", { role: "status", class: `task-verdict ${verdict}`, "data-key": "verdict" }, words),
      task?.isRandomised && !problem && h("p", { "data-key": "randomised" }, app.t("task.randomised")),
      link && linkField(link),
      task && !problem && h("ul", { "data-key": "rows" }, task.requirements.map(row)),
      task &&
        h(
          "p",
          { class: "quiet", "data-key": "scope" },
          app.t("task.scope", {
            nodes: task.nodes,
            budget: budgetWords(app, Object.fromEntries(task.budget)),
            checksum: task.checksum,
          }),
        ),
    ]);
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
