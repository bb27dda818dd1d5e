// The last pass over a bundle: it puts a hash of each file's content into the file's name, so that neither a cache nor
// an updated server can answer with another build's file. Only entries, which pages name, keep their names.
//
// The hash comes first, because Git looks for similar files among those whose names end alike. It can then store a
// renamed file as a small difference from its predecessor.
//
// Lazy imports go through a table in the entries, the variable `$build` (www/lib/build.js). Written in place they
// would form cycles, and every change would rename every file.

import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { LISTS, root } from "./replace.mjs";

const LAZY_IMPORT = /\bimport\("\.\/([\w.-]+)\.js"\)/g;
const STATIC_IMPORT = /\b(from|import)"\.\/([\w.-]+\.js)"/g;
/** The entry scripts that third-party pages load. */
const GUESTS = new Set(["auto.js", "element.js"]);
const DIGITS = { name: 8, build: 16 };

/** @param {unknown} value @param {number} digits */
const hashOf = (value, digits) => createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, digits);

/**
 * Describes what a bundle fetches from outside its folder: the build name that the core's WebAssembly modules import,
 * and the text files.
 * @param {string} gluePath beside the package's other files
 */
export function surroundings(gluePath) {
  const pkg = dirname(gluePath);
  const textsIn = (/** @type {string} */ home, /** @type {string} */ folder) =>
    readdirSync(join(home, folder), { recursive: true, encoding: "utf8" })
      .map((name) => `${folder}/${name.replaceAll("\\", "/")}`)
      .filter((path) => /\/(\w[\w.-]*\.(txt|json)|ORDER)$/.test(path))
      .sort();
  const built = [...LISTS, ...textsIn(pkg, "course"), ...textsIn(pkg, "words")];
  built.push("programs/traces.js", "THIRD-PARTY-LICENSES.txt");
  // The index contains a checksum of every Python model, so it stands for all of them.
  built.push("subjects/index.json");
  const read = (/** @type {string} */ folder) => (/** @type {string} */ path) => [
    path,
    readFileSync(join(folder, path), "utf8"),
  ];
  return {
    core: /\bbuild_[\da-f]+\b/.exec(readFileSync(gluePath, "utf8"))?.[0],
    texts: [...textsIn(root, "scenarios").map(read(root)), ...built.map(read(pkg))],
  };
}

/**
 * @param {Map<string, string>} files by their plain names
 * @param {object} bundle
 * @param {string[]} bundle.entries keep their names
 * @param {string[]} bundle.assets workers and style sheets, which `assetAddress` finds
 * @param {string} bundle.holder the script that contains www/lib/build.js
 * @param {boolean} bundle.isLiteral whether a user's bundler must be able to follow the imports
 * @param {ReturnType<typeof surroundings>} outside
 * @returns {Map<string, string>} the files by their final names, and build.txt
 */
export function withHashedNames(files, { entries, assets, holder, isLiteral }, { core, texts }) {
  const id = hashOf([[...files].toSorted(), core, texts], DIGITS.build);
  const identity = { id, query: `?v=${id}`, core, posters: "" };
  const textOf = (/** @type {string} */ name) => files.get(name) ?? fail(`${name} is imported, but not in the bundle`);
  /** @type {(name: string) => boolean} */
  const reachesHolder = (name) =>
    name === holder || [...textOf(name).matchAll(STATIC_IMPORT)].some(([, , other]) => reachesHolder(other));
  /** @type {Map<string, string>} */
  const hashes = new Map();
  /** @type {(name: string) => string} */
  const hashFor = (name) => {
    const hash = hashes.get(name) ?? hashOf(linked(name), DIGITS.name);
    hashes.set(name, hash);
    return hash;
  };
  /** @type {(name: string) => string} */
  const finalName = (name) => {
    if (entries.includes(name)) return name;
    // The hash is enough to distinguish shared chunks, so their names are shortened, unless a lazy import looks them up
    // by name.
    const plain = lazy.has(name.slice(0, -".js".length)) ? name : name.replace(/^shared-.*/, "shared.js");
    return `${hashFor(name)}.${plain}`;
  };

  /** @param {string} name */
  function linked(name, prologue = "") {
    let text = withPrologue(prologue, textOf(name).replace(LAZY_IMPORT, '$$build.load("$1")'));
    if (name === holder) text = withPrologue(HOLDER, text);
    else if (assets.includes(name) && text.includes("$build"))
      text = withPrologue(`var $build=${JSON.stringify({ core })};`, text);
    else if (text.includes("$build")) text = withPrologue(`import{$build}from"./${holder}";`, text);
    return text.replace(STATIC_IMPORT, (_, word, other) => `${word}"./${finalName(other)}"`);
  }

  const lazy = new Set([...files.values()].flatMap((text) => [...text.matchAll(LAZY_IMPORT)].map(([, stem]) => stem)));
  const stems = [...lazy].toSorted();
  const table = isLiteral
    ? `import:n=>({${stems.map((stem) => `"${stem}":()=>import("./${finalName(`${stem}.js`)}")`)}})[n]()`
    : tableOfHashes([...stems.map((stem) => `${stem}.js`), ...assets].map((name) => [name, hashFor(name)]));

  /** @param {string} name */
  function entryText(name) {
    if (reachesHolder(name)) return linked(name, announcement(identity, table, GUESTS.has(name)));
    // A script without imports may contain file names for prefetching, which must be renamed too.
    const text = textOf(name).replace(/"([\w.-]+\.js)"/g, (all, other) =>
      files.has(other) ? `"${finalName(other)}"` : all,
    );
    return text.includes("$build") ? withPrologue(`var $build=${JSON.stringify(identity)};`, text) : text;
  }

  const result = new Map([["build.txt", `${id}\n`]]);
  for (const name of files.keys()) result.set(finalName(name), entries.includes(name) ? entryText(name) : linked(name));
  return result;
}

/**
 * The code that defines `$build`. Chunks run before their entry has filled in its table of files, so a lazy import
 * first waits for a microtask.
 */
const HOLDER =
  "export const $build={load:n=>Promise.resolve().then(()=>$build.import(n)).catch(e=>$build.explain(e))};";

/** @param {string[][]} hashes each with a plain name */
const tableOfHashes = (hashes) =>
  `nameOf:n=>(${JSON.stringify(Object.fromEntries(hashes))})[n]+"."+n,` +
  'import:n=>import("./"+$build.nameOf(n+".js"))';

/**
 * The statement at the start of an entry that fills in `$build`. If a page loads the entries of two builds that share
 * the chunk defining `$build`, the first one wins.
 * @param {object} identity
 * @param {string} table
 * @param {boolean} isGuest
 */
function announcement(identity, table, isGuest) {
  const fields = `${JSON.stringify({ ...identity, isGuest }).slice(1, -1)},entry:import.meta.url,${table}`;
  return `$build.id||Object.assign($build,{${fields}});`;
}

/**
 * Prepends code to a script, but after a library's licence comment, which must stay first.
 * @param {string} prologue @param {string} text
 */
const withPrologue = (prologue, text) => text.replace(/^(\/\*![^]*?\*\/\n)?/, (licence) => licence + prologue);

/** @param {string} message @returns {never} */
function fail(message) {
  throw new Error(message);
}
