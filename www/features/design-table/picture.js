// The table of designs as a picture.

import { MARGIN, languageTag, linesOf, smallPrint, stack, textBlock, titleBlock } from "../../drawing/framing.js";
import { sum } from "../../drawing/geometry.js";
import { SceneBuilder } from "../../drawing/scene.js";
import "../../ui/more-icons.js";

/**
 * @import { Column, Drawing } from "../../drawing/framing.js"
 * @import { Colour } from "../../drawing/scene.js"
 * @import { Entry } from "../../ui/verdict-table.js"
 */

const PADDING = 8;
const TEXT_SIZE = 14;
const ICON = { size: 13, width: 17 };
/** A narrower picture is laid out wider, and scaled down. */
const COLUMN_WIDTH_MIN = 120;
/** The width of the rows' headings, in columns. */
const FIRST_COLUMNS = 1.3;
/** @type {Record<string, Colour>} */
const COLOURS = { good: "ok", bad: "bad", mixed: "client" };

/**
 * @param {ReturnType<typeof import("./content.js").contentOf>} content
 * @param {Column & {language: string}} style
 * @returns {Drawing}
 */
export function tablePicture(
  { label, about, headings, rows, notes, lines, isNarrowed },
  { measurer, language, ...style },
) {
  const units = headings.length - 1 + FIRST_COLUMNS;
  const width = Math.max(style.width, Math.ceil(units * COLUMN_WIDTH_MIN + MARGIN));
  const column = { width, measurer };
  const unit = (width - 2 * (MARGIN - PADDING)) / units;
  const widths = headings.map((_, index) => (index === 0 ? FIRST_COLUMNS * unit : unit));
  // In a narrowed table the notes refer to the options of the rows and columns, so those are listed too.
  const options = isNarrowed ? lines.map(([name, own]) => `${name}: ${own}`) : [];
  const parts = [
    titleBlock(label, "", column),
    textBlock("about", [smallPrint(about, TEXT_SIZE)], column),
    ...[headings, ...rows].map((entries, row) => rowScene(entries, row, widths, column)),
    textBlock(
      "notes",
      [notes, ...options].map((text) => smallPrint(text)),
      column,
    ),
  ];
  const describe = (/** @type {Entry[]} */ [design, ...cells]) =>
    `${design.text}: ${cells.map((cell, index) => `${headings[index + 1].text}, ${cell.text}`).join("; ")}.`;
  return {
    scene: stack(parts),
    title: label,
    description: rows.map(describe).join(" "),
    language: languageTag(language),
  };
}

/** @param {Entry[]} entries @param {number} row 0 for the headings @param {number[]} widths @param {Column} column */
function rowScene(entries, row, widths, { width, measurer }) {
  const cells = entries.map(({ text, details = [], mood = "", icon }, index) => {
    const [inner, indent] = [widths[index] - 2 * PADDING, icon ? ICON.width : 0];
    const weight = row === 0 || index === 0 || mood === "good" ? 650 : 400;
    const first = linesOf(
      { text, size: TEXT_SIZE, weight, colour: COLOURS[mood] },
      { width: inner - indent, measurer },
    );
    const small = details.flatMap((detail) => linesOf(smallPrint(detail), { width: inner, measurer }));
    return [...first.map((line) => ({ ...line, indent })), ...small.map((line) => ({ ...line, indent: 0 }))];
  });
  const height = Math.ceil(Math.max(...cells.map((lines) => sum(lines.map((line) => line.height)))) + 2 * PADDING);
  const scene = new SceneBuilder({ width, height }, measurer);
  let x = MARGIN - PADDING;
  cells.forEach((lines, index) => {
    const { mood = "", icon } = entries[index];
    scene.group({ key: `cell ${row} ${index}`, role: "cell" }, () => {
      if (mood === "good") scene.rect({ x, y: 0, w: widths[index], h: height }, { fill: "ok", fillOpacity: 0.09 });
      scene.rect({ x, y: height - 1, w: widths[index], h: 1 }, { fill: "line" });
      let y = PADDING;
      const centre = { x: x + PADDING + ICON.size / 2, y: y + (lines[0]?.height ?? 0) / 2 };
      if (icon) scene.icon(icon, centre, ICON.size, { stroke: COLOURS[mood] });
      for (const line of lines) {
        scene.text(line.text, { x: x + PADDING + line.indent, y: y + line.height / 2 }, line);
        y += line.height;
      }
    });
    x += widths[index];
  });
  return scene.finish();
}
