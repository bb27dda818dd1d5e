// The manual's search for Chinese. The pages are opened from disk, without a network.
import assert from "node:assert/strict";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { browser, useBrowser } from "../browser/lib.mjs";

useBrowser();

const RESULTS = "#mdbook-searchresults";

/** @param {import("node:test").TestContext} t @param {string} query */
async function openSearch(t, query) {
  const page = await browser.newPage({ offline: true });
  t.after(() => page.close());
  await page.goto(`${pathToFileURL("pkg/manual/limits.html")}?search=${query}`);
  await page.getByText(`for '${query}'`).waitFor();
  return page;
}

/** The pages found. Like an input method, `fill` presses no key. @param {import("playwright-core").Page} page @param {string} query */
async function pagesFor(page, query) {
  await page.getByRole("searchbox").fill(query);
  await page.getByText(`for '${query}'`).waitFor();
  return page.locator(`${RESULTS} a`).evaluateAll((all) => all.map((a) => a.getAttribute("href").split(".html")[0]));
}

test("the search finds a Chinese word inside a sentence, and marks it on its page", async (t) => {
  const page = await openSearch(t, "线性一致");
  const result = page.locator(`${RESULTS} li:has(a[href^='consistency.zh'])`).first();
  assert.equal(await result.locator("em").first().innerText(), "线性一致");
  await result.getByRole("link").click();
  assert.equal(await page.locator("main mark").first().innerText(), "线性一致");
});

test("Chinese terms, questions and mixed queries lead to the subjects' pages", async (t) => {
  const page = await openSearch(t, "quorum");
  assert.equal((await pagesFor(page, "两阶段提交"))[0], "protocols/two-phase-commit");
  for (const [query, expected] of [
    ["幻读", "consistency.zh"],
    ["购物车", "protocols/quorum"],
    ["什么是脑裂？", "protocols/primary-backup"],
    ["ＲＡＦＴ选举", "protocols/raft"],
    ["hinted", "protocols/quorum"],
  ])
    assert.ok((await pagesFor(page, query)).includes(expected), query);
  for (const query of ["熊猫", "脑裂 熊猫", "(熊猫[<b>"]) assert.deepEqual(await pagesFor(page, query), [], query);
});

test("the keys of an input method stay in the search field", async (t) => {
  const page = await openSearch(t, "共识");
  for (const isComposing of [true, false]) {
    await page.getByRole("searchbox").dispatchEvent("keydown", { key: "ArrowDown", isComposing });
    assert.equal(await page.locator(`${RESULTS} li.focus`).count(), isComposing ? 0 : 1);
  }
});
