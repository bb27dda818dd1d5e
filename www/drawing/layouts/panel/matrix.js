// A matrix of what each node believes about each node, above a row with the truth.

import { centreOf, clamp, inflate } from "../../geometry.js";
import { cellStyle } from "../../parts/cell.js";
import { MATRIX } from "../../sizes/panel.js";

/**
 * @import { Matrix, MatrixCell } from "../../../../crates/web/types/picture.js"
 * @import { Rect } from "../../geometry.js"
 * @import { Context } from "../context.js"
 */

/** @type {(context: Context, matrix: Matrix, box: Rect) => void} */
export function addMatrix(context, { id, columns, rows, truth }, box) {
  const { scene, em, small, count } = context;
  const size = clamp(Math.min(box.w / 7.5, box.h / MATRIX.largeEm) / (count + 1), small, em);
  const headingWidth = Math.min(MATRIX.headingWidthEm * size, box.w / (count + 1));
  const top = { ...box, w: headingWidth, h: Math.min(MATRIX.headingHeightEm * size, box.h / (count + 2)) };
  const bottom = { ...top, y: box.y + box.h - top.h };
  const [w, h] = [(box.w - top.w) / count, (box.h - 2 * top.h) / count];
  /** @type {(heading: Rect, column: number) => Rect} */
  const cellBox = (heading, column) => inflate({ ...heading, x: box.x + top.w + column * w, w }, -MATRIX.padding);
  const hasNews = rows.some(({ cells }) => cells.some(({ colour }) => colour > 0));
  const bold = { size, weight: 700 };

  scene.placer.reserve(box);
  scene.group({ key: "matrix", role: "matrix" }, () => {
    columns.forEach((cell, column) => addTexts(context, cell, cellBox(top, column), bold));
    rows.forEach(({ heading, cells }, row) => {
      const left = { ...top, y: top.y + top.h + row * h, h };
      addTexts(context, heading, inflate(left, 0, -MATRIX.padding), bold);
      cells.forEach((cell, column) => {
        const style = cellStyle(cell);
        // If the nodes disagree somewhere, the cells on which they all agree are faded.
        if (hasNews && cell.colour === 0) [style.stroke, style.colour] = ["line", "soft"];
        scene.group({ key: `${id}.${row}.${column}`, role: "belief" }, () => {
          scene.rect(cellBox(left, column), style);
          addTexts(context, cell, cellBox(left, column), {
            size,
            colour: style.colour,
            weight: cell.colour > 0 ? 700 : 400,
          });
        });
      });
    });
    scene.path(
      [box.x, box.x + box.w].map((x) => ({ x, y: bottom.y + 1 })),
      { stroke: "soft" },
    );
    addTexts(context, truth.heading, bottom, { ...bold, colour: "soft" });
    truth.cells.forEach((cell, column) =>
      addTexts(context, cell, cellBox(bottom, column), { ...bold, colour: cell.state === "bad" ? "bad" : "ok" }),
    );
  });
}

/** A cell's text, above its note if both fit. @type {(context: Context, cell: MatrixCell, box: Rect, style: import("../../scene.js").TextStyle) => void} */
function addTexts({ scene, measurer, small }, { texts, notes, colour }, box, font) {
  const [{ x, y }, { size }, maxWidth] = [centreOf(box), font, box.w - 2 * MATRIX.padding];
  const style = { ...font, maxWidth, align: /** @type {const} */ ("center") };
  const text = measurer.firstFitting(texts, font, maxWidth) ?? "";
  const note = box.h >= MATRIX.twoLinesEm * size && measurer.firstFitting(notes, { size }, maxWidth);
  if (!note) return void scene.text(text, { x, y }, style);
  const scale = box.h >= MATRIX.largeEm * size && 1.2 * measurer.width(text, font) <= maxWidth ? 1.2 : 1;
  const isBold = colour > 0 && measurer.fits(note, { size: small, weight: 700 }, maxWidth);
  const offset = 0.6 * scale * size;
  scene.text(text, { x, y: y - offset }, { ...style, size: scale * size });
  scene.text(note, { x, y: y + offset }, { ...style, size: small, weight: isBold ? 700 : 400 });
}
