// The arrangement with a panel: the nodes on their circle, and a ring or a matrix beside them, on a phone above them.

import { circleLayout } from "./circle.js";
import { drawMatrix } from "./draw-matrix.js";
import { drawRing } from "./draw-ring.js";
import { partOfKind } from "./figure.js";

/** The least sizes, in px: of a ring, and of a matrix's column and row. */
const LEAST = { ring: 220, column: 58, row: 24 };

/**
 * @param {import("./layout.js").Room} room
 * @returns {import("./layout.js").Arranged | null}
 */
function arrange(room) {
  const { figure, count, box, narrow } = room;
  const [wide, high] = [box.right - box.left, box.bottom - box.top];
  const isRing = Boolean(partOfKind(figure, "ring"));
  const w = narrow ? wide : Math.min(wide * 0.44, isRing ? high : 130 * (count + 1));
  const h = narrow ? (isRing ? 240 : 34 * (count + 2)) : isRing ? w : Math.min(high, 84 * (count + 1));
  if (isRing ? Math.min(w, h) < LEAST.ring : w < LEAST.column * (count + 1) || h < LEAST.row * (count + 2)) return null;
  const panel = { x: box.right - w, y: narrow ? box.top : box.top + (high - h) / 2, w, h };
  const rest = narrow ? { ...box, top: box.top + h + 10 } : { ...box, right: panel.x - 24 };
  const arranged = circleLayout({ ...room, box: rest });
  const draw = isRing ? drawRing : drawMatrix;
  return arranged && { ...arranged, reserved: [panel], drawBehind: (pen, scene) => draw(pen, panel, scene) };
}

export default { arrange };
