// Opens a file or folder that was dropped or chosen: a scenario as the run, a recorded run in programs.html, and
// anything else as a history.

import { isCoreError, whyOf } from "../../core/errors.js";
import { fetchWords } from "../../i18n/i18n.js";
import { DROPPED, exchange, isTrace, textOf } from "../../lib/handover.js";
import { pageSettings } from "../../lib/query.js";
import { SITE } from "../../lib/root.js";
import { addStyles } from "../../lib/workers.js";
import { manualOffer } from "../../ui/manual.js";
import { FILE_BYTES_MAX } from "./file-check.js";
import { createFilePage } from "./file-page.js";
import { historyIn } from "./folder.js";
import "./words.js";

/** @typedef {import("../../run/app.js").App} App */

/** Every scenario has this line, and no format of histories does. */
const SCENARIO = /^[ \t]*protocol[ \t]+\w+([ \t]+[\w@-]+)?[ \t]*(#.*)?\r?$/m;
const HEAD_BYTES = 1 << 16;

/** @type {ReturnType<typeof createFilePage> | undefined} */
let page;
/** Counts the files: one that is read slowly must not replace a later one. */
let opened = 0;

/** @param {App} app @param {File | FileSystemDirectoryEntry} dropped */
export async function openFile(app, dropped) {
  const [{ name }, ticket] = [dropped, ++opened];
  try {
    await Promise.all([addStyles("features/history/history.css"), fetchWords(app.language).catch(() => {})]);
    const file = dropped instanceof File ? dropped : await historyIn(dropped);
    if (!file) return app.toast(app.t("consistency.noHistory", { name }), "bad", manualOffer(app, "histories"));
    if (await isTrace(file)) return await showTrace(app, file);
    const text = file.size > FILE_BYTES_MAX ? null : await textOf(file);
    if (ticket !== opened) return;
    if (text && SCENARIO.test(text.slice(0, HEAD_BYTES))) return await openScenario(app, name, text);
    page ??= createFilePage(app, (another) => app.emit("file", another));
    page.open(file.name, text);
  } catch (error) {
    app.toast(app.t("consistency.unreadable", { name, why: whyOf(app, error) }), "bad");
  }
}

/** @param {App} app @param {string} name @param {string} text */
async function openScenario(app, name, text) {
  const hadWork = app.run.isModified;
  try {
    if (!(await app.run.openText(text))) return;
  } catch (error) {
    if (!isCoreError(error) || !error.line) throw error;
    return app.toast(
      app.t("history.badScenario", { name, line: error.line, why: app.say(error.message) }),
      "bad",
      manualOffer(app, "scenarios"),
    );
  }
  page?.close();
  if (hadWork) app.savedRuns.offerLatest();
}

/** @param {App} app @param {File} file */
async function showTrace(app, file) {
  // The playground as one file has no such page.
  if (SITE?.origin !== location.origin) app.toast(app.t("consistency.isTrace", { name: file.name }), "bad");
  else await exchange(file).then(() => location.assign(`${SITE}programs.html${pageSettings()}${DROPPED}`));
}
