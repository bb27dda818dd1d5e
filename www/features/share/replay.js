// Records a run as a replay: keyframes of its scenes, and a caption for each step.

import { AT_MS, CODE, Code, MESSAGE } from "../../core/action-rows.js";
import { frameOf } from "../../core/frame.js";
import { flightsAt } from "../../drawing/flights.js";
import { range } from "../../drawing/geometry.js";
import { easeInOut, easeOut, mix } from "../../drawing/interpolation.js";
import { loadAllLayouts } from "../../drawing/layouts/index.js";
import { authorText, readingMs } from "../../run/notes.js";
import { yieldToBrowser } from "../../run/page.js";
import { KeyframeRecorder } from "./keyframes.js";
import { captionOf, layoutMoment, momentWords } from "./picture.js";

/**
 * @import { Frame, Playground } from "../../core/types.js"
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
 * @typedef {{nowMs: number, flights: Flight[], durationMs: number}} Sample a moment within a step
 * @typedef {{before: Sample[], rest: Sample, after: Sample[]}} Samples the caption is read during `rest`
 */

export const SIZE = Object.freeze({ width: 680, height: 410 });
const ACTIONS_MAX = 400;
const BYTES_MAX = 3_000_000;
/** The fraction of a shortened replay that precedes the current step. */
const FRACTION_BEFORE = 0.75;
/** Routes are curved and a player moves in straight lines, so a flight needs several samples. */
const TIMED = { slowdown: 25, minMs: 60, quietMaxMs: 900, sampleEveryMs: 8, samplesMax: 6 };
const MANUAL = { sendMs: 255, sendSamples: 3, restMs: 300, deliverMs: 500, deliverSamples: 4 };
/** Recording yields to the page at this interval. */
const SLICE_MS = 30;

/** The steps that a replay has: all, or those around the current step. @param {number} length @param {number} index */
export function stretch(length, index) {
  if (length <= ACTIONS_MAX) return { from: 0, to: length };
  const from = Math.max(0, Math.min(length - ACTIONS_MAX, index - Math.round(ACTIONS_MAX * FRACTION_BEFORE)));
  return { from, to: from + ACTIONS_MAX };
}

/**
 * @param {Playground} playground its cursor is moved, so pass a copy
 * @param {Omit<import("./picture.js").Style, "width" | "height"> & {view?: import("../../drawing/figure.js").View,
 *   onProgress?: (fraction: number) => void}} options
 * @returns {Promise<Replay>}
 */
export async function recordReplay(playground, { view, onProgress, ...style }) {
  await loadAllLayouts();
  const { branch, index: current, length } = playground.cursor();
  const [about, sheet] = [playground.about(), playground.sheet()];
  const { from, to } = stretch(length, current);
  const recorder = new KeyframeRecorder();
  /** @type {Step[]} */
  const steps = [];
  /** @type {Flight[]} */
  let previous = [];
  /** As on the page, playback waits at the first sentence of each pattern. @type {Set<string>} */
  const patterns = new Set();
  let sliceStartMs = performance.now();

  for (let index = from; index <= to && recorder.bytes < BYTES_MAX; index++) {
    if (performance.now() - sliceStartMs > SLICE_MS) {
      onProgress?.((index - from) / Math.max(1, to - from));
      await yieldToBrowser();
      sliceStartMs = performance.now();
    }
    playground.seek(branch, index);
    const frame = frameOf(playground);
    const moment = { playground, frame, about, sheet, view };
    const { text, changes, pattern } = captionOf(moment, style);
    const { scene, sceneAt } = layoutMoment({ ...moment, changes }, { ...SIZE, ...style });
    const next = index < to ? playground.diagram(branch, index, index + 1) : null;
    const { before, rest, after } =
      about.pace === "by-time" ? timedSamples(frame, next) : manualSamples(frame, next, previous);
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

/**
 * Divides a motion into equal intervals. The last sample is its end, and takes no time.
 * @param {number} count @param {number} durationMs @param {(t: number) => Omit<Sample, "durationMs">} sampleAt
 */
const sampleMotion = (count, durationMs, sampleAt) =>
  range(count + 1).map((index) => ({ ...sampleAt(index / count), durationMs: index < count ? durationMs / count : 0 }));

/** Time passes until the next action. @param {Frame} frame @param {Int32Array | null} next its row @returns {Samples} */
function timedSamples({ cursor, messages }, next) {
  const spanMs = next ? next[AT_MS] - cursor.nowMs : 0;
  const sampleAt = (/** @type {number} */ t) => {
    const nowMs = cursor.nowMs + t * spanMs;
    return { nowMs, flights: flightsAt(messages, nowMs) };
  };
  if (spanMs <= 0) return { before: [], rest: { ...sampleAt(0), durationMs: TIMED.minMs }, after: [] };
  const isQuiet = messages.length === 0;
  const count = isQuiet ? 1 : Math.min(TIMED.samplesMax, Math.ceil(spanMs / TIMED.sampleEveryMs));
  const durationMs = Math.max(TIMED.minMs, Math.min(spanMs * TIMED.slowdown, isQuiet ? TIMED.quietMaxMs : Infinity));
  return { before: [], rest: { ...sampleAt(0), durationMs: 0 }, after: sampleMotion(count, durationMs, sampleAt) };
}

/**
 * Messages move to their position in the queue, and then the next action's message is delivered.
 * @param {Frame} frame @param {Int32Array | null} next its row @param {Flight[]} previous @returns {Samples}
 */
function manualSamples({ cursor: { nowMs }, messages }, next, previous) {
  const flights = flightsAt(messages, null);
  const origins = new Map(previous.map(({ id, progress }) => [id, progress]));
  const moved = (/** @type {(flight: Flight) => number} */ progressOf) => ({
    nowMs,
    flights: flights.map((flight) => ({ ...flight, progress: progressOf(flight) })),
  });
  const send = (/** @type {number} */ t) =>
    moved(({ id, progress }) => mix(origins.get(id) ?? 0, progress, easeOut(t)));
  const deliver = (/** @type {number} */ t) =>
    moved(({ id, progress }) => (id === next?.[MESSAGE] ? mix(progress, 1, easeInOut(t)) : progress));
  return {
    before: sampleMotion(MANUAL.sendSamples, MANUAL.sendMs, send).slice(0, -1),
    rest: { nowMs, flights, durationMs: MANUAL.restMs },
    after: next?.[CODE] === Code.DELIVER ? sampleMotion(MANUAL.deliverSamples, MANUAL.deliverMs, deliver) : [],
  };
}
