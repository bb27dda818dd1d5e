// Emblems of figures in rows: counters as bars, sets in trays, and logs.

import { boundsOf, centreOf, clamp, inflate, sum } from "../../www/drawing/geometry.js";
import { partOf, partsOf, withoutTop } from "../../www/drawing/layouts/context.js";
import { periodColour } from "../../www/drawing/scene.js";
import {
  BESIDE_BADGE,
  BOUNDS,
  OUTLINE,
  addArch,
  addEntry,
  addNode,
  addSign,
  addTrackBadge,
  arch,
  grid,
} from "./symbols.mjs";

/** @import { Variant } from "../emblem.mjs" */

const HEAD = { w: 23, gap: 4 };
const CELL = { gap: 4.5, maxHeight: 19, maxWidth: 36 };
const COLUMNS_MAX = 5;

/** @param {import("../../crates/web/types/picture.js").Tile} tile */
export const entriesOf = (tile) => partOf(tile, "log")?.entries ?? [];

/** Each node's counts as bars, below their sum. @type {Variant} */
export function counters({ scene, figure: { tiles } }) {
  const counts = tiles.map((tile) => entriesOf(tile).map(({ number }) => number ?? NaN));
  const max = Math.max(...counts.flat());
  if (!(max > 0)) return false;
  grid(inflate(BOUNDS, 2, 1), 1, tiles.length, 6)[0].forEach((card, node) => {
    scene.rect(card, { ...OUTLINE, radius: 5 });
    addSign(scene, String(sum(counts[node])), { x: centreOf(card).x, y: card.y + 12 }, 17);
    grid(withoutTop(inflate(card, -4), 20), 1, counts[node].length, 1.5)[0].forEach((box, index) => {
      const bar = withoutTop(box, (box.h - 2) * (1 - counts[node][index] / max));
      scene.rect(bar, { fill: periodColour(entriesOf(tiles[node])[index].colour), stroke: "ink", radius: 1.5 });
    });
  });
  return true;
}

/**
 * Draws each node's set as a tray of entries. This applies to entries with neither an index nor a predecessor, which
 * have no order.
 * @type {Variant}
 */
export function sets({ scene, figure }) {
  if (partOf(figure, "arcs") || figure.tiles.some((tile) => partOf(tile, "log")?.name)) return false;
  const [trays] = grid(withoutTop(inflate(BOUNDS, 2, 0), 24), 1, figure.tiles.length, 8);
  trays.forEach((tray, node) => {
    const { x, y, w, h } = tray;
    const rim = [0, 6, w - 6, w].map((dx, corner) => ({ x: x + dx, y: corner % 3 ? y + h : y }));
    scene.path(rim, { stroke: "ink", lineWidth: 3 });
    const members = entriesOf(figure.tiles[node]).slice(-3);
    const [boxes] = grid(inflate(tray, -7, 0), 1, members.length, 2, 21);
    members.forEach((member, index) => addEntry(scene, member, boxes[index], Infinity));
  });
  const sent = figure.traces.find(({ from, to }) => trays[from] && trays[to] && from !== to);
  if (sent) addArch(scene, trays[sent.from], trays[sent.to], 18, "append");
  return true;
}

/** The last entries of each log, with the figure's group, arcs and mark. @type {Variant} */
export function logs(emblem) {
  const { scene, figure } = emblem;
  const tiles = figure.tiles.filter((tile) => partOf(tile, "log"));
  const last = Math.max(1, ...tiles.flatMap(entriesOf).map((entry) => entry.last));
  const track = last < 3 && partOf(figure, "track");
  if (track) addTrackBadge(scene, track);
  const area = { ...(track ? BESIDE_BADGE : BOUNDS), y: BOUNDS.y + (partOf(figure, "arcs") ? 4 : 0) };
  const body = { ...area, x: area.x + HEAD.w + HEAD.gap, w: area.w - HEAD.w - HEAD.gap };
  const columns = clamp(last, Math.ceil(body.w / CELL.maxWidth), COLUMNS_MAX);
  const first = Math.max(1, last - columns + 1);
  const heads = grid({ ...area, w: HEAD.w }, tiles.length, 1, CELL.gap, CELL.maxHeight).flat();
  const rows = grid(body, tiles.length, columns, CELL.gap, CELL.maxHeight);
  const rowOf = (/** @type {number} */ node) => tiles.findIndex((tile) => tile.node === node);

  const members = (partOf(figure, "group")?.nodes ?? []).map(rowOf).filter((row) => row >= 0);
  if (members.length > 1) {
    const outline = inflate(boundsOf(members.flatMap((row) => [heads[row], ...rows[row]])), 3);
    scene.rect(outline, { ...OUTLINE, radius: 6, stroke: "append", fill: "append", fillOpacity: 0.3 });
  }
  for (const { node, links } of partsOf(figure, "arcs")) {
    for (const { from, to } of links.filter((link) => Math.min(link.from, link.to) >= first)) {
      const row = rows[rowOf(node)];
      scene.path(arch(row[from - first], row[to - first], Math.abs(to - from) > 1 ? 9 : 6), OUTLINE);
    }
  }
  tiles.forEach((tile, row) => {
    addNode(emblem, tile, heads[row]);
    const entryAt = (index) => entriesOf(tile).findLast((entry) => entry.first <= index && index <= entry.last);
    rows[row].forEach((box, column) => addEntry(scene, entryAt(first + column), box));
  });
  for (const { index } of partsOf(figure, "mark").slice(0, 1)) {
    const x = body.x + ((index - first + 1) * body.w) / columns;
    scene.rect(inflate({ ...area, x, w: 0 }, 1.75), { fill: "ok", radius: 2 });
  }
  return true;
}
