// Groups of rows or entries, such as a quorum, as tinted bands.

import { boundsOf, centreOf, inflate, rectAround } from "../../geometry.js";
import { roundCorners } from "../orthogonal-route.js";
import { noteStyle } from "../../parts/callouts.js";
import { LAYER } from "../../scene.js";
import { CARD, CELL, DASH } from "../../sizes.js";
import { ROWS } from "../../sizes/rows.js";
import { extentOf } from "./columns.js";
import { runsOf } from "./content.js";

/**
 * @import { Group } from "../../../../crates/web/types/picture.js"
 * @import { Point, Rect } from "../../geometry.js"
 * @import { RowsContext } from "./rows.js"
 */

/** @param {Group} group @returns {import("../../scene.js").Colour} */
const colourOf = ({ isBad, isOpen, index }) => (isBad ? "bad" : isOpen || index ? "client" : "append");

/**
 * Returns one box for each run of adjacent rows that belong to a group, tallest first.
 * @type {(context: RowsContext, group: Group) => Rect[]}
 */
const bandsOf = ({ rows, tiles }, { nodes }) =>
  runsOf(rows, ({ node }) => nodes.includes(node))
    .filter(([{ node }]) => nodes.includes(node))
    .map((run) => boundsOf(run.map(({ node }) => tiles[node])))
    .sort((a, b) => b.h - a.h);

/** A vertical brace that points to the right, or a bracket without the tip. @type {(x: number, top: number, length: number, hasTip?: boolean) => Point[]} */
export function bracePath(x, top, length, hasTip = true) {
  const [depth, middle] = [ROWS.brace, top + length / 2];
  const tip = hasTip ? [{ x: x + depth, y: middle }] : [];
  const half = (/** @type {number} */ y) =>
    roundCorners([{ x: x - depth, y }, { x, y }, { x, y: middle }, ...tip], depth);
  return [...half(top), ...half(top + length).reverse()];
}

/**
 * Draws each group as a tinted band: behind whole rows, or behind the entries if the group is about one index.
 * @param {RowsContext} context
 */
export function addBands(context) {
  const { scene, groups, columns, gap, isNarrow, margin, variant, hasResults, resultWidth } = context;
  for (const group of groups) {
    const [bands, column, colour] = [bandsOf(context, group), extentOf(columns, group.index), colourOf(group)];
    // The band of an index would cross the results below the logs.
    if (bands.length === 0 || (column && hasResults && resultWidth === 0)) continue;
    const padding = Math.min(ROWS.bandPadding / (column || isNarrow ? 2 : 1), (gap - 1) / 2);
    const outline = column ? { radius: CELL.padding, lineWidth: 2 } : { radius: CARD.radius + padding, lineWidth: 3 };
    scene.group({ key: `group ${group.id}`, role: "group", layer: column ? LAYER.bodies : LAYER.background }, () => {
      for (const band of bands)
        scene.rect(
          { ...inflate(band, padding), ...column },
          { ...outline, fill: colour, fillOpacity: 0.14, stroke: colour },
        );
      if (margin > 0 && variant !== "controller") addBrace(context, bands, colour);
    });
  }
}

/**
 * Draws a brace that joins the bands of a group. It is dotted where it passes rows outside the group.
 * @type {(context: RowsContext, bands: Rect[], stroke: import("../../scene.js").Colour) => void}
 */
function addBrace({ scene }, bands, stroke) {
  const all = boundsOf(bands);
  const x = all.x + all.w + 2 * ROWS.brace;
  const ends = [all.y + ROWS.brace, all.y + all.h - ROWS.brace].map((y) => ({ x, y }));
  if (bands.length > 1) scene.path(ends, { stroke, dash: DASH.dotted });
  bands.forEach(({ y, h }, index) => scene.path(bracePath(x, y, h, index === 0), { stroke, lineWidth: 3 }));
  scene.placer.reserve({ ...all, x, w: 2 });
}

/** @type {(context: RowsContext, band: Rect, column?: {x: number, w: number}) => Point} */
function namePosition({ variant, block, tiles, rows, gap, headerWidth, em, isStill }, band, column) {
  const { h } = tiles[rows[0].node];
  if (variant === "spread" && band.h > h) return { x: band.x + headerWidth / 2, y: band.y + h + gap / 2 };
  const right = band.x + band.w + 3 * ROWS.brace;
  // Placed below all rows, the group's name would seem to belong to the last row.
  if (isStill && variant === "footer" && !column && band.y + band.h < block.y + block.h)
    return band.y === block.y ? { x: band.x + headerWidth / 2, y: band.y - em } : { x: band.x - em, y: band.y };
  if (variant === "footer")
    return column ? { x: column.x + column.w / 2, y: block.y + block.h } : { x: right, y: block.y + block.h + em };
  if (variant !== "controller") return { x: right, y: centreOf(band).y };
  // The controller's routes fill the margin, so the name stands above a band that begins at the first row, or else below.
  return band.y === block.y ? { x: band.x, y: band.y - em } : { x: right, y: band.y + band.h };
}

/** @type {(context: RowsContext, constraints: import("../../labels.js").Constraints) => void} */
export function addGroupNames(context, constraints) {
  const { scene, rows, groups, columns, indexName, indexOffset, instances, isNarrow, em } = context;
  for (const group of groups) {
    const [{ id, name: title, note, index }, [band]] = [group, bandsOf(context, group)];
    if (!title || !band) continue;
    // Without its index, the name would seem to be about the latest entry.
    const isEarlier = index && rows.some(({ entries }) => entries.some(({ last }) => last > index));
    const place = isEarlier && indexName && !instances ? `${indexName} ${index - indexOffset}` : "";
    scene.label({
      ...constraints,
      key: `group name ${id}`,
      role: "group-name",
      texts: [[place, note].filter(Boolean).join(" · "), place, ""].map((text) => ({ title, text })),
      style: {
        ...noteStyle(context),
        paddingY: 1,
        colour: colourOf(group),
        titleSize: isNarrow ? undefined : em,
      },
      anchor: rectAround(namePosition(context, band, extentOf(columns, index))),
      gap: ROWS.bandPadding + 2,
    });
  }
}

/** A box around each instance of consensus, dashed until a value is chosen. @param {RowsContext} context */
export function addInstanceBoxes({ scene, instances, rows, tiles, columns, marks, block, headingsHeight }) {
  if (!instances) return;
  const colour = marks[0]?.state === "bad" ? "ink" : "ok";
  const y = block.y - headingsHeight / 2;
  const used = rows.filter(({ entries }) => entries.length > 0).map(({ node }) => tiles[node]);
  const h = Math.max(block.y, ...used.map((box) => box.y + box.h - CELL.gap)) - y;
  for (const { first, x, w } of columns.filter(({ last }) => last <= instances.columns.length)) {
    /** @type {import("../../scene.js").Style} */
    const style = instances.chosen[first - 1]
      ? { fill: colour, fillOpacity: 0.1, stroke: colour, lineWidth: 2.2 }
      : { stroke: "soft", dash: DASH.dashed };
    scene.group({ key: `instance ${first}`, role: "instance" }, () =>
      scene.rect(inflate({ x, y, w, h }, -1.5, 0), { ...style, radius: CELL.padding }),
    );
  }
}
