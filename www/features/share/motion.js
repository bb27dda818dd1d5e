// The motion of a run's messages, as samples from which a replay or an animation is made.

import { AT_MS, CODE, Code, MESSAGE } from "../../core/action-rows.js";
import { flightsAt } from "../../drawing/flights.js";
import { range } from "../../drawing/geometry.js";
import { easeInOut, easeOut, mix } from "../../drawing/interpolation.js";
import { yieldToBrowser } from "../../run/page.js";

/**
 * @import { Frame, Playground } from "../../core/types.js"
 * @import { Flight } from "../../drawing/flights.js"
 *
 * @typedef {{nowMs: number, flights: Flight[], durationMs: number}} Sample a moment within a step
 * @typedef {{before: Sample[], rest: Sample, after: Sample[]}} Samples the caption is read during `rest`
 */

/** The fraction of a shortened run that precedes the current step. */
const FRACTION_BEFORE = 0.75;
/** Routes are curved and a player moves in straight lines, so a flight needs several samples. */
const TIMED = { slowdown: 25, minMs: 60, quietMaxMs: 900, sampleEveryMs: 8, samplesMax: 6 };
const MANUAL = { sendMs: 255, sendSamples: 3, restMs: 300, deliverMs: 500, deliverSamples: 4 };
/** Recording yields to the page at this interval. */
const SLICE_MS = 30;

/**
 * Returns the range of steps to record: all of them, or `count` steps around the current one.
 * @param {number} length @param {number} index @param {number} count
 */
export function stretch(length, index, count) {
  if (length <= count) return { from: 0, to: length };
  const from = Math.max(0, Math.min(length - count, index - Math.round(count * FRACTION_BEFORE)));
  return { from, to: from + count };
}

/**
 * Moves the cursor from step to step.
 * @param {Playground} playground
 * @param {{from: number, to: number}} steps
 * @param {(fraction: number) => void} [onProgress]
 */
export async function* visitSteps(playground, { from, to }, onProgress) {
  const { branch } = playground.cursor();
  let sliceStartMs = performance.now();
  for (let index = from; index <= to; index++) {
    if (performance.now() - sliceStartMs > SLICE_MS) {
      onProgress?.((index - from) / Math.max(1, to - from));
      await yieldToBrowser();
      sliceStartMs = performance.now();
    }
    playground.seek(branch, index);
    yield index;
  }
}

/** @param {import("./picture.js").Moment} moment @param {boolean} isLast @param {Flight[]} previous at the last rest */
export function sampleStep({ playground, frame, about }, isLast, previous) {
  const { branch, index } = frame.cursor;
  const next = isLast ? null : playground.diagram(branch, index, index + 1);
  return about.pace === "by-time" ? timedSamples(frame, next) : manualSamples(frame, next, previous);
}

/**
 * Divides a motion into equal intervals. The last sample is its end, and takes no time.
 * @param {number} count @param {number} durationMs @param {(t: number) => Omit<Sample, "durationMs">} sampleAt
 */
const sampleMotion = (count, durationMs, sampleAt) =>
  range(count + 1).map((index) => ({ ...sampleAt(index / count), durationMs: index < count ? durationMs / count : 0 }));

/**
 * Returns the samples of a step in a timed run, during which time passes until the next action.
 * @param {Frame} frame @param {Int32Array | null} next its row @returns {Samples}
 */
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
 * Returns the samples of a step in a manually scheduled run: messages move to their positions in the queue, and then
 * the next action's message is delivered.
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
