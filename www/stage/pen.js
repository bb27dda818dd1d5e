// Helpers for every draw function: the fonts, icons as canvas paths, and a few strokes in common.

import { ICON_PATHS } from "../lib/dom.js";

/**
 * A canvas's context, or a pen with the same methods that writes what it is told to draw
 * (share/svg-pen.js); such a one takes an icon's path as it is written.
 * @typedef {CanvasRenderingContext2D & {strokePath?: (path: string) => void}} Context
 * @typedef {import("../lib/theme.js").Colours} Colours
 */

const FAMILY =
  'system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "Noto Sans CJK SC", "PingFang SC", "Microsoft YaHei", sans-serif';
/** The smallest letters that are drawn. */
const SMALLEST = 12;
/** The least share of its width that a condensed text keeps. */
export const CLOSEST = 0.87;
/** A text that begins with one of these and a blank belongs to the step of that number. */
export const STEP_SIGNS = "❶❷❸❹❺❻❼❽❾";
/** The room of a step's disc, in font sizes. */
export const SIGN_WIDTH = 1.6;
/** By so much a step's disc is wider than its character. */
const SIGN_MORE = 8;
/** Between the lines of a hatching. */
const HATCH = 11;

/** A long string that is built anew for each text costs more than writing the text. @type {Record<number, string>} */
const fonts = {};

/**
 * @param {number} px
 * @param {number} [weight]
 */
export function font(px, weight = 400) {
  const size = Math.max(SMALLEST, Math.round(px * 2) / 2);
  return (fonts[2000 * size + weight] ??= `${weight === 400 ? "" : `${weight} `}${size}px ${FAMILY}`);
}

/** By font and text. @type {Map<string, Map<string, number>>} */
const widths = new Map();

/**
 * The width of a text, remembered: the same few words are drawn thousands of times.
 * @param {Context} context
 * @param {string} text
 * @param {string} font
 */
export function textWidth(context, text, font) {
  let known = widths.get(font);
  if (!known || known.size > 2000) widths.set(font, (known = new Map()));
  let width = known.get(text);
  if (width === undefined) {
    context.font = font;
    known.set(text, (width = context.measureText(text).width + (STEP_SIGNS.includes(text[0]) ? SIGN_MORE : 0)));
  }
  return width;
}

/**
 * The longest beginning of a text that fits, with an ellipsis where something is left out; the
 * whole text stands in the inspector and in the accessible name.
 * @param {Context} context
 * @param {string} text
 * @param {string} font
 * @param {number} room
 */
export function fitText(context, text, font, room) {
  if (textWidth(context, text, font) <= room) return text;
  let length = text.length;
  while (length > 1 && textWidth(context, `${text.slice(0, length)}…`, font) > room) length--;
  return `${text.slice(0, length).trimEnd()}…`;
}

/**
 * Writes a line of text around a height. Short of room it is condensed before anything of it is left out.
 * @param {Context} context
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {{size: number, colour: string, weight?: number, align?: CanvasTextAlign, room?: number, paper?: string}} style
 *   `paper` is the colour of a step's number on its disc
 * @returns {number} how wide it has become
 */
export function write(context, text, x, y, { size, colour, weight, align = "left", room = 1e4, paper }) {
  if (text === "") return 0;
  const style = font(size, weight);
  const step = STEP_SIGNS.indexOf(text[0]) + 1;
  if (step > 0) {
    // The signs of fonts are too small to be read.
    const [rest, sign] = [text.slice(2), SIGN_WIDTH * size];
    const wide = Math.min(room, sign + textWidth(context, rest, style));
    const left = x - (align === "center" ? wide / 2 + 1 : align === "right" ? wide : 0);
    circle(context, left + 0.6 * size, y, 0.64 * size);
    paint(context, paper ? colour : null, colour, 1);
    write(context, String(step), left + 0.6 * size, y, { size, colour: paper ?? colour, weight: 700, align: "center" });
    return (
      sign +
      write(context, rest, left + sign, y, { size, colour, weight, room: room - sign + (align === "right" ? 0 : 6) })
    );
  }
  const shown = fitText(context, text, style, room / CLOSEST + 0.01);
  const width = Math.min(room, textWidth(context, shown, style));
  context.font = style;
  context.fillStyle = colour;
  context.textAlign = align;
  context.textBaseline = "middle";
  context.fillText(shown, x, y + 0.5, room);
  return width;
}

/**
 * Fills the present path, strokes it, or both.
 * @param {Context} context
 * @param {string | null} fill
 * @param {string | null} [stroke]
 * @param {number} [width]
 * @param {number[]} [dash]
 */
export function paint(context, fill, stroke, width = 1, dash) {
  if (fill) {
    context.fillStyle = fill;
    context.fill();
  }
  if (!stroke) return;
  context.strokeStyle = stroke;
  context.lineWidth = width;
  if (dash?.length) context.setLineDash(dash);
  context.stroke();
  if (dash?.length) context.setLineDash([]);
}

/**
 * Hatches a rounded box: a crashed node, or the time of a fault.
 * @param {Context} pen
 * @param {{x: number, y: number, w: number, h: number}} box
 * @param {string} colour
 */
export function hatch(pen, { x, y, w, h }, colour) {
  const [left, top, right, bottom] = [x + 4, y + 4, x + w - 4, y + h - 4];
  pen.beginPath();
  for (let sum = left + top + HATCH; sum < right + bottom - HATCH; sum += HATCH) {
    const [ax, bx] = [Math.max(left, sum - bottom), Math.min(right, sum - top)];
    pen.moveTo(ax, sum - ax);
    pen.lineTo(bx, sum - bx);
  }
  paint(pen, null, colour, 2);
}

/** Begins a path with a circle. @param {Context} context @param {number} x @param {number} y @param {number} r */
export function circle(context, x, y, r) {
  context.beginPath();
  context.arc(x, y, r, 0, 2 * Math.PI);
}

/** @type {Map<string, Path2D>} */
const iconPaths = new Map();

/**
 * @param {Context} context
 * @param {string} name one of ICON_PATHS
 * @param {number} x its middle
 * @param {number} y
 * @param {number} size
 * @param {string} colour
 * @param {number} [weight] the stroke, in px on the screen
 */
export function drawIcon(context, name, x, y, size, colour, weight = 1.5) {
  const scale = size / 16;
  context.save();
  context.translate(x - size / 2, y - size / 2);
  context.scale(scale, scale);
  context.lineWidth = weight / scale;
  context.lineCap = context.lineJoin = "round";
  context.strokeStyle = colour;
  if (context.strokePath) context.strokePath(ICON_PATHS[name]);
  else context.stroke(iconPath(name));
  context.restore();
}

/** @param {string} name */
function iconPath(name) {
  let path = iconPaths.get(name);
  if (!path) {
    path = new Path2D(ICON_PATHS[name]);
    iconPaths.set(name, path);
  }
  return path;
}

/**
 * @param {Context} context
 * @param {number} x
 * @param {number} y
 * @param {number} w
 * @param {number} h
 * @param {number} r
 */
export function roundRect(context, x, y, w, h, r) {
  context.beginPath();
  context.roundRect(x, y, w, h, Math.max(0, Math.min(r, w / 2, h / 2)));
}

/**
 * Breaks a text into lines: between words, and between any two characters of writing without spaces.
 * @param {Context} pen
 * @param {string} text
 * @param {string} font
 * @param {number} room
 * @param {number} most lines; the last one says where something is left out
 */
export function wrap(pen, text, font, room, most) {
  // Closing punctuation never begins a line.
  const pieces =
    text.match(
      /(?:[\u2e80-\u9fff\uf900-\ufaff\uff00-\uffef]|[^\s\u2e80-\u9fff\uf900-\ufaff\uff00-\uffef]+)[\u3001\u3002\uff01\uff09\uff0c\uff1a\uff1b\uff1f\u201d\u300d]*|\s+/gu,
    ) ?? [];
  /** @type {string[]} */
  const lines = [];
  let line = "";
  for (const piece of pieces) {
    if (line !== "" && textWidth(pen, (line + piece).trimEnd(), font) > room) {
      lines.push(line.trimEnd());
      line = piece.trimStart();
    } else {
      line += line === "" ? piece.trimStart() : piece;
    }
  }
  if (line.trim() !== "") lines.push(line.trimEnd());
  if (lines.length > most) lines.splice(most - 1, Infinity, `${lines.slice(most - 1).join(" ")}`);
  return lines.map((one) => fitText(pen, one, font, room));
}
