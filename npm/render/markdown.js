// The one conversion of Markdown, for the command and for the build: each run is checked, and gets a poster.

import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { renderFile } from "../../pkg/consensus_playground.js";
import { callCoreAsync, start } from "../../www/core/engine.js";
import { readAttributes } from "../../www/embed/attributes.js";
import { FailedCheck, InputError, located, warn } from "./errors.js";
import { checkFigure, isBands } from "./figures.js";
import { draw, formatOf } from "./formats.js";
import { readModule } from "./input.js";
import { asElement, asImage, dataUrl, hasPoster, withPoster } from "./markup.js";
import { WIDTH } from "./options.js";

/**
 * @import { DocumentRun } from "../../crates/web/types/render.js"
 * @import { Unmet } from "./expectations.js"
 * @import { Edit } from "./markup.js"
 *
 * @typedef {object} Settings
 * @property {string} path of the document, for messages and for the modules beside it
 * @property {(number: number) => string} [pictureName] without it, SVG posters are written into the text
 * @property {URL | string} [site] the playground that posters link to; without it they are no links
 * @property {import("./options.js").Attributes} [attributes] for runs that have none of their own
 * @property {boolean} [isOpening] true to draw the step at which a run opens, in place of its title's
 * @property {boolean} [hasNoPosters] true to write the elements alone
 * @property {number} [width]
 * @property {number} [narrowWidth] of a second drawing for phones, which is written into the text
 * @property {string} [format]
 * @property {string[]} [fonts]
 * @property {boolean} [animate]
 * @property {boolean} [isMdx] true if Markdown is parsed inside HTML too
 *
 * @typedef {{text: string, edits: Edit[], pictures: {name: string, content: string | Buffer}[]}} Conversion
 */

/** @type {Promise<unknown> | undefined} */
let core;
export const startCore = () => (core ??= start());

/**
 * Throws one error with a line for each fault: a `FailedCheck` if all of them are unmet expectations.
 * @param {string} original
 * @param {Settings} settings
 * @returns {Promise<Conversion>}
 */
export async function convertMarkdown(original, settings) {
  const { path, pictureName, format = "svg", fonts = [], isMdx = false } = settings;
  await startCore();
  const { document: runs } = await located(path, () => callCoreAsync(() => renderFile(".md", original, false)));
  const encoder = formatOf({ format, fonts });
  // PDF is for LaTeX, whose converters drop HTML.
  const keepsHtml = format !== "pdf";
  const [edits, pictures, faults] = [[], [], []];
  let isBad = false;
  for (const run of runs) {
    const place = (/** @type {number | null | undefined} */ line) =>
      `${path}:${run.line + ((run.isBlock && line) || 0)}`;
    const report = (/** @type {Unmet[]} */ unmet) =>
      faults.push(...unmet.map(({ line, message }) => `${place(line)}: ${message}`));
    const isKept = keepsHtml && hasPoster(run, original);
    try {
      await located(place, () => addOwnModule(run, path));
      if (isKept) {
        report(await located(place, () => checkFigure(run.subject)));
        continue;
      }
      if (settings.hasNoPosters) {
        report(await located(place, () => checkFigure(run.subject)));
        edits.push(...asElement(run, shownAttributes(run.subject, settings)));
        continue;
      }
      const { content, attributes, unmet, ...poster } = await located(place, () => drawPoster(run, settings, encoder));
      report(unmet);
      const name = pictureName?.(pictures.length + 1);
      if (name) pictures.push({ name, content });
      const image = { ...poster, source: name ? encodeURIComponent(name) : dataUrl(content) };
      const context = { original, before: applied(original.slice(0, run.start), edits), isMdx };
      edits.push(...(keepsHtml ? withPoster(run, image, attributes, context) : [asImage(run, image)]));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      // A run that already has the author's poster is left unchanged, so this is only a warning. Its module, for
      // example, may exist only on the published site.
      if (isKept) warn(`${error.message}; this run is not checked`);
      else faults.push(error.message);
      isBad ||= !isKept;
    }
  }
  if (faults.length > 0) throw new (isBad ? InputError : FailedCheck)(faults.join("\nerror: "));
  return { text: applied(original, edits), edits, pictures };
}

/**
 * Draws a run, and finds the attributes with which its element shows the same.
 * @param {DocumentRun} run
 * @param {Settings} settings
 * @param {import("./formats.js").Format} encoder
 */
async function drawPoster({ subject, isElement }, settings, encoder) {
  const { site, attributes = {}, width = WIDTH.picture, narrowWidth, animate } = settings;
  const own = ownAttributes(subject);
  const { autoplay, poster } = readAttributes((name) => own[name] ?? null);
  // In these cases the run is drawn at its opening step and no `at` attribute is added, because one would skip part of
  // the autoplay or move away from the step of the author's own poster.
  const isOpening = settings.isOpening || (isElement && (autoplay || poster !== null || "at" in own));
  const options = { attributes, isDocument: true, isOpening, width, animate };
  const { contents, alt, address, step, unmet } = await draw(subject, options, encoder);
  const narrow = narrowWidth && (await draw(subject, { ...options, width: narrowWidth }, encoder));
  return {
    content: contents[0],
    alt,
    narrow: narrow && dataUrl(narrow.contents[0]),
    link: site && new URL(address, site).href,
    attributes: shownAttributes(subject, settings, isOpening ? undefined : step?.toString()),
    unmet,
  };
}

/**
 * An element's attributes by their plain names, since frameworks write `:at` or `[at]` for a computed value.
 * @param {DocumentRun["subject"]} subject
 */
const ownAttributes = ({ options }) =>
  Object.fromEntries(options.map(([name, value]) => [name.replaceAll(/^.*[:[]|]$/g, ""), value]));

/**
 * The attributes that an element needs beside its own, to follow the settings and to open at a step.
 * @param {DocumentRun["subject"]} subject
 * @param {Settings} settings
 * @param {string} [at]
 */
function shownAttributes(subject, { attributes: { lang = "en", view } = {} }, at) {
  const own = ownAttributes(subject);
  const shown = isBands(subject) ? { lang } : { at, view, lang };
  return Object.fromEntries(Object.entries(shown).filter(([name]) => !(name in own)));
}

/** Reads the file that an element's `module` names, if it lies beside the document. @param {DocumentRun} run @param {string} document */
async function addOwnModule({ subject }, document) {
  const { module } = Object.fromEntries(subject.options);
  const path = module && join(dirname(document), module);
  if (path && existsSync(path)) await readModule(path);
}

/** @param {string} original @param {Edit[]} edits */
const applied = (original, edits) =>
  edits.map(({ start, text }, index) => original.slice(edits[index - 1]?.end ?? 0, start) + text).join("") +
  original.slice(edits.at(-1)?.end ?? 0);
