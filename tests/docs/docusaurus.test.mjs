// examples/docusaurus, which xtask/examples.mjs has converted with `render` and built.
import assert from "node:assert/strict";
import { test } from "node:test";
import { DOCS, ELEMENT, HOST, openAll, visit } from "./sites.mjs";

const SITE = "docusaurus/site";
const CONVERTED = { "": 4, "second/": 1 };

/** @param {import("playwright-core").Page} page */
const hydrated = (page) => page.waitForSelector("html[data-has-hydrated=true]");

test("Docusaurus: without scripts, each poster shows and fits a phone", async () => {
  const { page, calm } = await visit(SITE, { javaScriptEnabled: false, viewport: { width: 360, height: 700 } });
  for (const [path, count] of Object.entries(CONVERTED)) {
    await page.goto(DOCS + path);
    const posters = await page.locator(`${ELEMENT} a[href^='${HOST}'] > img`).all();
    assert.equal(posters.length, count);
    for (const poster of posters) {
      const { x, width } = await poster.boundingBox();
      assert.ok(width > 200 && x + width <= 360, `${x} + ${width}`);
      assert.equal(await poster.evaluate((image) => image.naturalWidth), 800);
    }
  }
  calm();
  await page.close();
});

test("Docusaurus: each element of a converted .md and .mdx opens at its poster's step", async () => {
  const { page, calm } = await visit(SITE);
  const titles = [];
  for (const [path, count] of Object.entries(CONVERTED)) {
    await page.goto(DOCS + path);
    await hydrated(page);
    await openAll(page, count);
    const runs = await page
      .locator(ELEMENT)
      .evaluateAll((all) => all.map((run) => ({ ...run.state, alt: run.querySelector("img").alt })));
    for (const { index, title, alt } of runs) {
      assert.ok(index > 0 && alt.includes(`(step ${index} of `), `${index}: ${alt}`);
      titles.push(title);
    }
  }
  assert.equal(titles[1], '<Three> "nodes" & {one} leader');
  calm();
  await page.close();
});

test("Docusaurus: an unconverted block becomes one run, which leaves with its page", async () => {
  const { page, calm } = await visit(SITE);
  await hydrated(page);
  // React starts last, as it does on a slow line.
  await page.route(`${DOCS}assets/js/main.*`, async (route) => {
    await page.waitForFunction((name) => customElements.get(name), ELEMENT);
    await route.fallback();
  });
  await page.goto(`${DOCS}plain/`);
  await hydrated(page);
  assert.deepEqual(await openAll(page, 1), ["raft true"]);
  assert.match(await page.locator(ELEMENT).getAttribute("scenario"), /^protocol raft\nnodes 3\n\nrun 400\nnote/);
  assert.equal(await page.locator("pre.language-consensus").isVisible(), false);
  await page.getByRole("link", { name: "How a transfer commits" }).first().click();
  await page.getByRole("heading", { name: "How a transfer commits" }).waitFor();
  assert.deepEqual(await openAll(page, 1), ["two_phase_commit true"]);
  await page.goBack();
  await page.getByRole("heading", { name: "A block without conversion" }).waitFor();
  assert.deepEqual(await openAll(page, 1), ["raft true"]);
  calm();
  await page.close();
});
