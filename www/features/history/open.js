// Shows a history file in place of the run.

import { fetchWords } from "../../i18n/i18n.js";
import { addStyles } from "../../lib/workers.js";
import { createFilePage } from "./file-page.js";
import "./words.js";

export { FILE_BYTES_MAX } from "./file-check.js";
export { historyIn } from "./folder.js";

/** @typedef {import("../../run/app.js").App} App */

/** @type {ReturnType<typeof createFilePage> | undefined} */
let page;

/** Fetches the styles and the words. @param {App} app */
export const prepare = (app) =>
  Promise.all([addStyles("features/history/history.css"), fetchWords(app.language).catch(() => {})]);

/** @param {App} app @param {string} name @param {string | null} text null if the file is too large */
export function openHistory(app, name, text) {
  page ??= createFilePage(app, (another) => app.emit("file", another));
  page.open(name, text);
}

export const closeHistory = () => page?.close();
