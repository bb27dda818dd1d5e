// A table on a card: rows with a text and a note, or cells side by side.

import { centreOf, clamp } from "../geometry.js";
import { CELL, TEXT } from "../sizes.js";
import { addCell } from "./cell.js";
import { addPadlock, addStrikethrough } from "./value-marks.js";

/**
 * @import { Row, Table } from "../../../crates/web/types/picture.js"
 * @import { Rect } from "../geometry.js"
 * @import { Context } from "../layouts/context.js"
 */

/** @type {(context: Context, table: Table, box: Rect, lines: number) => void} */
export function addTable(context, table, box, lines) {
  if (table.style === "columns") return addColumns(context, table, box, lines);
  const gap = box.h / lines > 28 ? CELL.gap + 2 : CELL.gap;
  const pitch = (box.h + gap) / lines;
  const rows = table.rows.slice(-table.capacity);
  // If not all rows fit, values that still exist come before lost ones.
  if (rows.length > lines) rows.sort((a, b) => Number(a.state === "gone") - Number(b.state === "gone"));
  rows.slice(0, lines).forEach((row, index) => {
    const rect = { ...box, y: box.y + index * pitch, h: pitch - gap };
    const hidden = index === lines - 1 ? table.rows.length - lines : 0;
    context.scene.group({ key: row.id, role: "row" }, () =>
      addRow(context, row, rect, table.style === "values", hidden),
    );
  });
}

/** @type {(context: Context, row: Row, box: Rect, noteIsValue: boolean, hiddenRows: number) => void} */
function addRow(context, row, box, noteIsValue, hiddenRows) {
  const { scene, measurer, small: size } = context;
  const colour = addCell(scene, row, box, { strikesText: true });
  const padding = box.w < 10 * size ? CELL.compactPadding : CELL.padding;
  const line = { left: box.x + padding, right: box.x + box.w - padding, y: centreOf(box).y };
  if (row.state === "locked") {
    addPadlock(scene, { x: line.left + size / 2, y: line.y }, size, colour);
    line.left += 1.2 * size + CELL.gap;
  }
  if (hiddenRows > 0) {
    const w = measurer.width(`+${hiddenRows}`, { size }) + 2 * CELL.compactPadding;
    const counter = { ...box, x: box.x + box.w - w, w };
    scene.rect(counter, { radius: CELL.radius, fill: "panel", stroke: "soft" });
    scene.text(`+${hiddenRows}`, centreOf(counter), { size, colour: "soft", align: "center" });
    line.right = counter.x - CELL.compactPadding;
  }
  const isPresent = row.state !== "missing";
  const isNoteBold = (noteIsValue && isPresent) || row.state === "open" || row.state === "locked";
  addRowTexts(context, row, line, {
    text: { size, colour, weight: isPresent && !noteIsValue ? 700 : 400 },
    note: { size, colour: row.state === "bad" ? "bad" : colour, weight: isNoteBold ? 700 : 400, align: "right" },
  });
}

/**
 * @param {Context} context
 * @param {Row} row
 * @param {import("./header.js").Line} line
 * @param {Record<"text" | "note", import("../scene.js").TextStyle>} styles
 */
function addRowTexts({ scene, measurer, small, em }, row, { left, right, y }, styles) {
  const whole = { text: row.version ? `${row.version} · ${row.text}` : row.text, note: row.note };
  const stepWidth = row.step ? TEXT.stepWidthEm * small : 0;
  const variants = [whole, ...row.shorter].map(({ text, note }) => {
    const [textWidth, noteWidth] = [measurer.width(text, styles.text), measurer.width(note, styles.note)];
    const available = right - left - (note ? stepWidth + 2 * CELL.gap : 0);
    return { text, note, textWidth, noteWidth, available, scale: Math.min(1, available / (textWidth + noteWidth)) };
  });
  const fitting = variants.find(({ scale }) => scale >= TEXT.minScale);
  const { text, note, textWidth, noteWidth, available, scale } = fitting ?? variants[variants.length - 1];
  // If nothing fits, the longer of text and note is truncated.
  const noteSpace = fitting
    ? noteWidth * scale
    : Math.min(noteWidth * TEXT.minScale, Math.max(available / 2, available - textWidth));
  const enlargesValue = row.version && fitting === variants[0] && (textWidth * em) / small + noteWidth <= available;
  if (enlargesValue) left += scene.text(row.version, { x: left, y }, { ...styles.text, weight: 400 }) + em / 2;
  const style = { ...styles.text, size: enlargesValue ? em : small, maxWidth: available - noteSpace };
  const width = scene.text(enlargesValue ? row.text : text, { x: left, y }, style);
  if (row.state === "gone") addStrikethrough(scene, { x: left, y }, width, "bad");
  if (note) scene.text(note, { x: right, y }, { ...styles.note, step: row.step, maxWidth: noteSpace + stepWidth });
}

/** Cells side by side, each above its note. Too many cells wrap, and lose their notes. @type {typeof addTable} */
function addColumns({ scene, measurer, em, small }, { rows: cells }, box, lines) {
  const { gap } = CELL;
  const widest = Math.max(...cells.map(({ text }) => measurer.width(text, { size: small, weight: 700 })));
  const rows = cells.length * (widest + 3 * gap) > box.w ? Math.min(lines, cells.length) : 1;
  const columns = Math.ceil(cells.length / rows);
  const [w, h] = [(box.w + gap) / columns - gap, (box.h + gap) / rows - gap];
  const maxWidth = w - gap;
  const hasNotes = lines > rows && cells.every(({ note }) => measurer.fits(note, { size: small }, maxWidth));
  const size = hasNotes ? clamp((small * (maxWidth - em)) / widest, small, 1.5 * em) : small;
  cells.forEach((cell, index) => {
    const [x, y] = [box.x + (index % columns) * (w + gap), box.y + Math.floor(index / columns) * (h + gap)];
    scene.group({ key: cell.id, role: "row" }, () => {
      const style = { colour: addCell(scene, cell, { x, y, w, h }), maxWidth, align: /** @type {const} */ ("center") };
      scene.text(cell.text, { x: x + w / 2, y: y + (hasNotes ? 0.36 : 0.5) * h }, { ...style, size, weight: 700 });
      if (hasNotes) scene.text(cell.note, { x: x + w / 2, y: y + 0.76 * h }, { ...style, size: small });
    });
  });
}
