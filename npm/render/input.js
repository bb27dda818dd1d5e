// Reads what the user names. The core decides what it is.

import { createReadStream, existsSync, statSync } from "node:fs";
import { fileKind, renderFile, renderName } from "../../pkg/consensus_playground.js";
import { callCoreAsync, scenarioText } from "../../www/core/engine.js";
import { scenarioList } from "../../www/core/json-files.js";
import { addModuleBytes } from "../../www/core/user-modules.js";
import { decode, unpacked } from "../../www/lib/file-text.js";
import { InputError, warn } from "./errors.js";

/**
 * @import { DocumentRun, Subject } from "../../src/page/render.js"
 * @typedef {{document: DocumentRun[], bytes: Buffer, encoding: string, text: string}} Markdown
 */

const BYTES_MAX = 256 << 20;
const HEAD_BYTES = 1 << 18;

/** @param {string} argument @returns {Promise<{subject: Subject} | Markdown>} */
export async function readInput(argument) {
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
  if (kind !== "module") return readText(name, bytes);
  const scenario = await addModuleBytes(bytes);
  return { ...(await callCoreAsync(() => renderFile(name, scenario, true))), bytes, encoding: "utf-8", text: scenario };
}

/** @param {string} name @param {Buffer} bytes @returns {Promise<{subject: Subject} | Markdown>} */
async function readText(name, bytes) {
  const { text, encoding, guess, damage } = decode(bytes);
  const found = damage?.isBinary ? "binary data" : "a damaged character; save the file as UTF-8";
  const refusal = damage && Object.assign(new InputError(`expected UTF-8 text, found ${found}`), damage);
  if (refusal?.isBinary) throw refusal;
  if (guess) warn(`${name} is not UTF-8, and was read as ${guess}; if letters look wrong, save it as UTF-8`);
  const input = await callCoreAsync(() => renderFile(name, text, false));
  if (refusal && !("document" in input)) throw refusal;
  // The copy of a document keeps the damaged bytes.
  if (refusal) warn(`${name}:${refusal.line}:${refusal.column}: ${refusal.message}`);
  return { ...input, bytes, encoding, text };
}

/** @param {string} name @returns {Promise<{subject: Subject}>} */
async function readName(name) {
  if ((await scenarioText(name)) !== null) return { subject: { kind: "built-in", value: name, options: [] } };
  const scenarios = await scenarioList();
  // Most protocols do nothing until a client asks.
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
