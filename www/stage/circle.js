// The circle: the arrangement of a protocol that has no other, and of any that finds no room.

import { cardHeight, FLAT_WIDTH, linesWanted, partOfKind } from "./figure.js";

/** @typedef {import("./layout.js").Box} Box */

/** The widths of a card that are tried, in em, the best first; and that of a card without parts. */
const WIDTHS = [14.5, 13, 11.6, 10.4],
  WIDTHS_BRIEF = [9.4, 8.4, 7.2];
/** The width of a card that has only its large timer, beside a race. */
const TIMED = 11;
/** Further px for each part of a card, where three cards have the whole stage. */
const PART_PADDING = 4;
const CARDS_MAX_NARROW = 9;
/** From this many nodes on they stand at equal distances along the ring, not at equal angles. */
const MANY = 7;

/**
 * @param {import("./layout.js").Room} room
 * @returns {import("./layout.js").Arranged | null} null if cards do not fit
 */
export function circleLayout({ figure, count, box, narrow, ems, isSeated, width }) {
  const tiles = figure.tiles.slice(0, count);
  if (tiles.length < count || (narrow && count > CARDS_MAX_NARROW)) return null;
  const isRace = partOfKind(figure, "race") && !narrow;
  const isSmall = isSeated && count <= 3;
  // Clients stand on both sides. A group without a name keeps room for the words on a node that groups share.
  const hasTop = isSmall && figure.parts.some(({ kind, name }) => kind === "group" && name === "");
  if (isSmall) box = { ...box, right: Math.min(box.right, width - box.left) };
  if (hasTop) box = { ...box, top: box.top + 2.2 * ems[0], bottom: box.bottom - 18 };
  for (let lines = linesWanted(tiles); lines >= -1; lines--) {
    const widths = lines > 1 ? WIDTHS.slice(0, 3) : [...WIDTHS, ...WIDTHS_BRIEF].slice(0, lines > 0 ? 5 : 7);
    for (const wide of narrow || lines < 1 ? widths : [FLAT_WIDTH, ...widths]) {
      const isFlat = wide === FLAT_WIDTH && !isRace;
      // Large letters matter more than wide cards.
      for (const em of ems.slice(0, isRace && wide > 12 ? 1 : isFlat ? 2 : 9)) {
        const size = { em, lines, isFlat };
        // Narrower cards stand further apart, so that the outlines of two groups cross above the way between them.
        const card = { w: Math.round((hasTop && isFlat ? WIDTHS[0] : wide) * em), h: cardHeight(null, size), isFlat };
        const { places } = ringPlaces(count, card, box, narrow);
        if (card.h > box.bottom - box.top || !hasRoom(places, card.w, card.h, em, narrow)) continue;
        const nodes = places.map((place, node) => {
          const air = hasTop && isFlat ? PART_PADDING : 0;
          const h = cardHeight(tiles[node], size) + air * tiles[node].parts.length;
          // The card on top has no neighbour beside it, and room for its tally in words.
          const more = isRace && node === 0 && count > 2 && wide > 12 ? 2 * em : 0;
          const w = isRace && h < card.h ? Math.min(card.w, TIMED * em) : card.w + more;
          // A card on a side keeps its outer edge when it grows.
          const off = place.x - places[0].x;
          return {
            ...card,
            y: place.y,
            x: place.x + (Math.abs(off) > 0.8 * card.w ? (Math.sign(off) * (card.w - w)) / 2 : 0),
            w,
            h,
            air,
          };
        });
        const arranged = { nodes, em, lines, hasTop };
        if (!isRace || (count !== 4 && count !== 5) || box.bottom - box.top <= 440) return arranged;
        // Below the leftmost card, its timer is named.
        const { x, y, w, h } = nodes[count - 1];
        const below = { x: x - w / 2, y: y + h / 2 + 4, w: 8 * em, h: 1.3 * em };
        return w === TIMED * em ? { ...arranged, reserved: [below], timerName: below } : arranged;
      }
    }
  }
  return null;
}

/**
 * Places on a ring that touches all four sides of the box.
 * @param {number} count
 * @param {{w: number, h: number}} card
 * @param {Box} box
 * @param {boolean} narrow
 */
export function ringPlaces(count, { w, h }, box, narrow) {
  const high = Math.max(0, box.bottom - box.top - h);
  const wide = Math.max(
    0,
    Math.min(box.right - box.left, (box.bottom - box.top) * (count >= MANY ? 2.6 : count === 3 ? 2.35 : 1.9) + 60) - w,
  );
  const middle = Math.max(box.left + (wide + w) / 2, Math.min((box.left + box.right) / 2, box.right - (wide + w) / 2));
  const units = narrow && count >= MANY ? columns(count) : around(count, wide, high);
  const span = (/** @type {number[]} */ values) => {
    const [low, top] = [Math.min(...values), Math.max(...values)];
    return { low, size: top - low || 1, isFlat: top - low < 1e-6 };
  };
  const across = span(units.map(({ x }) => x));
  const down = span(units.map(({ y }) => y));
  const rx = across.isFlat ? wide / 2 : wide / across.size;
  const ry = down.isFlat ? high / 2 : high / down.size;
  const centre = {
    x: across.isFlat ? middle : middle - wide / 2 - across.low * rx,
    y: down.isFlat ? (box.top + box.bottom) / 2 : box.top + h / 2 - down.low * ry,
  };
  const places = units.map(({ x, y }) => ({
    x: Math.round(centre.x + (across.isFlat ? 0 : x * rx)),
    y: Math.round(centre.y + (down.isFlat ? 0 : y * ry)),
  }));
  return { places, centre, rx: Math.max(20, rx), ry: Math.max(20, ry) };
}

/**
 * Points on the unit circle, clockwise from the top; of many, at equal distances along the ellipse that they make.
 * @param {number} count
 * @param {number} wide
 * @param {number} high
 */
function around(count, wide, high) {
  const first = count === 2 ? Math.PI : -Math.PI / 2;
  const angles = Array.from({ length: count }, (_, at) => first + (at * 2 * Math.PI) / count);
  if (count >= MANY) {
    const steps = 40 * Math.ceil(Math.max(20, count) / 20) * 20;
    const along = [0];
    for (let step = 1; step <= steps; step++) {
      const angle = first + ((step - 0.5) * 2 * Math.PI) / steps;
      along.push(along[step - 1] + Math.hypot(wide * Math.sin(angle), high * Math.cos(angle)));
    }
    let step = 0;
    for (let at = 0; at < count; at++) {
      while (along[step] < (along[steps] * at) / count - 1e-9) step++;
      angles[at] = first + (step * 2 * Math.PI) / steps;
    }
  }
  // Of five, the top one would stand too near its neighbours for a label between them.
  return angles.map((angle, at) => ({ x: Math.cos(angle), y: count === 5 && at % 3 === 1 ? -0.06 : Math.sin(angle) }));
}

/** Two columns, clockwise from the top right: where it is high and narrow, a ring wastes its corners. @param {number} count */
function columns(count) {
  const right = Math.floor(count / 2);
  return Array.from({ length: count }, (_, at) =>
    at < right
      ? { x: 1, y: (2 * (at + 0.5)) / right - 1 }
      : { x: -1, y: 1 - (2 * (at - right + 0.5)) / (count - right) },
  );
}

/**
 * True if messages find room between cards of that size.
 * @param {{x: number, y: number}[]} places
 * @param {number} w
 * @param {number} h
 * @param {number} em
 * @param {boolean} narrow
 */
function hasRoom(places, w, h, em, narrow) {
  const air = narrow ? 0.8 * em : 1.6 * em;
  const label = narrow ? 6 * em : 8.5 * em;
  return places.every((one, a) =>
    places.slice(a + 1).every((other, more) => {
      const apart = more + 1;
      const areNeighbours = places.length > 2 && (apart === 1 || apart === places.length - 1);
      const [dx, dy] = [Math.abs(one.x - other.x) - w, Math.abs(one.y - other.y) - h];
      return dy >= air || dx >= (areNeighbours ? air : label);
    }),
  );
}
