// The axis of step numbers below horizontal lanes with bands, for a run in which no time passes.

import { GUIDE } from "../../sizes/lanes.js";
import { roundInterval } from "../lanes/plot.js";
import { hasBands } from "./value-bands.js";

/**
 * @import { Size } from "../../geometry.js"
 * @import { Axis } from "./axis.js"
 * @import { Context } from "./space-time.js"
 */

/**
 * Returns true if step numbers are shown below the lanes. A timed run shows times there instead.
 * @param {Context} context
 */
export const hasStepNumbers = ({ chart, diagram }) =>
  !chart.isVertical && hasBands(diagram) && diagram.steps.every(({ ms }) => ms === diagram.steps[0].ms);

/**
 * Draws the step numbers. A step that leaves a wrong value is red, and the current step is bold except in a still
 * picture.
 * @param {Context} context @param {Axis} axis
 */
export function addStepNumbers({ chart, diagram: { bars, first, now }, isStill, tiles, small, t }, { us }) {
  const row = (/** @type {number} */ u) => (/** @type {Size} */ size) => [chart.inside(u, chart.maxV, size)];
  const harmful = bars.filter(({ kind, tone, step }) => kind === "band" && tone === "failure" && step <= now);
  const interval = roundInterval(us.length, (us[us.length - 1] - us[0]) / (GUIDE.minNumberGapEm * small));
  const numbers = us.slice(1).map((u, index) => {
    const step = index + 1;
    const isHarmful = harmful.some((bar) => bar.step === step);
    return { u, number: first + step, isHarmful, isMarked: isHarmful || (step === now && !isStill) };
  });
  const shown = numbers.filter(({ number, isMarked }) => isMarked || number % interval === 0);
  // Where two numbers collide, the first one that is placed stays.
  for (const { u, number, isHarmful, isMarked } of shown.sort((a, b) => Number(b.isMarked) - Number(a.isMarked))) {
    const colour = isHarmful ? "bad" : isMarked ? "ink" : "soft";
    chart.label({
      key: `step ${number}`,
      role: "time",
      texts: [String(number)],
      priority: "optional",
      style: { colour, weight: isMarked ? 700 : 400, paddingX: 2 },
      positions: row(u),
    });
  }
  const [{ x, w }] = tiles;
  chart.label({
    key: "step title",
    role: "legend",
    texts: [t("lanes.step")],
    priority: "optional",
    style: { colour: "soft" },
    positions: (size) => [{ ...chart.inside(chart.start, chart.maxV, size), x: x + w / 2 }],
  });
}
