// The consistency panel: verdicts on the run, made by a worker.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { ready, seek, seekEnd, state } from "./internals.mjs";
import { browser, open, pressPlay, server, showPanel, stepBack, useBrowser } from "./lib.mjs";

useBrowser();

const panelOf = (page) => page.locator("#panel-consistency");

async function openPanel(page) {
  await showPanel(page, "consistency");
  await panelOf(page).locator(".model-map").waitFor();
  return panelOf(page);
}

/** Waits until the panel shows the verdicts for the present moment. */
async function settled(page) {
  await idle(page);
  await page.waitForFunction(() => {
    const panel = document.querySelector("#panel-consistency");
    return panel?.querySelector(".model-map") && !panel.querySelector(".checking");
  });
}

async function atEnd(page) {
  await seekEnd(page);
  await idle(page);
}

const model = (page, name) => panelOf(page).getByRole("button", { name: new RegExp(`^${name}:`) });

test("a weak run satisfies one model and breaks a stronger one, and the panel goes to where it shows", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=quorum/stale-read");
  await atEnd(page);
  const panel = await openPanel(page);
  await settled(page);
  await panel.locator(".boundary .holds").getByText("Sequential consistency, strong eventual consistency").waitFor();
  assert.match(await panel.locator(".verdict-line").innerText(), /First that fails\s+Linearizability\n/);
  assert.match(await model(page, "Sequential").getAttribute("aria-label"), /: holds\. .*some nodes cannot answer/);
  assert.match(await model(page, "Linearizable").getAttribute("aria-label"), /does not hold/);
  assert.match(await model(page, "Causal").getAttribute("aria-label"), /stay with them/);
  assert.match(await model(page, "Snapshot isolation").getAttribute("aria-label"), /does not apply/);
  assert.ok((await panel.locator(".model-map path.lit").count()) > 0);

  // A broken model is shown by itself.
  assert.equal(await model(page, "Linearizable").getAttribute("aria-pressed"), "true");
  assert.match(
    await panel.locator(".verdict").innerText(),
    /client B read x=old after client A had already written x=new/,
  );
  assert.equal(await panel.locator(".operations").first().locator("button").count(), 3);

  const before = await state(page);
  await panel.getByRole("button", { name: "Go to the first violation" }).click();
  const there = await state(page);
  assert.ok(there.index < before.length);
  assert.match(there.last, /n2->B Reply/);
  await settled(page);
  assert.match(await panel.locator(".verdict-line").innerText(), /First that fails\s+Linearizability\n/);
  // One action earlier no read has returned, so nothing is wrong and nothing holds.
  await stepBack(page);
  await panel.getByText("Undecided: no operation has a result that could be wrong.").waitFor();
  assert.doesNotMatch(await panel.locator(".verdict-line").innerText(), /First that fails\s+Linearizability\n/);
  calm();
  await page.close();
});

test("the order that explains the answers is listed and numbered on the diagram", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=quorum/stale-read");
  await atEnd(page);
  const panel = await openPanel(page);
  await settled(page);
  await model(page, "Sequential").click();
  await panel.getByText("An order that explains all answers (3)").click();
  const steps = panel.locator("ol.operations button");
  assert.deepEqual(await steps.allInnerTexts(), ["A: put x old → ok", "B: get x → old", "A: put x new → ok"]);

  const pixels = () => page.evaluate(() => document.querySelector("#time canvas").toDataURL());
  await page.mouse.move(2, 2);
  await idle(page);
  const without = await pixels();
  await steps.nth(1).focus();
  await idle(page);
  assert.notEqual(await pixels(), without, "numbers stand on the diagram");
  await page.evaluate(() => document.activeElement.blur());
  await idle(page);
  assert.equal(await pixels(), without);

  // Pointing at a bar says the number in words.
  const bar = await page.evaluate(() => {
    const box = document.querySelector(".timeline-plot").getBoundingClientRect();
    const name = document.querySelector(".timeline-names [aria-label='Inspect B']").getBoundingClientRect();
    return { left: box.left, right: box.right, y: name.top + name.height / 2 };
  });
  const status = page.locator(".timeline-status");
  let said = "";
  for (let x = bar.left + 60; x < bar.right && !/in the order/.test(said); x += 6) {
    await page.mouse.move(x, bar.y);
    await idle(page);
    said = await status.innerText();
  }
  assert.match(said, /number 2 of 3 in the order/);
  calm();
  await page.close();
});

test("while the run stands still the panel does, too", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/stale-read", { clock: true });
  await atEnd(page);
  await openPanel(page);
  await settled(page);
  await idle(page);
  await page.evaluate(() => {
    globalThis.changes = 0;
    probe.onChange(() => globalThis.changes++);
  });
  await page.clock.runFor(600);
  const changes = await page.evaluate(() => globalThis.changes);
  assert.ok(changes <= 2, `${changes} changes in 0.6 s`);
  calm();
  await page.close();
});

test("the map follows a run that plays", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=quorum/stale-read&lang=zh");
  await seek(page, 0);
  const panel = panelOf(page);
  await showPanel(page, "consistency");
  await panel.getByText(/没有可检查的内容/).waitFor();
  await page.evaluate(() => {
    probe.setSpeed(8);
    probe.play();
  });
  // It stands still where a check fails, which is before the client is told.
  await page.waitForFunction(() => !probe.playing);
  await pressPlay(page);
  await panel.locator(".boundary .violated").getByText("线性一致性").waitFor();
  assert.match(await panel.innerText(), /Herlihy and Wing 1990/);
  calm();
  await page.close();
});

test("without a worker the page itself checks in slices", async () => {
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
  await page.addInitScript(() => {
    globalThis.Worker = class {
      constructor() {
        throw new DOMException("no workers here", "SecurityError");
      }
    };
  });
  await page.goto(`${server.address}?scenario=quorum/stale-read`);
  await ready(page);
  await atEnd(page);
  const panel = await openPanel(page);
  await settled(page);
  await panel.locator(".boundary .violated").getByText("Linearizability").waitFor();
  await panel.getByText("Limits of a check").click();
  await panel.getByText("the page itself checks").waitFor();
  await page.close();
});

test("the panel is as wide as a phone, in the dark and by keyboard", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=quorum/stale-read&theme=dark", {
    viewport: { width: 390, height: 844 },
  });
  await atEnd(page);
  const panel = await openPanel(page);
  await settled(page);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "nothing sticks out");
  await model(page, "Causal").focus();
  await page.keyboard.press("Enter");
  assert.equal(await model(page, "Causal").getAttribute("aria-pressed"), "true");
  assert.equal(await page.evaluate(() => document.activeElement.getAttribute("aria-pressed")), "true", "focus stays");
  await panel.getByText("Ahamad et al. 1995").waitFor();
  calm();
  await page.close();
});
