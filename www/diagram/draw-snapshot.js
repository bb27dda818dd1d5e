// The cut of a snapshot: a line through the moments at which the nodes recorded their states. The snapshot holds
// all that lies to its left.

import { widthOf } from "./labels.js";
import { laneY } from "./layout.js";

/**
 * @typedef {import("./draw.js").Look} Look
 * @typedef {import("./scene.js").Scene} Scene
 * @typedef {import("./layout.js").Layout} Layout
 */

/** A node records just before it takes or sends a marker, so the cut passes so many pixels left of that action. */
const BEFORE = 6;

/** @param {CanvasRenderingContext2D} context @param {Scene} scene @param {Layout} layout @param {Look} look */
export function drawSnapshot(context, { snapshot }, layout, look) {
  if (snapshot.length === 0) return;
  context.save();
  context.strokeStyle = look.colours.vote;
  context.lineWidth = 3;
  context.beginPath();
  snapshot.forEach(({ x, node }, place) => {
    const [y, reach] = [laneY(layout, node), layout.laneStep / 4];
    // The line must not cross the lane of a node that has not recorded.
    if (snapshot[place - 1]?.node === node - 1) context.lineTo(x - BEFORE, y - reach);
    else context.moveTo(x - BEFORE, y - reach);
    context.lineTo(x - BEFORE, y + reach);
  });
  context.stroke();
  if (snapshot.length === layout.nodes) {
    context.lineTo(0, laneY(layout, layout.nodes - 1) + layout.laneStep / 4);
    context.lineTo(0, laneY(layout, 0) - layout.laneStep / 4);
    context.globalAlpha *= 0.15;
    context.fillStyle = look.colours.vote;
    context.fill();
  }
  context.restore();
}

/**
 * @param {CanvasRenderingContext2D} context @param {Scene} scene @param {Layout} layout @param {Look} look
 * @param {import("./labels.js").Places} places
 */
export function drawSnapshotWord(context, { snapshot: [first] }, layout, look, places) {
  if (!first) return;
  const text = look.word("snapshot");
  const [x, y] = [first.x + 9, laneY(layout, first.node) - 8];
  if (!places.take(x, y - 6, widthOf(context, text), 12)) return;
  context.fillStyle = look.colours.vote;
  context.fillText(text, x, y);
}
