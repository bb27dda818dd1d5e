// The figure's addresses: the script is the fragment, which the core reads and writes.

import { pageSettings } from "../../lib/query.js";
import { pageAddress } from "../../lib/root.js";

/** @typedef {import("./page.js").FigurePage} FigurePage */

/** Browsers limit how often a page may change its address, and a drag edits at every frame. */
const SETTLES_MS = 250;
/** A frame of this height needs no scrolling. */
const FRAME_HEIGHT = 740;

/** The link to the script as it is now. @param {FigurePage} page */
export const ownAddress = (page) => `${pageAddress()}${pageSettings()}#${page.figure.script}`;

/** The markup that embeds it; null where nobody else can open this page. @param {FigurePage} page */
export function frameMarkup(page) {
  if (pageAddress() === "") return null;
  const query = new URLSearchParams(pageSettings());
  query.set("embed", "1");
  const frame = document.createElement("iframe");
  for (const [name, value] of Object.entries({
    src: `${pageAddress()}?${query}#${page.figure.script}`,
    title: page.t("bands.name"),
    width: "100%",
    height: String(FRAME_HEIGHT),
    loading: "lazy",
    sandbox: "allow-scripts allow-popups allow-popups-to-escape-sandbox",
  }))
    frame.setAttribute(name, value);
  return frame.outerHTML;
}

/** Keeps the script in the address bar. @param {FigurePage} page */
export function followEdits(page) {
  let timer = 0;
  const write = () => {
    const { isFirst, script } = page.figure;
    timer = 0;
    history.replaceState(null, "", `${location.pathname}${location.search}${isFirst ? "" : `#${script}`}`);
  };
  page.on("edit", () => (timer ||= window.setTimeout(write, SETTLES_MS)));
  // A link that is followed at once must find the script on the way back.
  document.addEventListener("click", () => timer && (window.clearTimeout(timer), write()), { capture: true });
  window.addEventListener("hashchange", () => (window.clearTimeout(timer), (timer = 0)));
}
