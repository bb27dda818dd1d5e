// The frame of a row: its outline, its header, and the result of its log.

import { centreOf, inflate } from "../../geometry.js";
import { addOutline, groupTile } from "../../parts/card.js";
import { cellStyle } from "../../parts/cell.js";
import { classifyCuts } from "../../parts/cuts.js";
import { addHeader, periodTexts } from "../../parts/header.js";
import { CARD, CELL, DASH, TEXT } from "../../sizes.js";
import { ROWS, ROWS_RESULT } from "../../sizes/rows.js";
import { keepEnd } from "./shortening.js";
import { partOf } from "../context.js";

/**
 * @import { Row as Result, Tile } from "../../../../crates/web/types/picture.js"
 * @import { Rect } from "../../geometry.js"
 * @import { Row } from "./content.js"
 * @import { RowsContext } from "./rows.js"
 */

/**
 * Divides a row into the areas of its header, its log and the log's result. The result is beside the log, or else below
 * it. If the columns are instances of consensus, the result is below the header.
 * @param {RowsContext} context
 * @param {Row} row
 * @returns {{header: Rect, log: Rect, result?: Rect}} no box for the result in a low, narrow row
 */
export function areasOf({ tiles, headerWidth, resultWidth, instances, em }, { tile, result }) {
  const box = tiles[tile.node];
  const header = { ...box, w: headerWidth };
  const log = { ...box, w: box.w - resultWidth };
  if (resultWidth > 0) return { header, log, result: { ...box, x: box.x + log.w, w: resultWidth } };
  const h = box.h - ROWS.heightEm.result * em;
  if (!result || h < ROWS_RESULT[tile.editor === null ? "minLogEm" : "minEditorLogEm"] * em) return { header, log };
  return {
    header: { ...header, h },
    log: { ...log, y: instances ? centreOf(box).y - h / 2 : box.y, h },
    result: { ...(instances ? header : box), y: box.y + h, h: box.h - h },
  };
}

/** @param {RowsContext} context */
export function addRows(context) {
  const { scene, rows, tiles, frame } = context;
  // Straight partition lines do not show which rows belong together, so all but the largest side are dashed.
  const { sides } = classifyCuts(frame.cuts);
  const cutOff = rows.length > 2 ? sides.sort((a, b) => b.length - a.length).slice(1) : [];
  for (const row of rows) {
    const { tile, node, result } = row;
    const { header, result: resultBox } = areasOf(context, row);
    groupTile(context, tile, () => {
      addOutline(context, node, tiles[node], { dash: cutOff.flat().includes(node) ? DASH.dashed : undefined });
      const inHeader = resultBox ? undefined : result;
      addRowHeader(context, inHeader ? withResult(context, tile, inHeader) : tile, header, inHeader?.outcome);
      if (result && resultBox)
        scene.group({ key: result.id, role: "result" }, () => addResult(context, tile, result, resultBox));
    });
  }
}

/**
 * Returns the tile with the log's result moved into the header as its status. If the columns are instances of
 * consensus, the outcome goes into the header's chip instead, which stays visible after a crash.
 * @type {(context: RowsContext, tile: Tile, result: Result) => Tile}
 */
const withResult = ({ instances, measurer, headerWidth, small: size }, tile, { text, note, shorter }) =>
  instances
    ? { ...tile, chip: { kind: "text", texts: [text], colour: 0 } }
    : {
        ...tile,
        status: [
          `${note} ${text}`.trim(),
          text,
          ...shorter.map((it) => it.text),
          measurer.truncate(text, { size }, headerWidth / 2, keepEnd),
        ],
      };

/**
 * Draws a row's header. It omits the epoch if the controller's card, or among many rows the leader's header, already
 * shows it.
 * @type {(context: RowsContext, tile: Tile, box: Rect, outcome?: Result["outcome"]) => void}
 */
function addRowHeader(context, tile, box, outcome) {
  const { frame, controller, hasManyRows, leaderPeriod, variant, isNarrow, em } = context;
  const { period, role } = frame.nodes[tile.node].view;
  const chip = tile.chip.kind === "period" ? /** @type {const} */ ({ kind: "none" }) : tile.chip;
  if (variant === "panel" && box.h < CARD.twoRowHeaderEm * em) {
    // Beside small entries, a coloured chip would look like an entry.
    const isUnusual = period > leaderPeriod || (tile.isLeader && period < leaderPeriod);
    const periods = isUnusual ? periodTexts(context, period) : [];
    const status = tile.isCandidate || (tile.isLeader && !isUnusual) ? [role, ...periods] : periods;
    return addHeader(context, { ...tile, chip, status: [...status, ""] }, box, { isFlat: true, hidesTimer: true });
  }
  const isRepeated = controller
    ? period === frame.nodes[controller.node].view.period
    : hasManyRows && period === leaderPeriod && !tile.isLeader;
  const hasColourKey = tile.chip.kind !== "text" && tile.colour > 0 && !tile.isLeader && !tile.isByzantine;
  const indent = hasColourKey ? CELL[isNarrow ? "gap" : "padding"] : 0;
  addHeader(
    context,
    isRepeated ? { ...tile, chip } : tile,
    { ...box, x: box.x + indent, w: box.w - indent },
    {
      hasColourKey,
      isFlat: box.w >= ROWS.headerEm.flat * em,
      tally: isNarrow ? undefined : partOf(tile, "tally"),
      outcome,
    },
  );
}

/**
 * Draws the value that results from a log. All rows use the same font size, as large as fits. A text that is too long
 * is cut off at its beginning.
 * @type {(context: RowsContext, tile: Tile, result: Result, box: Rect) => void}
 */
function addResult(context, { node, editor }, result, box) {
  const { scene, measurer, rows, resultWidth, instances, small, em } = context;
  const inner = inflate(box, -CELL.radius);
  if (result.outcome) scene.rect(inflate(box, -CELL.gap), { ...cellStyle(result), stroke: undefined });
  else if (resultWidth > 0) scene.rect({ ...inner, x: box.x, w: 1.5 }, { fill: "line" });
  else if (!instances) scene.rect({ ...inner, y: box.y, h: 1.5 }, { fill: "line" });

  const notes = [result.note, ...result.shorter.map(({ note }) => note), ""];
  const noteStyle = /** @type {const} */ ({ size: small, colour: result.outcome ? "ink" : "soft" });
  const { y: middle } = centreOf(box);
  const isInline = resultWidth === 0 && !instances;
  let x = box.x + (resultWidth > 0 ? ROWS_RESULT.paddingEm * em : CELL.padding);
  if (isInline)
    x += scene.text(notes, { x, y: middle }, { ...noteStyle, maxWidth: box.w / 2 }) + ROWS_RESULT.paddingEm * em;
  const maxWidth = inner.x + inner.w - x - (resultWidth > 0 ? CELL.padding : 0);
  const noteHeight =
    result.note && !isInline && box.h >= ROWS_RESULT.noteFromEm * small ? TEXT.lineHeightEm * small : 0;
  const fits = (/** @type {number} */ size) =>
    TEXT.lineHeightEm * size + noteHeight <= box.h - (resultWidth > 0 ? 2 * CELL.padding : instances ? CELL.gap : 0) &&
    rows.every((row) => measurer.width(row.result?.text ?? "", { size, weight: 600 }) <= maxWidth);
  const size = ROWS_RESULT.fontsEm.map((scale) => scale * em).find(fits) ?? small;
  const [y, h] = [middle + noteHeight / 2, TEXT.lineHeightEm * size];
  if (noteHeight) scene.text(notes, { x, y: middle - h / 2 }, { ...noteStyle, maxWidth });
  const style = { size, weight: 600, colour: cellStyle({ ...result, state: "settled" }).colour, maxWidth };
  scene.text(measurer.truncate(result.text, style, maxWidth, keepEnd), { x, y }, style);
  if (editor === null) return;
  const bounds = { x, y: y - h / 2, w: maxWidth, h };
  scene.controls.push({ key: `editor ${node}`, bounds, target: { type: "editor", node, fontSize: size } });
}
