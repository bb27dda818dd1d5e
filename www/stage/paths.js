// The curved paths that messages travel on: one per direction, bowed to its own side, so that what goes and what
// comes back never lie on each other; round the cards in their way, and so that a label has room on each.

import { CLIENT_BASE } from "../core/types.js";
import { isPlaceholder } from "./figure.js";

/**
 * A quadratic curve, and the part of it that lies outside both ends' outlines.
 * @typedef {{ax: number, ay: number, qx: number, qy: number, bx: number, by: number,
 *   start: number, end: number, length: number, spans: Map<number, {start: number, end: number} | null>,
 *   ends?: Outline[], way?: Way, isDrawn?: boolean, isStraight?: boolean, isDetour?: boolean}} Path `ends` stand for the
 *   outlines, where those are not the ends' own; `isDrawn` says that the arrangement has drawn an arrow along it; a detour
 *   goes round words that a straight way could cross
 * @typedef {{at: (part: number) => {x: number, y: number}, trace: (pen: CanvasRenderingContext2D, from: number, to: number) => void,
 *   span: (w: number, h: number) => {start: number, end: number} | null}} Way another shape in place of the curve
 * @typedef {{x: number, y: number, halfW: number, halfH: number}} Outline
 */

const PATH_KEY = 4096;
const BEND = 0.1;
const BEND_MAX = 34;
/** How far beside the middle of a card a path begins, in parts of the way to its edge. */
const APART = 0.2;
/** The same for how far it is moved towards the other card. */
const FAN = 0.6;
/** Wider bows that are tried, in this order, where a card stands in the way or a label has no room. */
const DETOURS = [-1, 1, -2, 2, -3, 3, -4.2, 4.2, -5.5, 5.5, -7, 7, -9, 9];
/** The fallback if none of them is free: how finely a point is searched that the path can be bent towards. */
const SEARCH = { across: 13, down: 11 };
/** The least that one of these bows by: neighbours stand near each other. */
const BEND_LEAST = 12;
/** Between a label and a card: room for a double outline. */
export const AIR = 7;
/** Between a path's ends and the cards. */
const MARGIN = 9;
/** A straight way ends so far inside a card, clear of its round corners. */
const INSET = 9;
/** The width of a client with its words beside it, in em. */
const CLIENT_WIDTH = 9;
/** Half the size of a usual label, in em. */
const LABEL = { w: 2.6, h: 0.85 };

/**
 * @param {import("./layout.js").Layout} layout
 * @param {number} endpoint a node's number, or a client's from CLIENT_BASE on
 * @returns {Outline | null}
 */
export function endpointBox(layout, endpoint) {
  if (endpoint >= CLIENT_BASE) {
    const client = layout.clients[endpoint - CLIENT_BASE];
    return client
      ? { x: client.left + client.w / 2, y: client.top + client.h / 2, halfW: client.w / 2, halfH: client.h / 2 }
      : null;
  }
  const node = layout.nodes[endpoint];
  return node ? { x: node.x, y: node.y, halfW: node.w / 2, halfH: node.h / 2 } : null;
}

/**
 * @param {import("./layout.js").Layout} layout
 * @param {number} from
 * @param {number} to
 * @param {number} [kind] of the message, which decides between the tiles of a node that has several
 * @returns {Path | null} null when an end is not on the stage
 */
export function pathBetween(layout, from, to, kind = -1) {
  [from, to] = [layout.ports(kind, 0, from), layout.ports(kind, 1, to)];
  const key = from * PATH_KEY + to;
  const known = layout.paths.get(key);
  if (known) return known;
  const [a, b] = [from, to].map((end) => {
    const [box, client] = [endpointBox(layout, end), layout.clients[end - CLIENT_BASE]];
    // In a row of its own, a client has more room than its words take.
    if (box && client?.w > CLIENT_WIDTH * layout.em && layout.narrow && !layout.isDots) {
      box.halfW = (CLIENT_WIDTH * layout.em) / 2;
      box.x = client.left + box.halfW;
    }
    // Where a client's words stand below its circle, its ways begin above them.
    return box && client?.h > 3 * client?.r
      ? { x: box.x + (client.side ?? 1) * 0.15 * box.halfW, y: client.y, halfW: 0.15 * box.halfW, halfH: client.r }
      : box;
  });
  if (!a || !b) return null;
  const routed = layout.route?.(layout, from, to);
  const isOfClient = from >= CLIENT_BASE !== to >= CLIENT_BASE;
  const path =
    (isOfClient && !routed?.isDetour ? straight(layout, from, to) : null) ??
    routed ??
    (from === to ? loop(layout, a) : layout.isDots ? bowed(a, b, 0) : freePath(layout, a, b, from, to));
  const margin = path.isStraight ? 6 : layout.isDots || layout.route ? 3 : MARGIN;
  path.ends ??= [a, b];
  path.start = leaves(path, path.ends[0], margin, margin, 0, 0.5);
  path.end = leaves(path, path.ends[1], margin, margin, 1, 0.5);
  layout.paths.set(key, path);
  return path;
}

/**
 * The straight way between a client's disc and the nearest point of a card, for a client beside or below the cards.
 * @param {import("./layout.js").Layout} layout
 * @param {number} from
 * @param {number} to
 * @returns {Path | null} null if a card or the client's own words are in the way
 */
function straight(layout, from, to) {
  const [client, tile] = [layout.clients[Math.max(from, to) - CLIENT_BASE], Math.min(from, to)];
  if (layout.drawNodes || layout.isDots || !(layout.narrow || client.side)) return null;
  const card = /** @type {Outline} */ (endpointBox(layout, tile));
  const within = (/** @type {number} */ at, /** @type {number} */ middle, /** @type {number} */ half) =>
    Math.max(middle - half + INSET, Math.min(middle + half - INSET, at));
  const disc = { x: client.x, y: client.y, halfW: client.r - 5, halfH: client.r - 5 };
  const door = { ...card, x: within(disc.x, card.x, card.halfW), y: within(disc.y, card.y, card.halfH) };
  const path = { ...(from > to ? bowed(disc, door, 0) : bowed(door, disc, 0)), isStraight: true };
  const slope = (door.y - disc.y) / Math.abs(door.x - disc.x);
  const isBlocked = outlines(layout).some(
    (other, place) => place !== tile && place !== placeOf(layout, Math.max(from, to)) && crosses(path, other, 4),
  );
  return isBlocked || slope > (layout.narrow ? -1 : 0.3)
    ? null
    : { ...path, ends: from > to ? [disc, card] : [card, disc] };
}

/**
 * A message to oneself goes round a loop, on the first side of the node that has room for its label.
 * @param {import("./layout.js").Layout} layout
 * @param {Outline} a
 * @returns {Path}
 */
function loop(layout, a) {
  const [halfW, halfH] = [1.6 * LABEL.w * layout.em, 2.4 * LABEL.h * layout.em];
  const paths = [0, 0, 1, -1].map((dx, side) => {
    const dy = dx ? 0 : 2 * side - 1;
    const end = (/** @type {number} */ by) => ({ ...a, x: a.x + by * dy * a.halfW, y: a.y + by * dx * a.halfH });
    const [qx, qy] = [a.x + 2 * dx * (a.halfW + halfW + AIR), a.y + 2 * dy * (a.halfH + halfH + AIR)];
    return { ...bowed(end(-0.8), end(0.8), 0), qx, qy };
  });
  const hasRoom = (/** @type {Path} */ path) => {
    const label = boxAt(path, 0.5, halfW, halfH / 2);
    return isInside(layout, label) && !outlines(layout).some((other) => overlap(label, other, 0));
  };
  return paths.find(hasRoom) ?? paths[Number(a.y < layout.height / 2)];
}

/**
 * @param {Outline} a
 * @param {Outline} b
 * @param {number} by how far its control point lies beside the straight way
 * @returns {Path}
 */
export function bowed(a, b, by) {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const length = Math.hypot(dx, dy) || 1;
  const [qx, qy] = [(a.x + b.x) / 2 - (dy / length) * by, (a.y + b.y) / 2 + (dx / length) * by];
  return { ax: a.x, ay: a.y, bx: b.x, by: b.y, qx, qy, start: 0, end: 1, length, spans: new Map() };
}

/**
 * The least bow that goes round all cards and leaves room for a label; else one that goes round the cards.
 * @param {import("./layout.js").Layout} layout
 * @param {Outline} a
 * @param {Outline} b
 * @param {number} from
 * @param {number} to
 */
function freePath(layout, a, b, from, to) {
  const bend = Math.min(BEND_MAX, Math.max(BEND_LEAST, Math.hypot(b.x - a.x, b.y - a.y) * BEND));
  const others = outlines(layout).filter(
    ({ halfW }, place) =>
      place !== placeOf(layout, from) && place !== placeOf(layout, to) && !isPlaceholder(2 * halfW, layout),
  );
  let gap = MARGIN - 1;
  const isFree = (/** @type {Path} */ path) =>
    !others.some((other) => crosses(path, other, gap)) &&
    [0.3, 0.5, 0.7].every((part) => isInside(layout, boxAt(path, part, 0, 0)));
  const isRoomy = (/** @type {Path} */ path) => {
    const label = boxAt(path, 0.5, LABEL.w * layout.em, LABEL.h * layout.em);
    return isInside(layout, label) && ![a, b, ...others].some((other) => overlap(label, other, AIR));
  };
  // The two directions begin side by side, so that it is plain which label is whose. That to the right is on top.
  const angle = Math.atan2(b.y - a.y, b.x - a.x);
  // Above or below each other they begin near the edges that face, and those of several cards fan out there.
  const isUpright = Math.abs(a.y - b.y) > 1.2 * (a.halfH + b.halfH);
  // Between tiers, the ways to the right are the mirror images of those to the left.
  const hand = layout.isMirrored && isUpright && (b.x - a.x) * (b.y - a.y) > 0 ? -1 : 1;
  const apart = hand * APART;
  const aside = (/** @type {Outline} */ box) => {
    const way = isUpright ? (box === a ? 1 : -1) : 0;
    const across = (apart * Math.sin(angle) + way * FAN * Math.cos(angle)) * Math.min(box.halfW, layout.width / 8);
    const down = isUpright ? way * Math.sign(b.y - a.y) * FAN : 0;
    return { ...box, x: box.x + across, y: box.y + (down - 1.35 * apart * Math.cos(angle)) * box.halfH };
  };
  /** There may be a thousand to try, within one frame. @param {Path[]} some */
  const firstTwo = (some) => {
    const found = [];
    for (const path of some) if (isRoomy(path) && isFree(path) && found.push(path) > 1) break;
    return found;
  };
  let paths = [bowed(aside(a), aside(b), (-hand * bend) / 2), ...DETOURS.map((times) => bowed(a, b, bend * times))];
  let roomy = firstTwo(paths);
  if (roomy.length === 0) {
    const bent = bentPaths(layout, anchors(a, from), anchors(b, to));
    paths = [...paths, ...bent];
    // Close by a card is better than under it.
    if (!paths.some(isFree)) [gap, paths] = [1, bent];
    roomy = firstTwo(bent);
  }
  // The way back takes the next one where both bow to the same side.
  const [first, second] = roomy;
  if (first && second && from > to && side(first) === side(freePath(layout, b, a, to, from))) return second;
  return first ?? paths.find(isFree) ?? bowed(a, b, -bend);
}

/**
 * Beginnings of a path: cards and clients' words are wide, and another card may stand in the way from their middle.
 * @param {Outline} box
 * @param {number} endpoint
 */
const anchors = (box, endpoint) =>
  (endpoint < CLIENT_BASE ? [0, 0.7 * box.halfW, -0.7 * box.halfW] : [0, box.halfW - 4, 4 - box.halfW]).map(
    (aside) => ({ ...box, x: box.x + aside }),
  );

/**
 * Paths that are bent towards points all over the stage, the shortest first.
 * @param {import("./layout.js").Layout} layout
 * @param {Outline[]} starts
 * @param {Outline[]} ends
 */
function bentPaths({ width, height }, starts, ends) {
  const paths = [];
  for (const { x: ax, y: ay } of starts) {
    for (const { x: bx, y: by } of ends) {
      // Only one of them is kept, so they can share their spans.
      const [length, spans] = [Math.hypot(bx - ax, by - ay) || 1, new Map()];
      for (let place = 0; place < SEARCH.across * SEARCH.down; place++) {
        const qx = ((place % SEARCH.across) / (SEARCH.across - 1)) * width;
        const qy = (Math.floor(place / SEARCH.across) / (SEARCH.down - 1)) * height;
        const detour = Math.hypot(qx - ax, qy - ay) + Math.hypot(qx - bx, qy - by);
        paths.push({ ax, ay, bx, by, qx, qy, start: 0, end: 1, length, spans, detour });
      }
    }
  }
  return paths.sort((one, other) => one.detour - other.detour);
}

/** On which side of the straight way, seen from the top left, a path bows. @param {Path} path */
function side({ ax, ay, bx, by, qx, qy }) {
  const sign = (ax - bx || ay - by) > 0 ? 1 : -1;
  return Math.sign(((bx - ax) * (qy - ay) - (by - ay) * (qx - ax)) * sign);
}

/** Nodes first, then clients. @param {import("./layout.js").Layout} layout */
function outlines(layout) {
  return [...layout.nodes.keys(), ...layout.clients.map((_, client) => CLIENT_BASE + client)].map(
    (endpoint) => /** @type {Outline} */ (endpointBox(layout, endpoint)),
  );
}

/** @param {import("./layout.js").Layout} layout @param {number} endpoint */
const placeOf = (layout, endpoint) =>
  endpoint >= CLIENT_BASE ? layout.nodes.length + endpoint - CLIENT_BASE : endpoint;

/** @param {Outline} one @param {Outline} other @param {number} gap */
const overlap = (one, other, gap) =>
  Math.abs(one.x - other.x) < one.halfW + other.halfW + gap &&
  Math.abs(one.y - other.y) < one.halfH + other.halfH + gap;

/** @param {import("./layout.js").Layout} layout @param {Outline} box */
const isInside = (layout, { x, y, halfW, halfH }) =>
  x > halfW + 2 && y > halfH + 2 && x < layout.width - halfW - 2 && y < layout.height - halfH - 2;

/**
 * @param {Path} path
 * @param {Outline} box
 * @param {number} gap
 */
export function crosses(path, box, gap) {
  for (let step = 1; step < 24; step++) {
    const { x, y } = pointAt(path, step / 24);
    if (Math.abs(x - box.x) < box.halfW + gap && Math.abs(y - box.y) < box.halfH + gap) return true;
  }
  return false;
}

/**
 * The point at which a path leaves a box, searched from inside to the middle.
 * @param {Path} path
 * @param {Outline} box
 * @param {number} marginX
 * @param {number} marginY
 * @param {number} inside
 * @param {number} outside
 */
function leaves(path, box, marginX, marginY, inside, outside) {
  let within = inside;
  let beyond = outside;
  for (let round = 0; round < 12; round++) {
    const middle = (within + beyond) / 2;
    const { x, y } = pointAt(path, middle);
    const isWithin = Math.abs(x - box.x) < box.halfW + marginX && Math.abs(y - box.y) < box.halfH + marginY;
    if (isWithin) within = middle;
    else beyond = middle;
  }
  return beyond;
}

/**
 * @param {Path} path
 * @param {number} t
 */
export function pointAt(path, t) {
  if (path.way) return path.way.at(t);
  const u = 1 - t;
  return {
    x: u * u * path.ax + 2 * u * t * path.qx + t * t * path.bx,
    y: u * u * path.ay + 2 * u * t * path.qy + t * t * path.by,
  };
}

/**
 * A box around a point of a path. Spreading the point into it would be slow, and a layout tries thousands.
 * @param {Path} path
 * @param {number} t
 * @param {number} halfW
 * @param {number} halfH
 * @returns {Outline}
 */
function boxAt(path, t, halfW, halfH) {
  const { x, y } = pointAt(path, t);
  return { x, y, halfW, halfH };
}

/**
 * The part of the curve that a message has come to after a part of its way between the two outlines.
 * @param {Path} path
 * @param {number} progress from 0 to 1
 */
export const partOf = (path, progress) => path.start + (path.end - path.start) * progress;

/**
 * The part of a path on which a label of a size is clear of the cards at both ends; null where they stand too near.
 * @param {Path} path
 * @param {number} w
 * @param {number} h
 */
export function spanFor(path, w, h) {
  const known = path.way ? path.way.span(w, h) : path.spans.get(w);
  if (known !== undefined) return known;
  const [a, b] = path.ends ?? [];
  const [marginX, marginY] = [w / 2 + AIR, h / 2 + AIR];
  const label = boxAt(path, 0.5, w / 2, h / 2);
  const span = [a, b].some((box) => overlap(label, box, AIR - 1))
    ? null
    : {
        start: Math.max(path.start, leaves(path, a, marginX, marginY, 0, 0.5)),
        // The arrow's tip stays in sight.
        end: Math.min(path.end, leaves(path, b, marginX + 12, marginY + 12, 1, 0.5)),
      };
  path.spans.set(w, span);
  return span;
}

/**
 * Traces a part of the path on the context.
 * @param {CanvasRenderingContext2D} context
 * @param {Path} path
 * @param {number} [from]
 * @param {number} [to]
 */
export function tracePath(context, path, from = 0, to = 1) {
  if (path.way) return path.way.trace(context, from, to);
  const { ax, ay, qx, qy, bx, by } = path;
  const [start, end] = [pointAt(path, from), pointAt(path, to)];
  const [none, once, both] = [(1 - from) * (1 - to), from + to - 2 * from * to, from * to];
  context.moveTo(start.x, start.y);
  context.quadraticCurveTo(none * ax + once * qx + both * bx, none * ay + once * qy + both * by, end.x, end.y);
}
