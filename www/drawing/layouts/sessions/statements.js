// The list of statements with their results. If it is too long, it shows those around the present step.

import { inflate, sum } from "../../geometry.js";
import { MOODS, SIZES, addChip, addFrame, colourOf } from "./style.js";

/**
 * @import { Rect } from "../../geometry.js"
 * @import { Sheet } from "./style.js"
 * @typedef {ReturnType<typeof measureList>} List
 */

/** The maximum number of lines of a statement, and of its result. */
const LINES_MAX = 3;
/** The maximum fraction of a row's width that the statement's text takes. */
const STATEMENT_SHARE = 0.58;
const ROW_PADDING = 7;

/** @param {Sheet} sheet @param {string} text @param {import("../../text.js").Font} font @param {number} width */
function wrapped({ measurer }, text, font, width) {
  const lines = measurer.fits(text, font, width / 1.15) ? [text] : measurer.wrap(text, font, width);
  return [...lines.slice(0, LINES_MAX - 1), lines.slice(LINES_MAX - 1).join(" ")].filter(Boolean);
}

/** Chooses the columns, and breaks each row into lines. @param {Sheet} sheet @param {number} width @param {boolean} isWide */
export function measureList(sheet, width, isWide) {
  const { view, measurer, small } = sheet;
  const font = { size: small };
  const widest = (/** @type {string[]} */ texts, weight = 400) =>
    Math.max(0, ...texts.map((text) => measurer.width(text, { ...font, weight })));
  const badge = Math.min(6 * small, widest(view.connections, 700) + 12);
  const shift = isWide ? Math.min(badge, (5 * small) / view.connections.length) : 0;
  const badgeX = 2.4 * small;
  const textX = badgeX + badge + shift * (view.connections.length - 1) + SIZES.padding;
  const scanWidth = isWide ? Math.min(9 * small, widest(view.rows.map(({ scan }) => scan))) : 0;
  const room = width - textX - SIZES.padding - scanWidth;
  const textWidth = isWide ? Math.min(STATEMENT_SHARE * room, widest(view.rows.map(({ text }) => text)) + 1) : room;
  const resultX = isWide ? textX + textWidth + 1.5 * SIZES.padding : textX;
  const resultWidth = textX + room - resultX - (isWide ? SIZES.padding : 0);
  const lineHeight = SIZES.lineEm * small;
  const rows = view.rows.map((row, index) => {
    const words = row.result && [MOODS[row.mood].sign + row.result, !isWide && row.scan].filter(Boolean).join(" · ");
    const text = wrapped(sheet, row.text, font, textWidth);
    // The result of a statement without a scan may use that column too.
    const ownWidth = resultWidth + (row.scan ? 0 : scanWidth);
    const result = wrapped(sheet, words ?? "", { ...font, weight: row.mood === "bad" ? 700 : 400 }, ownWidth);
    const lines = isWide ? Math.max(text.length, result.length) : text.length + result.length;
    return { row, index, text, result, resultWidth: ownWidth, h: lines * lineHeight + ROW_PADDING };
  });
  const columns = { badge, badgeX, shift, textX, textWidth, resultX, scanWidth };
  return { ...columns, rows, lineHeight, isWide, height: sum(rows.map(({ h }) => h)) + SIZES.gap };
}

/**
 * Returns the rows that fit into a height. The current row has priority, then the next, then the earlier ones, and then
 * the later ones.
 * @param {List} list @param {number} present @param {number} height
 */
function visibleRows({ rows, lineHeight, height: needed }, present, height) {
  if (needed <= height + 0.5) return rows;
  let [first, end] = [present, present + 1];
  const fits = (/** @type {number} */ from, /** @type {number} */ to) =>
    from >= 0 && to <= rows.length && sum(rows.slice(from, to).map(({ h }) => h)) + SIZES.gap + lineHeight <= height;
  if (fits(first, end + 1)) end++;
  while (fits(first - 1, end)) first--;
  while (fits(first, end + 1)) end++;
  return rows.slice(first, end);
}

/** @param {Sheet} sheet @param {List} list @param {Rect} box */
export function addStatements(sheet, list, box) {
  const { scene, view, small, t } = sheet;
  const present = view.rows.findLastIndex(({ result }) => result !== null);
  const shown = visibleRows(list, Math.max(0, present), box.h);
  scene.group({ key: "statements", role: "statements", motion: "none" }, () => {
    addFrame(sheet, box);
    let y = box.y + SIZES.gap / 2;
    for (const measured of shown) {
      const bounds = { ...box, y, h: measured.h };
      scene.group({ key: `row ${measured.index}`, role: "statement" }, () => {
        if (measured.index === present) addHighlight(sheet, bounds);
        addRow(sheet, list, measured, bounds);
      });
      y += measured.h;
    }
    if (shown.length === list.rows.length) return;
    const range = { first: shown[0].index + 1, last: shown[0].index + shown.length, count: list.rows.length };
    const position = { x: box.x + list.textX, y: box.y + box.h - list.lineHeight / 2 - 3 };
    scene.text(t("sessions.shownSteps", range), position, { size: small, colour: "soft" });
  });
}

/** @param {Sheet} sheet @param {Rect} bounds */
function addHighlight({ scene }, bounds) {
  scene.rect(inflate(bounds, -1, 0), { fill: "mark" });
  scene.rect({ ...bounds, x: bounds.x + 1, w: 3 }, { fill: "client" });
}

/** @param {Sheet} sheet @param {List} list @param {List["rows"][number]} measured @param {Rect} bounds */
function addRow(sheet, list, { row, index, text, result, resultWidth }, bounds) {
  const { scene, view, small: size, t } = sheet;
  const { lineHeight } = list;
  const [isSent, colour, name] = [row.result !== null, colourOf(row.connection), view.connections[row.connection]];
  const at = (/** @type {number} */ x, line = 0) => ({
    x: bounds.x + x,
    y: bounds.y + ROW_PADDING / 2 + (line + 0.5) * lineHeight,
  });
  scene.text(String(index + 1), at(list.badgeX - SIZES.gap), { size, colour: "soft", align: "right" });
  const corner = at(list.badgeX + row.connection * list.shift);
  const badge = { x: corner.x, y: corner.y - lineHeight / 2 - 1, w: list.badge, h: lineHeight + 2 };
  addChip(sheet, badge, name, isSent ? { fill: colour, colour: "bg" } : { stroke: colour, dash: [3, 2], colour });
  text.forEach((words, line) =>
    scene.text(words, at(list.textX, line), { size, colour: isSent ? "ink" : "soft", maxWidth: list.textWidth }),
  );
  const style = { size, colour: MOODS[row.mood].colour, weight: row.mood === "bad" ? 700 : 400 };
  result.forEach((words, line) =>
    scene.text(words, at(list.resultX, line + (list.isWide ? 0 : text.length)), {
      ...style,
      maxWidth: resultWidth,
    }),
  );
  if (list.isWide && isSent)
    scene.text(row.scan, at(bounds.w - SIZES.padding), {
      size,
      colour: "soft",
      align: "right",
      maxWidth: list.scanWidth,
    });
  if (!row.isNext || !sheet.isInteractive) return;
  const actions = [{ type: "command", node: 0, command: row.connection, argument: 0 }];
  const attributes = { "aria-label": t("sessions.send", { name, statement: row.text }), title: t("sessions.sendNow") };
  scene.controls.push({ key: `send ${row.connection}`, bounds, target: { type: "send", actions }, attributes });
}
