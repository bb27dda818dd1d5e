// The menu beside the step button that sets the playback speed and the scheduling mode (manual or automatic).

import { SPEEDS } from "../../run/run-playback.js";
import { html, nodesOf } from "../../ui/html.js";
import { closing, openMenu, standBelow } from "../../ui/popover.js";
import { SPEED_WORDS } from "./transport.js";

/**
 * @param {import("../../run/app.js").App} app
 * @param {HTMLElement} button
 */
export function openSpeedMenu(app, button) {
  const { pace } = app.run.about;
  const speeds = SPEEDS.map(
    (speed) => html`
      <button type="button" class="target" role="menuitemradio" aria-checked=${String(speed === app.playback.speed)}
        @click=${closing(() => app.playback.setSpeed(speed))}>${SPEED_WORDS[speed] ?? speed}×</button>`,
  );
  const mode = (/** @type {string} */ wanted, /** @type {string} */ key) => ({
    label: app.t(`bar.${key}`),
    hint: app.t(`bar.${key}Hint`),
    checked: pace === wanted,
    reason: pace === "at-random" && wanted !== pace ? app.t("bar.staysRandom") : null,
    run: () => {
      if (pace !== wanted) togglePace(app);
    },
  });
  const panel = openMenu(button.getBoundingClientRect(), { title: app.t("bar.speed") }, [
    {
      content: nodesOf(html`<div class="targets speeds" role="group" aria-label=${app.t("bar.speed")}>${speeds}</div>`),
    },
    { heading: app.t("bar.pace") },
    mode("by-time", "byTime"),
    mode("by-hand", "byHand"),
    ...(pace === "at-random" ? [mode("at-random", "atRandom")] : []),
  ]);
  standBelow(panel, button);
}

/** Switches between manual and timed scheduling. @param {import("../../run/app.js").App} app */
function togglePace(app) {
  const { run, playback } = app;
  playback.pause();
  run.playground.setPace(run.byHand ? "by-time" : "by-hand");
  run.reread();
  playback.jump();
  app.emit("pace");
}
