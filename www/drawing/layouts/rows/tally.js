// Shows the votes that a node is collecting for a quorum. A row has no space for a disc per vote, so the votes of one
// node are drawn outside the rows.

import { centreOf, overlaps } from "../../geometry.js";
import { addTally } from "../../parts/tally.js";
import { ROWS_TALLY } from "../../sizes/rows.js";
import { partOf } from "../context.js";

/**
 * @import { Rect } from "../../geometry.js"
 * @import { RowsContext } from "./rows.js"
 */

/**
 * Returns the box for a node's vote count: beside the node's row, below the detail view, or in the footer.
 * @type {(context: RowsContext, node: number) => Rect}
 */
function tallyBox({ variant, block, bounds, margin, tiles, small }, node) {
  const { gap, heightEm, widthEm } = ROWS_TALLY;
  const [h, bottom] = [heightEm * small, bounds.y + bounds.h];
  const beside = { x: block.x + block.w + gap, w: Math.min(margin - gap, widthEm * small), h };
  if (variant === "margin") return { ...beside, y: Math.min(centreOf(tiles[node]).y - h / 2, bottom - h) };
  if (margin > 0) return { ...beside, y: bottom - h };
  const y = variant === "detail" ? bottom - h : Math.min(bottom - h, block.y + block.h + gap);
  return { x: block.x, y, w: Math.min(block.w, widthEm * small), h };
}

/**
 * Draws one incomplete vote count: that of the node that has just acted, or else the fullest. Nothing is drawn if
 * callouts or groups need the space.
 * @param {RowsContext} context
 */
export function addOpenTally(context) {
  const { scene, rows, frame, variant, block, callouts, groups, small: size, t } = context;
  if (!["margin", "detail", "footer"].includes(variant) || callouts.length + groups.length > 0) return;
  // In a still picture, a quorum that was reached earlier would seem to be what the caption describes.
  const hidesReached = context.isStill && !context.figure.traces.some(({ kind }) => kind === "counted");
  const open = rows.flatMap(({ tile, node }) => {
    const tally = partOf(tile, "tally");
    if (hidesReached && tally?.isReached) return [];
    return tally && tally.count < tally.slots && frame.nodes[node].status !== "down" ? { node, tally } : [];
  });
  const shown =
    open.find(({ node }) => node === frame.last.touched) ?? open.sort((a, b) => b.tally.count - a.tally.count).at(0);
  if (!shown) return;
  const box = tallyBox(context, shown.node);
  if (overlaps(box, block)) return;
  scene.placer.reserve(box);
  scene.group({ key: "open tally", role: "tally" }, () => {
    const title = t("rows.tally", { node: frame.nodes[shown.node].name, name: shown.tally.name });
    const h = ROWS_TALLY.titleEm * size;
    scene.text([title, shown.tally.name], { x: box.x, y: box.y + size / 3 }, { size, colour: "soft", maxWidth: box.w });
    addTally(context, { ...shown.tally, name: "" }, { ...box, y: box.y + h, h: box.h - h });
  });
}
