// Marks the notes, faults and violations of the current branch on a run's scrubber.

import { Code } from "../core/action-rows.js";
import { ActionCache } from "../core/action-cache.js";
import { setMarks } from "./scrubber-marks.js";

/** The least interval between two updates of the marks while a run plays. */
const MARKS_EVERY_MS = 250;
/** Actions that end a fault or switch a rule. @type {number[]} */
const UNMARKED = [Code.RESTART, Code.RESUME, Code.SYNC_DISK, Code.HEAL, Code.HEAL_ALL, Code.SET_RULE, Code.SET_RULE_AT];

/**
 * @param {import("../run/run-page.js").RunPage} page
 * @param {import("./scrubber.js").Scrubber} scrubber from `createRunScrubber`, which sets its length
 */
export function addRunMarks(page, scrubber) {
  const { run, playback, lesson } = page;
  let rows = new ActionCache(run.playground);
  let markedMs = -Infinity;

  /** @param {number} branch @param {number} length */
  function showMarks(branch, length) {
    if (rows.playground !== run.playground) rows = new ActionCache(run.playground);
    const { faults, violations, complete } = rows.eventful(branch, length);
    setMarks(scrubber, {
      note: lesson.revealedUntil === Infinity ? run.playground.notes().map(({ index }) => index) : [],
      fault: faults.filter(({ code }) => !UNMARKED.includes(code)).map(({ index }) => index + 1),
      violation: violations.map((action) => action + 1),
    });
    // A long run is scanned over several frames.
    markedMs = complete ? performance.now() : -Infinity;
    if (!complete) page.invalidate();
  }

  function update() {
    if (playback.playing && performance.now() - markedMs < MARKS_EVERY_MS) return;
    try {
      showMarks(run.frame.cursor.branch, Number(scrubber.input.max));
    } catch {
      // The page reports a failed core elsewhere.
    }
  }

  page.on(["open", "change", "play"], () => run.playground && run.frame && update());
  page.on("tick", () => markedMs === -Infinity && update());
}
