// Records a run as a replay: keyframes of its scenes, and a caption for each step.

import { authorText, readingMs } from "../../run/notes.js";
import { KeyframeRecorder } from "./keyframes.js";
import { sampleStep, stretch, visitSteps } from "./motion.js";
import { captionOf, layoutMoment, momentOf, momentWords } from "./picture.js";

/**
 * @import { Playground } from "../../core/types.js"
 * @import { Flight } from "../../drawing/flights.js"
 *
 * @typedef {object} Step
 * @property {number} index
 * @property {string} position such as "step 12 of 40"
 * @property {string} caption
 * @property {boolean} violated
 * @property {number} keyframe shown while the player is paused at this step
 *
 * @typedef {import("./keyframes.js").Recording & {steps: Step[], from: number, to: number, length: number}} Replay
 */

export const SIZE = Object.freeze({ width: 680, height: 410 });
export const REPLAY_STEPS_MAX = 400;
const BYTES_MAX = 3_000_000;

/**
 * @param {Playground} playground after `preparePictures`; its cursor is moved, so pass a copy
 * @param {Omit<import("./picture.js").Style, "width" | "height"> & {onProgress?: (fraction: number) => void}} options
 * @returns {Promise<Replay>}
 */
export async function recordReplay(playground, { onProgress, ...style }) {
  const { index: current, length } = playground.cursor();
  const { from, to } = stretch(length, current, REPLAY_STEPS_MAX);
  const recorder = new KeyframeRecorder();
  /** @type {Step[]} */
  const steps = [];
  /** @type {Flight[]} */
  let previous = [];
  /**
   * The caption templates seen so far. As on the page, playback pauses at the first caption of each template.
   * @type {Set<string>}
   */
  const patterns = new Set();

  for await (const index of visitSteps(playground, { from, to }, onProgress)) {
    if (recorder.bytes >= BYTES_MAX) break;
    const moment = momentOf(playground, style);
    const { frame } = moment;
    const { text, changes, pattern } = captionOf(moment, style);
    const { scene, sceneAt } = layoutMoment({ ...moment, changes }, { ...style, ...SIZE });
    const { before, rest, after } = sampleStep(moment, index === to, previous);
    if (authorText({ ...moment, note: frame.note }, style) || (pattern && !patterns.has(pattern)))
      rest.durationMs += readingMs(text, style.language);
    if (pattern) patterns.add(pattern);
    previous = rest.flights;
    steps.push({
      index,
      position: momentWords(moment, style.t, style.language),
      caption: [text, ...scene.omitted.map((label) => label.text)].join(" "),
      violated: frame.last.violated.length > 0,
      keyframe: recorder.recording.keyframes.length + before.length,
    });
    for (const sample of [...before, rest, ...after]) recorder.add(sceneAt(sample), index - from, sample.durationMs);
  }
  onProgress?.(1);
  return { ...recorder.recording, steps, from, to: from + steps.length - 1, length };
}
