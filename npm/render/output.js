// Writes all files of the command or none, by the rules of the native writer (crates/files/src/write.rs).

import { randomUUID } from "node:crypto";
import * as fs from "node:fs";
import { basename, dirname, extname, join, resolve } from "node:path";
import { decode } from "../../www/lib/file-text.js";
import { keepMode } from "../command.js";
import { InputError, located } from "./errors.js";
import { kindOf } from "./input.js";
import { isSigned, isUneditedCopy } from "./signature.js";

/** @typedef {{path: string, content: string | Buffer, isDocument?: boolean}} OutputFile */

/**
 * The path of a numbered output file, such as `talk-01.png` for `talk.png`.
 * @param {string} path @param {string | number} number @param {string} extension
 */
export const numbered = (path, number, extension) => `${path.slice(0, -extname(path).length)}-${number}.${extension}`;

/**
 * @param {OutputFile[]} files
 * @param {string[]} inputs `-` is standard input; a word that names no file is ignored
 * @param {string} [encoding] of an earlier copy that is not UTF-8
 */
export async function writeAll(files, inputs, encoding) {
  const taken = new Map(inputs.map((input) => [identity(input), "is an input of the command"]));
  const staged = [];
  try {
    for (const file of files) {
      await located(file.path, async () => {
        const target = followed(file.path);
        const why = taken.get(identity(target)) ?? (await conflict(target, file, encoding));
        if (why) throw new InputError(`this file ${why}; choose another path`);
        taken.set(identity(target), `is the same as ${file.path}`);
        const temporary = join(dirname(target), `.${randomUUID()}.tmp`);
        staged.push({ temporary, target });
        const mode = fs.statSync(target, { throwIfNoEntry: false })?.mode;
        fs.writeFileSync(temporary, file.content, { flag: "wx", mode });
        keepMode(temporary, mode);
      });
    }
    for (const { temporary, target } of staged) await located(target, () => fs.renameSync(temporary, target));
  } finally {
    for (const { temporary } of staged) fs.rmSync(temporary, { force: true });
  }
}

/**
 * A key that is equal for all paths that name the same file.
 * @param {string} path
 */
function identity(path) {
  if (path !== "-" && !fs.existsSync(path)) return path;
  const { dev, ino } = path === "-" ? fs.fstatSync(0, { bigint: true }) : fs.statSync(path, { bigint: true });
  return `${dev}:${ino}`;
}

/** The path without symbolic links, also if the file is new. @param {string} path @returns {string} */
function followed(path) {
  // This throws for a cycle of links.
  if (fs.statSync(path, { throwIfNoEntry: false })) return fs.realpathSync.native(path);
  if (!fs.existsSync(dirname(path))) throw new InputError(`there is no folder ${dirname(path)}`);
  const folder = fs.realpathSync.native(dirname(path));
  const isLink = fs.lstatSync(path, { throwIfNoEntry: false });
  return isLink ? followed(resolve(folder, fs.readlinkSync(path))) : join(folder, basename(path));
}

/**
 * The reason why the file at `target` must not be replaced, or null if it may be written.
 * @param {string} target @param {OutputFile} file @param {string} [chosen]
 */
async function conflict(target, { isDocument }, chosen) {
  if (!fs.existsSync(target)) return null;
  if (!fs.statSync(target).isFile()) return "is a folder or a device";
  fs.accessSync(target, fs.constants.W_OK);
  const bytes = fs.readFileSync(target);
  if (bytes.length === 0) return null;
  if (isDocument) {
    const { text, damage } = decode(bytes, { chosen });
    if (isUneditedCopy(text)) return null;
    return damage
      ? "is not UTF-8, and needs its --encoding to be recognised as a copy that this command wrote"
      : "has text that this command did not write";
  }
  const kind = await kindOf(target, bytes);
  return kind === "picture" || isSigned(bytes) ? null : "exists, and is no picture that this command drew";
}
