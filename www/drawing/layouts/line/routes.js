// Routes messages in a chain of cards. A message to a neighbour follows the arrow between the two cards, and most
// others follow the corridor, a strip kept free beside the cards.

import { CLIENT_BASE } from "../../../core/types.js";
import { centreOf, clamp, curve, distance, nearestPoint } from "../../geometry.js";
import { roundCorners } from "../orthogonal-route.js";
import { ROUTE } from "../../sizes.js";
import { LINE } from "../../sizes/panel.js";
import { discOf, isStacked } from "../clients.js";
import { partOf } from "../context.js";
import { bent, curvedRouter } from "../routes.js";

/**
 * @import { Point, Rect } from "../../geometry.js"
 * @import { Context } from "../context.js"
 * @import { Line } from "./line.js"
 * @typedef {(context: Context, line: Line, from: number, to: number) => Point[] | null} PathFinder null leaves the route
 *   to the curved router
 */

/** The pairs of a node and its successor. @param {Context} context */
export function linksOf({ figure }) {
  const members = partOf(figure, "order")?.members ?? [];
  return members.slice(1).map(({ node }, index) => ({ from: members[index].node, to: node }));
}

/** The segment between the facing edges of two adjacent cards. @type {(a: Rect, b: Rect) => Point[]} */
export const segmentBetween = (a, b) => [nearestPoint(a, centreOf(b)), nearestPoint(b, centreOf(a))];

/** @type {(context: Context, line: Line) => import("../routes.js").Router} */
export function lineRouter(context, line) {
  const { tiles, em } = context;
  const curved = curvedRouter(context);
  const findPath = { row: pathInRow, column: pathInColumn, folded: pathInFold }[line.form];
  return (from, to) => {
    const [start, end] = [line.chain.indexOf(from), line.chain.indexOf(to)];
    if (start < 0 || end < 0 || Math.abs(end - start) !== 1) {
      const points = from !== to && findPath(context, line, from, to);
      if (!points) return curved(from, to);
      const isShared = line.form !== "row" && Math.max(from, to) < CLIENT_BASE;
      return { points, isDetour: line.form === "folded", labelRange: isShared ? [0, 1] : undefined };
    }
    const points = segmentBetween(tiles[from], tiles[to]);
    const isDrawn = linksOf(context).some((link) => link.from === from && link.to === to);
    // The links count as one shared path, so that no trace is mistaken for a message that travels along the line.
    if (end > start) return { points, isDrawn, labelRange: [0, 1] };
    const isVertical = Math.abs(points[0].x - points[1].x) < 1;
    const [dx, dy] = isVertical ? [LINE.returnEm.x * em, 0] : [0, Math.min(LINE.returnEm.y * em, 0.45 * tiles[to].h)];
    return { points: points.map(({ x, y }) => ({ x: x + dx, y: y - dy })), labelRange: [0, 1] };
  };
}

/**
 * Joins two endpoints through the corridor.
 * @param {(port: number) => Point[]} exitOf the corners from an endpoint's edge to the corridor
 * @param {number} from
 * @param {number} to
 */
function joinExits(exitOf, from, to) {
  const corners = [...exitOf(from), ...exitOf(to).reverse()];
  const distinct = corners.filter((corner, index) => index === 0 || distance(corner, corners[index - 1]) > 0.5);
  return roundCorners(distinct, ROUTE.cornerRadius);
}

/**
 * Returns the waypoints from a card's edge to a point beside the card.
 * @type {(card: Rect, point: Point) => Point[]}
 */
export const cardExit = (card, point) => [nearestPoint(card, point), point];

/**
 * Returns the waypoints from a client, past its texts, to the height `y`.
 * @type {(context: Context, port: number, y: number) => Point[]}
 */
function clientExit({ clients, width }, port, y) {
  const box = clients[port - CLIENT_BASE];
  const [disc, centre] = [discOf(box), centreOf(box)];
  const side = disc.x > width / 2 ? -1 : 1;
  const x = centre.x + side * (box.w / 2 + (box.isSeated ? 3 : 2 + 4 * ((port - CLIENT_BASE) % 3)));
  const start = isStacked(box) ? disc.x + side * (box.radius + 2) : box.x + box.w;
  return [
    { x: start, y: disc.y },
    { x, y: disc.y },
    { x, y },
  ];
}

/**
 * Returns the waypoints from a client at the bottom of a narrow stage to the coordinate `x`.
 * @type {(context: Context, client: number, x: number) => Point[]}
 */
function bottomExit({ clients, bounds }, client, x) {
  const y = bounds.y + bounds.h + LINE.trackGap;
  return [...cardExit(clients[client], { x: discOf(clients[client]).x, y }), { x, y }];
}

/**
 * Returns a route's sideways offset in the corridor, which keeps the routes of different clients, and the two
 * directions between nodes, apart.
 * @param {number} from @param {number} to
 */
const trackOf = (from, to) =>
  LINE.trackGap *
  (Math.max(from, to) >= CLIENT_BASE ? ((Math.max(from, to) - CLIENT_BASE) % 3) - 1 : Math.sign(to - from) / 2);

/**
 * Returns the path between a client in the left column and the node that is not part of the chain.
 * @type {(context: Context, from: number, to: number) => Point[]}
 */
function pathToApart(context, from, to) {
  const card = context.tiles[Math.min(from, to)];
  const exit = clientExit(context, Math.max(from, to), centreOf(card).y + trackOf(from, to));
  return joinExits((port) => (port < CLIENT_BASE ? cardExit(card, exit[2]) : exit), from, to);
}

/** @type {PathFinder} */
function pathInRow(context, { chain, corridor }, from, to) {
  const { tiles, em, width } = context;
  const [node, other] = chain.includes(from) ? [from, to] : [to, from];
  if (!chain.includes(node)) return context.canSeat ? null : pathToApart(context, from, to);
  const [card, track] = [tiles[node], trackOf(from, to)];
  if (other >= CLIENT_BASE) {
    const disc = discOf(context.clients[other - CLIENT_BASE]);
    const exit = clientExit(context, other, clamp(disc.y, corridor + LINE.trackGap + track, card.y - 2 * em + track));
    const { x, y } = exit[2];
    const offset = x - centreOf(card).x;
    const isAbove = Math.abs(offset) < card.w / 2 - ROUTE.cornerRadius;
    const entry = cardExit(card, {
      x: isAbove ? x : centreOf(card).x + Math.sign(offset) * (card.w / 4 + 2 * track),
      y,
    });
    return joinExits((port) => (port === node ? entry : exit), from, to);
  }
  if (chain.includes(other)) return arch(card, tiles[other], em);
  const [apart, { x }] = [tiles[other], centreOf(card)];
  const above = {
    x: centreOf(apart).x + ((x - centreOf(apart).x) / width) * apart.w + 2 * track,
    y: apart.y + apart.h,
  };
  const below = { x: x + 2 * track, y: card.y };
  return curve(...(from === node ? bent(below, above, LINE.trackGap) : bent(above, below, LINE.trackGap)));
}

/** An arch past the cards between two cards: forwards above them, and backwards below. @type {(a: Rect, b: Rect, em: number) => Point[]} */
function arch(a, b, em) {
  const [start, end] =
    a.x < b.x
      ? [
          { x: a.x + a.w, y: a.y - 3 },
          { x: b.x, y: b.y - 3 },
        ]
      : [
          { x: a.x, y: a.y + a.h + 3 },
          { x: b.x + b.w, y: b.y + b.h + 3 },
        ];
  return curve(...bent(start, end, -2 * LINE.archEm * em));
}

/**
 * Finds a path when the cards form a column. Routes of clients run on its left, and routes between nodes on its right.
 * @type {PathFinder}
 */
function pathInColumn(context, { chain, corridor, border = 0 }, from, to) {
  // A short column leaves enough space for curves.
  if (!border && chain.length <= 3) return null;
  const { tiles, clients, bounds, em } = context;
  const index = Math.max(from, to) - CLIENT_BASE;
  if (index < 0) {
    // Routes of the node outside the chain run further out, to clear the label of the chain's first end.
    const x = corridor + (chain.includes(from) && chain.includes(to) ? 0.5 : 3) * LINE.trackGap + trackOf(from, to);
    const exitOf = (/** @type {number} */ node) => {
      const shift = trackOf(from, to) * (node === Math.max(from, to) ? 1 : -1);
      return cardExit(tiles[node], { x, y: chain.includes(node) ? centreOf(tiles[node]).y + shift : border });
    };
    return joinExits(exitOf, from, to);
  }
  const node = Math.min(from, to);
  const [card, client] = [tiles[node], clients[index]];
  const y = card.y + (chain.includes(node) ? (card.h * (index + 0.5)) / clients.length : card.h - em);
  const isBelow = client.y > bounds.y + bounds.h;
  if (isBelow && node === chain.at(-1)) return null;
  const x = isBelow ? tiles[chain[0]].x / 2 + trackOf(from, to) : discOf(client).x;
  const exit = isBelow ? bottomExit(context, index, x) : cardExit(client, { x, y });
  return joinExits((port) => (port === node ? cardExit(card, { x, y }) : exit), from, to);
}

/**
 * Finds a path when the chain is folded into a U, with the corridor between its two halves.
 * @type {PathFinder}
 */
function pathInFold(context, { chain, corridor }, from, to) {
  const { tiles, isNarrow } = context;
  const track = trackOf(from, to);
  const level = corridor + (isNarrow ? track / 2 : track);
  /** @param {number} port */
  const verticalExit = (port) => {
    const card = tiles[port];
    // The middle of a card's edge is kept free for the arrow at the bend of the U.
    if (card) return cardExit(card, { x: level, y: card.y + (chain.includes(port) ? card.h / 5 + track : card.h) });
    return bottomExit(context, port - CLIENT_BASE, level);
  };
  /** @param {number} port */
  const horizontalExit = (port) => {
    const card = tiles[port];
    if (!card) return clientExit(context, port, level);
    if (chain.includes(port)) return cardExit(card, { x: card.x + card.w / 3 + track, y: level });
    // The node outside the chain reaches the corridor between the first two cards, away from the clients' routes.
    const x = Math.max(card.x, tiles[chain[0]].x + tiles[chain[0]].w) + 2 * LINE.trackGap;
    return cardExit(card, { x: x + track, y: level });
  };
  if (isNarrow) return joinExits(verticalExit, from, to);
  const isFacingClients = tiles[Math.min(from, to)].x === tiles[chain[0]].x;
  const gap = tiles[chain[0]].x - context.bounds.x;
  if (Math.max(from, to) >= CLIENT_BASE && isFacingClients && gap > LINE.fold.clientGap / 2) return null;
  const isApart = (/** @type {number} */ port) => port < CLIENT_BASE && !chain.includes(port);
  const [apart, other] = isApart(from) ? [from, to] : [to, from];
  if (!isApart(apart) || tiles[other]?.y > corridor) return joinExits(horizontalExit, from, to);
  return tiles[other] ? null : pathToApart(context, from, to);
}
