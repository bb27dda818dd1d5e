// A control does what the user meant: Space, the browser's Back, and moves that change under the pointer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ELEMENT, opened, stateOf, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { act, openScenario, playUntil, ready, state } from "./internals.mjs";
import { browser, drop, open, openGallery, openNewRun, plays, server, showPanel, STILL, titled } from "./lib.mjs";

useHost();

const LAPTOP = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

const button = (page, name) => page.getByRole("button", { name });
const isPlaying = (page) => page.evaluate(() => probe.playing);
const crashed = (page) =>
  page.evaluate(() => probe.frame.nodes.filter(({ status }) => status === "down").map(({ name }) => name));

async function start(context, query, options) {
  const { page, calm } = await open(browser, server.address, `?lang=en&${query}`, { ...LAPTOP, ...options });
  context.after(() => page.close().then(calm));
  await idle(page);
  return page;
}

// ---- Space

test("Space plays or pauses after a click on any button @short", async (context) => {
  const page = await start(context, "scenario=raft/play", { held: true });
  await button(page, "Crash the leader").click();
  await page.keyboard.press("Space");
  assert.deepEqual([await isPlaying(page), await crashed(page)], [false, ["n1"]]);

  const clicks = {
    "a step": () => button(page, "One step forward").click(),
    "a step, and then an arrow": () => clicks["a step"]().then(() => page.keyboard.press("ArrowRight")),
    "an open menu": () => button(page, /^Speed/).click(),
    "a dismissed menu": () => clicks["an open menu"]().then(() => page.keyboard.press("Escape")),
    "a switch": async () => (await showPanel(page, "rules")).getByRole("switch").first().click(),
    "a tab": () => page.locator("#tab-checks").click(),
  };
  for (const [name, click] of Object.entries(clicks)) {
    await click();
    await idle(page);
    const { length } = await state(page);
    for (const expected of [true, false]) {
      await page.keyboard.press("Space");
      assert.equal(await isPlaying(page), expected, name);
    }
    assert.deepEqual([(await state(page)).length, await page.locator(".pop").count()], [length, 0], name);
  }
});

test("a button that was reached by keyboard keeps Space, also the one that was clicked before", async (context) => {
  const page = await start(context, "scenario=raft/play", STILL);
  await button(page, "Crash the leader").click();
  await button(page, "Restart n1").waitFor();
  for (const key of ["Tab", "Shift+Tab", "Space"]) await page.keyboard.press(key);
  assert.deepEqual([await isPlaying(page), await crashed(page)], [false, []]);
});

test("Space plays after a click in an embed, a comparison and the figure of consistency", async (context) => {
  const { page } = await visit("space", `<${ELEMENT} scenario="raft/figure-8"></${ELEMENT}>`);
  context.after(() => page.close());
  await opened(page);
  await button(page, "One step forward").click();
  await page.keyboard.press("Space");
  assert.equal((await stateOf(page)).playing, true);
  for (const path of ["compare.html", "consistency.html"]) {
    await page.goto(server.address + path);
    await button(page, "One step back").click();
    await idle(page);
    await page.keyboard.press("Space");
    await plays(page);
  }
});

// ---- Back

const tiles = (page) => page.locator(".gallery .families");
const subject = (page) => page.locator(".gallery-subject");
const chooseSubject = (page) => page.locator('[data-tile="paxos"]').click();
const position = (page) => page.evaluate(() => navigation.currentEntry.index);
const reaches = (page, index) => page.waitForFunction((wanted) => navigation.currentEntry.index === wanted, index);

for (const [screen, options] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  test(`Back leaves a subject and then the gallery, and the run stays as it was, ${screen}`, async (context) => {
    const page = await start(context, "scenario=raft/play", { ...options, ...STILL });
    await act(page, { type: "crash", node: 1 });
    await openGallery(page);
    await chooseSubject(page);
    await page.goBack();
    await tiles(page).waitFor();
    await page.goBack();
    await page.locator(".gallery").waitFor({ state: "detached" });
    assert.doesNotMatch(page.url(), /gallery/);
    await page.goForward();
    await tiles(page).waitFor();
    await page.goForward();
    await subject(page).waitFor();
    assert.deepEqual([await crashed(page), await page.evaluate(() => probe.undoCount)], [["n2"], 1]);
    await page.reload();
    await subject(page).waitFor();
    await ready(page);
    await page.goBack();
    await tiles(page).waitFor();
    assert.deepEqual(await crashed(page), ["n2"]);
  });
}

test("a gallery that is closed, or opens a run, leaves no entry behind", async (context) => {
  const page = await start(context, "scenario=raft/figure-8", STILL);
  const first = await position(page);
  await openGallery(page);
  await chooseSubject(page);
  await reaches(page, first + 2);
  await page.keyboard.press("Escape");
  await reaches(page, first + 1);
  await chooseSubject(page);
  await button(page.locator(".gallery"), "Close").click();
  await reaches(page, first);

  await openGallery(page);
  await chooseSubject(page);
  await page.locator(".gallery-play").click();
  await page.waitForURL(/scenario=paxos\/play$/);
  await titled(page, "Free play");
  assert.equal(await position(page), first + 1);
  await page.goBack();
  await page.waitForFunction(() => probe.scenarioId === "raft/figure-8");
  await idle(page);
  assert.equal(await page.locator(".gallery").count(), 0);
});

test("Back closes a gallery that the address has opened", async (context) => {
  const page = await start(context, "gallery", STILL);
  await chooseSubject(page);
  await page.goBack();
  await tiles(page).waitFor();
  await page.goBack();
  await page.locator(".gallery").waitFor({ state: "detached" });
  assert.equal(await page.evaluate(() => probe.scenarioId), "raft/who-leads");
});

test("Back closes New run, a history and the presentation, and a reload leaves no entry of them", async (context) => {
  const page = await start(context, "scenario=raft/figure-8", STILL);
  const first = await position(page);
  const views = {
    "dialog.new-run": () => openNewRun(page),
    "#history": () => drop(page, "one.edn", "{:process 0, :type :invoke, :f :read, :value nil}\n"),
    "#end-presentation": () => page.keyboard.press("f"),
  };
  for (const [selector, show] of Object.entries(views)) {
    await show();
    await page.locator(selector).waitFor();
    await idle(page);
    await page.goBack();
    await page.locator(selector).waitFor({ state: "hidden" });
    assert.equal(await position(page), first, selector);
  }
  await page.keyboard.press("f");
  await reaches(page, first + 1);
  await page.reload();
  await reaches(page, first);
});

test("the steps of a presentation stay after Back, and its next run gets an entry of its own", async (context) => {
  const page = await start(context, "scenario=raft/figure-8&at=3", STILL);
  const first = await position(page);
  await page.keyboard.press("f");
  await reaches(page, first + 1);
  await page.keyboard.press("ArrowRight");
  await page.waitForURL(/at=4/);
  await openScenario(page, "paxos/play");
  await reaches(page, first + 2);
  await page.goBack();
  await page.locator("#end-presentation").waitFor({ state: "detached" });
  assert.match(page.url(), /paxos\/play/);
  await page.goBack();
  await page.waitForFunction(() => probe.scenarioId === "raft/figure-8" && probe.frame.cursor.index === 4);
});

test("on a phone, Back closes a panel, and a closed panel leaves no entry behind", async (context) => {
  const page = await start(context, "scenario=raft/play", { ...PHONE, ...STILL });
  const first = await position(page);
  for (const close of [() => page.goBack(), () => page.keyboard.press("Escape")]) {
    await showPanel(page, "consistency");
    await reaches(page, first + 1);
    await close();
    await page.locator("#side").waitFor({ state: "hidden" });
    await reaches(page, first);
  }
});

// ---- moves

const BULLY = "scenario=written/bully-play";
const firstMove = (page) => page.locator(".play-move").first();
/** Lets some frames pass, and says whether the run's time has passed too. */
async function advances(page) {
  const before = await page.evaluate(() => probe.timeMs);
  await playUntil(page, (playedMs) => playedMs > 600);
  return (await page.evaluate(() => probe.timeMs)) > before;
}

test("the run waits while the mouse aims at a move, and plays on after the click", async (context) => {
  const page = await start(context, BULLY, { held: true });
  await firstMove(page).hover();
  const title = await firstMove(page).innerText();
  assert.equal(await advances(page), false);
  await plays(page);
  await firstMove(page).click();
  assert.deepEqual(await crashed(page), title.match(/n\d/g));
  assert.equal(await advances(page), true, "the mouse rests");
  await page.locator(".play-move").last().hover();
  assert.equal(await advances(page), false, "it aims again");
  await page.locator("#header").hover();
  assert.equal(await advances(page), true, "it has left");
});

test("the run waits while a finger is on a move", async (context) => {
  const page = await start(context, BULLY, { ...PHONE, held: true });
  const [title, { x, y }] = [await firstMove(page).innerText(), await firstMove(page).boundingBox()];
  const session = await page.context().newCDPSession(page);
  await session.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: x + 9, y: y + 9 }] });
  assert.equal(await advances(page), false);
  await session.send("Input.dispatchTouchEvent", { type: "touchCancel", touchPoints: [] });
  await idle(page);
  assert.equal(await firstMove(page).innerText(), title);
  assert.equal(await advances(page), true);
});

test("a press on a move that has only just changed does nothing, and says so", async (context) => {
  const page = await start(context, BULLY, { held: true });
  const title = await firstMove(page).innerText();
  await firstMove(page).evaluate((move) =>
    new MutationObserver((_, observer) => (observer.disconnect(), move.click())).observe(move, {
      childList: true,
      characterData: true,
      subtree: true,
    }),
  );
  await playUntil(page, `() => document.querySelector(".play-move").textContent !== "${title}"`);
  await page.getByText(/^Nothing was done: that button had just changed to “Crash/).waitFor();
  assert.deepEqual(await crashed(page), []);
});
