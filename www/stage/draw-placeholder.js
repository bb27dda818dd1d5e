// Draws the small place that is kept for a role that a node does not play, while a message or the user points at it.

import { RADIUS } from "./draw-card.js";
import { paint, roundRect, write } from "./pen.js";

/**
 * @param {import("./pen.js").Context} pen
 * @param {import("./figure.js").Tile} tile
 * @param {import("./layout.js").Place} place
 * @param {import("./scene.js").Scene} scene
 */
export function drawPlaceholder(pen, tile, { x, y, w, h }, scene) {
  const { frame, layout, colours, placed, figure, look } = scene;
  const ends = [...placed, ...figure.arrows.map(({ to, colour }) => ({ to, kind: colour }))];
  const isEnd = ends.some(({ kind, to }) => figure.tiles[layout.ports(kind, 1, to)] === tile);
  if (!isEnd && look.hoveredNode !== tile.node && look.selectedNode !== tile.node) return;
  roundRect(pen, x - w / 2, y - h / 2, w, h, RADIUS);
  paint(pen, null, colours.line, 1.4, [2, 4]);
  write(pen, frame.nodes[tile.node].name, x, y, { size: layout.small, colour: colours.soft, align: "center" });
}
