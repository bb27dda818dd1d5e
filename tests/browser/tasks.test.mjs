// The tasks that people come for, by clicking alone, on a laptop and on a phone: a student understands who leads and why a
// majority is not always enough; a teacher brings about a stale read, tells it in three sentences and hands it out; an
// engineer looks for a lost write, does it again by hand, finds the rule that was missing, and sends the run by its
// address.
import assert from "node:assert/strict";
import { test } from "node:test";
import { opened, stateOf, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { browser, fromRunMenu, open, openGallery, openNewRun, server, showPanel, writeInSteps } from "./lib.mjs";

useHost();

const SCREENS = {
  laptop: { viewport: { width: 1280, height: 720 } },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
};

async function screenshot(page, name) {
  if (process.env.SCREENSHOTS) await page.screenshot({ path: `${process.env.SCREENSHOTS}/task-${name}.png` });
}

const headline = (page) => page.locator("#sentence").innerText();

/** The card that stands beside the stage, and is no wider than the page. */
async function card(page) {
  const found = page.locator("#card:not([hidden])");
  await found.waitFor();
  const box = await found.boundingBox();
  const { width, height } = page.viewportSize();
  assert.ok(box.x >= 0 && box.x + box.width <= width && box.y + box.height <= height, "all of it is in sight");
  return found;
}

/** Asks as the first client that is free. */
async function ask(page, operation, value, node) {
  await fromRunMenu(page, "Request…");
  const form = page.locator(".pop-form");
  await form.getByLabel("operation").selectOption(operation);
  if (value) await form.getByLabel("value").fill(value);
  if (node) await form.getByLabel("to", { exact: true }).selectOption({ label: node });
  await form.getByRole("button", { name: "Send", exact: true }).click();
}

for (const [screen, options] of Object.entries(SCREENS)) {
  const isPhone = screen === "phone";

  test(`who leads and why, and what the commit rule is for, ${screen}`, async () => {
    const { page, calm } = await open(browser, server.address, "", { ...options, reducedMotion: "reduce" });
    await page.getByRole("button", { name: "Play", exact: true }).click();
    const line = page.locator(".sentence-words");
    await line.filter({ hasText: /n4 .*lead/ }).waitFor();
    await page.getByRole("button", { name: /^Node n4, leader/ }).waitFor();
    await screenshot(page, `leader-${screen}`);

    if (isPhone) {
      await page.getByRole("button", { name: /^More/ }).click();
      await page.getByRole("menuitem", { name: /^Course/ }).click();
    } else await page.getByRole("button", { name: "Course" }).click();
    await page.locator("[data-item]", { hasText: "When a majority is not enough" }).click();
    await page.locator(".lesson-say", { hasText: "n1 leads term 2" }).waitFor();
    const question = page.locator(".lesson-question");
    const step = async () => (await page.locator(".lesson").innerText()).match(/(\d) of 7/)[1];
    for (let told = 1; told < 7; told++) {
      if (await question.isVisible()) {
        await question.getByRole("radio").last().check();
        await question.getByRole("button", { name: "See what happens" }).click();
      } else await page.locator("[data-lesson=next]").click();
      await page.waitForFunction(
        (next) => document.querySelector(".lesson")?.textContent?.includes(next),
        `${told + 1} of 7`,
      );
    }
    assert.equal(await step(), "7");
    const broken = await card(page);
    assert.match(await broken.innerText(), /A leader counts replicas only for entries of its own term/);
    await screenshot(page, `broken-${screen}`);
    await broken.getByRole("button", { name: "Replay with the rule on" }).click();
    const kept = page.locator("#card.kept");
    await kept.waitFor();
    assert.match(await kept.innerText(), /this time the invariant holds/);
    const state = await page.evaluate(() => {
      const { frame } = probe;
      return { branches: frame.cursor.branches, broken: frame.checks.filter(({ violated }) => violated).length };
    });
    assert.deepEqual(state, { branches: 2, broken: 0 });
    await screenshot(page, `kept-${screen}`);
    calm();
    await page.close();
  });

  test(`a stale read is brought about, told in three sentences and handed out, ${screen}`, async () => {
    const { page, calm } = await open(browser, server.address, "", { ...options, reducedMotion: "reduce" });
    await openGallery(page);
    await page.locator(".gallery-search").fill("stale read");
    await page.locator(".run-hit").first().click();
    await page.getByText("Stale read: a leader").first().waitFor();
    await openNewRun(page);
    const form = page.locator("dialog.new-run[open]");
    await form.getByLabel("Start empty").check();
    await idle(page);
    for (let less = 0; less < 2; less++) await form.getByRole("button", { name: "Nodes: one less" }).click();
    await form.getByText("A majority is 2: 1 may crash.").waitFor();
    await form.getByRole("button", { name: "Start" }).click();
    await form.waitFor({ state: "detached" });
    await page.getByRole("button", { name: "Play", exact: true }).click();

    const leaders = page.getByRole("button", { name: /^Node n\d, leader/ });
    const nameOf = async (place) => /n\d/.exec(await leaders.nth(place).getAttribute("aria-label"))[0];
    await leaders.waitFor();
    const first = await nameOf(0);
    await ask(page, "put", "old", first);
    await page.getByRole("button", { name: /^Client A: .*put x old.* ok/ }).waitFor();
    await fromRunMenu(page, "Cut…");
    await page.locator(".pop-form").getByRole("checkbox", { name: first }).check();
    await page.locator(".pop-form button[type=submit]").click();
    await leaders.nth(1).waitFor();
    await screenshot(page, `two-leaders-${screen}`);
    const [second] = [await nameOf(0), await nameOf(1)].filter((name) => name !== first);
    await ask(page, "put", "new", second);
    await page.getByRole("button", { name: /^Client A: .*put x new.* ok/ }).waitFor();
    await ask(page, "get", "", first);
    const broken = await card(page);
    assert.match(await headline(page), /had been acknowledged before the request was sent/);
    await screenshot(page, `stale-${screen}`);
    await broken.getByRole("button", { name: "Go on anyway" }).click();
    await page.getByRole("button", { name: "Pause", exact: true }).click();

    const sentences = ["One leader.", "Two leaders.", "An old answer."];
    for (const [place, words] of sentences.entries()) {
      const scrubber = page.locator(".scrubber");
      const { width } = await scrubber.boundingBox();
      await scrubber.click({ position: { x: width * (0.3 + 0.2 * place), y: 20 } });
      await idle(page);
      // The length of the run varies, so the click may hit the broken promise, where nobody can write.
      while (await broken.isVisible()) {
        await page.keyboard.press("ArrowLeft");
        await idle(page);
      }
      const panel = await showPanel(page, "steps");
      if (place === 0) await writeInSteps(panel, "Change the title", "A stale read");
      await writeInSteps(panel, /^(Add a|Change the) note/, words);
      await page.keyboard.press("Escape");
      await page.locator("#sentence").getByText(words).waitFor();
    }

    await page.locator("#share").click();
    const field = (name) => page.getByRole("textbox", { name, exact: true });
    const link = await field("Link to this run").inputValue();
    const element = await field("HTML: the run itself, as an element").inputValue();
    const friend = await open(browser, link, "", options);
    await friend.page.locator("#sentence").getByText("An old answer.").waitFor();
    assert.equal(await friend.page.locator(".crumb-title").innerText(), "A stale read");
    friend.calm();
    await friend.page.close();
    const reader = await visit(`figure-${screen}`, element, { script: "", ...options });
    await opened(reader.page);
    assert.equal((await stateOf(reader.page)).title, "A stale read");
    reader.calm();
    await reader.page.close();
    calm();
    await page.close();
  });

  test(`a lost write is found, done again by hand, explained and sent, ${screen}`, async () => {
    const { page, calm } = await open(browser, server.address, "", { ...options, reducedMotion: "reduce" });
    await openGallery(page);
    await page.locator(".gallery-search").fill("lost write");
    await page.locator(".run-hit").first().click();
    await page.getByText("A log lost in a restart").first().waitFor();

    // This cluster without its script, and with time.
    await openNewRun(page);
    const form = page.locator("dialog.new-run[open]");
    await form.getByLabel("Start empty").check();
    await idle(page);
    assert.match(await form.innerText(), /A majority is 2: 1 may crash/);
    await form.getByLabel("Messages take").selectOption({ label: "10 to 30 ms" });
    await screenshot(page, `new-${screen}`);
    await form.getByRole("button", { name: "Start" }).click();
    await form.waitFor({ state: "detached" });
    const play = page.getByRole("button", { name: "Play", exact: true });
    if (await play.isVisible()) await play.click();
    await page.getByRole("button", { name: /^Node n\d, leader/ }).waitFor();

    await fromRunMenu(page, "Request…");
    await page.locator(".pop button[type=submit]").click();
    const client = page.getByRole("button", { name: /^Client A: .*ok/ });
    await client.waitFor();
    const followers = page.getByRole("button", { name: /^Node n\d, follower/ });
    for (let crashed = 0; crashed < 2; crashed++) {
      await followers.first().click();
      await page.getByRole("menuitem", { name: "Crash" }).click();
      // The next follower is looked for once this one no longer counts as one.
      await page
        .getByRole("button", { name: /^Node n\d, .*crashed/ })
        .nth(crashed)
        .waitFor();
    }
    const broken = await card(page);
    assert.match(await headline(page), /only 1 of 3 disks hold it/);
    assert.match(await broken.innerText(), /This rule was off: .*on (the|its) disk/s);
    await screenshot(page, `lost-${screen}`);

    // The address follows a moment later.
    const link = await page.evaluate(() => probe.link());
    await page.waitForFunction((link) => location.hash === `#${link}`, link);
    const { page: other, calm: otherCalm } = await open(browser, page.url(), "", options);
    await card(other);
    assert.match(await headline(other), /only 1 of 3 disks hold it/);
    otherCalm();
    await other.close();
    calm();
    await page.close();
  });
}
