// The arrangement in rows: one for each node, with the logs aligned by index, as in the figures of the Raft paper.
// Messages go round the left ends of the rows.

import { CLIENT_BASE } from "../core/types.js";
import { drawHead, drawOutline } from "./draw-card.js";
import { drawCell } from "./draw-parts.js";
import { partOfKind } from "./figure.js";
import { bowed, endpointBox } from "./lanes.js";
import { logColumns } from "./log-columns.js";
import { font, paint, roundRect, textWidth, write } from "./pen.js";
import { rectOf } from "./place.js";
import { pointAtEntries } from "./point-at-entries.js";

/**
 * @typedef {import("./pen.js").Context} Context
 * @typedef {import("./place.js").Rect} Rect
 * @typedef {import("./figure.js").Cell} Cell
 * @typedef {import("./scene.js").Scene} Scene
 * @typedef {import("./log-columns.js").Column} Column
 */

/** Heights of a row, in em. */
const HIGH = { least: 1.9, most: 5.4 };
const GAP = 7;
const INSET = 5;

/**
 * @param {import("./layout.js").Room} room
 * @returns {import("./layout.js").Arranged | null}
 */
function arrange({ figure, count, box, narrow, ems }) {
  const [wide, high] = [box.right - box.left, box.bottom - box.top];
  // The margin on the right, or else below, is for the names of groups and for callouts.
  const margin = wide >= 1000 ? 190 : 0;
  const roomFor = (/** @type {number} */ em) => high - 3.3 * em - (margin || high < 400 ? 0 : 50);
  const em = ems.find((one) => roomFor(one) / count - GAP >= 3.5 * one) ?? Math.min(...ems);
  const apart = Math.min(HIGH.most * em + GAP, (roomFor(em) + GAP) / count);
  if (apart - GAP < HIGH.least * em) return null;
  const gutter = narrow ? 84 : Math.max(120, Math.min(230, wide * 0.2));
  const [left, right] = [box.left + gutter, box.right - margin];
  const top = box.top + 3.3 * em + (roomFor(em) + GAP - apart * count) / 2;
  const h = Math.round(apart - GAP);
  const nodes = Array.from({ length: count }, (_, node) => ({
    x: (left + right) / 2,
    y: Math.round(top + node * apart + h / 2),
    w: right - left,
    h,
  }));
  const all = { x: left, y: top - 3.3 * em, w: right - left, h: count * apart - GAP + 3.3 * em };
  const wall = { x: all.x + all.w / 2, y: all.y + all.h / 2, halfW: all.w / 2, halfH: all.h / 2 };
  const head = narrow ? (h >= 4.6 * em ? 6.6 : 7.4) * em : (wide < 800 ? 9 : 11) * em;
  // A node without a log stands apart: it is a head alone.
  for (const tile of figure.tiles.slice(0, count))
    if (!partOfKind(tile, "log")) Object.assign(nodes[tile.node], { x: left + head / 2, w: head });

  /** @type {NonNullable<import("./layout.js").Arranged["route"]>} */
  const route = (layout, from, to) => {
    const [a, b] = [from, to].map((end, place) => {
      const client = end >= CLIENT_BASE ? endpointBox(layout, end) : null;
      // What leaves a row and what arrives are kept apart.
      return { box: client ?? wall, x: client?.x ?? left, y: client?.y ?? nodes[end].y + (place ? -0.16 : 0.16) * h };
    });
    const lane = { ...bowed({ ...wall, ...a }, { ...wall, ...b }, 10), ends: [a.box, b.box] };
    if (from >= CLIENT_BASE || to >= CLIENT_BASE) return narrow ? { ...lane, qx: -50, qy: Math.max(a.y, b.y) } : lane;
    const reach = Math.abs(from - to) / Math.max(1, count - 1);
    const depth = narrow ? 46 + 8 * reach : gutter * (0.4 + 0.38 * reach + (from < to ? 0.08 : 0));
    return { ...lane, qx: left - 2 * depth, qy: (a.y + b.y) / 2 };
  };
  return { nodes, em, lines: 0, reserved: [all], route, drawNodes: (pen, scene) => drawRows(pen, scene, head, all) };
}

/**
 * @param {Context} pen
 * @param {Scene} scene
 * @param {number} head the width of a row's head
 * @param {Rect} all the rows with the lines above them
 */
function drawRows(pen, scene, head, all) {
  const { figure, layout, colours } = scene;
  const { small, em } = layout;
  const tiles = figure.tiles.slice(0, layout.count);
  const logs = tiles.map((tile) => partOfKind(tile, "log")?.cells ?? []);
  const marks = figure.parts.filter(({ kind }) => kind === "mark");
  const last = Math.max(0, ...logs.flat().map(({ to }) => to));
  const digits = textWidth(pen, String(last), font(small));
  const columns = logColumns(
    logs,
    marks.map(({ size }) => size),
    {
      x: all.x + head + INSET,
      w: all.w - head - 2 * INSET,
      least: layout.narrow ? Math.max(1.35 * small, digits + 2) : Math.max(2.1 * small, digits + 10),
      folded: Math.max(3.6 * small, 2 * digits + small + 6),
      most: 12 * em,
    },
  );
  tiles.forEach((tile, node) => {
    const box = rectOf(layout, node);
    drawOutline(pen, tile, box, scene);
    drawHead(pen, tile, { ...box, w: head }, scene, layout.narrow ? undefined : partOfKind(tile, "tally"));
    const inset = box.h > 3 * em ? INSET + 1 : 3;
    for (const column of columns) {
      const side = column.w < 2.5 * small ? 1 : 3;
      const room = { x: column.x + side, y: box.y + inset, w: column.w - 2 * side, h: box.h - 2 * inset };
      drawColumn(pen, logs[node], column, room, scene);
    }
  });

  const word = partOfKind(tiles[tiles.length - 1], "log")?.name ?? "";
  const wide = (/** @type {string} */ text, weight = 400) => textWidth(pen, text, font(small, weight));
  const hasWords = columns.every(({ at, to, w }) => at === to && wide(`${word} ${to}`) + 8 <= w);
  const [y, style] = [all.y + 2.5 * em, { size: small, colour: colours.soft }];
  if (!hasWords) write(pen, word, all.x + head - 4, y, { ...style, align: "right" });
  for (const { at, to, x, w } of columns) {
    const text = hasWords ? `${word} ${to}` : at === to ? String(to) : `${at}–${to}`;
    write(pen, text, x + w / 2, y, { ...style, align: "center", room: w - 2 });
  }

  for (const { cells, size } of figure.parts.filter(({ kind }) => kind === "group")) {
    const column = columns.find(({ at, to }) => at <= size && size <= to);
    const members = cells.map(({ at }) => at);
    // Neighbours share an outline.
    for (const first of members.filter((node) => !members.includes(node - 1))) {
      let end = first;
      while (members.includes(end + 1)) end++;
      const [top, bottom] = [rectOf(layout, first), rectOf(layout, end)];
      const { x, w } = column ?? { x: top.x - 3, w: top.w + 6 };
      roundRect(pen, x, top.y - 3, w, bottom.y + bottom.h - top.y + 6, 8);
      paint(pen, null, colours.append, 2.5);
    }
  }

  let free = all.x;
  for (const { name, size, state } of [...marks].sort((a, b) => a.size - b.size)) {
    const before = columns.find(({ to }) => to >= size);
    const x = size === 0 || !before ? columns[0].x : before.x + before.w;
    const colour = state === "settled" ? colours.ok : state === "bad" ? colours.bad : colours.soft;
    pen.beginPath();
    pen.moveTo(x, all.y + 1.5 * em);
    pen.lineTo(x, all.y + all.h + 3);
    paint(pen, null, colour, 3, state === "settled" || state === "bad" ? [] : [5, 5]);
    const w = wide(name, 700) + 16;
    const left = Math.max(free, Math.min(x - w / 2, layout.width - w - 4));
    if (left > x || left + w > layout.width) continue;
    roundRect(pen, left, all.y, w, 1.6 * em, 6);
    paint(pen, colour);
    write(pen, name, left + 8, all.y + 0.8 * em, { size: small, weight: 700, colour: colours.bg });
    free = left + w + 4;
  }
  pointAtEntries(pen, scene, columns);
}

/**
 * What a log has in a column: an entry, perhaps beside the one that it has replaced, or a stretch of entries.
 * @param {Context} pen
 * @param {Cell[]} log
 * @param {Column} column
 * @param {Rect} room
 * @param {Scene} scene
 */
function drawColumn(pen, log, column, room, { layout: { small, em }, colours, look: { words } }) {
  const here = log.filter(({ at, to }) => at <= column.to && to >= column.at);
  const kept = here.filter(({ state }) => state !== "gone");
  const isSingle = column.at === column.to;
  const [gone, present] = [here.find(({ state }) => state === "gone"), kept.at(-1)];
  const shown = isSingle && gone && (!present || room.w >= 7 * small) ? [gone, present ?? []].flat() : kept.slice(-1);
  shown.forEach((cell, place) => {
    const w = (room.w - (shown.length - 1) * 4) / shown.length;
    const box = { ...room, x: room.x + place * (w + 4), w };
    const isMixed = kept.some(({ colour, state }) => colour !== cell.colour || state !== cell.state) && !isSingle;
    const isSettled = kept.every(({ state }) => state === "settled");
    // A log may end within a stretch of several periods.
    const ends = !isSingle && cell.to < column.to ? `≤ ${cell.to}` : "…";
    const colour = drawCell(pen, isMixed ? { colour: 0, state: isSettled ? "settled" : "open" } : cell, box, colours);
    const fits = (/** @type {string} */ text, weight = 400) =>
      text !== "" && textWidth(pen, text, font(small, weight)) * (text.length > 2 ? 1 : 0.9) <= w - 4;
    const periods = cell.colour > 0 && words.period ? [`${words.period} ${cell.colour}`, String(cell.colour)] : [];
    const note = isMixed || ends !== "…" ? ends : [cell.note, ...periods].find((text) => fits(text));
    const text =
      !isMixed && (isSingle || (kept.length === 1 && cell.to > cell.at)) && fits(cell.text, 700) && cell.text;
    const hasBoth = text && note && box.h >= 2.5 * small;
    const [x, y] = [box.x + w / 2, box.y + box.h / 2];
    const style = { colour, room: w - 4, align: /** @type {const} */ ("center") };
    const size = text && textWidth(pen, text, font(em, 700)) <= w - 8 ? Math.max(em, small) : small;
    if (text) write(pen, text, x, y - (hasBoth ? 0.6 * small : 0), { ...style, size, weight: 700 });
    if (note && (hasBoth || !text))
      write(pen, note, x, y + (hasBoth ? 0.7 * small : 0), { ...style, size: small, weight: text ? 400 : 600 });
  });
}

export default { arrange };
