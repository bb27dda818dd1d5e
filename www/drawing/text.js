// Measures, shortens and wraps text. The widths come from a canvas in a browser, and from font-metrics.js elsewhere.

import { TEXT } from "./sizes.js";

/**
 * @typedef {{size: number, weight?: number}} Font
 * @typedef {(text: string, size: number, weight: number) => number} Measure returns the width of a line
 */

export const FONT_FAMILY =
  'system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "Noto Sans CJK SC", "PingFang SC", "Microsoft YaHei", sans-serif';

const CACHED_WIDTHS_MAX = 4000;
const CJK = "\u2e80-\u9fff\uf900-\ufaff\uff00-\uffef";
/** A word or a Chinese character with its closing punctuation, or white space. Lines break between these tokens. */
const TOKEN = new RegExp(`(?:[${CJK}]|[^\\s${CJK}]+)[、。！），：；？”」]*|\\s+`, "gu");

/**
 * Rounds a font size to a multiple of half a pixel, and up to the minimum legible size. Few distinct sizes keep the
 * font caches small.
 * @param {number} size
 */
export const roundFontSize = (size) => Math.max(TEXT.minSize, Math.round(size * 2) / 2);

/** @type {(characters: string[], length: number) => string} */
const keepStart = (characters, length) => `${characters.slice(0, length).join("").trimEnd()}…`;

export class TextMeasurer {
  /** Widths by font and text. @type {Map<number, Map<string, number>>} */
  #cache = new Map();
  #measure;

  /** @param {Measure} measure */
  constructor(measure) {
    this.#measure = measure;
  }

  /** @param {string} text @param {Font} font */
  width(text, { size, weight = 400 }) {
    const key = roundFontSize(size) * 2000 + weight;
    let widths = this.#cache.get(key);
    if (!widths || widths.size > CACHED_WIDTHS_MAX) this.#cache.set(key, (widths = new Map()));
    let width = widths.get(text);
    if (width === undefined) widths.set(text, (width = this.#measure(text, roundFontSize(size), weight)));
    return width;
  }

  /** True if the text fits, condensed if necessary. @param {string} text @param {Font} font @param {number} maxWidth */
  fits(text, font, maxWidth) {
    return this.width(text, font) * TEXT.minScale <= maxWidth + 0.01;
  }

  /** @param {string[]} texts alternatives, longest first @param {Font} font @param {number} maxWidth */
  firstFitting(texts, font, maxWidth) {
    return texts.find((text) => this.fits(text, font, maxWidth));
  }

  /**
   * The text, or its longest part that fits with an ellipsis.
   * @param {string} text
   * @param {Font} font
   * @param {number} maxWidth
   * @param {(characters: string[], length: number) => string} [shorten] by default, the beginning is kept
   */
  truncate(text, font, maxWidth, shorten = keepStart) {
    if (this.fits(text, font, maxWidth)) return text;
    const characters = Array.from(text);
    let length = 1;
    while (length < characters.length && this.fits(shorten(characters, length + 1), font, maxWidth)) length++;
    return length < characters.length ? shorten(characters, length) : text;
  }

  /** Breaks a text into lines. A single word may exceed the width. @param {string} text @param {Font} font @param {number} maxWidth */
  wrap(text, font, maxWidth) {
    const lines = [];
    let line = "";
    for (const token of text.match(TOKEN) ?? []) {
      if (line !== "" && this.width((line + token).trimEnd(), font) > maxWidth) {
        lines.push(line.trimEnd());
        line = "";
      }
      line = (line + token).trimStart();
    }
    return line === "" ? lines : [...lines, line.trimEnd()];
  }
}
