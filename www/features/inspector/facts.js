// What the inspector is made of: tables of fields, and buttons that say why they are disabled.

import { button, joined } from "../../ui/components.js";
import { html } from "../../ui/html.js";

/** @typedef {import("../../run/run-page.js").RunPage} RunPage */
/** @typedef {import("../../core/types.js").Field} Field */

/** The core's separator between the items of a list. */
const SEPARATOR = " · ";

/**
 * A table of names and values. What the last action changed is marked, with its former value.
 * @param {RunPage} app
 * @param {Field[]} fields
 * @param {Field[] | null} before
 * @param {string} label
 */
export function factTable(app, fields, before, label) {
  const former = new Map(before?.map(({ name, value }) => [name, value]));
  const removed = before?.filter(({ name }) => !fields.some((field) => field.name === name)) ?? [];
  /** @param {string} name @param {unknown} value @param {boolean} isChanged */
  const row = (name, value, isChanged) =>
    html`<tr><th scope="row">${name}</th><td class=${isChanged && "changed"}>${value}</td></tr>`;
  const rows = fields.map(({ name, value }) =>
    before && former.get(name) !== value
      ? row(name, change(app, former.get(name), value), true)
      : row(name, value.split(SEPARATOR).map(unbroken).join(SEPARATOR), false),
  );
  return html`
    <table class="facts" aria-label=${label}>
      <tbody>${rows}${removed.map(({ name, value }) => row(name, struck(app, value), true))}</tbody>
    </table>`;
}

/** @param {RunPage} app @param {string} value */
const struck = (app, value) =>
  html`<s><span class="unseen">${app.t("inspector.was", { value: "" })} </span>${value}</s>`;

/** Keeps a short item on one line. @param {string} item */
const unbroken = (item) => (item.length < 16 ? item.replaceAll(" ", "\u00a0") : item);

/**
 * The former value struck out before the new one; in a list, only the items that differ.
 * @param {RunPage} app
 * @param {string | undefined} former
 * @param {string} value
 */
function change(app, former, value) {
  if (former === undefined) return html`<b>${value}</b>`;
  const replaced = (/** @type {string} */ from, /** @type {string} */ to) => html`${struck(app, from)}<b>${to}</b>`;
  const [old, items] = [former.split(SEPARATOR), value.split(SEPARATOR)];
  if (items.length < 2 || old.length !== items.length) return replaced(former, value);
  const changes = items.map((item, index) => {
    if (item === old[index]) return unbroken(item);
    // In an item such as "n2 3", show the name once and mark only the number as changed.
    const name = item.slice(0, item.lastIndexOf(" ") + 1);
    if (!old[index].startsWith(name)) return replaced(old[index], item);
    return [name.replace(" ", "\u00a0"), replaced(old[index].slice(name.length), item.slice(name.length))];
  });
  return joined(changes, SEPARATOR);
}

/**
 * A button for an action. If that is impossible, the button stays where it is, disabled, and says why.
 * @param {RunPage} app
 * @param {import("../../core/types.js").Action} action
 * @param {string} words
 * @param {string} [title]
 */
export const actionButton = (app, action, words, title) =>
  button(words, () => app.run.act(action), { name: action.type, title, reason: app.run.refusal(action) });

/** Buttons above a line that `showReason` fills. @param {string} label @param {...import("../../ui/html.js").Content} content */
export const buttonGroup = (label, ...content) =>
  html`<div class="buttons" role="group" aria-label=${label}>${content}<p class="reason"></p></div>`;

/** A listener that writes below a group why the button under the pointer or with the focus is disabled. @param {Event} event */
export function showReason({ target, currentTarget }) {
  const pointed = /** @type {Element} */ (target).closest("button");
  const line = pointed?.closest(".buttons")?.querySelector(".reason");
  for (const other of /** @type {Element} */ (currentTarget).querySelectorAll(".reason")) {
    const text = (other === line && pointed?.getAttribute("aria-description")) || "";
    if (other.textContent !== text) other.textContent = text;
  }
}
