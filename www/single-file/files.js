// Replaces lib/files.js in the single-file build, where modules and texts are unpacked from the HTML file itself.

import { lettersOf } from "./packed.js";

/** The name of the packed file that holds all the texts that a page may request, by their paths. */
const TEXTS = "texts.json";

/** @type {Map<string, Promise<WebAssembly.Module>>} */
const modules = new Map();
/** @type {Promise<Record<string, string>> | null} */
let texts = null;

/**
 * A module of the core.
 * @param {string} path
 */
export function compiled(path) {
  let module = modules.get(path);
  if (!module) {
    module = unpacked(path)
      .then((answer) => answer.arrayBuffer())
      .then((bytes) => WebAssembly.compile(bytes));
    modules.set(path, module);
  }
  return module;
}

/**
 * The content of a packed text file; null if there is none at that path.
 * @param {string} path
 */
export async function textOf(path) {
  texts ??= unpacked(TEXTS).then((answer) => answer.json());
  const known = await texts;
  return Object.hasOwn(known, path) ? known[path] : null;
}

/** @param {string} path */
async function unpacked(path) {
  const letters = lettersOf(path);
  if (letters === null) throw new Error(`this file holds no ${path}`);
  const bytes = Uint8Array.from(atob(letters), (letter) => letter.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")));
}
