// The buttons beside the run's name that open the source of a user-defined protocol, or a run's SQL.

import { h, icon } from "../../lib/dom.js";
import { isNarrow } from "../../lib/narrow.js";

/** @typedef {import("../../run/app.js").App} App */

/** @param {App} app */
export function createSourceButtons(app) {
  document
    .querySelector("#name .chooser")
    ?.after(sourceButton(app, "protocol", "protocol.edit"), sourceButton(app, "script", "sql.edit"));
  // A narrated run has notes and opens at its first step. Any other SQL run is the user's own, so its script is shown
  // beside it.
  const showSql = () => {
    const { frame, playground, about } = app.run;
    if (!frame?.figure.hasSessions || isNarrow() || app.panels.current) return;
    if (about.openAt > 0 || playground.notes().length === 0) app.panels.show("script");
  };
  app.on("open", ({ isSame, replaces }) => isSame || replaces || showSql());
  // Only the editor can tell whether a draft runs.
  const showDraft = () =>
    app.savedRuns.drafts.protocol && app.run.frame.figure.hasSessions && app.panels.show("script");
  app.on("restored", showDraft);
  showSql();
  showDraft();
}

/** @param {App} app @param {string} panel @param {import("../../locale/keys.js").Key} key */
function sourceButton(app, panel, key) {
  const [words, short] = [h("span", { class: "wide-only" }), h("span", { class: "narrow-only" })];
  const button = h(
    "button",
    {
      type: "button",
      class: "plain with-icon to-text",
      hidden: true,
      onclick: () => app.panels.show(panel, { focus: true }),
    },
    icon("command", 14),
    words,
    panel === "script" && short,
  );
  const show = () => {
    words.textContent = button.title = app.t(key);
    short.textContent = app.t("sql.editShort");
    button.setAttribute("aria-label", button.title);
    button.hidden =
      !app.run.frame?.figure[panel === "script" ? "hasSessions" : "hasSource"] || app.panels.current === panel;
  };
  app.on(["open", "language", "panel"], show);
  show();
  return button;
}
