// Edits of a run's title and notes. Undo keeps the former texts as data, so that they can be saved with the run.

import { callCoreAsync } from "../core/engine.js";
import { fieldsOf } from "../core/fields.js";

/**
 * @import { RunPage } from "./run-page.js"
 * @typedef {{title: [en: string, zh: string]} | {notes: [branch: number, step: number, form: string][]}} FormerTexts
 */

/** The notes of one step, as `restoreNotes` takes them. @param {import("../core/types.js").Note[]} notes @param {number} step */
export function notesForm(notes, step) {
  const here = notes.filter(({ index }) => index === step);
  return fieldsOf({ en: here.map(({ en }) => en ?? ""), zh: here.map(({ zh }) => zh ?? "") });
}

/** Updates the page after a text has changed in the core. @param {RunPage} page */
export function showEditedTexts(page) {
  const { run } = page;
  run.reread();
  run.markModified();
  page.emit("title");
  run.refresh("jump");
}

/** The function that takes an edit back, with the data from which it can be made again. @param {RunPage} page @param {FormerTexts} texts */
export function textUndo(page, texts) {
  const undo = async () => {
    const { playground } = page.run;
    // After a reload, the code that edits texts may still have to be fetched.
    await callCoreAsync(() => {
      if ("title" in texts) playground.setTitle(...texts.title);
      else for (const notes of texts.notes) playground.restoreNotes(...notes);
    });
    showEditedTexts(page);
  };
  return Object.assign(undo, { texts });
}
