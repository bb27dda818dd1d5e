// The changes that the Steps panel makes to a run. The core carries each one out, and each is one entry for Undo.

import { isCoreError, reasonWords } from "../../core/errors.js";
import { fieldsOf } from "../../core/fields.js";
import { notesForm, showEditedTexts, textUndo } from "../../run/text-edits.js";

/**
 * @import { Remark } from "../../../crates/web/types/steps.js"
 * @import { RunPage } from "../../run/run-page.js"
 * @typedef {{branch: number, index: number, position: number}} NotePlace `position` counts the notes of one step
 */

/** @param {RunPage} page @param {import("../../core/types.js").CoreError} reason */
export const obstacleText = (page, reason) =>
  reason.kind === "edit" ? page.t(`talk.why.${reason.code}`) : reasonWords(page, reason);

/** @param {RunPage} page @param {() => void} edit @returns {boolean} false if the core refuses the edit */
export function attempt(page, edit) {
  try {
    edit();
    return true;
  } catch (error) {
    if (isCoreError(error)) page.toast(page.t("talk.refused", { why: obstacleText(page, error) }), "bad");
    else page.fail(error);
    return false;
  }
}

/** Moves or deletes a step. @param {RunPage} page @param {() => void} edit */
export function editSteps(page, edit) {
  const { run, playback } = page;
  const { branch, index } = run.frame.cursor;
  playback.pause();
  if (!attempt(page, edit)) return;
  page.undo.push({ branch, index }, run.isModified);
  run.markModified();
  playback.jump();
}

/** @param {RunPage} page @param {import("../../run/text-edits.js").FormerTexts} former */
function recordTextEdit(page, former) {
  const { isModified } = page.run;
  showEditedTexts(page);
  page.undo.push(textUndo(page, former), isModified);
}

/** Throws if the title is too long. @param {RunPage} page @param {Remark["texts"]} texts */
export function writeTitle(page, texts) {
  const { en, zh } = page.run.about.title;
  page.run.playground.setTitle(...texts);
  recordTextEdit(page, { title: [en ?? "", zh ?? ""] });
}

/**
 * Throws if the note is too long.
 * @param {RunPage} page
 * @param {NotePlace} place
 * @param {Remark[]} remarks none to delete the note
 * @param {number} [to] the step to which the note moves
 * @param {import("../../core/types.js").Note[]} [before] the notes of that branch, if the user may have left the branch
 */
export function writeNote(
  page,
  { branch, index, position },
  remarks,
  to = index,
  before = page.run.playground.notes(),
) {
  const { run } = page;
  const [en, zh] = [0, 1].map((column) => remarks.map(({ texts }) => texts[column].replaceAll("\0", " ")));
  const form = fieldsOf({ label: remarks.map(({ label }) => label), en, zh });
  run.playground.writeNote(branch, index, position, to, form);
  recordTextEdit(page, { notes: [index, to].map((step) => [branch, step, notesForm(before, step)]) });
}
