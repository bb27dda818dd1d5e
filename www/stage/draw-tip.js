// Draws the tip of an arrow.

import { paint } from "./pen.js";

/**
 * @param {import("./pen.js").Context} pen
 * @param {number} x
 * @param {number} y
 * @param {number} angle in which it points
 * @param {string} colour
 * @param {number} [length]
 */
export function drawTip(pen, x, y, angle, colour, length = 9.5) {
  pen.beginPath();
  traceTip(pen, x, y, angle, length);
  paint(pen, colour);
}

/**
 * Adds a tip to the present path.
 * @param {import("./pen.js").Context} pen
 * @param {number} x
 * @param {number} y
 * @param {number} angle
 * @param {number} length
 */
export function traceTip(pen, x, y, angle, length) {
  pen.moveTo(x, y);
  for (const turn of [-0.42, 0.42])
    pen.lineTo(x - length * Math.cos(angle + turn), y - length * Math.sin(angle + turn));
}
