// The badge of an emblem: one part of the figure, drawn large beside the nodes. It tells apart protocols whose nodes
// stand alike.

import { partOfKind } from "../../www/stage/figure.js";
import { box, disc, entry, middleOf, padlock, polygon, shares, THICK, tint, WHOLE } from "./shapes.mjs";

/**
 * @typedef {import("./shapes.mjs").Area} Area
 * @typedef {import("../../www/stage/figure.js").Figure} Figure
 * @typedef {import("../../www/stage/figure.js").Part} Part
 */

const [WIDTH, GAP] = [42, 6];
/** @type {Area} */
export const BADGE = { ...WHOLE, x: WHOLE.x + WHOLE.w - WIDTH, w: WIDTH };
/** What a badge leaves to the nodes. @type {Area} */
export const BESIDE_BADGE = { ...WHOLE, w: WHOLE.w - WIDTH - GAP };
const [X, Y] = middleOf(BADGE);

/**
 * Rows of equal cells.
 * @param {number} rows
 * @param {number} columns
 * @param {(row: number, column: number, middle: import("./shapes.mjs").Point, w: number, h: number) =>
 * import("./shapes.mjs").Drawing} draw
 */
function grid(rows, columns, draw) {
  const w = WIDTH / columns;
  const h = Math.min(w, 19, BADGE.h / rows);
  return shares(Y - (rows * h) / 2, rows * h, rows).map((y, row) =>
    shares(BADGE.x, WIDTH, columns).map((x, column) => draw(row, column, [x, y], w - 2.5, h - 2.5)),
  );
}

/** The steps of a protocol, as chevrons. @param {Part} part */
export function track({ cells }) {
  const step = (WIDTH - 5) / cells.length;
  return cells.map(({ state }, place) => {
    const [from, to] = [BADGE.x + place * step, BADGE.x + (place + 1) * step - 2.5];
    const edge = (/** @type {number} */ x, /** @type {number} */ side) => [
      [x, Y - 12 * side],
      [x + 7, Y],
      [x, Y + 12 * side],
    ];
    const look = state === "missing" ? { stroke: "soft", width: 1.1 } : { fill: state === "now" ? "ink" : "ok" };
    return polygon([...edge(from, 1), ...edge(to, -1)], look);
  });
}

/** A disc for each answer that is needed, filled if it has come. @param {number} count @param {number} needed */
export const tally = (count, needed) => [
  box([X, Y], WIDTH, 19, { stroke: "vote", width: THICK }, 9.5),
  shares(BADGE.x + 3, WIDTH - 6, needed).map((x, place) =>
    disc([x, Y], Math.min(5, 14.5 / needed), place < count ? { fill: "vote" } : { stroke: "vote" }),
  ),
];

/** All nodes' logs, one below the other. @param {Figure} figure */
export function logs({ tiles }) {
  const all = tiles.map((tile) => partOfKind(tile, "log")?.cells ?? []);
  return grid(all.length, Math.max(...all.map(({ length }) => length)), (row, column, middle, w, h) => {
    const cell = all[row][column];
    // Entries of one period have one colour, and an emblem is about their order.
    return entry(cell && { ...cell, colour: cell.at, text: String(cell.at) }, middle, w, h);
  });
}

/** What each node believes of each. The first row and column are headings. @param {Part} part */
function matrix({ size, cells }) {
  return grid(size, size, (row, column, middle, w, h) => {
    const colour = cells.find(({ at, to }) => at === row + 1 && to === column + 1)?.colour ?? 0;
    return box(middle, w, h, { fill: tint(colour), stroke: colour ? "ink" : "soft", width: colour ? THICK : 1.1 }, 2.5);
  });
}

/** @param {Part["cells"]} cells */
const table = (cells) =>
  grid(cells.length, 1, (row, _, middle, w, h) => [
    box(middle, w, h, { fill: tint(cells[row].colour), stroke: "ink" }),
    cells[row].state === "locked" && padlock(middle, h - 4),
  ]);

/** The badge of a figure of cards, if it has a part for one. @param {Figure} figure */
export function badgeOf(figure) {
  const [steps, beliefs] = [partOfKind(figure, "track"), partOfKind(figure, "matrix")];
  if (steps) return track(steps);
  if (beliefs) return matrix(beliefs);
  const parts = figure.tiles.flatMap((tile) => tile.parts);
  const locked = figure.tiles
    .map((tile) => tile.parts.flatMap(({ kind, cells }) => (kind === "table" ? cells : [])))
    .find((cells) => cells.some(({ state }) => state === "locked"));
  if (locked) return locked.length > 1 ? table(locked) : padlock([X, Y], 36);
  // A single group is a quorum that a tally has counted. Two groups need the room.
  const groups = figure.parts.filter(({ kind, cells }) => kind === "group" && cells.length > 0);
  const counted = parts.find(({ kind, size }) => kind === "tally" && size > 0);
  return groups.length < 2 && counted ? tally(counted.cells.length, counted.size) : undefined;
}
