// The files that a self-contained build of the playground embeds, compressed with gzip and encoded as base64.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { LISTS, root } from "./replace.mjs";

/** The licences of all dependencies. */
export const LICENCES = "pkg/THIRD-PARTY-LICENSES.txt";

/** The sorted paths of all files below a folder whose names end in `end`. */
const files = (folder, end) =>
  readdirSync(join(root, folder), { recursive: true })
    .map((name) => `${folder}/${name.replaceAll("\\", "/")}`)
    .filter((path) => path.endsWith(end))
    .sort();

/** The scenarios' texts, by their paths. */
export function scenarioTexts() {
  return Object.fromEntries(files("scenarios", ".txt").map((path) => [path, readFileSync(join(root, path), "utf8")]));
}

/** The paths of the files that short links need. */
export const frozenRuns = () => files("scenarios/frozen", ".json");

/** The paths of the translation tables for the core's messages. */
export const wordTables = () => files("pkg/words/zh", ".json");

/** Everything that www/single-file/files.js can be asked for. @param {(path: string) => boolean} [isWanted] */
export function packedFiles(isWanted = () => true) {
  // The modules of the page for external programs and of `render` are left out. So are the node modules: the built-in
  // one is embedded in its protocol's code.
  const modules = files("pkg", ".wasm").filter((path) => !/^pkg\/(programs\/|modules\/|part_render)/.test(path));
  const packed = new Map(modules.filter(isWanted).map((path) => [path, readFileSync(join(root, path))]));
  const lists = ["pkg/words/terms.json", ...LISTS.map((name) => `pkg/${name}`)];
  const others = [
    ...files("pkg/course", ""),
    ...wordTables(),
    ...frozenRuns(),
    ...files("pkg/subjects", ".json"),
    ...lists,
    LICENCES,
  ];
  const texts = Object.fromEntries(
    others.filter(isWanted).map((path) => [path, readFileSync(join(root, path), "utf8")]),
  );
  packed.set("texts.json", JSON.stringify({ ...scenarioTexts(), ...texts }));
  return packed;
}

/** Returns a file's path with its content compressed and encoded as base64. */
export const lettersOf = ([path, content]) => [path, gzipSync(content, { level: 9 }).toString("base64")];
