// Replaces lib/files.js in the npm package. Files are referenced by URLs that bundlers can resolve, and scenarios are
// grouped by protocol.

import { failDownload } from "../lib/build.js";
import { downloadModule, downloadText } from "../lib/download.js";
import { MODULES, SCENARIOS, WORDS } from "./assets.js";

/** @type {Map<string, Promise<Record<string, string>>>} */
const scenarios = new Map();

/**
 * A module of the core.
 * @param {string} path
 */
export async function compiled(path) {
  return Object.hasOwn(MODULES, path) ? downloadModule(MODULES[path]()) : failDownload(path);
}

/**
 * A scenario's text, a subject, frozen runs, or a table of words; null where there is none of that name.
 * @param {string} path
 */
export async function textOf(path) {
  if (Object.hasOwn(WORDS, path)) return fetched(WORDS[path]());
  const protocol = path.split("/")[1];
  if (!Object.hasOwn(SCENARIOS, protocol)) return null;
  const texts = scenarios.get(protocol) ?? fetched(SCENARIOS[protocol]()).then(JSON.parse);
  scenarios.set(protocol, texts);
  texts.catch(() => scenarios.delete(protocol));
  const known = await texts;
  return Object.hasOwn(known, path) ? known[path] : null;
}

/** @param {URL} address */
const fetched = async (address) => (await downloadText(address)) ?? failDownload(address.pathname);
