// Asks the gallery's search: `node tests/benches/questions.mjs FILE.tsv [COLUMN]` prints a JSON line for each row, with the
// `question` and the ids of the page's first three `results`. The questions are in the column `question`, or in COLUMN;
// a file without that heading has one in each line.

import { readFileSync } from "node:fs";
import { runEntries, searchedEntries } from "../../www/features/scenarios/catalogue.js";
import { finder, inOrder } from "../../www/features/scenarios/finder.js";
import { decode } from "../../www/lib/file-text.js";

/** @param {string} message @returns {never} */
function fail(message) {
  console.error(`error: ${message}`);
  process.exit(2);
}

/** @param {string} path @param {string} heading */
function readQuestions(path, heading) {
  let bytes;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    fail(`cannot read ${path}: ${error.message}`);
  }
  const { text, damage } = decode(bytes);
  if (damage) fail(`${path}:${damage.line}:${damage.column}: the file is not UTF-8; save it as UTF-8`);
  const lines = text.split(/\r\n?|\n/);
  const rows = lines.filter((line) => line.trim()).map((line) => line.split("\t"));
  const column = rows[0]?.findIndex((cell) => cell.trim().toLowerCase() === heading) ?? -1;
  if (column < 0 && rows.some((row) => row.length > 1)) fail(`${path}:1: expected a column called “${heading}”`);
  // Spreadsheets quote a cell that has a quotation mark.
  const unquoted = (cell = "") => cell.replace(/^"(.*)"$/, (_, inner) => inner.replaceAll('""', '"'));
  return column < 0 ? rows.flat() : rows.slice(1).map((row) => unquoted(row[column]));
}

const [path, heading = "question"] = process.argv.slice(2);
if (!path) fail("expected a file: node tests/benches/questions.mjs FILE.tsv [COLUMN]");
const read = (/** @type {string} */ name) =>
  JSON.parse(readFileSync(new URL(`../../${name}.json`, import.meta.url), "utf8"));
const table = read("pkg/words/terms");
const runs = runEntries(read("pkg/scenarios"), read("pkg/lessons"));
const find = finder(searchedEntries(table, runs, read("pkg/search")), table);
for (const question of readQuestions(path, heading)) {
  const results = inOrder(find(question)).slice(0, 3);
  console.log(JSON.stringify({ question, results: results.map(({ id }) => id) }));
}
