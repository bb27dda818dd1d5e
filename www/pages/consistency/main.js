// Boot and wiring of the figure "Strong, weak, eventual", as consistency.html loads it.

import { fetchPart, start } from "../../core/engine.js";
import { reasonWords } from "../../core/errors.js";
import { createBands, onPlaybackKey } from "../../features/bands/bands.js";
import { FigurePage, sentence } from "../../features/bands/page.js";
import { applyLanguage, fetchWords } from "../../i18n/i18n.js";
import { h } from "../../lib/dom.js";
import { repairAddress } from "../../core/address.js";
import { applyTheme } from "../../lib/theme.js";
import { createErrorDialog } from "../../ui/error-dialog.js";
import { createToasts } from "../../ui/toast.js";
import { followEdits } from "./address.js";
import { createHeader } from "./header.js";

/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

const page = new FigurePage();
applyTheme(page.theme);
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
  createHeader(part("header"), page);
  followEdits(page);
  createBands(part("consistency"), page);
  document.addEventListener("keydown", (event) => onPlaybackKey(page, event));
  page.on("open", () => document.body.classList.add("ready"));
  const openAddress = () =>
    repairAddress()
      .then(() => page.open(location.hash))
      .catch(showError);
  window.addEventListener("hashchange", openAddress);
  await openAddress();
}
