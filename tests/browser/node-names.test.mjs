// Nodes with fixed roles go by their names in menus, violations and panels, and by their ids in scenario text.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { openText, seekEnd } from "./internals.mjs";
import { browser, fromNodeMenu, open, server, showPanel, STILL, useBrowser } from "./lib.mjs";

useBrowser();

const STALE_CACHE = `protocol written
clients 0
command n1 sell
step 1
note n2 has the wrong count.
program
cluster(nodes=["stock", "Redis"])
memory(left=1)
def command_sell():
    my.left = 0
    send(1, Refresh())
def on_Refresh(sender):
    my.left = 2
def always_no_oversell(nodes):
    return all(node.left <= 1 for node in nodes)
`;

for (const language of ["en", "zh"]) {
  test(`a user's nodes have their names everywhere but in scenario text, ${language}`, async () => {
    const { page, calm } = await open(browser, server.address, `?lang=${language}&scenario=raft/play`, STILL);
    await openText(page, STALE_CACHE);
    await seekEnd(page);
    const assertNamed = async (part) => {
      await idle(page);
      const text = await part.innerText();
      assert.match(text, /Redis/);
      assert.doesNotMatch(text, /\bn[12]\b/);
    };
    await assertNamed(page.locator("#sentence"));
    await assertNamed(await showPanel(page, "checks"));
    await assertNamed(await showPanel(page, "steps"));
    await page.locator('[data-endpoint="1"]').click();
    await assertNamed(page.locator(".pop"));
    await page.keyboard.press("Escape");
    await fromNodeMenu(page, 1, /^(Crash|崩溃)/);
    assert.match(await page.evaluate(() => probe.core.text()), /^crash n2$/m);
    calm();
    await page.close();
  });
}
