// The field of a number in a text: one more, one less, or any other.

import { fill, h } from "../../lib/dom.js";

/** @import { Key } from "../../locale/keys.js" */

/** From here on a step is ten. */
const LARGE = 100;

/**
 * @param {import("../../run/app.js").App} app
 * @param {(place: import("./numbers.js").Place, value: number) => void} change
 */
export function createFigure(app, change) {
  const root = h("div", { class: "protocol-figure", hidden: true });
  return {
    root,
    /** @param {import("./numbers.js").Place | null} place */
    show(place) {
      root.hidden = place === null;
      if (!place) return;
      const name = app.t("protocol.number", { line: place.line });
      const set = (/** @type {number} */ value) => {
        const whole = Math.max(0, Math.round(value) || 0);
        input.value = String(whole);
        if (whole !== place.value) change(place, whole);
        place.value = whole;
      };
      const input = h("input", {
        type: "number",
        min: "0",
        inputmode: "numeric",
        value: place.value,
        "aria-label": name,
        onchange: () => set(Number(input.value)),
      });
      const step = (/** @type {-1 | 1} */ way, /** @type {string} */ sign, /** @type {Key} */ words) =>
        h(
          "button",
          {
            type: "button",
            class: "edge",
            "aria-label": `${name}: ${app.t(words)}`,
            onclick: () => set(place.value + way * (place.value >= LARGE ? 10 : 1)),
          },
          sign,
        );
      fill(root, h("span", null, name), step(-1, "−", "protocol.less"), input, step(1, "+", "protocol.more"));
    },
  };
}
