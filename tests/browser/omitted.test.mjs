// The caption shows a callout only while the stage does not.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { browser, hold, server, useBrowser } from "./lib.mjs";

useBrowser();

test("a callout leaves the caption when the code that draws its figure arrives", async () => {
  const page = await browser.newPage();
  const { release } = await hold(page, "part_lanes.wasm");
  await page.goto(`${server.address}?scenario=written/truetime-no-wait&at=11`);
  const caption = page.locator("#sentence");
  await caption.getByText("[n2] 128 < 135").waitFor();
  release();
  await idle(page);
  assert.doesNotMatch(await caption.innerText(), /\[n2\]/);
  await page.close();
});
