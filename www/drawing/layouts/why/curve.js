// The upper half of Why: the share of failing futures with its jumps, the distances, and the step numbers.

import { boundsOf, centreOf, inflate, rectAround } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { TEXT } from "../../sizes.js";
import { WHY } from "../../sizes/bands.js";

/**
 * @import { CurveLabel } from "../../../../src/page/why.js"
 * @import { Size } from "../../geometry.js"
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
  for (const jump of diagram.jumps.toReversed()) labelJump(section, jump);
  chart.placeLabels();
}

/** @param {Section} section */
function addAxes(section) {
  const { diagram, chart, x } = section;
  const style = /** @type {const} */ ({ size: Math.max(TEXT.minSize, chart.fontSize - 2), colour: "soft" });
  for (const percent of [0, 50, 100]) {
    chart.lane({ key: `grid ${percent}`, v: pointOf(section, 0, percent).y, label: { texts: [`${percent}%`], style } });
  }
  chart.placeLabels();
  const y = chart.maxV + WHY.curve.below - WHY.headGap;
  chart.label({
    key: "axis",
    texts: [diagram.axisName],
    style,
    gap: 0,
    positions: ({ w }) => [{ x: chart.start - w / 2 - WHY.curve.dot, y }],
  });
  for (const [step, at, isDecisive] of diagram.numbers) {
    chart.label({
      key: `number ${step}`,
      texts: [String(step)],
      style: { ...style, ...(isDecisive ? { weight: 700, colour: "ink" } : { paddingX: 1.5 }) },
      positions: ({ w }) => [{ x: Math.min(x(at), chart.scene.width - w / 2 - 2), y }],
    });
  }
  chart.scene.placer.reserve({ x: 0, y: chart.maxV + 2, w: chart.scene.width, h: WHY.curve.below - 6 });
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
    scene.path(stairs, { stroke: "bad", lineWidth: 3 });
  });
  stairs.slice(1).forEach((point, index) => scene.placer.reserve(inflate(boundsOf([stairs[index], point]), 1)));
  for (const { step, at, percent } of diagram.jumps) {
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

/** Exact distances are filled dots, and upper bounds hollow dots. The scale ends just above the largest. @param {Section} section */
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
function labelNoEscape({ chart, x }, { at, text, caption }) {
  const area = inflate(chart.area(x(at), chart.end), -WHY.curve.dot);
  chart.label({
    key: "no escape",
    priority: "required",
    texts: [text],
    caption,
    style: { weight: 700, colour: "bad", wrap: [area.w] },
    positions: ({ w, h }) => (w > area.w ? [] : [{ x: centreOf(area).x, y: area.y + Math.max(h / 2, area.h / 4) }]),
  });
}

/** The share stands next to the dot, and the step's description next to the share. @param {Section} section @param {CurveLabel} jump */
function labelJump(section, { step, at, percent, text, caption }) {
  const { chart } = section;
  const dot = pointOf(section, at, percent);
  const textWidth = chart.scene.measurer.width(text, { size: chart.fontSize }) + WHY.headGap;
  /** Positions with space for the description on their left come first. @param {Size} size */
  const sharePositions = ({ w, h }) => {
    const [left, right] = [-1, 1].map((side) =>
      WHY.jumpShifts.map((dy) => ({ x: dot.x + side * (w / 2 + WHY.headGap), y: dot.y + dy })),
    );
    const spacious = left.filter(({ x, y }) =>
      chart.scene.placer.isFree(rectAround({ x: x - textWidth / 2, y }, w + textWidth, h), { gap: 0 }),
    );
    return [...spacious, ...left, ...right];
  };
  const share = chart.label(
    {
      key: `jump ${step} share`,
      texts: [`${percent}%`],
      style: { weight: 700, colour: "bad" },
      gap: 0,
      positions: sharePositions,
    },
    (rect) => {
      const { x, y } = centreOf(rect);
      if (Math.abs(y - dot.y) > chart.fontSize)
        chart.scene.path([dot, { x: dot.x + Math.sign(x - dot.x) * WHY.headGap, y }], { stroke: "bad" });
    },
  );
  const anchor = share ?? rectAround(dot, 2 * WHY.headGap);
  const isLeft = centreOf(anchor).x <= dot.x;
  const space = isLeft ? anchor.x - chart.start : chart.scene.width - anchor.x - anchor.w;
  const positions = (/** @type {Size} */ { w, h }) => {
    const { x, y } = centreOf(anchor);
    const slack = (h - anchor.h) / 2;
    return h > 2.5 * anchor.h
      ? []
      : [-slack, 0, slack].map((dy) => ({ x: x + (isLeft ? -1 : 1) * ((anchor.w + w) / 2 + 1), y: y + dy }));
  };
  chart.label({
    key: `jump ${step} text`,
    priority: "required",
    texts: [text],
    caption,
    gap: 0,
    // A fill hides the grid, but would cut a hole into the tint right of a jump.
    style: { wrap: [space - WHY.headGap], paddingX: 4, fill: isLeft ? "bg" : undefined },
    positions,
  });
}
