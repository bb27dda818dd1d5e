// Divides the stage. From left to right: a gutter for the routes, the rows, a margin for notes, and a side area.
// Without a margin, notes stand in a footer.

import { clamp, range } from "../../geometry.js";
import { cardHeight, linesNeeded } from "../../parts/card-size.js";
import { CARD, STAGE } from "../../sizes.js";
import { ROWS, ROWS_DETAIL, ROWS_PANEL } from "../../sizes/rows.js";
import { firstFit } from "../../variants.js";

/**
 * @import { Rect } from "../../geometry.js"
 * @import { ClientBox } from "../clients.js"
 * @typedef {import("../context.js").Space & import("./content.js").Content} Space
 *
 * @typedef {object} Spacing
 * @property {number} gutter
 * @property {number} margin
 * @property {number} side
 * @property {number} footer
 * @property {number} [gap] between rows; by default a share of the spare height
 * @property {number} [headerEm]
 *
 * @typedef {object} Variant
 * @property {"facing" | "panel" | "controller" | "detail" | "margin" | "spread" | "footer" | "bare"} name
 * @property {(space: Space) => unknown} suits
 * @property {(space: Space, em: number) => Partial<Spacing>} spacing
 * @property {boolean} [isFullWidth] a few clients leave their column to the rows
 * @property {number} [fontSize] a fixed font size, which does not shrink for low rows
 * @property {number} [minRowEm]
 *
 * @typedef {NonNullable<ReturnType<typeof arrange>>} Geometry
 */

const MOVED_CLIENTS_MAX = 3;

/** @param {Space} space */
const isWide = ({ bounds, hasResults }) => bounds.w >= ROWS.wideFrom && !hasResults;

/**
 * Returns true if some entries should be enlarged in a detail view, because among three or more rows the arcs between
 * entries are too small to read.
 * @param {Space} space
 */
const needsDetail = ({ hasArcs, hasResults, controller, count, hasManyRows }) =>
  hasArcs && !hasResults && !controller && count > 2 && !hasManyRows;

/** @type {Variant[]} */
const VARIANTS = [
  {
    // Two replicas exchange their messages straight across the gap.
    name: "facing",
    suits: ({ hasResults, count, controller, clients, isNarrow, figure }) =>
      hasResults && count === 2 && !controller && (isNarrow || clients.length <= (figure.isDeclared ? count : 0)),
    spacing({ bounds }, em) {
      const { maxWidthEm, gapEm, gapShare } = ROWS.facing;
      const side = Math.max(0, bounds.w - maxWidthEm * em) / 2;
      return { gutter: side, side, gap: Math.min(gapEm * em, gapShare * bounds.h) };
    },
  },
  {
    // Messages travel in a small circle of nodes.
    name: "panel",
    suits: (space) =>
      isWide(space) &&
      space.hasManyRows &&
      !space.controller &&
      space.bounds.h >= ROWS_PANEL.minHeight &&
      space.count + space.clients.length <= ROWS_PANEL.maxDiscs,
    spacing: () => ({ gutter: 0, margin: ROWS_PANEL.margin, side: ROWS_PANEL.width, headerEm: ROWS.headerEm.panel }),
    fontSize: ROWS_PANEL.fontSize,
  },
  {
    // The controller stands on the right, above the clients. Their routes take the margin.
    name: "controller",
    suits: (space) =>
      isWide(space) &&
      space.controller &&
      space.clients.length <= MOVED_CLIENTS_MAX &&
      space.bounds.h >= ROWS.controller.minStageHeight,
    spacing: (_, em) => ({
      gutter: ROWS.gutter.tightEm * em,
      margin: ROWS.controller.marginEm * em,
      side: ROWS.controller.widthEm * em,
    }),
    isFullWidth: true,
  },
  {
    // A few entries are enlarged on the right.
    name: "detail",
    suits: (space) => needsDetail(space) && isWide(space) && space.bounds.h >= ROWS_DETAIL.minStageHeight,
    spacing: ({ bounds }, em) => ({ gutter: ROWS.gutter.tightEm * em, margin: ROWS_DETAIL.share * bounds.w }),
    isFullWidth: true,
  },
  {
    // A phone has the enlarged entries below the rows.
    name: "detail",
    suits: (space) => needsDetail(space) && space.isNarrow,
    spacing: (_, em) => ({ footer: ROWS_DETAIL.heightEm * em + ROWS_DETAIL.calloutHeight }),
    minRowEm: ROWS.heightEm.twoLines,
  },
  { name: "margin", suits: isWide, spacing: (_, em) => ({ margin: ROWS.marginEm * em }), isFullWidth: true },
  {
    // Below a controller on a phone, notes stand between the rows.
    name: "spread",
    suits: ({ isNarrow, controller, hasResults }) => isNarrow && controller && !hasResults,
    spacing: (_, em) => ({ gap: ROWS.gap.spread, footer: ROWS.footerEm.usual * em }),
    minRowEm: ROWS.heightEm.good,
  },
  {
    name: "footer",
    suits: ({ hasResults, bounds }) => !hasResults && bounds.h >= ROWS.footerFrom,
    spacing: ({ isNarrow, controller, hasManyRows }, em) => ({
      footer: ROWS.footerEm[isNarrow && !controller && !hasManyRows ? "narrow" : "usual"] * em,
    }),
    minRowEm: ROWS.heightEm.withFooter,
  },
  {
    name: "bare",
    suits: ({ instances, bounds, isNarrow }) => instances && !isNarrow && bounds.w >= ROWS.fullInstancesFrom,
    spacing: ({ bounds }) => ({ side: bounds.w >= ROWS.wideFrom ? ROWS.resultSide : 0 }),
    isFullWidth: true,
  },
  {
    name: "bare",
    suits: () => true,
    spacing: ({ bounds, rows }) => ({
      side: bounds.w >= ROWS.wideFrom ? ROWS.resultSide / (rows.length > STAGE.slide.nodes ? 2 : 1) : 0,
    }),
  },
];

/**
 * Chooses the first layout variant that fits. Within a variant it first shrinks the font, then drops the controller's
 * table, and then reduces the height of the rows.
 * @param {Space} space
 */
export function chooseGeometry(space) {
  const { fontSizes, controller } = space;
  const lines = controller ? linesNeeded([controller]) : 0;
  const { good, min } = ROWS.heightEm;
  return firstFit(VARIANTS, (variant) => {
    if (!variant.suits(space)) return null;
    const ems = variant.fontSize ? [Math.min(variant.fontSize, fontSizes[0])] : fontSizes;
    const fewest = variant.name === "controller" || variant.name === "spread" ? lines : 0;
    const sizes = [
      ...[...new Set([lines, fewest])].flatMap((count) => ems.map((em) => ({ em, lines: count, minRowEm: good }))),
      { em: Math.min(...ems), lines: fewest, minRowEm: variant.minRowEm ?? min },
    ];
    return firstFit(sizes, (size) => arrange(space, variant, size));
  });
}

/** @param {Space} given @param {Variant} variant @param {{em: number, lines: number, minRowEm: number}} size */
function arrange(given, variant, { em, lines, minRowEm }) {
  const { rows, controller, isNarrow, clients, width } = given;
  const isCardAbove = controller && variant.name !== "controller";
  const movesClients = variant.isFullWidth && !isCardAbove && clients.length <= MOVED_CLIENTS_MAX;
  const bounds = movesClients ? { ...given.bounds, x: STAGE.margin, w: width - 2 * STAGE.margin } : given.bounds;
  const space = { ...given, bounds };
  const spacing = { gutter: gutterWidth(space), margin: 0, side: 0, footer: 0, ...variant.spacing(space, em) };
  const headingsHeight = space.indexName || !space.hasResults ? ROWS.headingsEm * em : 0;
  const card = { lines, h: controller ? cardHeight(controller, { em, lines }) : 0 };
  const cardSpace = isCardAbove ? card.h + ROWS.controller.gap : 0;
  const above = isNarrow ? cardSpace + headingsHeight : Math.max(cardSpace, headingsHeight);
  const available = bounds.h - above - spacing.footer - ROWS.bottomPadding;
  const { h, gap } = rowHeight(space, em, available, spacing.gap);
  if (h < Math.floor(minRowEm * em)) return null;

  const total = rows.length * (h + gap) - gap;
  const block = {
    x: Math.round(bounds.x + spacing.gutter),
    y: Math.round(bounds.y + above + (available - total) / 2),
    w: Math.round(bounds.w - spacing.gutter - spacing.margin - spacing.side),
    h: total,
  };
  const headerWidth = (spacing.headerEm ?? headerWidthEm(space, h / em)) * em;
  /** @type {import("../context.js").TileBox[]} */
  const tiles = [];
  rows.forEach(({ node }, index) => (tiles[node] = { ...block, y: block.y + index * (h + gap), h }));
  if (controller) tiles[controller.node] = { ...card, ...cardPosition(space, spacing, block.y - above, em) };
  const corner = {
    x: bounds.x,
    y: block.y - headingsHeight,
    w: spacing.gutter + headerWidth - ROWS.markOverhangEm * em,
  };
  return {
    variant: variant.name,
    em,
    bounds,
    tiles,
    clients: movesClients ? movedClients(space, tiles, corner) : clients,
    /** The bounds of all rows. */
    block,
    gap,
    margin: spacing.margin,
    headerWidth,
    headingsHeight,
  };
}

/**
 * Returns the width of the gutter that holds the message routes. It is wider beside few rows, and beside low rows,
 * whose routes must each hold two labels side by side. A still picture gets only the width that it needs.
 * @param {Space} space
 */
function gutterWidth({ isNarrow, rows, bounds, fontSizes, isStill, frame, figure, controller }) {
  if (isStill && !controller && frame.messages.length + figure.traces.length === 0) return ROWS.bandPadding;
  const { narrow, min, share, usualEm, twoLabelsEm, stillShare, stillEntries } = ROWS.gutter;
  const hasShortLogs = rows.every(({ entries }) => entries.length <= stillEntries);
  if (isStill && !isNarrow && hasShortLogs) return clamp(twoLabelsEm * fontSizes[0], min, stillShare * bounds.w);
  return isNarrow
    ? narrow
    : clamp((rows.length <= 3 || rows.length >= 7 ? twoLabelsEm : usualEm) * fontSizes[0], min, share * bounds.w);
}

/** @type {(space: Space, em: number, available: number, fixedGap?: number) => {h: number, gap: number}} */
function rowHeight({ rows: { length }, controller, hasArcs, hasResults, isNarrow }, em, available, fixedGap) {
  const { heightEm, gap: gaps } = ROWS;
  const spare = (available + gaps.min) / length - heightEm.good * em;
  const share = controller ? gaps.controllerShare : gaps.share;
  const gap = Math.floor(fixedGap ?? clamp(spare * share, gaps.min, gaps.max));
  const isPair = length === 2 && (hasResults || !isNarrow);
  const maxEm = heightEm[hasArcs ? "arcs" : isPair ? "pair" : "max"] + (isNarrow && hasResults ? heightEm.result : 0);
  return { gap, h: Math.floor(Math.min(maxEm * em, (available + gap) / length - gap)) };
}

/** @type {(space: Space, rowHeightEm: number) => number} */
function headerWidthEm({ isNarrow, hasResults, instances, bounds }, rowHeightEm) {
  const { headerEm } = ROWS;
  if (isNarrow) return rowHeightEm >= CARD.threeRowHeaderEm ? headerEm.threeLines : headerEm.narrow;
  if (hasResults && !instances) return headerEm.withResult;
  if (rowHeightEm < CARD.twoRowHeaderEm && bounds.w >= ROWS.wideFrom) return headerEm.flat;
  return bounds.w < ROWS.mediumBelow ? headerEm.medium : headerEm.wide;
}

/**
 * Returns the position and width of the controller's card: in the side area if there is one, or else above the gutter.
 * @type {(space: Space, spacing: Spacing, y: number, em: number) => Omit<Rect, "h">}
 */
function cardPosition({ bounds, isNarrow, clients }, { gutter, margin, side }, y, em) {
  const { maxWidthEm, gap } = ROWS.controller;
  if (margin && side) return { x: bounds.x + bounds.w - side, y: clients.length > 1 ? bounds.y : y + em, w: side };
  return { x: bounds.x, y, w: Math.min(isNarrow ? bounds.w : gutter - gap, maxWidthEm * em) };
}

/**
 * Returns the boxes of the clients: below the controller's card, or else in the corner above the gutter.
 * @type {(space: Space, tiles: Rect[], corner: Omit<Rect, "h">) => ClientBox[]}
 */
function movedClients({ clients: { length }, controller, bounds }, tiles, corner) {
  const { inCorner, stacked, gap, belowCard } = ROWS.clients;
  if (!controller) {
    const pitch = corner.w / length;
    return range(length).map((index) => ({ ...corner, ...inCorner, x: corner.x + index * pitch, w: pitch - gap }));
  }
  const { x, y, w, h } = tiles[controller.node];
  const end = bounds.y + bounds.h;
  const top = clamp(end - length * (stacked.h + gap), y + h + gap, y + h + belowCard);
  const pitch = Math.min(stacked.h + gap, (end - top) / length);
  const size = pitch < stacked.h ? inCorner : stacked;
  return range(length).map((index) => ({ x, y: top + index * pitch, w, ...size }));
}
