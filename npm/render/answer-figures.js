// Draws the figures of answers for xtask/answers/, and checks an answer's claims about each figure.

import { callCoreAsync } from "../../www/core/engine.js";
import { Embedded } from "../../www/embed/embedded.js";
import { contentOf } from "../../www/features/design-table/content.js";
import { coloursIn } from "../../www/features/share/colours.js";
import { fetchWords } from "../../www/i18n/i18n.js";
import palette from "../../www/ui/palette.css";
import { checkFigure, openFigure } from "./figures.js";
import { formatOf } from "./formats.js";
import { startCore } from "./markdown.js";
import { searchTable } from "./table.js";

/**
 * @import { Subject } from "../../crates/web/types/render.js"
 * @import { Source } from "../../www/embed/attributes.js"
 * @import { Style } from "./figures.js"
 * @typedef {{svg: string, width: number, height: number}} Picture
 * @typedef {ReturnType<typeof contentOf>} TableContent
 */

const { measurer, encode, followReader } = formatOf({ format: "svg" });

/**
 * @param {Pick<Subject, "kind" | "value">} subject
 * @param {Pick<Style, "language" | "view" | "at" | "width" | "isBare"> & {expectations?: string[]}} look
 *   `expectations` are `expect` lines for the figure's step
 * @returns {Promise<Picture & {description: string, unmet: string[]}>}
 */
export async function answerFigure(subject, { expectations = [], ...look }) {
  await startCore();
  const figure = await openFigure(subject, { isBare: true, hidesIdleNodes: true, ...look, measurer, table: false });
  const drawing = figure.still();
  const link = expectations.length > 0 && (await figure.linkSoFar?.());
  const unmet = [...(await figure.unmet()), ...(link ? await unmetAtEnd(link, expectations) : [])];
  figure.close?.();
  const { width } = look;
  return {
    svg: followReader(encode([drawing], coloursIn(palette, "light"), width)[0]),
    width,
    height: Math.round((drawing.scene.height * width) / drawing.scene.width),
    description: drawing.description,
    unmet: unmet.map(({ message }) => message),
  };
}

/** @param {string} link @param {string[]} expectations */
async function unmetAtEnd(link, expectations) {
  const text = await textOf({ kind: "link", link: link.replace(/^#/, "") });
  // A model's source, if the text has one, follows the steps.
  const stepsEnd = /^program\b/m.exec(text)?.index ?? text.length;
  const value = [text.slice(0, stepsEnd), ...expectations, text.slice(stepsEnd)].join("\n");
  return checkFigure({ kind: "text", value, options: [] });
}

/** @param {Source} source */
async function open(source) {
  const page = new Embedded(console.error);
  await page.openSource({ source, at: null });
  return page;
}

/** The scenario as the core prints it. @param {Source} source */
async function textOf(source) {
  const page = await open(source);
  const text = await callCoreAsync(() => page.run.playground.text());
  page.close();
  return text;
}

/** @param {string} id of a built-in run */
export async function runText(id) {
  await startCore();
  return textOf({ kind: "built-in", id });
}

/**
 * The table of designs of a built-in run, with the text of each violated cell's run.
 * @param {string} id
 * @returns {Promise<{content: Record<string, TableContent>, runs: (string | null)[], unmet: string[]}>} by language
 */
export async function answerTable(id) {
  await startCore();
  const page = await open({ kind: "built-in", id });
  const { source, view } = await searchTable(page);
  const runs = await Promise.all(
    view.cells.map(({ state }, cell) => (state === "violated" ? source.runOf(cell) : null)),
  );
  source.end();
  /** @type {Record<string, TableContent>} */
  const content = {};
  for (const language of /** @type {const} */ (["en", "zh"])) {
    await fetchWords(language);
    await page.useLanguage(language);
    content[language] = contentOf(page, view);
  }
  page.close();
  return { content, runs, unmet: view.cells.flatMap(({ surprise }) => surprise ?? []) };
}
