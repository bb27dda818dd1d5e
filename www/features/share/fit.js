// Chooses the size of an exported figure, by laying it out at several sizes and counting what a reader would miss.

import { groupBounds } from "../../drawing/backends/hit-test.js";
import { clamp, overlaps, sum } from "../../drawing/geometry.js";
import { STAGE } from "../../drawing/sizes.js";

/**
 * @import { Scene } from "../../drawing/scene.js"
 * @typedef {{scene: Scene, isFallback: boolean, isComplete: boolean}} LaidOut
 */

/** The cost of each defect of a layout, in units of one text that is not shown. */
const COST = { fallback: 1000, abridged: 200, omitted: 30, collision: 30, perPixelOfHeight: 0.04 };
const USUAL_HEIGHT = { perWidth: 0.53, min: 360, max: 720, narrow: 440 };
const EXTRA_HEIGHTS = { usual: [0, 80, 160], crowded: [260, 400, 600, 900] };

/** The messages that overlap the label of something else. @param {Scene} scene */
export function collidingMessages({ groups }) {
  const labels = groups.flatMap(({ role, label }) => (label && role !== "message" ? [label] : []));
  return groups.filter(
    (group) => group.role === "message" && labels.some((label) => overlaps(label, groupBounds(group), -0.5)),
  );
}

/**
 * Returns the total cost of a layout's defects, which is zero if the figure shows everything that it must.
 * @param {LaidOut} figure
 */
export const defectsOf = ({ scene, isFallback, isComplete }) =>
  COST.fallback * Number(isFallback) +
  COST.abridged * Number(!isComplete) +
  COST.omitted * scene.omitted.length +
  COST.collision * Math.sign(collidingMessages(scene).length);

/**
 * Returns the cost of a layout: its defects, minus the number of texts that it shows in full. Texts are counted because
 * layouts drop optional ones silently.
 * @param {LaidOut} figure
 */
export function lossOf(figure) {
  const counts = figure.scene.groups.map(
    ({ shapes }) => shapes.filter((shape) => shape.type === "text" && !shape.text.endsWith("…")).length,
  );
  return defectsOf(figure) - sum(counts);
}

/**
 * Returns the candidate with the lowest cost, or the first of them in a tie.
 * @template T @param {T[]} candidates @param {(candidate: T) => number} costOf
 */
export function cheapest(candidates, costOf) {
  const costs = candidates.map(costOf);
  return candidates[costs.indexOf(Math.min(...costs))];
}

/**
 * Lays out the figure at the height beyond which more height would improve it only a little.
 * @template {LaidOut} Figure
 * @param {number} width
 * @param {(height: number) => Figure} layOut
 * @param {(figure: Figure) => number} [furtherCostOf]
 * @param {number} [max] of the first height that is tried on a wide stage
 */
export function atNeededHeight(width, layOut, furtherCostOf = () => 0, max = USUAL_HEIGHT.max) {
  const { perWidth, min, narrow } = USUAL_HEIGHT;
  const usual = width < STAGE.narrowBelow ? narrow : clamp(Math.round(width * perWidth), min, max);
  const figures = EXTRA_HEIGHTS.usual.map((extra) => layOut(usual + extra));
  for (const extra of EXTRA_HEIGHTS.crowded) if (figures.every(defectsOf)) figures.push(layOut(usual + extra));
  return cheapest(
    figures,
    (figure) => lossOf(figure) + furtherCostOf(figure) + COST.perPixelOfHeight * figure.scene.height,
  );
}
