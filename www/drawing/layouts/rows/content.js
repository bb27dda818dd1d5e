// The parts of a figure that the rows show, independent of any size.

import { flightsAt } from "../../flights.js";
import { groupedBySide } from "../../parts/cuts.js";
import { isBackground } from "../../parts/focus.js";
import { partOf, partsOf } from "../context.js";

/**
 * @import { Entry } from "../../../../crates/web/types/picture.js"
 * @typedef {ReturnType<typeof contentOf>} Content
 * @typedef {Content["rows"][number]} Row
 */

/**
 * The number of rows from which the layout is simplified, because routes around the rows would tangle and an epoch in
 * every header would be clutter.
 */
const MANY_ROWS = { narrow: 7, wide: 8 };

/** @param {Entry} entry */
export const isInConflict = ({ state }) => state === "bad" || state === "conflict";

/** @param {Entry} entry */
export const isPresent = ({ state }) => state !== "gone" && state !== "missing";

/** @param {import("../context.js").Space} space */
export function contentOf(space) {
  const { figure, frame, count } = space;
  const tiles = figure.tiles.slice(0, count);
  const controller = count > 1 ? tiles.find((tile) => !partOf(tile, "log")) : undefined;
  const nodes = tiles.filter((tile) => tile !== controller).map(({ node }) => node);
  const rows = groupedBySide(frame.cuts, nodes)
    .map((node) => tiles[node])
    .map((tile) => ({
      tile,
      node: tile.node,
      log: partOf(tile, "log"),
      entries: partOf(tile, "log")?.entries ?? [],
      /** The value that results from the log, such as the text of a CRDT. */
      result: partOf(tile, "table")?.rows.at(0),
      arcs: partsOf(figure, "arcs").find(({ node }) => node === tile.node),
    }));
  const { name = "", offset = 0 } = rows.find(({ log }) => log)?.log ?? {};
  return {
    rows,
    /** The node without a log, such as Kafka's controller, if there is one. It gets a card instead of a row. */
    controller,
    /** The word before an index, such as "slot". Without one, the columns have no headings. */
    indexName: name,
    indexOffset: offset,
    /** Set if each column is a separate instance of consensus, as in Paxos Commit. */
    instances: partOf(figure, "headings"),
    /** The messages in flight that may get a label. */
    flights: flightsAt(frame.messages, Infinity).filter((flight) => !flight.lost && !isBackground(space, flight)),
    marks: partsOf(figure, "mark").sort((a, b) => a.index - b.index),
    groups: partsOf(figure, "group"),
    hasResults: rows.some(({ tile }) => partOf(tile, "table")),
    hasArcs: rows.some(({ arcs }) => arcs),
    hasManyRows: rows.length >= MANY_ROWS[space.isNarrow ? "narrow" : "wide"],
    /** The latest period that has a leader, or 0. */
    leaderPeriod: Math.max(0, ...tiles.map(({ isLeader, node }) => (isLeader ? frame.nodes[node].view.period : 0))),
  };
}

/** A span of indexes in the numbering of the headings, such as "13–24". @type {(content: Content, span: import("./columns.js").Span) => string} */
export const spanText = ({ indexOffset }, { first, last }) =>
  first === last ? String(last - indexOffset) : `${first - indexOffset}–${last - indexOffset}`;

/**
 * Splits a list into runs of neighbours with the same key.
 * @template Item
 * @param {Item[]} items
 * @param {(item: Item) => unknown} keyOf
 */
export function runsOf(items, keyOf) {
  /** @type {Item[][]} */
  const runs = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run && keyOf(run[0]) === keyOf(item)) run.push(item);
    else runs.push([item]);
  }
  return runs;
}
