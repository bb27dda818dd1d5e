// Pages and embeds on paper, printed from the dark theme.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ELEMENT, framed, opened, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { browser, open, server, STILL, toggleDiagram } from "./lib.mjs";

useHost();

const DARK = { ...STILL, colorScheme: "dark" };
const A4 = { width: 718, height: 1047 };
const FAR_BELOW = '<div style="height: 1500px"></div>';

/** Puts a page into the state in which a browser prints it. */
async function startPrinting(page) {
  if (page.frames().length === 1) await idle(page);
  for (const frame of page.frames()) await frame.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  await page.setViewportSize(A4);
}

/** The mean brightness, from 0 to 255, of the opaque pixels of a canvas; NaN if there are none. */
function brightnessOf(canvas) {
  const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
  let [sum, count] = [0, 0];
  for (let index = 0; index < data.length; index += 4 * 7) {
    if (data[index + 3] < 255) continue;
    sum += data[index + 1];
    count++;
  }
  return sum / count;
}

async function assertPrinted(scope, stageCount) {
  const canvases = await scope.locator(".stage-canvas").all();
  assert.equal(canvases.length, stageCount);
  for (const canvas of canvases) {
    assert.ok((await canvas.evaluate(brightnessOf)) > 128, "the figure is painted in the light theme");
    const { fit, width, height, overflow } = await canvas.evaluate((element) => ({
      fit: getComputedStyle(element).objectFit,
      width: element.clientWidth,
      height: element.clientHeight,
      overflow: element.clientHeight - element.parentElement.clientHeight,
    }));
    assert.deepEqual([fit, overflow], ["contain", 0]);
    assert.ok(width <= A4.width && height > 200, `${width} × ${height}`);
  }
  assert.equal(await scope.getByRole("toolbar").or(scope.locator("input:visible")).count(), 0);
}

for (const [path, stageCount] of [
  ["?scenario=raft/figure-8&at=73", 1],
  ["compare.html?lang=en", 0],
  ["consistency.html?lang=en", 0],
]) {
  test(`${path} prints whole, light and without controls`, async () => {
    const { page, calm } = await open(browser, server.address, path, DARK);
    if (stageCount === 1) await toggleDiagram(page);
    await startPrinting(page);
    await assertPrinted(page, stageCount);
    assert.equal(await page.evaluate(() => getComputedStyle(document.body).color), "rgb(27, 28, 32)");
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), A4.width);
    calm();
    await page.close();
  });
}

test("after printing, the stage is as before", async () => {
  const { page } = await open(browser, server.address, "?scenario=raft/figure-8&at=20", DARK);
  const pixels = () => idle(page).then(() => page.locator(".stage-canvas").evaluate((canvas) => canvas.toDataURL()));
  const before = await pixels();
  assert.match((await page.pdf()).toString("latin1"), /\/Count 1\b/, "one sheet");
  assert.ok((await pixels()) === before);
  await page.close();
});

test("elements print although they were never seen, unless they are told to wait", async () => {
  const elements = [
    'scenario="raft/figure-8" at="20"',
    'scenario="two_phase_commit/commit" at="5"',
    'scenario="raft/figure-8" loading="lazy"',
    "consistency",
  ].map((attributes) => `<${ELEMENT} ${attributes} theme="dark"></${ELEMENT}>`);
  const { page, calm } = await visit("print", FAR_BELOW + elements.join(""), DARK);
  await opened(page, 3);
  await startPrinting(page);
  await assertPrinted(page, 2);
  const unloaded = page.locator(`${ELEMENT}[loading] .frame`);
  assert.match(await unloaded.evaluate((frame) => getComputedStyle(frame, "::before").content), /not been loaded/);
  calm();
  await page.close();
});

test("a frame prints although it was never seen", async () => {
  const frame = framed("?scenario=two_phase_commit/commit&at=5", 'height="440" sandbox="allow-scripts"');
  const { page, calm } = await visit("print-frame", FAR_BELOW + frame, DARK);
  // Such a frame gets no animation frames, for which `idle` would wait.
  const isDrawn = (name) => document.querySelector(name)?.shadowRoot.querySelector("[data-endpoint]");
  await page.frames()[1].waitForFunction(isDrawn, ELEMENT, { polling: 100 });
  await startPrinting(page);
  assert.ok((await page.frames()[1].locator(".stage-canvas").evaluate(brightnessOf)) > 128, "it is painted unseen");
  // Printing gives a frame the paper's width. A new viewport reaches a frame in another process only once it is seen.
  await page.locator("#frame").scrollIntoViewIfNeeded();
  await page.frames()[1].waitForFunction((width) => innerWidth <= width, A4.width);
  await assertPrinted(page.frames()[1], 1);
  assert.equal(await page.frames()[1].locator("#first").isVisible(), false);
  calm();
  await page.close();
});
