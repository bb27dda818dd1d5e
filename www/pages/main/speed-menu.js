// The speed of a run, and whether things happen by themselves: one menu beside the step button.

import { h } from "../../lib/dom.js";
import { SPEEDS } from "../../run/run-playback.js";
import { closePopover, openMenu, standBelow } from "../../ui/popover.js";
import { SPEED_WORDS } from "./transport.js";

/**
 * @param {import("../../run/app.js").App} app
 * @param {HTMLElement} button
 */
export function openSpeedMenu(app, button) {
  const { pace } = app.run.about;
  const speeds = h(
    "div",
    { class: "targets speeds", role: "group", "aria-label": app.t("bar.speed") },
    SPEEDS.map((speed) =>
      h(
        "button",
        {
          type: "button",
          class: "target",
          role: "menuitemradio",
          "aria-checked": String(speed === app.playback.speed),
          onclick: () => {
            app.playback.setSpeed(speed);
            closePopover();
          },
        },
        `${SPEED_WORDS[speed] ?? speed}×`,
      ),
    ),
  );
  const way = (/** @type {string} */ wanted, /** @type {string} */ key) => ({
    label: app.t(`bar.${key}`),
    hint: app.t(`bar.${key}Hint`),
    checked: pace === wanted,
    reason: pace === "at-random" && wanted !== pace ? app.t("bar.staysRandom") : null,
    run: () => {
      if (pace !== wanted) app.playback.togglePace();
    },
  });
  const panel = openMenu(button.getBoundingClientRect(), { title: app.t("bar.speed") }, [
    { content: speeds },
    { heading: app.t("bar.pace") },
    way("by-time", "byTime"),
    way("by-hand", "byHand"),
    ...(pace === "at-random" ? [way("at-random", "atRandom")] : []),
    { heading: app.t("bar.goTo") },
    {
      label: app.t("bar.start"),
      icon: "start",
      run: () => app.playback.seek(app.run.frame.cursor.branch, 0),
    },
  ]);
  standBelow(panel, button);
}
