// The picture of a long history appears in portions, so that the page answers meanwhile.
import assert from "node:assert/strict";
import { test } from "node:test";
import { STILL, browser, server, useBrowser } from "./lib.mjs";

useBrowser();

test("a long history's picture is laid out over several frames, and is whole in the end", async () => {
  const page = await browser.newPage(STILL);
  await page.goto(`${server.address}?scenario=raft/figure-8`);
  await page.locator("#rules").click();
  await page.getByRole("tab", { name: "Consistency" }).click();
  const lines = Array.from({ length: 500 }, (_, at) => [
    { client: "A", call: 4 * at, return: 4 * at + 1, do: "write", key: "x", value: `${at}` },
    { client: "B", call: 4 * at + 2, return: 4 * at + 3, do: "read", key: "x", found: `${at}` },
  ]);
  const buffer = Buffer.from(lines.flatMap((pair) => pair.map((line) => `${JSON.stringify(line)}\n`)).join(""));
  await page.evaluate(() => {
    globalThis.drawn = () =>
      [...document.querySelectorAll(".history-picture .operation rect")].filter((bar) => bar.checkVisibility()).length;
    new MutationObserver(() => (globalThis.atFirst ||= drawn())).observe(document.body, {
      childList: true,
      subtree: true,
    });
  });
  await page
    .locator("#panel-consistency [type=file]")
    .setInputFiles({ name: "long.jsonl", mimeType: "text/plain", buffer });
  await page.waitForFunction(() => drawn() === 1000);
  assert.ok((await page.evaluate(() => atFirst)) < 500);
  await page.close();
});
