// Opens a session (from the address, a preset) and stores it: links win over queries,
// an invalid one is shown and never replaced in silence, own work can be brought back by one click.

import { isCoreError } from "../core/errors.js";
import { fetchMore } from "../core/engine.js";
import { opened } from "../ui/overlay-loader.js";
import { addressState } from "./url.js";
import { recall, recallNames, remember } from "../lib/storage.js";

/** @typedef {import("./app.js").App} App */

const DEFAULT_SCENARIO = "raft/leader-election";
/** Each work is kept under a name of its own, so that no tab writes over another one's. */
const WORK = "work.";
/** A run that takes the place of another must not cost anybody theirs. */
const WORKS_MAX = 20;
const SAVE_EVERY_MS = 4000;

/**
 * @typedef {{name: string, link: string, text: string, title: import("../core/types.js").Words, savedAt: number,
 *   deed?: import("./undo.js").Deed | null}} SavedSession
 */

/**
 * Opens what the address asks for.
 * @param {App} app
 * @param {(error: unknown) => void} onTrouble
 */
export async function openFromAddress(app, onTrouble) {
  try {
    const { work, plays } = addressState();
    // One's own run comes back as it was left, which its link may not hold.
    const saved = work ? savedSessions().find(({ name }) => name === work) : undefined;
    if (saved && location.hash.length > 1 === saved.link.length > 0) {
      await restoreSession(app, saved);
      if (plays && !app.stillness) app.play();
      return;
    }
    if (/^[#\s<(]*v\d+\./.test(decodeHash())) {
      await app.openLink(decodeHash());
      return;
    }
    const query = new URLSearchParams(location.search);
    if (query.has("protocol")) {
      await app.openQuery(location.search);
      return;
    }
    const lesson = query.get("lesson");
    if (lesson) {
      const step = Number(query.get("step"));
      await (await opened(app)).openLesson(app, lesson, Number.isInteger(step) && step > 0 ? step - 1 : 0);
      return;
    }
    const id = query.get("scenario");
    if (id) {
      const at = query.get("at") ?? "";
      const isMoment = /^\d{1,6}$/.test(at);
      if (!(await app.openScenario(id, isMoment ? Number(at) : null)) || !isMoment) return;
      if (plays && !app.stillness) app.play();
      else app.invite();
      return;
    }
    if (location.hash.length > 1) {
      throw { kind: "link", code: "not-a-link", message: app.t("trouble.notALink") };
    }
    await openDefault(app);
  } catch (error) {
    if (!isCoreError(error)) throw error;
    onTrouble(error);
  }
}

/** Chat programs encode what they pass on, sometimes more than once. */
export function decodeHash() {
  let hash = location.hash;
  for (let round = 0; round < 3 && hash.includes("%"); round++) {
    try {
      hash = decodeURIComponent(hash);
    } catch {
      return hash;
    }
  }
  return hash;
}

/** @param {App} app */
export async function openDefault(app) {
  await app.openScenario(DEFAULT_SCENARIO);
}

/** The protocol that the address is about, as far as can be told at a glance. */
export function likelyProtocol() {
  if (location.hash.length > 1) return null;
  const query = new URLSearchParams(location.search);
  return query.get("protocol") ?? (query.get("scenario") ?? DEFAULT_SCENARIO).split("/")[0];
}

/** @returns {SavedSession | null} */
export function savedSession() {
  return savedSessions()[0] ?? null;
}

/**
 * The stored works, the last one first.
 * @returns {SavedSession[]}
 */
export function savedSessions() {
  return recallNames(WORK)
    .flatMap(savedAs)
    .sort((one, other) => other.savedAt - one.savedAt);
}

/** @param {string} name @returns {SavedSession[]} none where nothing of that name is kept */
function savedAs(name) {
  try {
    const saved = JSON.parse(recall(name) ?? "null");
    return typeof saved?.text === "string" ? [{ ...saved, name }] : [];
  } catch {
    return [];
  }
}

/**
 * @param {App} app
 * @param {SavedSession | null} [saved] the last one, unless another is asked for
 */
export async function restoreSession(app, saved = savedSession()) {
  if (!saved) return;
  try {
    // The link keeps the moment, the text is for runs that no link holds.
    if (saved.link) await app.openLink(saved.link);
    else await app.openText(saved.text);
  } catch (error) {
    app.again = () => restoreSession(app, saved);
    throw error;
  }
  app.ownWork = true;
  app.isSent = false;
  app.deeds.restore(saved.deed);
  app.emit("restored", saved);
  app.emit("play");
}

/** Version 0.1.0 kept the last work and those before it in two lists, which tabs wrote over each other's. */
function moveFormer() {
  for (const list of ["session", "former-sessions"]) {
    const kept = recall(list);
    if (kept === null) continue;
    remember(list, null);
    try {
      for (const saved of [JSON.parse(kept)].flat()) remember(`${WORK}${saved.savedAt}`, JSON.stringify(saved));
    } catch {
      // Nothing that could be opened.
    }
  }
}

/**
 * Keeps own work, and a link from which a crashed core can be built anew.
 * @param {App} app
 */
export function keepSession(app) {
  let savedMoment = "";
  let savedAt = 0;
  /** The stored work of this run: under which name, and since when. */
  let mine = { name: "", savedAt: 0 };
  let isTold = false;
  const moment = () => {
    const { branch, index, length } = app.frame.cursor;
    return `${branch} ${index} ${length}`;
  };
  const keep = () => {
    const now = Date.now();
    // If another tab went on from it, that is another work by now; one that came back is the same.
    if (savedAs(mine.name)[0]?.savedAt !== mine.savedAt) {
      mine.name =
        savedSessions().find(({ link }) => link !== "" && link === app.safeLink)?.name ??
        `${WORK}${now}.${Math.random()}`;
    }
    const isKept = remember(
      mine.name,
      JSON.stringify({
        link: app.safeLink,
        text: app.safeText,
        title: app.words(app.about.title)
          ? app.about.title
          : { [app.language]: app.t("header.unnamed", { nodes: app.about.nodes }) },
        savedAt: now,
        deed: app.deeds.last,
      }),
    );
    if (isKept) mine.savedAt = now;
    app.work = isKept ? mine.name : "";
    for (const { name } of savedSessions().slice(WORKS_MAX)) remember(name, null);
    if (!isKept && !isTold) {
      app.toast(app.t("toast.notKept"), "bad", { words: app.t("header.share"), run: () => app.showTab("share") });
    }
    isTold = !isKept;
  };
  const save = () => {
    if (!app.playground || (!app.unsafe && moment() === savedMoment)) return;
    savedMoment = moment();
    savedAt = performance.now();
    if (!app.keepSafe()) {
      savedMoment = "";
      fetchMore().then(save, () => {});
      return;
    }
    if (app.ownWork) keep();
    app.emit("kept");
  };
  moveFormer();
  let timer = 0;
  app.on("change", () => {
    const wait = app.playing ? SAVE_EVERY_MS : 1200;
    // A person's action cannot be made again by playing on, so it is stored at once.
    const rest = app.unsafe ? 0 : Math.max(0, savedAt + wait - performance.now());
    if (rest > 0 && timer) return;
    clearTimeout(timer);
    timer = window.setTimeout(() => {
      timer = 0;
      save();
    }, rest);
  });
  // Before another scenario takes the place of this one, and when the page goes away.
  app.on("closing", save);
  app.on("open", (isSame) => {
    if (!isSame) {
      mine = { name: "", savedAt: 0 };
      app.work = "";
    }
    savedMoment = "";
  });
  app.on("restored", (saved) => {
    mine = { name: saved.name, savedAt: saved.savedAt };
    app.work = saved.name;
    // To look at it is no work.
    savedMoment = moment();
  });
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) save();
  });
}

/** The part of the query that is about the page and not about what is open. */
export function keepSettings() {
  const query = new URLSearchParams(location.search);
  const kept = new URLSearchParams();
  for (const name of ["lang", "theme"]) {
    const value = query.get(name);
    if (value) kept.set(name, value);
  }
  return kept.size > 0 ? `?${kept}` : "";
}
