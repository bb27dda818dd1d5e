// Draws the ring that the nodes themselves form: a band through their cards.

import { paint } from "./pen.js";

/** The band's width, in em. */
const BAND = 1.1;

/** @type {import("./layout.js").Draw} */
export function drawNodeRing(pen, { layout: { nodes, box, em }, colours }) {
  if (nodes.length < 3) return;
  const mean = (/** @type {"x" | "y"} */ axis) => nodes.reduce((sum, place) => sum + place[axis], 0) / nodes.length;
  const cos = Math.cos(Math.PI / nodes.length);
  /** A bow's control point: its top lies on the ellipse through the nodes, if the box has room for that. */
  const control = (/** @type {number} */ middle, /** @type {number} */ centre, /** @type {number[]} */ [low, high]) =>
    2 * Math.max(low + BAND * em, Math.min(high - BAND * em, centre + (middle - centre) / cos)) - middle;
  pen.beginPath();
  pen.moveTo(nodes[0].x, nodes[0].y);
  nodes.forEach((from, node) => {
    const to = nodes[(node + 1) % nodes.length];
    const x = control((from.x + to.x) / 2, mean("x"), [box.left, box.right]);
    pen.quadraticCurveTo(x, control((from.y + to.y) / 2, mean("y"), [box.top, box.bottom]), to.x, to.y);
  });
  pen.globalAlpha = 0.6;
  paint(pen, null, colours.line, BAND * em);
  pen.globalAlpha = 1;
}
