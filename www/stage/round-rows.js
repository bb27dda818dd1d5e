// What lies round the rows: the clients, and the ways of messages. Those between rows pass their left ends; a node
// apart that stands on the right has its ways there, and so have its clients. Pure.

import { CLIENT_BASE } from "../core/types.js";
import { bowed } from "./paths.js";
import { pillHeight } from "./place.js";
import { pathAlong } from "./ways.js";

/**
 * @typedef {import("./layout.js").ClientPlace} ClientPlace
 * @typedef {import("./layout.js").Layout} Layout
 * @typedef {import("./layout.js").Place} Place
 */

/** A client with its words beside it. */
const SMALL = { r: 13, h: 32 };
/** A client with its words below it, and its distance from the card above, which a label needs. */
const LARGE = { r: 19, h: 80, away: 64 };

/**
 * Clients side by side.
 * @param {number} count
 * @param {{x: number, y: number, w: number}} strip
 * @returns {ClientPlace[]}
 */
export function clientsAcross(count, { x, y, w }) {
  const { r, h } = SMALL;
  return Array.from({ length: count }, (_, place) => {
    const left = x + (place * w) / count;
    return { x: left + r, y: y + h / 2, r, left, top: y, w: w / count - 4, h };
  });
}

/**
 * Clients one below the other, under a card.
 * @param {number} count
 * @param {Place} card
 * @param {number} bottom
 * @returns {ClientPlace[]}
 */
export function clientsUnder(count, { x, y, w, h: high }, bottom) {
  const { r, h, away } = LARGE;
  const first = Math.min(y + high / 2 + away, bottom - count * (h + 4));
  return Array.from({ length: count }, (_, place) => {
    const top = first + place * (h + 4);
    return { x, y: top + r, r, left: x - w / 2, top, w, h };
  });
}

/**
 * Each sender has one upright line, and so have all messages to a hub. A label stands in front of the receiver; that
 * of a message to a hub stands in front of the sender.
 * @param {Place[]} nodes
 * @param {import("./rows.js").Rows} rows
 * @param {number} edge where the room for paths begins
 * @param {import("./figure.js").Tile[]} tiles
 * @returns {NonNullable<import("./layout.js").Arranged["route"]>}
 */
export function routeRound(nodes, rows, edge, tiles) {
  const step = Math.min(9, ((rows.x - edge) * 0.2) / (3 + nodes.length / 2));
  const upright = (/** @type {number} */ place) => edge + 4 + place * step;
  const isRow = (/** @type {number} */ end) => end < CLIENT_BASE && end !== rows.apart;
  const isHub = (/** @type {number} */ end) => !isRow(end) || tiles[end].tier > 0;
  const card = nodes[rows.apart];
  const isCardRight = card?.x > rows.x + rows.w;
  return (layout, from, to) => {
    const hasClient = from >= CLIENT_BASE || to >= CLIENT_BASE;
    const isAtSender = !isRow(to) || (isRow(from) && isHub(to) && !isHub(from));
    const isApart = from === rows.apart || to === rows.apart;
    const isRight = isCardRight && (isApart || hasClient);
    const place = hasClient ? 0 : isApart ? 1 : isAtSender ? 2 : 3 + (isHub(from) ? 0 : (1 + from) / 2);
    const x = isRight ? card.x - card.w / 2 - (hasClient ? 8 : 15) : upright(place);
    /** From an end to the upright line. What leaves a row and what arrives are kept apart. */
    const stub = (/** @type {number} */ end, /** @type {number} */ side) => {
      if (end >= CLIENT_BASE) return clientStub(layout.clients[end - CLIENT_BASE], x, side, layout, rows);
      const { y, h } = nodes[end];
      if (end === rows.apart)
        return isRight ? across(card.x - card.w / 2, x, y - h / 2 + layout.em) : [{ x, y: y + h / 2 }];
      // A row has room for one, two or three labels; a node apart on the left has the third, between the others.
      const slot = pillHeight(layout) + 8;
      const slots = Math.floor((h + rows.gap) / slot);
      const hasThird = slots > 2 && card && !isCardRight;
      const isMiddle = hasClient || slots < 2 || (isApart && hasThird);
      const away = isMiddle ? 3 : Math.min(hasThird ? slot : slot / 2, h / 2 - 9);
      // What comes to a hub takes the outer line, so it enters on the side that faces away from most rows.
      const turn = !isRight && isHub(end) && y > rows.y + rows.h / 2 + 1 ? -1 : 1;
      return across(isRight ? rows.x + rows.w : rows.x, x, y + turn * side * away);
    };
    // Between a client and the node apart there is no row to stand in front of.
    if (!isRow(from) && !isRow(to)) return isRight && hasClient ? upToCard(layout, card, from, to) : undefined;
    const points = [...stub(from, 1), ...stub(to, -1).reverse()];
    return pathAlong(points, isAtSender ? 0 : points.length - 2, isRight ? 6 : upright(3 + nodes.length / 2) + 6 - x);
  };
}

/** @param {number} from @param {number} to @param {number} y */
const across = (from, to, y) => [from, to].map((x) => ({ x, y }));

/**
 * From a client to an upright line.
 * @param {ClientPlace} client
 * @param {number} x
 * @param {number} side
 * @param {Layout} layout
 * @param {import("./rows.js").Rows} rows
 */
function clientStub({ x: middle, y, r, left, top, w, h }, x, side, { narrow }, rows) {
  if (h > 3 * r) return across(middle + Math.sign(x - middle) * (r + 3), x, y + side * 4);
  if (!narrow && left + w < x) return across(left + w, x, y + side * 4);
  if (y < rows.y && middle - r < x) return [{ x, y: top + h }];
  const [start, turn] = y < rows.y ? [top + h, top + h + 9] : [top, top - 9];
  return [{ x: middle, y: start }, ...across(middle, x, turn)];
}

/**
 * Between a card and a client under it: straight for the first, and round the left for the others.
 * @param {Layout} layout
 * @param {Place} card
 * @param {number} from
 * @param {number} to
 */
function upToCard({ clients, em }, card, from, to) {
  const place = Math.max(from, to) - CLIENT_BASE;
  const [{ x, y, r }, aside] = [clients[place], from > to ? -5 : 5];
  const [left, bottom] = [card.x - card.w / 2, card.y + card.h / 2];
  if (place === 0) {
    const ends = [y - r, bottom].map((at) => ({ x: x + aside, y: at, halfW: 0, halfH: 0 }));
    const [a, b] = from > to ? ends : ends.reverse();
    return { ...bowed(a, b, 0), ends: [a, b] };
  }
  const turn = left - 4.3 * em;
  const points = [...across(x - r - 3, turn, y + aside), ...across(turn, left, bottom - em + aside)];
  return pathAlong(from > to ? points : points.reverse(), 1);
}
