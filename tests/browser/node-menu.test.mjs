// The menu of a node: the same few possible actions wherever and however it is opened.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { openText } from "./internals.mjs";
import { browser, fromNodeMenu, open, server, showPanel, STILL, useBrowser } from "./lib.mjs";

useBrowser();

const CUT_OFF = "Cut off from all others";
const RUNNING = ["Crash", "Pause", CUT_OFF, "More"];

const start = (query, options) => open(browser, server.address, query, { ...STILL, ...options });
const node = (page, index) => page.locator(`[data-endpoint="${index}"]`);

/** The rows of the open menu, which is then closed. */
async function rows(page) {
  await page.getByRole("menu").waitFor();
  assert.equal(await page.locator("[role=menuitem][aria-disabled]").count(), 0);
  const texts = await page.getByRole("menuitem").allInnerTexts();
  await page.keyboard.press("Escape");
  return texts;
}

async function rowsOf(page, index) {
  await node(page, index).click();
  return rows(page);
}

test("a click, a right click, a tap and Enter open the same short menu, and no panel", async () => {
  const { page, calm } = await start("?scenario=raft/who-leads&at=10", { hasTouch: true });
  const n1 = node(page, 0);
  for (const ask of [() => n1.click(), () => n1.click({ button: "right" }), () => n1.tap(), () => n1.press("Enter")]) {
    await ask();
    assert.deepEqual(await rows(page), RUNNING);
    assert.equal(await page.locator("#side").isVisible(), false);
  }
  await fromNodeMenu(page, 0, "Pause");
  assert.deepEqual(await rowsOf(page, 0), ["Crash", "Resume", CUT_OFF, "More"]);
  await fromNodeMenu(page, 0, "Crash");
  assert.deepEqual(await rowsOf(page, 0), ["Restart", "Lose its disk", CUT_OFF, "More"]);
  calm();
  await page.close();
});

test("Reconnect heals a node's links in one change, and leaves other nodes cut off", async () => {
  const { page, calm } = await start("?scenario=raft/who-leads&at=10");
  await fromNodeMenu(page, 0, CUT_OFF);
  assert.deepEqual(await rowsOf(page, 1), RUNNING);
  await fromNodeMenu(page, 1, CUT_OFF);
  assert.deepEqual(await rowsOf(page, 0), ["Crash", "Pause", "Reconnect", "More"]);
  await fromNodeMenu(page, 0, "Reconnect");
  const after = await page.evaluate(() => [probe.frame.cuts, probe.undoCount]);
  assert.deepEqual(after, [[[1], [0, 2, 3, 4], [1], [1], [1]], 3]);

  await openText(page, "protocol raft\nnodes 2\n");
  await fromNodeMenu(page, 0, CUT_OFF);
  await fromNodeMenu(page, 1, "Reconnect");
  assert.deepEqual(await page.evaluate(() => probe.frame.cuts), [[], []]);
  calm();
  await page.close();
});

test("More opens the inspector, which then follows the clicks and has every command", async () => {
  const { page, calm } = await start("?scenario=raft/who-leads&at=20");
  await fromNodeMenu(page, 1, "More");
  await page.getByRole("tab", { name: "n2" }).waitFor();
  assert.deepEqual(await rowsOf(page, 0), ["Crash", "Pause", CUT_OFF]);
  await page.getByRole("tab", { name: "n1" }).waitFor();
  await page.getByRole("combobox", { name: /remove server/ }).selectOption("n1");
  await page.getByRole("button", { name: "remove server" }).click();
  assert.match(await page.evaluate(() => probe.core.text()), /n1 remove-server n1\n/);
  calm();
  await page.close();
});

test("where the inspector cannot open, More lists the other possible actions", async () => {
  const { page, calm } = await start("?scenario=raft/who-leads&at=20");
  const steps = await showPanel(page, "steps");
  await idle(page);
  await fromNodeMenu(page, 1, "More");
  assert.deepEqual(
    (await rows(page)).map((text) => text.split("\n")[0]),
    ["Hold its disk: writes wait", "Fire election", "Clock twice as fast", "Clock half as fast"],
  );
  assert.ok(await steps.isVisible());
  calm();
  await page.close();
});

test("a lesson's menu has only what is possible, with the running timers of a manual run", async () => {
  const first = await start("?lesson=one-server");
  assert.deepEqual(await rowsOf(first.page, 0), ["Crash", "Pause", "More"]);
  await first.page.close();
  const { page, calm } = await start("?lesson=two-leaders");
  assert.deepEqual(await rowsOf(page, 1), ["Crash", "Pause", CUT_OFF, "Fire election", "More"]);
  await fromNodeMenu(page, 1, "Fire election");
  await page.getByRole("button", { name: /^Node n2, candidate/ }).waitFor();
  calm();
  await page.close();
});
