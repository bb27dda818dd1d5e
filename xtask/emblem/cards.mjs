// Emblems of nodes and the few messages between them: in tiers, on a circle of nodes, or by rank.

import { badgeOf, BESIDE_BADGE, logs, tally } from "./badges.mjs";
import { arrow, line, middleOf, node, polygon, spread, WHOLE } from "./shapes.mjs";

/**
 * @typedef {import("../emblem.mjs").Moment} Moment
 * @typedef {import("./shapes.mjs").Point} Point
 * @typedef {import("./shapes.mjs").Area} Area
 * @typedef {import("../../www/stage/figure.js").Tile} Tile
 * @typedef {Map<Tile, Point>} Places
 * @typedef {{from?: Tile, to?: Tile, ink: string}} Way
 */

export const NODE = { w: 20, h: 15 };
/** More arrows are a tangle. */
const WAYS_MAX = 4;
/** More nodes need the room of the badge. */
const BESIDE_BADGE_MAX = 6;
/** By so much a group's ground is larger than its nodes on each side. */
const HALO = 3.5;

/** The middles that nodes may have in an area. @param {Area} area @param {number} [spare] */
export const within = ({ x, y, w, h }, spare = 1) => ({
  left: x + NODE.w / 2 + spare,
  right: x + w - NODE.w / 2 - spare,
  top: y + NODE.h / 2 + spare,
  bottom: y + h - NODE.h / 2 - spare,
});

/**
 * On a circle of nodes that is stretched to fill the area.
 * @type {(tiles: Tile[], area: Area, spare?: number) => Places}
 */
function around(tiles, area, spare) {
  const { left, right, top, bottom } = within(area, spare);
  // Many go round in two rows, which leaves room for arrows between them.
  const half = Math.ceil(tiles.length / 2);
  if (tiles.length > 5) return inTiers([tiles.slice(0, half), tiles.slice(half).reverse()], area, spare);
  const angles = tiles.map((_, place) => (2 * Math.PI * place) / tiles.length);
  const stretched = (/** @type {number[]} */ all, /** @type {number} */ from, /** @type {number} */ to) =>
    all.map((one) => from + ((one - Math.min(...all)) * (to - from)) / (Math.max(...all) - Math.min(...all) || 1));
  const [xs, ys] = [stretched(angles.map(Math.sin), left, right), stretched(angles.map(Math.cos), bottom, top)];
  return new Map(tiles.map((tile, place) => [tile, [xs[place], ys[place]]]));
}

/**
 * Three tiers are too many for a tile's height, so they stand side by side, the first between the others.
 * @type {(tiers: Tile[][], area: Area, spare?: number) => Places}
 */
function inTiers(tiers, area, spare) {
  const { left, right, top, bottom } = within(area, spare);
  const isAcross = tiers.length > 2;
  const levels = isAcross ? spread(left, right, tiers.length) : spread(top, bottom, tiers.length);
  return new Map(
    (isAcross ? [tiers[1], tiers[0], ...tiers.slice(2)] : tiers).flatMap((tiles, level) =>
      (isAcross ? spread(top, bottom, tiles.length) : spread(left, right, tiles.length)).map((at, place) => [
        tiles[place],
        isAcross ? [levels[level], at] : [at, levels[level]],
      ]),
    ),
  );
}

/**
 * A leader above the others. Among many its neighbours would be too near for an arrow, so there it is in their midst.
 * @type {(leader: Tile, tiles: Tile[], area: Area, spare?: number) => Places}
 */
function aroundLeader(leader, tiles, area, spare) {
  const others = tiles.filter((tile) => tile !== leader);
  if (others.length < 4) return around([leader, ...others], area, spare);
  const half = others.length / 2;
  return inTiers([others.slice(0, half), others.slice(half)], area, spare).set(leader, middleOf(area));
}

/** Where the way to another point leaves a node. @type {(from: Point, to: Point) => Point} */
export function edge([x, y], [toX, toY]) {
  const part = Math.min((NODE.w / 2 + 2) / Math.abs(toX - x), (NODE.h / 2 + 2) / Math.abs(toY - y));
  return [x + part * (toX - x), y + part * (toY - y)];
}

/** The period of the newest thing that a node holds. @param {Tile} tile */
export function periodOf({ parts, colour }) {
  const cells = parts.flatMap((part) => (part.kind === "tally" ? [] : part.cells));
  return cells.findLast((cell) => cell.colour > 0 && cell.state !== "missing")?.colour ?? colour;
}

/** The first ways, at most one between two nodes. @param {Way[]} ways @param {Places} places */
function drawWays(ways, places) {
  const drawn = new Map();
  for (const { from, to, ink } of ways) {
    const [a, b] = [places.get(from), places.get(to)];
    const pair = String([a, b].sort());
    if (a && b && a !== b && !drawn.has(pair)) drawn.set(pair, arrow(edge(a, b), edge(b, a), ink));
  }
  return [...drawn.values()].slice(0, WAYS_MAX);
}

/** @param {Moment} moment @param {Places} places @param {(tile: Tile) => number} [period] */
export const drawNodes = (moment, places, period = periodOf) =>
  [...places].map(([tile, at]) => node(moment, tile, at, NODE, period(tile)));

/** The figure's own arrows, then the answers that its tallies have counted. @param {Moment} moment @returns {Way[]} */
function waysOf({ figure: { arrows, routes, tiles, parts }, isDown }) {
  const tileOf = (/** @type {number} */ at, /** @type {number | undefined} */ tier) =>
    tiles.find((tile) => tile.node === at && tile.tier === tier) ?? tiles[at];
  const own = arrows.map(({ at, to, colour, state }) => ({
    from: tileOf(at, routes[colour]?.[0]),
    to: tileOf(to, routes[colour]?.[1]),
    ink: state === "gone" || state === "bad" ? "bad" : state === "now" ? "client" : "ink",
  }));
  // Where the tiers go from the top, so do the arrows.
  const downwards = own.filter(({ from, to }) => from?.tier < to?.tier);
  const counted = tiles.flatMap((to) =>
    to.parts
      .flatMap(({ kind, cells }) => (kind === "tally" && !isDown(to) ? cells : []))
      .map(({ at }) => ({ from: tiles.findLast((tile) => tile.node === at), to, ink: "ink" })),
  );
  const groups = parts.filter(({ kind, cells }) => kind === "group" && cells.length > 0);
  if (groups.length === 0 || routes.length > 0) return [...downwards, ...own, ...counted];
  // A quorum is explained by its answers, and two quorums by what passes through their overlap.
  return groups.length === 1 && counted.length > 0 ? counted.filter(({ to }) => to === counted[0].to) : own.slice(0, 1);
}

/** @param {Tile[]} tiles */
const tiersOf = (tiles) =>
  [...new Set(tiles.map(({ tier }) => tier))]
    .sort((a, b) => a - b)
    .map((level) => tiles.filter(({ tier }) => tier === level));

/** Cards in tiers or on a circle of nodes. @param {Moment} moment */
export function ofCards(moment) {
  const { figure } = moment;
  const groups = figure.parts.filter(({ kind, cells }) => kind === "group" && cells.length > 0);
  // A role that a node does not play, and a helper without state, are left out.
  const isIdle = (/** @type {Tile} */ { parts }) => parts.every(({ size, cells }) => size + cells.length === 0);
  const tiles = figure.tiles.every(isIdle) ? figure.tiles : figure.tiles.filter((tile) => !isIdle(tile));
  const tiers = tiersOf(tiles);
  const badge = tiers.length < 3 && tiles.length <= BESIDE_BADGE_MAX && badgeOf(figure);
  const [area, spare] = [
    badge ? BESIDE_BADGE : { ...WHOLE, x: WHOLE.x + 6, w: WHOLE.w - 12 },
    groups.length > 0 ? HALO - 1 : 1,
  ];
  const leader = tiles.find(moment.leads);
  const places =
    figure.arrangement === "tiers"
      ? inTiers(tiers, area, spare)
      : leader
        ? aroundLeader(leader, tiles, area, spare)
        : around(tiles, area, spare);
  const grounds = groups.map(({ cells, size }, place) => {
    const members = tiles.filter(
      (tile) => cells.some(({ at }) => at === tile.node) && (figure.arrangement !== "tiers" || tile.tier === size),
    );
    const corners = members.flatMap((tile) => [-4, 4].map((by) => [places.get(tile)[0] + by, places.get(tile)[1]]));
    const ink = place % 2 ? "vote" : "append";
    return polygon(hull(corners), { fill: ink, stroke: ink, width: NODE.h + 2 * HALO + 1, opacity: 0.36 });
  });
  return [grounds, drawWays(waysOf(moment), places), drawNodes(moment, places), badge];
}

/** The convex hull. @param {Point[]} points */
function hull(points) {
  const sorted = points.toSorted((a, b) => a[0] - b[0] || a[1] - b[1]);
  return [sorted, sorted.toReversed()].flatMap((side) => {
    const kept = [];
    const bendsBack = (a, b, c) => (b[0] - a[0]) * (c[1] - a[1]) <= (b[1] - a[1]) * (c[0] - a[0]);
    for (const point of side) {
      while (kept.length > 1 && bendsBack(kept.at(-2), kept.at(-1), point)) kept.pop();
      kept.push(point);
    }
    return kept.slice(0, -1);
  });
}

/** A leader that sends to the others, beside the logs that come of it. @param {Moment} moment @param {Tile} leader */
export function ofLeader(moment, leader) {
  const { figure, messages } = moment;
  const places = aroundLeader(leader, figure.tiles, BESIDE_BADGE);
  const ways = messages.flatMap(({ from, to }) =>
    from === leader.node ? { from: leader, to: figure.tiles[to], ink: "ink" } : [],
  );
  return [drawWays(ways, places), drawNodes(moment, places, () => 0), logs(figure)];
}

/**
 * A Byzantine sender, and the others in the colour of what it told them.
 * @param {Moment} moment
 * @param {Tile} sender
 */
export function ofLiar(moment, sender) {
  const { figure, messages, marks } = moment;
  const others = figure.tiles.filter((tile) => tile !== sender);
  const told = (/** @type {Tile} */ tile) =>
    marks.find((mark) => mark.kind === "stamp" && mark.node === tile.node)?.cell.colour ?? 0;
  const quorum = marks.findLast(({ kind }) => kind === "tally");
  const places = quorum
    ? around([sender, ...others], BESIDE_BADGE)
    : inTiers([[sender], others], { ...WHOLE, x: WHOLE.x + 10, w: WHOLE.w - 20 });
  const links = messages.flatMap(({ from, to }) =>
    from < to && ![from, to].includes(sender.node) ? [[from, to]] : [],
  );
  return [
    [...new Map(links.map((link) => [String(link), link])).values()].map((link) =>
      line(
        link.map((at) => places.get(figure.tiles[at])),
        { stroke: "vote", width: 2.5 },
      ),
    ),
    drawWays(
      others.map((to) => ({ from: sender, to, ink: "bad" })),
      places,
    ),
    drawNodes(moment, places, told),
    quorum && tally(quorum.numbers.length, quorum.cell.to),
  ];
}

/** Nodes by rank, with arcs from the lowest to those above it. @param {Moment} moment */
export function ofRanks(moment) {
  const { figure, messages } = moment;
  const { left, right, bottom } = within(WHOLE, 3);
  const xs = spread(left, right, figure.tiles.length);
  const opening = messages.filter(({ sent }) => sent === messages[0].sent);
  const y = bottom - NODE.h / 2 - 5;
  return [
    opening.map(({ from, to, isLost }) => {
      const via = [(xs[from] + xs[to]) / 2, y - 25 * Math.abs(to - from)];
      return arrow([xs[from], y], [xs[to] - 2, y], isLost ? "bad" : "ink", { via });
    }),
    figure.tiles.map((tile, at) => node(moment, tile, [xs[at], bottom - 1], { w: 25, h: 19 }, periodOf(tile))),
  ];
}
