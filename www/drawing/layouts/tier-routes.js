// The routes of messages between bands of cards: curves, or straight segments where a curve has no room.

import { CLIENT_BASE } from "../../core/types.js";
import { centreOf, crossesRect, inflate } from "../geometry.js";
import { TIERS } from "../sizes/tiers.js";
import { discOf } from "./clients.js";
import { orthogonalRoute } from "./orthogonal-route.js";
import { cachedRouter, curvedRouter } from "./routes.js";

/**
 * @import { Point, Rect } from "../geometry.js"
 * @import { Context } from "./context.js"
 * @import { Route, Router } from "./routes.js"
 * @import { Band } from "./tiers.js"
 */

/** A path with one horizontal segment. @type {(start: Point, y: number, end: Point) => Point[]} */
const via = (start, y, end) => [start, { x: start.x, y }, { x: end.x, y }, end];

/** @type {(context: Context, bands: Band[], hasPairFooter: boolean) => Router} */
export function tierRouter(context, bands, hasPairFooter) {
  const { figure, tiles, isNarrow } = context;
  const curved = curvedRouter(context, { isMirrored: !isNarrow });
  const lastCards = bands[bands.length - 1].tiles.map((tile) => tiles[figure.tiles.indexOf(tile)]);
  return cachedRouter((from, to) => {
    const route =
      (hasPairFooter && routeBelowPair(context, lastCards, from, to)) ||
      routeAbovePeers(context, lastCards, from, to) ||
      routeFromAbove(context, bands[0], from, to) ||
      curved(from, to);
    const isHidden = tiles.some(
      (box, tile) => !figure.tiles[tile]?.isUnused && crossesRect(route.points, inflate(box, -2)),
    );
    return (isHidden && routeAlongEdge(context, from, to)) || route;
  });
}

/**
 * Routes a message between two cards of one tier along a line above the tier, one line per direction. Curves between
 * the cards of a long or narrow tier are hard to follow.
 * @type {(context: Context, peers: Rect[], from: number, to: number) => Route | null}
 */
function routeAbovePeers({ tiles, isNarrow, em }, peers, from, to) {
  const [a, b] = [tiles[from], tiles[to]];
  if ((!isNarrow && peers.length < TIERS.longFrom) || a === b || !peers.includes(a) || !peers.includes(b)) return null;
  const top = Math.min(...peers.map(({ y }) => y));
  if (peers.some(({ y }) => y > top + a.h)) return null;
  const gap = top - Math.max(0, ...tiles.map(({ y, h }) => y + h).filter((bottom) => bottom < top));
  /** @type {(card: Rect, offsetEm: number) => Point} */
  const port = (card, offsetEm) => ({ x: centreOf(card).x + offsetEm * em, y: card.y - 3 });
  return { points: orthogonalRoute(via(port(a, 2.5), top - (a.x < b.x ? 0.75 : 0.4) * gap, port(b, 0)), 1).points };
}

/**
 * A client's route around the end of the bands, and then through the gap beside the card's band.
 * @type {(context: Context, from: number, to: number) => Route | null}
 */
function routeAlongEdge({ tiles, clients, bounds, width, isNarrow, em }, from, to) {
  const [card, client] = [tiles[Math.min(from, to)], clients[Math.max(from, to) - CLIENT_BASE]];
  if (!card || !client) return null;
  const disc = discOf(client);
  const isRight = isNarrow && disc.x + centreOf(card).x > width;
  const x = isRight ? width - TIERS.edgeRoute : Math.min(bounds.x, ...tiles.map((box) => box.x)) - TIERS.edgeRoute;
  const isBelow = disc.y > centreOf(card).y;
  const row = tiles.filter(({ y, h }) => y < card.y + card.h && y + h > card.y);
  const y = isBelow
    ? Math.max(...row.map((box) => box.y + box.h)) + 2.4 * em
    : Math.min(...row.map((box) => box.y)) - 2.4 * em;
  const end = { x: isRight ? card.x + card.w - em : card.x + em, y: isBelow ? card.y + card.h + 3 : card.y - 3 };
  const off = (/** @type {number} */ gap) => disc.y + (isBelow ? -1 : 1) * (client.radius + gap);
  const corners = isNarrow
    ? via({ x: disc.x, y: off(2) }, off(em), { x, y })
    : [
        { x: disc.x + client.radius + 2, y: disc.y },
        { x, y: disc.y },
        { x, y },
      ];
  corners.push({ x: end.x, y }, end);
  return from > to ? orthogonalRoute(corners, corners.length - 3) : orthogonalRoute(corners.reverse(), 1);
}

/** @type {(context: Context, band: Band, from: number, to: number) => Route | null} */
function routeFromAbove({ figure, tiles, clients, bounds, isNarrow, em }, band, from, to) {
  const [tile, rank] = [Math.min(from, to), Math.max(from, to) - CLIENT_BASE];
  const [card, client] = [tiles[tile], clients[rank]];
  if (!isNarrow || !client || client.y >= bounds.y || band.rows > 1 || figure.tiles[tile]?.tier !== 0) return null;
  const start = { x: discOf(client).x, y: discOf(client).y + client.radius + 2 };
  // The right end of a card is clear of the band's name.
  const end = { x: card.x + card.w - (clients.length - rank) * em, y: card.y - 3 };
  const y = bounds.y - (0.6 + 0.4 * rank) * em;
  const corners = via(start, y, end);
  return { points: orthogonalRoute(from > to ? corners : corners.reverse(), 1).points };
}

/**
 * Routes a message below two cards that fill the width of a phone, because no label fits between them. Clients' routes
 * go around these routes.
 * @type {(context: Context, pair: Rect[], from: number, to: number) => Route | null}
 */
function routeBelowPair({ tiles, clients, em }, pair, from, to) {
  /** @type {(card: Rect, offsetEm: number) => Point} */
  const port = (card, offsetEm) => ({ x: centreOf(card).x + offsetEm * em, y: card.y + card.h + 3 });
  const [a, b] = [tiles[from], tiles[to]];
  if (a !== b && pair.includes(a) && pair.includes(b)) {
    const y = Math.max(a.y + a.h, b.y + b.h) + (a.x < b.x ? 1.5 : TIERS.footerEm.pair) * em;
    return orthogonalRoute(via(port(a, 0.7), y, port(b, -0.7)), 1);
  }
  const [card, client] = [a ?? b, clients[Math.max(from, to) - CLIENT_BASE]];
  if (!client || !pair.includes(card) || client.x < centreOf(pair[0]).x || client.y > clients[0].y) return null;
  const corners = via({ x: discOf(client).x, y: client.y }, client.y - 1.3 * em, port(card, card === pair[0] ? -3 : 3));
  return a ? orthogonalRoute(corners.reverse(), 0) : orthogonalRoute(corners, 2);
}
