// The headline of a steady or stuck run, the way to the next event, the first screen's moves, and second tries at goals.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { act, openText, playUntil, state } from "./internals.mjs";
import { browser, open, server, stepForward, STILL, useBrowser } from "./lib.mjs";

useBrowser();

const LAPTOP = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };
const button = (page, name) => page.getByRole("button", { name });
const headline = (page) => page.locator("#sentence").innerText();
const playFor = async (page, ms) => {
  await page.evaluate((length) => (globalThis.playLength = length), ms);
  await playUntil(page, (playedMs) => playedMs >= globalThis.playLength);
};
const playUntilSaid = async (page, pattern) => {
  await page.evaluate((source) => (globalThis.awaited = new RegExp(source)), pattern.source);
  await playUntil(page, () => globalThis.awaited.test(document.querySelector("#sentence").innerText));
};

async function start(context, query, options) {
  const { page, calm } = await open(browser, server.address, query, { ...LAPTOP, ...options });
  context.after(() => page.close().then(calm));
  await idle(page);
  return page;
}

for (const [language, stuck, served] of [
  [
    "en",
    /^Only 2 of 5 nodes run\..* No write or read of x succeeds until one returns\.$/,
    /Writes and reads of x succeed\.$/,
  ],
  ["zh", /^5 个节点中只有 2 个在运行。.*对 x 的读写都不会成功，除非有一个节点恢复。$/, /对 x 的读写都能成功。$/],
]) {
  test(`without a majority the headline says so, and keeps saying it, ${language}${language === "en" ? " @short" : ""}`, async (context) => {
    const page = await start(context, `?lang=${language}&scenario=raft/play`, { held: true });
    for (const node of [1, 2, 3]) await act(page, { type: "crash", node });
    await page.locator('[data-move="write"]').click();
    await playUntilSaid(page, stuck);
    await playFor(page, 5000);
    assert.match(await headline(page), stuck);
    await page.locator('[data-move="crash"]').click();
    await idle(page);
    assert.doesNotMatch(await headline(page), /Only 2|只有 2/);
    await playUntilSaid(page, served);
  });
}

test("a step through a steady run is told beside the situation, and one key skips to the next event", async (context) => {
  const page = await start(context, "?lang=en&scenario=raft/play", { ...STILL, ...PHONE });
  for (let count = 0; count < 40; count++) await stepForward(page);
  await page
    .locator("#sentence")
    .getByText(/^n1 is the leader\. Writes and reads of x succeed\./)
    .waitFor();
  assert.match(await page.locator(".caption-aside").innerText(), /^n\d/);
  await button(page, "Next event").click();
  await page.getByText("No significant event is near.").waitFor();
  await button(page, "Crash the leader").click();
  const { index } = await state(page);
  await page.keyboard.press("e");
  await page
    .locator("#sentence")
    .getByText(/starts an election/)
    .waitFor();
  assert.ok((await state(page)).index > index + 1);
});

for (const [name, size] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  test(`the first screen offers moves after its election, and no node moves for them, on a ${name}`, async (context) => {
    const page = await start(context, "?lang=en", { ...size, held: true, landing: true });
    const area = () => page.locator(".stage-area").boundingBox();
    const before = await area();
    assert.equal(await button(page, "Crash the leader").isVisible(), false);
    await playUntil(page, () => document.querySelector(".play-row")?.checkVisibility({ visibilityProperty: true }));
    assert.deepEqual(await area(), before);
    await playUntilSaid(page, /^n1 is the leader\. The election is over\.$/);
    await button(page, "Crash the leader").click();
    await playUntilSaid(page, /^n1 is down\. n\d is the leader\./);
    await page.getByText(/Goal reached: get another node elected/).waitFor({ state: "attached" });
  });
}

test("Start again returns to the opening, also in a run that is not built in", async (context) => {
  const page = await start(context, "?lang=en&scenario=raft/play", STILL);
  const opening = (await state(page)).index;
  const text = readFileSync(new URL("../../scenarios/raft/play.txt", import.meta.url), "utf8");
  for (const isOwn of [false, true]) {
    if (isOwn) await openText(page, text.replace("Free play", "Mine"));
    await button(page, "Crash the leader").click();
    await button(page, "Start again").click();
    await button(page, "Crash the leader").waitFor();
    const { index, length } = await state(page);
    assert.deepEqual([index, length], [opening, opening]);
  }
});

test("a double click makes a move once, and Start again takes it back after a reload", async (context) => {
  const page = await start(context, "?lang=en&scenario=raft/play", STILL);
  const opening = (await state(page)).index;
  await button(page, "Crash the leader").dblclick();
  await page.waitForFunction(() => history.state?.work);
  assert.equal((await state(page)).index, opening + 1);
  await page.reload();
  await button(page, "Restart n1").waitFor();
  await button(page, "Start again").click();
  await button(page, "Crash the leader").waitFor();
  const { index, length } = await state(page);
  assert.deepEqual([index, length], [opening, opening]);
});

test("a goal says that it needs a rule off", async (context) => {
  const page = await start(context, "?lang=en&scenario=raft/play", STILL);
  await page.locator(".goals-line").click();
  await page.locator(".pop-goals").waitFor();
  const titles = await page.locator(".pop-goals .goal-title").allTextContents();
  assert.deepEqual(
    titles.map((title) => title.endsWith(", with a rule off")),
    [false, false, true],
  );
});

test("a goal that was reached with all rules on does not say that a rule was off", async (context) => {
  const page = await start(context, "?lang=en&scenario=raft/play", STILL);
  const goal = "challenge down\n  title stop n1\n  goal n1 crashed\n  solution\n    rule pre-vote off\n    move stop\n";
  await openText(page, `protocol raft\nmove stop\n  title Crash n1\n  crash n1\n${goal}`);
  await page.locator(".goals-line").getByText("stop n1, with a rule off").waitFor();
  await button(page, "Crash n1").click();
  await page.locator(".goals-line").getByText("stop n1", { exact: true }).waitFor();
});

test("a move that comes too late says so, and offers the moment again", async (context) => {
  const page = await start(context, "?lang=en&scenario=two_phase_commit/play", { held: true });
  await playUntil(page, () => !probe.frame.next);
  await button(page, "Crash the coordinator").click();
  await page.getByText(/^That move came too late to /).waitFor();
  await button(page, "Back to that moment").click();
  await button(page, "Crash the coordinator").waitFor();
  assert.equal(await page.evaluate(() => probe.playing), false);
  assert.equal((await state(page)).index, (await state(page)).length);
});

test("a button that now makes another move is not called late", async (context) => {
  const page = await start(context, "?lang=en&scenario=written/saga-play", STILL);
  await button(page, "Delay the step").waitFor();
  await stepForward(page);
  await button(page, "Lose the answer").click();
  for (let step = 0; step < 3; step++) await stepForward(page);
  await page.locator("#sentence").getByText("aborts the order").waitFor();
  await page.keyboard.press("e");
  await page.getByText("No significant event is near.").waitFor();
  await idle(page);
  assert.equal(await page.getByText(/^That move came too late/).count(), 0);
});

test("a solution that is being shown offers no second try", async (context) => {
  const page = await start(context, "?lang=en&scenario=two_phase_commit/play", STILL);
  const openHints = () => page.locator(".goals-line").click();
  const retries = () => page.locator(".pop-goals button", { hasText: "Back to that moment" });
  await openHints();
  await page.locator(".pop-goals summary").first().click();
  await button(page, "Show me").click();
  await button(page, "Back to my run").waitFor();
  await page.evaluate(() => probe.seek(probe.core.cursor().length));
  await idle(page);
  await openHints();
  await page.locator(".pop-goals summary").first().waitFor();
  assert.equal(await retries().count(), 0);
});

test("the remarks on a late move and on a quiet run end with the next action", async (context) => {
  const page = await start(context, "?lang=en&scenario=two_phase_commit/play", { held: true });
  await playUntil(page, () => !probe.frame.next);
  await button(page, "Crash the coordinator").click();
  await page.getByText(/^That move came too late to /).waitFor();
  await button(page, "Next event").click();
  await page.getByText("No significant event is near.").waitFor();
  await button(page, /^Restart/).click();
  await idle(page);
  assert.deepEqual(await page.locator(".toast").allInnerTexts(), []);
});

test("choosing an isolation level earns the tick that it leads to", async (context) => {
  const page = await start(context, "?lang=en&scenario=written/sql-isolation-play", STILL);
  await button(page, "T1: commit").click();
  await button(page, "T2: commit").click();
  await button(page, /PostgreSQL.*repeatable read/i).click();
  await page.getByText(/Goal reached: leave no doctor on call/).waitFor({ state: "attached" });
});

for (const [id, steps] of [
  ["multi_paxos/play", 9],
  ["written/lease-play", 40],
])
  test(`the link of ${id} has the headline of the run that was shared`, async (context) => {
    const page = await start(context, `?lang=en&scenario=${id}`, STILL);
    await button(page, /^Crash/)
      .first()
      .click();
    await page.evaluate((count) => {
      for (let step = 0; step < count; step++) probe.core.forward();
      probe.seek(probe.core.cursor().index, probe.core.cursor().branch);
    }, steps);
    await idle(page);
    const link = await page.evaluate(() => probe.link());
    const shared = await start(context, `?lang=en${link.replace(/^#?/, "#")}`, STILL);
    assert.equal(await headline(shared), await headline(page));
  });
