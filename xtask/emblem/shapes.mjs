// The shapes that emblems are made of, as SVG text. A unit is a pixel of a tile on a laptop, and colours go by their
// names, so that an emblem follows the page's theme.

import { EMBLEM } from "../../www/features/scenarios/thumbnails.js";
import { ICON_PATHS } from "../../www/lib/dom.js";
import "../../www/ui/more-icons.js";
import { COLOUR_NAMES, colourOfPeriod } from "../../www/lib/theme.js";

/**
 * @typedef {[number, number]} Point
 * @typedef {{x: number, y: number, w: number, h: number}} Area by its upper left corner
 * @typedef {{fill?: string, stroke?: string, width?: number, opacity?: number, isDashed?: boolean}} Look
 * @typedef {string | false | undefined | Drawing[]} Drawing
 * @typedef {import("../../www/stage/figure.js").Cell} Cell
 */

/** What a drawing may fill. @type {Area} */
export const WHOLE = { x: 6, y: 4, w: EMBLEM.width - 12, h: EMBLEM.height - 8 };
/** The widths of outlines, and of lines that mean something. */
export const [THIN, THICK] = [1.5, 2];
const TIP = 6.5;
const NAMES = Object.fromEntries(COLOUR_NAMES.map((name) => [name, name]));

/** The name of a period's colour. @param {number} period */
export const tint = (period) => colourOfPeriod(NAMES, period);

const short = (/** @type {number} */ value) => Math.round(value * 10) / 10;

/** @param {string} tag @param {Record<string, unknown>} place @param {Look} look @param {string} [content] */
function element(tag, place, { fill, stroke, width, opacity, isDashed }, content) {
  const attributes = Object.entries({
    ...place,
    fill: fill && `var(--${fill})`,
    stroke: stroke && `var(--${stroke})`,
    "stroke-width": width,
    "stroke-dasharray": isDashed && "3 3.5",
    opacity,
  })
    .filter(([, value]) => value !== undefined && value !== false)
    .map(([name, value]) => ` ${name}="${typeof value === "number" && name !== "opacity" ? short(value) : value}"`);
  return `<${tag}${attributes.join("")}${content ? `>${content}</${tag}>` : "/>"}`;
}

/** A whole emblem. Its shapes inherit what most of them have, which keeps the file small. @param {Drawing[]} drawing */
export const written = (drawing) =>
  `<g fill="none" stroke-width="${THIN}" stroke-linejoin="round" stroke-linecap="round" text-anchor="middle" ` +
  `font-weight="700">${drawing.flat(Infinity).filter(Boolean).join("")}</g>`;

/** @param {Point} middle @param {number} w @param {number} h @param {Look} look @param {number} [rx] */
export const box = ([x, y], w, h, look, rx = 3.5) =>
  element("rect", { x: x - w / 2, y: y - h / 2, width: w, height: h, rx }, look);

/** @param {Point} middle @param {number} r @param {Look} look */
export const disc = ([cx, cy], r, look) => element("circle", { cx, cy, r }, look);

/** @param {(string | number | Point)[]} words the commands of a path and their numbers @param {Look} look */
export function path(words, look) {
  const d = words.flat().map((word) => (typeof word === "number" ? short(word) : word));
  return element("path", { d: d.join(" ") }, look);
}

/** @param {Point[]} points @param {Look} look */
export const line = (points, look) => path(["M", ...points], look);

/** @param {Point[]} points @param {Look} look */
export const polygon = (points, look) => path(["M", ...points, "Z"], look);

/** The point at a distance from one on the way to another. @type {(from: Point, to: Point, far: number) => Point} */
export function towards([x, y], [toX, toY], far) {
  const part = far / Math.hypot(toX - x, toY - y);
  return [x + part * (toX - x), y + part * (toY - y)];
}

/**
 * @param {Point} from
 * @param {Point} to
 * @param {string} ink
 * @param {{width?: number, via?: Point}} [how] `via` bends it
 */
export function arrow(from, to, ink, { width = THICK, via } = {}) {
  const [x, y] = towards(to, via ?? from, TIP + width - THICK);
  const [dx, dy] = [(to[1] - y) * 0.58, (x - to[0]) * 0.58];
  return [
    path(["M", from, ...(via ? ["Q", via] : []), x, y], { stroke: ink, width }),
    polygon([to, [x + dx, y + dy], [x - dx, y - dy]], { fill: ink }),
  ];
}

/** One of the page's icons. @param {string} name @param {Point} middle @param {number} size @param {Look} look */
export function icon(name, [x, y], size, { width = THICK, ...look }) {
  const transform = `translate(${short(x - size / 2)} ${short(y - size / 2)})scale(${(size / 16).toFixed(2)})`;
  return element("path", { d: ICON_PATHS[name], transform }, { ...look, width: (width * 16) / size });
}

/** @param {Point} middle @param {number} h @param {string} [ink] */
export const padlock = ([x, y], h, ink = "client") => [
  path(["M", x - h / 4, y, "v", -h / 5, "a", h / 4, h / 4, 0, 0, 1, h / 2, 0, "v", h / 5], {
    stroke: ink,
    width: h / 7.5,
  }),
  box([x, y + h / 5], 0.84 * h, 0.6 * h, { fill: ink }, h / 10),
];

/** @param {Point} middle @param {number} size */
export const mask = (middle, size) => [
  icon("mask", middle, size, { fill: "bad", stroke: "panel", width: 1 }),
  [-1, 1].map((side) => disc([middle[0] + side * 0.19 * size, middle[1]], size / 12, { fill: "panel" })),
];

/**
 * A number or a letter, if that is all a cell says: words would be too small, and in one language.
 * @param {Cell} cell
 */
export const signOf = ({ text }) => /^#?(\d\d?|[A-Za-z])$/.exec(text)?.[1];

/** @param {Point} middle @param {string | undefined} text @param {number} size @param {string} [fill] */
export const sign = ([x, y], text, size, fill = "ink") =>
  text && element("text", { x, y: y + 0.36 * size, "font-size": size }, { fill }, text);

/** The middles of equal shares of a length. @param {number} from @param {number} length @param {number} count */
export const shares = (from, length, count) =>
  Array.from({ length: count }, (_, place) => from + ((place + 0.5) * length) / count);

/** Evenly from one number to another; one alone is in the middle. @type {typeof shares} */
export const spread = (from, to, count) =>
  Array.from({ length: count }, (_, place) => from + (count > 1 ? place / (count - 1) : 0.5) * (to - from));

/** @param {Area} area @returns {Point} */
export const middleOf = ({ x, y, w, h }) => [x + w / 2, y + h / 2];

/**
 * An entry of a log or a table; without a cell, its empty place.
 * @param {Cell | undefined} cell
 * @param {Point} middle
 * @param {number} w
 * @param {number} h
 * @param {number} [rx]
 */
export function entry(cell, middle, w, h, rx = 2.5) {
  if (!cell || cell.state === "missing")
    return box(middle, w, h, { fill: "panel", stroke: "soft", width: 1.1, isDashed: true }, rx);
  const size = Math.min(w, h);
  if (["gone", "bad", "conflict"].includes(cell.state))
    return [box(middle, w, h, { fill: "panel", stroke: "bad" }, rx), icon("cross", middle, size, { stroke: "bad" })];
  return [
    box(middle, w, h, { fill: tint(cell.colour || 1), stroke: "ink", width: size < 13 ? 1.1 : undefined }, rx),
    size >= 15 && sign(middle, signOf(cell), 0.75 * size),
  ];
}

/**
 * A node: a mask, a cross, a crown, or a patch of colour.
 * @param {import("../emblem.mjs").Moment} moment
 * @param {import("../../www/stage/figure.js").Tile} tile
 * @param {Point} middle
 * @param {{w: number, h: number}} size
 * @param {number} [period]
 */
export function node({ figure, isDown, leads }, tile, middle, { w, h }, period = 0) {
  if (figure.byzantine.includes(tile.node)) return mask(middle, 1.45 * w);
  if (isDown(tile))
    return [box(middle, w, h, { fill: "panel", stroke: "bad" }), icon("cross", middle, h, { stroke: "bad" })];
  if (leads(tile))
    return [box(middle, w, h, { fill: "ink", stroke: "ink" }), icon("crown", middle, 0.9 * h, { fill: "panel" })];
  return box(middle, w, h, { fill: tint(period), stroke: "ink" });
}
