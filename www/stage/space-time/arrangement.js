// The arrangement in lanes: a space-time diagram with each node and client at the head of its lane. On a phone the
// lanes run downwards.

import { addWords } from "../../i18n/i18n.js";
import words from "../../locale/en.lanes.js";
import { cardHeight, partOfKind } from "../figure.js";
import { drawHeads, drawSpaceTime } from "./draw.js";
import { placeFlights } from "./flights.js";

addWords(words, () => import("../../locale/zh.lanes.js"));

/**
 * @typedef {object} Plot the lanes on the stage. `u` runs along them, and `v` across
 * @property {boolean} isDown true if they run downwards
 * @property {number} start the `u` at which they leave their heads
 * @property {number} end
 * @property {number} least the least `v` of the figure
 * @property {number} most
 * @property {number} apart the distance between the lanes of two nodes
 * @property {number[]} nodes the `v` of each lane
 * @property {number[]} clients
 */

/** The room of a client's lane, in parts of a node's. */
const CLIENT_SHARE = 0.62;
/** On a phone it has only so many px, and leaves the rest to the nodes, between whose lanes most is written. */
const PHONE_CLIENT = 36;
/** In em: the room for titles above the lanes and for times below them, and the widths of a head. */
const [TITLES, TIMES, HEAD] = [3.3, 1.2, { wide: 9.2, slim: 6.6, name: 2.6, phone: 7.5, least: 2.4 }];
/** In em: the room that the first and the last lane need on their outer sides. */
const OUTER = { first: 2.1, last: 3.3, counting: 1.6 };
/** The lanes move apart by at most this factor to use what the outer ones do not need. */
const SPREAD_MAX = 1.3;
const EDGE = 8;
/** On a narrower stage heads are slim, and a client's words stand on its arrows alone. */
const SLIM_BELOW = 900;

/** A slim head holds a status of so many Latin letters. */
const SLIM_LETTERS = 10;

/**
 * @param {import("../layout.js").Room} room
 * @returns {import("../layout.js").Arranged | null}
 */
function arrange({ figure, count, clients: clientCount, width, height, narrow, ems }) {
  const left = Math.max(1, width - PHONE_CLIENT * clientCount);
  const share = narrow ? Math.min(CLIENT_SHARE, (PHONE_CLIENT * count) / left) : CLIENT_SHARE;
  const shares = count + share * clientCount;
  // Below the last lane of nodes that count quorums among themselves, only the count is written.
  const isCounting = clientCount === 0 && figure.tiles.some((tile) => partOfKind(tile, "tally"));
  const order = [...figure.tiles.slice(0, count).keys()].sort((a, b) => figure.tiles[a].tier - figure.tiles[b].tier);
  // Heads are as large as their words need; those of clients are long, and a Chinese character is two letters wide.
  const letters = figure.tiles.map(({ status }) => status?.replace(/[\u2e80-\uffef]/g, "..").length ?? Infinity);
  const longest = clientCount > 0 ? Infinity : Math.max(...letters);
  const head = longest === 0 ? HEAD.name : width < SLIM_BELOW || longest <= SLIM_LETTERS ? HEAD.slim : HEAD.wide;
  // Below a short title, the lane of a client needs little room.
  const titles = clientCount > 0 ? 1.4 : height < 400 ? 2.2 : TITLES;
  for (const lines of longest === 0 ? [-1] : [0, -1]) {
    for (const em of ems) {
      const [least, most] = narrow ? [2, width - 2] : [4, height - 4];
      const [from, to] = narrow ? [least, most] : [least + titles * em, most - TIMES * em];
      const even = (to - from) / shares;
      const h = cardHeight(null, { em, lines });
      const spareOf = (/** @type {number} */ need) => (narrow ? 0 : Math.max(0, even / 2 - Math.max(h / 2, need * em)));
      const [above, below] = [
        clientCount > 0 ? 0 : spareOf(OUTER.first),
        spareOf(isCounting ? OUTER.counting : OUTER.last),
      ];
      const apart = Math.min(
        SPREAD_MAX * even,
        even + (above + below) / Math.max(1, shares - 1 + Number(clientCount > 0)),
      );
      const w = Math.round(narrow ? Math.min((longest === 0 ? head : HEAD.phone) * em, apart - 5) : head * em);
      const fits = narrow ? w >= (lines < 0 ? HEAD.least : HEAD.slim - 0.8) * em : apart >= h + 6;
      if (!fits || (clientCount > 0 && share * apart < 22) || figure.tiles.length < count) continue;
      // Clients stand first, as in the papers.
      const clientsAt = Array.from({ length: clientCount }, (_, place) => from + (place + 0.5) * share * apart);
      const upwards = above > 0 ? (above / (above + below)) * (apart - even) * (shares - 1) + (apart - even) / 2 : 0;
      const first = from - upwards + clientCount * share * apart;
      const nodesAt = order.map((_, node) => Math.round(first + (order.indexOf(node) + 0.5) * apart));
      const middle = EDGE + (narrow ? h : w) / 2;
      const nodes = nodesAt.map((v) => (narrow ? { x: v, y: middle, w, h } : { x: middle, y: v, w, h }));
      const r = Math.min(15, (share * apart) / 2 - 1);
      const clients = clientsAt.map((v) => {
        const [x, y] = narrow ? [v, middle] : [EDGE + r, v];
        return { x, y, r, left: x - r, top: y - r, w: width < SLIM_BELOW ? 2 * r : w, h: 2 * r };
      });
      const [start, end] = [2 * middle - EDGE, (narrow ? height : width) - EDGE];
      /** @type {Plot} */
      const plot = { isDown: narrow, start, end, least, most, apart, nodes: nodesAt, clients: clientsAt };
      const box = { left: EDGE, right: width - EDGE, top: narrow ? EDGE : from, bottom: narrow ? end : to };
      const reserved = narrow ? [] : [{ x: start, y: 0, w: end - start, h: from }];
      return {
        nodes,
        clients,
        box,
        em,
        lines,
        plot,
        reserved,
        place: placeFlights,
        drawBehind: drawSpaceTime,
        drawNodes: drawHeads,
      };
    }
  }
  return null;
}

export default { arrange };
