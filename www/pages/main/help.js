// The help: every key and gesture, in a panel below its button.

import { html, nodesOf } from "../../ui/html.js";
import { note, openPanel, popTitle, standBelow } from "../../ui/popover.js";
import { licences } from "./licences.js";

/** @import { Key } from "../../locale/keys.js" */

/**
 * The rows of the help, in order: the keyboard keys, and the catalogue key of their description.
 * @type {[string, Key][]}
 */
const KEYS = [
  ["Space", "help.play"],
  ["← →", "help.step"],
  ["e", "help.event"],
  ["PageUp PageDown", "help.notes"],
  ["Home End", "help.ends"],
  ["↑ ↓ 1–9", "help.select"],
  ["Enter", "help.menu"],
  ["c", "help.crash"],
  ["p", "help.pause"],
  ["d", "help.deliver"],
  ["x", "help.drop"],
  ["u", "help.duplicate"],
  ["l", "help.delay"],
  ["t", "help.fire"],
  ["r", "help.request"],
  ["b", "help.branch"],
  ["i", "code.open"],
  ["v", "help.view"],
  ["f", "view.presentation"],
  ["Ctrl z", "help.undo"],
  ["s", "help.share"],
  ["n PageUp", "help.lesson"],
  ["?", "help.help"],
];

/**
 * @param {import("../../run/app.js").App} app
 * @param {HTMLElement} button
 */
export function openHelp(app, button) {
  const rows = KEYS.map(
    ([keys, words]) =>
      html`<tr><th scope="row">${keys.split(" ").map((key) => html`<kbd>${key}</kbd>`)}</th><td>${app.t(words)}</td></tr>`,
  );
  const view = html`
    ${popTitle(app.t("help.title"))}
    <ul class="help-list">${[1, 2, 3, 4].map((number) => html`<li>${app.t(`help.pointer${number}`)}</li>`)}</ul>
    <table class="keys"><tbody>${rows}</tbody></table>
    ${note(app.t("help.debug"))}
    ${licences(app)}`;
  const panel = openPanel(button.getBoundingClientRect(), { title: app.t("help.title"), className: "pop-help" }, [
    nodesOf(view),
  ]);
  standBelow(panel, button);
  panel.tabIndex = -1;
  panel.focus({ preventScroll: true });
}
