// Opens the gallery and the form for a new run, and connects them with each other and with the course.

import { withRetry } from "../../core/errors.js";
import { openGallery } from "../../features/scenarios/gallery.js";
import { fetchWords } from "../../i18n/i18n.js";
import { openCourse, openLesson } from "./course-loader.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {(error: import("../../core/types.js").CoreError) => void} OnError */

/** Loads the forms. If only their translation cannot be fetched, they are in English. @param {App} app */
export async function forms(app) {
  const module = await import("./forms.js");
  await fetchWords(app.language).catch(() => {});
  return module;
}

/** @param {App} app @param {OnError} onError @param {string} [subject] by default the open run's @returns {Promise<void>} */
export const newRun = (app, onError, subject) =>
  forms(app)
    .then(({ openNewRun }) => openNewRun(app, onError, subject))
    .catch((error) => app.fail(withRetry(error, () => newRun(app, onError, subject))));

/**
 * @param {App} app
 * @param {HTMLElement | null} opener null where the address asks for the gallery
 * @param {OnError} onError
 * @param {{atSubject?: boolean, booted?: Promise<unknown>}} [options]
 */
export function gallery(app, opener, onError, options) {
  const anchor = () => opener ?? /** @type {HTMLElement} */ (document.querySelector("#gallery"));
  return openGallery(app, onError, {
    ...options,
    course: () => openCourse(app, anchor(), onError),
    lesson: (id) => openLesson(app, id),
    newRun: (subject) => newRun(app, onError, subject),
  });
}
