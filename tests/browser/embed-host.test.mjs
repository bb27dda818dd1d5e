// What an element shares with its host page: the keyboard, and the image between its tags.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ELEMENT, opened, stateOf, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { STILL, hold, server } from "./lib.mjs";

useHost();

const NOTED = 'scenario="protocol raft\nnodes 3\nclients 1\nrun 300\nnote First.\nrun 100\nnote Second.\nrun 100"';
const IMAGE = `<a href="#live"><img alt="The poster"
  src="data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' width='800' height='400'/%3E"></a>`;
const element = (attributes, content = "") => `<${ELEMENT} ${attributes}>${content}</${ELEMENT}>`;

/** Opens a host that listens in both phases. `passed` presses keys, and returns those that reached the host. */
async function listeningHost(attributes) {
  const { page, calm } = await visit("keys", element(attributes), STILL);
  await page.evaluate(() => {
    globalThis.heard = [];
    const hear = ({ key, defaultPrevented }) => /^(Control|Alt)$/.test(key) || globalThis.heard.push(defaultPrevented);
    for (const type of ["keydown", "keyup"])
      for (const capture of [true, false]) document.addEventListener(type, hear, capture);
  });
  const passed = async (...keys) => {
    const reached = [];
    for (const key of keys) {
      await page.keyboard.press(key);
      const heard = await page.evaluate(() => globalThis.heard.splice(0));
      if (heard.length === 0) continue;
      assert.deepEqual(heard, [false, false, false, false], `${key} reaches every listener, uncancelled`);
      reached.push(key);
    }
    return reached;
  };
  return { page, calm, passed };
}

test("a run keeps the keys that it uses, and no others @short", async () => {
  const { page, calm, passed } = await listeningHost(`${NOTED} loading="click"`);
  await page.getByRole("button", { name: "Play" }).focus();
  assert.deepEqual(await passed("n", "Space"), ["n"]);
  await opened(page);
  await page.locator(ELEMENT).evaluate((run) => run.seek(0));
  await page.getByRole("button", { name: "One step forward" }).focus();
  assert.deepEqual(await passed("Space", "Enter", "ArrowRight", "Escape", "x"), ["ArrowRight", "Escape", "x"]);
  await page.getByRole("slider").focus();
  assert.deepEqual(await passed("ArrowRight", "Space"), ["Space"]);
  assert.equal((await stateOf(page)).index, 3);

  await page.getByRole("button", { name: /^Client A/ }).click();
  const field = page.getByRole("dialog").getByLabel("key");
  await field.click();
  assert.deepEqual(await passed("Control+a", "x", "d", "d", "Backspace", "Control+s", "F2"), ["Control+s", "F2"]);
  assert.equal(await field.inputValue(), "xd");
  assert.deepEqual(await passed("Escape"), []);
  assert.equal(await page.getByRole("dialog").count(), 0);
  calm();
  await page.close();
});

test("Page Down and Page Up go through the notes, and then to the host", async () => {
  const { page, calm, passed } = await listeningHost(NOTED);
  await opened(page);
  assert.deepEqual(await passed("PageDown"), ["PageDown"], "without the focus");
  const after = async (key) => [...(await passed(key)), (await idle(page).then(() => stateOf(page))).words].join();
  for (const focus of [() => page.locator(".sentence").click(), () => page.getByRole("slider").focus()]) {
    await page.locator(ELEMENT).evaluate((run) => run.seek(0));
    await focus();
    assert.equal(await after("PageDown"), "First.");
    assert.equal(await after("PageDown"), "Second.");
    assert.equal(await after("PageDown"), "PageDown,Second.");
    assert.equal(await after("PageUp"), "First.");
    assert.equal(await after("PageUp"), "PageUp,First.");
  }
  calm();
  await page.close();
});

test("a comparison keeps its keys, also when it is scaled", async () => {
  const style = "width: 900px; zoom: 0.8; transform: scale(1.4); transform-origin: 0 0";
  const { page, calm, passed } = await listeningHost(`compare="commit" at="0" style="${style}"`);
  await page.locator(".play").focus();
  assert.deepEqual(await passed("ArrowRight", "PageDown", "n"), ["PageDown", "n"]);
  assert.ok((await stateOf(page)).ms > 0);
  const handle = page.locator('[data-handle="to"]').first();
  await handle.hover();
  const { x, y, width, height } = await handle.boundingBox();
  await page.mouse.down();
  await page.mouse.move(x + width / 2 - 100, y + height / 2, { steps: 2 });
  await page.mouse.up();
  await idle(page);
  const moved = x - (await handle.boundingBox()).x;
  assert.ok(Math.abs(moved - 100) < 8, `the handle follows the pointer: ${moved}`);
  await handle.focus();
  assert.deepEqual(await passed("ArrowLeft", "Enter", "ArrowDown", "Escape"), []);
  calm();
  await page.close();
});

const poster = (page) => page.getByAltText("The poster").filter({ visible: true });

for (const [name, attributes, wrong] of [
  ["a run", NOTED, 'scenario="protocol rafft"'],
  ["a comparison", 'compare="commit"', 'compare="nothing"'],
]) {
  test(`an image inside ${name} is shown until the figure is drawn`, async () => {
    const { page, calm } = await visit("poster", element(`${attributes} loading="click"`), STILL);
    const protocol = await hold(page, "protocol_*");
    await page.locator(ELEMENT).evaluate((run, image) => (run.innerHTML = image), IMAGE);
    await poster(page).click();
    await protocol.requested;
    await page.locator(".offer.gone").waitFor();
    assert.equal(await poster(page).count(), 1);
    protocol.release();
    await opened(page);
    await poster(page).waitFor({ state: "detached" });
    calm();
    await page.close();
  });

  test(`the image stays if ${name} cannot be opened`, async () => {
    for (const file of ["*player.js", "consensus_playground_bg*", "protocol_*", null]) {
      const { page } = await visit("failed", element(`${file ? attributes : wrong} loading="click"`, IMAGE), STILL);
      if (file) await page.route(`${server.address}**/${file}`, (route) => route.abort());
      await poster(page).click();
      await page.getByRole("alert").waitFor();
      await idle(page);
      assert.deepEqual([await poster(page).count(), await page.locator(".offer").count()], [1, 0], String(file));
      await page.close();
    }
  });
}
