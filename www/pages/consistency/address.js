// The figure's addresses: the script is the fragment, which the core reads and writes.

import { addressOf } from "../../features/bands/page.js";
import { rememberFigure } from "../../lib/left-figure.js";
import { pageSettings } from "../../lib/query.js";
import { pageAddress } from "../../lib/root.js";

/** @typedef {import("../../features/bands/page.js").BandsPage} BandsPage */

/** The minimum interval between URL updates. Browsers limit their rate, and a drag edits the script at every frame. */
const SETTLES_MS = 250;

/** The link to the script as it is now. @param {BandsPage} page */
export const ownAddress = (page) => pageAddress() + addressOf(page.figure.script, pageSettings());

/** Keeps the script in the address bar. @param {BandsPage} page */
export function followEdits(page) {
  let timer = 0;
  const write = () => {
    const { isFirst, script } = page.figure;
    timer = 0;
    history.replaceState(null, "", location.pathname + addressOf(isFirst ? "" : script, pageSettings()));
  };
  page.on("edit", () => (timer ||= window.setTimeout(write, SETTLES_MS)));
  // A click may leave the page, so a pending URL update is written now. Back then returns to the edited script.
  const beforeLeaving = () => {
    window.clearTimeout(timer);
    if (timer) write();
    rememberFigure(page.kind);
  };
  document.addEventListener("click", beforeLeaving, { capture: true });
  window.addEventListener("hashchange", () => (window.clearTimeout(timer), (timer = 0)));
}
