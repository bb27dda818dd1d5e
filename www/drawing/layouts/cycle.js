// Lays out a dependency cycle as a ring: cards on an oval, arrows between the cards, and a sign and a label on each arrow.

import {
  angleOf,
  boundsOf,
  centreOf,
  contains,
  crossesRect,
  inflate,
  lengthOf,
  pointAlong,
  polar,
  range,
  rectAround,
} from "../geometry.js";
import { LabelPlacer } from "../labels.js";
import { CYCLE } from "../sizes/diagram.js";

/**
 * @import { Point, Rect, Size } from "../geometry.js"
 * @typedef {{cards: Size[], signs: Size[], labels: Size[], name: Size}} Sizes of the HTML elements
 * @typedef {{cards: Rect[], signs: Rect[], labels: Rect[], name: Rect, arrows: Point[][]}} Ring
 */

/** The number of points of an oval, clockwise from its top. */
const POINTS = 720;
/** Superellipse exponents to try: an ellipse first, then ovals that reach further into the corners. */
const EXPONENTS = [2, 2.4, 3, 4];
const FIT_ROUNDS = 5;
const SPREAD_ROUNDS = 8;
/**
 * Balances the arrows: a card moves one point along the oval per this many pixels of difference between the lengths of
 * its two arrows.
 */
const PIXELS_PER_POINT = 14;
/** A sign is wider than high, so horizontal distance counts less in the length of an arrow. */
const X_WEIGHT = 0.6;
/** Directions from a sign to its label, in turns from the normal of the arrow. */
const TURNS = [0, 0.03, -0.03, 0.06, -0.06, 0.09, -0.09, 0.12, -0.12];

/** @param {Point[]} points */
const weighted = (points) => points.map(({ x, y }) => ({ x: x * X_WEIGHT, y }));

/**
 * @param {Sizes} sizes
 * @param {Size} space
 * @returns {Ring | undefined} undefined if the space is too small
 */
export function ringOf(sizes, space) {
  for (const exponent of EXPONENTS) {
    const ring = addLabels(fitOval(sizes.cards, space, exponent), sizes, space);
    if (ring) return ring;
  }
  return undefined;
}

/** Puts the cards on the largest oval that fits. @param {Size[]} sizes @param {Size} space @param {number} exponent */
function fitOval(sizes, space, exponent) {
  const marginY = sizes.length > CYCLE.crowdedAbove ? CYCLE.crowdedMarginY : CYCLE.marginY;
  const frame = inflate({ x: 0, y: 0, ...space }, -2 * CYCLE.marginX, -marginY);
  const unit = range(POINTS).map((index) => {
    const { x, y } = polar({ x: 0, y: 0 }, 2 * Math.PI * (index / POINTS - 0.25), 1);
    const radius = (Math.abs(x) ** exponent + Math.abs(y) ** exponent) ** (-1 / exponent);
    return { x: (1 + radius * x) / 2, y: (1 + radius * y) / 2 };
  });
  let positions = sizes.map((_, card) => (POINTS * (card + (sizes.length % 2 ? 0 : 0.5))) / sizes.length);
  for (let round = 0; ; round++) {
    const oval = unit.map(({ x, y }) => ({ x: frame.x + frame.w * x, y: frame.y + frame.h * y }));
    positions = spread(sizes, oval, positions);
    const { cards, arrows } = onOval(sizes, oval, positions);
    if (round === FIT_ROUNDS) return { cards, arrows, centre: centreOf(frame) };
    const margins = arrows.flat().map((point) => rectAround(point, 2 * CYCLE.marginX, 2 * marginY));
    const used = inflate(boundsOf([...cards, ...margins]), CYCLE.gap / 2);
    frame.x -= used.x;
    frame.y -= used.y;
    frame.w += space.w - used.w;
    frame.h += space.h - used.h;
  }
}

/** @param {Size[]} sizes @param {Point[]} oval @param {number[]} positions of the cards, as indexes into `oval` */
function onOval(sizes, oval, positions) {
  const at = (/** @type {number} */ position) => oval[(Math.round(position) + 2 * POINTS) % POINTS];
  const cards = sizes.map(({ w, h }, card) => rectAround(at(positions[card]), w, h));
  const arrows = positions.map((start, card) => {
    const ends = [cards[card], cards[card + 1] ?? cards[0]].map((rect) => inflate(rect, CYCLE.cardGap));
    return range(Math.ceil((positions[card + 1] ?? positions[0] + POINTS) - start))
      .map((offset) => at(start + offset))
      .filter((point) => !ends.some((rect) => contains(rect, point)));
  });
  return { cards, arrows };
}

/**
 * Moves the cards until their arrows are about equally long. Of an odd number of cards, the first stays on top.
 * @param {Size[]} sizes @param {Point[]} oval @param {number[]} positions
 */
function spread(sizes, oval, positions) {
  const count = sizes.length;
  for (let round = 0; round < SPREAD_ROUNDS && count > 2; round++) {
    const lengths = onOval(sizes, oval, positions).arrows.map(weighted).map(lengthOf);
    const pulls = lengths.map((length, card) => (length - lengths[(card + count - 1) % count]) / PIXELS_PER_POINT);
    positions = positions.map((position, card) => position + pulls[card] - (count % 2 ? pulls[0] : 0));
  }
  return positions;
}

/**
 * @param {ReturnType<typeof fitOval>} oval @param {Sizes} sizes @param {Size} space
 * @returns {Ring | undefined} undefined if any two elements would overlap
 */
function addLabels({ cards, arrows, centre }, sizes, space) {
  if (arrows.some((points) => points.length < 3)) return undefined;
  const placer = new LabelPlacer({ x: 0, y: 0, ...space });
  const take = (/** @type {Rect} */ rect) => {
    const isFree = placer.isFree(rect, { gap: CYCLE.gap });
    if (isFree) placer.reserve(rect);
    return isFree;
  };
  const takeOffArrows = (/** @type {Rect} */ rect) =>
    !arrows.some((points) => crossesRect(points, inflate(rect, 2 * CYCLE.gap))) && take(rect);
  const signs = arrows.map(weighted).map((points, index) => {
    const { x, y } = pointAlong(points, 0.5 - CYCLE.signSetback / lengthOf(points));
    return rectAround({ x: x / X_WEIGHT, y }, sizes.signs[index].w, sizes.signs[index].h);
  });
  const hidesTip = arrows.some((points, index) =>
    contains(inflate(signs[index], CYCLE.tipGap), points[points.length - 1]),
  );
  if (hidesTip || ![...cards, ...signs].every(take)) return undefined;
  const name = CYCLE.nameOffsets
    .map((offset) => rectAround({ x: centre.x, y: centre.y + offset }, sizes.name.w, sizes.name.h))
    .find(takeOffArrows);
  const labels = signs.flatMap(
    (sign, index) => besideSign(sign, arrows[index], sizes.labels[index]).find(takeOffArrows) ?? [],
  );
  return name && labels.length === signs.length ? { cards, signs, labels, name, arrows } : undefined;
}

/** Candidate areas for a label, best first. @param {Rect} sign @param {Point[]} arrow @param {Size} size */
function besideSign(sign, arrow, { w, h }) {
  const outwards = angleOf(arrow[0], arrow[arrow.length - 1]) - Math.PI / 2;
  const [dx, dy] = [(sign.w + w) / 2 + 2 * CYCLE.gap, (sign.h + h) / 2 + CYCLE.gap];
  // Try the outer side first: inside the ring, a label could be read as part of the cycle's name.
  return [outwards, outwards + Math.PI].flatMap((normal) =>
    CYCLE.labelOffsets.flatMap((offset) =>
      TURNS.map((turn) => {
        const angle = normal + 2 * Math.PI * turn;
        const touching = Math.min(dx / Math.abs(Math.cos(angle)), dy / Math.abs(Math.sin(angle)));
        return rectAround(polar(centreOf(sign), angle, touching + offset), w, h);
      }),
    ),
  );
}
