// One's own run is safe: the address follows it, back and forward go through runs, a reload returns to the moment,
// the last thing done is taken back.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { act, ready, seek, state } from "./internals.mjs";
import { browser, fromRunMenu, keptWorks, open, openGallery, plays, server, useBrowser } from "./lib.mjs";

useBrowser();

const SIZES = {
  "1280×720": { viewport: { width: 1280, height: 720 } },
  "390×844": { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
};
const opened = (page, title) =>
  page.waitForFunction((wanted) => document.querySelector(".crumb-title")?.textContent.startsWith(wanted), title);
const follows = (page, pattern) => page.waitForFunction((text) => new RegExp(text).test(location.href), pattern.source);

for (const [size, options] of Object.entries(SIZES)) {
  test(`the address follows the run, and a reload, back and forward return to its moment, ${size}`, async () => {
    const { page, calm } = await open(browser, server.address, "?lang=en", { reducedMotion: "reduce", ...options });
    await follows(page, /\?lang=en&scenario=raft\/leader-election$/);
    await seek(page, 9);
    await follows(page, /at=9$/);
    await page.reload();
    await page.waitForFunction(() => probe.frame?.cursor.index === 9);

    // Another one, chosen by hand.
    await openGallery(page);
    await page.locator(".gallery-search").fill("figure 7");
    await page.locator(".run-hit").first().click();
    await opened(page, "Figure 7");
    await seek(page, 5);
    await follows(page, /scenario=raft\/figure-7&at=5$/);
    await act(page, { type: "crash", node: 1 });
    await follows(page, /#v1\./);
    await keptWorks(page);
    const mine = await state(page);

    await page.goBack();
    await opened(page, "Leader election");
    assert.equal((await state(page)).index, 9);
    await page.goForward();
    await opened(page, "Changed: Figure 7");
    assert.equal((await state(page)).fingerprint, mine.fingerprint);
    await page.reload();
    await ready(page);
    const again = await state(page);
    assert.deepEqual([again.index, again.fingerprint], [mine.index, mine.fingerprint]);
    // The narration from before the change is not shown again.
    await idle(page);
    assert.match(await page.locator("#sentence").innerText(), /^n2 .*crashes/);
    calm();

    // Whoever gets the address sees the same, standing still, and is invited to play it.
    const friend = await open(browser, page.url(), "", options);
    assert.equal((await state(friend.page)).fingerprint, mine.fingerprint);
    await idle(friend.page);
    assert.match(
      await friend.page.locator("#sentence").textContent(),
      / Note at step \d+: From here on this run goes a way of its own/,
    );
    assert.ok(await friend.page.locator(".play.invites").isVisible());
    await friend.page.locator(".play").click();
    await plays(friend.page);
    await idle(friend.page);
    assert.equal(await friend.page.locator(".play.invites").count(), 0);
    friend.calm();
    await friend.page.close();
    await page.close();
  });

  test(`the last thing done is taken back, the one before it too, ${size}`, async () => {
    const { page, calm } = await open(browser, server.address, "?scenario=raft/leader-election", {
      reducedMotion: "reduce",
      ...options,
    });
    await seek(page, 1e9);
    const { index, length, fingerprint } = await state(page);
    await idle(page);
    const told = await page.locator("#sentence").innerText();
    await act(page, { type: "crash", node: 3 });
    await act(page, { type: "crash", node: 1 });
    await page
      .locator("#sentence")
      .getByText(/^n2 .*crashes/)
      .waitFor();
    const undo = page.getByRole("button", { name: "Undo" });
    await undo.click();
    await page
      .locator("#sentence")
      .getByText(/^n4 .*crashes/)
      .waitFor();
    await undo.click();
    await page.waitForFunction((at) => probe.frame.cursor.length === at, length);
    const back = await state(page);
    // Nothing of it is left ahead, either: played on, nobody crashes.
    assert.deepEqual([back.index, back.length, back.fingerprint], [index, length, fingerprint]);
    await idle(page);
    assert.equal(await page.locator("#sentence").innerText(), told);
    assert.equal(await undo.isVisible(), false);
    await page.keyboard.press("ArrowRight");
    assert.doesNotMatch((await state(page)).last, /crash/);

    // In the past a branch began; the former future is there again.
    await seek(page, 12);
    await act(page, { type: "crash", node: 0 });
    assert.equal((await state(page)).branch, 1);
    await page.keyboard.press("Control+z");
    await page.waitForFunction(() => probe.frame.cursor.branch === 0);
    assert.equal((await state(page)).index, 12);
    calm();
    await page.close();
  });
}

test("the address is up to date as soon as the focus leaves the page", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/figure-7&at=5");
  await follows(page, /at=5$/);
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await page.keyboard.press("ArrowRight");
  assert.match(await page.evaluate(() => location.search), /at=5$/);
  assert.match(await page.evaluate(() => (dispatchEvent(new Event("blur")), location.search)), /at=6$/);
  calm();
  await page.close();
});

test("a run stays the user's own if its address changes during a reload", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/figure-7&at=5");
  await act(page, { type: "crash", node: 1 });
  await page.waitForFunction(() => history.state?.work);
  // The page itself does this when a short link replaces the long one.
  await page.evaluate(() =>
    addEventListener("beforeunload", () => history.replaceState(history.state, "", `?lang=en${location.hash}`)),
  );
  await page.reload();
  await ready(page);
  assert.equal(await page.evaluate(() => probe.isOwnWork), true);
  calm();
  await page.close();
});

test("a run stands still while something is open, and goes on after it", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/leader-election", {
    ...SIZES["1280×720"],
    clock: true,
  });
  const playing = () => page.evaluate(() => probe.playing);
  await plays(page);
  await fromRunMenu(page, "Request…");
  await page.locator(".pop-form").waitFor();
  const { index } = await state(page);
  assert.equal(await playing(), false);
  await page.clock.runFor(600);
  assert.equal((await state(page)).index, index);
  await page.keyboard.press("Escape");
  await plays(page);
  // The button says "Play" meanwhile, and does that.
  await fromRunMenu(page, "Cut…");
  await page.locator(".pop-form").waitFor();
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.locator(".pop-form").waitFor({ state: "detached" });
  await page.clock.runFor(200);
  assert.equal(await playing(), true);
  calm();
  await page.close();
});
