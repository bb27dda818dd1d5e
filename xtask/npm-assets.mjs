// What makes the element fit for bundlers: it names each file that it may fetch as `new URL("…", import.meta.url)`,
// which they follow. The addresses are relative to pkg/npm/.

import { readdirSync } from "node:fs";
import { scenarioTexts, wordTables } from "./letters.mjs";
import { linksTo } from "./replace.mjs";

/** Searching and the course belong to the page. The checkers stay, for `expect history`. @param {string} path */
export const isEmbedded = (path) => !/part_(explore|course)/.test(path);

/**
 * The modules to replace in the bundle, and the files to write beside it as `[name, text]`.
 * @param {string} folder which has the core's modules
 * @param {string} site where links lead; empty for none
 */
export function forBundlers(folder, site) {
  const modules = readdirSync(folder)
    .filter((name) => name.endsWith(".wasm") && isEmbedded(name))
    .sort();
  // A file for each protocol: bundlers would put hundreds of small ones into the script.
  /** @type {Map<string, Record<string, string>>} */
  const scenarios = new Map();
  for (const [path, text] of Object.entries(scenarioTexts())) {
    const [, protocol] = path.split("/");
    scenarios.set(protocol, { ...scenarios.get(protocol), [path]: text });
  }
  const assets = `
    export const MODULES = {${table(modules.map((name) => [`pkg/${name}`, `../${name}`]))}};
    export const SCENARIOS = {${table([...scenarios.keys()].map((protocol) => [protocol, `./${protocol}.json`]))}};
    export const WORDS = {${table(wordTables().map((path) => [path, `../../${path}`]))}};`;
  return {
    replacements: {
      "www/lib/root.js": () => linksTo(site),
      "www/lib/files.js": "www/single-file/asset-files.js",
      "www/single-file/assets.js": () => assets,
    },
    files: [...scenarios].map(([protocol, texts]) => [`${protocol}.json`, `${JSON.stringify(texts, null, 1)}\n`]),
  };
}

/** @param {string[][]} entries each a name and a path */
function table(entries) {
  return entries
    .map(([name, path]) => `${JSON.stringify(name)}: () => new URL(${JSON.stringify(path)}, import.meta.url)`)
    .join(",\n");
}
