// The files that a playground without files carries inside: compressed, in letters.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { LISTS, root } from "./replace.mjs";

/** The licences of all dependencies. */
export const LICENCES = "pkg/THIRD-PARTY-LICENSES.txt";

/** Every file of a folder whose name ends so, by its path. */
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

/** The paths of what the core says in other languages. */
export const wordTables = () => files("pkg/words/zh", ".json");

/** Everything that www/single-file/files.js can be asked for. @param {(path: string) => boolean} [isWanted] */
export function packedFiles(isWanted = () => true) {
  // The page of people's own programs and `render` are not among them, and the built-in node module is inside its
  // protocol's code.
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

/** A path and its file's bytes as letters. */
export const lettersOf = ([path, content]) => [path, gzipSync(content, { level: 9 }).toString("base64")];
