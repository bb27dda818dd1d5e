// Writes a title and a note into the run, as one change that can be undone. The core puts them into texts and links.

import { callCoreAsync } from "../core/engine.js";

/** @typedef {import("../core/types.js").Words} Words */
/** @typedef {Words & {index: number}} Note a note without words deletes the one at its step */

/**
 * @param {import("./run-page.js").RunPage} page
 * @param {Words} title
 * @param {Note} note
 * @param {Note | null} old the note that it replaces, which may be at another step
 */
export async function annotate(page, title, note, old) {
  const { run } = page;
  const { isModified, about, playground } = run;
  const { branch } = run.frame.cursor;
  /** @param {Words} title @param {Note | null} added @param {Note | null} removed */
  const write = (title, added, removed) => {
    // The core may refuse long words; the old note goes last, so that it is not lost then.
    if (added) run.playground.setNote(branch, added.index, added.en ?? "", added.zh ?? "");
    run.playground.setTitle(title.en ?? "", title.zh ?? "");
    if (removed && removed.index !== added?.index) run.playground.setNote(branch, removed.index, "", "");
    run.reread();
    run.markModified();
    page.emit("title");
    run.refresh("jump");
  };
  await callCoreAsync(() => {
    // Another run may have been opened while the code was fetched.
    if (run.playground !== playground) return;
    write(title, note, old);
    page.undo.push(() => write(about.title, old, note), isModified);
  });
}
