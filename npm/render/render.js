// The command `render` (docs/render.md). xtask/render-bundle.mjs bundles it with the page's code into pkg/render/.

import "./globals.js";
import { fail } from "../command.js";
import { copyWithPictures } from "./copy.js";
import { FailedCheck, InputError, located, printable, warn } from "./errors.js";
import { isBands } from "./figures.js";
import { draw, formatOf } from "./formats.js";
import { readInput, readModule } from "./input.js";
import { startCore } from "./markdown.js";
import { readOptions } from "./options.js";
import { numbered, writeAll } from "./output.js";

export { answerFigure, answerTable, runText } from "./answer-figures.js";
export { convertMarkdown } from "./markdown.js";
export { drawPosters, posterFiles } from "./posters.js";

/** @import { Options } from "./options.js" */

/** A longer argument, such as a link, is shortened in messages. */
const NAME_CHARS_MAX = 200;

/** @param {string[]} words */
export async function run(words) {
  try {
    for (const path of await render(words)) console.log(printable(path));
  } catch (error) {
    if (error instanceof InputError) fail(printable(error.message), error instanceof FailedCheck ? 1 : 2);
    // The error is caught here because Node.js prints the source line of an uncaught error, and the bundle's lines are
    // very long.
    console.error("error: `render` had an internal error:", error);
    process.exit(101);
  }
}

/** @param {string[]} words @returns {Promise<string[]>} the written files */
export async function render(words) {
  const options = readOptions(words);
  await startCore();
  for (const path of options.modules) await located(path, () => readModule(path));
  const files = await filesOf(options);
  await writeAll(files, [options.input, ...options.modules, ...options.fonts], options.encoding);
  return files.map(({ path }) => path);
}

/** @param {Options} options @returns {Promise<import("./output.js").OutputFile[]>} */
async function filesOf(options) {
  const { input, output, isDocument } = options;
  const name = input.length > NAME_CHARS_MAX ? `${input.slice(0, NAME_CHARS_MAX / 5)}…` : input;
  const found = await located(name, () => readInput(input, options.encoding));
  if ("document" in found) {
    if (isDocument) return copyWithPictures(found, options);
    throw new InputError(`${name} is a document; expected -o with a .md file, and --format for its pictures`);
  }
  if (isDocument) throw new InputError(`${name} is no Markdown file; expected -o with a .svg, .png or .pdf file`);
  if (options.attributes.view && isBands(found.subject))
    throw new InputError("--view applies to one run, not to a comparison");
  const format = formatOf(options);
  const { contents, unmet } = await located(name, () => draw(found.subject, options, format));
  // Unmet expectations are only warnings, because a picture of a failing run may be just what is wanted, as for a bug
  // report.
  for (const { line, message } of unmet) warn(`${line ? `${name}:${line}` : name}: ${message}`);
  if (!options.slides || options.format === "pdf") return [{ path: output, content: contents[0] }];
  const digits = Math.max(2, String(contents.length).length);
  return contents.map((content, index) => ({
    path: numbered(output, String(index + 1).padStart(digits, "0"), options.format),
    content,
  }));
}
