// Titles and sentences that are written on the page, at the moment they belong to: what becomes of them there, in
// links, and when the last thing done is taken back.
import assert from "node:assert/strict";
import { test } from "node:test";
import { seek, state } from "./internals.mjs";
import { browser, open, plays, server, useBrowser } from "./lib.mjs";

useBrowser();

const SIZES = {
  "1280×720": { viewport: { width: 1280, height: 720 } },
  "390×844": { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
};
const notes = (page) => page.evaluate(() => probe.core.notes().map(({ index, en, zh }) => [index, en ?? zh]));
const said = (page, words) => page.locator("#sentence").getByText(words).waitFor();
const write = async (page, words) => {
  await page.getByRole("button", { name: /^Write a note/ }).click();
  if (words) {
    await page.locator(".write-words").fill(words);
    await page.keyboard.press("Enter");
  }
};

for (const [size, options] of Object.entries(SIZES)) {
  test(`sentences and a title are written where they belong, moved, deleted and sent along, ${size}`, async () => {
    const { page, calm } = await open(browser, server.address, "?scenario=raft/leader-election", {
      reducedMotion: "reduce",
      ...options,
    });
    const shipped = await notes(page);
    const end = await page.evaluate(() => {
      probe.seek(1e9);
      return probe.link().then(() => probe.core.fingerprint());
    });
    // In the middle of a stretch that the scenario's text tells in one line.
    await seek(page, 17);
    await write(page);
    await page.getByLabel("Title of this run").fill("My election");
    await page.locator(".write-words").fill("Two have said yes.");
    await page.getByRole("button", { name: "Add" }).click();
    await said(page, "Two have said yes.");
    await page.locator(".crumb-title").getByText("My election").waitFor();
    await seek(page, 23);
    await write(page, "Now three.");
    await said(page, "Now three.");
    const mine = [...shipped, [17, "Two have said yes."], [23, "Now three."]].sort(([one], [other]) => one - other);
    assert.deepEqual(await notes(page), mine);

    // Somebody else reads the same at the same moments of the same run.
    const link = await page.evaluate(() => probe.link());
    const friend = await open(browser, server.address, `#${link.replace(/^#/, "")}`, options);
    await said(friend.page, "Now three.");
    assert.equal(await friend.page.locator(".crumb-title").innerText(), "My election");
    assert.deepEqual(await notes(friend.page), mine);
    assert.equal((await state(friend.page)).fingerprint, (await state(page)).fingerprint);
    await seek(friend.page, 1e9);
    assert.equal((await state(friend.page)).fingerprint, end);
    friend.calm();
    await friend.page.close();

    // Moved to another moment, changed there, deleted; and had back.
    await seek(page, 25);
    await write(page);
    await page.getByRole("button", { name: "Move it here" }).click();
    await said(page, "Now three.");
    assert.deepEqual(
      (await notes(page)).filter(([, words]) => words === "Now three."),
      [[25, "Now three."]],
    );
    await write(page, "Three of five.");
    await said(page, "Three of five.");
    await write(page);
    await page.getByRole("button", { name: "Delete it" }).click();
    const [[, earlier]] = (await notes(page)).filter(([index]) => index < 25).slice(-1);
    await said(page, earlier);
    await page.getByRole("button", { name: "Undo" }).click();
    await said(page, "Three of five.");

    // The other language has words of its own.
    await write(page);
    await page.locator(".write").getByRole("button", { name: "中文" }).click();
    await page.locator(".write-words").fill("五票中的三票。");
    await page.getByRole("button", { name: "Save" }).click();
    await said(page, "Three of five.");
    await page.getByRole("button", { name: /^More/ }).click();
    await page.getByRole("menuitem", { name: "中文" }).click();
    await said(page, "五票中的三票。");
    calm();
    await page.close();
  });
}

test("nothing moves while somebody writes, and play says why", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/leader-election", SIZES["1280×720"]);
  await plays(page);
  await write(page);
  const { index } = await state(page);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page
    .locator("#toasts")
    .getByText(/Save or cancel your text/)
    .waitFor();
  assert.equal((await state(page)).index, index);
  await page.locator(".write-words").press("Escape");
  await page.waitForFunction((before) => probe.frame.cursor.index > before, index);
  calm();
  await page.close();
});

test("a run whose protocol is a text is told and sent with that text", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=written/election", { reducedMotion: "reduce" });
  await seek(page, 1e9);
  await write(page, "A leader is there.");
  await said(page, "A leader is there.");
  const whole = () =>
    probe.link().then((link) => {
      const { core } = probe;
      return { link, program: core.program(), fingerprint: core.fingerprint() };
    });
  const mine = await page.evaluate(whole);
  assert.match(mine.program, /def on_RequestVote/);
  const friend = await open(browser, server.address, `#${mine.link.replace(/^#/, "")}`);
  await said(friend.page, "A leader is there.");
  const theirs = await friend.page.evaluate(whole);
  assert.deepEqual([theirs.program, theirs.fingerprint], [mine.program, mine.fingerprint]);
  friend.calm();
  await friend.page.close();
  calm();
  await page.close();
});
