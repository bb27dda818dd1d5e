// Boot and wiring: loads the core, makes the parts of the page, opens what the address asks for.

import { fetchMore, start } from "./core/engine.js";
import { thumbnailTable, topicList } from "./core/json-files.js";
import { engine } from "./core/playground.js";
import { termTable } from "./core/search-terms.js";
import { applyLanguage, attachTranslator, fetchWords } from "./i18n/i18n.js";
import { isSupported, supplyMissing } from "./lib/browser.js";
import { takeDrops } from "./lib/drop.js";
import { openerName } from "./lib/opener.js";
import { applyTheme, watchSystemTheme } from "./lib/theme.js";
import { addStyles } from "./lib/workers.js";
import { createCaption } from "./pages/main/caption.js";
import { watchEndings } from "./pages/main/ending-watch.js";
import { errorNotices } from "./pages/main/error-notices.js";
import { createHeader } from "./pages/main/header.js";
import { createKeys } from "./pages/main/keys.js";
import { createRunName } from "./pages/main/run-name.js";
import { prepareSide } from "./pages/main/side.js";
import { watchSites } from "./pages/main/sites-watch.js";
import { takeOverFromPoster } from "./pages/main/takeover.js";
import { createTimeControls } from "./pages/main/time-controls.js";
import { createTransport } from "./pages/main/transport.js";
import { asksForGallery, fetchForAddress, followAddress } from "./pages/main/url.js";
import { watchViolations } from "./pages/main/violation-watch.js";
import { App } from "./run/app.js";
import { yieldToBrowser } from "./run/page.js";
import { StageControls } from "./stage/input/controls.js";
import { Stage } from "./stage/stage.js";
import { createErrorDialog } from "./ui/error-dialog.js";
import { OverlayLoader } from "./ui/overlay-loader.js";
import { createRunScrubber } from "./ui/run-scrubber.js";
import { createToasts } from "./ui/toast.js";

/** The events at which the overlays are fetched, so that they are there when the user asks for one. */
const FIRST_SIGNS = ["pointermove", "pointerdown", "keydown", "focusin"];

/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {App} */
const app = new App(
  engine,
  async (missing) => (await overlays.load()).requestModule(app, missing),
  async (text) => (await overlays.load()).openSql(app, text),
);
const overlays = new OverlayLoader(
  app,
  () => import("./pages/main/overlays.js"),
  ({ prepare }) => prepare(app),
);
applyTheme(app.theme);
let noteOpened = () => {};
/** Resolves when the address has been opened or refused. @type {Promise<void>} */
const opened = new Promise((resolve) => (noteOpened = resolve));
const booted = boot();
// A file can be dropped anywhere and at any time.
takeDrops(app, (dropped, { dataTransfer }) => {
  const entry = dataTransfer?.items[0]?.webkitGetAsEntry?.();
  const file = entry?.isDirectory ? /** @type {FileSystemDirectoryEntry} */ (entry) : dropped;
  booted
    .then(() => overlays.load())
    .then(() => app.emit("file", file))
    .catch((error) => app.reportNotFetched(error));
});

async function boot() {
  // The poster stays, and refresh.js names the cause.
  if (!isSupported()) return;
  supplyMissing(document);
  createToasts(part("toasts"), app);
  const showError = createErrorDialog(part("error"), app, errorNotices(app));
  // English is the fallback if the translations cannot be fetched.
  const words = Promise.all([fetchWords(app.language).catch(() => {}), attachTranslator(app, app)]).then(() =>
    applyLanguage(app.language),
  );
  const core = start();
  // Its failure is reported below.
  core.catch(() => {});
  // The gallery loads first, so that the run behind it does not compete for bandwidth.
  const hasShownGallery = asksForGallery() && (await showGallery(showError));
  fetchForAddress(app);
  try {
    // Waiting for the translations lets a failure of the core be reported in the user's language.
    await core.finally(() => words);
  } catch (error) {
    showError(error);
    return;
  }
  // A debugging handle, for the console and for tests; nothing of the page depends on it.
  Object.assign(globalThis, { consensusPlayground: app });

  await yieldToBrowser();
  const { more } = createHeader(part("header"), app, overlays, showError);
  const controls = new StageControls(new Stage(part("stage"), app, app.run), app, overlays);
  createRunName(part("name"), app, overlays, controls, showError);
  const scrubber = createRunScrubber(app);
  createCaption(part("sentence"), app, async () =>
    (await import("./pages/main/caption-details.js")).loadDetails(part("log"), scrubber, app),
  );
  createTransport(part("bar"), app, overlays, createTimeControls(part("time"), app, overlays, scrubber.input));
  prepareSide(part("side"), app, overlays);
  watchViolations(part("card"), app, overlays);
  watchEndings(part("card"), app);
  watchSites(part("stage"), app);
  createKeys(app, controls, overlays, more);
  takeOverFromPoster(app, opened);
  document.addEventListener("visibilitychange", () => document.hidden && app.savedRuns.save());
  loadOverlaysAhead();
  // The first run leaves a corner free for a hint; another run or a panel may need it.
  part("hint").hidden = Boolean(location.search + location.hash);
  for (const event of ["pointerdown", "keydown", "popstate", "drop"])
    addEventListener(event, () => (part("hint").hidden = true), true);

  app.on("open", () => document.body.classList.add("ready"));
  app.on("language", () => applyLanguage(app.language));
  watchSystemTheme(() => app.emit("theme"));
  // The skip link only moves the focus: following it would change the URL's fragment.
  document.querySelector(".skip")?.addEventListener("click", (event) => {
    event.preventDefault();
    part("bar").focus();
  });
  await yieldToBrowser();
  void followAddress(app, overlays, showError, hasShownGallery).then(noteOpened);
  // The overlays have the way back. A failure is reported when an overlay is asked for.
  if (openerName()) opened.then(() => overlays.load()).catch(() => {});
}

/** @param {(error: unknown) => void} showError @returns {Promise<boolean>} false if the gallery could not be fetched */
async function showGallery(showError) {
  try {
    const [{ default: open }] = await Promise.all([
      import("./pages/main/first-gallery.js"),
      addStyles("pages/main/overlays.css"),
      termTable(),
      thumbnailTable(),
      topicList(),
    ]);
    await open(app, showError, opened);
    return true;
  } catch {
    return false;
  }
}

/** Fetches the overlays before they are asked for, but not while the first picture needs the network. */
function loadOverlaysAhead() {
  const firstSign = new Promise((resolve) => {
    for (const sign of FIRST_SIGNS) document.addEventListener(sign, resolve, { capture: true, once: true });
  });
  const isWanted = new Promise((resolve) => {
    void firstSign.then(resolve);
    // The overlays provide the buttons for a protocol's source, for a table, and for a failing run, which a link may
    // hold.
    app.on("open", () => {
      const { hasSource, hasSessions, hasTable } = app.run.frame.figure;
      if (hasSource || hasSessions || hasTable || location.hash) resolve(null);
    });
  });
  const off = app.on("layout", () => {
    off();
    // A failure is reported when an overlay is asked for.
    isWanted.then(() => overlays.load()).catch(() => {});
    // Most menus and panels need this part, but watching does not.
    firstSign.then(fetchMore).catch(() => {});
  });
}
