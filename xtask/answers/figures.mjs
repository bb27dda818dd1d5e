// Draws the figures of an answer, and fails if one no longer shows what the answer claims.

import { answerFigure, answerTable, runText } from "../../pkg/render/render.js";
import { AnswerError } from "./parse.mjs";
import { isSameRun } from "./same-run.mjs";
import { LANGUAGES, WORDS } from "./words.mjs";

/**
 * @import { Figure } from "./parse.mjs"
 * @import { Language } from "./words.mjs"
 * @typedef {{width: number, height: number}} Size
 * @typedef {{path: string, wide: Size, narrow: Size, description: string}} Still its path is below the pages' folder
 * @typedef {{run: string, picture: string, isExample: boolean}} Cell the files of a failing run, and whether that is
 *   also the page's first run
 * @typedef {import("../../npm/render/answer-figures.js").TableContent & {cells: (Cell | null)[]}} Table
 * @typedef {Map<string, string>} Files by their paths below the pages' folder
 */

/** The width of a figure inside a card in the page's column, on a laptop and on a phone. */
const WIDTHS = { wide: 960, narrow: 356 };

/**
 * A cache of the searched tables, because a search takes seconds and several answers show the same table.
 * @type {Map<string, ReturnType<typeof answerTable>>}
 */
const searched = new Map();

/**
 * @param {Figure} figure
 * @param {{path: string, figures: Figure[]}} text the figure's English text, which has the claims
 * @param {Files} files gets the pictures
 * @returns {Promise<Record<Language, Still | Table>>}
 */
export async function drawFigure(figure, { path, figures }, files) {
  try {
    const example = figures.find(({ kind }) => kind === "run");
    const drawing = figure.kind === "table" ? drawTable(figure, example, files) : drawStill(figure, files);
    const { drawn, words, unmet } = await drawing;
    const missing = claimsOf(figure, "shows").filter((claim) => !words.includes(claim.slice("shows ".length)));
    const faults = [...unmet, ...missing.map((claim) => `${claim}: the figure has only these words: ${words}`)];
    if (faults.length > 0) throw new Error(faults.join("\n  "));
    return drawn;
  } catch (error) {
    throw new AnswerError(path, figure.line, /** @type {Error} */ (error).message);
  }
}

/** @param {Figure} figure @param {string} keyword */
const claimsOf = ({ claims }, keyword) => claims.filter((claim) => claim.startsWith(`${keyword} `));

/** @param {string} svg */
const wordsIn = (svg) =>
  svg
    .replaceAll(/<(style|title|desc)[^]*?<\/\1>|<[^>]*>/g, " ")
    .replaceAll(/&(#?\w+);/g, (_, name) => ({ amp: "&", lt: "<", gt: ">", quot: '"' })[name] ?? "'")
    .replaceAll(/\s+/g, " ");

/**
 * Combines a wide and a narrow drawing into one SVG that shows whichever suits its width. This works because a media
 * query inside an image measures the image.
 * @param {string} wide
 * @param {string} narrow
 */
function inOneFile(wide, narrow) {
  // Without a size of its own, a nested drawing fills the image.
  const nested = (/** @type {string} */ svg, /** @type {string} */ id) =>
    svg.replace(/ width="[\d.]+" height="[\d.]+"/, ` id="${id}"`);
  const unlabelled = narrow.replace(/ aria-labelledby="[^"]*"/, "").replaceAll(/ id="(title|description)"/g, "");
  const rules = `#narrow{display:none}@media (max-width:${WIDTHS.narrow + 100}px){#wide{display:none}#narrow{display:inline}}`;
  return `<svg xmlns="http://www.w3.org/2000/svg">
<style>${rules}</style>
${nested(wide, "wide")}${nested(unlabelled, "narrow")}</svg>
`;
}

/** @param {Figure} figure @param {Files} files */
async function drawStill(figure, files) {
  const { kind, id, at, view } = figure;
  const isRun = kind === "run";
  const subject = { kind: isRun ? "built-in" : kind, value: kind === "compare" ? `?ready=${id}` : id };
  const name = (isRun ? [id.replace("/", "-"), at, view === "lanes" && view] : [kind, id]).filter(Boolean).join("-");
  const drawn = {};
  let checked;
  for (const language of LANGUAGES) {
    const pictures = {};
    for (const [size, width] of Object.entries(WIDTHS)) {
      const expectations = checked ? [] : claimsOf(figure, "expect");
      pictures[size] = await answerFigure(subject, { language, view, width, at: isRun && { index: at }, expectations });
      checked ??= pictures[size];
    }
    const { wide, narrow } = pictures;
    const path = `figures/${name}${WORDS[language].suffix}.svg`;
    files.set(path, inOneFile(wide.svg, narrow.svg));
    drawn[language] = { path, wide, narrow, description: narrow.description };
  }
  return { drawn, words: wordsIn(checked.svg), unmet: checked.unmet };
}

/**
 * A claim about a table names a cell, as in “Lease / Clocks keep time: holds”.
 * @param {Figure} figure
 * @param {Figure | undefined} example the page's first run
 * @param {Files} files
 */
async function drawTable({ id }, example, files) {
  if (!searched.has(id)) searched.set(id, answerTable(id));
  const { content, runs, unmet } = await searched.get(id);
  const { headings, rows } = content.en;
  const exampleText = example && (await runText(example.id));
  const exampleCell = runs.findIndex((text) => text && exampleText && isSameRun(text, exampleText));
  const drawn = {};
  for (const language of LANGUAGES) {
    const cells = [];
    for (const [cell, text] of runs.entries()) {
      const columns = headings.length - 1;
      const name = `figures/${id.replace("/", "-")}-${Math.floor(cell / columns) + 1}-${(cell % columns) + 1}`;
      const paths = { run: `${name}.txt`, picture: `${name}${WORDS[language].suffix}.svg` };
      cells.push(text ? { ...paths, isExample: cell === exampleCell } : null);
      if (!text || files.has(paths.picture)) continue;
      const look = { language, view: "figure", width: WIDTHS.wide, isBare: false };
      files.set(paths.run, text).set(paths.picture, (await answerFigure({ kind: "text", value: text }, look)).svg);
    }
    drawn[language] = { ...content[language], cells };
  }
  const words = rows.flatMap(([design, ...verdicts]) =>
    verdicts.map(({ text }, column) => `${design.text} / ${headings[column + 1].text}: ${text}`),
  );
  return { drawn, words: words.join("; "), unmet };
}
