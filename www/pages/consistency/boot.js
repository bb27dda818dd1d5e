// Boot and wiring of the two pages of the bands figure: consistency.html and compare.html.

import { fetchPart, start } from "../../core/engine.js";
import { reasonWords, withRetry } from "../../core/errors.js";
import { addPlaybackKeys, createBands } from "../../features/bands/bands.js";
import { sentence } from "../../features/bands/page.js";
import { applyLanguage, attachTranslator, fetchWords } from "../../i18n/i18n.js";
import { isSupported, supplyMissing } from "../../lib/browser.js";
import { h } from "../../lib/dom.js";
import { repairAddress } from "../../core/address.js";
import { pageSettings } from "../../lib/query.js";
import { applyTheme } from "../../lib/theme.js";
import { createErrorDialog } from "../../ui/error-dialog.js";
import { createToasts } from "../../ui/toast.js";
import { followEdits } from "./address.js";
import { createHeader } from "./header.js";

/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {import("../../features/bands/page.js").BandsPage} page @param {import("./header.js").OwnParts} ownParts */
export async function boot(page, ownParts) {
  applyTheme(page.theme);
  if (!isSupported()) return;
  supplyMissing(document);
  createToasts(part("toasts"), page);
  const openFirst = () => {
    history.replaceState(null, "", location.pathname + pageSettings());
    return page.open("");
  };
  /** @type {(title: string, ...content: HTMLElement[]) => import("../../ui/error-dialog.js").Notice} */
  const notice = (title, ...content) => ({ title, content, choices: [[page.texts.openFirst, openFirst]] });
  const showError = createErrorDialog(part("error"), page, {
    refusal: (error) => notice(page.texts.cannotOpen, h("p", null, sentence(reasonWords(page, error)))),
    panic: (message) => notice(page.t("error.panic"), h("p", null, page.t("bands.panicWhat")), message),
  });
  const isComparison = page.kind === "compare";
  // English is the fallback if the translations cannot be fetched.
  const words = Promise.all([fetchWords(page.language), isComparison && attachTranslator(page, page)])
    .catch(() => {})
    .then(() => applyLanguage(page.language));
  try {
    await Promise.all([start(), fetchPart(page.part)]).finally(() => words);
  } catch (error) {
    return showError(error);
  }
  createHeader(part("header"), page, ownParts);
  followEdits(page);
  createBands(part(page.kind), page);
  addPlaybackKeys(document, page);
  page.on("open", () => document.body.classList.add("ready"));
  /** @returns {Promise<void>} */
  const openAddress = () =>
    repairAddress()
      .then(() => page.open((isComparison ? location.search : "") + location.hash))
      .catch((error) => showError(withRetry(error, openAddress)));
  window.addEventListener("hashchange", openAddress);
  await openAddress();
}
