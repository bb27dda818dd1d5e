// Opens a file or folder with the feature for its kind, which the core decides.

import { assignmentOf, fileKind, routeOf } from "../../../pkg/consensus_playground.js";
import { callCoreAsync } from "../../core/engine.js";
import { isCoreError, whyOf } from "../../core/errors.js";
import { noteRounding } from "../../core/rounding.js";
import { closeHistory, FILE_BYTES_MAX, historyIn, openHistory, prepare } from "../../features/history/open.js";
import { unpacked } from "../../lib/file-text.js";
import { DROPPED, exchange } from "../../lib/handover.js";
import { pageSettings } from "../../lib/query.js";
import { SITE } from "../../lib/root.js";
import { readText } from "../../run/read-text.js";
import { manualOffer } from "../../ui/manual-offer.js";
import { viewHistory } from "../../ui/view-history.js";

/** @typedef {import("../../run/app.js").App} App */

const HEAD_BYTES = 1 << 18;
/** A larger file would not fit in the browser's storage as a draft. */
const DRAFT_CHARS_MAX = 1 << 18;
const TEXT_KINDS = new Set(["scenario", "source", "script", "task", "run", "document", "history"]);
const OWN_PROTOCOL = "protocol written\n";

/** The number of files opened so far. It keeps a file that is read slowly from replacing one that was opened later. */
let opened = 0;

/** @param {App} app @param {File | FileSystemDirectoryEntry} dropped */
export async function openByKind(app, dropped) {
  const [{ name }, ticket] = [dropped, ++opened];
  try {
    await prepare(app);
    const { file: packed, omitted } = dropped instanceof File ? { file: dropped } : ((await historyIn(dropped)) ?? {});
    if (!packed) return app.toast(app.t("consistency.noHistory", { name }), "bad", manualOffer(app, "histories"));
    const file = await unpacked(packed, FILE_BYTES_MAX);
    const head = new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer());
    const kind = await callCoreAsync(() => fileKind(file.name, head));
    const isSmall = file.size <= FILE_BYTES_MAX;
    const isText = isSmall && TEXT_KINDS.has(kind);
    const text = isText ? await readText(app, file) : null;
    if (ticket !== opened || (isText && text === null)) return;
    if (kind === "module") await (await import("./modules.js")).openModule(app, file);
    else if (kind === "recording") await openRecording(app, packed);
    else if (kind === "history") openHistory(app, file.name, text, omitted);
    else if (!isSmall) app.toast(app.t("file.tooLarge", { name, most: FILE_BYTES_MAX >> 20 }), "bad");
    else if (text === null) refuse(app, kind, file);
    else await openText(app, kind, file.name, text);
  } catch (error) {
    reportUnreadable(app, name, error);
  }
}

/** @param {App} app @param {string} name @param {unknown} error */
function reportUnreadable(app, name, error) {
  app.toast(app.t("consistency.unreadable", { name, why: whyOf(app, error) }), "bad");
}

/** @param {App} app @param {string} kind @param {File} file */
function refuse(app, kind, file) {
  const { name } = file;
  if (kind === "chapter" || kind === "report" || kind === "picture" || kind === "spreadsheet")
    return app.toast(app.t(`file.${kind}`, { name }), "bad");
  // The history's reader names the line at which a damaged file goes wrong.
  const run = () =>
    readText(app, file)
      .then((text) => text !== null && openHistory(app, name, text))
      .catch((error) => reportUnreadable(app, name, error));
  app.toast(app.t("file.unknown", { name }), "bad", { words: app.t("file.asHistory"), run });
}

/** @param {App} app @param {string} kind @param {string} name @param {string} text */
async function openText(app, kind, name, text) {
  const hadWork = app.run.isModified;
  let isOpen;
  if (kind === "scenario") isOpen = await openScenario(app, name, text);
  else if (kind === "source" || kind === "task") isOpen = await openSource(app, text, kind === "task");
  else isOpen = await openRun(app, name, text);
  if (!isOpen) return;
  closeHistory();
  if (hadWork) app.savedRuns.offerLatest(app.savedRuns.name);
}

/** @param {App} app @param {string} name @param {string} text */
async function openScenario(app, name, text) {
  try {
    const isOpen = await app.run.openText(text);
    if (isOpen) await noteRounding(app, text);
    return isOpen;
  } catch (error) {
    if (!isCoreError(error) || !error.line) throw error;
    const message = app.t("history.badScenario", { name, line: error.line, why: whyOf(app, error) });
    app.toast(message, "bad", manualOffer(app, "scenarios"));
    return false;
  }
}

/** Opens a new run, so that the former one keeps its draft. @param {App} app @param {string} text @param {boolean} isTask */
async function openSource(app, text, isTask) {
  const source = text.replace(/\r\n?/g, "\n");
  try {
    const task = isTask ? await callCoreAsync(() => assignmentOf(source)) : null;
    if (!(await app.run.openText(task?.scenario ?? `${OWN_PROTOCOL}program\n${source}`, { plays: false })))
      return false;
  } catch (error) {
    if (!isCoreError(error) || source.length > DRAFT_CHARS_MAX) throw error;
    // The editor marks the mistakes of a draft.
    if (!(await app.run.openText(OWN_PROTOCOL, { plays: false }))) return false;
    app.savedRuns.setDraft("protocol", source);
    app.emit("restored");
  }
  app.panels.show("protocol");
  return true;
}

/** The editor runs the text as a draft, or marks its mistake. @param {App} app @param {string} name @param {string} text @param {string} scenario */
async function openScript(app, name, text, scenario) {
  if (text.length > DRAFT_CHARS_MAX)
    return void app.toast(app.t("file.longSql", { name }), "bad", manualOffer(app, "transactions"));
  if (!(await app.run.openText(scenario, { plays: false }))) return false;
  app.savedRuns.setDraft("protocol", text.replace(/\r\n?/g, "\n"));
  app.emit("restored");
  app.panels.show("script");
  return true;
}

/** @param {App} app @param {string} name @param {string} text */
async function openRun(app, name, text) {
  const [way, value] = await callCoreAsync(() => routeOf(name, text));
  if (way === "draft") return openScript(app, name, text, value);
  if (way === "link") return app.run.openLink(value);
  if (way === "text") return openScenario(app, name, value);
  app.savedRuns.save();
  if (way === "query") {
    closeHistory();
    await viewHistory(app).settled();
    history.pushState(null, "", value + pageSettings().replace("?", "&"));
    dispatchEvent(new PopStateEvent("popstate"));
  } else if (way !== "page") app.toast(app.t("file.document", { name }), "bad");
  else if (hasOtherPages()) location.assign(`${SITE}${value}`);
  else app.toast(app.t("file.otherPage", { name }), "bad");
  return false;
}

/** True if the site's other pages are available beside this one. False in the single-file build of the playground. */
const hasOtherPages = () => SITE?.origin === location.origin;

/** @param {App} app @param {File} file */
async function openRecording(app, file) {
  if (!hasOtherPages()) return app.toast(app.t("consistency.isTrace", { name: file.name }), "bad");
  await exchange(file);
  location.assign(`${SITE}programs.html${pageSettings()}${DROPPED}`);
}
