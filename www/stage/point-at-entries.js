// Where logs are rows, a callout can point at one entry. Elsewhere it points at the node.

import { paint, roundRect } from "./pen.js";

/**
 * Outlines each entry that a callout names, and leads from there along the row's lower edge to the callout's line.
 * @param {import("./pen.js").Context} pen
 * @param {import("./scene.js").Scene} scene
 * @param {{at: number, to: number, x: number, w: number}[]} columns
 */
export function pointAtEntries(pen, { annotations, colours }, columns) {
  for (const { index = 0, near: row, rect } of annotations) {
    const column = columns.find(({ at, to }) => at <= index && index <= to);
    if (!column) continue;
    const within = (/** @type {number} */ value, /** @type {number} */ least, /** @type {number} */ size) =>
      Math.max(least, Math.min(least + size, value));
    const [x, y] = [within(rect.x + rect.w / 2, row.x, row.w), within(rect.y + rect.h / 2, row.y, row.h)];
    const edge = y === row.y ? row.y : row.y + row.h;
    roundRect(pen, column.x, row.y, column.w, row.h, 8);
    paint(pen, null, colours.client, 4);
    pen.beginPath();
    pen.moveTo(column.x + column.w / 2, edge);
    pen.lineTo(x, edge);
    pen.lineTo(x, y);
    paint(pen, null, colours.client, 3);
  }
}
