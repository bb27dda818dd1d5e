// The page opens everything that a release left in the browser's storage, and its comparisons' addresses.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { comparisonReady, openText, state } from "./internals.mjs";
import { browser, open, openGallery, server, showPanel, STILL, unfold, useBrowser } from "./lib.mjs";

useBrowser();

const FOLDER = "tests/stored/storage";

/** Runs in the browser. A sample's `file` has become its bytes. */
async function fillStorage({ items, database }) {
  Object.assign(localStorage, items);
  if (!database) return;
  const opening = indexedDB.open(database.name, database.version);
  opening.addEventListener("upgradeneeded", () => {
    const store = opening.result.createObjectStore(database.store, { keyPath: database.keyPath });
    for (const entry of database.entries) store.put({ ...entry, file: new Blob([entry.file]) });
  });
  await new Promise((resolve) => opening.addEventListener("success", resolve));
  opening.result.close();
}

/** Opens the page in a browser whose storage is a sample's. */
async function openWith({ localStorage: items, indexedDB: database }, query, context) {
  const profile = await browser.newContext({ ...STILL, viewport: { width: 1400, height: 900 } });
  context.after(() => profile.close());
  const blank = await profile.newPage();
  await blank.route("**/blank", (route) => route.fulfill({ contentType: "text/html", body: "" }));
  await blank.goto(`${server.address}blank`);
  const withBytes = (entry) => ({ ...entry, file: new Uint8Array(readFileSync(`tests/stored/${entry.file}`)) });
  await blank.evaluate(fillStorage, {
    items,
    database: database && { ...database, entries: database.entries.map(withBytes) },
  });
  return open(profile, server.address, query);
}

for (const name of readdirSync(FOLDER)) {
  const sample = JSON.parse(readFileSync(`${FOLDER}/${name}`, "utf8"));
  const { expected } = sample;

  test(`${name}: saved runs open at their step, with their branches, drafts and modules @short`, async (context) => {
    const { page, calm } = await openWith(sample, "?lang=en", context);
    for (const { title, index, fingerprint, scenarioDraft, protocolDraft, sqlDraft, ...more } of expected.runs) {
      await openGallery(page);
      await unfold(page.locator(".gallery-saved"));
      await page.locator(".own-run").filter({ hasText: title }).first().click();
      await page.waitForFunction((wanted) => probe.about.title.en === wanted && probe.isOwnWork, title);
      const found = await state(page);
      assert.deepEqual([found.index, found.fingerprint], [index, fingerprint], title);
      if (more.branches) {
        const kept = await page.evaluate(() => [probe.core.branches().length, probe.undoCount]);
        assert.deepEqual(kept, [more.branches, more.undoCount], title);
      }
      if (more.table) {
        await page.locator(".design-table[data-state=done]").waitFor();
        assert.deepEqual(await page.locator(".designs td span").allTextContents(), more.table);
      }
      if (scenarioDraft) await showPanel(page, "scenario");
      if (protocolDraft) await page.getByRole("button", { name: "Edit protocol" }).press("Enter");
      const draft = scenarioDraft ?? protocolDraft ?? sqlDraft;
      if (draft) await page.locator(".cm-line:visible", { hasText: draft }).waitFor();
    }
    calm();
  });

  test(`${name}: language, theme, course progress, goals and limits apply @short`, async (context) => {
    const { page, calm } = await openWith(sample, "?lesson=copies", context);
    assert.equal(await page.locator("html").getAttribute("lang"), expected.language);
    assert.equal(await page.locator("html").getAttribute("data-theme"), expected.theme ?? "auto");
    await page.locator("[data-lesson=list]").click();
    await page.locator("[data-item]").first().waitFor();
    const done = page.locator("[data-item]:has(.unseen)");
    assert.deepEqual(await done.evaluateAll((all) => all.map(({ dataset }) => dataset.item)), expected.done);

    await page.goto(`${server.address}?scenario=quorum/stale-read&at=20&lang=en`);
    const panel = await showPanel(page, "consistency");
    await panel.getByText("Limits of a check").click();
    for (const [label, value] of Object.entries(expected.limits ?? {}))
      assert.equal(await panel.getByLabel(label).inputValue(), value);

    for (const [file, goal] of Object.entries(expected.goals ?? {})) {
      await openText(page, readFileSync(`tests/stored/${file}`, "utf8"));
      await idle(page);
      await page.locator(".goals-line").click();
      await page.locator(".pop-goals .goal-title[data-state=earlier]", { hasText: goal }).waitFor();
      await page.keyboard.press("Escape");
    }
    calm();
  });
}

test("a comparison's address opens with its fault, at its time @short", async () => {
  for (const line of readFileSync("tests/stored/links/compare.txt", "utf8").trim().split("\n")) {
    const [address, content] = line.split("\t");
    const { page, calm } = await open(browser, server.address, address, STILL);
    await comparisonReady(page);
    const [, node, ...times] = /crash (\w+) (\d+)\.\.(\d+).* at (\d+)/.exec(content);
    // An address counts from the end of the warm-up, and the figure from the start of the runs.
    // Only one of the samples has a warm-up.
    const warmUpMs = content.startsWith("two_phase_commit") ? 1000 : 0;
    const [from, to, at] = times.map((ms) => warmUpMs + Number(ms));
    const shown = (name) => page.getByRole("slider", { name }).getAttribute("aria-valuetext");
    assert.deepEqual([await shown(`${node} is down`), await shown("Time")], [`${from} to ${to} ms`, `${at} ms`]);
    calm();
    await page.close();
  }
});
