// Boot and wiring of the comparison: loads the core, makes the parts of the page, opens what the
// address asks for.

import { h } from "../../lib/dom.js";
import { repairAddress } from "../../core/address.js";
import { applyLanguage, fetchWords, attachTranslator } from "../../i18n/i18n.js";
import { yieldToBrowser } from "../../run/page.js";
import { popoverIsOpen } from "../../ui/popover.js";
import { applyTheme, watchSystemTheme, prefersReducedMotion } from "../../lib/theme.js";
import { createErrorDialog } from "../../ui/error-dialog.js";
import { html, render } from "../../ui/html.js";
import { createToasts } from "../../ui/toast.js";
import { readAddress } from "./url.js";
import { createCap } from "./cap.js";
import { createCommon } from "./common.js";
import { Comparison } from "./comparison.js";
import { createHeader } from "./header.js";
import { createIntro } from "./intro.js";
import { engine, start } from "./load.js";
import { figuresSentence } from "./measures.js";
import { offered } from "./partners.js";
import { READY } from "./ready.js";
import { createSide } from "./side.js";
import { createTransport } from "./transport.js";

/** The interval at which figures are read out while the runs play. */
const SPOKEN_EVERY_MS = 8000;

/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

const page = new Comparison(engine);
applyTheme(page.theme);
boot();

async function boot() {
  createToasts(part("toasts"), page);
  const leaveAddress = () => {
    history.replaceState(null, "", location.pathname);
    return openDefault();
  };
  /** @type {(title: string, ...content: HTMLElement[]) => import("../../ui/error-dialog.js").Notice} */
  const notice = (title, ...content) => ({ title, content, choices: [[page.t("compare.openDefault"), leaveAddress]] });
  const showError = createErrorDialog(part("error"), page, {
    refusal: (_, message) => notice(page.t("compare.cannotOpen"), h("p", null, message)),
    panic: (message) => notice(page.t("error.panic"), h("p", null, page.t("compare.panicWhat")), message),
  });
  // English stands in if they cannot be fetched.
  const words = Promise.all([fetchWords(page.language).catch(() => {}), attachTranslator(page, page)]).then(() =>
    applyLanguage(page.language),
  );
  try {
    // Errors are told in the person's language, too.
    await start().finally(() => words);
  } catch (error) {
    showError(error);
    return;
  }
  // A debugging handle, for the console and for tests; nothing of the page depends on it.
  Object.assign(globalThis, { consensusComparison: page });
  await yieldToBrowser();
  createHeader(part("header"), page);
  createIntro(part("intro"), page, openReady);
  createTransport(part("bar"), part("faults"), page);
  createCommon(part("common"), page);
  createSide(part("left"), page, 0);
  createSide(part("right"), page, 1);
  createCap(part("cap"), page);
  createSpeech(part("spoken"));
  createKeys();
  page.on("open", () => document.body.classList.add("ready"));
  page.on("language", () => applyLanguage(page.language));
  watchSystemTheme(() => page.emit("theme"));
  // Links that the page itself makes do not come through here: it never writes a fragment.
  window.addEventListener("hashchange", () => {
    if (location.hash.length > 1) openAddress();
  });
  await yieldToBrowser();
  await openAddress();

  async function openAddress() {
    try {
      await repairAddress();
      const asked = readAddress(page);
      if (asked === null) return await openDefault();
      if ("readyId" in asked) {
        const ready = READY.find(({ id }) => id === asked.readyId);
        return ready ? await openReady(ready) : undefined;
      }
      await page.open(asked);
      // A link stands still at its moment: that is what it is about.
      if (page.playback.simMs === 0) playIfMoving();
    } catch (error) {
      showError(error);
    }
  }
}

/** @param {import("./ready.js").Ready} ready */
async function openReady(ready) {
  await page.openReady(ready);
  playIfMoving();
}

async function openDefault() {
  const [first] = offered();
  await openReady(first);
}

function playIfMoving() {
  if (!prefersReducedMotion()) page.playback.play();
}

/** @param {HTMLElement} host an element that is read out politely */
function createSpeech(host) {
  let spokenMs = 0;
  const speak = () => {
    const now = performance.now();
    if (page.playback.playing && now - spokenMs < SPOKEN_EVERY_MS) return;
    spokenMs = now;
    render(
      page.runs().map((run) => run.hasClients && html`<p>${figuresSentence(run)}</p>`),
      host,
    );
  };
  page.on("change", speak);
  page.on("language", () => {
    spokenMs = 0;
  });
}

function createKeys() {
  document.addEventListener("keydown", (event) => {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || popoverIsOpen()) return;
    const { target } = event;
    const ownsKeys = target instanceof HTMLElement && target.matches("textarea, select, input, button, a, summary");
    if (event.key === " " && !ownsKeys) {
      event.preventDefault();
      page.playback.toggle();
    }
    if (event.key === "Home" && !ownsKeys) {
      event.preventDefault();
      page.toStart();
    }
  });
}
