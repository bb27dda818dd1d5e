// The two lines above the rows. The lower has the headings of the columns; the upper has the names of marks, such as
// the commit index, and hints.

import { boundsOf, range } from "../../geometry.js";
import { LAYER } from "../../scene.js";
import { CARD, CELL, DASH, NOTE } from "../../sizes.js";
import { ROWS } from "../../sizes/rows.js";
import { extentOf, intersects, isFold } from "./columns.js";
import { runsOf, spanText } from "./content.js";

/**
 * @import { Mark } from "../../../../crates/web/types/picture.js"
 * @import { Rect, Size } from "../../geometry.js"
 * @import { Column } from "./columns.js"
 * @import { RowsContext } from "./rows.js"
 */

const MARK_COLOURS = /** @type {const} */ ({ settled: "ok", bad: "bad", open: "soft" });

/** The `y` of the names of marks. @param {RowsContext} context */
const upperLine = ({ block, em }) => block.y - ROWS.markLineEm * em;

/** @type {(context: RowsContext, index: number) => number} */
function edgeAfter({ columns }, index) {
  const extent = extentOf(columns, index);
  return extent ? extent.x + extent.w : columns[0].x;
}

/** @param {RowsContext} context */
export function addHeadings(context) {
  const { scene, marks, instances, indexName, block, headerWidth, headingsHeight: h } = context;
  if (!instances) for (const mark of marks) addMarkLine(context, mark);
  const names = marks.flatMap((mark, index) => addMarkName(context, mark, marks[index + 1]) ?? []);
  if (names.length > 0) addLegend(context, boundsOf(names));
  if (context.isInteractive) addFoldControls(context);
  if (indexName) addColumnHeadings(context);
  scene.placer.reserve({ x: block.x + headerWidth, y: block.y - h / 2, w: block.w - headerWidth, h: h / 2 });
}

/** Either all headings are spelled out, as in "index 2", or the word stands once before the numbers. @param {RowsContext} context */
function addColumnHeadings(context) {
  const { scene, measurer, instances, indexName, block, headerWidth, gap, isNarrow, small: size, em } = context;
  const columns = context.columns.filter(({ first }) => first <= (instances?.columns.length || Infinity));
  const ownTexts = (/** @type {Column} */ column) =>
    isFold(column) ? undefined : instances?.columns[column.first - 1]?.texts;
  const longText = (/** @type {Column} */ column) =>
    ownTexts(column)?.[0] ?? `${indexName} ${spanText(context, column)}`;
  const areLong = columns.every(
    (column) => !isFold(column) && measurer.width(longText(column), { size }) + size <= column.w,
  );
  const y = block.y - em / 2 - 1 - Math.min(ROWS.bandPadding / (isNarrow ? 2 : 1), gap / 2);
  scene.group({ key: "index name" }, () => {
    const x = block.x + headerWidth - CELL.gap;
    const w = scene.text(
      areLong ? (instances?.name ?? "") : indexName,
      { x, y },
      { size, colour: "soft", align: "right" },
    );
    scene.placer.reserve({ x: x - w, y: y - size / 2, w, h: size });
  });
  for (const column of columns) {
    const own = ownTexts(column);
    const text = areLong ? longText(column) : (own?.at(-1) ?? spanText(context, column));
    /** @type {import("../../scene.js").TextStyle} */
    const style = {
      size,
      weight: own ? 700 : 400,
      colour: own ? "ink" : "soft",
      align: "center",
      maxWidth: column.w - 2,
    };
    scene.group({ key: `heading ${column.first}`, role: "heading" }, () =>
      scene.text([text, "…"], { x: column.x + column.w / 2, y }, style),
    );
  }
}

/**
 * Draws the vertical line of a mark such as the commit index. In each row the line stands at that node's own index, and
 * a crashed node has none.
 * @type {(context: RowsContext, mark: Mark & {id: string}) => void}
 */
function addMarkLine(context, { id, index, own, state }) {
  const { scene, rows, tiles, columns, block } = context;
  const style = {
    stroke: MARK_COLOURS[state],
    ...(state === "open" ? { lineWidth: 2, dash: DASH.dashed } : { lineWidth: 3.5 }),
  };
  /** @type {(after: number, from: number, to: number) => void} */
  const addLine = (after, from, to) =>
    scene.path(
      [from, to].map((y) => ({ x: edgeAfter(context, after), y })),
      style,
    );
  // An index inside a collapsed column has no edge.
  const hasEdge = (/** @type {number} */ after) =>
    after === index || columns.some(({ first, last }) => first === after + 1 || last === after);
  scene.group({ key: `mark ${id}`, role: "mark", layer: LAYER.marks }, () => {
    if (state === "open") return addLine(index, upperLine(context), block.y + block.h + CELL.gap);
    addLine(index, upperLine(context), tiles[rows[0].node].y);
    for (const run of runsOf(rows, ({ node }) => own[node])) {
      const [after, first, last] = [own[run[0].node], tiles[run[0].node], tiles[run[run.length - 1].node]];
      if (after === null || !hasEdge(after)) continue;
      scene.group({ key: `own ${run[0].node}`, role: "own-mark" }, () => addLine(after, first.y, last.y + last.h));
    }
  });
}

/**
 * Labels a mark such as the commit index. The label touches the mark's line and avoids the next mark's line. If the
 * columns are instances of consensus, the label spans them.
 * @type {(context: RowsContext, mark: Mark & {id: string}, next?: Mark) => Rect | undefined}
 */
function addMarkName(context, { id, name, index, state }, next) {
  const { scene, measurer, instances, columns, block, margin, small, em } = context;
  const [edge, colour] = [edgeAfter(context, index), MARK_COLOURS[state]];
  const font = { size: state !== "open" && margin > 0 ? em : small, weight: 700 };
  const span = instances ? edge - columns[0].x : 0;
  const paddingX = Math.max(NOTE.padding, (span - measurer.width(name, font)) / 2);
  const end = block.x + block.w;
  const nextWidth = next ? measurer.width(next.name, font) + 2 * NOTE.padding : 0;
  const limit = next ? Math.min(edgeAfter(context, next.index), end - nextWidth) - NOTE.padding : end;
  /** @type {Partial<import("../../label-box.js").LabelStyle>} */
  const paint =
    state === "open" ? { fill: "bg", stroke: colour, colour, dash: DASH.dashed } : { fill: colour, colour: "bg" };
  return scene.label({
    key: `mark name ${id}`,
    role: "mark-name",
    priority: "required",
    texts: [name],
    style: { ...font, ...paint, paddingX, paddingY: CELL.gap, radius: CELL.radius },
    positions({ w }) {
      const x = Math.max(edge - w / 2 + 2, Math.min(edge - span / 2, limit - w / 2));
      return range((edge + w / 2 - x) / CELL.gap + 1).map((step) => ({
        x: x + step * CELL.gap,
        y: upperLine(context),
      }));
    },
  });
}

/** Explains the entries on each side of the marks. @type {(context: RowsContext, names: Rect) => void} */
function addLegend(context, names) {
  const { scene, marks, rows, variant, small: size } = context;
  const mark = marks.find(({ legendBefore, legendAfter }) => legendBefore || legendAfter.length > 0);
  if (!mark) return;
  const y = upperLine(context);
  const before = (/** @type {Size} */ { w }) => [{ x: names.x - NOTE.padding - w / 2, y }];
  const after = (/** @type {Size} */ { w }) => [{ x: names.x + names.w + NOTE.padding + w / 2, y }];
  const { index, legendBefore, legendAfter } = mark;
  if (index > 0)
    scene.label({ key: "legend before", texts: [legendBefore], style: { size, colour: "ok" }, positions: before });
  if (variant === "panel" || !rows.some(({ entries }) => entries.some(({ state }) => state === "open"))) return;
  const legend = { key: "legend after", style: { size, colour: /** @type {const} */ ("soft") } };
  // Without a legend before the marks, the shortest text of `legendAfter` may stand there, because it names no side.
  if (!scene.label({ ...legend, texts: legendAfter, positions: after }) && !legendBefore)
    scene.label({ ...legend, texts: legendAfter.slice(-1), positions: before });
}

/** A button on the heading of each fold. Without space for a hint, an underline shows that the heading can be clicked. @param {RowsContext} context */
function addFoldControls(context) {
  const { scene, rows, columns, block, descriptor, headingsHeight, small: size, t } = context;
  const folds = columns.filter(
    (column) =>
      isFold(column) &&
      rows.some(({ entries }) => entries.some((entry) => intersects(entry, column) && !entry.isSealed)),
  );
  const [start, end] = [columns.find(({ isUnfolded }) => isUnfolded), columns.findLast(({ isUnfolded }) => isUnfolded)];
  if (start && end) folds.push({ ...start, last: end.last, w: end.x + end.w - start.x });
  if (folds.length === 0) return;
  const { period } = descriptor;
  const hint = scene.label({
    key: "fold hint",
    priority: "optional",
    texts: start ? [t("rows.opened")] : [period ? t("rows.foldedBy", { period }) : "", t("rows.folded")],
    style: { size, colour: "soft", paddingX: CELL.gap },
    positions: ({ w }) =>
      range(columns[0].x / size).map((step) => ({ x: columns[0].x + w / 2 - step * size, y: upperLine(context) })),
  });
  const h = Math.max(CARD.minButton, headingsHeight / 2);
  for (const { first, last, x, w, isUnfolded } of folds) {
    // The key uses the last index, which stays the same when the entries are expanded, so the button keeps the keyboard
    // focus.
    const key = `fold ${last}`;
    const name = t("rows.fold", { range: spanText(context, { first, last }) });
    scene.controls.push({
      key,
      bounds: { x, y: Math.max(0, block.y - h), w, h },
      target: { type: "state", state: isUnfolded ? {} : { unfolded: { first, last } } },
      attributes: { "aria-label": name, "aria-expanded": String(isUnfolded) },
    });
    const underline = [CELL.gap, w - CELL.gap].map((dx) => ({ x: x + dx, y: block.y - CELL.gap }));
    if (isUnfolded || !hint)
      scene.group({ key }, () =>
        scene.path(underline, { stroke: "append", lineWidth: 1.6, dash: isUnfolded ? undefined : DASH.dotted }),
      );
  }
}
