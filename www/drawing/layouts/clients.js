// Positions the boxes of the clients: in a column, in rows, or each beside the node that it talks to.

import { centreOf, clamp, inflate, range, rectAround } from "../geometry.js";
import { LabelPlacer } from "../labels.js";
import { CLIENT, STAGE } from "../sizes.js";

/**
 * @import { Point, Rect } from "../geometry.js"
 * @import { Placement, Space } from "./context.js"
 * @typedef {Rect & {radius: number, isSeated?: boolean}} ClientBox holds a client's disc and texts. The texts are below
 *   the disc in a high box, and otherwise on the right.
 */

/** @param {ClientBox} box */
export const isStacked = ({ h, radius }) => h > 3 * radius;

/** The centre of a client's disc. @param {ClientBox} box @returns {Point} */
export const discOf = (box) =>
  isStacked(box) ? { x: box.x + box.w / 2, y: box.y + box.radius } : { x: box.x + box.radius, y: box.y + box.h / 2 };

/** @type {(count: number, width: number, height: number) => {clients: ClientBox[], bounds: Rect}} */
export function clientColumn(count, width, height) {
  const { column } = CLIENT;
  const { margin } = STAGE;
  const pitch = Math.min(column.pitch, (height - 2 * margin) / count);
  const radius = clamp(pitch / 2 - 2, 6, column.maxRadius);
  const textWidth = Math.round(clamp(width / 10, column.minWidth, column.maxWidth));
  const { w, h } =
    pitch >= column.stackedPitch
      ? { w: textWidth, h: 2 * radius + column.textHeight }
      : { w: textWidth + 2 * radius, h: Math.min(pitch - 2, 2 * radius) };
  const top = (height - (count - 1) * pitch - h) / 2;
  const clients = range(count).map((row) => ({ x: CLIENT.margin, y: Math.round(top + row * pitch), w, h, radius }));
  const left = count === 0 ? margin : w + 2 * margin;
  return { clients, bounds: { x: left, y: margin, w: width - margin - left, h: height - 2 * margin } };
}

/** @type {typeof clientColumn} */
export function clientRows(count, width, height) {
  const { pitch, height: h, radius, gapAbove } = CLIENT.row;
  const bounds = inflate({ x: 0, y: 0, w: width, h: height }, -STAGE.narrowMargin);
  if (count === 0) return { clients: [], bounds };
  const columns = Math.max(Math.min(count, 3), Math.ceil(count / 2));
  const total = Math.ceil(count / columns) * pitch;
  const slot = (width - 2 * STAGE.margin + CLIENT.margin) / columns;
  const clients = range(count).map((index) => ({
    x: STAGE.margin + (index % columns) * slot,
    y: height - total + Math.floor(index / columns) * pitch - 1,
    w: slot - CLIENT.margin,
    h,
    radius,
  }));
  return { clients, bounds: { ...bounds, h: bounds.h - total - gapAbove } };
}

/** @type {(frame: import("../../core/types.js").Frame, width: number, height: number) => boolean} */
export function canSeatClients({ nodes, clients }, width, height) {
  const { seat } = CLIENT;
  const areFew = nodes.length <= seat.nodes && clients.length > 0 && clients.length <= seat.clients;
  return areFew && width >= seat.minStageWidth && height >= seat.minStageHeight;
}

/**
 * Places each client beside the node to which it sent its last request. Idle clients go to the corners on the left.
 * @param {Space} space
 * @param {Placement} placement
 * @param {{obstacles?: Rect[], discsFor?: (node: number) => Point[]}} [options] `discsFor` gives the preferred positions
 *   for the disc of a node's client
 * @returns {ClientBox[] | undefined} undefined if the default boxes must be used
 */
export function seatClients(space, placement, options = {}) {
  if (!space.canSeat) return undefined;
  const { obstacles = [], discsFor = (node) => besideTile(space, placement, node) } = options;
  const { frame, figure, width, height } = space;
  const { seat, margin } = CLIENT;
  const placer = new LabelPlacer(inflate({ x: 0, y: 0, w: width, h: height }, 1 - margin));
  for (const box of [...placement.tiles, ...obstacles, space.banner]) if (box) placer.reserve(box);
  const centreAt = (/** @type {Point} */ { x, y }) => ({
    x: clamp(x, margin + seat.w / 2, width - margin - seat.w / 2),
    y: clamp(y - seat.radius, margin, height - margin - seat.h) + seat.h / 2,
  });
  const isActive = (/** @type {number} */ client) => Boolean(frame.clients[client].open ?? frame.clients[client].last);
  const all = range(frame.clients.length);
  const idle = all.filter((client) => !isActive(client));
  // If the figure has tiers, the first tier's name occupies the top left corner, so idle clients go to the bottom.
  const idleCorner = { x: 0, y: figure.tiers.some(Boolean) ? height : 0 };
  const boxes = [];
  for (const client of [...all.filter(isActive), ...(idleCorner.y ? idle.reverse() : idle)]) {
    const wanted = (isActive(client) ? discsFor(frame.clients[client].contact) : [idleCorner]).map(centreAt);
    const shifts = range(isActive(client) ? 21 : 45).map((index) => (index % 2 ? -index - 1 : index) * margin);
    const centres = shifts.flatMap((dy) => wanted.map(({ x, y }) => ({ x, y: y + dy })));
    const edge = { ...rectAround(centreAt(idleCorner)), y: 0, h: height };
    const rect = placer.first(seat, centres, { gap: margin }) ?? placer.nearest(seat, edge, { gap: margin })?.rect;
    if (!rect) return undefined;
    placer.reserve(rect);
    boxes[client] = { ...rect, radius: seat.radius, isSeated: true };
  }
  return boxes;
}

/** Positions on those sides of a card that face no other card. @type {(space: Space, placement: Placement, node: number) => Point[]} */
function besideTile({ figure, width, height }, { tiles, em }, node) {
  const { seat } = CLIENT;
  const [{ w, h }, { x, y }] = [tiles[node], centreOf(tiles[node])];
  const neighbours = tiles.filter(
    (box, tile) =>
      tile !== node && !figure.tiles[tile]?.isUnused && Math.abs(centreOf(box).y - y) < box.h / 2 + seat.radius,
  );
  const sides = [-1, 1]
    .filter((side) => neighbours.every((box) => (centreOf(box).x - x) * side < 0))
    .filter((side) => figure.tiers.length > 0 || side * (x - width / 2) > -w / 2);
  if (sides.length === 0) return [{ x: 0, y: y + Math.sign(height / 2 - y) * (h / 2 + 2 * em) }];
  return sides.map((side) => ({ x: x + side * (w / 2 + seat.gapEm * em + seat.w / 2), y }));
}
