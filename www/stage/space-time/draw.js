// Draws a space-time figure: the shapes that were composed, and the ways of the messages in flight.

import { colourOfPeriod } from "../../lib/theme.js";
import { drawCard, hatch } from "../draw-card.js";
import { traceTip } from "../draw-tip.js";
import { drawIcon, paint, roundRect, write } from "../pen.js";
import { pillOf, touches } from "../place.js";
import { pieceOf, widthOf } from "./arrows.js";
import { middleOf } from "./board.js";
import { settled, shownBy } from "./glide.js";
import { pictureOf } from "./picture.js";

/**
 * @typedef {import("../pen.js").Context} Pen
 * @typedef {import("./board.js").Point} Point
 */

/** So many lines are a crowd. */
const CROWD = 36;

/**
 * @param {Pen} pen
 * @param {import("./board.js").Shape} shape
 * @param {import("../pen.js").Colours} colours
 */
function drawShape(pen, shape, colours) {
  const [fill, stroke] = [inkOf(colours, shape.fill), inkOf(colours, shape.stroke)];
  pen.globalAlpha = shape.alpha ?? 1;
  if ("points" in shape) {
    pen.beginPath();
    trace(pen, shape.points);
    paint(pen, fill, stroke, shape.width, shape.dash);
    if (shape.hasTip) {
      pen.beginPath();
      traceTipOf(pen, shape);
      paint(pen, stroke);
    }
  } else if (shape.icon) {
    const { x, y } = middleOf(shape.rect);
    drawIcon(pen, shape.icon, x, y, shape.rect.w, stroke ?? colours.ink, shape.width ?? 2.4);
  } else {
    const { x, y, w, h } = shape.rect;
    roundRect(pen, x, y, w, h, shape.radius ?? 0);
    paint(pen, fill, stroke, shape.width, shape.dash);
    if (shape.isHatched && Math.min(w, h) > 12) {
      pen.globalAlpha *= 0.16;
      hatch(pen, shape.rect, stroke ?? colours.soft);
      pen.globalAlpha = shape.alpha ?? 1;
    }
    for (const { text, x: at, y: line, colour, ...style } of shape.texts ?? [])
      write(pen, text, at, line, { align: "center", ...style, colour: inkOf(colours, colour) ?? colours.ink });
  }
  pen.globalAlpha = 1;
}

/**
 * A crowd's thin arrows are the most of a frame's work, so those that look alike are one path, and their tips another.
 * @param {Pen} pen
 * @param {import("./board.js").Shape[]} shapes
 * @param {import("../pen.js").Colours} colours
 */
function drawLines(pen, shapes, colours) {
  /** @type {Map<string, import("./board.js").Outline[]>} */
  const crowds = new Map();
  for (const shape of shapes) {
    if (!("points" in shape) || !shape.hasTip || shape.width !== 1 || shape.dash?.length || shapes.length < CROWD) {
      drawShape(pen, shape, colours);
      continue;
    }
    const look = `${shape.stroke} ${Math.round(20 * (shape.alpha ?? 1))}`;
    if (!crowds.get(look)?.push(shape)) crowds.set(look, [shape]);
  }
  for (const crowd of crowds.values()) {
    const stroke = inkOf(colours, crowd[0].stroke);
    pen.globalAlpha = crowd[0].alpha ?? 1;
    pen.beginPath();
    for (const { points } of crowd) trace(pen, points);
    paint(pen, null, stroke);
    pen.beginPath();
    for (const line of crowd) traceTipOf(pen, line);
    paint(pen, stroke);
  }
  pen.globalAlpha = 1;
}

/** @param {import("../pen.js").Colours} colours @param {import("./board.js").Ink} [name] */
const inkOf = (colours, name) =>
  name === undefined ? null : typeof name === "number" ? colourOfPeriod(colours, name) : colours[name];

/** @param {Pen} pen @param {import("./board.js").Outline} line */
function traceTipOf(pen, { points, width = 1 }) {
  const [from, to] = [points[points.length - 2], points[points.length - 1]];
  traceTip(pen, to.x, to.y, Math.atan2(to.y - from.y, to.x - from.x), 4.5 + 2.6 * width);
}

/** @param {Pen} pen @param {Point[]} points */
function trace(pen, points) {
  points.forEach(({ x, y }, place) => (place === 0 ? pen.moveTo(x, y) : pen.lineTo(x, y)));
}

/**
 * The way of a message in flight: a line as far as it has come, and dots from there.
 * @param {import("./arrows.js").Way} way
 * @param {import("../place.js").Placed} message
 * @param {boolean} inFocus
 * @param {number} width
 * @returns {import("./board.js").Outline[]}
 */
function flightOf(way, { part, lost, isFaint }, inFocus, width) {
  const isQuiet = !inFocus && (isFaint || way.isFaint || way.arrow.isMain === false);
  const alpha = (isQuiet ? 0.4 : 1) * (1 - (way.unseen ?? 0));
  const look = {
    stroke: way.arrow.isForged ? /** @type {const} */ ("bad") : way.colour,
    width: inFocus ? width + 1 : isQuiet ? 1.2 : width,
    alpha,
  };
  const ahead = { ...look, dash: [0.5, 5.5], hasTip: true };
  if (way.whole && inFocus) return [{ ...ahead, points: [way.from, way.to, way.whole] }];
  if (way.whole) return [{ ...ahead, points: [way.from, way.to], stroke: "soft", width: 1, dash: [2, 3] }];
  return [{ ...look, points: pieceOf(way, 0, part) }, ...(lost ? [] : [{ ...ahead, points: pieceOf(way, part, 1) }])];
}

/** @type {import("../layout.js").Draw} */
export function drawSpaceTime(pen, { layout, colours, placed, focus }) {
  const picture = pictureOf(layout);
  if (!picture) return;
  const { layers, ways } = shownBy(pen) ?? settled(picture);
  const [ground, lines, bars, boxes] = layers;
  const draw = (/** @type {import("./board.js").Shape} */ shape) => drawShape(pen, shape, colours);
  pen.lineCap = pen.lineJoin = "round";
  ground.forEach(draw);
  drawLines(pen, lines, colours);
  for (const message of placed) {
    const way = /** @type {import("./arrows.js").Way} */ (ways.get(message.id));
    flightOf(way, message, message.id === focus.hovered || message.id === focus.selected, widthOf(layout)).forEach(
      draw,
    );
  }
  bars.forEach(draw);
  const labels = placed.filter(({ text }) => text !== "").map(pillOf);
  for (const shape of boxes)
    if (!("yields" in shape && shape.yields && labels.some((label) => touches(label, shape.rect, 2)))) draw(shape);
}

/** The nodes' cards without their parts, which the lanes show. @type {import("../layout.js").Draw} */
export function drawHeads(pen, scene) {
  const { frame, layout, figure, look } = scene;
  // Along phases, the columns tell the period, and time has no place: only a timer that is about to fire is shown.
  const isPhased = pictureOf(layout)?.isPhased;
  const nodes = frame.nodes.map((node, place) => (place === look.nextNode ? node : { ...node, timers: [] }));
  const shown = isPhased ? { ...scene, frame: { ...frame, nodes } } : scene;
  layout.nodes.forEach((place, node) =>
    drawCard(pen, { ...figure.tiles[node], parts: [], ...(isPhased && { chip: "" }) }, place, shown, () => null),
  );
}
