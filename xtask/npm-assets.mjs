// Adapts the custom element and the core to bundlers, by naming each file that they may fetch as `new URL("…",
// import.meta.url)`, a form that bundlers follow. The addresses are relative to pkg/npm/.

import { readFileSync, readdirSync } from "node:fs";
import { basename } from "node:path";
import { frozenRuns, scenarioTexts, wordTables } from "./letters.mjs";
import { linksTo } from "./replace.mjs";

/**
 * True for the files that an embedded run may need. Searching, the course and answers are only for the main page. The
 * checkers are included, for `expect history`.
 * @param {string} path
 */
export const isEmbedded = (path) => !/part_(explore|course|render)|^pkg\/(search|endings|questions)\./.test(path);

/**
 * The modules to replace in the bundle, and the files to write beside it as `[name, text]`.
 * @param {string} folder which has the core's modules
 * @param {string} site where links lead; empty for none
 */
export function forBundlers(folder, site) {
  const fetched = readdirSync(`${folder}/subjects`).sort();
  const modules = readdirSync(folder)
    .filter((name) => name.endsWith(".wasm") && isEmbedded(name))
    .sort();
  // The files are merged into one per protocol, because bundlers would inline hundreds of small files into the script.
  /** @type {Map<string, Record<string, string>>} */
  const scenarios = new Map();
  for (const [path, text] of Object.entries(scenarioTexts())) {
    const [, protocol] = path.split("/");
    scenarios.set(protocol, { ...scenarios.get(protocol), [path]: text });
  }
  const models = fetched
    .filter((name) => name.endsWith(".json"))
    .map((name) => [`pkg/subjects/${name}`, readFileSync(`${folder}/subjects/${name}`, "utf8")]);
  scenarios.set("subjects", Object.fromEntries(models));
  // A comparison offers the subjects by their names.
  const terms = JSON.parse(readFileSync(`${folder}/words/terms.json`, "utf8"));
  const subjects = JSON.stringify(terms, ["families", "subjects", "id", "protocol", "name", "en", "zh"]);
  const words = [
    ...[...wordTables(), ...frozenRuns()].map((path) => [path, `../../${path}`]),
    ["pkg/words/terms.json", "./terms.json"],
  ];
  const assets = `
    export const MODULES = {${table(modules.map((name) => [`pkg/${name}`, `../${name}`]))}};
    export const SCENARIOS = {${table([...scenarios.keys()].map((protocol) => [protocol, `./${protocol}.json`]))}};
    export const WORDS = {${table(words)}};`;
  const protocols = modules.flatMap((name) => /^protocol_(\w+)/.exec(name)?.[1] ?? []);
  const coreFiles = `// The files that npm/core.js fetches by name.
export const PROTOCOLS = {${table(protocols.map((id) => [id, `../protocol_${id}.wasm`]))}};
export const FROZEN = {${table(frozenRuns().map((path) => [basename(path, ".json"), `../../${path}`]))}};\n`;
  return {
    replacements: {
      "www/lib/root.js": () => linksTo(site),
      "www/lib/files.js": "www/single-file/asset-files.js",
      "www/single-file/assets.js": () => assets,
    },
    files: [
      ["core-files.js", coreFiles],
      ["terms.json", `${subjects}\n`],
      ...[...scenarios].map(([protocol, texts]) => [`${protocol}.json`, `${JSON.stringify(texts, null, 1)}\n`]),
    ],
  };
}

/** @param {string[][]} entries each a name and a path */
function table(entries) {
  return entries
    .map(([name, path]) => `${JSON.stringify(name)}: () => new URL(${JSON.stringify(path)}, import.meta.url)`)
    .join(",\n");
}
