// A connection that is lost is no defect: it is called by its name, in the reader's language, and what was asked
// for comes when it is asked for again.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ELEMENT, SCENARIO, opened, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { comparisonReady, ready } from "./internals.mjs";
import { browser, openGallery, server, showPanel, STILL } from "./lib.mjs";

useHost();

const DESKTOP = { ...STILL, viewport: { width: 1400, height: 900 } };
const DEFECT = /internal error|a bug in|内部错误|演练场的错误|Failed to fetch/i;
const WORDS = { en: ["A download failed", "Try again", "a download failed"], zh: ["下载失败", "重试", "下载失败"] };

/** A page whose requests for some files find no network until it is given back. */
async function without(files, query, language = "en") {
  const context = await browser.newContext(DESKTOP);
  let isOff = true;
  await context.route(files, (route) => (isOff ? route.abort("internetdisconnected") : route.continue()));
  const page = await context.newPage();
  await page.goto(`${server.address}${query}${query.includes("?") ? "&" : "?"}lang=${language}`);
  return { page, off: () => (isOff = true), on: () => (isOff = false), close: () => context.close() };
}

const scenarioOf = (page) => page.evaluate(() => probe.scenarioId);

for (const language of ["en", "zh"]) {
  const [lost, again, why] = WORDS[language];

  test(`what a page begins with, ${language}`, async () => {
    for (const files of ["**/consensus_playground_bg.wasm", "**/protocol_*.wasm", "**/figure-8.txt*"]) {
      const { page, on, close } = await without(files, "?scenario=raft/figure-8", language);
      const trouble = page.locator("#error");
      await trouble.getByRole("heading", { name: lost }).waitFor();
      assert.doesNotMatch(await trouble.innerText(), DEFECT, files);
      // Still without one, it says so again.
      await trouble.getByRole("button", { name: again }).click();
      await trouble.getByRole("heading", { name: lost }).waitFor();
      on();
      await trouble.getByRole("button", { name: again }).click();
      await page.waitForFunction(() => probe.scenarioId === "raft/figure-8");
      await idle(page);
      assert.equal(await trouble.isVisible(), false);
      await close();
    }
  });

  test(`a scenario of another protocol, a lesson, a panel and the comparison, ${language}`, async () => {
    const { page, on, off, close } = await without(
      /protocol_abd|\/course\/|part_course|page\/\w+\.share\./,
      "",
      language,
    );
    const trouble = page.locator("#error");
    await ready(page);
    const before = await scenarioOf(page);
    await openGallery(page);
    await page.locator(".gallery-search").fill("abd/write-then-read");
    await page.keyboard.press("Enter");
    await trouble.getByRole("heading", { name: lost }).waitFor();
    assert.equal(await scenarioOf(page), before, "what was open stays");
    on();
    await trouble.getByRole("button", { name: again }).click();
    await page.waitForFunction(() => probe.about.protocol === "abd");

    off();
    await showPanel(page, "share");
    const problem = page.locator("#panel-share .problem");
    await problem.waitFor();
    assert.ok((await problem.innerText()).includes(why), await problem.innerText());
    on();
    await page.locator("#panel-share").getByRole("button", { name: again }).click();
    await page.locator("#panel-share .copy-field").first().waitFor();

    off();
    await page.goto(`${server.address}?lesson=election&lang=${language}`);
    await trouble.getByRole("heading", { name: lost }).waitFor();
    on();
    await trouble.getByRole("button", { name: again }).click();
    await page.locator(".lesson").waitFor();
    await close();

    const compared = await without(/protocol_/, "compare.html", language);
    await compared.page.locator("#error").getByRole("heading", { name: lost }).waitFor();
    assert.doesNotMatch(await compared.page.locator("#error").innerText(), DEFECT);
    compared.on();
    await compared.page.locator("#error").getByRole("button", { name: again }).click();
    await comparisonReady(compared.page);
    await compared.close();
  });

  test(`an embedded run, ${language}`, async () => {
    for (const file of ["protocol_raft.wasm", "consensus_playground_bg.wasm", "*.player.js"]) {
      const { page } = await visit(
        "lost",
        `<${ELEMENT} scenario="${SCENARIO}" lang="${language}" loading="click"></${ELEMENT}>`,
      );
      await page.route(`**/${file}`, (route) => route.abort("internetdisconnected"));
      const run = page.locator(ELEMENT);
      await run.locator(".offer").click();
      const told = run.locator("[role=alert]:not([hidden])");
      await told.getByText(new RegExp(why, "i")).first().waitFor();
      assert.doesNotMatch(await told.innerText(), /internal error|a bug in|内部错误|演练场的错误/);
      await page.unroute(`**/${file}`);
      await told.getByRole("button", { name: again }).click();
      await opened(page);
      await page.close();
    }
  });
}

test("a history is judged when the judge can be had", async () => {
  const { page, on, close } = await without(/part_judge|history-worker/, "?protocol=raft&nodes=3&clients=1");
  await ready(page);
  await page.evaluate(() => {
    probe.pause();
    probe.act({ type: "invoke", client: 0, node: 0, operation: "put x tea" });
  });
  await showPanel(page, "consistency");
  const panel = page.locator("#panel-consistency");
  await panel.getByText("The check broke off: a download failed").waitFor();
  on();
  await panel.getByRole("button", { name: "Check again" }).click();
  await panel.locator('[aria-label*="does not apply"]').first().waitFor();
  await close();
});
