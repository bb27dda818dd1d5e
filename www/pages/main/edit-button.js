// The button beside the run's name that opens the source of a user-defined protocol.

import { h, icon } from "../../lib/dom.js";
import { fetchMore } from "../../core/engine.js";

/** @typedef {import("../../run/app.js").App} App */

/** @param {App} app */
export function createEditButton(app) {
  const words = h("span", { class: "wide-only" });
  const button = h(
    "button",
    {
      type: "button",
      class: "plain with-icon to-text",
      hidden: true,
      onclick: () => app.panels.show("protocol", { focus: true }),
    },
    icon("command", 14),
    words,
  );
  document.querySelector("#name .chooser")?.after(button);
  const show = () => {
    words.textContent = button.title = app.t("protocol.edit");
    button.setAttribute("aria-label", button.title);
    button.hidden = !app.run.hasSource || app.panels.current === "protocol";
  };
  app.on(["open", "language", "panel"], show);
  fetchMore().then(show, () => {});
}
