// The symbols that emblems share. A unit is a pixel of a gallery tile on a laptop.

import { centreOf, curve, inflate, polar, range, rectAround } from "../../www/drawing/geometry.js";
import { trimToBoxes } from "../../www/drawing/layouts/routes.js";
import { addCrown } from "../../www/drawing/parts/symbols.js";
import { periodColour } from "../../www/drawing/scene.js";
import { estimatedText } from "../../www/drawing/font-metrics.js";
import { EMBLEM } from "../../www/features/scenarios/thumbnails.js";
import "../../www/ui/more-icons.js";

/**
 * @import { Entry, Tile, Track } from "../../crates/web/types/picture.js"
 * @import { Point, Rect } from "../../www/drawing/geometry.js"
 * @import { Colour, SceneBuilder } from "../../www/drawing/scene.js"
 */

export const BOUNDS = inflate({ x: 0, y: 0, w: EMBLEM.width, h: EMBLEM.height }, -6, -4);
/** A badge is one enlarged part of the figure. Badges distinguish protocols whose nodes are arranged alike. */
export const BADGE = { ...BOUNDS, x: BOUNDS.x + BOUNDS.w - 42, w: 42 };
export const BESIDE_BADGE = { ...BOUNDS, w: BOUNDS.w - BADGE.w - 6 };
export const NODE = { w: 20, h: 15 };
export const OUTLINE = { stroke: "ink", lineWidth: 1.5, radius: 3.5 };
export const FAINT = { stroke: "soft", lineWidth: 1.1 };
export const ARROW = { stroke: "ink", lineWidth: 1.6, arrow: true };
export const DASH = [3, 3.5];

/** Evenly spaced numbers; a single number is in the middle. @type {(from: number, to: number, count: number) => number[]} */
export const spread = (from, to, count) =>
  range(count).map((index) => from + (count > 1 ? index / (count - 1) : 0.5) * (to - from));

/** Equal cells, by row and column. @type {(area: Rect, rows: number, columns: number, gap: number, maxHeight?: number) => Rect[][]} */
export function grid(area, rows, columns, gap, maxHeight = Infinity) {
  const [w, h] = [area.w / columns, area.h / rows];
  const centre = (row, column) => ({ x: area.x + (column + 0.5) * w, y: area.y + (row + 0.5) * h });
  return range(rows).map((row) =>
    range(columns).map((column) => rectAround(centre(row, column), w - gap, Math.min(maxHeight, h - gap))),
  );
}

const SIGN_FONT = { size: 12, weight: 700 };

/**
 * A cell's text if it is no wider than two digits, and otherwise an empty string. Whole words would be too small to
 * read.
 * @param {{text: string}} cell
 */
export const signOf = ({ text }) =>
  estimatedText.width(text, SIGN_FONT) <= estimatedText.width("00", SIGN_FONT) ? text : "";

/** @type {(scene: SceneBuilder, sign: string, centre: Point, size: number) => void} */
export const addSign = (scene, sign, centre, size) => scene.text(sign, centre, { ...SIGN_FONT, size, align: "center" });

/** @type {(scene: SceneBuilder, from: Rect, to: Rect, stroke?: Colour) => void} */
export const addArrow = (scene, from, to, stroke = "ink") =>
  scene.path(trimToBoxes([centreOf(from), centreOf(to)], from, to, 2), { ...ARROW, stroke });

/** @type {(scene: SceneBuilder, box: Rect, radius?: number) => void} */
function addCrossedBox(scene, box, radius = OUTLINE.radius) {
  scene.rect(box, { ...OUTLINE, radius, fill: "panel", stroke: "bad" });
  scene.icon("cross", centreOf(box), Math.min(box.w, box.h), { stroke: "bad", lineWidth: 2 });
}

/**
 * Draws a log entry in a box, or an empty slot if there is no entry.
 * @type {(scene: SceneBuilder, entry: Entry | undefined, box: Rect, radius?: number) => void}
 */
export function addEntry(scene, entry, box, radius = 2.5) {
  if (!entry || entry.state === "missing") return scene.rect(box, { ...FAINT, radius, fill: "panel", dash: DASH });
  if (["gone", "bad", "conflict"].includes(entry.state)) return addCrossedBox(scene, box, radius);
  const size = Math.min(box.w, box.h);
  scene.rect(box, {
    ...OUTLINE,
    radius,
    fill: periodColour(entry.colour || 1),
    lineWidth: size < 13 ? 1 : OUTLINE.lineWidth,
  });
  if (size >= NODE.h) addSign(scene, signOf(entry), centreOf(box), 0.75 * size);
}

/** The entries and rows of a tile. @param {Tile} tile */
export const cellsOf = ({ parts }) => parts.flatMap((part) => part.entries ?? part.rows ?? []);

/** The colour of the newest value that a node holds. @param {Tile} tile */
export const newestColour = (tile) =>
  cellsOf(tile).findLast(({ colour, state }) => colour > 0 && state !== "missing")?.colour ?? tile.colour;

/** @type {(emblem: import("../emblem.mjs").Emblem, tile: Tile, box: Rect, fill?: Colour, radius?: number) => void} */
export function addNode({ scene, frame }, tile, box, fill = "panel", radius = OUTLINE.radius) {
  if (frame.nodes[tile.node].status === "down") return addCrossedBox(scene, box, radius);
  if (tile.isByzantine) {
    scene.rect(inflate(box, 3, 1), { radius, fill: "bad" });
    return scene.icon("mask", centreOf(box), box.w + 3, { stroke: "panel" });
  }
  scene.rect(box, { ...OUTLINE, radius, fill: tile.isLeader ? "ink" : fill });
  if (tile.isLeader) addCrown(scene, centreOf(box), 0.75 * box.h);
}

/** The steps of a protocol, as a badge of chevrons. @param {SceneBuilder} scene @param {Track} track */
export function addTrackBadge(scene, { steps }) {
  const [boxes] = grid({ ...BADGE, w: BADGE.w - 5 }, 1, steps.length, 2.5, 24);
  boxes.forEach(({ x, y, w, h }, index) => {
    const back = [0, 7, 0].map((dx, corner) => ({ x: x + dx, y: y + (corner * h) / 2 }));
    const front = back.map((point) => polar(point, 0, w)).reverse();
    const style = { done: { fill: "ok" }, current: { fill: "ink" } }[steps[index].state] ?? FAINT;
    scene.path([...back, ...front], { ...style, closed: true });
  });
}

/** An arrow from the top of one box to the top of another. @type {(scene: SceneBuilder, from: Rect, to: Rect, rise: number, stroke: Colour) => void} */
export function addArch(scene, from, to, rise, stroke) {
  scene.path(arch(inflate(from, 3), inflate(to, 3), rise), { ...ARROW, stroke, lineWidth: 2 });
}

/** @type {(from: Rect, to: Rect, rise: number) => Point[]} */
export function arch(from, to, rise) {
  const [start, end] = [from, to].map((box) => ({ x: centreOf(box).x, y: box.y }));
  return curve(start, { x: (start.x + end.x) / 2, y: start.y - 2 * rise }, end);
}
