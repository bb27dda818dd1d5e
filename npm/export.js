// `npx consensus-playground export DIR`: writes the files that a site must host. A manifest in DIR has the hash of each
// written file, and a later export replaces or removes only files that still have that hash.

import { createHash } from "node:crypto";
import { lstatSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, posix, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { fail, keepMode, readArguments } from "./command.js";
import { isCrateFile } from "./crate-files.js";
import { POSTER_SCRIPTS, builtInRuns, postersOf, withPosters } from "./posters.js";

const ROOT = fileURLToPath(new URL("../", import.meta.url));
const USAGE = `Writes the files that a site must host, for the page and for embedded runs,
with a poster for each built-in run.

Usage: npx consensus-playground export DIR

  -h, --help  Prints this help

An earlier export in DIR is updated. Files that you added or edited are never changed.`;
const MANIFEST = "consensus-playground-export.json";
const PAGES = ["index.html", "compare.html", "consistency.html", "programs.html", "embed/index.html"];
const FOLDERS = ["pkg", "scenarios", "q"];
/**
 * Matches the files that are not exported: those for Node and bundlers, and Markdown, which a site generator would take
 * for pages.
 */
const UNHOSTED =
  /^pkg\/(npm\/|render\/|part_render|[^/]*\.(js|html)$|(checksum|sources)\.txt$|package\.json$)|\.(ts|md)$/;
/** No name begins with a dot, so such a path stays inside its folder. */
const PLAIN_PATH = /^[\w-][\w.-]*(\/[\w-][\w.-]*)*$/;
const CONFLICTS_SHOWN = 5;

/** @typedef {Map<string, string[]>} Manifest the hashes that an export may have left at each path */

/** @param {string[]} words */
export async function run(words) {
  const { positionals } = readArguments(words, {}, USAGE);
  const [folder] = positionals;
  if (!folder || positionals.length > 1) fail(`expected one folder\n\n${USAGE}`);
  const [top] = relative(ROOT, folder).split(/[/\\]/);
  if (top === "" || FOLDERS.includes(top)) fail(`${folder} is part of the package; name a folder of your site`);
  try {
    if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() === false)
      fail(`${folder} is a file; expected a folder`);
    const files = hostedFiles();
    // Checks for conflicting files now, before the slow drawing of the posters.
    plan(folder, files);
    const runs = builtInRuns();
    console.error(`Drawing the posters of ${runs.length} built-in runs…`);
    for (const [path, content] of await postersOf(runs)) files.set(path, content);
    const { written, removed } = update(folder, files);
    console.log(`Exported ${files.size} files to ${folder}: ${written} written, ${removed} removed.`);
    console.log('Where HOST is its address, load <script type="module" src="HOST/pkg/embed/auto.js"></script>');
  } catch (error) {
    fail(`cannot export to ${folder}: ${/** @type {Error} */ (error).message}`);
  }
}

/** @param {string} path */
const isHosted = (path) => PLAIN_PATH.test(path) && !UNHOSTED.test(path) && !isCrateFile(path);

/** @returns {Map<string, Buffer>} */
function hostedFiles() {
  const paths = FOLDERS.flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true }).map((name) => `${folder}/${name}`.replaceAll("\\", "/")),
  ).filter((path) => isHosted(path) && statSync(join(ROOT, path)).isFile());
  const licences = readdirSync(ROOT).filter((name) => name.startsWith("LICENSE-"));
  return new Map([...paths.toSorted(), ...licences, ...PAGES].map((path) => [path, hostedContent(path)]));
}

/** @param {string} path */
function hostedContent(path) {
  const content = readFileSync(join(ROOT, path));
  return POSTER_SCRIPTS.includes(path) ? Buffer.from(withPosters(String(content))) : content;
}

/** Compares the folder with the files, and exits if a user's file is in the way. @param {string} folder @param {Map<string, Buffer>} files */
function plan(folder, files) {
  const earlier = readManifest(folder);
  const wanted = new Map([...files].map(([path, content]) => [path, hashOf(content)]));
  const found = new Map([...new Set([...earlier.keys(), ...files.keys()])].map((path) => [path, hashAt(folder, path)]));
  const isOurs = (/** @type {string} */ path) => earlier.get(path)?.includes(found.get(path) ?? "");
  const changed = new Map([...files].filter(([path]) => found.get(path) !== wanted.get(path)));
  const conflicts = [...changed.keys()].filter((path) => found.get(path) !== null && !isOurs(path));
  if (conflicts.length > 0) refuse(folder, conflicts);
  return { earlier, wanted, changed, isOurs };
}

/** @param {string} folder @param {Map<string, Buffer>} files */
function update(folder, files) {
  const { earlier, wanted, changed, isOurs } = plan(folder, files);
  // A user's file that equals ours, such as a licence, stays the user's.
  const owned = [...wanted].filter(([path]) => changed.has(path) || isOurs(path));
  // While files are replaced, the manifest lists both their old and new hashes, because an interruption can leave
  // either content.
  const during = new Map(earlier);
  for (const [path, hash] of owned) during.set(path, [hash, ...(earlier.get(path) ?? [])]);
  writeManifest(folder, during);
  for (const [path, content] of changed) replace(join(folder, path), content);
  const obsolete = [...earlier.keys()].filter((path) => !files.has(path) && isOurs(path));
  for (const path of obsolete) rmSync(join(folder, path));
  writeManifest(folder, new Map(owned.map(([path, hash]) => [path, [hash]])));
  return { written: changed.size, removed: obsolete.length };
}

/** @param {string} folder @param {string[]} paths */
function refuse(folder, paths) {
  const lines = paths.slice(0, CONFLICTS_SHOWN).map((path) => join(folder, path));
  if (paths.length > lines.length) lines.push(`and ${paths.length - lines.length} more`);
  return fail(
    `nothing was written, because files or links that you added or edited are in the way of:\n  ${lines.join("\n  ")}\n` +
      `Move them, or name a new folder such as ${join(folder, "playground")}`,
  );
}

/** @param {Buffer} content */
const hashOf = (content) => createHash("sha256").update(content).digest("hex");

/**
 * The hash of a file; null if the path is free; "blocked" if a link, or the wrong kind of entry, is on the way.
 * @param {string} folder
 * @param {string} path
 */
function hashAt(folder, path) {
  let walked = "";
  for (const name of path.split("/")) {
    walked = posix.join(walked, name);
    const entry = lstatSync(join(folder, walked), { throwIfNoEntry: false });
    if (!entry) return null;
    if (!(walked === path ? entry.isFile() : entry.isDirectory())) return "blocked";
  }
  return hashOf(readFileSync(join(folder, path)));
}

/** @param {string} folder @returns {Manifest} */
function readManifest(folder) {
  if (hashAt(folder, MANIFEST) === null) return new Map();
  const isHash = (/** @type {string} */ text) => /^[\da-f]{64}$/.test(text);
  try {
    const entries = Object.entries(JSON.parse(readFileSync(join(folder, MANIFEST), "utf8")).sha256);
    if (entries.every(([path, hashes]) => PLAIN_PATH.test(path) && hashes.every(isHash))) return new Map(entries);
  } catch {
    // The manifest is malformed, so no export wrote it. It is refused below.
  }
  return refuse(folder, [MANIFEST]);
}

/** @param {string} folder @param {Manifest} manifest */
function writeManifest(folder, manifest) {
  replace(join(folder, MANIFEST), `${JSON.stringify({ sha256: Object.fromEntries(manifest) }, null, 1)}\n`);
}

/** Writes a file in one step, since a server may be reading the folder. @param {string} path @param {Buffer | string} content */
function replace(path, content) {
  mkdirSync(dirname(path), { recursive: true });
  const partial = `${path}.${process.pid}.partial`;
  writeFileSync(partial, content, { flag: "wx" });
  keepMode(partial, statSync(path, { throwIfNoEntry: false })?.mode);
  renameSync(partial, path);
}
