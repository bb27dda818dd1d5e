// Where logs are rows, a callout stands beside or below them all, and can point at one entry.

import { drawTip } from "./draw-tip.js";
import { overlaps, shareOf } from "./log-columns.js";
import { paint } from "./pen.js";
import { rectOf } from "./place.js";

/**
 * Leads from the row of each callout, or from below the entry that it names, to the beginning of its own line.
 * @param {import("./pen.js").Context} pen
 * @param {import("./scene.js").Scene} scene
 * @param {import("./log-columns.js").Column[]} columns
 */
export function pointAtEntries(pen, { annotations, layout, colours }, columns) {
  for (const { node, index = 0, near, rect } of annotations) {
    // The node apart has no row, and its callout's own line reaches it.
    if (node === undefined || near.h > 0) continue;
    const [row, entry] = [rectOf(layout, node), { at: index, to: index }];
    const column = columns.find((one) => overlaps(one, entry));
    const share = column && shareOf(column, entry);
    const [right, y] = [row.x + row.w, share ? row.y + row.h + 3 : row.y + row.h / 2];
    pen.beginPath();
    pen.moveTo(share ? share.x + share.w / 2 : right, y);
    for (const corner of [y, near.y]) pen.lineTo(right + 5, corner);
    pen.lineTo(Math.max(near.x, Math.min(near.x + near.w, rect.x + rect.w / 2)), near.y);
    paint(pen, null, colours.client, 2);
    if (share) drawTip(pen, share.x + share.w / 2, y - 12, -Math.PI / 2, colours.client, 14);
  }
}
