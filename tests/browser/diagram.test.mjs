// The diagram below the stage: its size, and input.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { act } from "./internals.mjs";
import { browser, open, server, STILL, toggleDiagram, useBrowser } from "./lib.mjs";

useBrowser();

const LAPTOP = { ...STILL, viewport: { width: 1280, height: 720 } };

async function openDiagram(query, options) {
  const { page, calm } = await open(browser, server.address, query, { ...LAPTOP, ...options });
  await toggleDiagram(page);
  const cursor = () => idle(page).then(() => page.evaluate(() => probe.frame.cursor));
  /** Viewport coordinates, from fractions of a canvas. */
  const at = async (across, down = 0.5, part = ".timeline-plot") => {
    await idle(page);
    const { x, y, width, height } = await page.locator(`${part} canvas`).boundingBox();
    return { x: x + across * width, y: y + down * height };
  };
  const click = (...position) =>
    at(...position)
      .then(({ x, y }) => page.mouse.click(x, y))
      .then(cursor);
  return { page, calm, cursor, at, click };
}

test("the diagram below the stage fits a timed run to its width, until the user zooms", async () => {
  const { page } = await open(browser, server.address, "?scenario=written/late-holder", LAPTOP);
  await toggleDiagram(page);
  const plot = page.locator(".timeline-plot");
  const isEndAt = async (share) => {
    await idle(page);
    await plot.click({ position: { x: (await plot.boundingBox()).width * share, y: 20 } });
    await idle(page);
    return page.evaluate(() => probe.frame.cursor.index === probe.frame.cursor.length);
  };
  assert.deepEqual([await isEndAt(0.75), await isEndAt(0.97)], [false, true]);
  await page.setViewportSize({ width: 1900, height: 720 });
  assert.deepEqual([await isEndAt(0.75), await isEndAt(0.97)], [false, true]);
  for (let presses = 0; presses < 3; presses++) await plot.press("-");
  await page.setViewportSize({ width: 1800, height: 720 });
  assert.equal(await isEndAt(0.75), true);
  await page.close();
});

test("a click reaches the same step under a CSS transform and CSS zoom", async () => {
  const { page, calm, click } = await openDiagram("?scenario=written/past-and-future");
  const steps = async () => [
    (await click(0.3)).index,
    (await click(0.8)).index,
    (await click(0.55, 0.5, ".timeline-whole")).index,
  ];
  const plain = await steps();
  assert.equal(new Set(plain).size, 3);
  for (const css of ["transform: scale(0.6)", "zoom: 0.7"]) {
    await page.evaluate((text) => (document.body.style.cssText = text), css);
    assert.deepEqual(await steps(), plain, css);
  }
  calm();
  await page.close();
});

test("the overview changes the branch by its lanes and its buttons", async () => {
  const { page, calm, click, cursor } = await openDiagram("?scenario=raft/figure-8&at=20");
  await act(page, { type: "crash", node: 2 });
  assert.equal((await click(0.9, 0.25, ".timeline-whole")).branch, 0);
  assert.equal((await click(0.9, 0.75, ".timeline-whole")).branch, 1);
  await page.locator(".timeline-whole").getByRole("button", { name: "Go to branch 1" }).click();
  const { branch, index } = await cursor();
  assert.deepEqual([branch, index], [0, 21]);
  calm();
  await page.close();
});

test("a scrub that rests at the edge scrolls to the end, and then no frame is requested", async () => {
  const { page, calm, at } = await openDiagram("?scenario=raft/figure-8&at=5");
  const { x, y } = await at(0.999);
  await page.mouse.move(x - 200, y);
  await page.mouse.down();
  await page.mouse.move(x, y);
  await page.waitForFunction(() => probe.frame.cursor.index === probe.frame.cursor.length);
  await idle(page);
  const requests = await page.evaluate(async () => {
    const request = requestAnimationFrame;
    let count = 0;
    globalThis.requestAnimationFrame = (callback) => (count++, request(callback));
    for (let frame = 0; frame < 10; frame++) await new Promise(request);
    return count;
  });
  assert.equal(requests, 0);
  calm();
  await page.close();
});

test("a finger pans without seeking, two fingers zoom, and a tap seeks", async () => {
  const { page, calm, at, cursor } = await openDiagram("?scenario=raft/stale-read&at=1", { hasTouch: true });
  const session = await page.context().newCDPSession(page);
  /** Each argument lists the fingers at one time. Returns the step afterwards. */
  const touch = async (...times) => {
    for (const [index, fingers] of times.entries()) {
      const touchPoints = await Promise.all(fingers.map(async (across, id) => ({ id, ...(await at(across)) })));
      await session.send("Input.dispatchTouchEvent", { type: index ? "touchMove" : "touchStart", touchPoints });
    }
    await session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    return (await cursor()).index;
  };
  const tapped = await touch([0.8]);
  assert.equal(await touch([0.6], [0.4], [0.2]), tapped);
  const panned = await touch([0.8]);
  assert.ok(panned > tapped);
  assert.equal(await touch([0.4, 0.5], [0.3, 0.6]), panned);
  assert.ok((await touch([0.8])) < panned);
  calm();
  await page.close();
});
