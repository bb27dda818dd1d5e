// The messages of the diagram. A canvas pays for each pixel of a line, and thousands of messages may be in flight, so
// lines are clipped to the scene and thinned, and lose their details as the reader zooms out.

import { CLIENT_BASE } from "../../../core/types.js";
import { between, centreOf, clamp, inflate, lengthOf, pointAlong, slicePath, sum } from "../../geometry.js";
import { mix } from "../../interpolation.js";
import { LAYER, periodColour } from "../../scene.js";
import { DASH } from "../../sizes.js";
import { DIAGRAM } from "../../sizes/diagram.js";

/**
 * @import { Message } from "./types.js"
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Style, Target } from "../../scene.js"
 * @import { DiagramLayout } from "./layout.js"
 * @typedef {{message: Message, from: Point, to: Point, points: Point[], length: number, target?: Target}} Line
 *   `points` are the visible part
 */

const { detail, message: SIZES } = DIAGRAM;
/** An upper bound for the cells along one side of the grid that thins lines. */
const CELLS = 4096;

/** @param {Line[]} lines */
const totalLength = (lines) => sum(lines.map(({ length }) => length));

/** @param {DiagramLayout} layout */
export function addMessages(layout) {
  const { content, viewport, cursor, playheadX } = layout;
  const isNext = (/** @type {Line} */ { message }) => message.action === cursor.index;
  let lines = content.messages.map((message) => lineOf(layout, message)).filter((line) => line !== undefined);
  const next = lines.filter(isNext);
  lines = lines.filter((line) => !isNext(line));
  for (let cell = 2; totalLength(lines) > SIZES.maxLength && cell < viewport.width; cell *= 2)
    lines = thin(lines, cell);
  lines.unshift(...next);

  const underWay = lines.filter(({ from, to }) => from.x < playheadX && playheadX < to.x);
  const isDotted = viewport.spacing >= detail.arrowheads && totalLength(underWay) <= SIZES.maxDottedLength;
  for (const line of lines) addArrow(layout, line, isDotted);
  if (viewport.spacing >= detail.labels) for (const line of lines) addLabel(layout, line, isNext(line));
}

/** @param {DiagramLayout} layout @param {Message} message @returns {Line | undefined} undefined if out of sight */
function lineOf({ chart, viewport, grid, playheadX }, message) {
  const isFlying = message.action < 0;
  const startX = viewport.xOf(message.sent);
  const endX = isFlying ? Math.max(playheadX, startX + SIZES.stub) : viewport.xOf(message.action + 1);
  const left = -DIAGRAM.bleed;
  const right = chart.end + DIAGRAM.bleed;
  if (endX < left || startX > right) return undefined;
  const yOf = (/** @type {number} */ endpoint) =>
    grid.yOf(endpoint) - (endpoint < CLIENT_BASE ? 0 : grid.barHeight / 2);
  const progress = isFlying ? clamp(message.progress, SIZES.minProgress, SIZES.maxProgress) : message.progress;
  const from = { x: startX, y: yOf(message.from) };
  const to = { x: endX, y: mix(from.y, yOf(message.to), progress) };
  const at = (/** @type {number} */ x) => between(from, to, (x - startX) / (endX - startX));
  const points = chart.route(
    startX < left ? at(left) : from,
    endX > right ? at(right) : to,
    SIZES.arch * grid.nodePitch,
  );
  const target = isFlying ? undefined : { type: "step", step: message.action + 1 };
  return { message, from, to, points, length: lengthOf(points), target };
}

/**
 * Thins out lines that nearly coincide. Of the lines whose ends fall in the same grid cells and that are all lost or
 * all not lost, only one is kept.
 * @param {Line[]} lines @param {number} cell
 */
function thin(lines, cell) {
  // Numbers are much faster keys than strings.
  const cellOf = (/** @type {Point} */ { x, y }) => Math.round(x / cell) * CELLS + Math.round(y / cell);
  const kept = new Map();
  for (const line of lines) {
    const ends = cellOf(line.points[0]) * CELLS ** 2 + cellOf(line.points[line.points.length - 1]);
    kept.set(2 * ends + Number(line.message.isLost), line);
  }
  return [...kept.values()];
}

/** An arrow is solid up to the playhead, and faint or dotted after it. @param {DiagramLayout} layout @param {Line} line @param {boolean} isDotted */
function addArrow({ chart, viewport: { spacing }, playheadX }, { message, from, points, target }, isDotted) {
  const key = `message ${message.id}`;
  const { past, future, ending } = lookOf(message, spacing);
  const fraction = target ? (playheadX - points[0].x) / (points[points.length - 1].x - points[0].x || 1) : 1;
  if (fraction > 0 && fraction < 1) {
    chart.arrow({ key: `${key} past`, target, points: slicePath(points, 0, fraction), ending: "none", style: past });
    points = slicePath(points, fraction, 1);
  }
  /** @type {Style} */
  const ahead = isDotted && from.x < playheadX ? { stroke: "soft", lineWidth: 1.3, dash: DASH.dotted } : future;
  const crossSize = spacing < detail.arrowheads ? DIAGRAM.cross / 2 : DIAGRAM.cross;
  chart.arrow({
    key,
    target,
    points,
    ending,
    crossSize,
    crossOpacity: fraction < 1 ? 0.5 : 1,
    style: fraction < 1 ? ahead : past,
  });
}

/** @type {(message: Message, spacing: number) => {past: Style, future: Style, ending: "head" | "cross" | "none"}} */
function lookOf({ isLost, action }, spacing) {
  const isThin = spacing < detail.arrowheads;
  const isRed = isLost && spacing < detail.marks;
  const opacity = isThin ? 0.5 : 1;
  return {
    past: { stroke: isRed ? "bad" : "ink", opacity },
    future: { stroke: isRed ? "bad" : "soft", opacity: 0.55 * opacity },
    ending: isLost && !isRed ? "cross" : isThin || action < 0 ? "none" : "head",
  };
}

/**
 * Labels a message with a pill in the colour of its epoch (term, ballot or view), or with a dot if no pill fits.
 * @param {DiagramLayout} layout @param {Line} line @param {boolean} isNext
 */
function addLabel({ scene, chart, viewport, playheadX, labelOf }, { message, from, to, points, target }, isNext) {
  const label = labelOf(message);
  if (!label) return;
  const isFuture = from.x >= playheadX;
  const key = `message ${message.id} label`;
  /** @type {Style} */
  const colours = {
    fill: periodColour(label.period),
    stroke: message.isLost ? "bad" : isFuture ? "soft" : "ink",
    fillOpacity: isFuture ? 0.5 : 1,
  };
  // An opaque shape behind the label hides the lines under a translucent fill, and also forms the ring that marks the
  // next message.
  const addBacking = (/** @type {Rect} */ rect) => {
    if (!isNext && !isFuture) return;
    const bounds = inflate(rect, isNext ? SIZES.ring : 0);
    if (isNext) scene.placer.reserve(bounds);
    chart.group({ key: "backing" }, isNext ? "next" : "backing", LAYER.marks, () =>
      scene.rect(bounds, { fill: "panel", stroke: isNext ? "ink" : undefined, radius: bounds.h }),
    );
  };
  // A pill much wider than its arrow would hide the neighbouring arrows.
  const maxWidth = isNext
    ? Infinity
    : (to.x - from.x) * (viewport.spacing < detail.wideLabels ? SIZES.overhang : SIZES.wideOverhang);
  const font = { size: chart.fontSize, weight: 600 };
  if (scene.measurer.width(label.short, font) + 2 * SIZES.padding < maxWidth) {
    const style = chart.pill({ ...font, ...colours, paddingX: SIZES.padding, paddingY: 0 });
    const positions = SIZES.fractions.map((fraction) => pointAlong(points, fraction));
    if (chart.label({ key, role: "pill", target, texts: [label.short], style, positions }, addBacking)) return;
  }
  const dot = scene.placer.first({ w: SIZES.dot, h: SIZES.dot }, [pointAlong(points, 0.5)]);
  if (!dot) return;
  scene.placer.reserve(dot);
  chart.group({ key, target }, "dot", LAYER.labels, () => {
    scene.circle(centreOf(dot), SIZES.dot / 2, colours);
    addBacking(dot);
  });
}
