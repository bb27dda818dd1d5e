// From a figure to the playground, back to that figure, and on to free play.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ELEMENT, framed, opened, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { comparisonReady, ready, seek, seekEnd } from "./internals.mjs";
import { STILL, browser, fromRunMenu, open, server } from "./lib.mjs";

useHost();

const ANSWER = "q/update-or-delete-cache";
const PHONE = { viewport: { width: 390, height: 844 } };

const freePlay = (page) => page.locator("#header").getByRole("button", { name: /^(Free play|自己动手)$/ });

async function goTo(path, settings) {
  const page = await browser.newPage({ ...STILL, ...settings });
  await page.goto(server.address + path);
  return page;
}

test("an answer's run opens in its tab, and the way back outlasts free play and a reload @short", async () => {
  const page = await goTo(`${ANSWER}.html`);
  await page.locator(".play").first().click();
  await page.getByRole("link", { name: "Open in the playground" }).click();
  await freePlay(page).click();
  await page.waitForURL(/\?lang=en&scenario=written\/cache-play$/);
  assert.ok(await freePlay(page).isHidden());
  await page.reload();
  await page.getByRole("link", { name: "Back to the answer" }).click();
  await page.waitForURL(`${server.address}${ANSWER}.html`);
  await page.close();
});

test("on a phone, the run of a table's cell leads on to free play, and back in its language", async () => {
  const page = await goTo(`${ANSWER}.zh.html`, PHONE);
  await page.locator("td a").first().click();
  await page.locator(".cell").waitFor();
  await page.locator(".live .open").click();
  await freePlay(page).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport.width);
  await freePlay(page).click();
  await page.waitForURL(/scenario=written\/cache-play/);
  await page.getByRole("link", { name: "返回解答" }).click();
  await page.waitForURL(`${server.address}${ANSWER}.zh.html`);
  await page.close();
});

test("Compare and the figure of consistency come back as they were left", async () => {
  for (const [path, link, back] of [
    ["compare.html?ready=library", ".open-side", "Back to Compare"],
    ["consistency.html#s1.B-write-140.end", "[data-run] a", "Back to the figure"],
  ]) {
    const page = await goTo(path);
    if (path.startsWith("compare")) await comparisonReady(page);
    await page.locator(link).first().click();
    await freePlay(page).click();
    await page.waitForURL(/scenario=\w+\/play$/);
    await page.getByRole("link", { name: back }).click();
    await page.waitForURL(server.address + path);
    await page.close();
  }
});

test("the tab that an element or a frame has opened closes again", async () => {
  const sandbox = 'height="440" sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox"';
  const body = `<${ELEMENT} scenario="raft/figure-8"></${ELEMENT}>${framed("?scenario=raft/figure-8", sandbox)}`;
  const { page } = await visit("host", body, STILL);
  await opened(page);
  for (const figure of [page, page.frameLocator("#frame")]) {
    await figure.getByRole("button", { name: "One step forward", disabled: false }).waitFor();
    const [tab] = await Promise.all([page.context().waitForEvent("page"), figure.locator(".open").click()]);
    await freePlay(tab).click();
    await tab.waitForURL(/scenario=raft\/play$/);
    const back = tab.getByRole("button", { name: "Back to the page" });
    // The tab may be gone before the click is confirmed.
    await Promise.all([tab.waitForEvent("close"), back.click().catch(() => {})]);
  }
  await page.close();
});

test("an address in `from` gives no way back", async () => {
  for (const from of [`${server.address}compare.html`, "../compare", "q/../compare", "q/cap.html?x", "compare.html"]) {
    const page = await goTo(`?scenario=raft/figure-8&from=${encodeURIComponent(from)}`);
    await ready(page);
    await page.keyboard.press("Shift");
    await idle(page);
    assert.equal(await page.locator(".way-back").count(), 0, from);
    await page.close();
  }
});

test("the menu of any run leads to free play, or else to the subject's other runs", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=written/local-caches-own-copy", STILL);
  await fromRunMenu(page, "Free play");
  await page.waitForURL(/scenario=written\/cache-play$/);
  await page.goto(`${server.address}?scenario=sql/your-own`);
  await fromRunMenu(page, "Free play");
  await page.locator(".gallery-subject").waitFor();
  calm();
  await page.close();
});

test("a run that has steps to come does not say that no action is possible", async () => {
  const { page } = await open(browser, server.address, "?scenario=written/local-caches-missed", STILL);
  const notice = page.getByText("No action is possible now.");
  await seekEnd(page);
  const length = await page.evaluate(() => probe.frame.cursor.length);
  let stepsWithoutActions = 0;
  for (let index = 0; index < length; index++) {
    await seek(page, index);
    await idle(page);
    stepsWithoutActions += await notice.count();
    assert.ok(await notice.isHidden(), `step ${index}`);
  }
  assert.ok(stepsWithoutActions > 0);
  await page.close();
});
