// Cards on a circle: the default arrangement, and the fallback of all others.

import { boundsOf, centreOf, pointAlong, range, rectAround } from "../geometry.js";
import { cardHeight, linesNeeded } from "../parts/card-size.js";
import { groupedBySide } from "../parts/cuts.js";
import { addRace, addTimerName } from "../parts/race.js";
import { CARD, CIRCLE, RACE, STAGE } from "../sizes.js";
import { firstFit } from "../variants.js";
import { addCardFigure } from "./card-figure.js";
import { seatClients } from "./clients.js";
import { createContext, partOf, withoutTop } from "./context.js";

/**
 * @import { Point, Rect, Size } from "../geometry.js"
 * @import { Placement, Space } from "./context.js"
 * @typedef {import("../parts/card-size.js").CardSize & {widthEm: number}} Variant
 */

const NARROW_CARDS_MAX = 9;
/** From this many nodes on, cards are evenly spaced along the ellipse instead of by angle. */
const MANY = 7;
const ELLIPSE_SEGMENTS = 96;

/** @param {Space} space */
function layout(space) {
  const { figure, count, width } = space;
  const race = partOf(figure, "race");
  let { bounds, panel } = race ? splitForRace(space) : { bounds: space.bounds, panel: null };
  const isSpacious = space.canSeat && !race && count <= 3;
  // Clients that are placed beside their nodes need a margin on both sides.
  if (isSpacious) bounds = { ...bounds, w: width - 2 * bounds.x };
  const hasHulls = isSpacious && figure.hasGroups;
  if (hasHulls) bounds = withoutTop({ ...bounds, h: bounds.h - 18 }, CIRCLE.overlapLabelEm * space.fontSizes[0]);
  // On a phone, a few cards leave space for the label of a client's message.
  if (space.isNarrow && !race && count <= 4 && space.clients.length > 0)
    bounds = { ...bounds, h: bounds.h - CIRCLE.clientGap };
  const placement = placeOnCircle(space, bounds);
  if (!placement) return null;
  const context = createContext(space, { ...placement, clients: race ? undefined : seatClients(space, placement) });
  if (race && panel) addRace(context, race, panel);
  const [top] = placement.tiles;
  const above = rectAround({ x: centreOf(top).x, y: top.y - CIRCLE.overlapLabelEm * context.em });
  const overlapAnchor = (/** @type {number} */ tile) => (tile === 0 ? above : undefined);
  addCardFigure(context, { groups: hasHulls ? { isSpacious, overlapAnchor } : {} });
  if (panel && !space.isNarrow) addTimerName(context, count - 1);
  return context;
}

/**
 * Splits off a panel that shows which timer fires first, but only if enough space remains for the cards.
 * @param {Space} space
 */
function splitForRace({ bounds, count, isNarrow }) {
  if (isNarrow) {
    const h = 50 + count * 17;
    if (bounds.h - h >= 360) return { panel: { ...bounds, h }, bounds: withoutTop(bounds, h + STAGE.banner.gap) };
  } else if (bounds.w >= RACE.minStageWidth && bounds.h >= 100 + count * 22) {
    const panel = { ...bounds, w: Math.round(bounds.w * RACE.widthShare), h: Math.min(bounds.h, 130 + count * 72) };
    return { panel, bounds: { ...bounds, x: bounds.x + panel.w + RACE.gap, w: bounds.w - panel.w - RACE.gap } };
  }
  return { bounds, panel: null };
}

/** Card sizes, best first: the font shrinks first, then the width, and parts are dropped last. @param {Space} space @returns {Iterable<Variant>} */
function* variants({ figure, count, isNarrow, fontSizes }) {
  const hasLargeTimers = partOf(figure, "race") && !isNarrow;
  for (let lines = linesNeeded(figure.tiles.slice(0, count)); lines >= -1; lines--) {
    // Narrower cards stand further apart, which leaves space for the outlines of groups.
    const flatWidth = figure.hasGroups ? CIRCLE.widthsEm[0] : CARD.flatWidthEm;
    if (!isNarrow && lines > 0) {
      if (hasLargeTimers) yield { em: fontSizes[0], lines, widthEm: flatWidth };
      else for (const em of fontSizes.slice(0, 2)) yield { em, lines, widthEm: flatWidth, isFlat: true };
    }
    for (const widthEm of CIRCLE.widthsEm.slice(0, 7 - 2 * Math.max(0, Math.min(2, lines)))) {
      for (const em of hasLargeTimers && widthEm > 12 ? fontSizes.slice(0, 1) : fontSizes) yield { em, lines, widthEm };
    }
  }
}

/** @param {Space} space @param {Rect} bounds @returns {Placement | null} */
export function placeOnCircle(space, bounds) {
  const { count, isNarrow, figure } = space;
  const tiles = figure.tiles.slice(0, count);
  if (tiles.length < count || (isNarrow && count > NARROW_CARDS_MAX)) return null;
  const seats = groupedBySide(space.frame.cuts, range(count), true);
  return firstFit(variants(space), (variant) => {
    const { em, lines, isFlat } = variant;
    const size = { w: Math.round(variant.widthEm * em), h: cardHeight(null, variant) };
    if (size.h > bounds.h || size.w > bounds.w) return null;
    const centres = ellipsePositions(count, size, bounds, isNarrow);
    if (!leavesSpaceForMessages(centres, size, em, isNarrow)) return null;
    const boxes = tiles.map((_, node) => {
      const seat = seats.indexOf(node);
      const centre = centres[seat];
      const box = { ...rectAround(centre, size.w, cardHeight(tiles[node], variant)), lines, isFlat };
      if (isNarrow || !partOf(figure, "race")) return box;
      // While the timers panel is shown, a card is compact until its node counts votes. The top card has no neighbour,
      // and can be wider.
      const extra = seat === 0 && count > 2 && count < MANY ? 2 * em : 0;
      const w = box.h < size.h ? Math.min(size.w, CIRCLE.timerCardEm * em) : size.w + extra;
      const side = Math.abs(centre.x - centres[0].x) > 0.8 * size.w ? Math.sign(centre.x - centres[0].x) : 0;
      return { ...box, w, x: box.x + ((1 + side) * (size.w - w)) / 2 };
    });
    return { em, bounds, tiles: boxes, isAbridged: lines < linesNeeded(tiles) };
  });
}

/**
 * Centres for boxes of one size on an ellipse that fills the bounds, clockwise from the top.
 * @type {(count: number, size: Size, bounds: Rect, isNarrow?: boolean) => Point[]}
 */
export function ellipsePositions(count, size, bounds, isNarrow) {
  const maxAspect = count >= MANY ? 2.6 : count === 3 ? 2.35 : 1.9;
  const w = Math.max(0, Math.min(bounds.w, bounds.h * maxAspect + 60) - size.w);
  const area = rectAround(centreOf(bounds), w, Math.max(0, bounds.h - size.h));
  const points = isNarrow && count >= MANY ? twoColumns(count) : onEllipse(count, area);
  const extent = boundsOf(points);
  /** @type {(offset: number, length: number) => number} */
  const fraction = (offset, length) => (length < 1e-6 ? 0.5 : offset / length);
  return points.map(({ x, y }) => ({
    x: Math.round(area.x + area.w * fraction(x - extent.x, extent.w)),
    y: Math.round(area.y + area.h * fraction(y - extent.y, extent.h)),
  }));
}

/** @param {number} count @param {Size} size */
function onEllipse(count, { w, h }) {
  const at = (/** @type {number} */ turns) => ({
    x: w * Math.sin(2 * Math.PI * turns),
    y: -h * Math.cos(2 * Math.PI * turns),
  });
  if (count >= MANY) {
    const outline = range(ELLIPSE_SEGMENTS + 1).map((index) => at(index / ELLIPSE_SEGMENTS));
    return range(count).map((node) => pointAlong(outline, node / count));
  }
  const points = range(count).map((node) => at(node / count - (count === 2 ? 0.25 : 0)));
  // In a regular pentagon, no label fits between the top card and its neighbours.
  if (count === 5) points[1].y = points[4].y = -0.06 * h;
  return points;
}

/**
 * Returns positions in two columns, for a narrow stage on which an ellipse would waste the corners.
 * @param {number} count
 */
function twoColumns(count) {
  const right = Math.floor(count / 2);
  return range(count).map((node) =>
    node < right ? { x: 1, y: (node + 0.5) / right } : { x: 0, y: 1 - (node - right + 0.5) / (count - right) },
  );
}

/** @type {(centres: Point[], size: Size, em: number, isNarrow: boolean) => boolean} */
function leavesSpaceForMessages(centres, { w, h }, em, isNarrow) {
  const [gap, labelWidth] = isNarrow ? [0.8 * em, 6 * em] : [1.6 * em, 8.5 * em];
  return centres.every((a, first) =>
    centres.slice(0, first).every((b, second) => {
      const areNeighbours = centres.length > 2 && [1, centres.length - 1].includes(first - second);
      return Math.abs(a.y - b.y) - h >= gap || Math.abs(a.x - b.x) - w >= (areNeighbours ? gap : labelWidth);
    }),
  );
}

export default { layout };
