// Builds the playground as one HTML file that works from a disk: `node xtask/packed.mjs OUT [SITE]`. The file contains
// everything, compressed: the main, comparison and consistency pages, the core and every protocol, the scenarios and
// the workers. SITE is the address of a public playground, to which shared links point; without it a link is only its
// text, with no address.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { lettersOf, packedFiles } from "./letters.mjs";
import { ANY_BROWSER, LAZY_STYLES, glue, linksTo, notice, replacing, root, shared } from "./replace.mjs";

const [out, site = ""] = process.argv.slice(2);
const GLUE = "pkg/consensus_playground.js";
/** The Content Security Policy. It forbids all network requests, whoever wrote the run that is opened. */
const POLICY =
  "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; style-src 'unsafe-inline'; " +
  "img-src data: blob:; worker-src blob:; base-uri 'none'; form-action 'none'";

const read = (path) => readFileSync(join(root, path), "utf8");

/** Bundles a script or style sheet into one text that needs no other file. */
async function whole(entry, texts = {}, target = {}) {
  const {
    outputFiles: [{ text }],
  } = await build({
    ...shared,
    entryPoints: [entry],
    format: "iife",
    plugins: [...shared.plugins, replacing({ ...glue(join(root, GLUE)), ...texts })],
    ...target,
  });
  return text;
}

const BESIDE = { "www/lib/files.js": "www/single-file/worker-files.js" };
const texts = {
  HISTORY_WORKER: await whole("www/features/history/history-worker.js", BESIDE),
  SEARCH_WORKER: await whole("www/core/search/search-worker.js", BESIDE),
  STYLES: Object.fromEntries(await Promise.all(LAZY_STYLES.map(async (path) => [path, await whole(`www/${path}`)]))),
};
const script = await whole("www/single-file/main.js", {
  "www/lib/files.js": "www/single-file/files.js",
  "www/lib/workers.js": "www/single-file/workers.js",
  "www/single-file/texts.js": () =>
    Object.entries(texts)
      .map(([name, text]) => `export const ${name} = ${JSON.stringify(text)};`)
      .join("\n"),
  "www/lib/root.js": () => `${linksTo(site)}
    const view = new URLSearchParams(location.search).get("view");
    const file = ["compare", "consistency"].includes(view) ? view + ".html" : "./";
    export const pageAddress = () => (SITE ? new URL(file, SITE).href : "");`,
});

// The poster (the picture shown while the page loads) is removed, because nothing has to be fetched.
const page = read("index.html").replace(/ *<div id="poster">[^]*?(?= *<\/main>)/, ""),
  comparison = read("compare.html"),
  figure = read("consistency.html");
/** Extracts a page's body, without the leading advice to start a server, which the single file does not need. */
const body = (html) => /<\/fieldset>([^]*?)\s*<script/.exec(html.replace(/ *<noscript>.*\n/, ""))[1];
const className = (html) => /<body class="([^"]*)"/.exec(html)?.[1] ?? "";
const head = /<head>([^]*?)<\/head>/
  .exec(page)[1]
  .split("\n")
  .filter((line) => !/rel="(stylesheet|modulepreload|preload)"|<script/.test(line))
  .join("\n")
  .trim();
const html = `<!doctype html>
<!--
${notice()}
-->
<html lang="en">
<head>
  <meta http-equiv="Content-Security-Policy" content="${POLICY}">
  ${head}
  <style data-view="page">${inside(await whole("www/main.css"), "style")}</style>
  <style data-view="comparison figure">${inside(await whole("www/pages/consistency/main.css"), "style")}</style>
</head>
<body>
  ${/<noscript>.*<\/noscript>/.exec(comparison)[0]}
  <template id="page" class="${className(page)}">${body(page)}
  </template>
  <template id="comparison" class="${className(comparison)}">${body(comparison)}
  </template>
  <template id="figure" class="${className(figure)}">${body(figure)}
  </template>
${[...packedFiles()]
  .map(lettersOf)
  .map(([path, letters]) => `  <script type="text/plain" data-file="${path}">${letters}</script>`)
  .join("\n")}
  <script>${inside(await whole("www/single-file/check.js", {}, ANY_BROWSER), "script")}</script>
  <script>${inside(script, "script")}</script>
</body>
</html>
`;
writeFileSync(out, html);

/**
 * Prepares a text for inlining in the HTML element `name`. Throws if the text contains something that could end that
 * element.
 */
function inside(text, name) {
  if (new RegExp(`</${name}|<!--`, "i").test(text)) throw new Error(`a ${name} holds what would end it`);
  return text.trim();
}
