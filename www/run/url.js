// The address follows what is open and where: short names for shipped runs, links for one's own. So a reload, the
// browser's "back" and a copied address lead there.

import { keepSettings } from "./saved-runs.js";

/** @typedef {import("./app.js").App} App */
/** @typedef {{work?: string, plays?: boolean}} State what the browser keeps beside an address: a work's name here */

/** Browsers refuse more than about three changes a second. */
const FOLLOWS_MS = 400;
const FOLLOWS_PLAYING_MS = 1000;

/**
 * @param {App} app
 * @param {() => Promise<void>} openAddress opens what the address asks for
 */
export function followAddress(app, openAddress) {
  /** The address as the page knows it. */
  let known = location.href;
  let isTravelling = true;
  let timer = 0;

  const address = () => {
    const { index } = app.frame.cursor;
    const query = new URLSearchParams(keepSettings());
    let hash = "";
    if (app.lesson) {
      query.set("lesson", app.lesson);
      if (app.lessonStep > 0) query.set("step", String(app.lessonStep + 1));
    } else if (app.scenarioId && !app.ownWork) {
      query.set("scenario", app.scenarioId);
      if (index !== app.about.openAt) query.set("at", String(index));
    } else hash = `#${app.safeLink.replace(/^#/, "")}`;
    const text = String(query).replaceAll("%2F", "/");
    return location.pathname + (text ? `?${text}` : "") + (hash.length > 1 ? hash : "");
  };
  const write = (isNew = false) => {
    clearTimeout(timer);
    timer = 0;
    // The last action has no link yet; it is told when it has.
    if (!app.frame || app.unsafe) return;
    /** @type {State} */
    const state = { work: app.ownWork ? app.work : "", plays: app.playing };
    try {
      if (isNew) history.pushState(state, "", address());
      else history.replaceState(state, "", address());
      known = location.href;
    } catch {
      // A page from a file or in a sandbox has no address of its own, and one that changes too often waits.
    }
  };
  const follow = () => {
    timer ||= window.setTimeout(write, app.playing ? FOLLOWS_PLAYING_MS : FOLLOWS_MS);
  };
  // The run that is left keeps its last moment.
  app.on("closing", () => !isTravelling && write());
  app.on("open", (isSame) => {
    // An address that was asked for is right already.
    if (!isTravelling) write(!isSame && !app.replaces);
  });
  for (const event of ["change", "play", "kept"]) app.on(event, follow);

  const travel = async () => {
    if (location.href === known) return;
    clearTimeout(timer);
    timer = 0;
    known = location.href;
    isTravelling = true;
    try {
      await openAddress();
    } finally {
      isTravelling = false;
    }
  };
  // A link that is put into the address bar tells both.
  addEventListener("popstate", () => void travel());
  addEventListener("hashchange", () => void travel());
  return openAddress().finally(() => (isTravelling = false));
}

/** @returns {State} */
export function addressState() {
  const { state } = history;
  return typeof state === "object" && state !== null ? state : {};
}
