// Writes a scene as SVG that stands alone and fetches nothing.

import { ICON_PATHS } from "../../lib/dom.js";
import { COLOUR_NAMES } from "../../lib/theme.js";
import { SHAPE, TEXT } from "../sizes.js";
import { FONT_FAMILY } from "../text.js";
import { arrowhead, hatchLines } from "./decorations.js";

/**
 * @import { Colours } from "../../lib/theme.js"
 * @import { Group, Scene, Shape, TextShape } from "../scene.js"
 * @typedef {{tag: string, attributes: Record<string, string | number | undefined>, text?: string}} SvgElement
 */

/** Characters that XML forbids, including lone surrogates. */
const FORBIDDEN = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;
/** @type {Record<string, string>} */
const ENTITIES = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;", "'": "&#39;" };

/** Colours for SVG inside a page, whose style sheet resolves them in each theme. */
export const CSS_COLOURS = /** @type {Colours} */ (
  Object.fromEntries(COLOUR_NAMES.map((name) => [name, `var(--${name})`]))
);

/** @param {string} text the content of an element or attribute */
export const escapeText = (text) =>
  text.replace(FORBIDDEN, "\ufffd").replace(/[&<>"']/g, (character) => ENTITIES[character]);

const round = (/** @type {number} */ value, scale = 10) => Math.round(value * scale) / scale;
const opacityOf = (/** @type {number} */ value) => (value < 1 ? round(value, 100) : undefined);

/** @param {import("../geometry.js").Point[]} points */
const pathData = (points) => `M${points.map(({ x, y }) => `${round(x)} ${round(y)}`).join("L")}`;

/** @param {import("../scene.js").Style} style @param {Colours} colours */
function paintOf({ fill, stroke, lineWidth = 1, dash, opacity = 1, fillOpacity = 1 }, colours) {
  return {
    fill: fill ? colours[fill] : "none",
    "fill-opacity": fill && opacityOf(opacity * fillOpacity),
    stroke: stroke && colours[stroke],
    "stroke-width": stroke && round(lineWidth, 100),
    "stroke-opacity": stroke && opacityOf(opacity),
    "stroke-dasharray": stroke && (dash?.join(" ") || undefined),
  };
}

/** `textLength` keeps a text inside its box whichever font the reader has. @param {TextShape} shape */
function textAttributes({ x, y, w, size, weight, align }) {
  return {
    x: round(x + { left: 0, center: w / 2, right: w }[align]),
    y: round(y + TEXT.baselineEm * size),
    "font-size": size,
    "font-weight": weight === 400 ? undefined : String(weight),
    "text-anchor": { left: undefined, center: "middle", right: "end" }[align],
    textLength: round(w),
    lengthAdjust: "spacingAndGlyphs",
  };
}

/** @param {Shape} shape @param {Colours} colours @returns {SvgElement[]} */
export function svgElements(shape, colours) {
  const paint = paintOf(shape, colours);
  /** @type {(d: string, attributes: SvgElement["attributes"]) => SvgElement} */
  const path = (d, attributes) => ({ tag: "path", attributes: { d, ...attributes } });
  if (shape.type === "text")
    return [{ tag: "text", text: shape.text, attributes: { ...textAttributes(shape), ...paint } }];
  if (shape.type === "path") {
    const line = path(pathData(shape.points) + (shape.closed ? "Z" : ""), paint);
    if (!shape.arrow) return [line];
    return [line, path(pathData(arrowhead(shape)), paintOf({ fill: shape.stroke, opacity: shape.opacity }, colours))];
  }
  const [x, y, width, height] = [shape.x, shape.y, shape.w, shape.h].map((value) => round(value));
  if (shape.type === "icon") {
    const scale = shape.w / SHAPE.iconViewBox;
    const scaled = paintOf({ ...shape, lineWidth: (shape.lineWidth ?? 1) / scale }, colours);
    return [path(ICON_PATHS[shape.name], { transform: `translate(${x} ${y}) scale(${round(scale, 100)})`, ...scaled })];
  }
  if (shape.hatched) return [path(hatchLines(shape).map(pathData).join(""), paint)];
  return [{ tag: "rect", attributes: { x, y, width, height, rx: round(shape.radius ?? 0) || undefined, ...paint } }];
}

/** @param {SvgElement} element */
function markupOf({ tag, attributes, text }) {
  const list = Object.entries(attributes)
    .map(([name, value]) => (value === undefined ? "" : ` ${name}="${escapeText(String(value))}"`))
    .join("");
  return text === undefined ? `<${tag}${list}/>` : `<${tag}${list}>${escapeText(text)}</${tag}>`;
}

/** @param {Shape[]} shapes @param {Colours} colours */
export const shapesMarkup = (shapes, colours) =>
  shapes.flatMap((shape) => svgElements(shape, colours).map(markupOf)).join("\n");

/** @param {string} markup @param {Group["clip"]} clip */
export function clipped(markup, clip) {
  if (!clip) return markup;
  const [x, y, w, h] = [clip.x, clip.y, clip.w, clip.h].map((value) => round(value));
  // A nested viewport clips without an id, which could collide with the ids of a host page.
  return `<svg x="${x}" y="${y}" width="${w}" height="${h}" viewBox="${x} ${y} ${w} ${h}">${markup}</svg>`;
}

/** @param {string} markup */
export const withRoundLines = (markup) => `<g stroke-linecap="round" stroke-linejoin="round">\n${markup}\n</g>`;

/** The content of an `svg` element. @param {{groups: Group[]}} scene @param {Colours} colours */
export const svgContent = ({ groups }, colours) =>
  withRoundLines(groups.map(({ shapes, clip }) => clipped(shapesMarkup(shapes, colours), clip)).join("\n"));

/** @typedef {{title: string, description: string, language: string, zoom?: number}} Metadata */

/** @type {(scene: Scene, colours: Colours, metadata: Metadata) => string} */
export const svgDocument = (scene, colours, metadata) => wrapInDocument(svgContent(scene, colours), scene, metadata);

/** @type {(content: string, size: {width: number, height: number}, metadata: Metadata) => string} */
export function wrapInDocument(content, { width, height }, { title, description, language, zoom = 1 }) {
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width * zoom}" height="${height * zoom}"` +
    ` font-family="${escapeText(FONT_FAMILY)}" role="img" aria-labelledby="title description" lang="${language}">\n` +
    `<title id="title">${escapeText(title)}</title>\n<desc id="description">${escapeText(description)}</desc>\n` +
    `${content}\n</svg>\n`
  );
}
