// Routes for messages between boxes. Each direction bends to its own side, passes around other boxes, and leaves
// space for a label.

import { CLIENT_BASE } from "../../core/types.js";
import {
  angleOf,
  between,
  centreOf,
  clamp,
  contains,
  crossesRect,
  curve,
  distance,
  inflate,
  lengthOf,
  nearestPoint,
  overlaps,
  pointAlong,
  polar,
  range,
  rectAround,
  slicePath,
} from "../geometry.js";
import { CLIENT, ROUTE } from "../sizes.js";
import { firstFit, memoize } from "../variants.js";
import { discOf, isStacked } from "./clients.js";
import { boxOf, withoutTop } from "./context.js";

/**
 * @import { Point, Rect } from "../geometry.js"
 *
 * @typedef {object} Route
 * @property {Point[]} points from the sender's edge to the receiver's edge
 * @property {[number, number]} [labelRange] the fractions between which a label belongs, if routes share segments
 * @property {boolean} [maySpill] a label without space in `labelRange` may stand anywhere on the route
 * @property {Point[][]} [avoid] paths that a message's label keeps off if possible
 * @property {boolean} [isDrawn] the layout already shows an arrow along the route
 * @property {boolean} [isDetour] a client's route that is too winding to be shown without a message
 * @typedef {(from: number, to: number) => Route} Router the ends are tiles, or clients from `CLIENT_BASE` on
 *
 * @typedef {{tiles: Rect[], clients: import("./clients.js").ClientBox[], unused: number[], stage: Rect, em: number,
 *   isNarrow: boolean, isMirrored: boolean}} Boxes
 * @typedef {[Point, Point, Point]} Bezier start, control point and end
 */

/** Multiples of the usual bend, tried in order when the usual route is blocked. */
const DETOURS = [-1, 1, -2, 2, -3, 3, -4.2, 4.2, -5.5, 5.5, -7, 7, -9, 9];
/** The grid of control points for a route's curve, which are tried as a last resort. */
const GRID = { columns: 13, rows: 11 };
/** Offsets of a route's ends from the centre of a card, as fractions of half the card. */
const END_OFFSET = { sideways: 0.2, forwards: 0.6, detour: 0.7 };

/** The piece of a path outside the boxes at its ends. @type {(points: Point[], from: Rect, to: Rect, gap?: number) => Point[]} */
export function trimToBoxes(points, from, to, gap = ROUTE.endGap) {
  /** @param {Rect} box @param {number} inside */
  const exit = (box, inside) => {
    let outside = 0.5;
    for (let round = 0; round < 10; round++) {
      const middle = (inside + outside) / 2;
      if (contains(box, pointAlong(points, middle))) inside = middle;
      else outside = middle;
    }
    return inside;
  };
  return slicePath(points, exit(inflate(from, gap), 0), exit(inflate(to, gap), 1));
}

/** @type {(from: Point, to: Point, bend: number) => Bezier} */
export const bent = (from, to, bend) => [
  from,
  polar(between(from, to, 0.5), angleOf(from, to) + Math.PI / 2, bend),
  to,
];

/**
 * Wraps a router so that each route is computed only once.
 * @param {Router} router @returns {Router}
 */
export function cachedRouter(router) {
  const routes = new Map();
  return (from, to) => {
    const key = from * 4 * CLIENT_BASE + to;
    if (!routes.has(key)) routes.set(key, router(from, to));
    return routes.get(key);
  };
}

const routerFor = memoize((/** @type {Boxes} */ boxes) => cachedRouter((from, to) => findRoute(boxes, from, to)));

/**
 * @param {import("./context.js").Context} context
 * @param {{isMirrored?: boolean}} [options] in a symmetric figure, routes to the right mirror routes to the left
 * @returns {Router}
 */
export function curvedRouter(
  { tiles, clients, figure, width, height, em, isNarrow, banner },
  { isMirrored = false } = {},
) {
  const unused = range(tiles.length).filter((tile) => figure.tiles[tile]?.isUnused);
  const stage = withoutTop(inflate({ x: 0, y: 0, w: width, h: height }, -2), banner ? banner.y + banner.h : 0);
  return routerFor({ tiles, clients, unused, stage, em, isNarrow, isMirrored });
}

/** The boxes that a route must not cross. @type {(boxes: Boxes, from: number, to: number) => Rect[]} */
const obstaclesOf = (boxes, from, to) =>
  [...boxes.tiles.filter((_, tile) => !boxes.unused.includes(tile)), ...boxes.clients].filter(
    (box) => box !== boxOf(boxes, from) && box !== boxOf(boxes, to),
  );

/**
 * Returns the box at which a route ends. For a client, this is its disc, unless the route would then cross the texts
 * beside the disc.
 * @type {(boxes: Boxes, port: number) => Rect}
 */
function endOf(boxes, port) {
  const client = boxes.clients[port - CLIENT_BASE];
  const endsAtDisc = client && (isStacked(client) || boxes.isNarrow);
  return endsAtDisc ? rectAround(discOf(client), 2 * client.radius - ROUTE.endGap) : boxOf(boxes, port);
}

/** @type {(boxes: Boxes, from: number, to: number) => Route} */
function findRoute(boxes, from, to) {
  const hasClient = Math.max(from, to) >= CLIENT_BASE;
  const straight = hasClient && straightToClient(boxes, from, to);
  if (straight) return { points: from > to ? straight : straight.reverse() };
  const points = curve(...(from === to ? loop(boxes, endOf(boxes, from)) : freeCurve(boxes, from, to)));
  const passage = hasClient && boxes.isNarrow && isBlocked(boxes, from, to, points) && betweenCards(boxes, from, to);
  if (passage) return { points: from > to ? passage : passage.reverse(), isDetour: true };
  const [start, end] = [from, to].map((port) => (crossesTexts(boxes, port, points) ? boxOf : endOf)(boxes, port));
  return { points: trimToBoxes(points, start, end), isDetour: hasClient };
}

/** @type {(boxes: Boxes, from: number, to: number, points: Point[]) => boolean} */
const isBlocked = (boxes, from, to, points) => obstaclesOf(boxes, from, to).some((box) => crossesRect(points, box));

/** A path from a client up to a card, through a gap that is too narrow for a curve. @param {Boxes} boxes @param {number} from @param {number} to */
function betweenCards(boxes, from, to) {
  const [client, card] = [endOf(boxes, Math.max(from, to)), boxOf(boxes, Math.min(from, to))];
  const paths = boxes.tiles.flatMap((tile) => {
    const { x, y, w, h } = inflate(tile, ROUTE.endGap);
    return [x, x + w].map((side) => {
      const top = { x: side, y };
      return [{ x: centreOf(client).x, y: client.y }, { x: side, y: y + h }, top, nearestPoint(card, top)];
    });
  });
  return paths.sort((a, b) => lengthOf(a) - lengthOf(b)).find((path) => !isBlocked(boxes, from, to, path));
}

/** True if a path runs through the texts of a client. @type {(boxes: Boxes, port: number, points: Point[]) => boolean} */
function crossesTexts({ clients }, port, points) {
  const box = clients[port - CLIENT_BASE];
  if (!box) return false;
  const below = inflate(withoutTop(box, 2 * box.radius), -box.w / 4, -4);
  return crossesRect(points, isStacked(box) ? below : { ...box, x: box.x + 2 * box.radius + CLIENT.margin });
}

/** The line from a client to the nearest point of a card, if nothing is in between. @param {Boxes} boxes @param {number} from @param {number} to */
function straightToClient(boxes, from, to) {
  const [client, card] = [boxes.clients[Math.max(from, to) - CLIENT_BASE], boxes.tiles[Math.min(from, to)]];
  if (!card || !(boxes.isNarrow || client.isSeated)) return null;
  const start = discOf(client);
  const end = nearestPoint(inflate(card, -ROUTE.cornerRadius), start);
  const crossesOwnText = (end.y - start.y) / Math.abs(end.x - start.x) > (boxes.isNarrow ? -1 : 0.3);
  if (crossesOwnText || obstaclesOf(boxes, from, to).some((box) => crossesRect([start, end], inflate(box, 4))))
    return null;
  return trimToBoxes([start, end], endOf(boxes, Math.max(from, to)), card, ROUTE.endGap - 2);
}

/** True if a usual label fits in the middle of a curve. @type {(boxes: Boxes, bezier: Bezier, scale?: number) => boolean} */
function fitsLabel({ tiles, clients, stage, em }, [from, control, to], scale = 1) {
  const middle = between(between(from, to, 0.5), control, 0.5);
  const label = rectAround(middle, scale * ROUTE.labelWidthEm * em, ROUTE.labelHeightEm * em);
  const collides = (/** @type {Rect} */ box) => overlaps(label, box, ROUTE.labelGap);
  return contains(stage, label) && !tiles.some(collides) && !clients.some(collides);
}

/** A node's message to itself loops on the first side that has space for a label. @type {(boxes: Boxes, box: Rect) => Bezier} */
function loop(boxes, box) {
  const { x, y } = centreOf(box);
  const reachX = box.w + 2 * ROUTE.labelWidthEm * boxes.em;
  const reachY = box.h + 3 * ROUTE.labelHeightEm * boxes.em;
  /** @type {(dx: number, dy: number) => Bezier} */
  const towards = (dx, dy) => {
    const end = (/** @type {number} */ offset) => ({ x: x + offset * dy * box.w, y: y + offset * dx * box.h });
    return [end(-0.4), { x: x + dx * reachX, y: y + dy * reachY }, end(0.4)];
  };
  const loops = [towards(0, -1), towards(0, 1), towards(1, 0), towards(-1, 0)];
  return loops.find((bezier) => fitsLabel(boxes, bezier, 1.6)) ?? loops[Number(y < boxes.stage.h / 2)];
}

/** The least bent curve that passes around all other boxes. @type {(boxes: Boxes, from: number, to: number) => Bezier} */
function freeCurve(boxes, from, to) {
  const [a, b] = [endOf(boxes, from), endOf(boxes, to)];
  const bend = clamp(distance(centreOf(a), centreOf(b)) / 10, ROUTE.minBend, ROUTE.maxBend);
  const simple = [
    usualCurve(boxes, a, b, bend),
    ...DETOURS.map((times) => bent(centreOf(a), centreOf(b), bend * times)),
  ];
  const obstacles = obstaclesOf(boxes, from, to);
  /** @type {(bezier: Bezier, gap?: number) => boolean} */
  const isClear = (bezier, gap = ROUTE.endGap) => {
    const points = curve(...bezier);
    return (
      points.every((point) => contains(boxes.stage, point)) &&
      !obstacles.some((box) => crossesRect(points, inflate(box, gap)))
    );
  };
  const reverse = from > to ? freeCurve(boxes, to, from) : null;
  const isGood = (/** @type {Bezier} */ bezier) =>
    fitsLabel(boxes, bezier) && !(reverse && distance(reverse[1], bezier[1]) < 1) && isClear(bezier);
  const good = simple.find(isGood);
  if (good) return good;
  const all = [...simple, ...gridCurves(boxes.stage, a, b)];
  /** @type {((bezier: Bezier) => boolean)[]} */
  const conditions = [isGood, (bezier) => isClear(bezier), (bezier) => isClear(bezier, 1)];
  return firstFit(conditions, (condition) => all.find(condition)) ?? simple[1];
}

/**
 * Returns the default curve between two boxes. The curves of the two directions start side by side, and vertical routes
 * fan out.
 * @type {(boxes: Boxes, a: Rect, b: Rect, bend: number) => Bezier}
 */
function usualCurve({ isMirrored, stage }, a, b, bend) {
  const [start, end] = [centreOf(a), centreOf(b)];
  const [cos, sin] = [Math.cos(angleOf(start, end)), Math.sin(angleOf(start, end))];
  const isVertical = Math.abs(start.y - end.y) > 0.6 * (a.h + b.h);
  const side = isMirrored && isVertical && cos * sin > 0.001 ? -1 : 1;
  /** @type {(box: Rect, direction: number) => Point} */
  const endIn = (box, direction) => {
    const [sideways, forwards] = [side * END_OFFSET.sideways, isVertical ? direction * END_OFFSET.forwards : 0];
    return {
      x: centreOf(box).x + (sideways * sin + forwards * cos) * Math.min(box.w / 2, stage.w / 8),
      y: centreOf(box).y + ((forwards * Math.sign(sin) - 1.35 * sideways * cos) * box.h) / 2,
    };
  };
  return bent(endIn(a, 1), endIn(b, -1), (-side * bend) / 2);
}

/** Curves with control points all over the stage, shortest first. @type {(stage: Rect, a: Rect, b: Rect) => Bezier[]} */
function gridCurves(stage, a, b) {
  const endsIn = (/** @type {Rect} */ box) =>
    [0, 1, -1].map((side) => polar(centreOf(box), 0, (side * END_OFFSET.detour * box.w) / 2));
  const controls = range(GRID.columns * GRID.rows).map((index) => ({
    x: ((index % GRID.columns) / (GRID.columns - 1)) * stage.w,
    y: stage.y + (Math.floor(index / GRID.columns) / (GRID.rows - 1)) * stage.h,
  }));
  return endsIn(a)
    .flatMap((start) =>
      endsIn(b).flatMap((end) => controls.map((control) => /** @type {Bezier} */ ([start, control, end]))),
    )
    .map((bezier) => ({ bezier, length: lengthOf(bezier) }))
    .sort((one, other) => one.length - other.length)
    .map(({ bezier }) => bezier);
}
