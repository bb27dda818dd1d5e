// Page Down and Page Up, the keys of a presenter's remote control, go from slide to slide.

import { callCoreAsync } from "../core/engine.js";

/**
 * After the last slide comes the end of the run, and before the first slide its start.
 * @param {import("./run-page.js").RunPage} page
 * @param {1 | -1} direction
 * @returns {Promise<boolean>} false if the run is already at that end
 */
export function goToSlide({ run, playback }, direction) {
  return callCoreAsync(() => {
    if (!run.playground) return false;
    const { branch, index, length } = run.frame.cursor;
    const steps = [0, ...run.playground.slides().map(({ step }) => step), length];
    const target = direction > 0 ? steps.find((step) => step > index) : steps.findLast((step) => step < index);
    if (target !== undefined) playback.seek(branch, target);
    return target !== undefined;
  });
}
