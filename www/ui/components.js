// The small templates that panels, menus and forms are made of.

import { icon as createIcon } from "../lib/dom.js";
import { guard, html, live, noChange } from "./html.js";
import "./more-icons.js";

/** @typedef {import("./html.js").Content} Content */
/** @typedef {{value: string | number, words: string}} Choice */

/**
 * An icon for use in a template. Its element is kept between renders, because replacing it under the pointer would lose
 * a click.
 * @type {(name: string, size?: number) => Content}
 */
export const icon = (name, size) => guard([name, size], () => createIcon(name, size));

/** @param {string} text @param {string | false} [hint] */
export const heading = (text, hint) =>
  html`<h2 class="panel-heading">${text}${hint && html`<small>${hint}</small>`}</h2>`;

/** A paragraph of secondary text. @param {Content} content */
export const quiet = (content) => html`<p class="quiet">${content}</p>`;

/** A row of buttons. @param {...Content} content */
export const buttons = (...content) => html`<div class="buttons">${content}</div>`;

/**
 * @typedef {object} ButtonOptions
 * @property {string} [look] its classes
 * @property {string} [name] its `data-do`, for styles and tests
 * @property {string | false} [label] its accessible name, if the content is not
 * @property {string} [title]
 * @property {boolean} [pressed] makes it a toggle button
 * @property {boolean} [disabled] it stays focusable, so that the focus is not lost
 * @property {string | null} [reason] why it is disabled
 */

/** @param {Content} content @param {(event: MouseEvent) => unknown} onclick @param {ButtonOptions} [options] */
export function button(content, onclick, { look = "edge", name, label, title, pressed, disabled, reason } = {}) {
  const isDisabled = Boolean(disabled || reason);
  return html`
    <button type="button" class=${look} data-do=${name} aria-label=${label} title=${reason ?? title}
      aria-pressed=${pressed?.toString()} aria-disabled=${isDisabled} aria-description=${reason}
      @click=${!isDisabled && onclick}>${content}</button>`;
}

/** A button that lets the user choose a file. @param {Content} words @param {(file: File) => unknown} open @param {ButtonOptions} [options] */
export function fileButton(words, open, options) {
  const choose = (/** @type {Event} */ { currentTarget }) =>
    /** @type {HTMLElement} */ (/** @type {Element} */ (currentTarget).nextElementSibling).click();
  const onchange = withValue((_, input) => {
    const file = input.files?.[0];
    input.value = "";
    if (file) open(file);
  });
  return html`${button(words, choose, options)}<input type="file" hidden aria-hidden="true" tabindex="-1" @change=${onchange}>`;
}

/** A button that looks like a link. @param {Content} content @param {() => unknown} onclick @param {string} [label] */
export const link = (content, onclick, label) => button(content, onclick, { look: "link", label });

/** @param {Content} summary @param {Content} content @param {{look?: string, open?: boolean}} [options] */
export const details = (summary, content, { look, open } = {}) =>
  html`<details class=${look} ?open=${open}><summary>${summary}</summary>${content}</details>`;

/** The options of a `<select>`. @param {Choice[]} choices @param {string | number} selected */
export const options = (choices, selected) =>
  choices.map(
    ({ value, words }) => html`<option value=${value} .selected=${live(value === selected)}>${words}</option>`,
  );

/**
 * Turns values into options for a `<select>` whose labels are the values themselves.
 * @param {string[]} values
 */
export const verbatim = (values) => values.map((value) => ({ value, words: value }));

/** The values of a protocol's setting, with spaces for the hyphens between words. @param {string[]} values @returns {Choice[]} */
export const settingChoices = (values) =>
  values.map((value) => ({ value, words: value.replace(/([a-z])-(?=[a-z])/g, "$1 ") }));

/** @param {Content[]} items @param {Content} separator */
export const joined = (items, separator) => items.map((item, index) => [index > 0 ? separator : "", item]);

/** A listener that passes on the value of a field. @param {(value: string, field: HTMLInputElement) => unknown} use */
export const withValue = (use) => (/** @type {Event} */ event) => {
  const field = /** @type {HTMLInputElement} */ (event.target);
  use(field.value, field);
};

/** A listener for a form that is sent to no server. @param {(form: HTMLFormElement) => unknown} submit */
export const onSubmit = (submit) => (/** @type {Event} */ event) => {
  event.preventDefault();
  submit(/** @type {HTMLFormElement} */ (event.target));
};

export { stopShortcuts } from "../lib/dom.js";

/** The id of the field whose text has been edited and not yet committed. */
let editing = "";
for (const type of ["input", "change", "focusout"]) {
  const track = (/** @type {Event} */ { target }) => {
    editing = type === "input" && target instanceof Element ? target.id : "";
  };
  document.addEventListener(type, track, { capture: true });
}

/** For `.value`: the field shows this value, except while the user is typing in it. @param {string} id @param {string | number} value */
export const unlessTyping = (id, value) => (id === editing ? noChange : live(String(value)));
