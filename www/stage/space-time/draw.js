// Draws a space-time figure: the shapes that were composed, and the ways of the messages in flight.

import { colourOfPeriod } from "../../lib/theme.js";
import { drawCard } from "../draw-card.js";
import { drawIcon, paint, roundRect, write } from "../pen.js";
import { pillOf, touches } from "../place.js";
import { pieceOf } from "./arrows.js";
import { middleOf } from "./board.js";
import { pictureOf } from "./picture.js";

/**
 * @typedef {import("../pen.js").Context} Pen
 * @typedef {import("./board.js").Point} Point
 */

/**
 * @param {Pen} pen
 * @param {import("./board.js").Shape} shape
 * @param {import("../pen.js").Colours} colours
 */
function drawShape(pen, shape, colours) {
  const ink = (/** @type {import("./board.js").Ink | undefined} */ name) =>
    name === undefined ? null : typeof name === "number" ? colourOfPeriod(colours, name) : colours[name];
  const [fill, stroke] = [ink(shape.fill), ink(shape.stroke)];
  pen.globalAlpha = shape.alpha ?? 1;
  if ("points" in shape) {
    trace(pen, shape.points);
    paint(pen, fill, stroke, shape.width, shape.dash);
    if (shape.hasTip) {
      trace(pen, tipOf(shape.points.slice(-2), 6 + 2 * (shape.width ?? 1)));
      paint(pen, stroke);
    }
  } else if (shape.icon) {
    const { x, y } = middleOf(shape.rect);
    drawIcon(pen, shape.icon, x, y, shape.rect.w, stroke ?? colours.ink, 2.4);
  } else {
    const { x, y, w, h } = shape.rect;
    roundRect(pen, x, y, w, h, shape.radius ?? 0);
    paint(pen, fill, stroke, shape.width, shape.dash);
    for (const { text, x: at, y: line, colour, ...style } of shape.texts ?? [])
      write(pen, text, at, line, { align: "center", ...style, colour: ink(colour) ?? colours.ink });
  }
  pen.globalAlpha = 1;
}

/** @param {Pen} pen @param {Point[]} points */
function trace(pen, points) {
  pen.beginPath();
  points.forEach(({ x, y }, place) => (place === 0 ? pen.moveTo(x, y) : pen.lineTo(x, y)));
}

/** The tip of an arrow. @param {Point[]} line @param {number} long */
function tipOf([from, to], long) {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const corner = (/** @type {number} */ turn) => ({
    x: to.x - long * Math.cos(angle + turn),
    y: to.y - long * Math.sin(angle + turn),
  });
  return [to, corner(0.4), corner(-0.4)];
}

/** @type {import("../layout.js").Draw} */
export function drawSpaceTime(pen, { layout, colours, placed, focus }) {
  const picture = pictureOf(layout);
  if (!picture) return;
  const { board, ways } = picture;
  const draw = (/** @type {import("./board.js").Shape} */ shape) => drawShape(pen, shape, colours);
  pen.lineCap = pen.lineJoin = "round";
  board.layers.ground.forEach(draw);
  board.layers.lines.forEach(draw);
  const byId = new Map(ways.map((way) => [way.arrow.id, way]));
  for (const message of placed) {
    const way = /** @type {import("./arrows.js").Way} */ (byId.get(message.id));
    const inFocus = message.id === focus.hovered || message.id === focus.selected;
    const look = {
      stroke: way.arrow.isForged ? "bad" : way.colour,
      width: inFocus ? 2.6 : 1.5,
      alpha: way.isFaint ? 0.35 : 1,
    };
    draw(/** @type {import("./board.js").Outline} */ ({ ...look, points: pieceOf(way, 0, message.part) }));
    if (!message.lost)
      draw(
        /** @type {import("./board.js").Outline} */ ({
          ...look,
          points: pieceOf(way, message.part, 1),
          dash: [0.5, 5.5],
          hasTip: true,
        }),
      );
  }
  board.layers.bars.forEach(draw);
  const labels = placed.filter(({ text }) => text !== "").map(pillOf);
  for (const shape of board.layers.boxes)
    if (!("yields" in shape && shape.yields && labels.some((label) => touches(label, shape.rect, 2)))) draw(shape);
}

/** The nodes' cards without their parts, which the lanes show. @type {import("../layout.js").Draw} */
export function drawHeads(pen, scene) {
  scene.layout.nodes.forEach((place, node) =>
    drawCard(pen, { ...scene.figure.tiles[node], parts: [] }, place, scene, () => null),
  );
}
