// Emblems of nodes that have an order: a chain, a ring that passes messages on, and a ring of keys.

import { partOfKind } from "../../www/stage/figure.js";
import { branch } from "../../www/stage/tree.js";
import { BADGE, BESIDE_BADGE } from "./badges.mjs";
import { drawNodes, edge, NODE, periodOf, within } from "./cards.mjs";
import { WHOLE, arrow, box, disc, entry, line, middleOf, node, path, shares, spread, tint } from "./shapes.mjs";

/**
 * @typedef {import("../emblem.mjs").Moment} Moment
 * @typedef {import("./shapes.mjs").Point} Point
 */

/** A chain: each link with its versions, and above them whoever is outside it. @param {Moment} moment */
export function ofChain(moment) {
  const { figure } = moment;
  const links = partOfKind(figure, "order").cells.map(({ at }) => figure.tiles[at]);
  const outside = figure.tiles.filter((tile) => !links.includes(tile));
  const [w, h] = [26, 14];
  const xs = spread(WHOLE.x + w / 2 + 1, WHOLE.x + WHOLE.w - w / 2 - 1, links.length);
  const y = WHOLE.y + WHOLE.h - h - 1;
  const above = new Map(shares(WHOLE.x, WHOLE.w, outside.length).map((x, at) => [outside[at], [x, within(WHOLE).top]]));
  const placeOf = (/** @type {number} */ at) => links.indexOf(figure.tiles[at]);
  const skip = figure.arrows.findLast(
    ({ at, to }) => Math.min(placeOf(at), placeOf(to)) >= 0 && Math.abs(placeOf(at) - placeOf(to)) > 1,
  );
  const top = y - h - 3;
  return [
    xs.slice(1).map((x, at) => arrow([xs[at] + w / 2 + 2, y], [x - w / 2 - 2, y], "append", { width: 4.5 })),
    links.map((tile, at) =>
      outside.length > 0
        ? node(moment, tile, [xs[at], y], { w, h: 22 }, periodOf(tile))
        : partOfKind(tile, "table")
            ?.cells.slice(-2)
            .map((cell, row) => entry(cell, [xs[at], y + (0.5 - row) * h], w, h)),
    ),
    skip &&
      arrow([xs[placeOf(skip.at)], top], [xs[placeOf(skip.to)], top], "client", {
        width: 2.5,
        via: [middleOf(WHOLE)[0], top - 52],
      }),
    figure.arrows.map(({ at, to }) => {
      const [from, x] = [above.get(figure.tiles[at]), xs[placeOf(to)]];
      return from && x && arrow(edge(from, [x, top]), [x + 4, top + 3], "ink");
    }),
    drawNodes(moment, above, () => 0),
  ];
}

/**
 * The point at a part of a full turn, from the top.
 * @type {(middle: Point, turn: number, rx: number, ry?: number) => Point}
 */
const onRing = ([x, y], turn, rx, ry = rx) => [
  x + rx * Math.sin(2 * Math.PI * turn),
  y - ry * Math.cos(2 * Math.PI * turn),
];

/** Nodes that each send to the next. @param {Moment} moment */
export function ofRound(moment) {
  const tiles = partOfKind(moment.figure, "order").cells.map(({ at }) => moment.figure.tiles[at]);
  const [middle, rx, ry] = [middleOf(WHOLE), 48, WHOLE.h / 2 - NODE.h / 2 - 1];
  const at = (/** @type {number} */ place, out = 1) => onRing(middle, place / tiles.length, out * rx, out * ry);
  const places = new Map(tiles.map((tile, place) => [tile, at(place)]));
  return [
    tiles.map((_, place) => {
      const via = at(place + 0.5, 1.3);
      return arrow(edge(at(place), via), edge(at(place + 1), via), "ink", { via });
    }),
    drawNodes(moment, places),
  ];
}

/**
 * The ranges of a ring of keys with their owners and keys, and beside it what each owner holds.
 * @param {Moment} moment
 */
export function ofRing({ figure }) {
  const { cells } = partOfKind(figure, "ring");
  const owners = partOfKind(figure, "order").cells.toSorted((a, b) => a.to - b.to);
  const [middle, r] = [middleOf(BESIDE_BADGE), WHOLE.h / 2 - 6];
  const turn = (/** @type {number} */ place) => (place + 1) / cells.length;
  const keys = partOfKind(figure, "keys")?.cells ?? [];
  return [
    disc(middle, r, { stroke: "ink", width: 10.5 }),
    owners.map(({ to, colour }, place) => {
      const from = owners.at(place - 1).to;
      const isLong = Number((turn(to) - turn(from) + 1) % 1 > 0.5);
      const arc = ["M", onRing(middle, turn(from), r), "A", r, r, 0, isLong, 1, onRing(middle, turn(to), r)];
      return path(arc, { stroke: tint(colour), width: 8 });
    }),
    keys.map(({ at }) => disc(onRing(middle, turn(at - 0.5), r), 2.6, { fill: "ink" })),
    owners.map(({ to, colour }) => disc(onRing(middle, turn(to), r), 7.5, { fill: tint(colour), stroke: "ink" })),
    shares(BADGE.y + 4, BADGE.h - 8, owners.length).map((y, place) => [
      box([BADGE.x + 17, y], 32, 14, { fill: tint(owners[place].colour), stroke: "ink" }),
      keys
        .filter(({ colour }) => colour === owners[place].colour)
        .slice(0, 3)
        .map((_, key) => disc([BADGE.x + 9 + 8 * key, y], 2.6, { fill: "ink" })),
    ]),
  ];
}

/** Who told whom, with a column for each level. @param {import("../emblem.mjs").Moment} moment */
export function ofTree({ figure }) {
  const arcs = partOfKind(figure, "arcs").cells;
  const order = arcs.filter(({ at, to }) => at === to).flatMap((root) => branch(root, arcs));
  const xs = spread(WHOLE.x + 8, WHOLE.x + WHOLE.w - 8, Math.max(...arcs.map(({ colour }) => colour)));
  const ys = spread(WHOLE.y + 6, WHOLE.y + WHOLE.h - 6, order.length);
  const places = new Map(order.map(({ to, colour }, place) => [to, [xs[colour - 1], ys[place]]]));
  return [
    order.map(({ at, to }) => line([places.get(at), places.get(to)], { stroke: "ink" })),
    order.map(({ to, colour }) => disc(places.get(to), 6, { fill: tint(colour), stroke: "ink" })),
  ];
}
