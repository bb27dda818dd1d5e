// Draws the last entries of a log on a card, preceded by the number of earlier entries that do not fit.

import { centreOf, clamp, sum } from "../geometry.js";
import { CELL } from "../sizes.js";
import { addCell } from "./cell.js";

/**
 * @param {import("../layouts/context.js").Context} context
 * @param {import("../../../crates/web/types/picture.js").Log} log
 * @param {import("../geometry.js").Rect} box
 * @param {number} [maxGrowthEm] of a cell, if there is space left
 */
export function addLog({ scene, measurer, small: size }, log, box, maxGrowthEm = CELL.minWidthEm) {
  const cells = log.entries
    .filter(({ state }) => state !== "gone")
    .map((entry) => {
      const texts = entry.last > entry.first ? [`${entry.first}–${entry.last}`] : [entry.text, ...entry.shorter];
      return {
        entry,
        texts,
        w: Math.max(CELL.minWidthEm * size, measurer.width(texts[0], { size }) + 2 * CELL.radius),
      };
    });
  const skipped = () => (cells[0]?.entry.first > 1 ? `+${cells[0].entry.first - 1} ` : "");
  const spare = () => box.w + CELL.gap - measurer.width(skipped(), { size }) - sum(cells.map(({ w }) => w + CELL.gap));
  while (cells.length > 1 && spare() < 0) cells.shift();
  scene.text(skipped().trim(), { x: box.x, y: centreOf(box).y }, { size, colour: "soft" });
  let x = box.x + measurer.width(skipped(), { size });
  const extra = clamp(spare() / cells.length, -box.w, maxGrowthEm * size);
  for (const { entry, texts, w } of cells) {
    const rect = { ...box, x, w: w + extra };
    scene.group({ key: entry.id, role: "entry" }, () => {
      const colour = addCell(scene, entry, rect);
      scene.text(texts, centreOf(rect), { size, colour, align: "center", maxWidth: rect.w - CELL.compactPadding });
    });
    x += rect.w + CELL.gap;
  }
}
