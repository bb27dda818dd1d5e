// Emblems of what the nodes hold: logs in rows, counts as bars, and sets in trays.

import { partOfKind } from "../../www/stage/figure.js";
import { BESIDE_BADGE, track } from "./badges.mjs";
import { arrow, box, entry, line, middleOf, node, path, shares, sign, THICK, tint, WHOLE } from "./shapes.mjs";

/**
 * @typedef {import("../emblem.mjs").Moment} Moment
 * @typedef {import("../../www/stage/figure.js").Tile} Tile
 */

/** The width of a row's head with its gap. */
const HEAD = 26;
/** The most entries of a log that are shown, and the widest that one is drawn. */
const [COLUMNS_MAX, COLUMN_WIDTH_MAX] = [5, 36];

const cellsOf = (/** @type {Tile} */ tile) => partOfKind(tile, "log")?.cells ?? [];

/** @param {Moment} moment @param {Tile[]} tiles */
function ofLogs(moment, tiles) {
  const { figure } = moment;
  const steps = partOfKind(figure, "track");
  const last = Math.max(1, ...tiles.flatMap(cellsOf).map(({ to }) => to));
  const badge = steps && last < 3 && track(steps);
  const area = badge ? BESIDE_BADGE : WHOLE;
  const room = area.w - HEAD - 4;
  const columns = Math.min(COLUMNS_MAX, Math.max(last, Math.ceil(room / COLUMN_WIDTH_MAX)));
  const first = Math.max(1, last - columns + 1);
  const [xs, w] = [shares(area.x + HEAD + 2, room, columns), room / columns];
  const arcs = figure.parts.filter(({ kind }) => kind === "arcs");
  const pitch = area.h / tiles.length;
  const h = Math.min(19, pitch - 5);
  const ys = shares(area.y + (arcs.length > 0 ? 5 : 0), area.h, tiles.length);
  const rowOf = (/** @type {number} */ at) => ys[tiles.findIndex((tile) => tile.node === at)];
  const members = (partOfKind(figure, "group")?.cells ?? []).map(({ at }) => rowOf(at)).filter(Boolean);
  const [top, bottom] = [Math.min(...members), Math.max(...members)];
  const mark = partOfKind(figure, "mark");
  const markX = mark && xs[0] + (mark.size - first + 0.5) * w;
  return [
    members.length > 1 &&
      [{ fill: "append", opacity: 0.3 }, { stroke: "append" }].map((look) =>
        box([middleOf(area)[0], (top + bottom) / 2], area.w + 3, bottom - top + pitch + 1, look, 6),
      ),
    arcs.map(({ size, cells }) =>
      cells.map(({ at, to }) => {
        const [from, end, y] = [xs[at - first], xs[to - first], rowOf(size) - h / 2];
        const via = [(from + end) / 2, y - 7 - 6 * Math.min(2, Math.abs(at - to))];
        return from && end && path(["M", from, y, "Q", via, end, y], { stroke: "ink" });
      }),
    ),
    tiles.map((tile, row) => [
      node(moment, tile, [area.x + 11, ys[row]], { w: 18, h }),
      xs.map((x, column) => {
        const cell = cellsOf(tile).findLast(({ at, to }) => at <= first + column && first + column <= to);
        return entry(cell, [x, ys[row]], w - 4, h);
      }),
    ]),
    mark &&
      line(
        [area.y - 1, area.y + area.h + 1].map((y) => [markX, y]),
        { stroke: "ok", width: 3.5 },
      ),
    badge,
  ];
}

/** Each node's counts as bars, below their sum. @param {Tile[]} tiles */
function ofCounts(tiles) {
  const most = Math.max(1, ...tiles.flatMap(cellsOf).map(({ text }) => Number(text)));
  const w = (WHOLE.w + 4) / tiles.length - 6;
  const ground = WHOLE.y + WHOLE.h - 7;
  return shares(WHOLE.x - 2, WHOLE.w + 4, tiles.length).map((x, place) => {
    const cells = cellsOf(tiles[place]);
    const sum = cells.reduce((total, { text }) => total + Number(text), 0);
    return [
      box([x, middleOf(WHOLE)[1]], w, WHOLE.h - 4, { stroke: "ink" }, 5),
      sign([x, WHOLE.y + 14], String(sum), 17),
      shares(x - w / 2 + 4, w - 8, cells.length).map((barX, at) => {
        const h = 2 + (26 * Number(cells[at].text)) / most;
        const look = { fill: tint(cells[at].colour), stroke: "ink", width: 1.1 };
        return box([barX, ground - h / 2], (w - 8) / cells.length - 1.5, h, look, 1.5);
      }),
    ];
  });
}

/** Each node's members in a tray, and what one tells the next. @param {Moment} moment @param {Tile[]} tiles */
function ofSets({ figure }, tiles) {
  const xs = shares(WHOLE.x - 2, WHOLE.w + 4, tiles.length);
  const [half, y] = [(WHOLE.w + 4) / tiles.length / 2 - 4, WHOLE.y + WHOLE.h - 20];
  const [told] = figure.arrows.filter(({ at, to }) => xs[at] && xs[to] && at !== to);
  return [
    tiles.map((tile, place) => {
      const [x, cells] = [xs[place], cellsOf(tile).slice(-3)];
      const size = Math.min(22, (2 * half - 14) / cells.length - 2);
      const rim = [
        [x - half, y - 12],
        [x - half + 6, y + 16],
        [x + half - 6, y + 16],
        [x + half, y - 12],
      ];
      return [
        line(rim, { stroke: "ink", width: THICK + 1 }),
        shares(x - half + 7, 2 * half - 14, cells.length).map((at, member) =>
          entry(cells[member], [at, y], size, size, size / 2),
        ),
      ];
    }),
    told &&
      arrow([xs[told.at], y - 18], [xs[told.to], y - 18], "append", {
        width: 2.5,
        via: [(xs[told.at] + xs[told.to]) / 2, y - 52],
      }),
  ];
}

/** @param {Moment} moment */
export function ofRows(moment) {
  const { figure } = moment;
  const tiles = figure.tiles.filter((tile) => partOfKind(tile, "log"));
  const cells = tiles.flatMap(cellsOf);
  if (cells.length > 0 && cells.every(({ text }) => /^\d+$/.test(text))) return ofCounts(tiles);
  // Entries that have neither an index nor a predecessor have no order.
  const isSet = tiles.every((tile) => !partOfKind(tile, "log").name) && !partOfKind(figure, "arcs");
  return isSet ? ofSets(moment, tiles) : ofLogs(moment, tiles);
}
