// A Python subject is a file that the page fetches when it needs that subject.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ready } from "./internals.mjs";
import { browser, server, showPanel, useBrowser } from "./lib.mjs";

useBrowser();

const COUNTER_FILES = new Set(["subjects/counter.json", "subjects/index.json", "protocol_written.wasm"]);

/** Opens the page, and lists the names of the files of interpreter and subjects that it requests. */
async function visit(query, prepare) {
  const page = await browser.newPage({ reducedMotion: "reduce" });
  const fetched = new Set();
  page.on("request", (request) => {
    const [, path] = /\/pkg\/(subjects\/[\w.-]+|protocol_written\.wasm)/.exec(request.url()) ?? [];
    if (path) fetched.add(path);
  });
  await prepare?.(page);
  await page.goto(server.address + query);
  return { page, fetched };
}

test("a run fetches its own model and no other, and runs what the file says @short", async () => {
  const edited = `${readFileSync("content/subjects/counter/model.py", "utf8")}# Edited.\n`;
  const { page, fetched } = await visit("?lang=en&scenario=written/counter", (blank) =>
    blank.route("**/subjects/counter.json*", (route) => route.fulfill({ json: { "counter.py": edited } })),
  );
  await ready(page);
  await (await showPanel(page, "rules")).getByText("A merge keeps").first().waitFor();
  assert.equal(await page.evaluate(() => probe.core.program()), edited);
  assert.deepEqual(fetched, COUNTER_FILES);
  await page.close();
});

test("a frame fetches no more", async () => {
  const { page, fetched } = await visit("embed/?lang=en&scenario=written/counter");
  await page.locator("[data-endpoint]").first().waitFor();
  assert.deepEqual(fetched, COUNTER_FILES);
  await page.close();
});

test("a link of an earlier release fetches the model only for its known counterexamples", async () => {
  const [, link] = /^written\/counter\t(.*)/m.exec(readFileSync("tests/stored/links/runs/0.2.0-63b61e0c.txt", "utf8"));
  const { page, fetched } = await visit(`?lang=en#${link}`);
  await ready(page);
  assert.ok(!fetched.has("subjects/counter.json"));
  await showPanel(page, "explore");
  await page.locator("#explore-rule").waitFor();
  assert.ok(fetched.has("subjects/counter.json"));
  assert.deepEqual(await page.evaluate(() => probe.core.knownCounterexamples().map(({ entry }) => entry.rule)), [
    "count-once",
  ]);
  await page.close();
});

test("a model that did not arrive is fetched again on request", async () => {
  const pattern = "**/subjects/counter.json*";
  const { page } = await visit("?lang=en&scenario=written/counter", (blank) =>
    blank.route(pattern, (route) => route.abort()),
  );
  const again = page.getByRole("button", { name: "Try again" });
  await again.waitFor();
  await page.unroute(pattern);
  await again.click();
  await ready(page);
  assert.equal(await page.evaluate(() => probe.scenarioId), "written/counter");
  await page.close();
});
