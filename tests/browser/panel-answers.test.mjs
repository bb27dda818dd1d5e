// Each panel shows its answer without scrolling, on a laptop and on a phone.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { openScenario, seekEnd } from "./internals.mjs";
import { STILL, browser, open, server, showPanel, useBrowser } from "./lib.mjs";

useBrowser();

const SCREENS = { laptop: { width: 1280, height: 720 }, phone: { width: 390, height: 844 } };
const LATE_ACCEPT = "?scenario=paxos/late-accept-without-the-rule";

async function assertInView(element, container) {
  await element.waitFor();
  await idle(element.page());
  const [inner, outer] = [await element.boundingBox(), await container.boundingBox()];
  assert.ok(inner.y >= outer.y && inner.y + inner.height <= outer.y + outer.height, `${element} is out of view`);
}

for (const [screen, viewport] of Object.entries(SCREENS)) {
  const visit = (query) => open(browser, server.address, query, { ...STILL, viewport });

  test(`${screen}: Rules opens on a rule that is off, whose switch stays in place`, async () => {
    const { page, calm } = await visit("?scenario=raft/figure-8-without-the-rule&at=62");
    const panel = await showPanel(page, "rules");
    const toggle = panel.locator('[data-key="rule-commit-only-own-term"]').getByRole("switch");
    await assertInView(toggle, panel);
    // A sheet ignores clicks while it opens, and Playwright scrolls when it tries again.
    await page.locator("#side:not(.arriving)").waitFor();
    await toggle.click();
    await assertInView(toggle.and(panel.getByRole("switch", { checked: true })), panel);
    calm();
    await page.close();
  });

  test(`${screen}: Consistency shows its answer and all models`, async () => {
    const { page, calm } = await visit("?scenario=quorum/stale-read&at=29");
    const panel = await showPanel(page, "consistency");
    for (const part of [".boundary", ".model-map button >> text=Monotonic writes"])
      await assertInView(panel.locator(part), panel);
    calm();
    await page.close();
  });

  test(`${screen}: one click on a question of Explore finds a run`, async () => {
    const { page, calm } = await visit(LATE_ACCEPT);
    const panel = await showPanel(page, "explore");
    const question = panel.getByRole("button", { name: /without the rule “accept only at promised ballot”/ });
    await assertInView(question, panel);
    assert.equal(await panel.locator("code:visible").count(), 0);
    await question.click();
    await assertInView(panel.getByRole("heading", { name: /^Found/ }), panel);
    await openScenario(page, "raft/play");
    await showPanel(page, "explore");
    assert.equal(await panel.getByRole("heading", { name: /^Found/ }).count(), 0, "the result is about Paxos");
    calm();
    await page.close();
  });

  test(`${screen}: Why names the rule and its step, and the replay with the rule has no violation`, async () => {
    const { page, calm } = await visit(`${LATE_ACCEPT}&why`);
    const why = page.locator("#why");
    const replay = why.getByRole("button", { name: "Replay with the rule on" });
    await assertInView(replay, why);
    assert.deepEqual(await why.locator("h2 b").allInnerTexts(), ["“accept-only-at-promised-ballot”", "step 16"]);
    await replay.click();
    await seekEnd(page);
    const { cursor, checks } = await page.evaluate(() => ({ cursor: probe.frame.cursor, checks: probe.frame.checks }));
    assert.ok(cursor.branch === 1 && cursor.index > 16 && checks.every(({ violated }) => !violated));
    calm();
    await page.close();
  });
}

test("the caption's chip opens Rules on its rule", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/figure-8-without-the-rule&at=15", STILL);
  await page.locator("#sentence button.caption-rule").click();
  const panel = page.locator("#panel-rules");
  await assertInView(panel.locator('[data-key="rule-commit-only-own-term"]:focus .rule-without'), panel);
  calm();
  await page.close();
});

test("Why names each invariant that its last step violates, and translates the names", async () => {
  const query = `${LATE_ACCEPT}&lang=zh&why`;
  const { page, calm } = await open(browser, server.address, query, STILL);
  await page.locator('#why [data-do="replay"]').waitFor();
  const headline = await page.locator("#why h2").innerText();
  assert.match(headline, /^缺少规则“不接受低于承诺的编号”.*这违反了“只选定一个值”/);
  const others = await page.locator(".why-note", { hasText: "第 16 步还违反了“" }).innerText();
  assert.doesNotMatch(headline + others, /[a-z]-[a-z]/);
  calm();
  await page.close();
});
