// Draws rows: the heads of their nodes, their logs below the headings, and the groups and marks that span them.

import { drawCard, drawHead, drawOutline } from "./draw-card.js";
import { drawCell } from "./draw-parts.js";
import { drawArcs, drawColumn, drawResult } from "./draw-row-parts.js";
import parts from "./parts.js";
import { partOfKind } from "./figure.js";
import { logColumns } from "./log-columns.js";
import { font, paint, roundRect, textWidth, write } from "./pen.js";
import { rectOf } from "./place.js";
import { pointAtEntries } from "./point-at-entries.js";

/**
 * @typedef {import("./pen.js").Context} Context
 * @typedef {import("./place.js").Rect} Rect
 * @typedef {import("./scene.js").Scene} Scene
 * @typedef {import("./log-columns.js").Column} Column
 * @typedef {import("./rows.js").Rows} Rows
 */

const INSET = 6;
/** The height of a result below its log, in em. */
export const RESULT_UNDER = 3;

/** @param {import("./figure.js").Cell} cell */
const isThere = ({ state }) => state !== "gone" && state !== "missing";
/** @param {import("./figure.js").Cell[]} log @param {Column} column */
const reaches = (log, column) => log.some(({ at, to }) => at <= column.to && to >= column.at);

/**
 * @param {Context} pen
 * @param {Scene} scene
 * @param {Rows} rows
 */
export function drawRows(pen, scene, rows) {
  const { figure, layout } = scene;
  const { small, em } = layout;
  const tiles = figure.tiles.slice(0, layout.count).filter(({ node }) => node !== rows.apart);
  const logs = tiles.map((tile) => partOfKind(tile, "log")?.cells ?? []);
  const hubs = logs.filter((_, row) => tiles[row].tier > 0).map((log) => log.filter(isThere));
  const marks = figure.parts.filter(({ kind }) => kind === "mark");
  const last = Math.max(0, ...logs.flat().map(({ to }) => to));
  const digits = textWidth(pen, String(last), font(small));
  const hasResults = tiles.some((tile) => partOfKind(tile, "table")) && rows.w >= 32 * em;
  const result = hasResults ? Math.min(17 * em, rows.w * 0.26) : 0;
  const columns = logColumns(
    logs,
    marks.map(({ size }) => size),
    {
      x: rows.x + rows.head + INSET,
      w: rows.w - rows.head - 2 * INSET - result,
      least: layout.narrow ? Math.max(1.35 * small, digits + 2) : Math.max(2.1 * small, digits + 10),
      folded: Math.max(3.6 * small, 2 * digits + small + 6),
      most: (hasResults ? 8.5 : 12) * em,
    },
  );
  if (rows.apart >= 0) drawCard(pen, figure.tiles[rows.apart], layout.nodes[rows.apart], scene, () => parts);
  for (const tile of tiles) drawOutline(pen, tile, rectOf(layout, tile.node), scene);
  drawBands(pen, scene, rows, columns);
  tiles.forEach((tile, row) => {
    const whole = rectOf(layout, tile.node);
    const said = partOfKind(tile, "table")?.cells[0];
    const under = said && !hasResults && whole.h >= (RESULT_UNDER + 5) * em ? RESULT_UNDER * em : 0;
    const box = { ...whole, h: whole.h - under };
    // A result that has no room of its own takes that of the status.
    const head = said && !hasResults && !under ? { ...tile, status: `${said.note} ${said.text}`.trim() } : tile;
    drawHead(pen, head, { ...box, w: rows.head }, scene, layout.narrow ? undefined : partOfKind(tile, "tally"));
    if (said && hasResults) drawResult(pen, said, { ...box, x: box.x + box.w - result, w: result }, scene);
    if (said && under) drawResult(pen, said, { ...box, y: box.y + box.h, h: under }, scene, true);
    const arcs = figure.parts.find(({ kind, size }) => kind === "arcs" && size === tile.node);
    const inset = box.h > 6 * em ? 12 : box.h > 3 * em ? INSET + 1 : 3;
    const above = arcs && box.h > 3.4 * em ? box.h * 0.3 : 0;
    for (const column of columns) {
      const side = column.w < 2.5 * small ? 1 : column.w < 6 * small ? 3 : 6;
      const room = {
        x: column.x + side,
        y: box.y + inset + above,
        w: column.w - 2 * side,
        h: box.h - 2 * inset - above,
      };
      drawColumn(pen, logs[row], column, room, scene);
      // An empty outline shows what a hub has and this node lacks.
      const isLacking = !reaches(logs[row], column) && hubs.some((log) => reaches(log, column));
      if (isLacking) drawCell(pen, { colour: 0, state: "missing" }, room, scene.colours);
    }
    if (arcs && above) drawArcs(pen, arcs, columns, { ...box, w: box.w - result, h: inset + above }, scene);
  });
  drawHeadings(pen, scene, rows, columns);
  drawMarks(pen, scene, rows, columns);
  pointAtEntries(pen, scene, columns);
}

/**
 * Groups as tinted bands: without columns those of whole rows, which lie behind the rows, and with columns those of
 * an index.
 * @param {Context} pen
 * @param {Scene} scene
 * @param {Rows} rows
 * @param {Column[]} [columns]
 */
export function drawBands(pen, { figure, layout, colours }, rows, columns) {
  const order = [...Array(layout.count).keys()].filter((node) => node !== rows.apart);
  const away = Math.min(columns || layout.narrow ? 4 : 8, rows.gap / 2 - 0.5);
  for (const { cells, size } of figure.parts.filter(({ kind }) => kind === "group")) {
    if (size > 0 !== Boolean(columns)) continue;
    const { x, w } = columns?.find(({ at, to }) => at <= size && size <= to) ?? {
      x: rows.x - away,
      w: rows.w + 2 * away,
    };
    const isMember = order.map((node) => cells.some(({ at }) => at === node));
    // Neighbours share a band.
    for (let first = isMember.indexOf(true), end = first; first >= 0; first = end = isMember.indexOf(true, end + 1)) {
      while (isMember[end + 1]) end++;
      const [top, bottom] = [rectOf(layout, order[first]), rectOf(layout, order[end])];
      roundRect(pen, x, top.y - away, w, bottom.y + bottom.h - top.y + 2 * away, columns ? 8 : 10 + away);
      pen.globalAlpha = columns ? 0.14 : 0.24;
      paint(pen, colours.append);
      pen.globalAlpha = 1;
      paint(pen, null, colours.append, 2.5);
    }
  }
}

/** @param {Context} pen @param {Scene} scene @param {Rows} rows @param {Column[]} columns */
function drawHeadings(pen, { figure, layout: { small, em, narrow }, colours }, rows, columns) {
  const log = figure.tiles.map((tile) => partOfKind(tile, "log")).find(Boolean);
  if (!log?.name) return;
  const { name, size: lower } = log;
  const fits = (/** @type {Column} */ { at, to, w }) =>
    at === to && textWidth(pen, `${name} ${to}`, font(small)) + 8 <= w;
  const hasWords = columns.every(fits);
  const [y, style] = [
    rows.y - 0.55 * em - Math.min(narrow ? 4 : 8, rows.gap / 2),
    { size: small, colour: colours.soft },
  ];
  if (!hasWords) write(pen, name, rows.x + rows.head - 4, y, { ...style, align: "right" });
  for (const { at, to, x, w } of columns) {
    const numbers = at === to ? String(to - lower) : `${at - lower}–${to - lower}`;
    write(pen, hasWords ? `${name} ${numbers}` : numbers, x + w / 2, y, { ...style, align: "center", room: w - 2 });
  }
}

/** @param {Context} pen @param {Scene} scene @param {Rows} rows @param {Column[]} columns */
function drawMarks(pen, { figure, layout, colours }, rows, columns) {
  const { small, em } = layout;
  const marks = figure.parts.filter(({ kind }) => kind === "mark").sort((a, b) => a.size - b.size);
  const [top, h] = [rows.y - 3.3 * em, 1.6 * em];
  let free = rows.x;
  for (const { name, size, state } of marks) {
    const before = columns.find(({ to }) => to >= size);
    const x = size === 0 || !before ? columns[0].x : before.x + before.w;
    const isSolid = state === "settled" || state === "bad";
    const colour = state === "settled" ? colours.ok : state === "bad" ? colours.bad : colours.soft;
    pen.beginPath();
    pen.moveTo(x, top + h);
    pen.lineTo(x, rows.y + rows.h + 3);
    paint(pen, null, colour, isSolid ? 3.5 : 2, isSolid ? [] : [5, 5]);
    const w = textWidth(pen, name, font(small, 700)) + 16;
    const left = Math.max(free, Math.min(x - w / 2, rows.x + rows.w - w));
    if (left > x || left + w > layout.width) continue;
    roundRect(pen, left, top, w, h, 6);
    paint(pen, isSolid ? colour : colours.bg, isSolid ? null : colour, 1.5, [4, 3]);
    write(pen, name, left + 8, top + h / 2, { size: small, weight: 700, colour: isSolid ? colours.bg : colour });
    free = left + w + 4;
  }
  // A mark's note explains the dashed entries, which lie on its right.
  const note = marks.find((mark) => mark.note !== "")?.note ?? "";
  const isDashed = figure.tiles.some((tile) => partOfKind(tile, "log")?.cells.some(({ state }) => state === "open"));
  if (isDashed && free + 6 + textWidth(pen, note, font(small)) <= layout.box.right)
    write(pen, note, free + 6, top + h / 2, { size: small, colour: colours.soft });
}
