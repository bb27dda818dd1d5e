// The Steps panel: editing a run, writing its notes, and exporting its slides.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { openText, seek, state } from "./internals.mjs";
import {
  browser,
  open,
  openGallery,
  pressPlay,
  server,
  showPanel,
  STILL,
  stepForward,
  titled,
  useBrowser,
  writeInSteps,
} from "./lib.mjs";

useBrowser();

const DESKTOP = { ...STILL, viewport: { width: 1280, height: 720 } };
const PHONE = { ...STILL, viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const RUN = `protocol paxos\nnodes 3\npace by-hand\n\ninvoke A propose tea to n1\ndeliver A->n1
deliver n1->n2 Prepare\nnote Two\ndeliver n1->n3 Prepare\nnote Three\nexpect n3 up
deliver n2->n1 Promise\ndeliver n3->n1 Promise\n`;

const notes = (page) => page.evaluate(() => probe.core.notes().map(({ index, en }) => `${index} ${en}`));
const textOf = (page) => page.evaluate(() => probe.core.text());
const row = (page, index) => page.locator(`[data-index="${index}"] .talk-step`);
const press = (where, name) => where.getByRole("button", { name, exact: true }).click();

async function openSteps(text, options = DESKTOP) {
  const { page, calm } = await open(browser, server.address, "", options);
  await openText(page, text);
  const panel = await showPanel(page, "steps");
  await row(page, 0).waitFor();
  return { page, panel, close: () => (calm(), page.close()) };
}

test("ten Paxos steps are narrated and exported in at most 30 clicks from the landing page", async (t) => {
  const { page, calm } = await open(browser, server.address, "", { ...DESKTOP, landing: true });
  await page.evaluate(() => addEventListener("pointerdown", () => (window.clicks = (window.clicks ?? 0) + 1), true));
  await openGallery(page);
  await page.locator("[data-tile=paxos]").click();
  await page.locator(".gallery-start .scenario-entry").first().click();
  await page.waitForFunction(() => probe.about.protocol === "paxos");
  await showPanel(page, "steps");
  const written = await notes(page);
  for (let number = 1; number <= 10; number++) {
    await stepForward(page);
    await page.locator(`[data-index="${number + 2}"] .is-current`).waitFor();
    await press(page, "Add a note");
    await page.keyboard.type(`Point ${number}\n`);
    written.push(`${number + 2} Point ${number}`);
  }
  assert.deepEqual(await notes(page), written);
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, `Export ${written.length} slides`)]);
  const archive = await readFile(await download.path(), "latin1");
  assert.equal(archive.split("\x89PNG\r\n").length - 1, written.length);
  const clicks = await page.evaluate(() => window.clicks);
  t.diagnostic(`${clicks} clicks`);
  assert.ok(clicks <= 30, `${clicks} clicks`);
  calm();
  await page.close();
});

test("steps are inserted, dragged, moved by keys, deleted and appended, and Undo restores each state", async () => {
  const { page, panel, close } = await openSteps(RUN);
  const texts = [];
  const change = async (make, expected) => {
    texts.push(await textOf(page));
    await make();
    assert.notEqual(await textOf(page), texts.at(-1));
    assert.deepEqual(await notes(page), expected);
  };
  await change(() => row(page, 4).dragTo(row(page, 3), { targetPosition: { x: 60, y: 2 } }), ["3 Three", "4 Two"]);
  await change(() => page.keyboard.press("Alt+ArrowDown"), ["3 Two", "4 Three"]);
  await row(page, 2).click();
  await page.keyboard.press("Alt+ArrowUp");
  await page.getByText("The run is unchanged: the message has not been sent by then.").waitFor();
  await page.locator('[data-endpoint="1"]').last().click();
  await change(() => page.getByRole("menuitem", { name: /^Crash/ }).click(), ["3 Two", "4 Three"]);
  await panel.getByText("No longer possible: n2 is crashed.").waitFor();
  await panel.getByText("This note’s step is gone").waitFor();
  assert.match(await row(page, 3).innerText(), /n2 crashes.*inserted/s);
  await row(page, 5).click();
  await change(() => page.keyboard.press("Delete"), ["3 Two", "4 Three"]);
  await change(() => writeInSteps(panel, "Change the note", "Last"), ["3 Two", "4 Last"]);
  await change(() => panel.getByText("Add the next step").click(), ["3 Two", "4 Last"]);
  for (const text of texts.toReversed()) {
    await page.keyboard.press("Control+z");
    assert.equal(await textOf(page), text);
  }
  await close();
});

test("the export names the slide whose step was deleted", async () => {
  const { page, close } = await openSteps(RUN);
  await row(page, 3).click();
  await page.keyboard.press("Delete");
  await Promise.all([page.waitForEvent("download"), press(page, "Export 2 slides")]);
  await page.getByText("Slides to check: 1.").waitFor();
  await close();
});

test("a note behind another one lists its callout and question, and one click removes its slide", async () => {
  const { page, panel, close } = await openSteps(RUN.replace("Three", "Three @ask: Why? @n3: Here"));
  await row(page, 4).click();
  await page.keyboard.press("Delete");
  await panel.getByText("Why?").waitFor();
  await panel.getByRole("button", { name: /n3:\s*Here/ }).click();
  await panel.getByRole("textbox").fill("There");
  await press(panel, "Remove this slide");
  assert.deepEqual(await notes(page), ["3 Two"]);
  await page.keyboard.press("Control+z");
  assert.deepEqual(await notes(page), ["3 Three @ask: Why? @n3: There", "3 Two"]);
  await close();
});

test("a finger drags a row by its number", async () => {
  const { page, close } = await openSteps(RUN, PHONE);
  await row(page, 4).tap();
  await row(page, 3).evaluate((element) => element.scrollIntoView());
  const [from, to] = [await row(page, 4).boundingBox(), await row(page, 3).boundingBox()];
  const session = await page.context().newCDPSession(page);
  const touch = (type, y) => session.send("Input.dispatchTouchEvent", { type, touchPoints: y ? [{ x: 24, y }] : [] });
  await touch("touchStart", from.y + 18);
  await touch("touchMove", to.y + 12);
  await touch("touchEnd");
  await row(page, 3).getByText("moved").waitFor();
  assert.deepEqual(await notes(page), ["3 Three", "4 Two"]);
  await close();
});

for (const [name, options] of Object.entries({ desktop: DESKTOP, phone: PHONE })) {
  test(`a title, a callout and a question reach a reload and an embed, and can be removed (${name})`, async () => {
    const { page, panel, close } = await openSteps(RUN, options);
    await writeInSteps(panel, "Change the title", "My talk");
    await row(page, 1).click();
    await press(panel, "Add a callout");
    await page.locator('[data-endpoint="1"]').last().click();
    await page.keyboard.type("<b>&] 还没有\n");
    await writeInSteps(panel, "Add a question", "Who is first?", "n2 is.");
    const written = ["1 @ask: Who is first? @answer: n2 is. @n2: <b>&] 还没有", "3 Two", "4 Three"];
    assert.deepEqual(await notes(page), written);

    const embed = await browser.newPage(options);
    await embed.goto(`${server.address}embed/#${(await page.evaluate(() => probe.link())).replace(/^#/, "")}`);
    await embed.locator("mark", { hasText: "Who is first?" }).waitFor();
    assert.equal(await embed.getByText("n2 is.").count(), 0);
    await press(embed, "Show the answer");
    await embed.getByText("n2 is.").waitFor();
    await embed.close();

    await page.reload();
    await titled(page, "My talk");
    assert.deepEqual(await notes(page), written);
    await seek(page, 0);
    await pressPlay(page);
    await page.waitForFunction(() => probe.frame.cursor.index > 0 && !probe.playing);
    assert.equal((await state(page)).index, 1, "playback stops at the question");
    assert.equal(await page.evaluate(() => probe.frame.figure.callouts[0].text), "<b>&] 还没有");
    await showPanel(page, "steps");
    for (const remark of ["Question: Who is first?", "n2: <b>&] 还没有"]) {
      await press(panel, remark);
      await press(panel, "Remove");
    }
    assert.deepEqual(await notes(page), written.slice(1));
    await close();
  });
}

test("a note is translated and moved, and typed text is never dropped without Escape", async () => {
  const { page, panel, close } = await openSteps(RUN);
  const field = panel.locator("textarea");
  await panel.getByText("Two", { exact: true }).click();
  await press(panel, "中文");
  await field.fill("二");
  await panel.getByLabel("Step of this slide").fill("2");
  await row(page, 5).click();
  assert.match(await textOf(page), /deliver A->n1.*\nnote Two\nnote.zh 二\n/);
  await writeInSteps(panel, "Add a note", "a".repeat(2001));
  await row(page, 4).click();
  await panel.getByText("Not saved: at most 2000 bytes").waitFor();
  await field.fill("Five");
  await press(page, "Close the panel");
  await showPanel(page, "steps");
  await press(panel, "Change the note");
  await field.fill("Discarded");
  await field.press("Escape");
  assert.deepEqual(await notes(page), ["2 Two", "4 Three", "5 Five"]);
  await close();
});

test("a run of 100,000 steps has only the rows near the viewport, wherever the list is scrolled", async () => {
  const { page, panel, close } = await openSteps("protocol raft\n\nstep 100000\n");
  await panel.locator(".talk-list").evaluate((list) => (list.scrollTop = list.scrollHeight / 2));
  await row(page, 50_010).getByText(/n\d/).click();
  assert.ok((await panel.locator("li").count()) <= 120);
  await page.keyboard.press("End");
  await row(page, 100_000).getByText(/n\d/).waitFor();
  await page.keyboard.press("Delete");
  assert.equal((await state(page)).length, 99_999);
  await close();
});
