// What the panels that show searches share: their catalogue, budgets in words, and buttons that copy a result.

import { addWords, lookUp } from "../i18n/i18n.js";
import { copyText } from "../lib/save.js";
import english from "../locale/en.explore.js";
import { button } from "./components.js";
import { html } from "./html.js";

addWords(english, () => import("../locale/zh.explore.js"));

/** @typedef {import("../run/app.js").App} App */

/**
 * A read-only field with a button that copies its text.
 * @param {App} app
 * @param {import("./html.js").Template} field an `<input>` or a `<textarea>`
 * @param {string} words on the button
 * @param {import("./components.js").ButtonOptions} options
 */
export function copyField(app, field, words, options) {
  const copy = async (/** @type {Event} */ { currentTarget }) => {
    const input = /** @type {HTMLInputElement} */ (/** @type {Element} */ (currentTarget).previousElementSibling);
    const isCopied = await copyText(input.value, input);
    app.toast(app.t(isCopied ? "explore.copied" : "explore.notCopied"), isCopied ? undefined : "bad");
  };
  return html`<div class="copy-field">${field}${button(words, copy, options)}</div>`;
}

/**
 * A budget in the page's words.
 * @param {App} app
 * @param {[string, number][]} budget
 */
export function budgetWords(app, budget) {
  const parts = budget.filter(([, number]) => number > 0);
  if (parts.length === 0) return app.t("explore.noSurprise");
  const counted = parts.map(
    ([kind, count]) => lookUp(app.language, `explore.count.${kind}`, { count }) ?? `${count} ${kind}`,
  );
  return counted.join(app.t("page.and"));
}

/** The name of a kind of event; the core may know kinds that the page does not. @param {App} app @param {string} kind */
export function kindWords(app, kind) {
  return lookUp(app.language, `explore.kind.${kind}`) ?? kind;
}
