// The user's own runs, saved in the browser. Each has a name of its own, so that no tab overwrites another's.

import { fetchMore } from "../core/engine.js";
import { withRetry } from "../core/errors.js";
import { recall, recallNames, remember } from "../lib/storage.js";

/**
 * Texts that were typed and are not part of the run, by editor.
 * @typedef {{protocol?: string, scenario?: string}} Drafts
 */
/**
 * The stored format; `deed` is the user's last action, `who` the name of its node, and `step` the present step.
 * @typedef {{name: string, link: string, text: string, title: import("../core/types.js").Words, savedAt: number,
 *   deed?: import("./undo.js").UserAction | null, who?: string, step?: number, drafts?: Drafts,
 *   timeline?: import("./saved-timeline.js").SavedTimeline}} SavedRun
 */

const PREFIX = "work.";
/** Drafts that people stored with earlier versions have this prefix, and are shared by all tabs. */
const OLD_DRAFT = "text.";
/**
 * The number of runs that are kept, so that opening another run does not lose the previous one. Older runs are kept
 * only if they hold source code.
 */
const SAVED_MAX = 20;
const SAVE_EVERY_MS = { playing: 4000, paused: 1200 };

/** @param {string} name @returns {SavedRun[]} none if nothing is saved under that name */
function read(name) {
  try {
    const saved = JSON.parse(recall(name) ?? "null");
    const drafts = { protocol: recall(OLD_DRAFT + name) ?? undefined };
    return typeof saved?.text === "string" ? [{ drafts, ...saved, name }] : [];
  } catch {
    return [];
  }
}

/** The source code in a saved run, the latest first; empty for a built-in protocol. @param {SavedRun} saved */
export function sourcesOf({ text, drafts }) {
  return [drafts?.protocol, text.split(/^program\n/m)[1], drafts?.scenario].flatMap((source) => source || []);
}

/** Version 0.1.0 kept the last run and the earlier ones in two lists, which tabs overwrote. */
function migrate() {
  for (const list of ["session", "former-sessions"]) {
    const kept = recall(list);
    if (kept === null) continue;
    remember(list, null);
    try {
      for (const saved of [JSON.parse(kept)].flat()) remember(`${PREFIX}${saved.savedAt}`, JSON.stringify(saved));
    } catch {
      // A list that cannot be parsed holds no run that could be opened, so it is dropped.
    }
  }
}

export class SavedRuns {
  /** The name under which the open run is saved; empty if it is not. */
  name = "";
  /** The open run's drafts. @type {Drafts} */
  drafts = {};
  /** The entry that this tab wrote or restored last. */
  #entry = { name: "", savedAt: 0 };
  #savedCursor = "";
  #savedWallMs = 0;
  /** The entries that storage has refused; they last as long as the tab. @type {Map<string, SavedRun>} */
  #unstored = new Map();
  #hasWarned = false;
  #timer = 0;
  /**
   * The helper that saves branches and the undo stack; null until its code has been fetched.
   * @type {import("./saved-timeline.js").SavedTimelines | null}
   */
  #timelines = null;

  /** @param {import("./app.js").App} page */
  constructor(page) {
    this.page = page;
    migrate();
    page.on("change", () => this.#saveSoon());
    page.on("closing", () => {
      this.save();
      // The next run may inherit the source code that ran, but never a draft, so the user is told where the draft is
      // saved.
      if (this.drafts.protocol !== undefined) this.offerLatest();
    });
    page.on("open", ({ isSame }) => {
      if (!isSame) this.#leave();
      this.#savedCursor = "";
    });
  }

  /** Saves runs with their branches and Undo from now on. @param {typeof import("./saved-timeline.js").SavedTimelines} Timelines */
  useTimelines(Timelines) {
    return (this.#timelines ??= new Timelines(this.page));
  }

  /** All saved runs, the latest first. @returns {SavedRun[]} */
  list() {
    const names = new Set([...recallNames(PREFIX), ...this.#unstored.keys()]);
    return [...names].flatMap((name) => this.#read(name)).sort((one, other) => other.savedAt - one.savedAt);
  }

  /** True if the editor has source code that the run does not use. */
  get hasDraft() {
    const { protocol } = this.drafts;
    return protocol !== undefined && protocol !== this.page.run.playground.program();
  }

  /** True if closing the tab would lose source code. */
  get hasUnstoredSource() {
    return [...this.#unstored.values()].some((saved) => sourcesOf(saved).length > 0);
  }

  /** Keeps the open run's entry as it is, with its drafts. The run goes on under another name. */
  setAside() {
    this.page.run.markModified();
    this.save();
    this.offerLatest();
    this.#leave();
  }

  #leave() {
    this.#setEntry({ name: "", savedAt: 0 });
    this.drafts = {};
  }

  /** @param {string} name */
  #read(name) {
    return [this.#unstored.get(name) ?? read(name)].flat();
  }

  /** @param {SavedRun | undefined} [saved] by default the latest @returns {Promise<boolean>} whether it was opened */
  async restore(saved = this.list()[0]) {
    if (!saved) return false;
    const { page } = this;
    const { link, text, timeline } = saved;
    const { ticket } = page.run;
    let isWhole;
    try {
      if (timeline) {
        const { SavedTimelines } = await import("./saved-timeline.js");
        isWhole = await this.useTimelines(SavedTimelines).open(text, timeline, ticket);
      }
      // The link keeps the step; the text is for runs that no link holds.
      if (!(isWhole ?? (await (link ? page.run.openLink(link) : page.run.openText(text))))) return false;
    } catch (error) {
      throw withRetry(error, () => this.restore(saved));
    }
    page.run.setOrigin({ isModified: true });
    if (!isWhole) page.undo.restore(saved.deed);
    // A run whose replay was cut short must not overwrite the complete saved run.
    this.#setEntry(page.run.isCut ? { ...saved, savedAt: 0 } : saved);
    this.drafts = saved.drafts ?? {};
    // Merely opening a saved run must not save it again.
    this.#savedCursor = this.#cursor();
    page.emit("restored");
    page.playback.invite(false);
    return true;
  }

  /** Says that the latest run is saved, with a button that opens it. @param {string} [except] a run's name */
  offerLatest(except) {
    const { page } = this;
    const latest = this.list().find(({ name }) => name !== except);
    if (!latest) return;
    page.toast(page.t("toast.ownWorkKept"), "info", {
      words: page.t("header.lastSession"),
      run: () => void this.restore(latest).catch(page.fail),
    });
  }

  /**
   * Stores a typed text with the open run at once, before anything runs it.
   * @param {keyof Drafts} editor
   * @param {string} [text] none if the run has it
   */
  setDraft(editor, text) {
    if (text === this.drafts[editor]) return;
    this.drafts = { ...this.drafts, [editor]: text };
    if (this.name) return this.#store();
    this.page.run.markModified();
    this.save();
    this.page.changed();
  }

  /** Makes a recovery point, and stores the run if it is the user's own. */
  save() {
    const { run } = this.page;
    if (!run.playground || (!run.isDirty && this.#cursor() === this.#savedCursor)) return;
    this.#savedCursor = this.#cursor();
    this.#savedWallMs = performance.now();
    if (!run.saveRecoveryPoint()) {
      this.#savedCursor = "";
      fetchMore().then(
        () => this.save(),
        () => {},
      );
      return;
    }
    if (this.drafts.protocol && this.drafts.protocol === run.playground.program())
      this.drafts = { ...this.drafts, protocol: undefined };
    if (run.isModified) this.#store();
    else this.page.emit("saved");
  }

  #saveSoon() {
    const { run, playback } = this.page;
    const everyMs = SAVE_EVERY_MS[playback.playing ? "playing" : "paused"];
    // Playback can reproduce automatic steps but not a user's action, so an action is saved at once.
    const waitMs = run.isDirty ? 0 : Math.max(0, this.#savedWallMs + everyMs - performance.now());
    if (waitMs > 0 && this.#timer) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#timer = 0;
      this.save();
    }, waitMs);
  }

  #store() {
    const { page } = this;
    const { about, recoveryLink: link, recoveryText: text } = page.run;
    const { drafts } = this;
    // The time also tells which tab wrote last, so it differs each time.
    const savedAt = Math.max(Date.now(), this.#entry.savedAt + 1);
    const timeline = this.#timelines?.capture(text);
    const isSame = (/** @type {SavedRun} */ saved) =>
      link &&
      saved.link === link &&
      JSON.stringify([saved.drafts, saved.timeline]) === JSON.stringify([drafts, timeline]);
    let { name } = this.#entry;
    // If another tab has overwritten this entry, this tab takes a new name, unless an identical run is already saved.
    if (this.#read(name)[0]?.savedAt !== this.#entry.savedAt)
      name = this.list().find(isSame)?.name ?? `${PREFIX}${savedAt}.${Math.random()}`;
    const unnamed = { [page.language]: page.t("header.unnamed", { nodes: about.nodes }) };
    const title = page.words(about.title) ? about.title : unnamed;
    const { nodes, cursor } = page.run.frame;
    const deed = page.undo.last;
    const who = nodes[deed?.action.node]?.name;
    const saved = { link, text, title, savedAt, deed, who, step: cursor.index, drafts, timeline };
    const isWhole = remember(name, JSON.stringify(saved));
    const isStored = isWhole || remember(name, JSON.stringify({ ...saved, timeline: undefined }));
    if (isStored) {
      this.#timelines?.report(!isWhole);
      this.#unstored.delete(name);
      remember(OLD_DRAFT + name, null);
    } else this.#unstored.set(name, { ...saved, name });
    this.#setEntry({ name, savedAt });
    this.#forgetOld();
    if (!isStored && !this.#hasWarned)
      page.toast(page.t("toast.notKept"), "bad", {
        words: page.t("header.share"),
        run: () => page.panels?.show("share"),
      });
    this.#hasWarned = !isStored;
    page.emit("saved");
  }

  /** Forgets the old runs, except those with source code that no later one has. */
  #forgetOld() {
    const kept = new Set();
    for (const [place, saved] of this.list().entries()) {
      const { size } = kept;
      for (const source of sourcesOf(saved)) kept.add(source);
      if (place < SAVED_MAX || kept.size > size) continue;
      remember(saved.name, null);
      this.#unstored.delete(saved.name);
    }
  }

  /** @param {{name: string, savedAt: number}} entry */
  #setEntry(entry) {
    this.#entry = entry;
    this.name = this.#unstored.has(entry.name) ? "" : entry.name;
  }

  #cursor() {
    const { branch, index, length } = this.page.run.frame.cursor;
    return `${branch} ${index} ${length} ${this.page.undo.count}`;
  }
}
