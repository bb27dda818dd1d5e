// Measurements over the whole cluster, as small bars below the sentence: always in sight where
// the protocol has any, and nothing at all where it has none.

import { h } from "../../lib/dom.js";
import { PLAYING_INTERVAL_MS, throttle } from "../../lib/throttle.js";

/** @typedef {import("../../core/types.js").Meter} Meter */

/**
 * @param {HTMLElement} host
 * @param {import("../../run/app.js").App} app
 */
export function createMeters(host, app) {
  const list = h("div", { class: "meters", role: "group", hidden: true });
  host.append(list);
  // Only a new picture, or another language, is worth asking the core.
  let isNew = false;
  const update = () => {
    const meters = isNew && measured(app);
    isNew = false;
    if (!meters) return;
    list.hidden = meters.length === 0;
    list.setAttribute("aria-label", app.t("meters.label"));
    // The rows are kept, so that their bars are animated.
    while (list.children.length > meters.length) list.lastChild?.remove();
    meters.forEach((meter, index) => {
      const row = list.children[index] ?? list.appendChild(emptyRow());
      showMeter(row, meter, app.t("meters.of", { value: meter.value, of: meter.of }));
    });
  };
  app.on(["refresh", "language"], () => (isNew = true));
  app.on(
    "change",
    throttle(update, () => (app.playback.playing ? PLAYING_INTERVAL_MS : 0)),
  );
}

/**
 * A core that went down measures nothing any more; that it did is said elsewhere.
 * @param {import("../../run/app.js").App} app
 * @returns {Meter[] | null}
 */
function measured(app) {
  try {
    return app.run.playground?.meters() ?? null;
  } catch {
    return null;
  }
}

function emptyRow() {
  const part = (/** @type {string} */ name) => h("span", { class: `meter-${name}` });
  const track = h("span", { class: "meter-track" }, part("bar"));
  return h("div", { class: "meter", role: "meter", "aria-valuemin": 0 }, part("name"), track, part("value"));
}

/** @param {Element} row @param {Meter} meter @param {string} words */
function showMeter(row, { name, value, of }, words) {
  const [label, , bar, figure] = row.querySelectorAll("span");
  const states = { label: name, valuemax: of, valuenow: Math.min(value, of), valuetext: words };
  for (const [state, text] of Object.entries(states)) row.setAttribute(`aria-${state}`, String(text));
  label.textContent = name;
  figure.textContent = words;
  bar.style.width = `${of > 0 ? Math.min(1, value / of) * 100 : 0}%`;
}
