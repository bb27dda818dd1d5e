// Boot and wiring of the figure "Strong, weak, eventual", as consistency.html loads it.

import { fetchPart, start } from "../../core/engine.js";
import { reasonWords } from "../../core/errors.js";
import { addWords, applyLanguage, fetchWords } from "../../i18n/i18n.js";
import { fill, h } from "../../lib/dom.js";
import { decodeHash } from "../../lib/query.js";
import { applyTheme } from "../../lib/theme.js";
import english from "../../locale/en.consistency.js";
import { createErrorDialog } from "../../ui/error-dialog.js";
import { popoverIsOpen } from "../../ui/popover.js";
import { createToasts } from "../../ui/toast.js";
import { followEdits } from "./address.js";
import { createBar } from "./bar.js";
import { createFigure } from "./figure.js";
import { createHeader } from "./header.js";
import { FigurePage, sentence } from "./page.js";
import { headline } from "./words.js";

const HEADLINE_PX_MIN = 14;

/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

addWords(english, () => import("../../locale/zh.consistency.js"));
const page = new FigurePage();
applyTheme(page.theme);
document.body.classList.toggle("embedded", page.isEmbedded);
boot();

async function boot() {
  createToasts(part("toasts"), page);
  const openFirst = () => {
    history.replaceState(null, "", location.pathname + location.search);
    return page.open("");
  };
  /** @type {(title: string, ...content: HTMLElement[]) => import("../../ui/error-dialog.js").Notice} */
  const notice = (title, ...content) => ({ title, content, choices: [[page.t("bands.openFirst"), openFirst]] });
  const showError = createErrorDialog(part("error"), page, {
    refusal: (error) => notice(page.t("bands.cannotOpen"), h("p", null, sentence(reasonWords(page, error)))),
    panic: (message) => notice(page.t("error.panic"), h("p", null, page.t("bands.panicWhat")), message),
  });
  // English stands in if they cannot be fetched.
  const words = fetchWords(page.language)
    .catch(() => {})
    .then(() => applyLanguage(page.language));
  try {
    await Promise.all([start(), fetchPart("bands")]).finally(() => words);
  } catch (error) {
    return showError(error);
  }
  if (!page.isEmbedded) {
    createHeader(part("header"), page);
    followEdits(page);
  }
  createHeadline(part("headline"), part("invitation"));
  createFigure(part("bands"), page);
  createBar(part("bar"), page);
  document.addEventListener("keydown", onKey);
  page.on("open", () => document.body.classList.add("ready"));
  const openAddress = () => page.open(decodeHash()).catch(showError);
  window.addEventListener("hashchange", openAddress);
  await openAddress();
}

/** The headline shrinks to its box: a box that grew would move the figure under a drag. @param {HTMLElement} host @param {HTMLElement} invitation */
function createHeadline(host, invitation) {
  const fit = () => {
    host.style.fontSize = "";
    let size = parseFloat(getComputedStyle(host).fontSize);
    while (host.scrollHeight > host.clientHeight && size > HEADLINE_PX_MIN) host.style.fontSize = `${--size}px`;
  };
  page.on("change", () => {
    const text = headline(page);
    if (text === host.textContent) return;
    fill(invitation, page.t("bands.invitation"), h("span", { class: "roomy" }, page.t("bands.invitationMore")));
    host.textContent = text;
    fit();
  });
  new ResizeObserver(fit).observe(host);
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  const { key, target } = event;
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || popoverIsOpen() || page.isEmpty)
    return;
  const isOn = (/** @type {string} */ selector) => target instanceof Element && target.matches(selector);
  if (key === " " && !isOn("button")) page.playback.toggle();
  else if (key === "ArrowLeft" && !isOn("input")) page.playback.step(-1);
  else if (key === "ArrowRight" && !isOn("input")) page.playback.step(1);
  else return;
  event.preventDefault();
}
