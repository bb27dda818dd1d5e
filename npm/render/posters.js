// Draws the posters of built-in runs: still pictures of the stage as the live run first draws it
// (www/lib/poster-file.js).

import { CSS_COLOURS, escapeText, svgContent } from "../../www/drawing/backends/svg.js";
import { estimatedText } from "../../www/drawing/font-metrics.js";
import { altText, languageTag } from "../../www/drawing/framing.js";
import { heightNeeded } from "../../www/drawing/figure.js";
import { FONT_FAMILY } from "../../www/drawing/text.js";
import { Embedded } from "../../www/embed/embedded.js";
import { captionOf, layoutMoment, momentOf, preparePictures, titleOf } from "../../www/features/share/picture.js";
import { fetchWords } from "../../www/i18n/i18n.js";
import { POSTER_SIZES, posterName } from "../../www/lib/poster-file.js";
import palette from "../../www/ui/palette.css";
import { startCore } from "./markdown.js";

/**
 * @typedef {object} Poster
 * @property {"en" | "zh"} language
 * @property {string} size
 * @property {number} step
 * @property {string} title
 * @property {string} caption
 * @property {(attributes: Record<string, string | number>) => string} svg
 */

const LANGUAGES = /** @type {const} */ (["en", "zh"]);
/**
 * The colour variables from the first rule of the palette's style sheet, for a poster in a page that lacks that style
 * sheet.
 */
const COLOURS = [...palette.split("}")[0].matchAll(/--\w+: ?var\(.*\);/g)].join("").replaceAll(" ", "");

/**
 * Draws a run's posters at the step at which it opens. For the main page it also draws the step that the run's title
 * describes, to which documents link.
 * @param {string} id
 * @param {Record<string, {width: number, height: number}>} sizes
 * @returns {Promise<Poster[]>}
 */
export async function drawPosters(id, sizes) {
  await startCore();
  const page = new Embedded(console.error);
  await page.openSource({ source: { kind: "built-in", id }, at: null });
  const { playground } = page.run;
  const { branch, index: opening } = playground.cursor();
  const posters = [];
  for (const language of LANGUAGES) {
    await fetchWords(language);
    await page.useLanguage(language);
    const style = { language, measurer: estimatedText, t: page.t.bind(page), words: page.words.bind(page) };
    await preparePictures(playground, style);
    for (const step of new Set([opening, Math.min(playground.titleStep(), playground.cursor().length)])) {
      playground.seek(branch, step);
      const moment = momentOf(playground, {});
      const { text: caption, changes } = captionOf(moment, style);
      const title = titleOf(moment, style.words);
      for (const [size, { width, height }] of Object.entries(sizes)) {
        const isEmbedded = size.startsWith("embed");
        if (isEmbedded && step !== opening) continue;
        const { scene } = stageOf({ ...moment, changes }, { ...style, width, height }, isEmbedded);
        const own = {
          viewBox: `0 0 ${width} ${scene.height}`,
          "font-family": FONT_FAMILY,
          lang: languageTag(language),
        };
        const named = { ...own, role: "img", "aria-label": altText({ title, description: caption }) };
        /** @type {Poster["svg"]} */
        const svg = (attributes) => svgElement({ ...named, ...attributes }, svgContent(scene, CSS_COLOURS));
        posters.push({ language, size, step, title, caption, svg });
      }
    }
  }
  page.close();
  return posters;
}

/**
 * @param {Parameters<typeof layoutMoment>[0]} moment
 * @param {Parameters<typeof layoutMoment>[1]} style
 * @param {boolean} grows as an element does until its figure is complete
 */
function stageOf(moment, style, grows) {
  const at = (/** @type {number} */ height) => layoutMoment(moment, { ...style, height }, { isInteractive: true });
  const least = at(style.height);
  if (!grows || least.isComplete) return least;
  return at(heightNeeded(style.height, (height) => at(height).isComplete));
}

/** A file for each language and size, by its name in the folder of posters. @param {string} id */
export async function posterFiles(id) {
  const posters = await drawPosters(id, POSTER_SIZES);
  return LANGUAGES.flatMap((language) =>
    Object.keys(POSTER_SIZES).map((size) => {
      const own = posters.filter((poster) => poster.language === language && poster.size === size);
      const steps = own.map(({ step, caption, svg }) => svg({ "data-step": step, "data-caption": caption }));
      const attributes = { xmlns: "http://www.w3.org/2000/svg", "data-title": own[0].title, "data-colours": COLOURS };
      return [posterName(id, language, size), svgElement(attributes, steps.join("\n"))];
    }),
  );
}

/** @param {Record<string, string | number>} attributes @param {string} content */
function svgElement(attributes, content) {
  const list = Object.entries(attributes).map(([name, value]) => ` ${name}="${escapeText(String(value))}"`);
  return `<svg${list.join("")}>${content}</svg>`;
}
