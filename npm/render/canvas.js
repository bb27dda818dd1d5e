// PNG and PDF: the page's canvas backend, on Skia.

import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { paintScene } from "../../www/drawing/backends/canvas.js";
import { InputError } from "./errors.js";
import { Fonts } from "./fonts.js";
import { CREATOR, signedPng } from "./signature.js";

/** @import { Format } from "./formats.js" */

const LIBRARY = "@napi-rs/canvas";
/**
 * Device pixels per CSS pixel in a PNG. It keeps the image sharp on high-density screens, like the page's own export.
 */
const PNG_SCALE = 2;
const POINTS_PER_PIXEL = 0.75;

/** The native program runs this script from a temporary folder, so the library may be the project's or a global one. */
function loadLibrary() {
  const bin = dirname(process.execPath);
  const globals = [join(bin, "../lib"), ...(process.env.APPDATA ? [join(process.env.APPDATA, "npm")] : [])];
  const projects = [process.cwd(), ...globals].map((folder) => join(folder, "package.json"));
  // When the script runs from a temporary folder, the library is not looked up from there, because other users can
  // write to the parent folders.
  const origins = process.env.CONSENSUS_PLAYGROUND_UNPACKED ? projects : [import.meta.url, ...projects];
  let problem = "is not installed";
  for (const origin of origins) {
    try {
      const library = createRequire(origin)(LIBRARY);
      if (library.PDFDocument) return library;
      problem = "is too old";
    } catch (error) {
      const { code, message } = Object(error);
      if (code !== "MODULE_NOT_FOUND") problem = `cannot be loaded (${message})`;
    }
  }
  throw new InputError(
    `PNG and PDF need the npm package ${LIBRARY}, which ${problem}; run \`npm install ${LIBRARY}@1\` in this folder, or write an SVG`,
  );
}

/**
 * Makes a context clear its line dash while it draws text. Otherwise the text would get a Type 3 font in a PDF.
 * @param {CanvasRenderingContext2D} context
 */
function withPlainText(context) {
  const fillText = context.fillText.bind(context);
  context.fillText = (...values) => {
    const dash = context.getLineDash();
    context.setLineDash([]);
    fillText(...values);
    context.setLineDash(dash);
  };
  return context;
}

/** @param {string} format `png` or `pdf` @param {string[]} fontFiles @returns {Format} */
export function canvasFormat(format, fontFiles) {
  const library = loadLibrary();
  globalThis.Path2D = library.Path2D;
  const fonts = new Fonts(library, fontFiles);
  /** @type {(scale: number, ...rest: Parameters<typeof paintScene>) => void} */
  const paint = (scale, context, scene, colours) => {
    fonts.check(scene);
    context.scale(scale, scale);
    // The height is rounded to whole pixels or points, which must leave no blank edge.
    context.fillStyle = colours.bg;
    context.fillRect(0, 0, scene.width, scene.height + 1 / scale);
    paintScene(context, scene, colours, fonts.family);
  };
  /** @type {Format["encode"]} */
  const png = (drawings, colours, width) =>
    drawings.map(({ scene }) => {
      const scale = (PNG_SCALE * width) / scene.width;
      const canvas = library.createCanvas(PNG_SCALE * width, Math.round(scale * scene.height));
      paint(scale, canvas.getContext("2d"), scene, colours);
      return signedPng(canvas.toBuffer("image/png"));
    });
  /** @type {Format["encode"]} */
  const pdf = (drawings, colours, width) => {
    const file = new library.PDFDocument({ title: drawings[0].title, creator: CREATOR });
    const points = Math.round(POINTS_PER_PIXEL * width);
    for (const { scene } of drawings) {
      const scale = points / scene.width;
      paint(scale, withPlainText(file.beginPage(points, Math.round(scale * scene.height))), scene, colours);
      file.endPage();
    }
    return [file.close()];
  };
  return { measurer: fonts.measurer, encode: format === "png" ? png : pdf };
}
