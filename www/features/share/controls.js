// The fields and buttons of the share panel.

import { copyText } from "../../lib/save.js";
import { button, icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { baseName, reportNotMade, saveExport } from "./exports.js";

/** @import { App } from "../../run/app.js" */
/** @import { ButtonOptions } from "../../ui/components.js" */
/** @typedef {() => string | Promise<string>} MakeText */

export const SVG_TYPE = "image/svg+xml";

/** @param {string} svg */
export const dataAddress = (svg) => `data:${SVG_TYPE},${encodeURIComponent(svg)}`;

/** The ending of the name of a picture of the present step. @param {App} app @param {string} extension */
export const stepEnding = (app, extension) => `-step-${app.run.frame.cursor.index}.${extension}`;

/** @param {App} app @param {string} ending of the file's name @param {string} type @param {string} text @param {string} [remark] */
export const saveText = (app, ending, type, text, remark) =>
  saveExport(app, baseName(app) + ending, new Blob([text], { type: `${type};charset=utf-8` }), remark);

/** A text with a button that copies it. @param {App} app @param {string} name @param {string} label @param {string} value */
export function field(app, name, label, value) {
  const select = (/** @type {Event} */ { target }) => /** @type {HTMLInputElement} */ (target).select();
  const options = { look: name === "link" ? "edge strong" : "edge", label: app.t("share.copyWhat", { what: label }) };
  return html`
    <div class="copy-field" data-key=${name}>
      <input type="text" readonly aria-label=${label} .value=${value} @focus=${select}>
      ${copyButton(app, app.t("share.copy"), label, () => value, options)}
    </div>`;
}

/**
 * @param {App} app
 * @param {"part" | "view" | "theme"} name
 * @param {{value: string, words: string}[]} choices
 * @param {string} chosen
 * @param {(value: string) => void} choose
 */
export function radios(app, name, choices, chosen, choose) {
  const radio = (/** @type {typeof choices[number]} */ { value, words }) => html`
    <label><input type="radio" name="share-${name}" value=${value} .checked=${value === chosen} @change=${() => choose(value)}> ${words}</label>`;
  return html`
    <fieldset class="choice" data-key=${name}>
      <legend class="unseen">${app.t(`share.${name}`)}</legend>${choices.map(radio)}
    </fieldset>`;
}

/**
 * A button whose failure is reported.
 * @param {App} app
 * @param {string} iconName
 * @param {string} words
 * @param {(event: Event) => Promise<unknown>} run
 * @param {ButtonOptions} [options]
 */
export const exportButton = (app, iconName, words, run, options) =>
  button([icon(iconName, 14), words], (event) => run(event).catch((error) => reportNotMade(app, error)), options);

/** @param {App} app @param {string} words @param {string} what is copied @param {MakeText} text @param {ButtonOptions} [options] */
export function copyButton(app, words, what, text, options) {
  const copy = async (/** @type {Event} */ { target }) => {
    const input = /** @type {Element} */ (target).closest(".copy-field")?.querySelector("input") ?? null;
    if (await copyText(await text(), input)) app.toast(app.t("share.copiedWhat", { what }));
    else app.toast(app.t("share.notCopied"), "bad");
  };
  return exportButton(app, "copy", words, copy, options);
}

/** @param {App} app @param {string} what @param {string} ending @param {string} type @param {MakeText} text */
export const saveButton = (app, what, ending, type, text) =>
  exportButton(app, "download", app.t("share.save", { what }), async () => saveText(app, ending, type, await text()));
