// The common parts of the page's bundles: the folder, the settings, and modules whose text in a bundle
// is not that of their file.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join, posix, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { olderStyles } from "./older-styles.mjs";

export const root = resolve(dirname(fileURLToPath(import.meta.url)), "..");

/** The oldest supported browsers, as docs/limits.md names them. */
export const BROWSERS = { chrome: "110", safari: "16.4", ios: "16.4", firefox: "115" };

/** The options for a script that shows the poster to an older browser, or tells it that it is too old. */
export const ANY_BROWSER = { target: "es2017", supported: { "import-meta": true, "dynamic-import": true } };

export const shared = {
  absWorkingDir: root,
  outdir: "page",
  bundle: true,
  minify: true,
  charset: "utf8",
  legalComments: "none",
  logLevel: "warning",
  write: false,
  metafile: true,
  target: ["es2022", ...Object.entries(BROWSERS).map((browser) => browser.join(""))],
  plugins: [olderStyles],
};

/** The generated lists in pkg/ that the page fetches. */
export const LISTS = ["scenarios", "lessons", "thumbnails", "questions", "search", "endings"].map(
  (name) => `${name}.json`,
);

/** The style sheets that `addStyles` loads, below www/. In a bundle they keep only their file names. */
export const LAZY_STYLES = [
  ...["history", "course", "explore", "editor", "modules", "steps"].map((name) => `features/${name}/${name}.css`),
  "ui/caption.css",
  "ui/search-report.css",
  "features/code/code.css",
  "features/design-table/design-table.css",
  "features/ending/ending.css",
  "features/failures/failures.css",
  "pages/main/forms.css",
  "pages/main/overlays.css",
  "features/why/why.css",
];

/** The libraries that the page ships, by their folder in node_modules. All of CodeMirror's packages have one licence. */
const LIBRARIES = {
  "@codemirror/view": "CodeMirror, codemirror.net",
  "lit-html": "lit-html, lit.dev",
  "client-zip": "client-zip, github.com/Touffy/client-zip",
  minisearch: "MiniSearch, github.com/lucaong/minisearch",
  stemmer: "stemmer, github.com/words/stemmer",
};

/** @param {string} folder of a package in node_modules */
function licenceOf(folder) {
  const path = join(root, "node_modules", folder);
  const name = readdirSync(path).find((file) => file.toUpperCase().startsWith("LICENSE"));
  return readFileSync(join(path, name), "utf8").trim();
}

/** The licences of these libraries, which must go wherever their code goes. */
export const notice = (folders = Object.keys(LIBRARIES)) =>
  folders.map((folder) => `${LIBRARIES[folder]}\n\n${licenceOf(folder)}`).join("\n\n");

/** The files of a build as `[name, text]`. One that holds a library's code begins with its licence. */
export function licensed({ outputFiles, metafile }) {
  return outputFiles.map(({ path, text }) => {
    const inputs = Object.entries(metafile.outputs[posix.join(shared.outdir, basename(path))].inputs);
    const folders = Object.keys(LIBRARIES).filter((folder) =>
      inputs.some(([input, { bytesInOutput }]) => bytesInOutput > 0 && input.includes(`node_modules/${folder}/`)),
    );
    return [basename(path), folders.length > 0 ? `/*!\n${notice(folders)}\n*/\n${text}` : text];
  });
}

/**
 * Rewrites of the JavaScript that wasm-bindgen generates. Each lets a bundle leave out code that the page never runs.
 * @type {[RegExp, string][]}
 */
const GLUE_REWRITES = [
  // These side effects would keep unused classes.
  [/^if \(Symbol\.dispose\).*$/gm, ""],
  [/new FinalizationRegistry/g, "/* @__PURE__ */ new FinalizationRegistry"],
  // The page always passes a compiled module.
  [
    /if \(typeof Response[^]*?\n    \} else \{\n([^]*?)\n    \}\n\n    function expectedResponseType[^]*?\n    \}\n/,
    "$1\n",
  ],
  [/if \(typeof module_or_path === 'string'[^]*?\n    \}\n/, ""],
  [/if \(Object\.getPrototypeOf\(module_or_path\)[^]*?instead'\)\s*\}/, "({ module_or_path } = module_or_path);"],
  [/new URL\([^)]*import\.meta\.url\)/g, "null"],
  // Every supported browser has `encodeInto`.
  [/^if \(!\('encodeInto' in[^]*?^\}/m, ""],
];

/** @param {string} written by wasm-bindgen */
export const trimGlue = (written) =>
  GLUE_REWRITES.reduce((text, [pattern, replacement]) => {
    if (text.search(pattern) < 0)
      throw new Error(`wasm-bindgen's glue no longer matches ${pattern}; update GLUE_REWRITES in xtask/replace.mjs`);
    return text.replace(pattern, replacement);
  }, written);

/** The replacement for wasm-bindgen's glue. @param {string} path */
export const glue = (path) => ({ "pkg/consensus_playground.js": () => trimGlue(readFileSync(path, "utf8")) });

/**
 * Generates a module that exports a function `name`, which returns the bundled text of the style sheet at `path`. It is
 * for style sheets that a script creates.
 */
async function sheetOf(path, name) {
  const {
    outputFiles: [{ text }],
  } = await build({ ...shared, entryPoints: [path] });
  return `export const ${name} = async () => ${JSON.stringify(text)};`;
}

/**
 * The exports of www/lib/root.js for a bundle that is not served from the playground's site.
 * @param {string} site an address, or empty
 */
export const linksTo = (site) => `const site = ${JSON.stringify(site)};
  export const SITE = site ? new URL(site) : null;
  export const MANUAL = site ? site + "manual/" : null;`;

/** The modules that are replaced in the bundle for embedded runs. */
export const EMBEDDED = {
  "www/embed/styles.js": () => sheetOf("www/embed/styles.css", "embedStyles"),
  "www/embed/bands-styles.js": () => sheetOf("www/embed/bands-styles.css", "bandsStyles"),
  "www/embed/code-styles.js": () => sheetOf("www/embed/code-styles.css", "codeStyles"),
  "www/embed/table-styles.js": () => sheetOf("www/embed/table-styles.css", "tableStyles"),
  "www/embed/overlay-styles.js": () => sheetOf("www/embed/overlay-styles.css", "overlayStyles"),
};

/**
 * An esbuild plugin that replaces modules.
 * @param {Record<string, string | (() => string | Promise<string>)>} replacements by a module's path below the root:
 *   the path of another file, or a function that returns the text
 */
export function replacing(replacements) {
  // Without this check, a module that was moved would silently be bundled instead of its replacement.
  const missing = Object.keys(replacements).find((path) => !existsSync(join(root, path)));
  if (missing) throw new Error(`${missing} is to be replaced in a bundle, but there is no such file`);
  const names = new Map(Object.keys(replacements).map((name) => [join(root, name), name]));
  return {
    name: "replace",
    setup({ onLoad, onResolve }) {
      onResolve({ filter: /\.js$/ }, ({ path, resolveDir }) => {
        const name = names.get(resolve(resolveDir, path));
        if (name === undefined) return undefined;
        const other = replacements[name];
        return typeof other === "string" ? { path: join(root, other) } : { path: name, namespace: "replaced" };
      });
      onLoad({ filter: /./, namespace: "replaced" }, async ({ path }) => ({ contents: await replacements[path]() }));
    },
  };
}
