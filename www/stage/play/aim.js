// Suspends a playing run while the pointer is over the buttons of the moves, because those buttons change as the run
// advances.

import { distance } from "../../drawing/geometry.js";
import { afterClick } from "../../lib/press.js";

/** @import { Point } from "../../drawing/geometry.js" */

/** A mouse that has moved less than this since a click is resting. */
const RESTING_PX = 12;

/**
 * @param {import("../../run/run-page.js").RunPage} app
 * @param {HTMLElement} row has the class `is-aimed-at` while the run waits
 * @param {HTMLElement[]} buttons
 * @returns {() => void} lets the run play on, until the pointer moves or presses again
 */
export function suspendWhileAiming(app, row, buttons) {
  const { playback } = app;
  /** The mouse's last position in the row. @type {Point | null} */
  let point = null;
  /**
   * The mouse's position when the run was last released from suspension.
   * @type {Point | null}
   */
  let restingPoint = null;

  const suspend = (/** @type {boolean} */ isAiming) => {
    playback.suspend(isAiming);
    row.classList.toggle("is-aimed-at", isAiming && playback.playing);
  };
  const release = () => {
    restingPoint = point;
    suspend(false);
  };

  row.addEventListener("pointermove", ({ pointerType, clientX: x, clientY: y }) => {
    if (pointerType === "touch") return;
    point = { x, y };
    if (restingPoint && distance(point, restingPoint) < RESTING_PX) return;
    restingPoint = null;
    // The row is wider than its buttons.
    const [first, last] = [buttons[0], buttons.at(-1)].map((button) => button?.getBoundingClientRect());
    suspend(Boolean(first && last && x >= first.left && x <= last.right));
  });
  row.addEventListener("pointerleave", ({ pointerType }) => {
    // On a touch screen, `pointerleave` fires before the click.
    if (pointerType === "touch") return;
    point = null;
    release();
  });
  row.addEventListener("pointerdown", ({ pointerType }) => {
    suspend(true);
    if (pointerType === "touch") afterClick(release);
  });
  // A user who presses Play or opens a run wants to see it move.
  app.on(["play", "open"], release);
  return release;
}
