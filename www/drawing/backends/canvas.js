// Paints a scene on a canvas.

import { ICON_PATHS } from "../../lib/dom.js";
import { overlaps } from "../geometry.js";
import { SHAPE, TEXT } from "../sizes.js";
import { FONT_FAMILY, TextMeasurer } from "../text.js";
import { paintedBounds } from "./damage.js";
import { arrowhead, hatchLines } from "./decorations.js";

/**
 * @import { Colours } from "../../lib/theme.js"
 * @import { Rect } from "../geometry.js"
 * @import { Colour, Group, IconShape, Shape, Style, TextShape } from "../scene.js"
 */

/** @type {(size: number, weight: number, family?: string) => string} */
const cssFont = (size, weight, family = FONT_FAMILY) => `${weight} ${size}px ${family}`;

/**
 * One text measurer per language, because the language decides which font draws punctuation that several scripts share.
 * @type {Record<string, TextMeasurer>}
 */
const measurers = {};

/**
 * Returns a text measurer that uses the browser's fonts.
 * @param {string} language
 */
export function canvasText(language) {
  if (measurers[language]) return measurers[language];
  const canvas = Object.assign(document.createElement("canvas"), { lang: language });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  return (measurers[language] = new TextMeasurer((text, size, weight) => {
    context.font = cssFont(size, weight);
    return context.measureText(text).width;
  }));
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {{groups: Group[]}} scene
 * @param {Colours} colours
 * @param {string} [family] the fonts that the scene was measured with, if not the page's
 */
export function paintScene(context, { groups }, colours, family) {
  for (let index = 0; index < groups.length;) {
    const { clip } = groups[index];
    context.save();
    if (clip) clipTo(context, [clip]);
    const painter = new Painter(context, colours, family);
    for (; index < groups.length && groups[index].clip === clip; index++) {
      for (const shape of groups[index].shapes) painter.paint(shape);
    }
    context.restore();
  }
}

/** Painted bounds of groups, most of which last for many frames. @type {WeakMap<Group, Rect>} */
const boundsByGroup = new WeakMap();

/**
 * Erases some areas and paints a scene into them.
 * @type {(context: CanvasRenderingContext2D, scene: {groups: Group[]}, colours: Colours, areas: Rect[]) => void}
 */
export function repaintAreas(context, { groups }, colours, areas) {
  const ratio = context.getTransform().a;
  // An edge inside a device pixel would leave a seam.
  const snapped = areas.map(({ x, y, w, h }) => {
    const [left, top] = [x, y].map((value) => Math.floor(value * ratio) / ratio);
    const [right, bottom] = [x + w, y + h].map((value) => Math.ceil(value * ratio) / ratio);
    return { x: left, y: top, w: right - left, h: bottom - top };
  });
  const touched = groups.filter((group) => {
    let bounds = boundsByGroup.get(group);
    if (!bounds) boundsByGroup.set(group, (bounds = paintedBounds(group.shapes)));
    return snapped.some((area) => overlaps(bounds, area));
  });
  for (const { x, y, w, h } of snapped) context.clearRect(x, y, w, h);
  context.save();
  clipTo(context, snapped);
  paintScene(context, { groups: touched }, colours);
  context.restore();
}

/** @param {CanvasRenderingContext2D} context @param {Rect[]} rects */
function clipTo(context, rects) {
  context.beginPath();
  for (const { x, y, w, h } of rects) context.rect(x, y, w, h);
  context.clip();
}

/** Remembers the state of the context, because setting a font or a colour costs more than most shapes do. */
class Painter {
  /** @type {Style & {size?: number, weight?: number}} */
  #state = { opacity: 1 };

  /** @param {CanvasRenderingContext2D} context @param {Colours} colours @param {string} [family] */
  constructor(context, colours, family) {
    this.family = family;
    this.context = context;
    this.colours = colours;
    context.lineCap = context.lineJoin = "round";
    context.textAlign = "left";
  }

  /** @param {Shape} shape */
  paint(shape) {
    if (shape.type === "text") return this.#text(shape);
    if (shape.type === "icon") return this.#icon(shape);
    const { context } = this;
    const { fill, stroke, opacity = 1, fillOpacity = 1 } = shape;
    context.beginPath();
    if (shape.type === "path") this.#trace(shape.points);
    else if (shape.hatched) hatchLines(shape).forEach((line) => this.#trace(line));
    else if (shape.radius) context.roundRect(shape.x, shape.y, shape.w, shape.h, shape.radius);
    else context.rect(shape.x, shape.y, shape.w, shape.h);
    if (shape.closed) context.closePath();
    if (fill) {
      this.#setFill(fill, opacity * fillOpacity);
      context.fill();
    }
    if (!stroke) return;
    this.#setStroke(shape);
    context.stroke();
    if (shape.type === "path" && shape.arrow) {
      context.beginPath();
      this.#trace(arrowhead(shape));
      this.#setFill(stroke, opacity);
      context.fill();
    }
  }

  /** @param {TextShape} shape */
  #text({ text, x, y, w, h, size, weight, fill = "ink", opacity = 1 }) {
    const state = this.#state;
    if (state.size !== size || state.weight !== weight) {
      this.context.font = cssFont((state.size = size), (state.weight = weight), this.family);
    }
    this.#setFill(fill, opacity);
    this.context.fillText(text, x, y + TEXT.baselineEm * h, w + 0.01);
  }

  /** @param {IconShape} shape */
  #icon(shape) {
    const scale = shape.w / SHAPE.iconViewBox;
    const path = new Path2D();
    path.addPath(new Path2D(ICON_PATHS[shape.name]), { a: scale, d: scale, e: shape.x, f: shape.y });
    this.#setStroke(shape);
    this.context.stroke(path);
  }

  /** @param {import("../geometry.js").Point[]} points */
  #trace(points) {
    this.context.moveTo(points[0].x, points[0].y);
    for (let index = 1; index < points.length; index++) this.context.lineTo(points[index].x, points[index].y);
  }

  /** @param {Colour} fill @param {number} opacity */
  #setFill(fill, opacity) {
    const state = this.#state;
    if (state.fill !== fill) this.context.fillStyle = this.colours[(state.fill = fill)];
    if (state.opacity !== opacity) this.context.globalAlpha = state.opacity = opacity;
  }

  /** @param {Style} style */
  #setStroke({ stroke = "ink", lineWidth = 1, dash, opacity = 1 }) {
    const state = this.#state;
    if (state.stroke !== stroke) this.context.strokeStyle = this.colours[(state.stroke = stroke)];
    if (state.lineWidth !== lineWidth) this.context.lineWidth = state.lineWidth = lineWidth;
    if (state.dash !== dash) this.context.setLineDash((state.dash = dash) ?? []);
    if (state.opacity !== opacity) this.context.globalAlpha = state.opacity = opacity;
  }
}
