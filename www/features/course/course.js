// The course: the list of its lessons and challenges, and the one that is open.

import { assignmentOf } from "../../../pkg/consensus_playground.js";
import { done } from "../../run/course-progress.js";
import { closePopover, moveFocus, note, openPanel, popTitle, standBelow } from "../../ui/popover.js";
import { chapters } from "./chapters.js";
import { Guide } from "./guide.js";
import { icon } from "../../ui/components.js";
import { html, nodesOf } from "../../ui/html.js";
import { callCoreAsync } from "../../core/engine.js";
import { addWords, pick } from "../../i18n/i18n.js";
import english from "../../locale/en.course.js";
import { isCoreError, withRetry } from "../../core/errors.js";
import { pageSettings } from "../../lib/query.js";
import { addStyles } from "../../lib/workers.js";
import { Quiz } from "./quiz.js";
import { createStrip } from "./strip.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./chapters.js").Item} Item */
/** @typedef {(error: import("../../core/types.js").CoreError) => void} OnError */

addWords(english, () => import("../../locale/zh.course.js"));

// The list of lessons needs these styles too, before any lesson is opened.
addStyles("features/course/course.css");

export { chapters };

/** @type {Guide | null} */
let guide = null;
/** @type {Quiz | null} */
let quiz = null;
/**
 * All items of the course in order. Empty until the chapters have been read.
 * @type {Item[]}
 */
let items = [];

/** @param {App} app */
function guideOf(app) {
  if (guide) return guide;
  const made = new Guide(app);
  guide = made;
  const host = /** @type {HTMLElement} */ (document.getElementById("sentence"));
  const onError = (/** @type {unknown} */ error) => app.reportError(error);
  const following = (/** @type {Item} */ item) => {
    const later = items[items.indexOf(item) + 1];
    return later ? { title: later.title, open: () => begin(app, later, onError) } : null;
  };
  createStrip(host, app, made, (button) => openList(app, button, onError), following);
  return made;
}

/** Begins to ask questions about the run that is open. @param {App} app */
export function openQuiz(app) {
  quiz?.close();
  if (guide?.item) guide.close();
  quiz = new Quiz(/** @type {HTMLElement} */ (document.getElementById("sentence")), app);
}

/**
 * Opens an item of the course. A programming task opens in the editor, and a lesson or challenge in the `Guide`.
 * @param {App} app
 * @param {Item} item
 * @param {number} [step] of a lesson
 */
async function open(app, item, step) {
  quiz?.close();
  const { exercise } = item.task;
  if (!exercise) return guideOf(app).open(item, step);
  const { scenario } = await callCoreAsync(() =>
    assignmentOf(assignmentOf(exercise.program).handout ?? exercise.program),
  );
  if (guide?.item) guide.close();
  if (!(await app.run.openText(scenario, { isModified: false }))) return;
  app.playback.pause();
  app.panels.show("protocol");
}

/**
 * Opens a lesson or challenge that the user picked, which may differ from the one that the URL names.
 * @param {App} app
 * @param {Item} item
 * @param {OnError} onError
 */
async function begin(app, item, onError) {
  closePopover();
  try {
    await open(app, item);
  } catch (error) {
    withRetry(error, () => begin(app, item, onError));
    if (isCoreError(error)) onError(error);
    else app.fail(error);
  }
}

/**
 * @param {App} app
 * @param {string} id
 * @param {number} step the place of a lesson's sentence
 * @param {import("../../run/saved-runs.js").SavedRun} [attempt] what the user had done in it
 */
export async function openItem(app, id, step, attempt) {
  items = (await chapters()).flatMap((chapter) => chapter.items);
  const item = items.find((each) => each.id === id);
  if (!item) throw { kind: "link", code: "no-such-lesson", message: app.t("course.noLesson", { id }) };
  const last = (item.task.lesson?.steps.length ?? 1) - 1;
  await open(app, item, Math.min(step, last));
  if (!attempt || app.lesson.id !== id) return;
  if (item.task.challenge) await guide?.resume(attempt);
  else app.savedRuns.offerLatest();
}

/**
 * @param {App} app
 * @param {HTMLElement} button
 * @param {OnError} onError
 */
export async function openList(app, button, onError) {
  const all = await chapters();
  const finished = done();
  items = all.flatMap((chapter) => chapter.items);
  const known = items.filter(({ id }) => finished.has(id)).length;
  const sections = all.map(
    (chapter) => html`
      <section class="course-chapter" aria-label=${pick(app.language, chapter.title)}>
        <h2>${pick(app.language, chapter.title)}</h2>
        ${chapter.id === "consistency" && figureEntry(app)}
        ${chapter.items.map((item) => entry(app, item, finished.has(item.id), onError))}
      </section>`,
  );
  const title = app.t("course.title");
  const panel = openPanel(button.getBoundingClientRect(), { title, className: "pop-chooser pop-course" }, [
    popTitle(title),
    note(`${app.t("course.about")} ${app.t("course.done", { done: known, all: items.length })}`),
    nodesOf(html`<div class="course-list">${sections}</div>`),
  ]);
  panel.addEventListener("keydown", (event) => moveFocus(event, panel, ".scenario-entry"));
  standBelow(panel, button);
  const present = panel.querySelector("[aria-current]");
  if (present instanceof HTMLElement) {
    present.scrollIntoView({ block: "nearest" });
    present.focus({ preventScroll: true });
  }
}

/**
 * @param {App} app
 * @param {Item} item
 * @param {boolean} isDone
 * @param {OnError} onError
 */
function entry(app, item, isDone, onError) {
  const kind = item.task.challenge ? "challenge" : "task";
  return html`
    <button type="button" class="scenario-entry" data-item=${item.id} aria-current=${guide?.item === item}
      @click=${() => begin(app, item, onError)}>
      <b>
        ${isDone && icon("check", 14)}${pick(app.language, item.title)}
        ${!item.task.lesson && html`<i class="course-kind" data-kind=${kind}>${app.t(`course.${kind}`)}</i>`}
        ${isDone && html`<span class="unseen">${app.t("course.isDone")}</span>`}
      </b>
      <span>${pick(app.language, item.about)}</span>
    </button>`;
}

/** The chapter on consistency begins with a figure that has a page of its own. @param {App} app */
function figureEntry(app) {
  return html`
    <a class="scenario-entry course-figure" href=${`consistency.html${pageSettings()}`}>
      <b>${app.t("course.figure")}</b>
      <span>${app.t("course.figureAbout")}</span>
    </a>`;
}
