// Compare: its questions, dragging, the choice of protocols, links and embeds. bands.test.mjs has the shared controls.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ELEMENT, stateOf, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { comparisonReady, ready } from "./internals.mjs";
import { browser, holdLinkCode, open, server } from "./lib.mjs";

useHost();

const LAPTOP = { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" };

async function compare(address = "", options = LAPTOP) {
  const shown = await open(browser, server.address, `compare.html${address}`, options);
  await comparisonReady(shown.page);
  return shown;
}

const says = (page, words) => page.locator("#headline", { hasText: words }).waitFor();
const slider = (page, name) => page.getByRole("slider", { name });

async function choose(page, button, item) {
  await page.getByRole("button", { name: button }).click();
  await page.getByRole("menuitem", { name: item }).click();
}

async function dragBy(page, element, right, down) {
  await idle(page);
  const { x, y, width, height } = await element.boundingBox();
  await element.hover();
  await page.mouse.down();
  await page.mouse.move(x + width / 2 + right, y + height / 2 + down, { steps: 6 });
  await page.mouse.up();
}

test("faults are dragged in time and between nodes, and the address keeps them @short", async () => {
  const { page, calm } = await compare();
  await says(page, "3 of 3 reads are stale");
  await dragBy(page, slider(page, "End of the partition"), 400, 0);
  await page.locator(".picture").getByText("0 of 4").first().waitFor();
  await dragBy(page, page.locator(".cut-off").first(), 0, -34);
  await slider(page, "n1 and its clients are cut off").press("Delete");
  await choose(page, "Fault", "Crash n1");
  await dragBy(page, page.locator(".cut-off").first(), 0, 68);
  await slider(page, "n3 is down").press("ArrowUp");
  await choose(page, "Fault", "Lose 20 %");
  await slider(page, "20 % of messages").press("Enter");
  await page.getByRole("menuitem", { name: "Lose 50 %" }).click();
  await slider(page, "50 % of messages").waitFor();
  await page.locator("#headline").click();
  await idle(page);
  const before = await page.locator("#bands").ariaSnapshot();
  assert.match(before, /n2 is down[^]*longest wait/);
  await page.reload();
  await comparisonReady(page);
  await idle(page);
  assert.equal(await page.locator("#bands").ariaSnapshot(), before);
  await choose(page, "Your own comparison", "What if the coordinator crashes?");
  await page.waitForURL(/\?ready=commit$/);
  await page.getByRole("button", { name: "Undo" }).click();
  await slider(page, "n2 is down").waitFor();
  calm();
  await page.close();
});

test("a fault names a role, and the headline gets its other seeds after each change", async () => {
  const { page, calm } = await compare("?ready=consensus");
  await says(page, "Raft is faster with all 10 seeds");
  await slider(page, "n3 is cut off").press("Enter");
  await page.getByRole("menuitem", { name: "Cut off the leader" }).click();
  await says(page, /Raft’s clients wait up to \d+–\d+ ms/);
  await slider(page, "the leader is cut off").press("ArrowRight");
  await idle(page);
  await page.reload();
  await slider(page, "the leader is cut off").waitFor();
  calm();
  await page.close();
});

test("a side takes settings, another protocol, a source and a module, and explains a refusal", async () => {
  const { page, calm } = await compare();
  await page.getByRole("button", { name: "Dynamo" }).click();
  const form = page.getByRole("dialog");
  const quorum = form.getByLabel("read quorum");
  await quorum.fill("9");
  await quorum.press("Enter");
  await form.getByRole("alert").getByText("9").waitFor();
  await quorum.fill("3");
  await quorum.press("Enter");
  await says(page, "Dynamo’s clients wait");
  assert.equal(await form.locator("option[value=paxos]").count(), 0);
  await form.getByLabel("Protocol").selectOption("written kafka");
  await says(page, "Kafka’s clients wait");
  await form.locator("[type=file]").setInputFiles("content/subjects/chain/model.py");
  await says(page, "Chain replication answers");
  await form.locator("[type=file]").setInputFiles("pkg/modules/omnipaxos.wasm");
  await says(page, /omnipaxos/i);
  calm();
  await page.close();
});

test("the cluster takes sites, and a side opens at the scrubber's time", async () => {
  const { page, calm } = await compare("?ready=consensus");
  await page.getByRole("button", { name: "Cluster" }).click();
  await page.getByLabel("Network and sites").fill("site east n1 n2 A\nsite 西部 n3 B\nrtt east 西部 70");
  await page.getByLabel("Seed").focus();
  await page.locator("#notes").getByText("east–西部 70 ms").waitFor();
  await page.keyboard.press("Escape");
  await choose(page, "Fault", "Fail east");
  await slider(page, "Time").fill("360");
  await page.getByRole("link", { name: "Open this side" }).last().press("Enter");
  await ready(page);
  assert.deepEqual(await page.evaluate(() => [probe.about.protocol, probe.frame.cursor.nowMs]), ["abd", 1360]);
  calm();
  await page.close();
});

test("the playground hands its run over, even before the code for links has come", async () => {
  const page = await browser.newPage(LAPTOP);
  const release = await holdLinkCode(page);
  await page.goto(`${server.address}?scenario=raft/three-data-centres`);
  await ready(page);
  await page.locator("#header [aria-haspopup=dialog]").last().click();
  await page.getByRole("menuitem", { name: /^Compare with/ }).click();
  release();
  await slider(page, "Ireland is down").waitFor();
  await page.getByText("Not possible in ABD: timeout n1 election").waitFor();
  await page.close();
});

test("a wrong address opens nothing else, and says why in the page's language", async () => {
  const [released] = readFileSync("tests/stored/links/compare.txt", "utf8").split("\t");
  for (const [address, reason] of [
    ["compare.html?ready=raffle&lang=zh", "没有名为“raffle”的对比"],
    [released.replace("with=raft", "with=rafft"), "there is no protocol “rafft”"],
    [released.slice(0, -20), "cut off"],
  ]) {
    const { page } = await open(browser, server.address, address, LAPTOP);
    await page.getByRole("alert").getByText(reason).waitFor();
    assert.equal(await page.locator(".picture").count(), 0);
    await page.getByRole("alert").getByRole("button").click();
    await comparisonReady(page);
    await page.close();
  }
});

test("the element and the frame that Share offers show the comparison whole, and can be edited", async () => {
  const own = await compare();
  await slider(own.page, "End of the partition").press("End");
  await own.page.getByRole("button", { name: "Share" }).click();
  const markup =
    (await own.page.locator("#share-element").inputValue()) + (await own.page.locator("#share-frame").inputValue());
  await own.page.close();
  const { page, calm } = await visit("compare", markup, { script: "", viewport: { width: 700, height: 1700 } });
  for (const where of [page, page.frameLocator("iframe")]) {
    await where.locator(".picture").getByText("0 of 4").first().waitFor();
    assert.equal(await where.locator(".frame").evaluate((frame) => frame.scrollHeight - frame.clientHeight), 0);
    await where.getByRole("button", { name: "Dynamo" }).click();
    await where.getByLabel("Protocol").selectOption("gossip");
    await says(where, "Gossip answers");
    await page.keyboard.press("Escape");
  }
  assert.equal((await stateOf(page)).taken, true);
  await page.locator(ELEMENT).evaluate((element) => element.setAttribute("compare", "commit"));
  await says(page, "Paxos Commit’s clients wait");
  calm();
  await page.close();
});

test("a long headline stays above the figure on a phone, and the timeouts unfold", async () => {
  const { page } = await compare("", { viewport: { width: 390, height: 844 } });
  await page.getByRole("button", { name: "Dynamo" }).click();
  await page.getByLabel("Protocol").selectOption("written chain");
  await says(page, "but not if the partition lasts");
  await page.keyboard.press("Escape");
  await idle(page);
  assert.equal(await page.locator("#headline").evaluate((box) => box.scrollHeight - box.clientHeight), 0);
  await page.getByText("Seeds and timeouts").click();
  await page.locator("#notes details").getByText("lease 800 ms").waitFor();
  await page.close();
});

test("the first question needs no scrolling on a laptop or a phone", async () => {
  for (const viewport of [LAPTOP.viewport, { width: 390, height: 844 }]) {
    const { page } = await compare("", { viewport });
    const size = await page
      .locator("html")
      .evaluate((root) => ({ width: root.scrollWidth, height: root.scrollHeight }));
    assert.deepEqual(size, viewport);
    await page.close();
  }
});
