// The scrubber of a simulated run. Its marks are in run-marks.js, which the main page's first load leaves out.

import { Scrubber } from "./scrubber.js";

/** @param {import("../run/run-page.js").RunPage} page */
export function createRunScrubber(page) {
  const { run, playback, lesson } = page;
  const scrubber = new Scrubber(
    (index) => run.playground && playback.seek(run.frame.cursor.branch, index),
    (direction) => run.playground && playback.step(direction),
  );
  page.on(["open", "change", "play"], () => {
    if (!run.playground || !run.frame) return;
    const { index, length } = run.frame.cursor;
    scrubber.setPosition(index, Math.max(index, Math.min(length, lesson.revealedUntil)));
  });
  return scrubber;
}
