// Draws the entries of the nodes' logs in their aligned columns.

import { centreOf, clamp, inflate } from "../../geometry.js";
import { addCell } from "../../parts/cell.js";
import { CELL } from "../../sizes.js";
import { ROWS_ENTRY } from "../../sizes/rows.js";
import { addArcs } from "./arcs.js";
import { addFold, addSingle } from "./cells.js";
import { intersects, isFold } from "./columns.js";
import { isPresent } from "./content.js";
import { areasOf } from "./row.js";

/**
 * @import { Rect } from "../../geometry.js"
 * @import { Column } from "./columns.js"
 * @import { Row } from "./content.js"
 * @import { RowsContext } from "./rows.js"
 */

/** @param {RowsContext} context */
export function addLogs(context) {
  const { scene, rows, columns, variant, em } = context;
  const { paddingY, arcsShare } = ROWS_ENTRY;
  const arcsFromEm = ROWS_ENTRY[context.hasResults ? "arcsWithNotesFromEm" : "arcsFromEm"];
  const withPeriods = hasOnlyNarrowNoOps(context) ? "periods" : "both";
  for (const row of rows) {
    const { node, arcs, log } = row;
    const area = areasOf(context, row).log;
    const inner = inflate(area, 0, -Math.round(clamp(paddingY.share * area.h, paddingY.min, paddingY.max)));
    const arcsHeight = arcs && area.h > arcsFromEm * em ? arcsShare * area.h : 0;
    const line = { ...inner, y: inner.y + arcsHeight, h: inner.h - arcsHeight };
    scene.group({ key: `log ${node}`, target: { type: "node", node } }, () => {
      addEntries(context, row, line, log?.showsPeriods ? withPeriods : "values");
      addFirstGap(context, row, line);
      if (!arcs || !arcsHeight) return;
      addArcs(context, variant === "detail" ? { ...arcs, name: "" } : arcs, columns, { ...area, h: line.y - area.y });
    });
  }
}

/**
 * Returns true if the columns are narrow and the logs hold only no-ops. Such logs differ only in their epochs, as in
 * figure 7 of the Raft paper.
 * @param {RowsContext} context
 */
function hasOnlyNarrowNoOps({ rows, columns, small }) {
  const isNarrow = columns.some(({ w }) => w < ROWS_ENTRY.periodsBelowEm * small);
  return isNarrow && rows.every(({ entries }) => entries.every((entry) => entry.isNoOp || isFold(entry)));
}

/** @type {(context: RowsContext, column: Column, line: Rect) => Rect} */
function cellBox({ small }, column, { y, h }) {
  const { padding = 0 } = ROWS_ENTRY.paddingsX.find(({ fromEm }) => column.w >= fromEm * small) ?? {};
  return inflate({ x: column.x, y, w: column.w, h }, -Math.min(padding, isFold(column) ? 2 : Infinity), 0);
}

/** @type {(context: RowsContext, row: Row, line: Rect, labelling: import("./cells.js").Labelling) => void} */
function addEntries(context, { entries }, line, labelling) {
  const { scene, columns, indexOffset, t } = context;
  const sorted = entries.toSorted((a, b) => a.first - b.first);
  const end = sorted.at(-1);
  for (const column of columns) {
    const inside = sorted.filter((entry) => intersects(entry, column));
    if (!end || inside.length === 0) continue;
    const box = cellBox(context, column, line);
    if (!isFold(column) && !inside.some(isFold)) {
      addSingle(context, inside, box, labelling);
      continue;
    }
    const ending = end.last < column.last && isPresent(end) ? t("rows.upTo", { index: end.last - indexOffset }) : "";
    scene.group({ key: `fold ${column.first}`, role: "fold" }, () =>
      addFold(context, inside, { ...column, ...box }, labelling, ending),
    );
  }
}

/**
 * Outlines the first entry that a log lacks although the entry is committed or is in the log of a hub (such as the
 * leader).
 * @type {(context: RowsContext, row: Row, line: Rect) => void}
 */
function addFirstGap(context, { entries }, line) {
  const { scene, rows, columns, marks, instances, small: size, t } = context;
  const isCommitted = (/** @type {Column} */ { last }) =>
    marks.some(({ state, index }) => state === "settled" && last <= index);
  const isAtHub = (/** @type {Column} */ column) =>
    rows.some((row) => row.tile.isHub && row.entries.some((entry) => isPresent(entry) && intersects(entry, column)));
  const gap = columns.find(
    (column) => !entries.some((entry) => intersects(entry, column)) && (isCommitted(column) || isAtHub(column)),
  );
  if (!gap || instances || isFold(gap) || gap.w < ROWS_ENTRY.largeEm * size) return;
  // A missing entry already says why the log ends.
  if (entries.at(-1)?.state === "missing") return;
  // If the log ends inside a collapsed column, its last index is written where the outline would be.
  if (gap.first > (entries.at(-1)?.last ?? 0) + 1) return;
  const box = cellBox(context, gap, line);
  scene.group({ key: `gap ${gap.first}`, role: "gap" }, () => {
    const colour = addCell(scene, { colour: 0, state: "missing" }, box);
    if (isCommitted(gap))
      scene.text([t("rows.lags"), ""], centreOf(box), {
        size,
        colour,
        align: "center",
        maxWidth: box.w - CELL.padding,
      });
  });
}
