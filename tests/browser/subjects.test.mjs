// The subjects that are written as texts: found in the gallery, started anew, played with a liar, and told in
// sentences that stay true.
import assert from "node:assert/strict";
import { test } from "node:test";
import { seek } from "./internals.mjs";
import { browser, open, openGallery, openNewRun, server, showPanel, useBrowser } from "./lib.mjs";

useBrowser();

test("a run is chosen by its subject, and a person makes a node lie", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=written/counter");
  await openGallery(page);
  assert.equal(await page.locator(".tile[aria-current] span").innerText(), "Counter (CRDT)");
  await page.getByRole("button", { name: "Generals" }).click();
  await page.getByRole("button", { name: /^Byzantine generals: four/ }).click();
  await page.waitForFunction(() => probe.scenarioId === "written/four-generals");
  await seek(page, 0);
  for (const name of ["Make it Byzantine (a liar)", "Relay('retreat') n2"]) {
    await page.locator('[data-endpoint="2"]').click({ button: "right" });
    await page.getByRole("menuitem", { name }).click();
  }
  const text = await page.evaluate(() => probe.core.text());
  assert.match(text, /\ncorrupt n3\nforge n3 n2 Relay\('retreat'\)\n/);
  calm();
  await page.close();
});

test("a note is past once its step is left, a violation is a sentence, and a new PBFT has four replicas", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=written/unclean-election");
  const caption = page.locator(".sentence-words");
  await seek(page, 24);
  await caption.getByText(/^n2 crashes\./).waitFor();
  await seek(page, 25);
  await caption.getByText(/^Note at step 24: n2 crashes\./).waitFor();

  await seek(page, 27);
  await page.locator("#card").waitFor();
  assert.match(await caption.innerText(), /the new leader n3 does not have it/);
  assert.doesNotMatch(await caption.innerText(), /[[(]/);
  await (await showPanel(page, "checks")).getByText(/n3: epoch 3, role leader, log \[\]/).waitFor();

  await openNewRun(page);
  await page.getByRole("radio", { name: "PBFT" }).check();
  await page.getByText("All settings of PBFT").waitFor();
  await page.getByRole("button", { name: "Start", exact: true }).click();
  await page.getByRole("button", { name: /^Node n4/ }).waitFor();
  assert.match(await page.locator(".chooser").innerText(), /PBFT, 5 nodes/);
  calm();
  await page.close();
});

test("a subject lists the runs of its further models, and a violation is headed by the model's own words", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=written/tcc-late-try");
  await openGallery(page);
  assert.equal(await page.locator(".tile[aria-current] span").innerText(), "Sagas and TCC");
  await page.locator(".tile[aria-current]").click();
  const seata = page.locator("h3:has-text('Seata') + .gallery-list");
  await seata.getByRole("button", { name: /^A plain update makes the rollback fail/ }).click();
  await page.waitForFunction(() => probe.scenarioId === "written/seata-at-rollback-fails");
  calm();
  await page.close();

  const saga = await open(browser, server.address, "?scenario=written/saga-undo-overtakes&at=5");
  await saga.page.locator(".sentence-words", { hasText: /^Orders has given up, but Stock .* undo\.$/ }).waitFor();
  saga.calm();
  await saga.page.close();
});
