// `idle` must not return between two steps of a page's work, or other tests would depend on the machine's speed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { browser, server, useBrowser } from "./lib.mjs";

const ROUNDS = 50;

const STEPS = {
  "imports of a loaded module": async () => {
    // `idle` waits for the first frame. The timer after the second frame then fires just before its last check.
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve))));
    await import("data:text/javascript,").then(() => import("data:text/javascript,"));
  },
  streams: async () => {
    const reader = new Blob([new Uint8Array(1e6)]).stream().pipeThrough(new CompressionStream("gzip")).getReader();
    while (!(await reader.read()).done);
  },
  IndexedDB: async () => {
    const opening = indexedDB.open("test");
    opening.addEventListener("upgradeneeded", () => opening.result.createObjectStore("values"));
    await new Promise((resolve) => opening.addEventListener("success", resolve));
    const transaction = opening.result.transaction("values", "readwrite");
    transaction.objectStore("values").put(new Uint8Array(1e6), "key");
    await new Promise((resolve) => transaction.addEventListener("complete", resolve));
  },
};

useBrowser();

async function assertWaits(step, options) {
  const page = await browser.newPage();
  await page.route("**/empty.html", (route) => route.fulfill({ contentType: "text/html", body: "" }));
  await page.goto(`${server.address}empty.html`);
  // The first round loads the module.
  await page.evaluate(step);
  await page.evaluate(`void (async () => {
    for (globalThis.rounds = 0; rounds < ${ROUNDS}; rounds++) await (${step})();
  })()`);
  await idle(page, options);
  assert.equal(await page.evaluate(() => globalThis.rounds), ROUNDS);
}

for (const [name, step] of Object.entries(STEPS)) test(`idle waits for ${name}`, () => assertWaits(step));

test("beside endless work, idle waits for an import between two fetches", () =>
  assertWaits(() => fetch("empty.html").then(() => import("data:text/javascript,")), { exceptWorkers: true }));
