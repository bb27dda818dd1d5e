// Callouts and partition lines. A callout stands outside the rows, and a pointer leads to its entry or row.

import { boundsOf, centreOf, clamp, gapBetween, inflate, nearestPoint, rectAround } from "../../geometry.js";
import { calloutRequest, LEADER } from "../../parts/callouts.js";
import { enclosure, ENCLOSURE_GAP } from "../../parts/cuts.js";
import { LAYER } from "../../scene.js";
import { CELL, NOTE } from "../../sizes.js";
import { ROWS, ROWS_PANEL } from "../../sizes/rows.js";
import { extentOf } from "./columns.js";
import { runsOf } from "./content.js";

/**
 * @import { Callout } from "../../../../crates/web/types/picture.js"
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Constraints } from "../../labels.js"
 * @import { RowsContext } from "./rows.js"
 */

/** Keeps notes off the areas in which messages travel. @type {(context: RowsContext, router: import("../routes.js").Router) => Constraints} */
export function noteConstraints({ variant, bounds, block, margin }, router) {
  if (variant === "facing") return { avoid: [router(0, 1).points, router(1, 0).points] };
  const gutter = { ...block, x: 0, w: block.x };
  const panel = { ...bounds, x: block.x + block.w + margin, w: ROWS_PANEL.width };
  return { avoid: [], keepOut: variant === "panel" ? [gutter, panel] : [gutter] };
}

/** @type {(context: RowsContext, constraints: Constraints, brace?: import("./arcs.js").Brace) => void} */
export function addRowCallouts(context, constraints, brace) {
  const { scene, callouts, controller, tiles, columns } = context;
  for (const callout of callouts) {
    const request = { ...calloutRequest(context, callout), ...constraints, gap: ROWS.calloutGap };
    if (callout === brace?.callout) scene.label({ ...request, anchor: rectAround(brace.tip) });
    else if (callout.node === controller?.node) scene.label({ ...request, anchor: tiles[callout.node] });
    else {
      const arrow = Boolean(extentOf(columns, callout.index));
      const anchor = anchorOf(context, callout);
      scene.label(
        { ...request, anchor, positions: (size) => positionsBelow(context, anchor, size), leader: undefined },
        (label) =>
          scene.group({ key: "pointer", role: "pointer", layer: LAYER.marks }, () =>
            scene.path(pointerOf(context, callout, label), { ...LEADER, arrow }),
          ),
      );
    }
  }
}

/** The preferred position of a callout: in the margin, next to a free-standing row, or in the footer. @type {(context: RowsContext, callout: Callout) => Rect} */
function anchorOf({ variant, tiles, columns, block, margin, hasResults, em }, { node, index }) {
  const row = tiles[node];
  const right = row.x + row.w;
  if (margin > 0) return rectAround({ x: right + 3 * ROWS.brace, y: centreOf(row).y });
  const target = { ...row, ...(extentOf(columns, index) ?? { x: right - 4 * em, w: 4 * em }) };
  return hasResults || variant === "spread" ? target : { ...target, y: block.y + block.h, h: 0 };
}

/** Below a row, a callout leaves space for its pointer if possible. @type {(context: RowsContext, anchor: Rect, size: import("../../geometry.js").Size) => Point[]} */
function positionsBelow({ block, margin }, anchor, { w, h }) {
  const x = Math.min(centreOf(anchor).x, block.x + block.w - w / 2);
  return margin > 0 ? [] : [{ x, y: anchor.y + anchor.h + ROWS.pointerLength + h / 2 }];
}

/** The path from a callout to its entry or row. Other rows are passed on the right. @type {(context: RowsContext, callout: Callout, label: Rect) => Point[]} */
function pointerOf({ rows, tiles, columns, gap, hasResults }, { node, index }, label) {
  const [row, extent] = [tiles[node], extentOf(columns, index)];
  const [right, bottom] = [row.x + row.w, row.y + row.h];
  const x = extent ? extent.x + extent.w / 2 : clamp(centreOf(label).x, row.x + NOTE.gap, right - NOTE.gap);
  if (label.x < right && gapBetween(label, row) <= ROWS.pointerLength + 1) {
    const tip = nearestPoint(inflate(row, extent ? -CELL.padding : 0), { x, y: label.y });
    const start = nearestPoint(label, tip);
    return [start, { x, y: start.y }, tip];
  }
  const isLast =
    !hasResults &&
    rows.every((other) => other.node !== node || other.entries.every(({ last }) => last <= (index ?? 0)));
  // A pointer reaches a log's last entry along the row, and any other entry from below.
  const end =
    extent && !isLast
      ? [Math.min(ROWS.bandPadding, gap / 2), -CELL.padding].map((dy) => ({ x, y: bottom + dy }))
      : [{ x: extent ? extent.x + extent.w - CELL.gap : right, y: centreOf(row).y }];
  const turn = { x: right + ROWS.pointerGap, y: end[0].y };
  const start = nearestPoint(inflate(label, 0, -NOTE.gap), turn);
  return [start, { x: turn.x, y: start.y }, turn, ...end];
}

/**
 * Returns the placement options for a partition's label. Without space on the right or between the rows, the label goes
 * in the gutter, where message labels take precedence.
 * @type {(context: RowsContext, start: Point, constraints: Constraints) => Partial<import("../../label-box.js").LabelRequest>}
 */
export function partitionPlacement({ block, bounds, gap, em, variant, frame }, { y }, constraints) {
  const hasSpace = block.x + block.w + em < bounds.x + bounds.w || gap >= ROWS.gap.spread;
  const isGutterBusy = variant === "footer" && frame.messages.length > 0;
  if (hasSpace || isGutterBusy || y < block.y) return constraints;
  return {
    priority: "optional",
    avoid: [],
    gap: 0,
    positions: ({ w }) => [{ x: block.x - ROWS.bandPadding - w / 2, y }],
  };
}

/**
 * Returns the lines between adjacent rows on different sides of a partition. The lines extend across the message
 * routes, so that messages visibly stop at them.
 * @type {(context: RowsContext, sides: number[][]) => Point[][]}
 */
export function partitionLines({ rows, tiles, controller, variant, block, bounds, margin, gap }, sides) {
  const sideOf = (/** @type {{node: number}} */ { node }) => sides.findIndex((side) => side.includes(node));
  const right = block.x + block.w + (variant === "controller" ? margin / 2 : CELL.gap);
  const runs = runsOf(rows, sideOf).map((run) => ({
    side: sideOf(run[0]),
    ...inflate(boundsOf(run.map(({ node }) => tiles[node])), gap / 2),
  }));
  // A straight line beside a single row, or beside rows in the middle, would also cross working links, so such rows are
  // enclosed instead.
  const [largest, second] = sides.toSorted((a, b) => b.length - a.length);
  if (
    largest.length > 1 &&
    (second.length === 1 || runs.length > 2) &&
    (!controller || largest.includes(controller.node))
  )
    return runs
      .filter(({ side }) => sides[side] !== largest)
      .map((run) =>
        enclosure(inflate(run, Math.min(ENCLOSURE_GAP, bounds.x) - gap / 2, Math.min(0, ENCLOSURE_GAP / 2 - gap / 2))),
      );
  const lines = runs.slice(1).map(({ y }) => [right, bounds.x].map((x) => ({ x, y })));
  if (!controller) return lines;
  const cutOff = runs.filter(({ side }) => side !== sideOf(controller));
  if (variant === "controller")
    return [...lines, ...cutOff.map(({ y, h }) => [y + h, y].map((end) => ({ x: right, y: end })))];
  if (cutOff[0] !== runs[0]) return lines;
  const card = inflate(tiles[controller.node], ROWS.controller.gap / 2);
  const corner = { x: card.x + card.w, y: card.y + card.h };
  return [...lines, [{ ...corner, y: card.y }, corner, { ...corner, x: card.x }]];
}
