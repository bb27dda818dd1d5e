// Lays out "Why did it break?": the causal past of a violation in lanes and, on request, the percentage of random
// continuations that fail, on the same step axis. The scene is taller than requested if its lanes need the space.

import { clamp, sum } from "../../geometry.js";
import { textBox } from "../../label-box.js";
import { LAYER, SceneBuilder } from "../../scene.js";
import { TEXT } from "../../sizes.js";
import { WHY } from "../../sizes/bands.js";
import { LaneChart } from "../lanes/chart.js";
import { addCurve } from "./curve.js";
import { addRun } from "./run.js";

/**
 * @import { WhyDiagram } from "../../../../crates/web/types/why.js"
 * @import { TextStyle } from "../../scene.js"
 * @typedef {{diagram: WhyDiagram, chart: LaneChart, x: (at: number) => number, margin: number}} Section
 * @typedef {TextStyle & {key: string, text: string}} Paragraph
 * @typedef {ReturnType<typeof whyLayout>} WhyLayout
 * @typedef {WhyLayout["columns"][number]} WhyColumn
 */

const variantOf = (/** @type {number} */ width) =>
  WHY.variants.find(({ minWidth }) => width >= minWidth) ?? WHY.variants[0];

/** The length of the step axis if the lanes have short names. The core merges steps for this length. @param {number} width */
export function axisLength(width) {
  const { fontSize, margin, right } = variantOf(width);
  return Math.round(width - right - margin - WHY.headWidthEm * fontSize - WHY.headGap);
}

/** @param {WhyDiagram} diagram @param {{width: number, height: number, hasChart: boolean}} size @param {import("../../text.js").TextMeasurer} measurer */
export function whyLayout(diagram, size, measurer) {
  const [width, height] = [size.width, Math.min(size.height, WHY.maxHeight)];
  const { fontSize, margin, right } = variantOf(width);
  const scene = new SceneBuilder({ width, height }, measurer);
  const names = diagram.lanes.flatMap(({ name, role }) => [
    measurer.width(name, { size: fontSize, weight: 700 }) + fontSize,
    measurer.width(role ?? "", { size: TEXT.minSize }) + WHY.headGap,
  ]);
  const left = margin + clamp(Math.max(...names), WHY.headWidthEm * fontSize, width / 5) + WHY.headGap;
  const length = width - right - left;
  const x = (/** @type {number} */ at) => left + (at * length) / diagram.axisLength;
  /** @type {(from: number, to: number, lanes: number[]) => Section} */
  const section = (from, to, lanes) => {
    const bounds = { x: left, y: from, w: length, h: to - from };
    return { diagram, x, margin, chart: new LaneChart(scene, { bounds, lanes, fontSize }) };
  };
  /** @type {(from: number, to: number) => void} */
  const confineLabels = (from, to) => void Object.assign(scene.placer.bounds, { y: from, h: to - from });

  const { curve } = WHY;
  const heading = headingOf(scene, diagram);
  const curveHeight = diagram.distances.length > 0 ? curve.heightWithDistances : curve.height;
  const headingHeight = sum(
    heading
      .filter(({ align }) => !align)
      .map(({ text, size, weight }) => textBox(measurer, text, { size, weight }, width - 2 * margin).h + WHY.noteGap),
  );
  const chartHeight = size.hasChart ? headingHeight + curve.above + curveHeight + curve.below : 0;
  const footHeight = WHY.axisHeight + WHY.headGap + chartHeight;
  const lanes = spreadLanes(diagram, WHY.noteGap, Math.floor(height - footHeight));
  const axisY = Math.max(0, ...lanes) + WHY.lanes.minPitch;
  const dividerY = axisY + WHY.axisHeight + WHY.headGap / 2;
  confineLabels(0, dividerY);
  addAxis(section(WHY.noteGap, axisY, lanes));
  confineLabels(0, axisY);
  addRun(section(WHY.noteGap, axisY, lanes));
  const columns = diagram.columns.map(([step, at, text]) => ({ step, x: x(at), text }));
  if (!size.hasChart) {
    scene.height = Math.floor(dividerY);
    return { scene: scene.finish(), top: 0, bottom: scene.height, columns };
  }

  const top = addParagraphs(scene, heading, dividerY + WHY.headGap / 2) + curve.above;
  const bottom = top + curveHeight;
  const lower = section(top, bottom, []);
  lower.chart.lane({ key: "divider", v: dividerY, from: margin, to: width - margin });
  confineLabels(top - curve.above, bottom + curve.below);
  addCurve(lower);
  scene.height = Math.floor(bottom + curve.below);
  return { scene: scene.finish(), top: 0, bottom, columns };
}

/** The step numbers below the lanes, and a tint behind the decisive step. @param {Section} section */
function addAxis({ diagram, chart, x }) {
  const { scene } = chart;
  const style = /** @type {const} */ ({ size: Math.max(TEXT.minSize, chart.fontSize - 2), colour: "soft" });
  const y = chart.maxV + WHY.axisHeight / 2;
  chart.label({
    key: "axis",
    texts: [diagram.axisName],
    style,
    gap: 0,
    positions: ({ w }) => [{ x: chart.start - w / 2 - WHY.headGap, y }],
  });
  for (const [step, at, isKey] of diagram.numbers) {
    const isDecisive = step === diagram.decisiveStep;
    if (isDecisive) {
      const area = chart.area(x(at) - chart.fontSize, x(at) + chart.fontSize, [
        chart.minV,
        chart.maxV + WHY.axisHeight,
      ]);
      chart.group({ key: "decisive step" }, "region", LAYER.background, () =>
        scene.rect(area, { fill: "bad", fillOpacity: 0.09, radius: WHY.headGap }),
      );
    }
    chart.label({
      key: `number ${step}`,
      texts: [String(step)],
      style: { ...style, ...(isKey ? { weight: 700, colour: isDecisive ? "bad" : "ink" } : { paddingX: 1.5 }) },
      positions: ({ w }) => [{ x: Math.min(x(at), scene.width - w / 2 - 2), y }],
    });
  }
}

/** The texts above the curve. @param {SceneBuilder} scene @param {WhyDiagram} diagram @returns {Paragraph[]} */
function headingOf(scene, diagram) {
  const { fontSize, margin } = variantOf(scene.width);
  const size = Math.max(TEXT.minSize, fontSize - 2);
  /** @type {Paragraph[]} */
  const [title, sample, rarity] = [
    { key: "title", text: diagram.title, size: size + 1, weight: 700 },
    { key: "sample", text: diagram.sample, size, colour: "soft" },
    { key: "rarity", text: diagram.rarity ?? "", size, colour: "append" },
  ];
  const isOneLine =
    sum([title, sample].map((part) => scene.measurer.width(part.text, part))) < scene.width - 3 * margin;
  if (isOneLine) sample.align = "right";
  return (isOneLine ? [sample, title, rarity] : [title, sample, rarity]).filter(({ text }) => text);
}

/**
 * Adds paragraphs from `top` downwards, and returns the y coordinate of their bottom. A right-aligned paragraph shares
 * its line with the next.
 * @param {SceneBuilder} scene @param {Paragraph[]} paragraphs @param {number} top
 */
function addParagraphs(scene, paragraphs, top) {
  const { margin } = variantOf(scene.width);
  const maxWidth = scene.width - 2 * margin;
  for (const { key, text, ...style } of paragraphs) {
    const [x, lineHeight] = [style.align === "right" ? margin + maxWidth : margin, TEXT.lineHeightEm * style.size];
    scene.group({ key, role: "paragraph", layer: LAYER.labels }, () => {
      for (const line of scene.measurer.wrap(text, style, maxWidth)) {
        scene.text(line, { x, y: top + lineHeight / 2 }, { ...style, maxWidth });
        top += lineHeight;
      }
    });
    top += style.align === "right" ? -lineHeight : WHY.noteGap;
  }
  return top;
}

/** The position of each lane. Faults of the network need a line above the first. @param {WhyDiagram} diagram @param {number} top @param {number} bottom */
function spreadLanes({ lanes, events, ticks, violation }, top, bottom) {
  const { minPitch, nodeWeight, clientWeight, minHeight, minStretch, maxStretch, network } = WHY.lanes;
  const first = top + minPitch + ([...events, ...ticks, violation].some(({ lane }) => lane === null) ? network : 0);
  const weights = lanes.slice(1).map(({ isNode }) => (isNode ? nodeWeight : clientWeight));
  const height = Math.max(minHeight, bottom - first - minPitch);
  const stretch = clamp((height - weights.length * minPitch) / (sum(weights) || 1), minStretch, maxStretch);
  return lanes.map((_, index) => first + index * minPitch + stretch * sum(weights.slice(0, index)));
}
