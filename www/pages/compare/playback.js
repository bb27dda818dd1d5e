// Playback of both runs on one clock.

import { Playback } from "../../run/playback.js";
import { DONE, inSlices } from "../../run/slices.js";
import { AT_MS } from "../../core/action-rows.js";

/** @typedef {import("../../core/types.js").Playground} Playground */

export const SPEEDS = [0.5, 1, 2, 4, 8, 16];
const QUIET_FACTOR = 6;
/** The interval between checks whether a run has reached one of its bounds. */
const BOUNDS_EVERY_MS = 1000;

/** Goes to the last recorded step at or before a time. @param {Playground} playground @param {number} ms */
function seekTime(playground, ms) {
  const { branch, length } = playground.cursor();
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (playground.diagram(branch, middle, middle + 1)[AT_MS] <= ms) low = middle + 1;
    else high = middle;
  }
  playground.seek(branch, low);
}

/**
 * Records new runs up to a time, in slices, so that going there is quick.
 * @param {import("./comparison.js").Comparison} page
 * @param {Playground[]} playgrounds
 * @param {number} ms
 * @returns {Promise<number>} that time, or an earlier one if the user has stopped it
 */
export async function playAhead(page, playgrounds, ms) {
  for (const playground of playgrounds) {
    playground.setPace("by-time");
    seekTime(playground, ms);
  }
  const reached = () => Math.min(...playgrounds.map((playground) => playground.cursor().nowMs));
  const piece = () =>
    playgrounds.filter((playground) => playground.playUntil(ms) > 0).length > 0
      ? ((DONE - 1) * reached()) / (ms + 1)
      : DONE;
  return (await inSlices(page, piece)) ? ms : reached();
}

/** @extends {Playback<import("./comparison.js").Comparison>} */
export class PairPlayback extends Playback {
  speed = 2;
  #sinceBoundsMs = 0;

  /** The last whole millisecond: what both runs have reached. */
  get wholeMs() {
    return Math.floor(this.simMs);
  }

  /** Moves both runs to a time, without animation. @param {number} ms */
  goTo(ms) {
    this.simMs = ms;
    for (const run of this.page.runs()) {
      seekTime(run.playground, ms);
      run.runTo(ms);
      run.refresh("jump");
    }
  }

  nextMs() {
    const next = this.page.runs().flatMap((run) => run.playground.nextMs() ?? []);
    return next.length > 0 ? Math.min(...next) : null;
  }

  timeScale() {
    return this.page.runs().every((run) => run.frame.messages.length === 0) ? QUIET_FACTOR : 1;
  }

  /** @param {number} passedMs */
  advance(passedMs) {
    const { page } = this;
    for (const run of page.runs()) {
      const former = run.violated().length;
      if (run.runTo(this.wholeMs) === 0) continue;
      run.refresh("play");
      // Both sides may have one name, so the side is named; its caption says why.
      const side = run === page.columns[0] ? "left" : "right";
      if (run.violated().length > former) this.#stop(page.t(`compare.violated.${side}`), "bad");
    }
    this.#sinceBoundsMs += passedMs;
    if (this.#sinceBoundsMs <= BOUNDS_EVERY_MS) return;
    this.#sinceBoundsMs = 0;
    const reached = page
      .runs()
      .flatMap((run) => run.playground.bounds().map((words) => `${run.sheet.title}: ${words}`));
    if (reached.length > 0) this.#stop(reached.join("; "));
  }

  end() {
    this.#stop(this.page.t("compare.end"));
  }

  /** @param {string} why @param {string} [kind] */
  #stop(why, kind) {
    this.pause();
    this.page.toast(why, kind);
  }
}
