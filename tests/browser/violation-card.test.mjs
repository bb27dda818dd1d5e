// The card of a violation is short, leaves the figure its room, and closes at Escape.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { STILL, browser, open, server, showPanel, useBrowser } from "./lib.mjs";

useBrowser();

const PHONE = { ...STILL, viewport: { width: 390, height: 844 } };
const CACHE = "?scenario=written/cache-slow-reader&at=11";
/** A rule of a Python model; a built-in rule; no rule; an invariant of several sentences; a module. */
const VIOLATIONS = [
  CACHE,
  "?scenario=raft/two-votes-in-a-term&at=6",
  "?scenario=paxos/lost-disk&at=13",
  "?scenario=quorum/stale-read&at=1000",
  "?scenario=raft-rs/stale-read&at=34",
];

async function assertCalm(page, name) {
  const card = page.locator("#card");
  await card.waitFor();
  await idle(page);
  const text = await card.locator("p").innerText();
  assert.equal(text.match(/\.( |$)|。/g).length, 1, text);
  assert.doesNotMatch(text + (await page.locator("#sentence").innerText()), /Invariant violated|不变式被违反|\w_\w/);
  assert.equal(await card.locator(":is(button, a, summary, input)").count(), 3, name);
  assert.ok(await card.evaluate((it) => it.scrollHeight <= it.clientHeight), `${name}: an action is out of sight`);
  const { height } = await page.locator(".stage-canvas").boundingBox();
  assert.ok(height >= 400, `${name}: the figure has ${height} px`);
}

for (const language of ["en", "zh"])
  test(`a card has one sentence and three actions, and leaves a phone's figure its room (${language})`, async () => {
    for (const query of VIOLATIONS) {
      const { page } = await open(browser, server.address, `${query}&lang=${language}`, PHONE);
      await page.evaluate(() => probe.seek(probe.frame.checks.find(({ violated }) => violated).violated.index));
      await assertCalm(page, query);
      await page.close();
    }
  });

test("the card of the replay with the rule on is as short", async () => {
  const { page } = await open(browser, server.address, CACHE, PHONE);
  await page.getByRole("button", { name: "Replay with the rule on" }).click();
  await page.locator("#card.kept").waitFor();
  await assertCalm(page, "kept");
  await page.close();
});

test("Escape closes a panel first and then the card, and Checks leads to the invariant's code", async () => {
  const { page, calm } = await open(browser, server.address, CACHE, STILL);
  const card = page.locator("#card");
  await card.waitFor();
  await (await showPanel(page, "checks")).getByRole("button", { name: "Show in the code" }).click();
  await page.locator("#panel-code").getByText("def always_").first().waitFor();
  await page.keyboard.press("Escape");
  await card.waitFor();
  await page.keyboard.press("Escape");
  await card.waitFor({ state: "hidden" });
  calm();
  await page.close();
});
