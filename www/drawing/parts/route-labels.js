// Candidate positions for a label on a route.

import { angleOf, clamp, lengthOf, pointAlong, range, rectAround } from "../geometry.js";
import { ROUTE } from "../sizes.js";

/**
 * @import { Point, Size } from "../geometry.js"
 * @import { Route } from "../layouts/routes.js"
 * @typedef {Point & {fraction: number}} Sample
 */

/** The offset of a label beside its route, as a fraction of its size. The route still passes through the label. */
const SIDE_OFFSET = 0.42;
/** The number of samples at the end of a route that a label leaves to the arrowhead, if it can. */
const ARROWHEAD_SAMPLES = 2;

/** @type {WeakMap<Route, Sample[]>} */
const samplesByRoute = new WeakMap();

/** Evenly spaced points of a route. They are fixed, so a blocked label stands still instead of jittering. @param {Route} route */
function samplesOf(route) {
  let samples = samplesByRoute.get(route);
  if (!samples) {
    const count = Math.max(2, Math.ceil(lengthOf(route.points) / ROUTE.sampleGap));
    samples = range(count + 1).map((index) => ({
      ...pointAlong(route.points, index / count),
      fraction: index / count,
    }));
    samplesByRoute.set(route, samples);
  }
  return samples;
}

/** The fraction of a route that a label covers in the middle of its range. @param {Route} route @param {Size} size */
export function extentOnRoute({ points, labelRange: [min, max] = [0, 1] }, { w, h }) {
  const angle = angleOf(pointAlong(points, min), pointAlong(points, max));
  return Math.min(w / Math.abs(Math.cos(angle)), h / Math.abs(Math.sin(angle))) / (lengthOf(points) || 1);
}

/**
 * The fractions of a route between which a label travels without touching the boxes at the ends, and if possible
 * without covering the segments that other routes share.
 * @type {(placer: import("../labels.js").LabelPlacer, route: Route, size: Size) => [number, number]}
 */
export function travelRange(placer, route, { w, h }) {
  const [min, max] = route.labelRange ?? [0, 1];
  const samples = samplesOf(route);
  const isFree = (/** @type {Sample} */ sample) =>
    sample.fraction >= min &&
    sample.fraction <= max &&
    placer.isFree(rectAround(sample, w, h), { gap: ROUTE.labelGap, displaces: true });
  const first = samples.findIndex(isFree);
  if (first < 0) return [min, max];
  const start = samples[first].fraction;
  const end = samples[Math.max(first, samples.findLastIndex(isFree) - ARROWHEAD_SAMPLES)].fraction;
  const inset = route.points.length > 2 ? extentOnRoute(route, { w: w + 2 * ROUTE.trunkGap, h }) / 2 : 0;
  return [min > 0 ? clamp(min + inset, start, end) : start, max < 1 ? clamp(max - inset, start, end) : end];
}

/**
 * Positions on a route in order of distance from a fraction of its length, and then positions beside the route.
 * @param {Route} route
 * @param {number} fraction
 * @param {Size} size
 * @param {[number, number]} [limits] the fractions that the label must stay between
 * @returns {Iterable<Sample>}
 */
export function* positionsOnRoute(route, fraction, { w, h }, [min, max] = [0, 1]) {
  yield { ...pointAlong(route.points, fraction), fraction };
  const samples = samplesOf(route);
  const start = Math.round(fraction * (samples.length - 1));
  for (const offsets of [[0], [SIDE_OFFSET, -SIDE_OFFSET]]) {
    for (let step = 1; step <= 2 * samples.length; step++) {
      const index = start + (step % 2 ? 1 : -1) * (step >> 1);
      const sample = samples[index];
      if (!sample || sample.fraction < min || sample.fraction > max) continue;
      const angle = offsets[0] && angleOf(samples[index - 1] ?? sample, samples[index + 1] ?? sample);
      for (const offset of offsets) {
        yield {
          x: sample.x - offset * w * Math.sin(angle),
          y: sample.y + offset * h * Math.cos(angle),
          fraction: sample.fraction,
        };
      }
    }
  }
}

/** The fraction of a route that is nearest to a point. @param {Route} route @param {Point} point */
export function fractionNear(route, { x, y }) {
  const squaredDistance = (/** @type {Sample} */ sample) => (sample.x - x) ** 2 + (sample.y - y) ** 2;
  return samplesOf(route).reduce((best, sample) => (squaredDistance(sample) < squaredDistance(best) ? sample : best))
    .fraction;
}
