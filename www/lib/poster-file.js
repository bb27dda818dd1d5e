// The posters of built-in runs: pictures that are shown while the code loads. `dist` and `export` write them
// (npm/render/posters.js), so a checkout has none.

/**
 * The same value as `build` in build.js. It is repeated here so that the first script need not wait for that file.
 * @type {import("./build.js").Build}
 */
// @ts-expect-error The bundler declares this variable.
const build = typeof $build === "object" ? $build : {};
/** This script's URL. It is kept in a variable, because a user's bundler would otherwise try to resolve the posters. */
const SCRIPT = import.meta.url;

/** The stage's size on a laptop and on a phone, in the page and in an element. Elsewhere a poster is scaled. */
export const POSTER_SIZES = {
  "page-wide": { width: 1280, height: 553 },
  "page-narrow": { width: 390, height: 596 },
  "embed-wide": { width: 750, height: 312 },
  "embed-narrow": { width: 358, height: 292 },
};
/** The width in pixels from which the wide poster is used instead of the narrow one. */
const WIDE_FROM = 640;

/**
 * @typedef {{id: string, language: string, place: "page" | "embed", width: number, step?: number}} PosterRequest without a step, the opening one
 * @typedef {{title: string, colours: string, picture?: SVGSVGElement, caption?: string}} Poster a step without a poster has only the title
 */

/** @type {(id: string, language: string, size: string) => string} */
export const posterName = (id, language, size) => `${id}.${language}.${size}.svg`;

/**
 * Fetches the poster of a built-in run. Resolves to null if the server has no posters or the download fails.
 * @param {PosterRequest} request @returns {Promise<Poster | null>}
 */
export async function fetchPoster({ id, language, place, width, step }) {
  if (!build.posters || !/^[\w-]+\/[\w-]+$/.test(id)) return null;
  const name = posterName(id, language, `${place}-${width < WIDE_FROM ? "narrow" : "wide"}`);
  const address = new URL(build.posters + name + build.query, SCRIPT);
  // Unlike DOMParser, this needs no Trusted Types policy; unlike an image, it follows the page's colours.
  const download = new XMLHttpRequest();
  download.open("GET", address);
  download.overrideMimeType("image/svg+xml");
  download.send();
  await new Promise((resolve) => download.addEventListener("loadend", resolve));
  const file = download.responseXML?.documentElement;
  const picture = file?.querySelector(step === undefined ? "[data-step]" : `[data-step="${step}"]`);
  const { title, colours = "" } = file?.dataset ?? {};
  if (!title || !(picture instanceof SVGSVGElement)) return title ? { title, colours } : null;
  return { title, colours, picture, caption: picture.dataset.caption };
}
