// The way to the text of the protocol that is shown, beside the run's name; there is none where it is built in.

import { h, icon } from "../../lib/dom.js";
import { fetchMore, isMoreThere } from "../../core/engine.js";

/** @typedef {import("../../run/app.js").App} App */

/**
 * True if the protocol that is shown is a text.
 * @param {App} app
 */
export function hasText(app) {
  return isMoreThere() && app.playground?.program() !== undefined;
}

/** @param {App} app */
export function showWay(app) {
  const words = h("span", { class: "wide-only" });
  const button = h(
    "button",
    { type: "button", class: "plain with-icon to-text", hidden: true, onclick: () => app.showTab("protocol") },
    icon("command", 14),
    words,
  );
  document.querySelector("#name .chooser")?.after(button);
  const show = () => {
    words.textContent = button.title = app.t("protocol.edit");
    button.setAttribute("aria-label", button.title);
    button.hidden = !hasText(app) || app.tab === "protocol";
  };
  for (const event of ["open", "language", "tab"]) app.on(event, show);
  fetchMore().then(show, () => {});
}
