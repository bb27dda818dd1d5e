// Shows a history file in place of the run.

import { addWords, fetchWords } from "../../i18n/i18n.js";
import { textOf } from "../../lib/files.js";
import { addStyles } from "../../lib/workers.js";
import { FilePage } from "./file-page.js";
import "./words.js";

export { FILE_BYTES_MAX } from "./file-check.js";
export { historyIn } from "./folder.js";

/** @typedef {import("../../run/app.js").App} App */

addWords({}, async () => {
  const { addFallback, tableOf } = await import("../../i18n/messages.js");
  addFallback(await tableOf("readers", textOf));
  return { default: {} };
});

/** @type {FilePage | undefined} */
let page;

/** Fetches the styles and the words. @param {App} app */
export const prepare = (app) =>
  Promise.all([addStyles("features/history/history.css"), fetchWords(app.language).catch(() => {})]);

/**
 * @param {App} app @param {string} name @param {string | null} text null if the file is too large
 * @param {import("../../i18n/phrase.js").Phrase[]} [omitted] the core's sentences on the rest of the file's folder
 */
export function openHistory(app, name, text, omitted = []) {
  page ??= new FilePage(app);
  page.open(name, text, omitted);
}

export const closeHistory = () => page?.close();
