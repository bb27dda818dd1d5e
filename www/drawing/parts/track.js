// A track: the steps of a protocol as chevrons.

import { centreOf, range, sum } from "../geometry.js";
import { partOf } from "../layouts/context.js";
import { CELL, DASH, TEXT } from "../sizes.js";
import { addStrikethrough } from "./value-marks.js";

/**
 * @import { Step, StepState, Track } from "../../../crates/web/types/picture.js"
 * @import { Rect } from "../geometry.js"
 * @import { Context } from "../layouts/context.js"
 * @import { Colour, Style } from "../scene.js"
 */

/**
 * The style of a protocol step's chevron in each state. `colour` is the colour of its text.
 * @type {Record<StepState, Style & {colour: Colour}>}
 */
const STYLES = {
  done: { fill: "t3", colour: "ink" },
  failed: { fill: "bad", fillOpacity: 0.14, stroke: "bad", lineWidth: 1.4, colour: "bad" },
  current: { fill: "ink", colour: "bg" },
  stuck: { fill: "bad", colour: "bg" },
  pending: { fill: "panel", stroke: "soft", dash: DASH.dotted, colour: "soft" },
  lost: { fill: "panel", stroke: "bad", dash: DASH.dashed, colour: "bad" },
};

/** @param {Step} step */
const isCurrent = ({ state }) => state === "current" || state === "stuck";

/**
 * Draws the figure's track (the protocol's steps as chevrons) above the nodes.
 * @param {Context} context
 */
export function addBanner(context) {
  const { scene, banner } = context;
  const track = partOf(context.figure, "track");
  if (track && banner) scene.group({ key: "banner", role: "track" }, () => addTrack(context, track, banner));
}

/**
 * Draws the steps of a protocol as chevrons. In a narrow box, the steps furthest from the current one lose their texts.
 * @type {(context: Context, track: Track, box: Rect) => void}
 */
export function addTrack(context, track, box) {
  const { scene, measurer, small: size } = context;
  const steps = track.steps.map((step) => ({ ...step, weight: isCurrent(step) || box.h >= 3 * size ? 700 : 400 }));
  const reached = Math.max(
    0,
    steps.findLastIndex(({ state }) => state !== "pending"),
  );
  const main = steps.some(isCurrent) ? steps.findIndex(isCurrent) : reached;
  let tip = Math.min(CELL.maxChevron, box.h / 4);
  const widthOf = (/** @type {(typeof steps)[number]} */ { text, weight, number }) =>
    measurer.width(text, { size, weight }) * TEXT.minScale + (number ? TEXT.stepWidthEm * size : 0) + 2 * tip;
  const spare = () => box.w + (steps.length - 1) * (tip - 2) - sum(steps.map(widthOf));
  if (spare() < steps.length * CELL.padding) tip = CELL.gap;
  const furthestFirst = range(steps.length).sort((a, b) => Math.abs(b - main) - Math.abs(a - main) || b - a);
  for (const index of furthestFirst.slice(0, -1)) if (spare() < 0) steps[index].text = "";
  const extra = spare();
  // The spare width goes first to the steps whose notes need it.
  const lacks = steps.map((step) =>
    box.h < 3 * size
      ? 0
      : Math.max(0, measurer.width(step.note, { size }) * TEXT.minScale + 2 * tip + 1 - widthOf(step)),
  );
  if (sum(lacks) > extra) lacks.fill(0);
  const widths = steps.map(
    (step, index) =>
      widthOf(step) +
      (extra >= 0 ? lacks[index] + (extra - sum(lacks)) / steps.length : extra * Number(index === main)),
  );
  const large = Math.max(1.15 * size, 0.3 * box.h);
  const fitsLarge = steps.every(
    ({ text, weight }, index) =>
      measurer.width(text, { size: large, weight }) + TEXT.stepWidthEm * large < widths[index] - 2 * tip,
  );
  const nameSize = fitsLarge && box.h >= 3 * size && steps.some(({ note }) => note) ? large : size;
  let { x } = box;
  steps.forEach((step, index) => {
    const w = widths[index];
    scene.group({ key: `step ${index}`, role: "step" }, () =>
      addStep(context, { ...step, size: nameSize }, { ...box, x, w }, tip, index === 0 ? 0 : tip),
    );
    x += w - tip + 2;
  });
}

/** @type {(context: Context, step: Step & {weight: number, size: number}, box: Rect, tip: number, notch: number) => void} */
function addStep({ scene, measurer, small }, { text, note, number, state, weight, size }, box, tip, notch) {
  const { x, y, w, h } = box;
  const corners = { x: [0, w - tip, w, w - tip, 0, notch], y: [0, 0, h / 2, h, h, h / 2] };
  scene.path(
    corners.x.map((dx, index) => ({ x: x + dx, y: y + corners.y[index] })),
    { ...STYLES[state], closed: true },
  );
  const style = {
    size: small,
    colour: STYLES[state].colour,
    maxWidth: w - 2 * tip,
    align: /** @type {const} */ ("center"),
  };
  const hasNote = h >= 3 * small && note !== "" && measurer.fits(note, style, style.maxWidth);
  const centre = { x: centreOf(box).x + notch / 4, y: y + (hasNote ? 0.32 : 0.5) * h };
  const width = scene.text(text, centre, { ...style, weight, step: number, size });
  if (state === "lost" && width > 0) addStrikethrough(scene, { ...centre, x: centre.x - width / 2 }, width, "bad");
  if (hasNote) scene.text(note, { ...centre, y: y + 0.7 * h }, style);
}
