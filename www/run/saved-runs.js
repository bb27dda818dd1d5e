// The user's own runs, saved in the browser. Each has a name of its own, so that no tab overwrites another's.

import { fetchMore } from "../core/engine.js";
import { withRetry } from "../core/errors.js";
import { recall, recallNames, remember } from "../lib/storage.js";

/**
 * The stored format; `deed` is the user's last action.
 * @typedef {{name: string, link: string, text: string, title: import("../core/types.js").Words, savedAt: number,
 *   deed?: import("./undo.js").UserAction | null}} SavedRun
 */

const PREFIX = "work.";
/** Opening another run must not cost the user the former. */
const SAVED_MAX = 20;
const SAVE_EVERY_MS = { playing: 4000, paused: 1200 };

/** @param {string} name @returns {SavedRun[]} none if nothing is saved under that name */
function read(name) {
  try {
    const saved = JSON.parse(recall(name) ?? "null");
    return typeof saved?.text === "string" ? [{ ...saved, name }] : [];
  } catch {
    return [];
  }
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
      // Nothing that could be opened.
    }
  }
}

export class SavedRuns {
  /** The name under which the open run is saved; empty if it is not. */
  name = "";
  /** The entry that this tab wrote or restored last. */
  #entry = { name: "", savedAt: 0 };
  #savedCursor = "";
  #savedWallMs = 0;
  #hasWarned = false;
  #timer = 0;

  /** @param {import("./run-page.js").RunPage} page */
  constructor(page) {
    this.page = page;
    migrate();
    page.on("change", () => this.#saveSoon());
    page.on("closing", () => this.save());
    page.on("open", ({ isSame }) => {
      if (!isSame) this.#setEntry({ name: "", savedAt: 0 });
      this.#savedCursor = "";
    });
  }

  /** All saved runs, the latest first. @returns {SavedRun[]} */
  list() {
    return recallNames(PREFIX)
      .flatMap(read)
      .sort((one, other) => other.savedAt - one.savedAt);
  }

  /** @param {SavedRun | undefined} [saved] by default the latest */
  async restore(saved = this.list()[0]) {
    if (!saved) return;
    const { page } = this;
    try {
      // The link keeps the step; the text is for runs that no link holds.
      await (saved.link ? page.run.openLink(saved.link) : page.run.openText(saved.text));
    } catch (error) {
      throw withRetry(error, () => this.restore(saved));
    }
    page.run.setOrigin({ isModified: true });
    page.undo.restore(saved.deed);
    this.#setEntry(saved);
    // Looking at it changes nothing.
    this.#savedCursor = this.#cursor();
    page.emit("restored");
    page.playback.invite(false);
  }

  /** Says that the latest run is saved, with a button that opens it. */
  offerLatest() {
    const { page } = this;
    const [latest] = this.list();
    if (!latest) return;
    page.toast(page.t("toast.ownWorkKept"), "info", {
      words: page.t("header.lastSession"),
      run: () => void this.restore(latest).catch(page.fail),
    });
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
    if (run.isModified) this.#store();
    this.page.emit("saved");
  }

  #saveSoon() {
    const { run, playback } = this.page;
    const everyMs = SAVE_EVERY_MS[playback.playing ? "playing" : "paused"];
    // Playing on cannot repeat an action of the user, so that is saved at once.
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
    const savedAt = Date.now();
    let { name } = this.#entry;
    // If another tab has continued this entry, it is that tab's now. The same run keeps its name.
    if (read(name)[0]?.savedAt !== this.#entry.savedAt)
      name = this.list().find((saved) => link && saved.link === link)?.name ?? `${PREFIX}${savedAt}.${Math.random()}`;
    const unnamed = { [page.language]: page.t("header.unnamed", { nodes: about.nodes }) };
    const title = page.words(about.title) ? about.title : unnamed;
    const isStored = remember(name, JSON.stringify({ link, text, title, savedAt, deed: page.undo.last }));
    if (isStored) this.#setEntry({ name, savedAt });
    else this.name = "";
    for (const old of this.list().slice(SAVED_MAX)) remember(old.name, null);
    if (!isStored && !this.#hasWarned)
      page.toast(page.t("toast.notKept"), "bad", {
        words: page.t("header.share"),
        run: () => page.panels?.show("share"),
      });
    this.#hasWarned = !isStored;
  }

  /** @param {{name: string, savedAt: number}} entry */
  #setEntry(entry) {
    this.#entry = entry;
    this.name = entry.name;
  }

  #cursor() {
    const { branch, index, length } = this.page.run.frame.cursor;
    return `${branch} ${index} ${length}`;
  }
}
