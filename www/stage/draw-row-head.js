// Draws the head of a row: that of a card, with less in it where the rows are many.

import { colourOfPeriod } from "../lib/theme.js";
import { periodLed } from "./beside-rows.js";
import { drawHead } from "./draw-card.js";
import { isLeader, partOfKind } from "./figure.js";
import { font, paint, roundRect, textWidth } from "./pen.js";

/** From so many nodes on, a period is named only where it is not the leader's. */
const MANY = 7;

/**
 * @param {import("./pen.js").Context} pen
 * @param {import("./figure.js").Tile} tile
 * @param {import("./place.js").Rect} whole
 * @param {import("./scene.js").Scene} scene
 * @param {import("./rows.js").Rows} rows
 */
export function drawRowHead(pen, tile, whole, scene, { panel }) {
  const { frame, layout, colours } = scene;
  const { em } = layout;
  const node = frame.nodes[tile.node];
  const [isDown, leads] = [node.status === "down", isLeader(tile, node)];
  const isUsual = layout.count >= MANY && node.view.period === periodLed(scene);
  // Beside the panel, which names the leader's period, a head of one line has room for a word instead.
  const hasSigns = node.status === "paused" || node.diskHeld || node.clockRate !== 1000;
  const fits = textWidth(pen, node.view.role, font(layout.small)) <= whole.w - 4.5 * em;
  const isFlat = panel && whole.h < 3.2 * em && !hasSigns && (isDown || (leads && isUsual && fits));
  const isBare = isFlat || (isUsual && !leads);
  const hasKey = tile.chip === null && tile.colour > 0 && !leads;
  const inset = hasKey && !layout.narrow ? 0.6 * em : 0;
  const box = { ...whole, x: whole.x + inset, w: whole.w - inset, isFlat };
  if (hasKey && !isDown) {
    // The key to the colours of the entries lies behind the name.
    const lines = box.h < 3.2 * em ? 1 : box.w < 7.6 * em && box.h >= 4.6 * em ? 3 : 2;
    const y = box.y + box.h / 2 - ((lines - 1) / 2) * Math.min(1.55 * em, (box.h - 6) / lines);
    const pad = box.w < 7 * em ? 6 : 0.6 * em;
    const w = textWidth(pen, node.name, font(1.2 * em, 700)) + 2 * (pad - 3);
    roundRect(pen, box.x + 3, y - 0.8 * em, w, 1.6 * em, 0.8 * em);
    paint(pen, colourOfPeriod(colours, tile.colour));
  }
  const shown = isBare ? { ...tile, chip: tile.chip ?? "", status: isFlat ? node.view.role : tile.status } : tile;
  drawHead(pen, shown, box, scene, layout.narrow ? undefined : partOfKind(tile, "tally"));
}
