// Routes messages along vertical lines beside the rows ("trunks"), or straight across between two rows. A hub is a node
// that talks to all others, such as a leader.

import { CLIENT_BASE } from "../../../core/types.js";
import { flightsAt } from "../../flights.js";
import { centreOf } from "../../geometry.js";
import { MESSAGE_SIZE, ROUTE } from "../../sizes.js";
import { ROWS_ROUTE } from "../../sizes/rows.js";
import { memoize } from "../../variants.js";
import { discOf, isStacked } from "../clients.js";
import { orthogonalRoute } from "../orthogonal-route.js";
import { cachedRouter, curvedRouter } from "../routes.js";
import { extentOf } from "./columns.js";

/**
 * @import { Point } from "../../geometry.js"
 * @import { Router } from "../routes.js"
 * @import { RowsContext } from "./rows.js"
 * @typedef {{x: number, isRight: boolean, hasClient: boolean, hasController: boolean}} Trunk
 * @typedef {ReturnType<typeof planOf>} Plan
 * @typedef {1 | -1} Direction 1 at the sender and -1 at the receiver, which keeps the two directions apart
 */

/**
 * The order of the vertical routes beside the rows, outermost first. Routes between two nodes that are not hubs come
 * after these, half as far apart.
 */
const TRUNKS = { client: 0, controller: 1, toHub: 2, fromHub: 3 };
/** With more messages than this, labels on the trunks would hide the routes. */
const SPILLING_MAX = 12;
/** @type {[number, number]} */
const SENDER_SIDE = [0, 0.64];

/** @type {(from: number, to: number, y: number) => Point[]} */
const horizontal = (from, to, y) => [from, to].map((x) => ({ x, y }));

/**
 * Returns a router for routes in the gutter beside the rows. A message's label is placed next to the receiver, or next
 * to the sender if the message goes to a hub such as the leader.
 * @param {RowsContext} context @returns {Router}
 */
export function gutterRouter(context) {
  const plan = planOf(context);
  const alongTrunks = trunkRouterFor(plan);
  return (from, to) => (isRow(plan, from) || isRow(plan, to) ? alongTrunks : directRouter(context))(from, to);
}

/**
 * Collects everything that the routes depend on. Most steps leave it unchanged.
 * @param {RowsContext} context
 */
function planOf(context) {
  const { variant, bounds, block, margin, gap, tiles, clients, small, em, isNarrow } = context;
  const hubs = context.figure.tiles.map(({ isHub, isLeader }) => isHub || isLeader);
  const controller = context.controller?.node ?? -1;
  const maySpill = !context.hasManyRows && context.flights.length <= SPILLING_MAX;
  return { variant, bounds, block, margin, gap, tiles, clients, small, em, isNarrow, hubs, controller, maySpill };
}

/** @type {(plan: Plan, end: number) => boolean} */
const isRow = ({ controller }, end) => end < CLIENT_BASE && end !== controller;

const trunkRouterFor = memoize((/** @type {Plan} */ plan) => cachedRouter(trunkRouter(plan)));

/** @param {Plan} plan @returns {Router} */
function trunkRouter(plan) {
  const { hubs, controller, variant, bounds, block, margin, tiles, maySpill } = plan;
  const { maxPitch, trunksShare, inset } = ROWS_ROUTE;
  const pitch = Math.min(maxPitch, ((block.x - bounds.x) * trunksShare) / (TRUNKS.fromHub + tiles.length / 2));

  const isHub = (/** @type {number} */ end) => !isRow(plan, end) || hubs[end];
  return (from, to) => {
    const hasClient = Math.max(from, to) >= CLIENT_BASE;
    const hasController = [from, to].includes(controller);
    const isRight = variant === "controller" && (hasClient || hasController);
    const isToHub = !isRow(plan, to) || (isHub(to) && !isHub(from));
    const kind = hasClient ? "client" : hasController ? "controller" : isToHub ? "toHub" : "fromHub";
    const offset = inset + pitch * (TRUNKS[kind] + (isHub(from) || isToHub ? 0 : (1 + from) / 2));
    const x = isRight ? block.x + block.w + margin - offset - ROUTE.cornerRadius : bounds.x + offset;
    const trunk = { x, isRight, hasClient, hasController };
    const corners = [...branch(plan, from, trunk, 1), ...branch(plan, to, trunk, -1).reverse()];

    return { ...orthogonalRoute(corners, isToHub ? 0 : corners.length - 2), maySpill };
  };
}

/**
 * Returns a router for messages between clients and the controller. A client below the controller is marked `isSeated`,
 * which makes its route straight.
 * @param {RowsContext} context
 */
function directRouter(context) {
  const clients = context.clients.map((box) => ({ ...box, isSeated: context.variant === "controller" }));
  return curvedRouter({ ...context, clients });
}

/**
 * Returns the waypoints from a node or client to a vertical route beside the rows.
 * @type {(plan: Plan, end: number, trunk: Trunk, direction: Direction) => Point[]}
 */
function branch(plan, end, trunk, direction) {
  if (end >= CLIENT_BASE) return clientBranch(plan, end, trunk, direction);
  const { hubs, tiles, controller, variant, block, gap, small, em } = plan;
  const { x, y, w, h } = tiles[end];
  if (end === controller) return trunk.isRight ? horizontal(x, trunk.x, y + em) : [{ x: trunk.x, y: y + h }];
  // A row is high enough for one, two or three labels. With three, the middle position is for messages of the
  // controller.
  const pitch = Math.max(MESSAGE_SIZE.minHeight, MESSAGE_SIZE.heightEm * small) + ROWS_ROUTE.labelGap;
  const capacity = Math.floor((h + gap) / pitch);
  const hasThree = capacity > 2 && controller >= 0 && variant !== "controller";
  const isCentred = trunk.hasClient || capacity < 2 || (hasThree && trunk.hasController);
  const offset = isCentred ? ROWS_ROUTE.offset : Math.min(hasThree ? pitch : pitch / 2, h / 2 - ROUTE.cornerRadius);
  // Messages to a hub take the outer trunk, so they enter on the side that faces away from most rows.
  const isFlipped = !trunk.isRight && hubs[end] && y + h / 2 > centreOf(block).y + 1;
  return horizontal(trunk.isRight ? x + w : x, trunk.x, y + h / 2 + (isFlipped ? -offset : offset) * direction);
}

/** @type {typeof branch} */
function clientBranch({ clients, block, isNarrow }, end, { x, isRight }, direction) {
  const box = clients[end - CLIENT_BASE];
  const disc = discOf(box);
  const y = disc.y + direction * ROWS_ROUTE.offset;
  if (isStacked(box) || isRight)
    return horizontal(disc.x + Math.sign(x - disc.x) * (box.radius + ROWS_ROUTE.offset), x, y);
  if (!isNarrow && box.x + box.w < x) return horizontal(box.x + box.w, x, y);
  const towardsRows = Math.sign(block.y - disc.y);
  const edge = disc.y + (towardsRows * box.h) / 2;
  if (box.x < x) return [{ x, y: edge }];
  return [{ x: disc.x, y: edge }, ...horizontal(disc.x, x, edge + towardsRows * ROUTE.cornerRadius)];
}

/**
 * Returns the route between a client and the upper of two rows. On a narrow stage it must pass around the lower row.
 * @type {(context: RowsContext, from: number, to: number) => import("../routes.js").Route}
 */
function pastLowerRow({ clients, tiles: [upper, lower], em }, from, to) {
  const client = clients[Math.max(from, to) - CLIENT_BASE];
  const [start, edge, end] = [discOf(client).x, lower.x / 2, upper.x + 2 * em];
  const corners = [
    { x: start, y: client.y },
    ...horizontal(start, edge, (client.y + lower.y + lower.h) / 2),
    ...horizontal(edge, end, lower.y - ROUTE.cornerRadius),
    { x: end, y: upper.y + upper.h },
  ];
  return from > to ? orthogonalRoute(corners, corners.length - 2) : orthogonalRoute(corners.reverse(), 0);
}

/**
 * Returns a router for straight routes between two rows. A route lies at an entry if all its messages are about that
 * entry, and otherwise clear of the entries.
 * @param {RowsContext} context @returns {Router}
 */
export function facingRouter(context) {
  const { frame, figure, tiles, columns, block, headerWidth, em } = context;
  const flights = flightsAt(frame.messages, Infinity);
  const traffic = [0, 1].map((sender) => {
    const crosses = (/** @type {{from: number, to: number}} */ { from, to }) => from === sender && to === 1 - sender;
    const messages = flights.filter(crosses).map((flight) => figure.messages.find(({ id }) => id === flight.id));
    return messages.length > 0 ? messages : figure.traces.filter(crosses);
  });
  const extents = traffic.map((items) => {
    const [index, ...others] = new Set(items.map((item) => item?.entry ?? null));
    return others.length === 0 ? extentOf(columns, index) : undefined;
  });
  return (from, to) => {
    if (context.isNarrow && Math.min(from, to) === 0 && Math.max(from, to) >= CLIENT_BASE)
      return pastLowerRow(context, from, to);
    if (from + to !== 1) return curvedRouter(context)(from, to);
    const extent = extents[from];
    const shift = extent?.x === extents[to]?.x ? (from - to) * ROWS_ROUTE.facingOffset : 0;
    const clear = from === 0 ? headerWidth - em : block.w - ROWS_ROUTE.facingInsetEm * em;
    const x = extent ? extent.x + extent.w / 2 + shift : block.x + clear;
    const ends = [tiles[0].y + tiles[0].h, tiles[1].y].map((y) => ({ x, y }));
    // With traffic in both directions, each label keeps to the side of its sender.
    const labelRange = traffic[to].length > 0 ? SENDER_SIDE : undefined;
    return { points: [ends[from], ends[to]], labelRange, maySpill: true };
  };
}
