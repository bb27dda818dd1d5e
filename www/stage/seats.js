// Seats each client beside the node that it asks, outside the ways between the nodes.

import { isPlaceholder } from "./figure.js";
import { bowed, crosses, endpointBox } from "./paths.js";
import { rectOf, touches } from "./place.js";

/** The room of a client with its words below it, and the radius of its disc. */
const SEAT = { w: 128, h: 82, r: 20 };
const EDGE = 6;
/** The most room between a client and its node, in em: enough for the label of a request. */
const GAP = 7.5;
/** Between the heights that are tried, and how many of them count as near a node. */
const STEP = 12,
  NEAR_STEPS = 21;
/** A way ends so far inside a card, clear of its round corners. */
const INSET = 12;

/**
 * @param {import("./layout.js").Layout} layout
 * @param {import("./figure.js").Figure} figure
 * @param {number[]} asked the node of each client, or -1
 * @returns {import("./layout.js").ClientPlace[] | null} null if one of them finds no seat
 */
export function seatClients(layout, figure, asked) {
  const { width, height, em, nodes } = layout;
  const cards = nodes.map((_, tile) => rectOf(layout, tile));
  const taken = [...cards, ...(layout.reserved ?? []), ...(layout.banner ? [layout.banner] : [])];
  /** Where a client would like its disc: on the sides of the card that face no other card. @param {number} node */
  const wishes = (node) => {
    if (node < 0) return [{ x: 0, y: height }];
    const { x, y, w, h } = nodes[node];
    const beside = nodes.filter(
      (other) => Math.abs(other.y - y) < other.h / 2 + SEAT.r && other.x !== x && !isPlaceholder(other.w, layout),
    );
    const sides = [-1, 1].filter(
      (side) =>
        beside.every((other) => (other.x - x) * side < 0) &&
        (figure.tiers.length > 0 || side * (x - width / 2) > -w / 2),
    );
    if (sides.length === 0) return [{ x: 0, y: y + Math.sign(height / 2 - y) * (h / 2 + 2 * em) }];
    return sides.map((side) => ({ x: x + side * (w / 2 + GAP * em + SEAT.w / 2), y }));
  };
  /** @type {import("./layout.js").ClientPlace[]} */
  const seats = [];
  // Those who ask nobody take what is left.
  for (const client of [...asked.keys()].sort((a, b) => Number(asked[a] < 0) - Number(asked[b] < 0))) {
    const wished = wishes(asked[client]);
    const within = (/** @type {number} */ x) => Math.max(EDGE, Math.min(width - EDGE - SEAT.w, x - SEAT.w / 2));
    const top = Math.max(EDGE, Math.min(height - EDGE - SEAT.h, wished[0].y - SEAT.r));
    const tops = Array.from({ length: 2 * Math.ceil(height / STEP) }, (_, at) => (at % 2 ? -(at + 1) : at) / 2)
      .map((steps) => Math.round(top + steps * STEP))
      .filter((y) => y >= EDGE && y + SEAT.h <= height - EDGE);
    const seatAt = (/** @type {number} */ x, /** @type {number} */ y) => ({ ...SEAT, x: Math.round(x), y });
    const spot = [
      ...tops.slice(0, NEAR_STEPS).flatMap((y) => wished.map(({ x }) => seatAt(within(x), y))),
      ...[EDGE, EDGE + SEAT.w + STEP].flatMap((x) => tops.map((y) => seatAt(x, y))),
    ].find((rect) => !taken.some((other) => touches(rect, other, 8)));
    if (!spot) return null;
    taken.push(spot);
    const [x, y] = [spot.x + SEAT.w / 2, spot.y + SEAT.r];
    const card = cards[asked[client]];
    seats[client] = { ...SEAT, x, y, left: spot.x, top: spot.y, side: x > card?.x ? -1 : 1 };
    if (!card) continue;
    const door = doorOf(card, { x, y });
    const way = bowed({ ...door, x, y }, door, 0);
    const isFree = nodes.every((_, tile) => {
      return tile === asked[client] || !crosses(way, /** @type {typeof door} */ (endpointBox(layout, tile)), 8);
    });
    // A steep way would run through the client's own words.
    if (isFree && door.y - y < 0.3 * Math.abs(door.x - x)) seats[client].door = { ...door, tile: asked[client] };
  }
  return seats;
}

/**
 * The point of a card that is nearest to a client.
 * @param {import("./place.js").Rect} card
 * @param {{x: number, y: number}} client
 */
export function doorOf(card, { x, y }) {
  const inside = (/** @type {number} */ at, /** @type {number} */ from, /** @type {number} */ size) =>
    Math.max(from + INSET, Math.min(from + size - INSET, at));
  return { x: inside(x, card.x, card.w), y: inside(y, card.y, card.h), halfW: 0, halfH: 0 };
}
