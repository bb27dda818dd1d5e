// Links to the manual. They open a new tab, so that the run and what was typed stay.

import { h } from "../lib/dom.js";
import { MANUAL } from "../lib/root.js";

/** @typedef {import("../run/page.js").Page} Page */
/**
 * The pages that are linked, as docs/ names them.
 * @typedef {"index" | "compare" | "consistency" | "consistency.zh" | "designs" | "embedding" | "histories" | "modules"
 *   | "page" | "programs" | "scenarios" | "sharing" | "sites" | "transactions" | "writing-protocols"} Topic
 */

/**
 * The URL of a page of the manual. Null in a single file or a package that was built without a site's address.
 * @param {Topic} topic
 */
export const manualAddress = (topic) => MANUAL && `${MANUAL}${topic}.html`;

/** A link to put after a message. @param {Page} page @param {Topic} topic */
export function manualLink(page, topic) {
  const href = manualAddress(topic);
  return href && h("a", { class: "manual", href, target: "_blank" }, page.t("manual.see"));
}

/** The page that helps with a run that cannot be opened. @param {import("../core/types.js").CoreError} error @returns {Topic} */
export function topicOf({ kind, code }) {
  if (kind === "module" || code === "no-module") return "modules";
  return kind === "text" || code === "no-such-scenario" ? "scenarios" : "sharing";
}
