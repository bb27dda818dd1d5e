// The subjects that are written as texts: found in the chooser, and played with a liar.
import assert from "node:assert/strict";
import { test } from "node:test";
import { seek } from "./internals.mjs";
import { browser, open, server, useBrowser } from "./lib.mjs";

useBrowser();

test("a run is chosen by its subject, and a person makes a node lie", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=written/counter");
  await page.locator(".chooser").click();
  assert.match(await page.locator(".chooser-group[open] summary").innerText(), /CRDTs/);
  await page.locator("summary", { hasText: "Byzantine nodes" }).click();
  await page.getByRole("button", { name: /Four generals/ }).click();
  await page.waitForFunction(() => probe.scenarioId === "written/four-generals");
  await seek(page, 0);
  for (const name of ["Make it Byzantine (a liar)", "Heard('retreat') n2"]) {
    await page.locator('[data-endpoint="2"]').click({ button: "right" });
    await page.getByRole("menuitem", { name }).click();
  }
  const text = await page.evaluate(() => probe.core.text());
  assert.match(text, /\ncorrupt n3\nlie n3 n2 Heard\('retreat'\)\n/);
  calm();
  await page.close();
});
