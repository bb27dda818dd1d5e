// The changes that the Steps panel makes to a run. The core carries each one out, and each is one entry for Undo.

import { isCoreError, reasonWords } from "../../core/errors.js";
import { fieldsOf } from "../../core/fields.js";

/**
 * @import { Remark } from "../../../src/page/steps.js"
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

/** @param {RunPage} page @param {() => void} write @param {() => void} restore */
function changeText(page, write, restore) {
  const { run } = page;
  const { isModified } = run;
  const apply = (/** @type {() => void} */ change) => {
    change();
    run.reread();
    run.markModified();
    page.emit("title");
    run.refresh("jump");
  };
  apply(write);
  page.undo.push(() => apply(restore), isModified);
}

/** Throws if the title is too long. @param {RunPage} page @param {Remark["texts"]} texts */
export function writeTitle(page, texts) {
  const { en, zh } = page.run.about.title;
  changeText(
    page,
    () => page.run.playground.setTitle(...texts),
    () => page.run.playground.setTitle(en ?? "", zh ?? ""),
  );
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
  const restore = () => {
    for (const step of [index, to]) {
      const notes = before.filter((note) => note.index === step);
      const texts = { en: notes.map((note) => note.en ?? ""), zh: notes.map((note) => note.zh ?? "") };
      run.playground.restoreNotes(branch, step, fieldsOf(texts));
    }
  };
  changeText(page, () => run.playground.writeNote(branch, index, position, to, form), restore);
}
