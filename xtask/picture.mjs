// Runs and their pictures for the build and the tests, without waiting for code: the whole core is loaded at once.
// Users have the command `render`.

import { withNames } from "../www/core/node-names.js";
import { existsSync, readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { fetchWords, pick, translate } from "../www/i18n/i18n.js";
import { Playground } from "../www/core/playground.js";
import { translatorOf } from "../www/i18n/messages.js";
import { coloursIn } from "../www/features/share/colours.js";
import { goToTitleStep, stillPicture } from "../www/features/share/picture.js";
import { svgDocument } from "../www/drawing/backends/svg.js";
import { estimatedText } from "../www/drawing/font-metrics.js";
import { loadAllLayouts } from "../www/drawing/layouts/index.js";

const ROOT = new URL("../", import.meta.url);
/** A build draws with the core that it has just made, before that is in pkg/. */
const PKG = process.env.PLAYGROUND_PKG ? pathToFileURL(`${process.env.PLAYGROUND_PKG}/`) : new URL("pkg/", ROOT);
const core = await import(new URL("node.js", PKG));

await loadAllLayouts();

/**
 * A playground in Node.
 * @param {string} source a scenario's id, file or link
 */
export function openPlayground(source) {
  const file = [new URL(`scenarios/${source}.txt`, ROOT), source].find((path) => existsSync(path));
  if (file !== undefined) return openText(readFileSync(file, "utf8"));
  if (!/(^|#)v\d+\./.test(source)) throw new Error(`${source} is no scenario, no file and no link`);
  return core.Playground.fromLink(source);
}

/**
 * Opens a playground in Node from a scenario's text.
 * @param {string} text
 */
export function openText(text) {
  return core.Playground.fromText(text);
}

/** The mistakes in a Python model. @param {string} source */
export const problemsOf = (source) => core.protocolProblems(source);

/**
 * Parses a chapter of the course.
 * @param {string} text
 */
export function readChapter(text) {
  return core.courseChapter(text);
}

/**
 * Parses a task from a protocol's source code.
 * @param {string} text
 */
export function readTask(text) {
  return core.assignmentOf(text);
}

/**
 * Moves the playground to `at` or, by default, to the step that the run's title describes.
 * @returns {number} the time to draw: in a moment of our choice messages have come part of their way
 */
export function goToMoment(playground, at) {
  if (at === undefined) return goToTitleStep(playground);
  playground.seek(0, at);
  while (playground.cursor().index < at && playground.forward());
  return playground.cursor().nowMs;
}

/** A view of a playground in which the core's own texts are in a language. @param {"en" | "zh"} language @param {any} playground */
export async function inLanguage(language, playground) {
  const textOf = async (/** @type {string} */ path) =>
    existsSync(new URL(path, ROOT)) ? readFileSync(new URL(path, ROOT), "utf8") : null;
  const view = new Playground(playground);
  if (language === "zh") view.translator = await translatorOf(textOf, view.about().protocol);
  return view;
}

// ---- looks

/** The colours of the style sheet in a theme. @param {"light"|"dark"} theme */
export function coloursOf(theme) {
  return coloursIn(readFileSync(new URL("www/ui/palette.css", ROOT), "utf8"), theme);
}

/**
 * The present moment of a playground as SVG.
 * @param {any} playground from openPlayground
 * @param {{told?: {title: object, say: object}}} [how] `told` is what a lesson calls it and says of the moment
 */
export async function picture(
  playground,
  {
    nowMs = playground.cursor().nowMs,
    theme = "light",
    lang = "en",
    width = 800,
    height = 450,
    zoom = 1,
    told,
    view,
  } = {},
) {
  await fetchWords(lang);
  const words = (/** @type {any} */ said) => withNames(playground, pick(lang, said));
  const t = (/** @type {string} */ key, /** @type {any} */ values) => translate(lang, key, values);
  const style = { width, height, view, measurer: estimatedText, t, words, language: lang, isBuiltIn: true };
  const note = told && { ...told.say, index: playground.cursor().index };
  const drawing = stillPicture(playground, style, { nowMs, note, title: told?.title });
  return svgDocument(drawing.scene, coloursOf(theme), { ...drawing, zoom });
}
