// Draws the lower chart of "Why did it break?": for each step, the percentage of random continuations that fail, with
// its jumps labelled, and the smallest number of further steps to the violation.

import { boundsOf, centreOf, inflate, rectAround } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { TEXT } from "../../sizes.js";
import { WHY } from "../../sizes/bands.js";

/**
 * @import { CurveLabel } from "../../../../crates/web/types/why.js"
 * @import { Section } from "./why.js"
 */

/** @type {(section: Section, at: number, percent: number) => import("../../geometry.js").Point} */
const pointOf = ({ chart, x }, at, percent) =>
  chart.point(x(at), chart.maxV - ((chart.maxV - chart.minV) * percent) / 100);

/** @param {Section} section */
export function addCurve(section) {
  const { diagram, chart } = section;
  addAxes(section);
  addShares(section);
  addDistances(section);
  if (diagram.noEscape) labelNoEscape(section, diagram.noEscape);
  const isLargest = (/** @type {number[]} */ [step]) => Number(step === diagram.turningStep);
  for (const jump of diagram.jumps.toSorted((one, other) => isLargest(other) - isLargest(one)))
    labelJump(section, jump);
  chart.placeLabels();
}

/** @param {Section} section */
function addAxes(section) {
  const { chart } = section;
  const style = /** @type {const} */ ({ size: Math.max(TEXT.minSize, chart.fontSize - 2), colour: "soft" });
  for (const percent of [0, 100]) {
    chart.lane({ key: `grid ${percent}`, v: pointOf(section, 0, percent).y, label: { texts: [`${percent}%`], style } });
  }
  chart.placeLabels();
}

/** @param {Section} section */
function addShares(section) {
  const { diagram, chart } = section;
  const { scene } = chart;
  const samples = diagram.curve.map(([at, percent]) => pointOf(section, at, percent));
  if (samples.length === 0) return;
  const stairs = samples.flatMap((point, index) =>
    index ? [{ x: point.x, y: samples[index - 1].y }, point] : [point],
  );
  const base = [stairs[stairs.length - 1], stairs[0]].map(({ x }) => ({ x, y: chart.maxV }));
  chart.group({ key: "curve" }, "curve", LAYER.paths, () => {
    scene.path([...stairs, ...base], { fill: "bad", fillOpacity: 0.13, closed: true });
    scene.path(stairs, { stroke: "bad", lineWidth: 2 });
  });
  stairs.slice(1).forEach((point, index) => scene.placer.reserve(inflate(boundsOf([stairs[index], point]), 1)));
  for (const [step, at, percent] of diagram.jumps) {
    const { x: u, y: v } = pointOf(section, at, percent);
    scene.placer.reserve(
      chart.event({
        key: `jump ${step}`,
        role: "jump",
        u,
        v,
        radius: WHY.curve.dot,
        style: { fill: "bad", stroke: "bad" },
      }),
    );
  }
}

/**
 * Plots the smallest number of further steps to the violation: a filled dot if it is exact, and a hollow dot if it is
 * an upper bound. The scale ends just above the largest value.
 * @param {Section} section
 */
function addDistances(section) {
  const { diagram, chart } = section;
  const largest = Math.max(1, ...diagram.distances.map(([, { steps }]) => steps));
  const radius = Math.max(2, Math.min(WHY.curve.dot - 1, chart.scene.width / 4 / diagram.steps));
  for (const [index, [at, { step, steps, isExact }]] of diagram.distances.entries()) {
    const isChange = steps !== diagram.distances[index - 1]?.[1].steps;
    const { x: u, y: v } = pointOf(section, at, (94 * steps) / largest);
    chart.scene.placer.reserve(rectAround({ x: u, y: v }, radius));
    chart.event({
      key: `distance ${step}`,
      role: "distance",
      u,
      v,
      radius,
      style: { fill: isExact ? "append" : "bg", stroke: "append" },
      label: {
        texts: isChange && steps > 0 ? [isExact ? String(steps) : `≤${steps}`] : [],
        style: { size: TEXT.minSize, weight: 700, colour: "append", paddingX: radius },
        positions: ({ w, h }) => [{ x: u + w / 2 - 2 * radius, y: v - h }],
      },
    });
  }
}

/** @param {Section} section @param {CurveLabel} label */
function labelNoEscape({ chart, x }, { at, text }) {
  const area = inflate(chart.area(x(at), chart.end), -WHY.curve.dot);
  chart.label({
    key: "no escape",
    texts: [text],
    style: { size: Math.max(TEXT.minSize, chart.fontSize - 2), colour: "bad", wrap: [area.w] },
    positions: ({ w, h }) => (w > area.w || h > area.h ? [] : [centreOf(area)]),
  });
}

/** @param {Section} section @param {number[]} jump */
function labelJump(section, [step, at, percent]) {
  const { diagram, chart } = section;
  const dot = pointOf(section, at, percent);
  chart.label({
    key: `jump ${step} share`,
    texts: [`${percent}%`],
    style: {
      size: Math.max(TEXT.minSize, chart.fontSize - 2),
      weight: step === diagram.turningStep ? 700 : 400,
      colour: "bad",
    },
    gap: 0,
    positions: ({ w, h }) => [{ x: dot.x - w / 2 - WHY.curve.dot - 1, y: dot.y - h / 2 - 2 }],
    anchor: rectAround(dot, 2 * WHY.curve.dot),
    maxDistance: 2 * chart.fontSize,
  });
}
