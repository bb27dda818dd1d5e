// Changes one field of a run's setup, such as a setting or the number of nodes, and opens the result; or opens the run
// of a table's cell. The former run can be brought back.

import { callCoreAsync } from "../core/engine.js";
import { isCoreError, whyOf } from "../core/errors.js";
import { prefersReducedMotion } from "../lib/theme.js";

/** @typedef {import("./run-page.js").RunPage & {savedRuns?: import("./saved-runs.js").SavedRuns}} RunPage */
/**
 * @typedef {{link: string, text: string, scenarioId: string | null, isModified: boolean, field: string,
 *   draft?: string}} Former
 */

/** The runs that changes have replaced, the latest last. @type {WeakMap<RunPage, Former[]>} */
const formerRuns = new WeakMap();
/**
 * The pages whose run was edited after the last setup change. There the former run can be restored only by undoing each
 * edit in turn.
 */
const edited = new WeakSet();
const FORMER_MAX = 20;
/** The field name under which opening a table cell's scenario is recorded as a setup change. */
const CELL = "cell";

/**
 * Reopens the scenario with one setup field set to a new value. Playback and the selection stay as they are.
 * @param {RunPage} page
 * @param {string} field as `Playground.withSetup` names it, such as `setting.write-quorum`
 * @param {string} value
 * @returns {Promise<string | null>} why it is impossible; then nothing has changed
 */
export const changeSetup = (page, field, value) =>
  replaceRun(page, field, () => page.run.playground.withSetup(field, value));

/** Opens the run of a table's cell in place of the present run. @param {RunPage} page @param {string} text */
export const openCell = (page, text) => replaceRun(page, CELL, () => text);

/** @param {RunPage} page @param {string} field @param {() => string} textOf the new scenario */
async function replaceRun(page, field, textOf) {
  const { run } = page;
  // The effect of a workload is visible only during playback.
  const plays = ["workload", "restLow", "restHigh"].includes(field);
  // Opening an unrelated run clears the list of former runs that can be restored.
  if (!formerRuns.has(page))
    page.on("open", ({ isSame, replaces }) => {
      edited[isSame ? "add" : "delete"](page);
      if (!isSame && !replaces) formerRuns.set(page, []);
    });
  const runs = formerRuns.get(page) ?? [];
  formerRuns.set(page, runs);
  try {
    const text = await callCoreAsync(textOf);
    // The current run is saved first, before the change affects it.
    page.emit("closing");
    run.saveRecoveryPoint(true);
    const { recoveryLink: link, recoveryText, scenarioId, isModified } = run;
    const draft = field === CELL ? page.savedRuns?.drafts.protocol : undefined;
    // The new run counts as unmodified, because one changed value is not worth an entry among the saved runs.
    await reopen(
      page,
      () => run.openText(text, { isModified: false, replaces: true, plays: !["level", "steps", CELL].includes(field) }),
      plays,
    );
    // After the user has viewed several cells in a row, a single Undo returns to the run before the first.
    const isBrowsing = field === CELL && runs.at(-1)?.field === CELL && !isModified;
    const all = isBrowsing ? runs : [...runs, { link, text: recoveryText, scenarioId, isModified, field, draft }];
    formerRuns.set(page, all.slice(-FORMER_MAX));
    page.undo.push(() => takeBack(page), all[all.length - 1].isModified);
  } catch (error) {
    if (isCoreError(error)) return whyOf(page, error);
    page.fail(error);
    return "";
  }
  page.emit("line", field);
  return null;
}

/** The number of changes that can be taken back. @param {RunPage} page */
export function formerCount(page) {
  return edited.has(page) ? 0 : (formerRuns.get(page)?.length ?? 0);
}

/** Brings back the run before the last change, at the step at which it stood. @param {RunPage} page */
export async function takeBack(page) {
  const { run } = page;
  const runs = formerRuns.get(page) ?? [];
  const former = runs.at(-1);
  if (!former) return;
  try {
    const options = { replaces: true };
    await reopen(page, () => (former.link ? run.openLink(former.link, options) : run.openText(former.text, options)));
    run.setOrigin(former);
    if (former.draft !== undefined) {
      page.savedRuns?.setDraft("protocol", former.draft);
      page.emit("restored");
    }
    formerRuns.set(page, runs.slice(0, -1));
    const before = runs.at(-2);
    if (before) page.undo.push(() => takeBack(page), before.isModified);
  } catch (error) {
    if (!isCoreError(error)) throw error;
    page.reportError(error);
  }
  page.emit("line", "");
}

/**
 * @param {RunPage} page
 * @param {() => Promise<unknown>} open
 * @param {boolean} [plays]
 */
async function reopen({ run, playback }, open, plays = false) {
  const { selection } = run;
  const wasPlaying = playback.isUnderWay || plays;
  await open();
  if (!wasPlaying) playback.pause();
  else if (!prefersReducedMotion() && !run.isAtManualEnd) playback.play();
  run.reselect(selection);
}
