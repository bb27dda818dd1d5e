// Runs long replays in time slices, between which the page handles input, shows progress and offers to stop.

import { callCoreAsync } from "../core/engine.js";
import { isCoreError, phraseOf } from "../core/errors.js";
import { yieldToBrowser } from "./page.js";

/** @typedef {import("./page.js").Page} Page */
/** @typedef {import("../i18n/phrase.js").Phrase} Phrase */
/** @typedef {import("../core/types.js").Playground} Playground */

/** The progress value of finished work. Progress is measured in thousandths. */
export const DONE = 1000;
const SLICE_MS = 20;
/** The delay before the progress bar appears. For shorter work it would only flicker. */
const QUIET_MS = 250;

/**
 * Repeats a piece of work until it is over. The first slice is done before this returns.
 * @param {Page | null} page null to show nothing
 * @param {() => number} piece returns the progress, per mille
 * @param {() => boolean} [isObsolete] true once nobody waits for the result
 * @returns {Promise<boolean>} false if it was stopped or became obsolete
 */
export async function inSlices(page, piece, isObsolete) {
  const startMs = performance.now();
  let isStopped = false;
  const stop = () => (isStopped = true);
  try {
    do {
      const endMs = performance.now() + SLICE_MS;
      let permille;
      do if ((permille = piece()) >= DONE) return true;
      while (performance.now() < endMs);
      if (endMs > startMs + QUIET_MS) page?.emit("progress", { permille, stop });
      await yieldToBrowser();
    } while (!isStopped && !isObsolete?.());
    return false;
  } finally {
    page?.emit("progress", null);
  }
}

/**
 * Opens a run by replaying its actions in time slices. If the user stops the replay or it reaches a bound, the run
 * keeps the actions so far, so its source code is not lost.
 * @param {Page | null} page
 * @param {() => Playground} begin
 * @param {() => boolean} [isObsolete]
 * @returns {Promise<{playground: Playground, cut: Phrase | null}>} `cut` is null for a whole run, empty for a stopped
 *   one, and otherwise names the bound
 */
export async function replayed(page, begin, isObsolete) {
  const playground = await callCoreAsync(begin).catch(async (error) => {
    if (error?.kind !== "module" || !page?.requestModule || isObsolete?.()) throw error;
    await page.requestModule(error);
    return callCoreAsync(begin);
  });
  /** @type {Phrase} */
  let cut = "";
  try {
    if (await inSlices(page, playground.replay, isObsolete)) return { playground, cut: null };
  } catch (error) {
    if (!isCoreError(error)) throw error;
    if (error.code !== "bound") {
      playground.free();
      throw error;
    }
    cut = phraseOf(error);
  }
  playground.stop();
  return { playground, cut };
}

/** Says why a run is shorter than its scenario. @param {Page} page @param {Phrase} cut */
export function reportCut(page, cut) {
  page.toast(cut ? page.t("toast.bound", { why: page.translated(cut) }) : page.t("toast.stopped"), "bad");
}
