// Shows measurements of the whole cluster as small bars next to the caption. They are visible if the protocol has any,
// unless the figure on the stage already shows its own counts.

import { h } from "../../lib/dom.js";
import { PLAYING_INTERVAL_MS, throttle } from "../../lib/throttle.js";
import { partOf } from "../../drawing/layouts/context.js";

/** @typedef {import("../../core/types.js").Meter} Meter */

/**
 * True if a meter is a goal: it is true or false, and its name is a sentence. A goal is shown only while it is false,
 * and its row must then say that it is.
 * @param {Meter} meter
 */
const isGoal = ({ name, of }) => of === 1 && /[.。]$/.test(name);

/**
 * @param {HTMLElement} host
 * @param {import("../../run/app.js").App} app
 */
export function createMeters(host, app) {
  const list = h("div", { class: "meters", role: "group", hidden: true });
  host.append(list);
  // The core is queried again only after a new frame, or a change of view or language.
  let [isNew, view] = [true, app.run.view];
  const update = () => {
    // The texts of the meters load with the caption.
    if (!app.caption.isLoaded) return;
    const meters = (isNew || view !== app.run.view) && measured(app);
    [isNew, view] = [false, app.run.view];
    if (!meters) return;
    list.hidden = meters.length === 0;
    list.setAttribute("aria-label", app.t("meters.label"));
    // The rows are kept, so that their bars are animated.
    while (list.children.length > meters.length) list.lastChild?.remove();
    meters.forEach((meter, index) => {
      const row = list.children[index] ?? list.appendChild(emptyRow());
      showMeter(row, meter, app);
    });
  };
  app.on(["refresh", "language"], () => (isNew = true));
  app.on(
    "change",
    throttle(update, () => (app.playback.playing ? PLAYING_INTERVAL_MS : 0)),
  );
}

/**
 * The meters to show at the current step. Null if there is no run or the core has failed, which is reported elsewhere.
 * @param {import("../../run/app.js").App} app
 * @returns {Meter[] | null}
 */
function measured(app) {
  const { frame, view } = app.run;
  const figure = (view === "figure" || view === "protocol") && frame?.figure;
  if (figure && (partOf(figure, "track") || figure.tiles.some((tile) => partOf(tile, "tally")))) return [];
  try {
    const { playground } = app.run;
    // Beside a scenario's own goals, a liveness property would read as one more.
    return playground?.meters().filter((meter) => !isGoal(meter) || !(meter.value || playground.hasPlay())) ?? null;
  } catch {
    return null;
  }
}

function emptyRow() {
  const part = (/** @type {string} */ name) => h("span", { class: `meter-${name}` });
  const track = h("span", { class: "meter-track" }, part("bar"));
  return h("div", { class: "meter", role: "meter", "aria-valuemin": 0 }, part("name"), track, part("value"));
}

/** @param {Element} row @param {Meter} meter @param {import("../../run/app.js").App} app */
function showMeter(row, meter, app) {
  const { value, of } = meter;
  const [label, track, bar, figure] = row.querySelectorAll("span");
  track.hidden = figure.hidden = isGoal(meter);
  const [name, words] = [track.hidden ? app.t("meters.unmet", meter) : meter.name, app.t("meters.of", meter)];
  const states = { label: name, valuemax: of, valuenow: Math.min(value, of), valuetext: words };
  for (const [state, text] of Object.entries(states)) row.setAttribute(`aria-${state}`, String(text));
  label.textContent = name;
  figure.textContent = words;
  bar.style.width = `${of > 0 ? Math.min(1, value / of) * 100 : 0}%`;
}
