// Reads the file or built-in run that the user names as input. The core detects which kind of input it is.

import { createReadStream, existsSync, statSync } from "node:fs";
import { fileKind, renderFile, renderName } from "../../pkg/consensus_playground.js";
import { callCoreAsync, scenarioText } from "../../www/core/engine.js";
import { scenarioList } from "../../www/core/json-files.js";
import { addModuleBytes } from "../../www/core/user-modules.js";
import { decode, unpacked } from "../../www/lib/file-text.js";
import { InputError, warn } from "./errors.js";

/**
 * @import { DocumentRun, Subject } from "../../crates/web/types/render.js"
 * @typedef {{document: DocumentRun[], bytes: Buffer, encoding: string, text: string}} Markdown
 */

const BYTES_MAX = 256 << 20;
const HEAD_BYTES = 1 << 18;

/** @type {Record<import("../../www/lib/file-text.js").Cause, (encoding: string) => string>} */
const REFUSALS = {
  unknown: () =>
    "the file is not UTF-8; save it as UTF-8, or name its encoding, such as --encoding gbk or --encoding windows-1252",
  binary: () =>
    "the file is not UTF-8 text, and may be binary data; for UTF-16 without a byte-order mark, give --encoding utf-16le",
  marked: (encoding) =>
    `the file has the byte-order mark of ${encoding}, but this character is damaged; save the file again`,
  chosen: (encoding) =>
    `the file is not valid ${encoding}; save it as UTF-8, or give --encoding the encoding that it has`,
};

/** @param {string} argument @param {string} [chosen] an encoding @returns {Promise<{subject: Subject} | Markdown>} */
export async function readInput(argument, chosen) {
  if (argument !== "-" && !existsSync(argument)) return readName(argument);
  // A folder or a program may have the name of a protocol.
  const builtIn = () => readName(argument).catch(() => null);
  const isFolder = argument !== "-" && statSync(argument).isDirectory();
  const instead = isFolder && (await builtIn());
  if (instead) return instead;
  const [name, bytes] = [argument.replace(/\.gz$/i, ""), await readBytes(argument)];
  const kind = await kindOf(name, bytes);
  if (kind === "spreadsheet") throw new InputError("expected a run, a protocol or Markdown, found a spreadsheet");
  const named = kind === "unknown" ? await builtIn() : null;
  if (named) return named;
  if (kind !== "module") return readText(name, bytes, chosen);
  const scenario = await addModuleBytes(bytes);
  return { ...(await callCoreAsync(() => renderFile(name, scenario, true))), bytes, encoding: "utf-8", text: scenario };
}

/** @param {string} name @param {Buffer} bytes @param {string} [chosen] @returns {Promise<{subject: Subject} | Markdown>} */
async function readText(name, bytes, chosen) {
  const { text, encoding, isAmbiguous, damage } = decode(bytes, { chosen });
  if (damage) throw Object.assign(new InputError(REFUSALS[damage.cause](encoding.toUpperCase())), damage);
  if (isAmbiguous) warn(`${name} is valid UTF-8, and was read as UTF-8, not as ${chosen?.toUpperCase()}`);
  return { ...(await callCoreAsync(() => renderFile(name, text, false))), bytes, encoding, text };
}

/** @param {string} name @returns {Promise<{subject: Subject}>} */
async function readName(name) {
  if ((await scenarioText(name)) !== null) return { subject: { kind: "built-in", value: name, options: [] } };
  const scenarios = await scenarioList();
  // A protocol's name selects its first built-in scenario, because most protocols do nothing until a client sends a
  // request.
  const first = scenarios.find(({ subject }) => subject === name);
  if (first) return { subject: { kind: "built-in", value: first.id, options: [] } };
  const known = scenarios.map(({ id }) => id).join("\n");
  return callCoreAsync(() => renderName(name, known));
}

/** @param {string} name @param {Uint8Array} bytes */
export const kindOf = (name, bytes) => callCoreAsync(() => fileKind(name, bytes.subarray(0, HEAD_BYTES)));

/** @param {string} path */
export const readModule = async (path) => addModuleBytes(await readBytes(path));

/** @param {string} path `-` for standard input */
async function readBytes(path) {
  const tooLong = new InputError(`an input has at most ${BYTES_MAX >> 20} MiB`);
  const parts = [];
  let size = 0;
  for await (const part of path === "-" ? process.stdin : createReadStream(path)) {
    parts.push(part);
    if ((size += part.length) > BYTES_MAX) throw tooLong;
  }
  const file = await unpacked(new File(parts, path), BYTES_MAX).catch(() => {
    throw new InputError("the gzip data is damaged");
  });
  if (file.size > BYTES_MAX) throw tooLong;
  return Buffer.from(await file.arrayBuffer());
}
