// "Why did it break?": the share of failing futures above the lanes of the run, on one step axis. Labels that do not
// fit become notes below the lanes. The scene is higher than requested if its lanes and notes need the space.

import { clamp, sum } from "../../geometry.js";
import { textBox } from "../../label-box.js";
import { LAYER, SceneBuilder } from "../../scene.js";
import { TEXT } from "../../sizes.js";
import { WHY } from "../../sizes/bands.js";
import { LaneChart } from "../lanes/chart.js";
import { addCurve } from "./curve.js";
import { addRun } from "./run.js";

/**
 * @import { WhyDiagram } from "../../../../src/page/why.js"
 * @import { TextStyle } from "../../scene.js"
 * @typedef {{diagram: WhyDiagram, chart: LaneChart, x: (at: number) => number, margin: number}} Section
 * @typedef {TextStyle & {key: string, text: string}} Paragraph
 * @typedef {ReturnType<typeof whyLayout>} WhyLayout
 */

const variantOf = (/** @type {number} */ width) =>
  WHY.variants.find(({ minWidth }) => width >= minWidth) ?? WHY.variants[0];

/** The length of the step axis if the lanes have short names. The core merges steps for this length. @param {number} width */
export function axisLength(width) {
  const { fontSize, margin, right } = variantOf(width);
  return Math.round(width - right - margin - WHY.headWidthEm * fontSize - WHY.headGap);
}

/** @param {WhyDiagram} diagram @param {{width: number, height: number}} size @param {import("../../text.js").TextMeasurer} measurer */
export function whyLayout(diagram, size, measurer) {
  const [width, height] = [size.width, Math.min(size.height, WHY.maxHeight)];
  const { fontSize, margin, right } = variantOf(width);
  const scene = new SceneBuilder({ width, height }, measurer);
  const names = diagram.lanes.map(({ name }) => measurer.width(name, { size: fontSize, weight: 700 }) + fontSize);
  const left = margin + clamp(Math.max(...names), WHY.headWidthEm * fontSize, width / 7) + WHY.headGap;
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
  const top = addHeading(scene, diagram) + curve.above;
  const share = diagram.lanes.length > curve.crowdedAbove ? curve.crowdedShare : curve.share;
  const axisY = top + Math.max(curve.minHeight, share * (height - top));
  const lanesTop = axisY + curve.below;
  confineLabels(top - curve.above, lanesTop);
  addCurve(section(top, axisY, []));

  const noteHeights = notesOf(scene, diagram).map(
    (note) => textBox(measurer, note.text, { size: note.size }, width - 2 * margin).h + WHY.noteGap,
  );
  const lanes = spreadLanes(diagram, lanesTop, height - sum(noteHeights) - WHY.noteGap);
  const bottom = Math.max(lanesTop, ...lanes) + WHY.lanes.minPitch;
  confineLabels(lanesTop - WHY.noteGap, bottom);
  addRun(section(lanesTop, bottom, lanes));
  scene.height = Math.ceil(addParagraphs(scene, notesOf(scene, diagram), bottom));
  const columns = diagram.columns.map(([step, at, text]) => ({ step, x: x(at), text }));
  return { scene: scene.finish(), top, bottom, columns };
}

/** Returns the bottom of the heading. @param {SceneBuilder} scene @param {WhyDiagram} diagram */
function addHeading(scene, diagram) {
  const { fontSize, margin } = variantOf(scene.width);
  /** @type {Paragraph[]} */
  const [title, sample, rarity] = [
    { key: "title", text: diagram.title, size: fontSize + 1, weight: 700 },
    { key: "sample", text: diagram.sample, size: Math.max(TEXT.minSize, fontSize - 1), colour: "soft" },
    { key: "rarity", text: diagram.rarity ?? "", size: Math.max(TEXT.minSize, fontSize - 1), colour: "append" },
  ];
  const isOneLine =
    sum([title, sample].map((part) => scene.measurer.width(part.text, part))) < scene.width - 3 * margin;
  if (isOneLine) addParagraphs(scene, [{ ...sample, align: "right" }], 2 * WHY.noteGap);
  return addParagraphs(scene, isOneLine ? [title, rarity] : [title, sample, rarity], WHY.noteGap);
}

/** @param {SceneBuilder} scene @param {WhyDiagram} diagram @returns {Paragraph[]} */
function notesOf(scene, diagram) {
  const size = Math.min(WHY.noteSize, variantOf(scene.width).fontSize);
  /** @type {Paragraph[]} */
  const notes = diagram.notes.map(([text, isFailure], index) => ({
    key: `note ${index}`,
    text,
    size: isFailure ? size : TEXT.minSize,
    colour: isFailure ? "bad" : "soft",
  }));
  // The curve places its labels from the last step to the first.
  return [...scene.omitted.toReversed().map((label) => ({ ...label, size })), ...notes];
}

/** Returns the bottom of the last paragraph. @param {SceneBuilder} scene @param {Paragraph[]} paragraphs @param {number} top */
function addParagraphs(scene, paragraphs, top) {
  const { margin } = variantOf(scene.width);
  const maxWidth = scene.width - 2 * margin;
  for (const { key, text, ...style } of paragraphs.filter((paragraph) => paragraph.text)) {
    const [x, lineHeight] = [style.align === "right" ? margin + maxWidth : margin, TEXT.lineHeightEm * style.size];
    scene.group({ key, role: "paragraph", layer: LAYER.labels }, () => {
      for (const line of scene.measurer.wrap(text, style, maxWidth)) {
        scene.text(line, { x, y: top + lineHeight / 2 }, { ...style, maxWidth });
        top += lineHeight;
      }
    });
    top += WHY.noteGap;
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
