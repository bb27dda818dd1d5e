// The scrubber of a simulated run, with marks for the notes, faults and violations of the current branch.

import { Code } from "../core/action-rows.js";
import { ActionCache } from "../core/action-cache.js";
import { Scrubber } from "./scrubber.js";

/** The least interval between two updates of the marks while a run plays. */
const MARKS_EVERY_MS = 250;
/** Actions that end a fault or switch a rule. @type {number[]} */
const UNMARKED = [Code.RESTART, Code.RESUME, Code.SYNC_DISK, Code.HEAL, Code.HEAL_ALL, Code.SET_RULE, Code.SET_RULE_AT];

/**
 * @param {import("../run/run-page.js").RunPage} page
 * @returns {HTMLInputElement}
 */
export function createRunScrubber(page) {
  const { run, playback, lesson } = page;
  const scrubber = new Scrubber(
    (index) => run.playground && playback.seek(run.frame.cursor.branch, index),
    (direction) => run.playground && playback.step(direction),
  );
  let rows = new ActionCache(run.playground);
  let markedMs = -Infinity;

  /** @param {number} branch @param {number} length */
  function showMarks(branch, length) {
    if (rows.playground !== run.playground) rows = new ActionCache(run.playground);
    const { faults, violations, complete } = rows.eventful(branch, length);
    scrubber.setMarks({
      note: lesson.revealedUntil === Infinity ? run.playground.notes().map(({ index }) => index) : [],
      fault: faults.filter(({ code }) => !UNMARKED.includes(code)).map(({ index }) => index + 1),
      violation: violations.map((action) => action + 1),
    });
    // A long run is scanned over several frames.
    markedMs = complete ? performance.now() : -Infinity;
    if (!complete) page.invalidate();
  }

  function update() {
    const { branch, index, length } = run.frame.cursor;
    const revealed = Math.max(index, Math.min(length, lesson.revealedUntil));
    scrubber.setPosition(index, revealed);
    if (playback.playing && performance.now() - markedMs < MARKS_EVERY_MS) return;
    try {
      showMarks(branch, revealed);
    } catch {
      // The page reports a failed core elsewhere.
    }
  }

  page.on(["open", "change", "play"], () => run.playground && run.frame && update());
  page.on("tick", () => markedMs === -Infinity && update());
  return scrubber.input;
}
