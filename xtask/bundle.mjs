// Bundles the page: `node xtask/bundle.mjs GLUE OUT` writes into OUT what index.html
// loads; with `embed` after it, what embed/index.html and the pages of others load to embed a run, and with
// `programs` or `consistency` what the page of that name loads; compare.html shares the latter.
// GLUE is the JavaScript that wasm-bindgen has just
// written, which pkg/ need not hold yet. The bundles share no file, so that none costs another anything.
// With `npm [SITE]` it writes the element for bundlers. The package's other files must lie beside GLUE.
//
// The same sources give the same bytes in every folder.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, posix } from "node:path";
import { build } from "esbuild";
import { surroundings, withHashedNames } from "./hashed-names.mjs";
import { forBundlers } from "./npm-assets.mjs";
import { importInParallel } from "./parallel-imports.mjs";
import { ANY_BROWSER, EMBEDDED, LAZY_STYLES, glue, licensed, replacing, root, shared } from "./replace.mjs";

const [gluePath, out, what = "page", site = ""] = process.argv.slice(2);
const isEmbed = what === "embed";
const npm = what === "npm" ? forBundlers(dirname(gluePath), site) : null;
const isPage = what === "page";
/**
 * Literals in www/embed/first.js that `nameAhead` rewrites: the scripts that a frame prefetches, and the relative path
 * to the root.
 */
const AHEAD = ["frame.js", "player.js"],
  UP = "../";

const replace = replacing({
  ...glue(gluePath),
  // These addresses are relative to pkg/page/ and pkg/embed/. In a published site, those lie in the folder of their
  // version (xtask/src/dist/).
  "www/lib/root.js": () => `const beside = new URL("./", import.meta.url);
    export const assetAddress = (path) => new URL($build.nameOf(path.split("/").pop()), beside);
    export const ROOT = new URL("../../", beside);
    export const SITE = new URL(/\\/version-\\w+\\/$/.test(ROOT.pathname) ? "../" : "./", ROOT);
    export const MANUAL = SITE + (SITE.href === ROOT.href ? "pkg/manual/" : "manual/");
    export const pageAddress = () => location.origin + location.pathname;`,
  ...((isEmbed || npm) && EMBEDDED),
  ...npm?.replacements,
});

/** Each library is a file of its own, which stays as it is when the page changes, and which `serve --sources` needs. */
const VENDOR = readdirSync(join(root, "www/vendor")).map((name) => `www/vendor/${name}`);
const beside = {
  name: "beside",
  setup({ onResolve }) {
    onResolve({ filter: /\/vendor\/[\w-]+\.js$/ }, ({ path }) => ({ path: `./${basename(path)}`, external: true }));
  },
};

/** Every page loads this script from pkg/page/. */
const REFRESH = "www/refresh.js";

/** The main page's script that runs before its first paint, so cannot wait for a chunk. */
const FIRST = "www/first.js";

const embedded = (...names) => names.map((name) => `www/embed/${name}.js`);
const ENTRIES = {
  page: {
    scripts: ["www/main.js"],
    workers: ["www/features/history/history-worker.js", "www/core/search/search-worker.js"],
    styles: ["www/main.css", ...LAZY_STYLES.map((path) => `www/${path}`)],
  },
  embed: {
    scripts: embedded("element", "auto", "frame", "first", "loader"),
    workers: [],
    styles: ["www/embed/frame.css"],
  },
  npm: { scripts: embedded("element", "auto", "loader"), workers: [], styles: [] },
  // This page needs no simulator core, because its runs come from external programs.
  programs: {
    scripts: ["www/programs.js"],
    workers: ["www/pages/programs/traces-worker.js"],
    styles: ["www/programs.css"],
  },
  consistency: {
    scripts: ["www/pages/consistency/main.js", "www/pages/consistency/compare.js"],
    workers: [],
    styles: ["www/pages/consistency/main.css", "www/features/modules/modules.css"],
  },
}[what];
const bundle = (...more) =>
  build({
    ...shared,
    entryPoints: ENTRIES.scripts,
    format: "esm",
    splitting: true,
    chunkNames: "[name]-[hash]",
    plugins: [...(isPage ? [beside, replace] : [replace]), ...more],
  });
const scripts = await bundle(keepingStageWhole((await bundle()).metafile.inputs));
// Each worker is bundled on its own, so that code that it shares with the page does not split the page into more
// chunks.
const workers = await build({
  ...shared,
  entryPoints: ENTRIES.workers,
  entryNames: "[name]",
  format: "esm",
  plugins: [replace],
});
const libraries = await build({
  ...shared,
  entryPoints: isPage ? VENDOR : [],
  entryNames: "[name]",
  format: "esm",
});
const early = await build({
  ...shared,
  ...ANY_BROWSER,
  entryPoints: isPage ? [REFRESH, FIRST] : [],
  entryNames: "[name]",
  format: "esm",
});
const styles = await build({ ...shared, entryPoints: ENTRIES.styles, entryNames: "[name]" });

const files = new Map([scripts, workers, libraries, early, styles].flatMap(licensed));
const { outputs } = scripts.metafile;
// If other scripts depend on a page's entry script, its code moves into a chunk and the entry only imports that chunk,
// so the chunk replaces it. The embed and npm bundles are exempt, because others import their entries by exported
// names.
for (const [path, { entryPoint }] of isEmbed || npm ? [] : Object.entries(outputs)) {
  const holder = Object.values(outputs).find((other) => !other.entryPoint && entryPoint in other.inputs);
  if (!ENTRIES.scripts.includes(entryPoint) || !holder) continue;
  holder.entryPoint = entryPoint;
  delete outputs[path];
  files.delete(basename(path));
}
// The npm package is skipped, because a user's bundler splits it into chunks again.
if (!npm) importInParallel(files, outputs);
const names = newNames(outputs);
if (isEmbed) nameAhead();
const renamed = (text) => [...names].reduce((all, [from, to]) => all.replaceAll(from, to), text);
const [firstStyles = [], ...lazyStyles] = ENTRIES.styles;
const hashed = withHashedNames(
  new Map([...files].map(([name, text]) => [names.get(name) ?? name, renamed(text)])),
  {
    entries: [ENTRIES.scripts, firstStyles, REFRESH, FIRST].flat().map((path) => basename(path)),
    assets: [...ENTRIES.workers, ...lazyStyles].map((path) => basename(path)),
    holder: names.get(basename(Object.keys(outputs).find((path) => "www/lib/build.js" in outputs[path].inputs))),
    isLiteral: Boolean(npm),
  },
  surroundings(gluePath),
);
rmSync(out, { recursive: true, force: true });
mkdirSync(out, { recursive: true });
for (const [name, text] of [...hashed, ...(npm?.files ?? [])]) writeFileSync(join(out, name), text);

/**
 * An esbuild plugin that makes lazy scripts import all the modules common to every page with a stage. Otherwise the
 * first load would be split into one chunk per set of importers, which means more requests and worse compression.
 */
function keepingStageWhole(inputs) {
  const reached = (path, seen = new Set()) => {
    if (seen.has(path) || !inputs[path]) return seen;
    seen.add(path);
    for (const { kind, path: other } of inputs[path].imports) if (kind === "import-statement") reached(other, seen);
    return seen;
  };
  const hosts = [...ENTRIES.scripts, "www/embed/player.js"]
    .map((path) => reached(path))
    .filter((modules) => modules.has("www/stage/stage.js"));
  const common = [...(hosts[0] ?? [])].filter((path) => hosts.every((modules) => modules.has(path)));
  const imports = common.map((path) => `import ${JSON.stringify(join(root, path.replace(/^replaced:/, "")))};`);
  const lazy = ["layouts", "parts"]
    .flatMap((folder) => inputs[`www/drawing/${folder}/index.js`]?.imports ?? [])
    .filter(({ kind }) => kind === "dynamic-import")
    .map(({ path }) => join(root, path));
  lazy.push(join(root, "www/run/narrator.js"));
  lazy.push(join(root, "www/embed/code.js"), join(root, "www/stage/input/inbox-buttons.js"));
  // The main page always loads the stage, so each of its lazy scripts that uses any of the common code can import all
  // of it.
  const usesCommon = (path) => [...reached(path)].some((other) => common.includes(other));
  for (const { kind, path } of isPage ? Object.values(inputs).flatMap((input) => input.imports) : [])
    if (kind === "dynamic-import" && usesCommon(path)) lazy.push(join(root, path));
  return {
    name: "stage",
    setup({ onLoad }) {
      onLoad({ filter: /\.js$/ }, ({ path }) =>
        lazy.includes(path) ? { contents: [readFileSync(path, "utf8"), ...imports].join("\n") } : null,
      );
    },
  };
}

/**
 * Rewrites the bundled www/embed/first.js, which an embedded iframe runs first. It then prefetches every chunk of the
 * iframe's other scripts, and its relative path to the root has the one more level that the bundle's folder needs.
 */
function nameAhead() {
  const of = (name) => Object.keys(outputs).find((path) => outputs[path].entryPoint === posix.join("www/embed", name));
  const chunksOf = (name) => [...needs(outputs, of(name))].map((path) => basename(path));
  const first = basename(of("first.js"));
  for (const [written, bundled] of [...AHEAD.map((name) => [[name], chunksOf(name)]), [UP, `${UP}${UP}`]]) {
    const parts = files.get(first).split(JSON.stringify(written));
    if (parts.length !== 2) throw new Error(`www/embed/first.js has not one ${JSON.stringify(written)}`);
    files.set(first, parts.join(JSON.stringify(bundled)));
  }
}

/**
 * Gives the output files names that do not change with their content. An entry is named after its source, and a chunk
 * after the entries that import it. The chunk that all scripts import gets a short name, because each of them contains
 * that name.
 */
function newNames(outputs) {
  const entries = Object.entries(outputs).filter(([, { entryPoint }]) => entryPoint);
  const source = (path) => basename(outputs[path].entryPoint, ".js");
  // Entries that import nothing, such as the tables of translated texts, do not count.
  const standing = entries.filter(([entry]) => needs(outputs, entry).size > 1);
  const names = new Map();
  for (const [path, { entryPoint }] of Object.entries(outputs)) {
    const users = entries.filter(([entry]) => needs(outputs, entry).has(path));
    const needers = users.length === standing.length ? [] : users.map(([entry]) => source(entry)).sort();
    const name = entryPoint ? source(path) : ["shared", ...needers].join("-");
    if ([...names.values()].includes(`${name}.js`)) throw new Error(`two chunks would be called ${name}.js`);
    names.set(basename(path), `${name}.js`);
  }
  return names;
}

/** A file's static imports, direct and indirect. */
function needs(outputs, path, seen = new Set()) {
  if (seen.has(path)) return seen;
  seen.add(path);
  for (const { kind, path: other, external } of outputs[path].imports) {
    if (kind === "import-statement" && !external) needs(outputs, other, seen);
  }
  return seen;
}
