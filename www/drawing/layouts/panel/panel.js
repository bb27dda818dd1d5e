// Figures whose subject is a diagram of the whole cluster: a hash ring, a matrix, a tree, or a ring of the nodes.

import { centreOf, clamp, overlaps, range, rectAround, sum } from "../../geometry.js";
import { cardHeight, linesNeeded } from "../../parts/card-size.js";
import { STAGE } from "../../sizes.js";
import { HASH_RING, MATRIX, PANEL } from "../../sizes/panel.js";
import { firstFit } from "../../variants.js";
import { addCardFigure } from "../card-figure.js";
import { placeOnCircle } from "../circle.js";
import { createContext, withoutTop } from "../context.js";
import { addHashRing } from "./hash-ring.js";
import { addMatrix } from "./matrix.js";
import { layoutNodeRing } from "./node-ring.js";
import { layoutTree } from "./tree.js";

/**
 * @import { Matrix, Ring, Tile } from "../../../../crates/web/types/picture.js"
 * @import { Rect, Size } from "../../geometry.js"
 * @import { Placement, Space, TileBox } from "../context.js"
 * @typedef {(Placement & {panel: Rect}) | null} WithPanel
 */

/** @param {Space} space */
function layout(space) {
  return firstFit(space.figure.parts, (part) => {
    if (part.kind === "ring") return layoutHashRing(space, part);
    if (part.kind === "matrix") return layoutMatrix(space, part);
    if (part.kind === "tree") return layoutTree(space, part);
    return part.kind === "nodeRing" && layoutNodeRing(space, part);
  });
}

/** A panel on the right of the circle of cards, or above the circle on a phone. @type {(space: Space, size: Size) => WithPanel} */
function besideCircle(space, { w, h }) {
  const { bounds, isNarrow } = space;
  const panel = { x: bounds.x + bounds.w - w, y: bounds.y + (isNarrow ? 0 : (bounds.h - h) / 2), w, h };
  const rest = isNarrow ? withoutTop(bounds, h + PANEL.narrowGap) : { ...bounds, w: bounds.w - w - PANEL.gap };
  const placement = placeOnCircle(space, rest);
  return placement && { ...placement, panel };
}

/** @param {Space} space @param {Matrix} matrix */
function layoutMatrix(space, matrix) {
  const { bounds, count, isNarrow } = space;
  const { column, row } = MATRIX;
  const [columns, rows] = [count + 1, count + 2];
  const minWidth = Math.min(bounds.w / 2, column.word * columns);
  const w = isNarrow ? bounds.w : clamp(PANEL.widthShare * bounds.w, minWidth, column.max * columns);
  const maxHeight = bounds.h - (isNarrow && count > STAGE.slide.nodes ? PANEL.narrowCardsHeight : 0);
  // On a short phone screen the matrix shrinks, because the messages between the cards need the space.
  const narrowHeight = clamp(bounds.h - MATRIX.narrowCardsHeight, row.short * rows, row.narrow * rows);
  const h = Math.min(maxHeight, isNarrow ? narrowHeight : row.max * (count + 1));
  const placement = w >= column.min * columns && h >= row.min * rows && besideCircle(space, { w, h });
  if (!placement) return null;
  const context = createContext(space, placement);
  addMatrix(context, matrix, placement.panel);
  return addCardFigure(context);
}

/** @param {Space} space @param {Ring} ring */
function layoutHashRing(space, ring) {
  const placement = (space.isNarrow ? belowRing(space) : aroundRing(space)) ?? ringBesideCircle(space);
  if (!placement) return null;
  // Positions are computed for full tables, so that no card moves as its table fills. Each card is drawn only as high
  // as its current rows.
  const tiles = space.figure.tiles.map(withoutEmptyRows);
  const boxes = placement.tiles.map((box, node) => ({
    ...box,
    h: Math.min(box.h, cardHeight(tiles[node], { lines: 0, ...box, em: placement.em })),
  }));
  const context = createContext({ ...space, figure: { ...space.figure, tiles } }, { ...placement, tiles: boxes });
  addHashRing(context, ring, placement.panel);
  return addCardFigure(context, { hasColourKey: true });
}

/** @param {Tile} tile @returns {Tile} */
const withoutEmptyRows = (tile) => ({
  ...tile,
  parts: tile.parts.map((part) =>
    part.kind === "table" ? { ...part, capacity: Math.min(part.capacity, part.rows.length) } : part,
  ),
});

/** @param {Space} space */
function ringBesideCircle(space) {
  const { bounds, isNarrow } = space;
  const h = isNarrow
    ? clamp(bounds.h - PANEL.narrowCardsHeight - PANEL.gap, HASH_RING.minSize + 2 * HASH_RING.margin, bounds.w)
    : Math.min(PANEL.widthShare * bounds.w, bounds.h);
  return h < HASH_RING.minSize ? null : besideCircle(space, { w: isNarrow ? bounds.w : h, h });
}

/**
 * Places three or four cards in two rows below the ring. On a phone, this leaves more space for the ring than a circle
 * of cards does.
 * @param {Space} space @returns {WithPanel}
 */
function belowRing({ figure, count, bounds, fontSizes }) {
  const { cardEm, gapEm, minColumnGapEm } = HASH_RING.below;
  const [em, lines] = [fontSizes[1] ?? fontSizes[0], linesNeeded(figure.tiles)];
  const [w, h] = [cardEm * em, cardHeight(null, { em, lines })];
  const panel = { ...bounds, h: Math.min(bounds.w, bounds.h - 2 * h - gapEm * em - PANEL.narrowGap / 2) };
  if (count < 3 || count > 4 || panel.h < HASH_RING.minSize || bounds.w < 2 * w + minColumnGapEm * em) return null;
  const rest = withoutTop(bounds, panel.h + PANEL.narrowGap / 2);
  // The second node is the first member, and so the busiest. Its routes to the first and the last node are long.
  const tiles = range(count).map((node) => {
    const x = rest.x + (node > 0 && node < count - 1 ? rest.w - w : 0);
    return { x, y: rest.y + (node === 1 || node === count - 1 ? h + gapEm * em : 0), w, h, lines };
  });
  return { em, tiles, panel, bounds: rest };
}

/**
 * Places the cards on both sides of the ring. The ring is centred on the stage if the clients fit between the cards on
 * the left.
 * @param {Space} space
 */
function aroundRing(space) {
  const { figure, bounds, width, fontSizes } = space;
  const needed = linesNeeded(figure.tiles);
  const areas = [{ ...bounds, x: STAGE.margin, w: width - 2 * STAGE.margin }, bounds];
  const variants = range(needed + 1).flatMap((dropped) =>
    fontSizes.flatMap((em) => areas.map((area) => ({ area, em, lines: needed - dropped }))),
  );
  return firstFit(variants, (variant) => inTwoColumns(space, variant));
}

/**
 * Places the cards in two columns beside the ring. They cannot follow the ring's order, because a node's position on
 * the ring is unknown until it joins.
 * @type {(space: Space, variant: {area: Rect, em: number, lines: number}) => WithPanel}
 */
function inTwoColumns({ figure, clients }, { area, em, lines }) {
  const { cardEm, minGapEm, maxGapEm, minRowGapEm, maxRowGapEm, minHeightShare } = HASH_RING.beside;
  const [centre, size] = [centreOf(area), { w: Math.round(cardEm * em), em, lines, isFlat: true }];
  const diameter = Math.min(area.h, area.w - 2 * (size.w + minGapEm * em));
  if (diameter < Math.max(HASH_RING.minSize, minHeightShare * area.h)) return null;
  const reach = Math.min(area.w / 2, diameter / 2 + maxGapEm * em + size.w);
  /** @type {TileBox[]} */
  const tiles = [];
  for (const [side, x] of [centre.x - reach, centre.x + reach - size.w].entries()) {
    const column = figure.tiles.filter(({ node }) => node % 2 === side).reverse();
    const spare = area.h - sum(column.map((tile) => cardHeight(tile, size)));
    const gap = Math.min(maxRowGapEm * em, spare / Math.max(1, column.length - 1));
    if (gap < (lines > 0 ? minRowGapEm : 1) * em) return null;
    let y = area.y + (spare - gap * (column.length - 1)) / 2;
    for (const tile of column) {
      tiles[tile.node] = { ...size, x: Math.round(x), y: Math.round(y), h: cardHeight(tile, size) };
      y += tiles[tile.node].h + gap;
    }
  }
  if (tiles.some((card) => clients.some((client) => overlaps(card, client, STAGE.margin)))) return null;
  return {
    em,
    tiles,
    bounds: area,
    panel: rectAround(centre, diameter),
    isAbridged: lines < linesNeeded(figure.tiles),
  };
}

export default { layout };
