// Draws a matrix: a cell for each pair of nodes, with headings above and on the left, and a last row below a line.

import { drawCell } from "./draw-parts.js";
import { partOfKind } from "./figure.js";
import { CLOSEST, font, paint, textWidth, write } from "./pen.js";

/**
 * @param {import("./pen.js").Context} pen
 * @param {import("./place.js").Rect} box
 * @param {import("./scene.js").Scene} scene
 */
export function drawMatrix(pen, box, { figure, layout, colours }) {
  const matrix = partOfKind(figure, "matrix");
  if (!matrix) return;
  const { size: count, name } = matrix;
  // The type grows with the cells.
  const small = Math.max(layout.small, Math.min(layout.em, box.w / (count + 1) / 7.5, box.h / (count + 1) / 4));
  const isQuiet = matrix.cells.every(({ colour }) => colour === 0);
  const edge = Math.min(2 * small, box.h / (count + 2));
  const first = Math.min(5 * small, box.w / (count + 1));
  const [w, h] = [(box.w - first) / count, (box.h - 2 * edge) / count];
  const fitting = (/** @type {string[]} */ texts, /** @type {number} */ room, weight = 400) =>
    texts.find((text) => textWidth(pen, text, font(small, weight)) * CLOSEST <= room) ?? "";
  for (const cell of matrix.cells) {
    const { at, to, text, note } = cell;
    const [isTop, isLast] = [at === 0, at > count];
    const room = {
      x: to === 0 ? box.x : box.x + first + (to - 1) * w + 2,
      y: isTop ? box.y : box.y + edge + (at - 1) * h + 2,
      w: (to === 0 ? first : w) - 4,
      h: (isTop || isLast ? edge : h) - 4,
    };
    const isInner = !isTop && !isLast && to > 0;
    const truth = cell.state === "bad" ? colours.bad : to > 0 ? colours.ok : colours.soft;
    // Beside a disagreement, what all agree on steps back.
    const inks = isQuiet || cell.colour > 0 ? colours : { ...colours, ink: colours.soft, soft: colours.line };
    const colour = isInner ? drawCell(pen, cell, room, inks) : isLast ? truth : colours.ink;
    const style = { size: small, colour, room: room.w - (to > 0 ? 4 : 0), align: /** @type {const} */ ("center") };
    const weight = isInner && cell.colour === 0 ? 400 : 700;
    const sign = cell.state === "bad" ? "✗" : "✓";
    const brief = !isLast ? text.slice(0, 4) : to > 0 ? sign : text.slice(text.lastIndexOf(" ") + 1);
    const title = fitting([...(isTop ? [`${note} ${text}`] : []), text, brief], style.room, weight);
    const notes = isInner && note ? [`${name} ${note}`.trim(), note] : [note];
    const remark = room.h >= 2.3 * small && !isTop ? fitting(notes, style.room) : "";
    const [x, y] = [room.x + room.w / 2, room.y + room.h / 2];
    const isLarge = remark && room.h >= 4 * small && textWidth(pen, title, font(1.2 * small, weight)) <= style.room;
    write(pen, title, x, y - (remark ? 0.62 * small : 0), { ...style, size: isLarge ? 1.2 * small : small, weight });
    const isNews =
      isInner && cell.colour > 0 && textWidth(pen, remark, font(layout.small, 700)) * CLOSEST <= style.room - 8;
    const below = { size: layout.small, weight: isNews ? 700 : 400, room: isNews ? style.room - 8 : style.room };
    write(pen, remark, x, y + (isLarge ? 0.8 : 0.62) * small, { ...style, ...below });
  }
  pen.beginPath();
  pen.moveTo(box.x, box.y + box.h - edge + 1);
  pen.lineTo(box.x + box.w, box.y + box.h - edge + 1);
  paint(pen, null, colours.soft);
}
