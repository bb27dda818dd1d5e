// The controls of the search form. Each has the id `explore-NAME`, by which its row labels it.

import { options, quiet, withValue } from "../../ui/components.js";
import { html } from "../../ui/html.js";

/** @import { Content } from "../../ui/html.js" */

/** @param {string} name @param {string} label @param {Content} control @param {string} [hint] @param {boolean} [isHidden] */
export const row = (name, label, control, hint, isHidden) => html`
  <div class="explore-row" ?hidden=${isHidden}>
    <label for="explore-${name}">${label}</label>${control}${hint && quiet(hint)}
  </div>`;

/** @param {string} name @param {import("../../ui/components.js").Choice[]} choices @param {string} value @param {(value: string) => void} set */
export const select = (name, choices, value, set) =>
  html`<select id="explore-${name}" @change=${withValue(set)}>${options(choices, value)}</select>`;

/** @param {string} name @param {string} value @param {(text: string) => void} set @param {{rows: number, placeholder?: string}} look */
export const textArea = (name, value, set, { rows, placeholder }) => html`
  <textarea id="explore-${name}" rows=${rows} spellcheck="false" placeholder=${placeholder} .value=${value}
    @input=${withValue(set)}></textarea>`;

/** @param {string} words @param {boolean} isOn @param {(isOn: boolean) => void} set */
export const checkbox = (words, isOn, set) => html`
  <label class="explore-tick">
    <input type="checkbox" .checked=${isOn} @change=${withValue((_, { checked }) => set(checked))}> ${words}
  </label>`;

/**
 * @param {string} name
 * @param {number | string} value
 * @param {(entered: string) => number | string} set returns the value that it has taken
 * @param {{min: number, max?: number, placeholder?: string}} limits
 */
export const numberInput = (name, value, set, { min, max, placeholder }) => html`
  <input type="number" id="explore-${name}" min=${min} max=${max} step="1" inputmode="numeric"
    placeholder=${placeholder} .value=${value}
    @input=${withValue(set)} @change=${withValue((entered, input) => (input.value = String(set(entered))))}>`;

/**
 * Returns an input for an integer from 0 to `max`.
 * @param {string} name @param {number | string} value @param {number} max @param {(value: number) => number | string} set
 */
export const bounded = (name, value, max, set) =>
  numberInput(name, value, (entered) => set(Math.max(0, Math.min(max, Math.floor(Number(entered)) || 0))), {
    min: 0,
    max,
  });
