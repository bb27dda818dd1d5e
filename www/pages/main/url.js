// The page's address. It opens what the address names, and follows the run: a short name for a built-in scenario, a
// link otherwise. So a reload, the browser's back button and a copied address all lead to the run.

import { taskMarks } from "../../../pkg/consensus_playground.js";
import { repairAddress } from "../../core/address.js";
import { fetchAhead, fetchMore, fetchPart } from "../../core/engine.js";
import { isCoreError } from "../../core/errors.js";
import { shortLink } from "../../core/short-link.js";
import { attachTranslator } from "../../i18n/i18n.js";
import { openerName } from "../../lib/opener.js";
import { isPlainAddress, pageSettings } from "../../lib/query.js";
import { prefersReducedMotion } from "../../lib/theme.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {{work?: string, plays?: boolean, from?: string}} State kept by the browser beside an address; `work` names a saved run */

export const DEFAULT_SCENARIO = "raft/who-leads";
/** Browsers refuse more than about three changes a second. */
const FOLLOWS_MS = 400;
const FOLLOWS_PLAYING_MS = 1000;

export const asksForGallery = () => /[?&]gallery\b/.test(location.search);

/** Begins to fetch what the address probably needs, while the core is on its way. @param {App} app */
export function fetchForAddress(app) {
  if (location.hash.length > 1) return void fetchAhead({ link: location.hash });
  const query = new URLSearchParams(location.search);
  if (query.has("lesson")) return void fetchPart("course").catch(() => {});
  if (query.has("protocol")) fetchMore().catch(() => {});
  const id = query.get("protocol") ?? query.get("scenario") ?? DEFAULT_SCENARIO;
  void fetchAhead({ id });
  const [protocol] = id.split("/");
  if (/^\w+$/.test(protocol)) void attachTranslator(app, {}, protocol);
}

/**
 * Opens what the address names. A link wins over a query; an invalid address is refused, never replaced silently.
 * @param {App} app
 * @param {import("./overlays.js").Overlays} overlays
 */
async function openFromAddress(app, overlays) {
  const { run, playback, savedRuns } = app;
  /** @type {State} */
  const { work, plays } = history.state ?? {};
  const resumes = plays && !prefersReducedMotion();
  // Opening a link replaces the user's last run, so the page offers to restore that run.
  if (location.hash.startsWith("#v") && !work) savedRuns.offerLatest();
  // A saved run may hold more than its link.
  const saved = work ? savedRuns.list().find(({ name }) => name === work) : undefined;
  const query = new URLSearchParams(location.search);
  const [lesson, id, at] = ["lesson", "scenario", "at"].map((name) => query.get(name) ?? "");
  run.setView(query.get("view"));
  if (saved && location.hash.length > 1 === saved.link.length > 0) {
    await savedRuns.restore(saved);
    if (resumes) playback.play();
  } else if (/^#v\d+\./.test(location.hash)) await run.openLink(location.hash);
  else if (query.has("protocol")) await run.openQuery(location.search);
  else if (lesson) {
    const step = Number(query.get("step"));
    await (await overlays.load()).openLesson(app, lesson, Number.isInteger(step) && step > 0 ? step - 1 : 0, saved);
  } else if (id) {
    const hasStep = /^\d{1,6}$/.test(at);
    if (!(await run.openScenario(id, hasStep ? Number(at) : null))) return;
    if (at && !hasStep) app.toast(app.t("error.noStep", { at }), "bad");
    if (!hasStep) return;
    if (resumes) playback.play();
    else playback.invite();
  } else if (location.hash.length > 1) throw { kind: "link", code: "not-a-link", message: app.t("error.notALink") };
  else await run.openScenario(DEFAULT_SCENARIO);
}

/**
 * @param {App} app
 * @param {Omit<import("../../run/panels.js").AddressedRun, "work">} run
 * @param {() => void} onShorter
 */
function addressOf({ run: { view }, lesson, panels: { why } }, run, onShorter) {
  const { index } = run.frame.cursor;
  const query = new URLSearchParams(pageSettings());
  let hash = "";
  if (lesson.id) {
    query.set("lesson", lesson.id);
    if (lesson.step > 0) query.set("step", String(lesson.step + 1));
  } else if (run.scenarioId && !run.isModified) {
    query.set("scenario", run.scenarioId);
    if (index !== run.about.openAt) query.set("at", String(index));
  } else hash = `#${shortLink(run.recoveryLink.replace(/^#/, ""), onShorter)}`;
  if (view !== "figure") query.set("view", view);
  if (why) query.set("why", why.property);
  const text = String(query).replaceAll("%2F", "/");
  return location.pathname + (text ? `?${text}` : "") + (hash.length > 1 ? hash : "");
}

/** Chromium drops the state of a history entry whose address changes while a reload is under way. */
function keepStateOverReload() {
  const key = "consensus-playground.state";
  try {
    const storage = sessionStorage;
    const [{ type }] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
    if (type === "reload" && !history.state) history.replaceState(JSON.parse(storage[key] ?? null), "");
    delete storage[key];
    addEventListener("pagehide", () => (storage[key] = JSON.stringify(history.state)));
  } catch {
    // A sandbox has no storage.
  }
}

/**
 * Opens the present address, and keeps address and run in step from then on.
 * @param {App} app
 * @param {import("./overlays.js").Overlays} overlays
 * @param {(error: import("../../core/types.js").CoreError) => void} onError
 * @param {boolean} hasShownGallery whether the gallery that the present address asks for has been opened
 */
export function followAddress(app, overlays, onError, hasShownGallery) {
  const { run, playback, panels } = app;
  /** The address that was last opened or written. */
  let known = "";
  /** The number of addresses that are being opened. */
  let navigations = 0;
  let timer = 0;
  /**
   * True if the current history entry names the original of a reduced run. That entry is kept when the user leaves the
   * Why view (the analysis of a violation).
   */
  let isOriginal = false;
  let showsPreview = false;

  const writeSoon = () => {
    timer ||= window.setTimeout(write, playback.playing ? FOLLOWS_PLAYING_MS : FOLLOWS_MS);
  };
  const write = (isNew = false) => {
    clearTimeout(timer);
    // The former run must not replace an address whose replay takes a while.
    timer = navigations ? window.setTimeout(write, FOLLOWS_MS) : 0;
    // The last action has no link yet; `saved` follows when it has.
    if (timer || !run.frame || run.isDirty || showsPreview) return;
    const named = panels.why?.original ?? { ...run, work: app.savedRuns.name };
    /** @type {State} */
    const state = { work: named.isModified ? named.work : "", plays: playback.playing, from: opener };
    try {
      (app.views ?? history)[isNew || (isOriginal && !panels.why) ? "pushState" : "replaceState"](
        state,
        "",
        addressOf(app, named, writeSoon),
      );
      isOriginal = !isNew && named === panels.why?.original;
      known = location.href;
    } catch {
      // A page from a file or in a sandbox has no address of its own, and one that changes too often must wait.
    }
  };
  const showGallery = () => overlays.open((all) => all.gallery(app, null, onError));
  app.on("gallery", showGallery);
  app.on("address", () => (known = location.href));
  // Records the current step in the history entry of the run that is being closed.
  app.on("closing", () => navigations || write());
  app.on("open", ({ isSame, replaces, isPreview = false }) => {
    const isOther = !isSame && !panels.why?.isSwitching;
    if (isOther) showsPreview = isPreview;
    // An address that was navigated to is right already.
    if (!navigations) write(isOther && !replaces);
  });
  // A reload must find this tab's saved run, even right after it was given a name different from another tab's.
  app.on("saved", () => app.savedRuns.name && app.savedRuns.name !== history.state?.work && write());
  app.on(["change", "play", "saved"], writeSoon);
  /**
   * The user's actions, indexed by their position on the undo stack, for a reload that cannot save them as a link.
   * @type {import("./repeat-actions.js").UnsavedAction[]}
   */
  const actions = [];
  app.on("act", ({ index: from }) => {
    const { last, count } = app.undo;
    const { index: to, nowMs } = run.frame.cursor;
    if (last?.index === to) actions[count - 1] = { action: last.action, from, to, nowMs };
  });
  app.on("undo", () => actions.splice(app.undo.count));
  app.on("open", () => actions.splice(0));
  // The user may be about to copy the address.
  addEventListener("blur", () => {
    if (navigations || !run.frame) return;
    app.guard(() => app.savedRuns.save());
    write();
  });
  app.on("reloading", () => {
    app.savedRuns.save();
    write();
    // If the run is still unsaved, the code that makes links is no longer on the server, so the actions are stored
    // instead.
    if (run.isDirty) history.replaceState({ unsaved: { actions: actions.flat(), index: run.frame.cursor.index } }, "");
  });

  const navigate = async () => {
    if (location.href === known) return;
    clearTimeout(timer);
    timer = 0;
    known = location.href;
    isOriginal = false;
    navigations++;
    if (!isPlainAddress()) await repairAddress();
    known = location.href;
    await openFromAddress(app, overlays).catch((error) => (isCoreError(error) ? onError(error) : app.fail(error)));
    const { unsaved, group } = history.state ?? {};
    if (unsaved || group)
      await overlays
        .load()
        .then((all) => all.resumeEntry(app, unsaved))
        .catch(app.fail);
    navigations--;
    if (asksForGallery() && !hasShownGallery) showGallery();
    hasShownGallery = false;
    const property = new URLSearchParams(location.search).get("why");
    if (property !== null) overlays.open(() => app.emit("why", { property }));
    // A link to a programming task opens with the protocol's source code shown.
    const showTask = () => taskMarks(run.playground.program() ?? "").isTask && app.panels.show("protocol");
    if (run.frame?.figure.hasSource && !run.scenarioId) fetchMore().then(showTask, () => {});
  };
  // A link that is pasted into the address bar fires both.
  for (const type of ["popstate", "hashchange"])
    addEventListener(type, (event) => app.views?.takes(event) || navigate());
  keepStateOverReload();
  const opener = openerName();
  return navigate();
}
