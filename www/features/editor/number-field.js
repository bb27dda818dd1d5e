// The field for a number that was tapped in a protocol's source: one more, one less, or any other value.

import { button, unlessTyping, withValue } from "../../ui/components.js";
import { html } from "../../ui/html.js";

/** From this value on, the buttons change the number by ten instead of one. */
const LARGE = 100;
const ID = "protocol-number";

/**
 * @param {import("../../run/app.js").App} app
 * @param {import("./numbers.js").Literal} number
 * @param {(value: number) => void} commit
 */
export function numberField(app, { line, value }, commit) {
  const name = app.t("protocol.number", { line });
  const set = (/** @type {number} */ wanted) => commit(Math.max(0, Math.round(wanted) || 0));
  const step = value >= LARGE ? 10 : 1;
  return html`
    <div class="protocol-figure">
      <span>${name}</span>
      ${button("−", () => set(value - step), { label: `${name}: ${app.t("protocol.less")}` })}
      <input type="number" id=${ID} min="0" inputmode="numeric" aria-label=${name} .value=${unlessTyping(ID, value)}
        @change=${withValue((entered) => set(Number(entered)))}>
      ${button("+", () => set(value + step), { label: `${name}: ${app.t("protocol.more")}` })}
    </div>`;
}
