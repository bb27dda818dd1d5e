// Figures on the page: the landing run, the choice of picture, presentation mode, and acting in an arrangement.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { act } from "./internals.mjs";
import { browser, fromNodeMenu, hold, open, openNewRun, server, STILL, useBrowser } from "./lib.mjs";

useBrowser();

const LAPTOP = { ...STILL, viewport: { width: 1280, height: 720 } };
/** The number of different left edges of the five nodes. */
const columns = (page) =>
  page.$$eval("[data-endpoint]", (all) => new Set(all.slice(0, 5).map((one) => one.getBoundingClientRect().x)).size);

test("the landing run explains a crash of its leader, and leads on to the lesson", async () => {
  const { page, calm } = await open(browser, server.address, "", { ...LAPTOP, landing: true });
  await page.evaluate(() => probe.seek(20));
  await fromNodeMenu(page, 0, "More");
  await page.locator("#panel-inspector").waitFor();
  await idle(page);
  await act(page, { type: "crash", node: 0 });
  await page.locator("#panel-inspector").waitFor({ state: "hidden" });
  const sentence = page.locator("#sentence");
  await sentence.getByText(/^n1 .*crashes/).waitFor();
  const offer = page.getByRole("button", { name: "Open the Raft lesson" });
  assert.equal(await offer.count(), 0, "the offer comes with the outcome");
  await page.evaluate(() => {
    for (let step = 0; step < 60; step++) probe.core.forward();
    probe.seek(probe.core.cursor().index, probe.core.cursor().branch);
  });
  await offer.waitFor();
  await page.evaluate(() => probe.toast("Of the former run."));
  await offer.click();
  await page.waitForFunction(() => location.search.includes("lesson=election"));
  assert.equal(await page.locator(".toast, #side:visible").count(), 0);
  calm();
  await page.close();
});

test("the lesson is offered after a crash by keys that comes before the menus' code", async () => {
  const { page } = await open(browser, server.address, "", { ...LAPTOP, landing: true });
  const { release } = await hold(page, "*.overlays.js");
  await page.evaluate(() => probe.seek(20));
  await page.keyboard.press("2");
  await page.keyboard.press("c");
  release();
  await page.getByRole("button", { name: "Open the Raft lesson" }).waitFor();
  await page.close();
});

test("after a crash in a user-defined protocol, the caption names the node and its role", async () => {
  for (const [language, outcome] of [
    ["en", /^n2 \(leader\) crashes/],
    ["zh", /n2.*领导者.*崩溃/],
  ]) {
    const query = `?scenario=written/lagging-replica&at=44&lang=${language}`;
    const { page } = await open(browser, server.address, query, LAPTOP);
    await idle(page);
    await act(page, { type: "crash", node: 1 });
    await page.locator("#sentence").getByText(outcome).waitFor();
    await page.close();
  }
});

test("the lesson is offered in Chinese, too, and the offer follows the language", async () => {
  const { page } = await open(browser, server.address, "?lang=zh", { ...LAPTOP, landing: true });
  await page.evaluate(() => probe.seek(20));
  await page.locator("[data-endpoint]").first().focus();
  await idle(page);
  await act(page, { type: "crash", node: 1 });
  await page.getByRole("button", { name: "打开 Raft 这一课" }).waitFor();
  await page
    .locator("#header")
    .getByText(/^(English|EN)$/)
    .click();
  await page.getByRole("button", { name: "Open the Raft lesson" }).waitFor();
  assert.equal(await page.locator(".toast.offer").count(), 1);
  await page.close();
});

test("the choice of picture stays in the address, and presentation mode hides the rest", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/figure-8&at=86", LAPTOP);
  await idle(page);
  assert.equal(await columns(page), 1);
  await page.keyboard.press("v");
  await page.waitForFunction(() => location.search.endsWith("&view=circle"));
  await page.reload();
  await page.waitForSelector("body.ready", { state: "attached" });
  await idle(page);
  assert.equal(await columns(page), 5);

  await page.keyboard.press("v");
  await page.waitForFunction(() => location.search.endsWith("&view=lanes"));
  await idle(page);
  assert.equal(await columns(page), 1);
  await page.keyboard.press("v");
  await page.waitForFunction(() => !location.search.includes("view"));

  await page.keyboard.press("f");
  await page.locator("#header").waitFor({ state: "hidden" });
  assert.equal(await page.locator("#rules").isVisible(), false);
  await page.keyboard.press("ArrowRight");
  await page.waitForFunction(() => probe.frame.cursor.index === 87);
  await page.keyboard.press("Escape");
  await page.locator("#header").waitFor();
  calm();
  await page.close();
});

test("an address that names a protocol may choose the picture, too", async () => {
  const { page, calm } = await open(browser, server.address, "?protocol=raft&nodes=5&view=lanes", LAPTOP);
  await idle(page);
  assert.equal(await columns(page), 1);
  calm();
  await page.close();
});

test("without the code of its arrangement a run is drawn as a circle, and the page says why", async () => {
  const { page } = await open(browser, server.address, "", LAPTOP);
  await page.route("**/*.rows.js", (route) => route.abort());
  await page.evaluate(() => probe.openScenario("raft/figure-8"));
  await page.locator("#toasts > *").first().waitFor();
  await idle(page);
  assert.equal(await columns(page), 5);
  await page.close();
});

/** From now on keeps the words of the stage's last picture, each with its place on the screen. */
function watchWords() {
  const { clearRect, fillText } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.clearRect = function (...area) {
    if (this.canvas.matches(".stage-canvas")) globalThis.drawn = [];
    return clearRect.call(this, ...area);
  };
  CanvasRenderingContext2D.prototype.fillText = function (text, x, y, ...rest) {
    const { left, top } = this.canvas.getBoundingClientRect();
    if (this.canvas.matches(".stage-canvas")) globalThis.drawn?.push({ text, x: left + x, y: top + y });
    return fillText.call(this, text, x, y, ...rest);
  };
}

test("in lanes a message is dropped by a click, and the figure follows the user's branch and language", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&scenario=written/money-counted&at=9", LAPTOP);
  // A late drawing of step 9 would give the position that the label has there.
  await idle(page);
  await page.evaluate(watchWords);
  const written = (word) => page.waitForFunction((it) => globalThis.drawn?.find(({ text }) => text === it), word);
  await page.evaluate(() => probe.seek(1));
  const { x, y } = await (await written("1 coin")).jsonValue();
  await page.mouse.click(x, y);
  await page.getByRole("menuitem", { name: /^Drop/ }).click();
  await act(page, { type: "command", node: 2, command: 1, argument: 2 });
  await page.evaluate(() => {
    while (probe.frame.messages.length > 0) probe.act({ type: "deliver", message: probe.frame.messages[0] });
  });
  // The marker behind the lost coin waits for ever, so the snapshot is never complete.
  await written("n1’s marker held back");
  await written("so far");
  await page.getByRole("button", { name: "中文" }).click();
  await written("暂缓 n1 的标记");
  await written("切面之前");
  calm();
  await page.close();
});

test("beside nine rows a message is dropped by a click, and a fold opens and closes by pointer and keyboard", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&scenario=raft/nine-nodes&at=20", LAPTOP);
  await page.evaluate(watchWords);
  const written = (word) => page.waitForFunction((it) => globalThis.drawn?.find(({ text }) => text === it), word);
  await page.evaluate(() => probe.seek(21));
  const fold = page.getByRole("button", { name: "Entries 13–24" });
  await fold.click();
  await written("17");
  assert.equal(await fold.getAttribute("aria-expanded"), "true");
  await page.keyboard.press("Enter");
  await written("13–24");
  await page.keyboard.press("Space");
  await written("17");

  const disc = await page.evaluate(() => globalThis.drawn.findLast(({ text }) => text === "n6"));
  await page.mouse.move(disc.x, disc.y);
  await written("n6 follower · term 5");
  // The message that has just arrived has the same label, and is drawn first.
  const { x, y } = await page.evaluate(() => globalThis.drawn.findLast(({ text }) => text === "ok 40"));
  await page.mouse.click(x, y);
  await page.getByRole("menuitem", { name: /^Drop/ }).click();
  await page.waitForFunction(() => probe.frame.cursor.index === 22);
  await written("commit index 33");
  await page.keyboard.press("v");
  await fold.waitFor({ state: "detached" });
  calm();
  await page.close();
});

test("a new run keeps a built-in subject, and the end of a manual run offers to play on", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&scenario=written/money-counted&at=5", LAPTOP);
  await page.getByRole("button", { name: "Play from here" }).waitFor();
  await act(page, { type: "crash", node: 0 });
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  await openNewRun(page);
  await page.getByRole("radio", { name: /Chandy/, checked: true }).waitFor();
  calm();
  await page.close();
});

test("a reply on its way to a client beside its node can be clicked and dropped", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=quorum/quorums-overlap&at=8", LAPTOP);
  await idle(page);
  const [client, node] = await Promise.all(
    [1000, 2].map((end) => page.locator(`[data-endpoint="${end}"]`).boundingBox()),
  );
  // Between the client's disc and the card.
  await page.mouse.click((client.x + client.width / 2 + 20 + node.x) / 2, client.y + 20);
  await page.getByRole("menuitem", { name: /^Drop/ }).waitFor();
  calm();
});

test("an unused client waits for the mouse, and is always drawn on a tablet", async () => {
  for (const hasTouch of [false, true]) {
    const query = "?lang=en&scenario=quorum/quorums-overlap";
    const { page, calm } = await open(browser, server.address, query, { ...LAPTOP, hasTouch, isMobile: hasTouch });
    await page.evaluate(watchWords);
    await page.evaluate(() => probe.seek(3));
    await idle(page);
    const names = await page.evaluate(() => drawn.map(({ text }) => text).filter((text) => /^[AB]$/.test(text)));
    assert.deepEqual([...new Set(names)], hasTouch ? ["A", "B"] : ["A"]);
    calm();
    await page.close();
  }
});

test("the name of a node catches up with a crash while the run waits for its reader", async () => {
  const { page } = await open(browser, server.address, "?scenario=raft/nine-nodes", LAPTOP);
  await page.evaluate(() => probe.playThrough([0, 1]));
  await page.getByRole("button", { name: /^Node n9, crashed/ }).waitFor();
  await page.close();
});

test("the arrow keys move through an inbox", async () => {
  const { page } = await open(browser, server.address, "?scenario=raft/figure-8&at=5", LAPTOP);
  await page.locator('.inbox-chip[data-receiver="0"]').press("Enter");
  await page.locator(".inbox-item").first().press("ArrowDown");
  await page.locator(".inbox-item:nth-child(2):focus").waitFor();
  await page.close();
});

test("a command is named in the caption, and an inbox that empties hands its focus to its node", async () => {
  const { page } = await open(browser, server.address, "?scenario=written/pbft-three-phases", LAPTOP);
  await page.evaluate(() => probe.openText("protocol written pbft\nnodes 4\nclients 0\npace by-hand"));
  await act(page, { type: "command", node: 0, command: 0, argument: 0 });
  await page
    .locator("#sentence")
    .getByText(/n1.*propose/)
    .waitFor();
  await page.locator('.inbox-chip[data-receiver="1"]').focus();
  await page.evaluate(() => [probe.seek(0), probe.act({ type: "crash", node: 1 })]);
  await page.locator('[data-endpoint="1"]:focus').waitFor();
  await page.close();
});
