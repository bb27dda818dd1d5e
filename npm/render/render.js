// The command `render` (docs/render.md). xtask/render-bundle.mjs bundles it with the page's code into pkg/render/.

import "./globals.js";
import { start } from "../../www/core/engine.js";
import { fail } from "../command.js";
import { InputError, located, printable } from "./errors.js";
import { isBands } from "./figures.js";
import { draw, formatOf } from "./formats.js";
import { readInput, readModule } from "./input.js";
import { copyWithPictures } from "./markdown.js";
import { readOptions } from "./options.js";
import { numbered, writeAll } from "./output.js";

export { drawPosters, posterFiles } from "./posters.js";

/** @import { Options } from "./options.js" */

/** A longer argument, such as a link, is shortened in messages. */
const NAME_CHARS_MAX = 200;

/** @param {string[]} words */
export async function run(words) {
  try {
    for (const path of await render(words)) console.log(printable(path));
  } catch (error) {
    if (error instanceof InputError) fail(printable(error.message));
    // Node.js would print the bundle's whole line with an uncaught error.
    console.error("error: `render` had an internal error:", error);
    process.exit(1);
  }
}

/** @param {string[]} words @returns {Promise<string[]>} the written files */
export async function render(words) {
  const options = readOptions(words);
  await start();
  for (const path of options.modules) await located(path, () => readModule(path));
  const files = await filesOf(options);
  await writeAll(files, [options.input, ...options.modules, ...options.fonts]);
  return files.map(({ path }) => path);
}

/** @param {Options} options @returns {Promise<import("./output.js").OutputFile[]>} */
async function filesOf(options) {
  const { input, output, isDocument } = options;
  const name = input.length > NAME_CHARS_MAX ? `${input.slice(0, NAME_CHARS_MAX / 5)}…` : input;
  const found = await located(name, () => readInput(input));
  if ("document" in found) {
    if (isDocument) return copyWithPictures(found, options, formatOf(options));
    throw new InputError(`${name} is a document; expected -o with a .md file, and --format for its pictures`);
  }
  if (isDocument) throw new InputError(`${name} is no Markdown file; expected -o with a .svg, .png or .pdf file`);
  if (options.attributes.view && isBands(found.subject))
    throw new InputError("--view applies to one run, not to a comparison");
  const format = formatOf(options);
  const { contents } = await located(name, () => draw(found.subject, options, format));
  if (!options.slides || options.format === "pdf") return [{ path: output, content: contents[0] }];
  const digits = Math.max(2, String(contents.length).length);
  return contents.map((content, index) => ({
    path: numbered(output, String(index + 1).padStart(digits, "0"), options.format),
    content,
  }));
}
