// A QR code as SVG: the core says which modules are dark. Always dark on light, in every theme, with the margin
// that readers need.

import { callCoreAsync } from "../../core/engine.js";
import { Playground } from "../../core/playground.js";
import { wrapInDocument } from "../../drawing/backends/svg.js";

const MARGIN = 4;
/** The minimum size in pixels of a module (one square of the QR code), so that a phone can tell the modules apart. */
const MODULE = 4;
/** The largest number of modules per side at which a phone can read the QR code from a screen at arm's length. */
export const EASY_SIDE = 65;

/**
 * @param {string} text
 * @returns {Promise<{side: number, modules: Uint8Array} | null>} null where it is too long for any code
 */
export async function qrCode(text) {
  const modules = await callCoreAsync(() => Playground.qrModules(text));
  return modules ? { side: Math.sqrt(modules.length), modules } : null;
}

/**
 * @param {{side: number, modules: Uint8Array}} code
 * @param {{title: string, description: string, language: string}} words
 */
export function qrSvg({ side, modules }, words) {
  let path = "";
  for (let y = 0; y < side; y++) {
    for (let x = 0; x < side; x++) {
      let length = 0;
      while (x + length < side && modules[y * side + x + length] === 1) length++;
      if (length > 0) path += `M${x + MARGIN} ${y + MARGIN}h${length}v1h-${length}z`;
      x += length;
    }
  }
  const width = side + 2 * MARGIN;
  const paper = `<rect width="${width}" height="${width}" fill="#fff"/>`;
  const code = `<path d="${path}" fill="#000" shape-rendering="crispEdges"/>`;
  return wrapInDocument(paper + code, { width, height: width }, { zoom: MODULE, ...words });
}
