// Turns a figure into the contents of files.

import { roundingNotes } from "../../www/core/rounding.js";
import { inEnglish } from "../../www/i18n/phrase.js";
import { svgDocument } from "../../www/drawing/backends/svg.js";
import { estimatedText } from "../../www/drawing/font-metrics.js";
import { altText } from "../../www/drawing/framing.js";
import { coloursIn } from "../../www/features/share/colours.js";
import palette from "../../www/ui/palette.css";
import { withAutoTheme } from "./auto-theme.js";
import { canvasFormat } from "./canvas.js";
import { warn } from "./errors.js";
import { openFigure } from "./figures.js";
import { readLook } from "./options.js";

/**
 * @import { Options } from "./options.js"
 * @typedef {Pick<Options, "attributes" | "isDocument" | "width"> & Partial<Options> & {isOpening?: boolean}} DrawOptions
 * @typedef {object} Format
 * @property {import("../../www/drawing/text.js").TextMeasurer} measurer
 * @property {(drawings: import("../../www/drawing/framing.js").Drawing[], colours: import("../../www/lib/theme.js").Colours,
 *   width: number) => (string | Buffer)[]} encode a file for each drawing, or one file with pages
 * @property {(svg: string) => string} [followReader] makes a light file follow its reader's theme
 */

/** @type {Format} */
const SVG = {
  measurer: estimatedText,
  encode: (drawings, colours, width) =>
    drawings.map(({ scene, ...about }) => svgDocument(scene, colours, { ...about, zoom: width / scene.width })),
  followReader: (svg) => withAutoTheme(svg, coloursIn(palette, "light"), coloursIn(palette, "dark")),
};

/** @param {Options} options */
export const formatOf = ({ format, fonts }) => (format === "svg" ? SVG : canvasFormat(format, fonts));

/** @param {import("../../crates/web/types/render.js").Subject} subject @param {DrawOptions} options @param {Format} format */
export async function draw(subject, options, { measurer, encode, followReader }) {
  const { attributes, isDocument, isOpening, width, animate, slides } = options;
  // An element's height includes its controls.
  const own = Object.fromEntries(subject.options.filter(([name, value]) => name !== "height" && value));
  const look = readLook(isDocument ? { ...attributes, ...own } : { ...own, ...attributes });
  const colours = coloursIn(palette, look.theme === "dark" ? "dark" : "light");
  const themed = (/** @type {string | Buffer} */ file) =>
    look.theme === "auto" && followReader ? followReader(String(file)) : file;
  const figure = await openFigure(subject, { ...look, width, measurer, isOpening });
  try {
    if (subject.kind === "text") (await roundingNotes(subject.value)).map(inEnglish).forEach(warn);
    const address = isDocument ? await figure.address() : "";
    if (animate) {
      const { svg, ...about } = await figure.animation(colours);
      return { contents: [themed(svg)], alt: altText(about), address, step: figure.step, unmet: await figure.unmet() };
    }
    const drawings = slides ? [...figure.slides()] : [figure.still()];
    const contents = encode(drawings, colours, width).map(themed);
    return { contents, alt: altText(drawings[0]), address, step: figure.step, unmet: await figure.unmet() };
  } finally {
    figure.close?.();
  }
}
