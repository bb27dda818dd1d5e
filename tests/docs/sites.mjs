// Opens built folders in Chromium at https://docs.example/, with the playground's site at https://playground.example/.
// No server is asked.
import assert from "node:assert/strict";
import { existsSync, readFileSync, statSync } from "node:fs";
import { extname, join } from "node:path";
import { after, before } from "node:test";
import { launch } from "../browser/lib.mjs";

export const BUILT = process.env.PLAYGROUND_EXAMPLES ?? "target/docs/examples";
export const SITE = process.env.PLAYGROUND_DIST ?? "target/xtask/dist";
export const HOST = "https://playground.example/",
  DOCS = "https://docs.example/";
export const ELEMENT = "consensus-playground";
const TYPES = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".mjs": "text/javascript",
  ".css": "text/css",
  ".wasm": "application/wasm",
  ".json": "application/json",
  ".svg": "image/svg+xml",
  ".woff2": "font/woff2",
  ".txt": "text/plain",
};

export let browser;
before(async () => {
  browser = await launch();
});
after(() => browser?.close());

/** A static server's answer for a path; null where that is nothing. */
function fileOf(folder, pathname) {
  const path = join(folder, decodeURIComponent(pathname));
  const file = existsSync(path) && statSync(path).isDirectory() ? join(path, "index.html") : path;
  if (!existsSync(file)) return null;
  return {
    content: readFileSync(file),
    type: `${TYPES[extname(file)] ?? "application/octet-stream"}; charset=utf-8`.replace(
      /(wasm|octet-stream|woff2);.*/,
      "$1",
    ),
  };
}

/** Answers what a page asks below an address with the files of a folder. */
export const serve = (page, origin, folder) =>
  page.route(`${origin}**`, (route) => {
    const found = fileOf(folder, new URL(route.request().url()).pathname);
    return found
      ? route.fulfill({ body: found.content, contentType: found.type, headers: { "access-control-allow-origin": "*" } })
      : route.fulfill({ status: 404 });
  });

/** Opens what was built into a folder; errors, and requests that leave the two origins, are complaints. */
export async function visit(folder, options = {}) {
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 }, colorScheme: "light", ...options });
  const complaints = [],
    fetched = [];
  page.on("console", (message) => message.type() === "error" && complaints.push(message.text()));
  page.on("pageerror", (error) => complaints.push(String(error)));
  page.on("request", (request) => {
    const url = request.url();
    fetched.push(url);
    if (![DOCS, HOST, "data:", "blob:"].some((origin) => url.startsWith(origin))) complaints.push(`left: ${url}`);
  });
  await serve(page, HOST, SITE);
  await serve(page, DOCS, join(BUILT, folder));
  await page.addInitScript(holdClockForVue);
  await page.goto(DOCS);
  const calm = () =>
    assert.deepEqual(
      complaints.filter((text) => !/favicon/.test(text)),
      [],
    );
  const count = (part) => fetched.filter((url) => url.includes(part)).length;
  return { page, calm, count };
}

/** Brings every element into sight, and waits for each. */
export async function openAll(page, expected) {
  await page.waitForFunction(([name, least]) => document.querySelectorAll(name).length === least, [ELEMENT, expected]);
  for (let at = 0; at < expected; at++) {
    await page.locator(ELEMENT).nth(at).scrollIntoViewIfNeeded();
    await page.waitForFunction(([name, place]) => document.querySelectorAll(name)[place].state, [ELEMENT, at]);
  }
  return page.evaluate(
    (name) => [...document.querySelectorAll(name)].map(({ state }) => `${state.protocol} ${state.length > 5}`),
    ELEMENT,
  );
}

/** Runs in a page. `auto.js` waits ten seconds for VitePress to start, so the clock stops short of that until it has. */
function holdClockForVue() {
  const now = performance.now.bind(performance);
  performance.now = () => {
    const root = document.getElementById("app");
    const isStarting = root && !("__vue_app__" in root) && root.querySelector("div.language-consensus");
    return isStarting ? Math.min(now(), 9000) : now();
  };
}
