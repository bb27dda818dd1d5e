// The main job, from end to end: somebody watches an election, interferes, rewinds, branches, and
// sends a link to a colleague who sees the same thing.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { act, pause, playUntil, seek, state } from "./internals.mjs";
import { browser, open, openInbox, server, showPanel, useBrowser } from "./lib.mjs";

useBrowser();

const key = async (page, name) => {
  await page.keyboard.press(name);
  // The code of some keys is fetched on demand.
  await idle(page);
  return state(page);
};

test("a newcomer sees an election, drops a message, rewinds, branches and shares @short", async () => {
  const { page, calm } = await open(browser, server.address, "", { held: true });

  // Something moves without a click, and one sentence says what to watch.
  assert.equal((await state(page)).playing, true);
  await idle(page);
  await playUntil(page, () => probe.frame.cursor.index > 3);
  assert.match(await page.locator("#sentence").innerText(), /n4/);

  // Playing on elects a leader; then the run is stopped with messages in flight.
  await page.evaluate(() => probe.setSpeed(8));
  await playUntil(page, () => probe.frame.nodes.some((node) => node.view.shape === "double"));
  await playUntil(page, () => probe.frame.messages.length > 0);
  await pause(page);
  await idle(page);
  const paused = await state(page);
  assert.equal(paused.playing, false);

  // The messages wait in inboxes: dropping one by its menu is an action like any other.
  const boxes = page.locator(".pop .inbox-item:not(.timer)");
  const openFullInbox = async () => openInbox(page, await page.evaluate(() => probe.frame.messages[2]));
  await openFullInbox();
  const inFlight = () => page.evaluate(() => probe.frame.messages.length);
  const before = await inFlight();
  await boxes.first().click({ button: "right" });
  await page.getByRole("menuitem", { name: /drop/i }).click();
  const dropped = await state(page);
  assert.match(dropped.last, /^drop n\d->n\d /);
  assert.ok((await inFlight()) < before, "one message fewer is under way");
  assert.equal(dropped.branches, 2, "the recorded future was another, so this is a branch");

  // Clicking one delivers it.
  await idle(page);
  await openFullInbox();
  await boxes.first().click();
  assert.match((await state(page)).last, /^deliver /);

  // Back to before, by key: nothing is lost.
  const branched = await state(page);
  await key(page, "Home");
  assert.equal((await state(page)).index, 0);
  await key(page, "ArrowRight");
  await idle(page);
  await page.getByRole("button", { name: "One step back" }).click();
  assert.equal((await state(page)).index, 0);
  await key(page, "End");
  assert.deepEqual(await state(page), branched);

  // The other future is in the menu of branches.
  await idle(page);
  await page.getByRole("button", { name: "Branch 2 of 2" }).click();
  await page.getByRole("menuitem", { name: /^branch 1/ }).click();
  await idle(page);
  const original = await state(page);
  assert.equal(original.branch, 0);
  await idle(page);
  await page.getByRole("button", { name: "Branch 1 of 2" }).click();
  await page.getByRole("menuitem", { name: /^branch 2/ }).click();
  await idle(page);
  await key(page, "End");
  assert.equal((await state(page)).fingerprint, branched.fingerprint);

  // The colleague opens the link of the share panel and sees the same cluster.
  await showPanel(page, "share");
  const link = await page.locator(".copy-field input[readonly]").first().inputValue();
  assert.match(link, /#v1\.[0-9A-Za-z_-]+$/);
  const colleague = await open(browser, link, "");
  assert.equal((await state(colleague.page)).fingerprint, branched.fingerprint);
  assert.equal((await state(colleague.page)).index, branched.index);
  colleague.calm();
  await colleague.page.close();
  calm();
  await page.close();
});

test("figure 8 plays from its link and from its file, to the violation it promises", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/figure-8-without-the-rule");
  await pause(page);
  const ends = await page.evaluate(async () => {
    probe.seek(1e9);
    const link = await probe.link();
    const file = probe.core.fingerprint();
    return { file, link, violated: probe.frame.checks.filter((check) => check.violated).map((check) => check.id) };
  });
  assert.ok(ends.violated.includes("leader-completeness"));
  await page.evaluate((link) => {
    location.hash = link;
  }, ends.link);
  await page.waitForFunction((file) => probe.core.fingerprint() === file, ends.file);
  await showPanel(page, "checks");
  await page
    .locator("[role=tabpanel]:not([hidden])")
    .getByText(/leads term 5 without/)
    .waitFor();
  calm();
  await page.close();
});

test("dragging the scrubber goes to another moment", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/figure-7");
  await seek(page, 1e9);
  const late = await state(page);
  const slider = page.getByRole("slider").first();
  const box = await slider.boundingBox();
  await page.mouse.move(box.x + box.width * 0.6, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width * 0.3, box.y + box.height / 2, { steps: 6 });
  await page.mouse.up();
  await idle(page);
  const scrubbed = await state(page);
  assert.ok(scrubbed.index < late.index, `${scrubbed.index} is before ${late.index}`);
  assert.equal(scrubbed.branches, 1, "looking at the past changes nothing");
  calm();
  await page.close();
});

test("faults by key, a partition by drag, and a client's request by form", async () => {
  const { page, calm } = await open(browser, server.address);
  await seek(page, 1e9);
  await page.keyboard.press("2");
  assert.match((await key(page, "c")).last, /^crash n2/);
  assert.match((await key(page, "c")).last, /^restart n2/);
  assert.match((await key(page, "p")).last, /^pause n2/);
  assert.match((await key(page, "p")).last, /^resume n2/);
  // The next message of its inbox: copied, held up, dropped.
  await act(page, { type: "fire", node: 3, timer: 1 });
  assert.match((await key(page, "u")).last, /^duplicate n4->n2 /);
  assert.match((await key(page, "l")).last, /^delay n4->n2 .* by 50 ms$/);
  assert.match((await key(page, "x")).last, /^drop n4->n2 /);
  const centre = async (node) => {
    await idle(page);
    const box = await page.locator(`[data-endpoint="${node}"]`).boundingBox();
    return [box.x + box.width / 2, box.y + box.height / 2];
  };
  const [fromX, fromY] = await centre(0);
  const [toX, toY] = await centre(2);
  await page.mouse.move(fromX, fromY);
  await page.mouse.down();
  await page.mouse.move(fromX + 30, fromY + 30, { steps: 3 });
  await page.mouse.move(toX, toY, { steps: 6 });
  await page.mouse.up();
  assert.match((await state(page)).last, /^cut n1 -> n3/);
  await page.keyboard.press("r");
  await page.keyboard.press("Tab");
  await page.keyboard.type("y");
  await page.keyboard.press("Enter");
  assert.match((await state(page)).last, /^invoke A \w+ y/);
  calm();
  await page.close();
});
