// Draws one column of one log: an entry, an entry with its replacement, or a fold (several entries collapsed into one
// column).

import { centreOf, inflate } from "../../geometry.js";
import { addCell } from "../../parts/cell.js";
import { periodTexts } from "../../parts/header.js";
import { addPadlock, addStrikethrough } from "../../parts/value-marks.js";
import { periodColour } from "../../scene.js";
import { CELL, TEXT } from "../../sizes.js";
import { ROWS_ENTRY } from "../../sizes/rows.js";
import { keepEnd } from "./shortening.js";
import { extentIn } from "./columns.js";
import { isInConflict, runsOf } from "./content.js";

/**
 * @import { Entry } from "../../../../crates/web/types/picture.js"
 * @import { Rect } from "../../geometry.js"
 * @import { Span } from "./columns.js"
 * @import { RowsContext } from "./rows.js"
 * @typedef {"values" | "both" | "periods"} Labelling the texts that the entries of a log show
 */

/** The entry at an index, beside or below the lost entry that it replaced. @type {(context: RowsContext, entries: Entry[], box: Rect, labelling: Labelling) => void} */
export function addSingle(context, entries, box, labelling) {
  const { scene, small } = context;
  const { arrowWidth, besideFromEm, stackedFromEm } = ROWS_ENTRY;
  /** @type {(entry: Entry, rect: Rect) => void} */
  const add = (entry, rect) =>
    scene.group({ key: entry.id, role: "entry" }, () => addEntry(context, entry, rect, labelling));
  const lost = entries.find(({ state }) => state === "gone");
  const current = entries.findLast(({ state }) => state !== "gone");
  const isBeside = box.w >= besideFromEm * small;
  if (!lost || !current || (!isBeside && box.h < stackedFromEm * small)) return add(current ?? entries[0], box);
  const half = isBeside ? { ...box, w: (box.w - arrowWidth) / 2 } : { ...box, h: box.h / 2 - 1 };
  add(lost, half);
  add(current, { ...half, x: box.x + box.w - half.w, y: box.y + box.h - half.h });
  if (!isBeside) return;
  const { x, y } = centreOf(box);
  const points = [-1, 1].map((side) => ({ x: x + side * (arrowWidth / 2 - CELL.gap), y }));
  scene.group({ key: `${lost.id} arrow` }, () => scene.path(points, { stroke: "bad", lineWidth: 2, arrow: true }));
}

/**
 * Returns the lines of an entry's value. A value that does not fit is replaced by a shorter form, or else wrapped, or
 * else cut off at its beginning.
 * @type {(context: RowsContext, entry: Entry, maxWidth: number, capacity: number) => string[]}
 */
function valueLines({ measurer, small: size }, { text, shorter, state, isNoOp }, maxWidth, capacity) {
  const font = { size, weight: state === "missing" ? 400 : 700 };
  const fit = (/** @type {string[]} */ lines) =>
    lines.length <= capacity && lines.every((line) => measurer.fits(line, font, maxWidth));
  const value = measurer.firstFitting([text, ...shorter], font, maxWidth);
  if (value) return [value];
  const ending = isNoOp || state === "missing" ? [] : [measurer.truncate(text, font, maxWidth, keepEnd)];
  return [measurer.wrap(text, font, maxWidth), ending].find(fit) ?? [];
}

/**
 * Returns an entry's lines of text: its value, and notes in the remaining lines. The epoch appears as a bare number
 * only if no entry shows a value, with which the number could be confused.
 * @type {(context: RowsContext, entry: Entry, box: Rect, labelling: Labelling) => {values: string[], notes: string[]}}
 */
function linesOf(context, entry, box, labelling) {
  const { measurer, small: size } = context;
  if (labelling === "periods") return { values: [String(entry.colour)], notes: [] };
  const maxWidth = box.w - CELL.compactPadding;
  const capacity = Math.max(1, Math.floor(box.h / (TEXT.lineHeightEm * size)));
  const values = valueLines(context, entry, maxWidth, capacity);
  const fits = (/** @type {string} */ text) => measurer.fits(text, { size }, maxWidth - 2);
  const wrapped = entry.noteLines.flatMap((line) => (fits(line) ? line : measurer.wrap(line, { size }, maxWidth)));
  const own =
    wrapped.every(fits) && values.length + wrapped.length <= capacity ? wrapped : entry.noteLines.filter(fits);
  // With many rows of small cells, only the colour shows an entry's epoch.
  const isCrowded =
    context.hasManyRows && !entry.isNoOp && values.length > 0 && box.w < ROWS_ENTRY.largeEm * size - CELL.padding;
  const periods = labelling === "both" && entry.colour > 0 && !isCrowded ? periodTexts(context, entry.colour) : [];
  const notes =
    entry.noteLines.length > 0 ? own : periods.filter((text) => measurer.width(text, { size }) <= maxWidth).slice(0, 1);
  // An empty line keeps the space for the entry's padlock icon.
  if (entry.state === "locked" && notes.length === 0) notes.push("");
  return { values, notes: notes.slice(0, capacity - values.length) };
}

/** @type {(context: RowsContext, entry: Entry, box: Rect, labelling: Labelling) => void} */
function addEntry(context, entry, box, labelling) {
  const { scene, measurer, small, em } = context;
  const { values, notes } = linesOf(context, entry, box, labelling);
  const strikesText = entry.state === "gone" && values.length > 0 && labelling !== "periods";
  const ink = addCell(scene, entry, box, { strikesText });
  const colour = labelling === "periods" && isInConflict(entry) ? "bad" : ink;
  const [maxWidth, noteHeight] = [box.w - CELL.compactPadding, TEXT.lineHeightEm * small];
  const isMissing = entry.state === "missing";
  const weight = isMissing ? 400 : 700;
  const free = box.h - notes.length * noteHeight;
  // A shortened value keeps the small font, or it would stand out more than the complete values beside it.
  const fits = (/** @type {number} */ size) =>
    free >= ROWS_ENTRY.valueHeightEm * size && measurer.width(entry.text, { size, weight }) <= maxWidth - CELL.gap;
  const scales = labelling === "periods" ? [] : isMissing ? [1] : ROWS_ENTRY.fontsEm;
  const size = scales.map((scale) => scale * em).find(fits) ?? small;
  const { x } = centreOf(box);
  const valueHeight = ROWS_ENTRY.valuePitchEm * size;
  const top = box.y + (free - values.length * valueHeight) / 2;
  values.forEach((value, line) => {
    const y = top + (line + 0.5) * valueHeight;
    const width = scene.text(value, { x, y }, { size, weight, colour, maxWidth, align: "center" });
    if (strikesText) addStrikethrough(scene, { x: x - width / 2, y }, width, colour, size);
  });
  notes.forEach((note, line) => {
    const y = top + values.length * valueHeight + (line + 0.5) * noteHeight;
    if (note) scene.text(note, { x, y }, { size: small, colour, maxWidth: maxWidth - 2, align: "center" });
    else addPadlock(scene, { x, y }, small, colour);
  });
}

/**
 * Draws a fold (several entries collapsed into one column) to scale, so that a conflict or the end of a short log
 * appears at its index. Each run of entries in one state is a cell, with a stripe for each epoch.
 * @param {RowsContext} context
 * @param {Entry[]} entries
 * @param {Rect & Span} box
 * @param {Labelling} labelling
 * @param {string} ending names the last index of a log that ends inside the fold
 */
export function addFold(context, entries, box, labelling, ending) {
  const { scene, measurer, block, resultWidth, small: size } = context;
  const kept = entries.filter(({ state }) => state !== "gone");
  const shown = kept.length > 0 ? kept : entries;
  /** @param {Entry[]} run */
  const boxOf = (run) => ({ ...box, ...extentIn(box, { first: run[0].first, last: run[run.length - 1].last }) });
  for (const run of runsOf(shown, ({ state }) => state)) {
    const stripes = runsOf(run, ({ colour }) => colour);
    const ink = addCell(scene, stripes.length > 1 ? { ...run[0], colour: 0 } : run[0], boxOf(run));
    for (const stripe of stripes) {
      const [{ colour, text, isSealed }, rect] = [stripe[0], boxOf(stripe)];
      if (stripes.length > 1)
        scene.rect(inflate(rect, -Math.min(1, rect.w / 4), -2), { radius: 2, fill: periodColour(colour) });
      const periods = colour > 0 && labelling !== "values" ? periodTexts(context, colour) : [];
      const names = labelling === "periods" && colour > 0 ? [periods[0], String(colour)] : periods;
      const texts = [isSealed ? text : "", ...names, "…"].filter(Boolean);
      const maxWidth = rect.w - CELL.compactPadding;
      const fitting = measurer.firstFitting(texts, { size }, maxWidth) ?? "";
      scene.text(fitting, centreOf(rect), {
        size,
        colour: isInConflict(run[0]) ? "bad" : ink,
        maxWidth,
        align: "center",
      });
    }
  }
  const x = boxOf(shown).x + boxOf(shown).w + CELL.gap;
  scene.text(
    [ending, ""],
    { x, y: centreOf(box).y },
    { size, colour: "soft", maxWidth: block.x + block.w - resultWidth - x },
  );
}
