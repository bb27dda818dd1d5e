// The caption's elements. Its content and pace are tested in tests/wasm/caption.test.mjs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { browser, open, server, stepForward, STILL, useBrowser } from "./lib.mjs";

useBrowser();

test("a step's sentence marks its change and is logged, and its chip explains and opens the rule", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=two_phase_commit/play", STILL);
  await stepForward(page);
  const marked = await page.locator("#sentence mark").innerText();
  assert.ok((await page.locator("#log p").last().textContent()).includes(marked));
  const chip = page.getByRole("button", { name: "rule locks until decision" });
  await chip.hover();
  assert.match(await chip.evaluate((element) => getComputedStyle(element, "::after").content), /lock/);
  await chip.click();
  await page.locator("#panel-rules").waitFor();
  calm();
  await page.close();
});

test("on a narrow phone, no sentence is cut or changes the caption's height", async () => {
  const viewport = { width: 320, height: 700 };
  const { page } = await open(browser, server.address, "?scenario=two_phase_commit/play", { ...STILL, viewport });
  const room = await page.locator("#sentence").boundingBox();
  for (let step = 0; step < 10; step++) {
    await stepForward(page);
    await idle(page);
    assert.deepEqual(await page.locator("#sentence").boundingBox(), room);
    assert.ok((await page.locator(".sentence-words").boundingBox()).height <= room.height + 0.5, `step ${step}`);
  }
  await page.close();
});
