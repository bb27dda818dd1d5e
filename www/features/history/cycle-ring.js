// The geometry of a cycle as a ring: cards on an oval, its pieces between them as arrows, and their words beside these.

/**
 * @typedef {{x: number, y: number}} Point
 * @typedef {{w: number, h: number}} Size
 * @typedef {Point & Size} Box around its middle
 * @typedef {{cards: Size[], signs: Size[], labels: Size[], name: Size}} Sizes each arrow has a sign and a label
 * @typedef {{cards: Box[], signs: Box[], labels: Box[], name: Box, arrows: Point[][]}} Ring
 */

/** An oval is so many points, clockwise from its top. */
const POINTS = 720;
/** The exponents that are tried: an ellipse first, then ovals with more room towards the corners. */
const FULLNESS = [2, 2.4, 3, 4];
/** In px: between a card and its arrows, between any two things, and what a sign leaves of its arrow's ends. */
const [OFF_CARD, APART, ARROW_END] = [5, 4, 10];
/** The directions from a sign in which its label is tried, in turns from the one that points out of the ring, or in. */
const TURNS = [0, 0.03, -0.03, 0.06, -0.06, 0.09, -0.09, 0.12, -0.12];
const LABEL_AWAY = [0, 8, 16, 26];

/** @param {Box} box @param {Point & Partial<Size>} other @param {number} [apart] */
const meets = (box, { x, y, w = 0, h = 0 }, apart = APART) =>
  Math.abs(box.x - x) < (box.w + w) / 2 + apart && Math.abs(box.y - y) < (box.h + h) / 2 + apart;

/**
 * @param {Sizes} sizes
 * @param {Size} room
 * @returns {Ring | undefined} none if the room is too small
 */
export function ringOf(sizes, room) {
  for (const fullness of FULLNESS) {
    const ring = labelled(onOval(sizes.cards, room, fullness), sizes, room);
    if (ring) return ring;
  }
  return undefined;
}

/**
 * The cards on the largest oval that keeps them in the room.
 * @param {Size[]} sizes
 * @param {Size} room
 * @param {number} fullness
 */
function onOval(sizes, room, fullness) {
  // An arrow along the edge needs room for its sign, and for a label outside.
  const margin = sizes.length > 5 ? 16 : 56;
  const edges = { left: 100, right: room.w - 100, top: margin, bottom: room.h - margin };
  const unit = Array.from({ length: POINTS }, (_, place) => {
    const [x, y] = [Math.sin((2 * Math.PI * place) / POINTS), -Math.cos((2 * Math.PI * place) / POINTS)];
    const r = (Math.abs(x) ** fullness + Math.abs(y) ** fullness) ** (-1 / fullness);
    return { x: (1 + r * x) / 2, y: (1 + r * y) / 2 };
  });
  let places = sizes.map((_, card) => (POINTS * (card + (sizes.length % 2 ? 0 : 0.5))) / sizes.length);
  for (let round = 0; ; round++) {
    const { left, right, top, bottom } = edges;
    const oval = unit.map(({ x, y }) => ({ x: left + (right - left) * x, y: top + (bottom - top) * y }));
    const { cards, arrows, moved } = spread(sizes, oval, places);
    places = moved;
    const middle = { x: (left + right) / 2, y: (top + bottom) / 2 };
    if (round === 5) return { cards, arrows, middle };
    const all = [...cards, ...arrows.flat().map(({ x, y }) => ({ x, y, w: 100, h: 2 * margin }))];
    edges.left -= Math.min(...all.map(({ x, w }) => x - w / 2)) - 2;
    edges.right += room.w - Math.max(...all.map(({ x, w }) => x + w / 2)) - 2;
    edges.top -= Math.min(...all.map(({ y, h }) => y - h / 2)) - 2;
    edges.bottom += room.h - Math.max(...all.map(({ y, h }) => y + h / 2)) - 2;
  }
}

/**
 * Moves the cards along an oval until their arrows are about equally long. Of an odd number, the first stays on top.
 * @param {Size[]} sizes
 * @param {Point[]} oval
 * @param {number[]} from the cards' places on it
 */
function spread(sizes, oval, from) {
  const count = sizes.length;
  const at = (/** @type {number} */ place) => oval[(Math.round(place) + 2 * POINTS) % POINTS];
  const cardsAt = (/** @type {number[]} */ places) => places.map((place, card) => ({ ...at(place), ...sizes[card] }));
  const arrowsAt = (/** @type {number[]} */ places) =>
    cardsAt(places).map((card, index, cards) => {
      const points = [];
      for (let place = places[index]; place < (places[index + 1] ?? places[0] + POINTS); place++)
        if (!meets(card, at(place), OFF_CARD) && !meets(cards[(index + 1) % count], at(place), OFF_CARD))
          points.push(at(place));
      return points;
    });
  let moved = from;
  for (let round = 0; round < 8 && count > 2; round++) {
    const lengths = arrowsAt(moved).map(lengthOf);
    const pulls = lengths.map((length, card) => (length - lengths[(card + count - 1) % count]) / 14);
    moved = moved.map((place, card) => place + pulls[card] - (count % 2 ? pulls[0] : 0));
  }
  return { cards: cardsAt(moved), arrows: arrowsAt(moved), moved };
}

/** A sign is wider than high, so that the way across counts less. @param {Point[]} points */
const lengthOf = (points) =>
  points
    .slice(1)
    .reduce((sum, { x, y }, place) => sum + Math.hypot(0.6 * (x - points[place].x), y - points[place].y), 0);

/**
 * Adds the signs, the labels and the name, unless one of them would cover something.
 * @param {ReturnType<typeof onOval>} placed
 * @param {Sizes} sizes
 * @param {Size} room
 * @returns {Ring | undefined}
 */
function labelled({ cards, arrows, middle }, sizes, room) {
  if (arrows.some((points) => points.length < 3)) return undefined;
  /** @type {Box[]} */
  const taken = [];
  const take = (/** @type {Box} */ box) => {
    const isInside = Math.abs(2 * box.x - room.w) <= room.w - box.w && Math.abs(2 * box.y - room.h) <= room.h - box.h;
    return isInside && !taken.some((other) => meets(box, other)) && taken.push(box) > 0;
  };
  const takeOffArrows = (/** @type {Box} */ box) =>
    !arrows.some((points) => points.some((point) => meets(box, point, 2 * APART))) && take(box);
  const signs = arrows.map((points, index) => {
    // The tip takes the end of the arrow.
    const half = lengthOf(points) / 2 - 3;
    const point = points.find((_, place) => lengthOf(points.slice(0, place + 1)) >= half) ?? points[0];
    return { ...point, ...sizes.signs[index] };
  });
  const hidesTip = signs.some((sign, index) => meets(sign, arrows[index][arrows[index].length - 1], ARROW_END));
  if (hidesTip || !cards.every(take) || !signs.every(take)) return undefined;
  const name = [0, 15, -15, 30, -30, 45]
    .map((down) => ({ ...sizes.name, x: middle.x, y: middle.y + down }))
    .find(takeOffArrows);
  const labels = signs.flatMap(
    (sign, index) => besideSign(sign, arrows[index], sizes.labels[index]).find(takeOffArrows) ?? [],
  );
  return name && labels.length === signs.length ? { cards, signs, labels, name, arrows } : undefined;
}

/** The places for a label around its sign, the best first. @param {Box} sign @param {Point[]} arrow @param {Size} size */
function besideSign(sign, arrow, size) {
  const [from, to] = [arrow[0], arrow[arrow.length - 1]];
  const outwards = Math.atan2(from.x - to.x, to.y - from.y);
  // Inside the ring a label could be read as a part of the cycle's name.
  const tries = [outwards, outwards + Math.PI].flatMap((side) => LABEL_AWAY.map((away) => [side, away]));
  return tries.flatMap(([side, away]) =>
    TURNS.map((turn) => {
      const [x, y] = [Math.cos(side + 2 * Math.PI * turn), Math.sin(side + 2 * Math.PI * turn)];
      const [wide, high] = [(sign.w + size.w) / 2 + 2 * APART, (sign.h + size.h) / 2 + APART];
      const far = Math.min(wide / Math.abs(x), high / Math.abs(y)) + 1 + away;
      return { ...size, x: sign.x + far * x, y: sign.y + far * y };
    }),
  );
}
