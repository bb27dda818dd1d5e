// What a saved run holds beyond its link: all its branches, and the changes that Undo can take back.

import { callCoreAsync, fetchMore } from "../core/engine.js";
import { isCoreError } from "../core/errors.js";
import { addWords, fetchWords } from "../i18n/i18n.js";
import words from "../locale/en.saved.js";
import { yieldToBrowser } from "./page.js";
import { notesForm, textUndo } from "./text-edits.js";

/**
 * @import { Note, Playground } from "../core/types.js"
 * @import { App } from "./app.js"
 * @import { FormerTexts } from "./text-edits.js"
 * @import { Entry, Origin, UndoState } from "./undo.js"
 * @typedef {Omit<Entry, "undo"> & {undo: Origin | {texts: FormerTexts}}} SavedEntry
 * @typedef {{entries: SavedEntry[], restored: UndoState["restored"], isCut?: boolean}} SavedUndo
 *   `isCut` if earlier entries could not be saved
 * @typedef {{text: string, notes: string}} Content a branch as a scenario, and its notes as JSON
 * @typedef {[head: number, middle: string, tail: number]} Delta a text, by the lengths of the ends it shares with another
 * @typedef {{parent: number | null, at: number, length: number, text: Delta, notes: Delta}} SavedBranch
 *   its deltas are against its parent, or against the run's text
 * @typedef {{branches: SavedBranch[], branch: number, index: number, fingerprint: string, undo: SavedUndo}} SavedTimeline
 */

addWords(words, () => import("../locale/zh.saved.js"));

const MISMATCH = { kind: "link", code: "timeline", message: "the saved branches do not replay as they were" };

/** @param {string} base @param {string} text @returns {Delta} */
function deltaOf(base, text) {
  const most = Math.min(base.length, text.length);
  let [head, tail] = [0, 0];
  while (head < most && base[head] === text[head]) head++;
  while (head + tail < most && base.at(-1 - tail) === text.at(-1 - tail)) tail++;
  return [head, text.slice(head, text.length - tail), tail];
}

/** @type {(base: string, delta: Delta) => string} */
const patched = (base, [head, middle, tail]) => base.slice(0, head) + middle + base.slice(base.length - tail);

/**
 * The entries after the last change of the setup or the source. Such a change keeps a whole former run, which is not saved.
 * @param {UndoState} state
 * @returns {SavedUndo}
 */
function storable({ entries, restored }) {
  const from = entries.findLastIndex(({ undo }) => typeof undo === "function" && !("texts" in undo)) + 1;
  const lastLeftOut = entries.slice(0, from).findLast(({ userAction }) => Number.isFinite(userAction?.index));
  const kept = entries.slice(from).map(({ undo, ...entry }) => ({
    ...entry,
    undo: typeof undo === "function" ? { texts: Object(undo).texts } : undo,
  }));
  return { entries: kept, restored: lastLeftOut?.userAction ?? restored, isCut: from > 0 };
}

/**
 * Rebuilds an undo stack from its saved form. If older entries were left out, the bottom entry shows a notice that Undo
 * ends there.
 * @param {App} page @param {SavedUndo} saved @returns {UndoState}
 */
function revived(page, { entries, restored, isCut }) {
  const kept = entries.map(({ undo, ...entry }) => ({
    ...entry,
    undo: "texts" in undo ? textUndo(page, undo.texts) : undo,
  }));
  const limit = { userAction: null, undo: () => page.toast(page.t("saved.undoEnds")), wasModified: true };
  return { entries: isCut ? [limit, ...kept] : kept, restored };
}

/** Gives the present branch these notes, where it has others. @param {Playground} playground @param {Note[]} notes */
async function restoreNotes(playground, notes) {
  const { branch } = playground.cursor();
  const present = playground.notes();
  for (const step of new Set([...present, ...notes].map(({ index }) => index))) {
    const form = notesForm(notes, step);
    if (form !== notesForm(present, step)) await callCoreAsync(() => playground.restoreNotes(branch, step, form));
  }
}

/** @type {(text: string) => string} */
const expectationsOf = (text) => String(text.match(/^expect .*/gm));

/**
 * Adds the other branches to a run of the first, and goes to the saved step. Throws unless all is as it was.
 * @param {Playground} playground
 * @param {SavedTimeline} timeline
 * @param {Content[]} contents
 */
async function rebuild(playground, timeline, contents) {
  await fetchMore();
  for (const [id, { parent, at, length }] of timeline.branches.entries()) {
    const { text, notes } = contents[id];
    if (parent !== null) {
      await yieldToBrowser();
      playground.seek(parent, at);
      await callCoreAsync(() => playground.branchLike(text, at));
    }
    await restoreNotes(playground, JSON.parse(notes));
    // The core cannot give a branch the expectations that an edit of steps had carried over to it.
    if (playground.cursor().length !== length || expectationsOf(playground.text()) !== expectationsOf(text))
      throw MISMATCH;
  }
  playground.seek(timeline.branch, timeline.index);
  if (playground.fingerprint() !== timeline.fingerprint) throw MISMATCH;
}

/** @param {string} text @param {SavedTimeline} timeline @returns {Content[] | null} null if it is damaged */
function contentsOf(text, timeline) {
  /** @type {Content[]} */
  const contents = [];
  try {
    for (const branch of timeline.branches) {
      const base = branch.parent === null ? { text, notes: "" } : contents[branch.parent];
      const notes = patched(base.notes, branch.notes);
      if (!Array.isArray(JSON.parse(notes))) return null;
      contents.push({ text: patched(base.text, branch.text), notes });
    }
    return contents.length > 0 && Array.isArray(timeline.undo.entries) ? contents : null;
  } catch {
    return null;
  }
}

export class SavedTimelines {
  /**
   * A cache of the branches' contents. Reading a branch takes a seek, so it is read again only when its length changes.
   * @type {WeakMap<Playground, (Content & {length: number})[]>}
   */
  #read = new WeakMap();
  /** @type {{text: string, timeline?: SavedTimeline} | undefined} */
  #last;
  #hasWarned = false;

  /** @param {App} page */
  constructor(page) {
    this.page = page;
    page.on(["title", "pace"], () => this.#read.delete(page.run.playground));
  }

  /** @param {string} text the open run's @returns {SavedTimeline | undefined} none if the link holds all of it */
  capture(text) {
    try {
      this.#last = { text, timeline: this.#timeline(text) };
    } catch {
      // After a panic the core does not answer, and the run is saved as it was before.
    }
    return this.#last?.text === text ? this.#last.timeline : undefined;
  }

  /** @param {string} text */
  #timeline(text) {
    const { playground } = this.page.run;
    const undo = storable(this.page.undo.state);
    const { branch, index, branches: count } = playground.cursor();
    if (count === 1 && this.page.undo.count === 0) return undefined;
    const contents = this.#contents();
    const branches = playground.branches().map(({ id, parent = null, at, length }) => {
      const [base, own] = [parent === null ? { text, notes: "" } : contents[parent], contents[id]];
      return { parent, at, length, text: deltaOf(base.text, own.text), notes: deltaOf(base.notes, own.notes) };
    });
    return { branches, branch, index, fingerprint: playground.fingerprint(), undo };
  }

  #contents() {
    const { playground } = this.page.run;
    const { branch, index, nowMs } = playground.cursor();
    const contents = this.#read.get(playground) ?? [];
    this.#read.set(playground, contents);
    // The note that a scenario's text gets at the user's first action must not become part of the run.
    playground.setInterventions([]);
    for (const { id, length } of playground.branches()) {
      if (contents[id]?.length === length) continue;
      if (id !== playground.cursor().branch) playground.seek(id, 0);
      contents[id] = { length, text: playground.text(), notes: JSON.stringify(playground.notes()) };
    }
    playground.setInterventions(this.page.undo.steps);
    const now = playground.cursor();
    if (now.branch !== branch || now.index !== index) {
      playground.seek(branch, index);
      playground.setNow(nowMs);
    }
    return contents;
  }

  /**
   * Warns that a run was saved without its branches and undo stack. It warns again only after a complete save has
   * succeeded.
   * @param {boolean} isLeftOut whether a run was stored without its timeline
   */
  report(isLeftOut) {
    if (isLeftOut && !this.#hasWarned) this.page.toast(this.page.t("saved.noRoom"), "bad");
    this.#hasWarned = isLeftOut;
  }

  /**
   * Opens a saved run with its branches and undo stack.
   * @param {string} text
   * @param {SavedTimeline} timeline
   * @param {number} ticket the run's, when this was asked for
   * @returns {Promise<boolean | null>} false if something else was opened meanwhile; null if only its link can be opened
   */
  async open(text, timeline, ticket) {
    const { page } = this;
    if (ticket !== page.run.ticket) return false;
    const contents = contentsOf(text, timeline);
    const isOpen = contents && (await this.#replay(timeline, contents));
    if (isOpen && !page.run.isCut) {
      page.undo.setState(revived(page, timeline.undo));
      page.playback.seek(timeline.branch, timeline.index);
      page.emit("undo");
      page.run.saveRecoveryPoint();
    }
    if (isOpen !== null) return isOpen;
    await fetchWords(page.language).catch(() => {});
    page.toast(page.t("saved.notRestored"), "bad");
    return null;
  }

  /** @param {SavedTimeline} timeline @param {Content[]} contents */
  async #replay(timeline, contents) {
    const prepare = (/** @type {Playground} */ playground) =>
      rebuild(playground, timeline, contents).catch((error) => {
        playground.free();
        throw error;
      });
    try {
      return await this.page.run.openText(contents[0].text, { isModified: false, plays: false, prepare });
    } catch (error) {
      // The link would need the missing module, too.
      if (!isCoreError(error) || error.kind === "module") throw error;
      return null;
    }
  }
}
