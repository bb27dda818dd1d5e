// The manual in Chromium, as the binary serves it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { chapters, placeOf } from "../../xtask/manual/links.mjs";
import { siteFolder } from "../browser/files.mjs";
import { ELEMENT, opened, stateOf } from "../browser/host.mjs";
import { idle } from "../browser/idle.mjs";
import { STILL, browser, server, useBrowser } from "../browser/lib.mjs";

useBrowser();

/** Only the manual of the built site has posters. */
const SITE = siteFolder();

async function reader(t, viewport = { width: 1280, height: 720 }) {
  const page = await browser.newPage({ viewport, ...STILL });
  t.after(() => page.close());
  const errors = [];
  page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  page.on("pageerror", (error) => errors.push(String(error)));
  await page.addInitScript(() =>
    addEventListener("consensus-error", ({ detail }) => console.error(detail.message), true),
  );
  await page.goto(`${server.address}pkg/manual/index.html`);
  return { page, errors };
}

test("every figure opens without a complaint, at the step of its poster", async (t) => {
  const { page, errors } = await reader(t);
  const FIGURE = /<consensus-playground[^]*?<\/consensus-playground>/g;
  const built = (chapter) => readFileSync(`${SITE}/manual/${placeOf(chapter).replace(/md$/, "html")}`, "utf8");
  const figures = new Set(chapters().flatMap((chapter) => built(chapter).match(FIGURE) ?? []));
  assert.ok(figures.size > 40);
  // All in one page, which loads the core once.
  const complaintsOf = async (figure) => {
    await page.locator("main").evaluate((main, html) => (main.innerHTML = html), figure);
    await opened(page).catch(() => errors.push("it did not open"));
    const shown = await page.locator("[part~=complaints]:visible, [part~=trouble]:visible").allInnerTexts();
    return [...shown, ...errors].join("\n");
  };
  for (const figure of figures) {
    const tag = figure.slice(0, figure.indexOf("<picture>"));
    assert.equal(await complaintsOf(figure), "", tag);
    const alt = await page.locator(`${ELEMENT} > picture > img`).getAttribute("alt");
    if (!tag.includes(" scenario=")) continue;
    if (alt.startsWith("Which design survives what?")) {
      await page.locator(".design-table[data-state=done]:visible").waitFor();
      continue;
    }
    const [, step] = /\((?:step|第) ([\d,]+) [^(]*$/.exec(alt);
    assert.equal((await stateOf(page)).index, Number(step.replaceAll(",", "")), tag);
  }
  assert.match(await complaintsOf(`<${ELEMENT} protocol="raft" height="tall"></${ELEMENT}>`), /height: found “tall”/);
});

test("without scripts, a page shows its figures in its language, and narrow ones on a phone", async (t) => {
  for (const [width, drawn] of [
    [1280, 750],
    [360, 350],
  ]) {
    const page = await browser.newPage({ viewport: { width, height: 720 }, javaScriptEnabled: false });
    t.after(() => page.close());
    await page.goto(pathToFileURL(`${SITE}/manual/consistency.zh.html`).href);
    const posters = await page.locator(`${ELEMENT} img`).all();
    assert.equal(posters.length, 15);
    for (const poster of posters) {
      const box = await poster.boundingBox();
      assert.ok(box.height > 300 && box.x + box.width <= width, JSON.stringify(box));
      const [source, natural] = await poster.evaluate((image) => [image.currentSrc.slice(0, 5), image.naturalWidth]);
      assert.deepEqual([source, natural], ["data:", drawn]);
      assert.match(await poster.getAttribute("alt"), /\p{Script=Han}/u);
    }
  }
});

test("the search leads to a protocol's page, and the top bar to the playground", async (t) => {
  const { page, errors } = await reader(t);
  await page.getByRole("button", { name: "Toggle Searchbar" }).click();
  await page.getByRole("searchbox").pressSequentially("hinted");
  await page.locator("#mdbook-searchresults a[href^='protocols/quorum']").first().click();
  await page.waitForURL(/protocols\/quorum/);
  await page.locator("#mdbook-menu-bar").getByRole("link", { name: "Open the playground" }).click();
  await page.waitForSelector("body.ready");
  assert.deepEqual(errors, []);
});

test("an arrow key in a figure does not turn the page", async (t) => {
  const { page } = await reader(t);
  await opened(page);
  await page.locator(ELEMENT).getByRole("button", { name: "Play" }).press("ArrowRight");
  await idle(page);
  assert.match(page.url(), /index\.html$/);
  assert.equal((await stateOf(page)).protocol, "raft");
  await page.locator("main h1 a").press("ArrowRight");
  await page.waitForURL(/installing/);
});

test("a page prints whole, without the sidebar", async (t) => {
  const { page } = await reader(t);
  for (const name of ["page", "embedding", "hosts", "command-line"]) {
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.goto(`${server.address}pkg/manual/${name}.html`);
    await page.emulateMedia({ media: "print" });
    await page.setViewportSize({ width: 718, height: 1047 });
    assert.equal(await page.locator("nav:visible").count(), 0);
    const cut = await page
      .locator("main :is(p, table, pre > code):not([part])")
      .evaluateAll((all) => all.filter((one) => one.getBoundingClientRect().left + one.scrollWidth > 719).length);
    assert.equal(cut, 0, name);
  }
});
