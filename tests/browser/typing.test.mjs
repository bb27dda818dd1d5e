// Typing in a replica's own text on the stage: by pointer, keyboard and input method, on the page and in an embed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ELEMENT, opened, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { act, openScenario, seekEnd } from "./internals.mjs";
import { browser, open, server, STILL } from "./lib.mjs";

useHost();

const SCENARIO = "written/rga-typing";
const field = (page, node) => page.getByRole("textbox", { name: new RegExp(`^(Text of ${node}|${node} 的文本)$`) });
const texts = (page) => page.evaluate(() => probe.frame.figure.tiles.map(({ editor }) => editor));
const steps = (page) => page.evaluate(() => probe.frame.cursor.index);

/** Opens the run at its end, where both replicas read “cars”. */
async function openAtEnd(query = "", options = {}) {
  const visited = await open(browser, server.address, `?scenario=${SCENARIO}${query}`, { ...STILL, ...options });
  await seekEnd(visited.page);
  await field(visited.page, "n1").waitFor();
  await idle(visited.page);
  return visited;
}

async function press(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
  await idle(page);
}

test("edits anywhere in two replicas merge, and their keys are no shortcuts", async () => {
  const { page, calm } = await openAtEnd();
  await field(page, "n1").click();
  await press(page, "Home", "Delete", "s", "t");
  await field(page, "n2").click();
  await press(page, "End", "Space", "#", "1");
  assert.deepEqual(await texts(page), ["stars", "cars #1"]);
  assert.match(
    await page.locator(".sentence-words").innerText(),
    /n2 receives “type ‘1’ at 6” from B, now reads “cars /,
  );
  for (const node of ["n1", "n2"]) await field(page, node).press("Enter");
  await idle(page);
  for (const node of ["n1", "n2"]) assert.equal(await field(page, node).inputValue(), "stars #1");
  await act(page, { type: "partition", side: [0] });
  await press(page, "End", "0", "Enter");
  assert.deepEqual(await texts(page), ["stars #1", "stars #10"], "nothing passes a partition");
  calm();
  await page.close();
});

test("a paste is undone at once, and an input method sends only its result", async () => {
  const { page, calm } = await openAtEnd();
  const before = await steps(page);
  await field(page, "n1").click();
  await press(page, "Home", "ArrowRight", "Shift+ArrowRight");
  await page.keyboard.insertText("i🙂i");
  assert.deepEqual(await texts(page), ["ci🙂irs", "cars"]);
  await press(page, "Control+z");
  assert.equal(await field(page, "n1").inputValue(), "cars");
  const session = await page.context().newCDPSession(page);
  await session.send("Input.imeSetComposition", { text: "ni", selectionStart: 2, selectionEnd: 2 });
  await idle(page);
  assert.equal(await steps(page), before);
  await page.keyboard.insertText("你");
  assert.deepEqual(await texts(page), ["ca你rs", "cars"]);
  await page.keyboard.insertText("long ".repeat(400));
  assert.equal(await field(page, "n1").inputValue(), "ca你rs", "a refused edit leaves the text");
  calm();
  await page.close();
});

test("the node's menu leads to the text in every view, and only running replicas have one", async () => {
  const { page, calm } = await openAtEnd();
  await page.locator('[data-endpoint="1"]').focus();
  for (const letter of "on") {
    await press(page, "Enter");
    await page.getByRole("menuitem", { name: "Edit its text" }).press("Enter");
    await press(page, "End", letter, "Escape", "v");
  }
  assert.deepEqual(await texts(page), ["cars", "carson"]);
  await press(page, "v");
  await field(page, "n1").waitFor();
  await act(page, { type: "crash", node: 0 });
  await field(page, "n1").waitFor({ state: "hidden" });
  await openScenario(page, "written/counter");
  await field(page, "n2").waitFor({ state: "hidden" });
  calm();
  await page.close();
});

test("a tap begins to type on a phone, in Chinese", async () => {
  const { page, calm } = await openAtEnd("&lang=zh", { viewport: { width: 375, height: 640 }, hasTouch: true });
  await page.getByRole("textbox", { name: "n2 的文本" }).tap();
  await press(page, "End", "2");
  assert.deepEqual(await texts(page), ["cars", "cars2"]);
  calm();
  await page.close();
});

test("a reader types in an embedded run", async () => {
  const { page, calm } = await visit("typing", `<${ELEMENT} scenario="${SCENARIO}"></${ELEMENT}>`);
  await opened(page);
  await field(page, "n2").click();
  await press(page, "o", "k", "Control+z");
  assert.equal(await field(page, "n2").inputValue(), "o");
  assert.equal(await field(page, "n1").inputValue(), "");
  calm();
  await page.close();
});
