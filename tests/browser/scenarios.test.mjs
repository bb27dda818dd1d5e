// Every shipped scenario, opened in the page and taken to its end; and the chooser that finds one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { browser, open, server, useBrowser } from "./lib.mjs";

useBrowser();

test("every shipped scenario opens and goes to its end without an error", async () => {
  const { page, complaints } = await open(browser, server.address);
  const ids = (await (await fetch(`${server.address}pkg/scenarios.json`)).json()).map(({ id }) => id);
  assert.ok(ids.length > 200, `${ids.length} scenarios`);
  for (const id of ids) {
    const seen = await page.evaluate(async (scenario) => {
      await probe.openScenario(scenario);
      probe.pause();
      const { branch, length } = probe.frame.cursor;
      let isNarrated = probe.frame.note !== null;
      for (const index of [Math.floor(length / 2), length]) {
        probe.seek(index, branch);
        isNarrated ||= Boolean(probe.frame.note?.en && probe.frame.note.zh);
        await pendingWork.idle();
      }
      const isTroubled = document.querySelector("#error:not([hidden])") !== null;
      return { open: probe.scenarioId, atEnd: probe.frame.cursor.index === length, isNarrated, isTroubled };
    }, id);
    assert.deepEqual(seen, { open: id, atEnd: true, isNarrated: true, isTroubled: false }, id);
    assert.deepEqual(complaints, [], id);
  }
  await page.close();
});

test("the chooser opens the present protocol first and finds a scenario by a word", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=quorum/stale-read");
  await page.locator(".chooser").click();
  const groups = page.locator(".chooser-group");
  assert.match(await groups.first().locator("summary").innerText(), /Quorum/);
  assert.equal(await page.locator(".chooser-group[open]").count(), 1, "the other protocols are folded");
  assert.ok(await page.locator("[aria-current]").first().isVisible());

  const search = page.getByRole("textbox", { name: "Search all scenarios" });
  const found = page.locator(".chooser-list .scenario-entry");
  await search.fill("zzz");
  assert.equal(await found.count(), 0);
  for (const [asked, first] of [
    ["figure 7", /^Figure 7: .*Raft/s],
    ["elction", /^Leader election\s*Raft/],
    ["split brain", /^Split brain .*Primary-backup/s],
  ]) {
    await search.fill(asked);
    assert.match(await found.first().innerText(), first);
  }
  await search.press("ArrowDown");
  await search.fill("joint-consensus");
  await search.press("Enter");
  await page.waitForFunction(() => probe.scenarioId === "raft/joint-consensus");
  await idle(page);
  assert.equal(await page.locator(".pop-chooser").count(), 0);
  calm();
  await page.close();
});
