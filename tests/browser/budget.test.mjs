// The cost of the first visit: everything that the default page fetches, packed as it is sent.
import assert from "node:assert/strict";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { idle } from "./idle.mjs";
import { holdPlayback, playUntil, ready } from "./internals.mjs";
import { browser, plainPath, server, useBrowser } from "./lib.mjs";

const SCRIPTS_MAX = 68_500;
const CORE_MAX = 244_300;
const MARKUP_MAX = 15_000;
/** Everything, the core and the protocol included. */
const TOTAL_MAX = 319_200;
const REQUESTS_MAX = 8;
/** The extra files for readers of another language than English: the page's words and the core's. */
const WORDS_MAX = 35_000;

useBrowser();

/** Opens a page and returns what each request brought, in bytes after `gzip -9`. */
async function firstLoad(query) {
  const page = await browser.newPage();
  const answers = new Map();
  page.on("response", (response) => {
    if (response.url().startsWith("http")) answers.set(response.url(), response);
  });
  await page.addInitScript(holdPlayback);
  await page.goto(server.address + query);
  await ready(page);
  // Whatever is fetched soon after the start counts too. The narrator comes later, when the first note was read.
  await playUntil(page, (playedMs) => playedMs >= 1500);
  await idle(page, { timersUpToMs: 1500 });
  const files = [];
  for (const [url, response] of answers) {
    files.push({ path: plainPath(url), bytes: gzipSync(await response.body(), { level: 9 }).length });
  }
  await page.close();
  return files;
}

const sum = (files, endings) =>
  files
    .filter(({ path }) => endings.some((ending) => path.endsWith(ending)))
    .reduce((total, { bytes }) => total + bytes, 0);

for (const language of ["en", "zh"]) {
  test(`the first load is small and takes few requests, ${language} @short`, async (context) => {
    const files = await firstLoad(`?lang=${language}`);
    const scripts = sum(files, [".js"]);
    const markup = sum(files, [".css", ".html", "/"]);
    const core = sum(files, [".wasm"]) - sum(files, ["/part_texts.wasm"]);
    const total = sum(files, [""]);
    for (const { path, bytes } of files) context.diagnostic(`${bytes} ${path}`);
    context.diagnostic(
      `JavaScript ${scripts}, HTML and CSS ${markup}, WebAssembly ${core}, ` +
        `all ${total} bytes after gzip -9 in ${files.length} requests`,
    );
    // Readers of Chinese fetch their words beside the English ones, which stand in for missing ones.
    const spoken = files.filter(({ path }) => /\/(zh|messages)\.js$|\/words\/|\/part_texts\./.test(path));
    const words = sum(spoken, [""]);
    assert.equal(words > 0, language === "zh");
    assert.ok(words <= WORDS_MAX, `words: ${words} bytes`);
    const wordScripts = sum(spoken, [".js"]);
    assert.ok(scripts - wordScripts <= SCRIPTS_MAX, `JavaScript: ${scripts - wordScripts} bytes`);
    assert.ok(core <= CORE_MAX, `WebAssembly: ${core} bytes`);
    assert.ok(markup <= MARKUP_MAX, `HTML and CSS: ${markup} bytes`);
    assert.ok(files.length - spoken.length <= REQUESTS_MAX, `${files.length} requests`);
    assert.ok(total - words <= TOTAL_MAX, `all: ${total - words} bytes`);
  });
}
