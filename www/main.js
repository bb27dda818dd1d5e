// Boot and wiring: loads the core, makes the parts of the page, opens what the address asks for.

import { createButtons, createEventLog } from "./stage/buttons.js";
import { addressState, followAddress } from "./run/url.js";
import { App } from "./run/app.js";
import { takeDrops } from "./lib/drop.js";
import { engine, fetchProtocol, start } from "./core/engine.js";
import { createHeader } from "./pages/main/header.js";
import { applyLanguage, fetchWords, teach } from "./i18n/i18n.js";
import { createKeys } from "./pages/main/keys.js";
import { createMeters } from "./pages/main/meters.js";
import { fetchAtFirstSign, openedIfThere } from "./ui/overlay-loader.js";
import { breath } from "./run/page.js";
import { createName } from "./pages/main/run-name.js";
import { watchPromises } from "./pages/main/violation-watch.js";
import { createSentence } from "./pages/main/caption.js";
import { keepSession, likelyProtocol, openFromAddress, restoreSession, savedSession } from "./run/saved-runs.js";
import { Stage } from "./stage/stage.js";
import { prepareSide } from "./pages/main/side.js";
import { applyTheme, watchSystemTheme } from "./lib/theme.js";
import { createStrip } from "./diagram/strip.js";
import { createToasts } from "./ui/toast.js";
import { createTransport } from "./pages/main/transport.js";
import { createTrouble } from "./pages/main/error-dialog.js";

/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

const app = new App(engine);
applyTheme(app.theme);
boot();

async function boot() {
  takeFiles();
  const toasts = createToasts(part("toasts"), app);
  app.toast = toasts.show;
  const trouble = createTrouble(part("trouble"), app);
  // English stands in if they cannot be fetched.
  const words = Promise.all([fetchWords(app.language).catch(() => {}), teach(app, app)]).then(() =>
    applyLanguage(app.language),
  );
  try {
    const likely = likelyProtocol();
    // All that is needed is fetched at once; what fails is told where it is used.
    if (likely && /^\w+$/.test(likely)) {
      fetchProtocol(likely).catch(() => {});
      // Its words come along, for whoever will say them.
      void teach(app, {}, likely);
    }
    // Errors are told in the person's language, too.
    await start().finally(() => words);
  } catch (error) {
    trouble.showPanic(error);
    return;
  }
  // A debugging handle, for the console and for tests; nothing of the page depends on it.
  Object.assign(globalThis, { consensusPlayground: app });
  app.onPanic = (error) => {
    console.error(error);
    app.loop.playing = false;
    app.emit("play");
    trouble.showPanic(error);
  };

  await breath();
  const { more } = createHeader(part("header"), app, trouble.showRefusal);
  createName(part("name"), app, trouble.showRefusal);
  const stage = new Stage(part("stage"), app);
  app.draw = (wallMs) => stage.draw(wallMs);
  createButtons(stage, app);
  createEventLog(part("log"), app);
  createSentence(part("sentence"), app);
  createMeters(part("name"), app);
  createTransport(part("bar"), app, stage);
  prepareSide(part("side"), app);
  watchPromises(part("card"), app);
  createKeys(app, stage, more);
  if (app.dropped) app.showTab("consistency");
  createStrip(part("time"), app);
  // Whoever is sent a run that was changed is told so.
  app.on("deed", () => openedIfThere()?.tellerOf(app));
  keepSession(app);
  fetchAtFirstSign(app);
  // The first run leaves a corner free for a hint; another run or a panel may need it.
  part("hint").hidden = Boolean(location.search + location.hash);
  for (const event of ["pointerdown", "keydown", "popstate"])
    addEventListener(event, () => (part("hint").hidden = true), true);

  app.on("open", () => {
    trouble.hide();
    document.body.classList.add("ready");
  });
  app.on("language", () => applyLanguage(app.language));
  watchSystemTheme(() => app.emit("theme"));
  // To go there is no other address.
  document.querySelector(".skip")?.addEventListener("click", (event) => {
    event.preventDefault();
    part("bar").focus();
  });
  await breath();
  void followAddress(app, async () => {
    offerSession();
    await openFromAddress(app, (error) => trouble.showRefusal(/** @type {any} */ (error))).catch(app.onPanic);
    // The link of a task is about its text.
    if (app.safeText.includes("\n#: task ")) app.showTab("protocol");
  });

  /** A link must not cost anybody the work they had. */
  function offerSession() {
    if (!location.hash.startsWith("#v") || !savedSession() || addressState().work) return;
    toasts.show(app.t("toast.ownWorkKept"), "info", {
      words: app.t("header.lastSession"),
      run: () => void restoreSession(app).catch(app.onPanic),
    });
  }
}

/** A recorded history can be dropped anywhere and at any time; whatever it is, the run stays. */
function takeFiles() {
  takeDrops((file, { dataTransfer }) => {
    const entry = dataTransfer?.items[0]?.webkitGetAsEntry?.();
    app.dropped = entry?.isDirectory ? /** @type {FileSystemDirectoryEntry} */ (entry) : file;
    app.showTab("consistency");
  });
}
