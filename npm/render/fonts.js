// The fonts of PNG and PDF. The library silently draws a box for a character that no font has.

import { TextMeasurer } from "../../www/drawing/text.js";
import { InputError } from "./errors.js";

/** The Chinese fonts come last: their Latin letters would be Type 3 fonts in a PDF, which publishers refuse. */
const FAMILIES = [
  ["Segoe UI", "Helvetica Neue", "Roboto", "Noto Sans", "Liberation Sans", "Arial", "DejaVu Sans"],
  ["Noto Sans CJK SC", "Noto Sans SC", "PingFang SC", "Hiragino Sans GB", "Microsoft YaHei"],
].flat();
const NONCHARACTER = "\u{10ffff}";
const INVISIBLE = /[\s\p{Cc}\p{M}\p{Default_Ignorable_Code_Point}]/u;
const PROBE_PX = 24;
const NAMED_CHARACTERS_MAX = 8;
const LATIN = "DejaVu Sans (on Debian and Ubuntu: fonts-dejavu-core)";
const CHINESE = "Noto Sans CJK SC (on Debian and Ubuntu: fonts-noto-cjk)";
/**
 * The font to recommend for a missing character: the first entry whose pattern matches it.
 * @type {[RegExp, string][]}
 */
const ADVICE = [
  [/\p{Script=Han}/u, CHINESE],
  [/\p{Emoji_Presentation}/u, "Noto Color Emoji (on Debian and Ubuntu: fonts-noto-color-emoji)"],
  [/[\p{Script=Latin}\p{S}]/u, LATIN],
  [/./u, "Noto Sans (on Debian and Ubuntu: fonts-noto-core)"],
];

/** @param {string} problem @param {string} font */
const missingFont = (problem, font) =>
  new InputError(`${problem}; install ${font}, or give a font with \`--font FILE\``);

export class Fonts {
  /** @type {CanvasRenderingContext2D} */
  #context;
  /** @type {Set<string>} */
  #checked = new Set();

  /** @param {typeof import("@napi-rs/canvas")} library @param {string[]} files */
  constructor({ GlobalFonts, createCanvas }, files) {
    const own = files.map((file, index) => {
      if (GlobalFonts.registerFromPath(file, `user-${index}`)) return `user-${index}`;
      throw new InputError(`--font ${file}: expected the file of a TrueType, OpenType or WOFF font`);
    });
    this.family = `${[...own, ...FAMILIES].map((name) => `"${name}"`).join(", ")}, sans-serif`;
    this.#context = createCanvas(2 * PROBE_PX, 2 * PROBE_PX).getContext("2d");
    this.measurer = new TextMeasurer((text, size, weight) => {
      this.#context.font = `${weight} ${size}px ${this.family}`;
      return this.#context.measureText(text).width;
    });
    // Without any font, all text has zero width and is left out of scenes, so `check` would not notice the problem.
    if (this.measurer.width("a", { size: PROBE_PX }) === 0)
      throw missingFont("no font is installed", `${LATIN}, and for Chinese ${CHINESE}`);
  }

  /** Refuses a scene with characters that cannot be drawn. @param {import("../../www/drawing/scene.js").Scene} scene */
  check({ groups }) {
    const texts = groups.flatMap(({ shapes }) => shapes.map((shape) => (shape.type === "text" ? shape.text : "")));
    const fresh = [...new Set(texts.join(""))].filter((one) => !this.#checked.has(one) && !INVISIBLE.test(one));
    const box = this.#pixelsOf(NONCHARACTER);
    const missing = fresh.filter((character) => this.#pixelsOf(character).equals(box));
    for (const [script, font] of ADVICE) {
      const named = missing.filter((character) => script.test(character)).slice(0, NAMED_CHARACTERS_MAX);
      if (named.length > 0) throw missingFont(`no font has “${named.join("")}”`, font);
    }
    for (const character of fresh) this.#checked.add(character);
  }

  /** @param {string} character */
  #pixelsOf(character) {
    const [context, side] = [this.#context, 2 * PROBE_PX];
    context.clearRect(0, 0, side, side);
    context.font = `${PROBE_PX}px ${this.family}`;
    context.fillText(character, 0, PROBE_PX);
    return Buffer.from(context.getImageData(0, 0, side, side).data);
  }
}
