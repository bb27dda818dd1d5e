// Loads the course when it is first asked for.

import { isCoreError, isLost, whyOf, withRetry } from "../../core/errors.js";
import { fetchWords } from "../../i18n/i18n.js";

/** @typedef {import("../../run/app.js").App} App */

/**
 * Loads the course module and its chapters. Throws an error for the user if they cannot be fetched.
 * @param {App} app
 */
async function course(app) {
  try {
    const module = await import("../../features/course/course.js");
    // English stands in if only the words cannot be fetched.
    await Promise.all([module.chapters(), fetchWords(app.language).catch(() => {})]);
    return module;
  } catch (error) {
    // These errors pass unchanged, so that the page can report a lost connection and offer to retry.
    if (isCoreError(error) || isLost(error)) throw error;
    throw { kind: "link", code: "not-fetched", message: app.t("page.notFetched", { why: whyOf(app, error) }) };
  }
}

/**
 * Opens the list of lessons below a button.
 * @param {App} app
 * @param {HTMLElement} button
 * @param {(error: import("../../core/types.js").CoreError) => void} onError
 */
export async function openCourse(app, button, onError) {
  try {
    await (await course(app)).openList(app, button, onError);
  } catch (error) {
    withRetry(error, () => openCourse(app, button, onError));
    app.reportError(error);
  }
}

/** Begins the questions in free play. @param {App} app */
export async function openQuiz(app) {
  try {
    if (app.run.playground) (await course(app)).openQuiz(app);
  } catch (error) {
    app.reportError(withRetry(error, () => openQuiz(app)));
  }
}

/**
 * Opens a lesson or challenge.
 * @param {App} app
 * @param {string} id
 * @param {number} [step] the place of its sentence
 * @param {import("../../run/saved-runs.js").SavedRun} [attempt] what the user had done in it
 */
export async function openLesson(app, id, step = 0, attempt) {
  try {
    await (await course(app)).openItem(app, id, step, attempt);
  } catch (error) {
    throw withRetry(error, () => openLesson(app, id, step, attempt));
  }
}
