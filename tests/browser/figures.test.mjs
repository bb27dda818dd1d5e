// Figures on the page: the landing run, the choice of picture, presentation mode, and acting in an arrangement.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { act } from "./internals.mjs";
import { browser, open, server, STILL, useBrowser } from "./lib.mjs";

useBrowser();

const LAPTOP = { ...STILL, viewport: { width: 1280, height: 720 } };
/** The number of different left edges of the five nodes. */
const columns = (page) =>
  page.$$eval(".endpoint", (all) => new Set(all.slice(0, 5).map((one) => one.getBoundingClientRect().x)).size);

test("the landing run explains a crash of its leader, and leads on to the lesson", async () => {
  const { page, calm } = await open(browser, server.address, "", { ...LAPTOP, landing: true });
  await page.evaluate(() => probe.seek(20));
  await page.getByRole("button", { name: /^Node n1, leader/ }).focus();
  await idle(page);
  await act(page, { type: "crash", node: 0 });
  const sentence = page.locator("#sentence");
  await sentence.getByText(/No node leads\./).waitFor();
  await page.evaluate(() => {
    for (let step = 0; step < 60; step++) probe.core.forward();
    probe.seek(probe.core.cursor().index, probe.core.cursor().branch);
  });
  await sentence.getByText(/n[2-5] leads term \d\./).waitFor();
  await page.getByRole("button", { name: "Open the Raft lesson" }).click();
  await page.waitForFunction(() => location.search.includes("lesson=election"));
  calm();
  await page.close();
});

test("the choice of picture stays in the address, and presentation mode hides the rest", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/figure-8&at=86", LAPTOP);
  await idle(page);
  assert.equal(await columns(page), 1);
  await page.keyboard.press("v");
  await page.waitForFunction(() => location.search.endsWith("&view=circle"));
  await page.reload();
  await page.waitForSelector("body.ready", { state: "attached" });
  await idle(page);
  assert.equal(await columns(page), 5);

  await page.keyboard.press("v");
  await page.waitForFunction(() => location.search.endsWith("&view=lanes"));
  await idle(page);
  assert.equal(await columns(page), 1);
  await page.keyboard.press("v");
  await page.waitForFunction(() => !location.search.includes("view"));

  await page.keyboard.press("f");
  await page.locator("#header").waitFor({ state: "hidden" });
  assert.equal(await page.locator("#rules").isVisible(), false);
  await page.keyboard.press("ArrowRight");
  await page.waitForFunction(() => probe.frame.cursor.index === 87);
  await page.keyboard.press("Escape");
  await page.locator("#header").waitFor();
  calm();
  await page.close();
});

test("without the code of its arrangement a run is drawn as a circle, and the page says why", async () => {
  const { page } = await open(browser, server.address, "", LAPTOP);
  await page.route("**/rows.js", (route) => route.abort());
  await page.evaluate(() => probe.openScenario("raft/figure-8"));
  await page.locator("#toasts > *").first().waitFor();
  await idle(page);
  assert.equal(await columns(page), 5);
  await page.close();
});
