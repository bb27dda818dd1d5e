// What the commands of the npm package share.

import { chmodSync } from "node:fs";
import { parseArgs } from "node:util";

/**
 * Reads a command's arguments. Exits after `--help`, and for an unknown option.
 * @template {NonNullable<import("node:util").ParseArgsConfig["options"]>} Options
 * @param {string[]} words
 * @param {Options} options
 * @param {string} usage
 */
export function readArguments(words, options, usage) {
  if (words.includes("-h") || words.includes("--help")) {
    console.log(usage);
    process.exit(0);
  }
  try {
    return parseArgs({ args: words, allowPositionals: true, options });
  } catch (error) {
    // Only the first sentence is shown, because Node's message continues with advice about positional arguments, which
    // does not apply.
    return fail(`${/** @type {Error} */ (error).message.split(". ")[0]}\n\n${usage}`);
  }
}

/** Exits as the native program does, by default for bad input. @param {string} message @returns {never} */
export function fail(message, status = 2) {
  console.error(`error: ${message}`);
  process.exit(status);
}

/**
 * Gives a new file the mode of the one that it replaces. A mode that is passed to `writeFileSync` is cut by the umask.
 * @param {string} path @param {number | undefined} mode
 */
export function keepMode(path, mode) {
  try {
    if (mode !== undefined) chmodSync(path, mode);
  } catch {
    // Some file systems have no permissions.
  }
}
