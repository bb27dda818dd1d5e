// A person's work in the browser's storage: from several tabs, from the version before, and where it can keep
// nothing more.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { act, ready } from "./internals.mjs";
import {
  browser,
  fromNodeMenu,
  keptWorks,
  open,
  openGallery,
  server,
  stepBack,
  stepForward,
  STILL,
  titled,
  useBrowser,
  works,
} from "./lib.mjs";

useBrowser();

const DESKTOP = { ...STILL, viewport: { width: 1400, height: 900 } };

/** A tab of a person's browser that stands still. */
const tab = async (context, query, options = {}) => (await open(context, server.address, query, options)).page;
const crash = (page, node) => act(page, { type: "crash", node });
const titles = async (page) => (await works(page)).map(({ title }) => title.en.replace(/(?<!^Changed):.*/, ""));

test("two tabs keep their works beside each other, and two that go on from one do", async () => {
  const context = await browser.newContext(DESKTOP);
  const one = await tab(context, "?scenario=raft/figure-7");
  const two = await tab(context, "?scenario=raft/figure-8");
  await crash(one, 0);
  await keptWorks(one, 1);
  await crash(two, 1);
  await keptWorks(one, 2);
  await crash(one, 2);
  await one.waitForFunction(() =>
    Object.entries(localStorage).some(
      ([name, kept]) => name.includes(".work.") && /Figure 7/.test(kept) && /crash n3/.test(kept),
    ),
  );
  assert.deepEqual((await titles(one)).sort(), ["Changed: Figure 7", "Changed: Figure 8"]);

  // Brought back in another tab, it is one work until both go on.
  const three = await tab(context, "?scenario=raft/leader-crash", { clock: true });
  await openGallery(three);
  await three.locator(".own-run").filter({ hasText: "Figure 7" }).click();
  await three.getByRole("button", { name: /^Node n3, .*crashed/ }).waitFor();
  await three.clock.runFor(1500);
  assert.equal((await works(three)).length, 2);
  await crash(three, 1);
  // Storage reaches another tab a moment later.
  await one.waitForFunction(() =>
    Object.values(localStorage).some((kept) => /Figure 7/.test(kept) && /crash n2/.test(kept)),
  );
  assert.equal((await works(three)).length, 2);
  await crash(one, 3);
  await keptWorks(one, 3);
  const kept = (await works(one))
    .filter(({ title }) => /Figure 7/.test(title.en))
    .map(({ text }) => [/crash n2/.test(text), /crash n4/.test(text)]);
  // The test clock drifts between tabs, so the order by time is not certain.
  assert.deepEqual(kept.sort(), [
    [false, true],
    [true, false],
  ]);
  await context.close();
});

test("what version 0.1.0 kept is offered by name, and the twenty last works stay", async () => {
  const context = await browser.newContext(DESKTOP);
  const page = await tab(context, "?scenario=raft/figure-7");
  await page.evaluate(() => {
    const work = (name, savedAt) => ({
      link: "",
      text: `protocol raft\nnodes 3\npace by-hand\ntitle ${name}\ncrash n1\n`,
      title: { en: name },
      savedAt,
    });
    localStorage.setItem("consensus-playground.session", JSON.stringify(work("Last", 2000)));
    localStorage.setItem(
      "consensus-playground.former-sessions",
      JSON.stringify(Array.from({ length: 19 }, (_, place) => work(`From ${1900 - 100 * place}`, 1900 - 100 * place))),
    );
  });
  await page.reload();
  await ready(page);
  const former = ["Last", ...Array.from({ length: 19 }, (_, place) => `From ${1900 - 100 * place}`)];
  assert.deepEqual(await titles(page), former);
  assert.equal(await page.evaluate(() => localStorage.getItem("consensus-playground.session")), null);
  await crash(page, 0);
  await page.waitForFunction(() => !Object.values(localStorage).some((kept) => kept.includes("From 100\\n")));
  assert.deepEqual(await titles(page), ["Changed: Figure 7", ...former.slice(0, -1)]);
  await openGallery(page);
  await page.locator(".own-run").filter({ hasText: "Last" }).click();
  await titled(page, "Last");
  await context.close();
});

test("where the browser can keep nothing it is said, with a way to keep it all the same", async () => {
  for (const [language, told, way] of [
    ["en", /does not keep your work/, "Share"],
    ["zh", /没有保留你的内容/, "分享"],
  ]) {
    const context = await browser.newContext(DESKTOP);
    const page = await tab(context, `?scenario=raft/figure-7&lang=${language}`);
    await page.evaluate(() => {
      // Others of this origin have filled it, to the last letter.
      for (let size = 1 << 22; size >= 1; size /= 2) {
        for (let count = 0; count < 4; count++) {
          try {
            localStorage.setItem(`other-${size}-${count}`, "x".repeat(size));
          } catch {
            break;
          }
        }
      }
    });
    await crash(page, 0);
    const toast = page.locator("#toasts .toast.bad").filter({ hasText: told });
    await toast.waitFor();
    assert.deepEqual(await works(page), []);
    await toast.getByRole("button", { name: way }).click();
    await page.locator("#panel-share .copy-field").first().waitFor();
    // When there is room again it is kept.
    await page.evaluate(() => localStorage.clear());
    await crash(page, 1);
    await keptWorks(page);
    await context.close();
  }
});

/** The run as far as a reload must keep it. */
const snapshot = (page) =>
  page.evaluate(() => {
    const { core, frame, undoCount } = probe;
    return [core.branches(), frame.cursor.branch, frame.cursor.index, core.fingerprint(), undoCount];
  });

async function reload(page) {
  await idle(page, { timersUpToMs: 1500 });
  const before = await snapshot(page);
  await page.reload();
  await page.waitForFunction(() => probe.isOwnWork);
  await idle(page);
  assert.deepEqual(await snapshot(page), before);
}

test("a reload keeps both branches and Undo", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/play", STILL);
  await stepBack(page);
  await fromNodeMenu(page, 1, "Crash");
  await reload(page);
  assert.equal((await snapshot(page))[0].length, 2);
  await page.getByRole("button", { name: /^Undo/ }).click();
  await page.getByRole("button", { name: /^Node n2, follower/ }).waitFor();
  assert.equal(await page.evaluate(() => probe.frame.cursor.branch), 0);
  calm();
  await page.close();
});

test("a reload keeps an attempt at a challenge, which can be finished or started again", async () => {
  const { page, calm } = await open(browser, server.address, "?lesson=one-server", STILL);
  await page.getByRole("button", { name: "Write x = tea" }).click();
  for (let step = 0; step < 2; step++) await stepForward(page).then(() => idle(page));
  await reload(page);
  await fromNodeMenu(page, 0, "Pause");
  await page.getByRole("button", { name: /^Undo/ }).click();
  await idle(page);
  assert.ok(await page.getByRole("button", { name: "Start again" }).isVisible(), "Undo stays in the challenge");
  await fromNodeMenu(page, 0, "Crash");
  await page.getByRole("button", { name: "Replace the machine" }).click();
  await page.locator(".lesson-verdict.ok").waitFor();
  await reload(page);
  await page.locator(".lesson-verdict.ok").waitFor();

  await page.getByRole("button", { name: "Start again" }).click();
  await idle(page, { timersUpToMs: 1500 });
  await page.reload();
  await page.locator(".lesson.is-at-start").waitFor();
  await idle(page);
  assert.deepEqual(await page.evaluate(() => [probe.frame.cursor.length, probe.isOwnWork]), [0, false]);
  calm();
  await page.close();
});

test("a goal that was reached with a switched rule does not count after a reload either", async () => {
  const { page, calm } = await open(browser, server.address, "?lesson=two-leaders", STILL);
  await page.locator(".lesson.is-at-start").waitFor();
  const rule = await page.evaluate(() => probe.frame.rules.find(({ on }) => on).id);
  for (const on of [false, true]) assert.ok(await act(page, { type: "rule", rule, on }));
  await fromNodeMenu(page, 0, "Cut off from all others");
  await fromNodeMenu(page, 1, "Fire election");
  for (let step = 0; step < 2; step++) await stepForward(page).then(() => idle(page));
  await reload(page);
  assert.equal(await page.getByRole("button", { name: /^Node n\d, leader/ }).count(), 2);
  assert.equal(await page.locator(".lesson-verdict.ok").count(), 0);
  calm();
  await page.close();
});

test("saved runs with one title differ by the last action, and else by the time", async () => {
  const context = await browser.newContext(DESKTOP);
  let page;
  for (const [place, node] of [0, 1, 2, 2].entries()) {
    page = await tab(context, `?protocol=raft&nodes=3&seed=${place + 1}`);
    await page.clock.setFixedTime(Date.UTC(2030, 0, 1, 0, 0, place));
    await crash(page, node);
    await keptWorks(page, place + 1);
  }
  await openGallery(page);
  await page.locator(".own-run").first().waitFor();
  const rows = await page.locator(".own-run span").allTextContents();
  assert.deepEqual(
    rows.map((row) => /you crashed (\w+) · step \d/.exec(row)?.[1]),
    ["n3", "n3", "n2", "n1"],
  );
  assert.equal(new Set(rows).size, 4);
  await context.close();
});
