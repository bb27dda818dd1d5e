// Draws the head of a row: that of a card, with less in it where the rows are many.

import { periodLed } from "./beside-rows.js";
import { drawHead } from "./draw-card.js";
import { isLeader, partOfKind } from "./figure.js";
import { font, textWidth } from "./pen.js";

/** From so many nodes on, a period is named only where it is not the leader's. */
const MANY = 7;

/**
 * @param {import("./pen.js").Context} pen
 * @param {import("./figure.js").Tile} tile
 * @param {import("./place.js").Rect} whole
 * @param {import("./scene.js").Scene} scene
 * @param {import("./rows.js").Rows} rows
 */
export function drawRowHead(pen, tile, whole, scene, { panel, apart }) {
  const { frame, layout, look } = scene;
  const { em } = layout;
  const node = frame.nodes[tile.node];
  const [isDown, leads] = [node.status === "down", isLeader(tile, node)];
  // Beside the panel, whose summary names a node's period, a follower's earlier one is left out as well.
  const ahead = node.view.period - periodLed(scene);
  const isUsual = layout.count >= MANY && (ahead === 0 || (ahead < 0 && Boolean(panel) && tile.tier === 0));
  // Beside the panel, which names the leader's period, a head of one line has room for a word instead.
  const hasSigns = node.status === "paused" || node.diskHeld || node.clockRate !== 1000;
  const fits = textWidth(pen, node.view.role, font(layout.small)) <= whole.w - (leads ? 4.5 : 3.2) * em;
  const isFlat = panel && whole.h < 3.2 * em && !hasSigns && (isDown || (leads ? isUsual && fits : !isUsual));
  // The card of a node apart names the period for all rows that share it.
  const isShared = node.view.period === frame.nodes[apart]?.view.period;
  const isBare = isFlat || isShared || (isUsual && !leads);
  const hasKey = tile.chip === null && tile.colour > 0 && !leads;
  const inset = hasKey && !layout.narrow ? 0.6 * em : 0;
  const box = { ...whole, x: whole.x + inset, w: whole.w - inset, isFlat, hasKey };
  // Beside small entries, a period in its colour would pass for one of them.
  const namesRole = (tile.tier > 0 && fits) || leads || !look.words.period;
  const word = namesRole ? node.view.role : `${look.words.period} ${node.view.period}`;
  const shown = isBare ? { ...tile, chip: tile.chip ?? "", status: isFlat ? word : tile.status } : tile;
  // A flat head leaves the count to the panel.
  drawHead(pen, shown, box, scene, layout.narrow || isFlat ? undefined : partOfKind(tile, "tally"));
}
