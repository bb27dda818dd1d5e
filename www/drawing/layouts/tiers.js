// Cards in tiers, one for each role. A node with two roles has a card in two tiers. Tiers are horizontal bands, or
// columns if they illustrate a track of steps.

import { centreOf, clamp, range, rectAround, sum } from "../geometry.js";
import { cardHeight, linesNeeded } from "../parts/card-size.js";
import { LAYER } from "../scene.js";
import { CARD, CLIENT, STAGE, TEXT } from "../sizes.js";
import { TIERS } from "../sizes/tiers.js";
import { firstFit } from "../variants.js";
import { isOfPresentStep } from "../parts/focus.js";
import { addCardFigure } from "./card-figure.js";
import { seatClients } from "./clients.js";
import { createContext, partOf } from "./context.js";
import { tierRouter } from "./tier-routes.js";

/**
 * @import { Tile } from "../../../crates/web/types/picture.js"
 * @import { Rect } from "../geometry.js"
 * @import { Context, Space, TileBox } from "./context.js"
 * @typedef {{name: string, tiles: Tile[]}} Tier
 * @typedef {{em: number, lines: number, tableLines: number, isTight: boolean, mayWrap: boolean}} Variant
 * @typedef {Variant & {x: number, w: number, cardGap: number, nameX: number, hasNamesBeside: boolean}} Grid
 * @typedef {ReturnType<typeof measureBand>} Band
 */

const { widthEm: WIDTH, gapEm: GAP, footerEm: FOOTER } = TIERS;
/** The height for the routes between the first band and clients above it. */
const CLIENT_ROUTES_EM = 2;

/** @param {Space} space */
function layout(space) {
  const { figure } = space;
  const tiers = figure.tiers
    .map((name, tier) => ({
      name,
      tiles: figure.tiles.filter((tile) => tile.tier === tier).sort((a, b) => a.node - b.node),
    }))
    .filter(({ tiles }) => tiles.length > 0);
  if (tiers.length === 0) return null;
  // A lone column would leave empty space for the tiers of later steps, which a still picture never shows.
  const isSparse = space.isStill && tiers.length === 1;
  const prefersColumns = !space.isNarrow && !isSparse && partOf(figure, "track") && !figure.tiers.some(Boolean);
  return (
    firstFit(prefersColumns ? space.fontSizes : [], (em) => inColumns(space, tiers, em)) ??
    firstFit(bandVariants(space), (variant) => belowClients(space, tiers, variant) ?? inBands(space, tiers, variant))
  );
}

/**
 * Lays out the tiers below the row of clients. This is used on a phone when each node has two roles, so that no request
 * to the first role crosses the tier of the second.
 * @type {typeof inBands}
 */
function belowClients(space, tiers, variant) {
  const { figure, bounds, clients, count, isNarrow, height } = space;
  const isOneRow = clients.length > 0 && clients.every(({ y }) => y === clients[0].y);
  if (!isNarrow || !isOneRow || figure.tiles.length !== 2 * count) return null;
  const y = bounds.y + clients[0].h + CLIENT_ROUTES_EM * variant.em;
  const moved = {
    clients: clients.map((box) => ({ ...box, y: bounds.y })),
    bounds: { ...bounds, y, h: height - STAGE.narrowMargin - y },
  };
  return inBands({ ...space, ...moved }, tiers, variant);
}

/** @type {(space: Space, tiers: Tier[], em: number) => Context | null} */
function inColumns(space, tiers, em) {
  const { figure, bounds } = space;
  const isFlat = bounds.w >= tiers.length * (CARD.flatWidthEm + GAP.max) * em;
  const size = { em, lines: linesNeeded(figure.tiles), isFlat };
  const w = Math.round((isFlat ? CARD.flatWidthEm : WIDTH.usual) * em);
  const columnGap = (bounds.w - tiers.length * w) / (tiers.length - 0.25);
  if (columnGap < GAP.max * em) return null;
  const left = bounds.x + 0.75 * columnGap;
  /** @type {TileBox[]} */
  const boxes = [];
  const aside = space.canSeat ? tiers[0].tiles.find((tile) => tile.isAside) : undefined;
  if (aside) {
    const h = cardHeight(aside, { ...size, isFlat: false });
    boxes[aside.node] = { x: STAGE.margin, y: bounds.y + bounds.h - h, w: WIDTH.aside * em, h, lines: size.lines };
  }
  for (const [column, tier] of tiers.entries()) {
    const tiles = tier.tiles.filter((tile) => tile !== aside).sort((a, b) => b.parts.length - a.parts.length);
    const heights = tiles.map((tile) => cardHeight(null, { ...size, lines: linesNeeded([tile]) }));
    const spare = bounds.h - sum(heights);
    if (spare < (tiles.length - 1) * GAP.rows * em) return null;
    const gap = Math.min(8 * em, spare / Math.max(1, tiles.length - 1));
    let top = bounds.y + (spare - gap * (tiles.length - 1)) / 2;
    tiles.forEach((tile, row) => {
      const centre = { x: Math.round(left + w / 2 + column * (w + columnGap)), y: Math.round(top + heights[row] / 2) };
      boxes[figure.tiles.indexOf(tile)] = { ...rectAround(centre, w, cardHeight(tile, size)), ...size };
      top += heights[row] + gap;
    });
  }
  const placement = { em, tiles: boxes };
  const x = left - CLIENT.seat.gapEm * em - CLIENT.seat.w / 2;
  const clients = seatClients(space, placement, { discsFor: (node) => [{ x, y: centreOf(boxes[node]).y }] });
  return addCardFigure(withoutCutTraces(createContext(space, { ...placement, clients })));
}

/**
 * Yields the layout variants, best first: cards shrink before a tier wraps, and a tier wraps before cards lose parts.
 * @param {Space} space @returns {Iterable<Variant>}
 */
function* bandVariants({ figure, fontSizes, isNarrow, count }) {
  const needed = linesNeeded(figure.tiles);
  const fewer = range(needed + 2).map((dropped) => needed - dropped);
  const tightSizes = count > STAGE.slide.nodes ? [...fontSizes, TEXT.minSize + 1, TEXT.minSize] : fontSizes;
  // Of a node's two cards, the card with the stored state is the last to lose lines.
  for (const keepsTables of [true, false]) {
    for (const lines of fewer) {
      const variant = { lines, tableLines: keepsTables ? needed : lines, isTight: isNarrow, mayWrap: false };
      for (const em of fontSizes) yield { ...variant, em };
      for (const em of isNarrow ? [] : tightSizes) yield { ...variant, em, isTight: true };
      for (const em of fontSizes) yield { ...variant, em, mayWrap: true };
    }
  }
}

/** @param {Space} space @param {Variant} variant @returns {Grid} */
function gridOf({ bounds, canSeat, isNarrow }, variant) {
  const { em, isTight } = variant;
  const hasNamesBeside = !isTight && bounds.w >= TIERS.namesBesideFrom;
  // If clients are placed beside their nodes, the tier names can use the clients' column.
  const nameX = hasNamesBeside && canSeat ? STAGE.margin : bounds.x;
  const x = Math.max(bounds.x, nameX + (hasNamesBeside ? TIERS.nameWidthEm * em : 0));
  const w = bounds.x + bounds.w - x - (isNarrow ? 0 : TIERS.padding);
  return { ...variant, x, w, nameX, hasNamesBeside, cardGap: (isTight ? GAP.tightCards : GAP.cards) * em };
}

/** @param {Space} space @param {Tier} tier @param {Grid} grid */
function measureBand({ figure, count, isNarrow, isStill }, { name, tiles: all }, grid) {
  const { em, cardGap } = grid;
  const holdsState = figure.tiles.length > count && all.every((tile) => partOf(tile, "table"));
  const lines = Math.min(holdsState ? grid.tableLines : grid.lines, linesNeeded(all));
  const minWidth = (lines > 0 ? WIDTH[grid.isTight ? "tight" : "min"] : WIDTH.bare) * em;
  const capacity = Math.max(1, Math.floor((grid.w + cardGap) / (minWidth + cardGap)));
  // Unused roles keep their places only while that neither costs a further row nor crowds the used roles into a corner.
  const isFull = isStill || all.length >= TIERS.parkedFrom || (all.length > capacity && (isNarrow || grid.mayWrap));
  const parked = isFull ? all.filter(({ isUnused }) => isUnused) : [];
  const tiles = all.filter((tile) => !parked.includes(tile));
  const rows = Math.max(1, Math.ceil(tiles.length / capacity));
  const columns = Math.max(1, Math.ceil(tiles.length / rows));
  const pitch = (grid.w + cardGap) / columns;
  const isWide = !isNarrow && pitch - cardGap >= CARD.flatWidthEm * em;
  const size = { em, lines, isFlat: lines > 0 && (isWide || (holdsState && rows > 1)) };
  const nameHeight = (grid.hasNamesBeside || name === "") && parked.length === 0 ? 0 : TIERS.nameHeightEm * em;
  const h = nameHeight + rows * cardHeight(null, size) + (rows - 1) * GAP.rows * em;
  return { name, tiles, parked, rows, columns, pitch, size, nameHeight, y: 0, h };
}

/**
 * Returns what the space below the last tier is used for: the names of groups, or the routes between two cards that
 * fill the width of a phone.
 * @type {(space: Space, bands: Band[], grid: Grid) => "groups" | "narrowGroups" | "pair" | null}
 */
function footerOf({ figure, bounds, isNarrow }, bands, { em, hasNamesBeside }) {
  const last = bands[bands.length - 1];
  if (hasNamesBeside) return figure.hasGroups ? "groups" : null;
  const isPair = last.name !== "" && last.tiles.length === 2;
  if (!isNarrow || last.rows > 1 || !(figure.hasGroups || isPair)) return null;
  const footer = figure.hasGroups ? "narrowGroups" : "pair";
  const spare = bounds.h - sum(bands.map(({ h }) => h));
  return spare >= (FOOTER[footer] + FOOTER.minGap * (bands.length - 1)) * em ? footer : null;
}

/** @type {(space: Space, tiers: Tier[], variant: Variant) => Context | null} */
function inBands(space, tiers, variant) {
  const { figure, bounds } = space;
  const { em } = variant;
  const grid = gridOf(space, variant);
  const bands = tiers.map((tier) => measureBand(space, tier, grid));
  if (!variant.mayWrap && bands.some(({ rows }) => rows > 1)) return null;
  const footer = footerOf(space, bands, grid);
  const spare = bounds.h - sum(bands.map(({ h }) => h)) - (footer ? FOOTER[footer] * em : 0) - TIERS.padding;
  // Routes between the far ends of two long bands are flat, and need a wider gap.
  const minGap = footer === "groups" && bands.every(({ tiles }) => tiles.length > 3) ? GAP.slanted : GAP.min;
  if (spare < minGap * em * (bands.length - 1)) return null;
  const gap = Math.min(GAP[variant.isTight ? "maxTight" : "max"] * em, spare / Math.max(1, bands.length - 1));

  /** @type {TileBox[]} */
  const boxes = [];
  let y = bounds.y + (spare - gap * (bands.length - 1)) / 2;
  bands.forEach((band, index) => {
    band.y = y;
    y += band.h + gap;
    const isInner = index > 0 && index < bands.length - 1;
    cardsOf(band, grid, isInner).forEach((box, card) => (boxes[figure.tiles.indexOf(band.tiles[card])] = box));
    band.parked.forEach((tile, rank) => (boxes[figure.tiles.indexOf(tile)] = parkedBox(band, grid, rank)));
  });
  const names = bands.map((band, index) => nameBox(space, band, grid, index > 0 && Boolean(partOf(figure, "group"))));
  const placement = { em, tiles: boxes, isAbridged: bands.some(({ size, tiles }) => size.lines < linesNeeded(tiles)) };
  const context = createContext(space, { ...placement, clients: seatClients(space, placement, { obstacles: names }) });
  bands.forEach((band, index) => addBand(context, band, index, names[index], grid));

  const router = tierRouter(context, bands, footer === "pair");
  return addCardFigure(withoutCutTraces(context), { router, groups: groupStyle(context, footer) });
}

/** @type {(band: Band, grid: Grid, isInner: boolean) => TileBox[]} */
function cardsOf({ tiles, columns, pitch, size, y: top, nameHeight }, grid, isInner) {
  const { em, cardGap } = grid;
  // Two cards in an inner band leave a passage for the messages between the outer bands.
  const hasPassage = isInner && columns === 2;
  const usual = size.isFlat ? CARD.flatWidthEm : WIDTH[hasPassage && grid.isTight ? "min" : "usual"];
  const max = hasPassage ? CARD.flatWidthEm : WIDTH[tiles.length === 1 ? "alone" : "max"];
  const w = Math.round(Math.min(pitch - cardGap, clamp(pitch - 8 * em, usual * em, max * em)));
  const h = cardHeight(null, size);
  return tiles.map((tile, index) => {
    const [row, column] = [Math.floor(index / columns), index % columns];
    const vacant = Math.max(0, (row + 1) * columns - tiles.length);
    const x = hasPassage
      ? [w / 2, Math.min(grid.w - w / 2, Math.max(grid.w / 2, 1.5 * w + 4 * em))][column]
      : (column + 0.5 + vacant / 2) * pitch - cardGap / 2;
    const centre = { x: Math.round(grid.x + x), y: Math.round(top + nameHeight + row * (h + GAP.rows * em) + h / 2) };
    if (tile.isUnused) return rectAround(centre, WIDTH.unused * em, CARD.titleHeightEm * em);
    return { ...rectAround(centre, w, cardHeight(tile, size)), ...size };
  });
}

/** The placeholder of an unused role, in the line of the band's name. @type {(band: Band, grid: Grid, rank: number) => Rect} */
function parkedBox({ parked, y }, { x, w, em }, rank) {
  const pitch = Math.min(WIDTH.unused * em, (w - TIERS.nameWidthEm * em) / parked.length);
  return { x: x + w - (parked.length - rank) * pitch, y, w: pitch - 1, h: TEXT.lineHeightEm * em };
}

/** @type {(space: Space, band: Band, grid: Grid, hasOutlines: boolean) => Rect} */
function nameBox({ bounds, isNarrow }, band, { em, nameX, hasNamesBeside }, hasOutlines) {
  const box = { x: nameX, y: band.y, w: (TIERS.nameWidthEm - 0.4) * em, h: TEXT.lineHeightEm * em };
  if (!hasNamesBeside) return { ...box, y: box.y - (hasOutlines ? (isNarrow ? 1.6 : 1.15) * em : 0) };
  // Keep the name away from the middle of the left edge, where the clients' arrows come from.
  return nameX === bounds.x && band.y > centreOf(bounds).y ? { ...box, y: band.y + band.h - box.h } : box;
}

/** @type {(context: Context, band: Band, index: number, name: Rect, grid: Grid) => void} */
function addBand({ scene, width, em, small, isStill }, band, index, name, { hasNamesBeside }) {
  const { padding } = TIERS;
  scene.group({ key: `tier ${index}`, role: "tier", layer: LAYER.background }, () => {
    const x = name.x > STAGE.margin || isStill ? name.x - padding : 0;
    const area = { x, y: band.y - padding, w: width - x - (isStill ? padding : 0), h: band.h + 2 * padding };
    if (index % 2 === 0) scene.rect(area, { fill: "line", opacity: 0.35 });
    const style = { size: hasNamesBeside ? em : small, weight: 700, maxWidth: name.w };
    const w = scene.text(band.name, { x: name.x, y: centreOf(name).y }, { ...style, colour: "soft" });
    if (w > 0) scene.placer.reserve({ ...name, w });
  });
}

/** @type {(context: Context, footer: ReturnType<typeof footerOf>) => import("../parts/groups.js").GroupStyle} */
function groupStyle({ tiles, em }, footer) {
  const below = (/** @type {number} */ offsetEm) => (/** @type {number} */ tile) =>
    rectAround({ x: centreOf(tiles[tile]).x, y: tiles[tile].y + tiles[tile].h + offsetEm * em });
  if (footer === "groups") return { isSpacious: true, nameAnchor: below(2.85), overlapAnchor: below(2.85) };
  return footer === "narrowGroups" ? { isStaggered: true, nameAnchor: below(6.1), overlapAnchor: below(1.5) } : {};
}

/**
 * Removes the arrows of past messages on links that are now cut. A message that was delivered before the cut would seem
 * to cross the partition.
 * @param {Context} context
 */
function withoutCutTraces(context) {
  const { figure, frame } = context;
  const traces = figure.traces.filter(
    (trace) => trace.kind !== "delivered" || isOfPresentStep(trace) || !frame.cuts[trace.from]?.includes(trace.to),
  );
  return { ...context, figure: { ...figure, traces } };
}

export default { layout };
