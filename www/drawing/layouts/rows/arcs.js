// Arcs between the entries of a log, and the detail view that enlarges a few entries with their arcs.

import { boundsOf, centreOf, curve, inflate, range } from "../../geometry.js";
import { LabelPlacer } from "../../labels.js";
import { LEADER } from "../../parts/callouts.js";
import { isAboutStep } from "../../parts/focus.js";
import { CELL, TEXT } from "../../sizes.js";
import { ROWS, ROWS_DETAIL } from "../../sizes/rows.js";
import { addSingle } from "./cells.js";
import { intersects } from "./columns.js";
import { spanText } from "./content.js";
import { bracePath } from "./groups.js";
import { pointedRow } from "./panel.js";

/**
 * @import { Arcs, Callout } from "../../../../crates/web/types/picture.js"
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Column } from "./columns.js"
 * @import { RowsContext } from "./rows.js"
 * @typedef {{callout: Callout, tip: Point}} Brace encloses the entries that a callout is about
 */

/** Offsets of an arc's ends from the centres of the entries, as fractions of a column. Longer arcs pass over shorter ones. */
const ARC = { start: 0.25, end: 0.3, longEnd: 0.55 };

/**
 * @param {RowsContext} context
 * @param {Arcs} arcs
 * @param {Column[]} columns
 * @param {Rect} box the area above the entries
 * @param {{namesEach?: boolean}} [options] each arc between neighbours has the name; by default the name appears once
 */
export function addArcs({ scene, small: size }, { name, links }, columns, box, { namesEach } = {}) {
  const singleAt = (/** @type {number} */ index) =>
    columns.find(({ first, last }) => first === index && last === index);
  const y = box.y + box.h - 1;
  const drawn = links.flatMap((link) => {
    const [from, to] = [singleAt(link.from), singleAt(link.to)];
    if (!from || !to || from === to) return [];
    const [reach, side] = [1 - 1 / Math.abs(link.from - link.to), Math.sign(link.from - link.to)];
    const start = from.x + from.w * (0.5 - side * ARC.start);
    const end = to.x + to.w * (0.5 + side * (ARC.end - ARC.longEnd * reach));
    const control = { x: (start + end) / 2, y: y - (box.h - CELL.padding) * (1 + reach) };
    const points = curve({ x: start, y }, control, { x: end, y });
    const bounds = boundsOf(points);
    scene.group({ key: `arc ${link.from} ${link.to}`, role: "arc" }, () => {
      scene.path(points, { stroke: "ink", lineWidth: 1.5, arrow: true });
      if (!namesEach || reach > 0) return;
      const above = { x: control.x, y: bounds.y - size / 2 - CELL.gap };
      scene.text([name, ""], above, { size, weight: 700, align: "center", maxWidth: from.w - size });
    });
    return bounds;
  });
  if (namesEach || drawn.length === 0) return;
  const placer = new LabelPlacer(inflate(box, -2));
  for (const bounds of drawn) placer.reserve(inflate(bounds, -size, 0));
  const [all, w] = [boundsOf(drawn), scene.measurer.width(name, { size })];
  const rect = placer.first({ w, h: TEXT.lineHeightEm * size }, [
    { x: all.x + all.w + CELL.padding + w / 2, y: centreOf(box).y },
    { x: columns[0].x + w / 2, y: box.y + size },
  ]);
  if (rect) scene.text(name, centreOf(rect), { size, colour: "soft", align: "center" });
}

/** @param {RowsContext} context @returns {Rect} */
function detailBox({ block, bounds, margin, em }) {
  const { gap, heightEm } = ROWS_DETAIL;
  const h = heightEm * em;
  if (margin === 0) return { ...bounds, y: block.y + block.h + ROWS.gap.min, h };
  return { x: block.x + block.w + gap, y: centreOf(bounds).y - h / 2, w: margin - gap, h };
}

/**
 * Draws the detail view, which enlarges a few entries of one log: the log that a callout is about, or else the log in
 * focus, or else the longest log of a running node.
 * @param {RowsContext} context @returns {Brace | undefined}
 */
export function addDetail(context) {
  const { scene, frame, callouts, indexName, small: size, em, t } = context;
  const rows = context.rows.toSorted((a, b) => a.node - b.node);
  const { entries: count, titleEm, arcsEm, entryEm, padding } = ROWS_DETAIL;
  const lengths = rows.map(({ entries }) => entries.at(-1)?.last ?? 0);
  const callout = callouts.find(({ node, index }) => index && index <= lengths[node]);
  const running = lengths.map((length, row) => (frame.nodes[row].status === "down" ? 0 : length));
  const actor = rows.find((row) => isAboutStep(context) && row.node === frame.last.touched && running[row.node] > 0);
  // A node stays selected after the reader has crashed it, but its log no longer follows the run.
  const pointed = [pointedRow(context)].find((row) => row && running[row.node] > 0);
  const node = (callout ?? pointed ?? actor)?.node ?? running.lastIndexOf(Math.max(...running));
  if (lengths[node] === 0) return undefined;

  const box = detailBox(context);
  scene.placer.reserve(box);
  const { entries, arcs } = rows[node];
  const start = Math.max(1, Math.min(lengths[node] - count + 1, callout?.index ?? Infinity));
  const [y, w, h] = [box.y + (titleEm + arcsEm) * em, box.w / count, entryEm * em];
  const columns = range(Math.min(count, lengths[node])).map((index) => ({
    first: start + index,
    last: start + index,
    x: box.x + index * w,
    w,
  }));
  return scene.group({ key: "detail", role: "detail" }, () => {
    const title = t("rows.enlarged", { node: frame.nodes[node].name });
    scene.text(title, { x: box.x + padding, y: box.y + (titleEm * em) / 2 }, { size, weight: 700, colour: "soft" });
    for (const column of columns) {
      const inside = entries
        .filter((entry) => intersects(entry, column))
        .map((entry) => ({ ...entry, id: `${entry.id} ${column.first}`, noteLines: entry.noteLines.slice(0, 1) }));
      if (inside.length > 0) addSingle(context, inside, inflate({ ...column, y, h }, -padding, 0), "values");
      const heading = indexName && `${indexName} ${spanText(context, column)}`;
      scene.text(
        heading,
        { x: column.x + w / 2, y: y + h + size },
        { size, colour: "soft", align: "center", maxWidth: w },
      );
    }
    if (arcs) addArcs(context, arcs, columns, { ...box, y: y - arcsEm * em, h: arcsEm * em }, { namesEach: true });
    return callout && addBrace(context, callout, columns, box.y + box.h);
  });
}

/**
 * Draws a brace under the callout's entry and the consecutive entries after it whose arcs lead back to that entry.
 * @type {(context: RowsContext, callout: Callout, columns: Column[], bottom: number) => Brace}
 */
function addBrace({ scene, rows }, callout, columns, bottom) {
  const [first, ...later] = columns.filter(({ last }) => last >= (callout.index ?? 0));
  const links = rows.find(({ node }) => node === callout.node)?.arcs?.links ?? [];
  const unlinked = later.findIndex(({ last }) => !links.some(({ from, to }) => from === last && to === last - 1));
  const w = (1 + (unlinked < 0 ? later.length : unlinked)) * first.w;
  const points = bracePath(bottom - ROWS.brace, first.x + ROWS_DETAIL.padding, w - 2 * ROWS_DETAIL.padding);
  const transposed = points.map(({ x, y }) => ({ x: y, y: x }));
  scene.group({ key: "brace", role: "brace" }, () => scene.path(transposed, LEADER));
  return { callout, tip: { x: first.x + w / 2, y: bottom } };
}
