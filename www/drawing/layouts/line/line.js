// Lays out a chain of nodes as cards joined by arrows, below the one node (tier 0) that is not part of the chain. The
// chain is a row, or a column on a phone, or is folded into a U if its cards then show more.

import { centreOf, clamp, range, rectAround } from "../../geometry.js";
import { cardHeight, linesNeeded } from "../../parts/card-size.js";
import { CARD, CLIENT, STAGE } from "../../sizes.js";
import { LINE } from "../../sizes/panel.js";
import { firstFit } from "../../variants.js";
import { addCardFigure } from "../card-figure.js";
import { seatClients } from "../clients.js";
import { createContext } from "../context.js";
import { addBorder, addEnds, addLinks } from "./links.js";
import { lineRouter } from "./routes.js";

/**
 * @import { Tile } from "../../../../crates/web/types/picture.js"
 * @import { Placement, Space } from "../context.js"
 *
 * @typedef {object} Geometry
 * @property {"row" | "column" | "folded"} form
 * @property {number} corridor the y of the free strip that long routes follow, or its x on a phone
 * @property {number} [border] the y of the dashed line below the node apart
 * @property {boolean} [namesEnds]
 * @typedef {Placement & Geometry & {chain: number[]}} Line `chain` lists the nodes that have a position in the line
 *
 * @typedef {{em: number, lines: number, chain: number[], apart?: Tile}} Variant
 * @typedef {(space: Space, variant: Variant) => (Placement & Geometry) | null} Form
 */

const { gapEm: GAP } = LINE;

/** @param {Space} space */
function layout(space) {
  const line = placeLine(space);
  if (!line) return null;
  const context = createContext(space, line);
  addLinks(context, line);
  if (line.namesEnds) addEnds(context);
  if (line.border) addBorder(context, line.border);
  return addCardFigure(context, { router: lineRouter(context, line) });
}

/**
 * Chooses the first layout of the chain that fits. It tries smaller fonts first, then folding the chain, and only then
 * dropping lines from the cards.
 * @param {Space} space @returns {Line | null}
 */
function placeLine(space) {
  const { tiles } = space.figure;
  const chain = tiles.filter(({ tier }) => tier > 0).map(({ node }) => node);
  if (chain.length === 0) return null;
  const apart = tiles.find(({ tier }) => tier === 0);
  const needed = linesNeeded(tiles);
  const forms = [space.isNarrow ? inColumn : inRow, folded];
  const variants = range(needed + 1).flatMap((dropped) =>
    forms.flatMap((form) => space.fontSizes.map((em) => ({ form, em, lines: needed - dropped }))),
  );
  return firstFit(variants, ({ form, em, lines }) => {
    const placement = form(space, { em, lines, chain, apart });
    return placement && { ...placement, chain, isAbridged: lines < needed };
  });
}

/**
 * Returns the minimum length of the arrow between two cards. It leaves room for a label, except at the smallest font
 * size.
 * @type {(fontSizes: number[], em: number) => number}
 */
const minArrowLength = (fontSizes, em) => (em === fontSizes.at(-1) ? GAP.minX : GAP.label) * em;

/**
 * Returns the width of a card. Cards become narrower before the gaps do, so that a label fits between them.
 * @type {(width: number, columns: number, em: number) => number}
 */
function cardWidth(width, columns, em) {
  const gap = 2 * GAP.minX * em;
  return clamp((width + gap) / columns - gap, LINE.minWidthEm * em, CARD.flatWidthEm * em);
}

/** @type {(tile: Tile, x: number, y: number, size: import("../../parts/card-size.js").CardSize & {w: number}) => import("../context.js").TileBox} */
const cardAt = (tile, x, y, size) => ({
  ...size,
  ...rectAround({ x: Math.round(x), y: Math.round(y) }, size.w, cardHeight(tile, size)),
});

/** @type {Form} */
function inRow(space, { em, lines, chain, apart }) {
  const { figure, canSeat, width } = space;
  const hasFullWidth = canSeat || space.clients.length === 0;
  const bounds = hasFullWidth ? { ...space.bounds, x: LINE.margin, w: width - 2 * LINE.margin } : space.bounds;
  const w = cardWidth(bounds.w, chain.length, em);
  const size = { w, em, lines, isFlat: lines > 0 && w >= LINE.flatFromEm * em };
  const h = cardHeight(null, size);
  const pitch = Math.min(w + GAP.maxX * em, (bounds.w - w) / (chain.length - 1));
  const topHeight = Math.max(apart ? cardHeight(apart, size) : 0, canSeat ? CLIENT.seat.h : 0);
  const namesEnds = bounds.h >= LINE.ends.minStageHeight;
  const spare = bounds.h - topHeight - h - (namesEnds ? LINE.ends.heightEm : LINE.bypassEm) * em;
  if (pitch < w + minArrowLength(space.fontSizes, em) || spare < GAP.minTop * em) return null;

  const gap = Math.min(spare, (topHeight > 0 ? GAP.maxTop : GAP.minTop) * em);
  const top = { x: centreOf(bounds).x, y: Math.round(bounds.y + (spare - gap + topHeight) / 2) };
  const gapTop = top.y + topHeight / 2;
  const tiles = figure.tiles.map((tile) => {
    const x = top.x + (chain.indexOf(tile.node) - (chain.length - 1) / 2) * pitch;
    return tile === apart ? cardAt(tile, top.x, top.y, size) : cardAt(tile, x, gapTop + gap + h / 2, size);
  });
  const clients = seatInRow(space, { em, tiles }, top.y);
  if (canSeat && !clients) return null;
  const border = apart && hasFullWidth ? gapTop + LINE.borderEm.row * em : undefined;
  return { form: "row", em, tiles, clients, bounds, border, namesEnds, corridor: (border ?? gapTop) + 1.2 * em };
}

/**
 * Places each client at the height `y`, as near as possible to the node that it talks to.
 * @param {Space} space @param {Placement} placement @param {number} y
 */
function seatInRow(space, placement, y) {
  const { width, height } = space;
  const { seat, margin } = CLIENT;
  const reach = seat.h / 2 + margin;
  const obstacles = [y - reach - height, y + reach].map((top) => ({ x: 0, y: top, w: width, h: height }));
  const offsets = range(seat.clients).map((index) => (index + 0.5) * (seat.w + 2 * margin));
  const discsFor = (/** @type {number} */ node) => {
    const { x } = centreOf(placement.tiles[node]);
    return [...offsets, ...offsets.map((offset) => width - offset)]
      .map((slot) => ({
        x: slot,
        y: y - seat.h / 2 + seat.radius,
        exit: slot + (Math.sign(width / 2 - slot) * seat.w) / 2,
      }))
      .sort((a, b) => Math.abs(a.exit - x) - Math.abs(b.exit - x));
  };
  return seatClients(space, placement, { obstacles, discsFor });
}

/**
 * Lays out the chain as a column. The clients are placed on its left if there is a gap between two cards for each of
 * them.
 * @type {Form}
 */
function inColumn(space, { em, lines, chain, apart }) {
  const { sideClient } = LINE;
  const hasSideClients = apart && space.clients.length <= Math.min(sideClient.max, chain.length);
  const bounds = { ...space.bounds };
  if (hasSideClients) bounds.h = space.height - STAGE.narrowMargin - bounds.y;
  const w = clamp((apart ? 0.42 : 0.48) * bounds.w, LINE.minWidthEm * em, CARD.flatWidthEm * em);
  const size = { w, em, lines, isFlat: true };
  const h = cardHeight(null, size);
  const padding = LINE.borderEm.column * em;
  const border = apart && bounds.y + Math.max(cardHeight(apart, size), sideClient.minTopEm * em) + padding;
  const start = border ? border + padding : bounds.y;
  const spare = bounds.y + bounds.h - start - chain.length * h;
  const gap = Math.min(GAP.maxY * em, spare / (chain.length - 1));
  if (!(gap >= (hasSideClients ? GAP.clientY : GAP.minY) * em)) return null;

  const [{ x }, right] = [centreOf(bounds), bounds.x + bounds.w];
  const topOf = (/** @type {number} */ row) => start + (spare - gap * (chain.length - 1)) / 2 + row * (h + gap);
  const wide = { ...size, w: Math.min(CARD.flatWidthEm * em, bounds.w - sideClient.w - CLIENT.margin) };
  const tiles = space.figure.tiles.map((tile) =>
    tile === apart
      ? cardAt(tile, right - wide.w / 2, start - 2 * padding - cardHeight(tile, wide) / 2, wide)
      : cardAt(tile, x, topOf(chain.indexOf(tile.node)) + h / 2, size),
  );
  const sideClients = space.clients.map((box, index) => {
    const left = bounds.x + index * sideClient.indent;
    const y = index === 0 ? bounds.y : topOf(index) - (gap + box.h) / 2;
    return { ...box, x: left, y, w: Math.min(sideClient.w, x - LINE.arrowEm.head * em - left) };
  });
  const clients = hasSideClients ? sideClients : undefined;
  return { form: "column", em, tiles, clients, bounds, border, namesEnds: true, corridor: (x + w / 2 + right) / 2 };
}

/**
 * Returns the bounds of a folded chain. On a wide stage they leave space for labels between the clients and the ends of
 * the chain.
 * @param {Space} space
 */
function foldBounds({ bounds, clients }) {
  const gap = clients.length > 0 ? clamp(bounds.w - LINE.fold.minWidth, 0, LINE.fold.clientGap) : 0;
  return { ...bounds, x: bounds.x + gap, w: bounds.w - gap };
}

/** @type {Form} */
function folded(space, { em, lines, chain, apart }) {
  if (chain.length < 3) return null;
  const { figure, isNarrow, fontSizes } = space;
  const bounds = foldBounds(space);
  const [half, topRows] = [Math.ceil(chain.length / 2), apart ? 1 : 0];
  const [columns, rows] = isNarrow ? [2, half + topRows] : [half, 2 + topRows];
  const minGapX = isNarrow ? GAP.tightY * em : minArrowLength(fontSizes, em);
  const minGapY = (isNarrow && em === fontSizes.at(-1) ? GAP.tightY : GAP.minY) * em;
  const w = isNarrow
    ? Math.max(LINE.minWidthEm * em, (bounds.w - GAP.corridor * em) / 2)
    : cardWidth(bounds.w, columns, em);
  const size = { w, em, lines, isFlat: true };
  const h = cardHeight(null, size);
  const pitch = { x: (bounds.w - w) / (columns - 1), y: Math.min(h + GAP.maxY * em, (bounds.h - h) / (rows - 1)) };
  if (pitch.x < w + minGapX || pitch.y < h + minGapY) return null;

  const xOf = (/** @type {number} */ column) => bounds.x + w / 2 + column * pitch.x;
  const yOf = (/** @type {number} */ row) => centreOf(bounds).y + (row + topRows - (rows - 1) / 2) * pitch.y;
  const tiles = figure.tiles.map((tile) => {
    if (tile === apart) {
      const wide = { ...size, w: CARD.flatWidthEm * em };
      return cardAt(tile, xOf(0.5), yOf(-1), wide);
    }
    const index = chain.indexOf(tile.node);
    const [along, side] = index < half ? [index, 0] : [2 * half - 1 - index, 1];
    return isNarrow ? cardAt(tile, xOf(side), yOf(along), size) : cardAt(tile, xOf(along), yOf(side), size);
  });
  return { form: "folded", em, tiles, corridor: isNarrow ? xOf(0.5) : yOf(0.5) };
}

export default { layout };
