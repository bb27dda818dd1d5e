// The buttons beside the run's name that open the source of a user-defined protocol.

import { h, icon } from "../../lib/dom.js";

/** @typedef {import("../../run/app.js").App} App */

/** @param {App} app */
export function createSourceButtons(app) {
  document
    .querySelector("#name .chooser")
    ?.after(sourceButton(app, "protocol", "command", "protocol.edit"), sourceButton(app, "code", "steps", "code.open"));
}

/** @param {App} app @param {string} panel @param {string} iconName @param {import("../../locale/keys.js").Key} key */
function sourceButton(app, panel, iconName, key) {
  const words = h("span", { class: "wide-only" });
  const button = h(
    "button",
    {
      type: "button",
      class: "plain with-icon to-text",
      hidden: true,
      onclick: () => app.panels.show(panel, { focus: true }),
    },
    icon(iconName, 14),
    words,
  );
  const show = () => {
    words.textContent = button.title = app.t(key);
    button.setAttribute("aria-label", button.title);
    button.hidden = !app.run.frame?.figure.hasSource || app.panels.current === panel;
  };
  app.on(["open", "language", "panel"], show);
  show();
  return button;
}
