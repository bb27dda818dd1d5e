// Embedded runs in hosts that scale them, resize them, or give them little width.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ELEMENT, framed, opened, stateOf, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";

useHost();

const PHONE = { viewport: { width: 320, height: 900 } };
const CROWDED = "paxos/accepted-without-a-promise";
const settled = (page, count) => opened(page, count).then(() => idle(page));

for (const [name, styleOf] of Object.entries({
  transform: (scale) => `width: 700px; transform: scale(${scale}); transform-origin: 0 0`,
  zoom: (scale) => `width: 700px; zoom: ${scale}`,
  width: (scale) => `width: ${700 * scale}px`,
})) {
  test(`clicks, menus and the picture follow a change of ${name}`, async () => {
    const body = `<div id="slide" style="${styleOf(1.5)}"><${ELEMENT} scenario="raft/log-replication" at="35"></${ELEMENT}></div>`;
    const { page, calm } = await visit(name, body, { viewport: { width: 1920, height: 1400 } });
    await settled(page);
    for (const scale of [1.5, 2, 0.7]) {
      await page.locator("#slide").evaluate((slide, style) => (slide.style = style), styleOf(scale));
      await page.getByRole("button", { name: "One step back" }).click();
      await idle(page);
      const canvas = await page.locator("canvas").boundingBox();
      const pixels = await page.locator("canvas").evaluate(({ width, height }) => ({ width, height }));
      assert.ok(pixels.width > canvas.width - 4, "the picture is sharp");
      assert.ok(Math.abs(pixels.width / pixels.height - canvas.width / canvas.height) < 0.02, "and in proportion");
      const { x, y, width, height } = await page.locator('[data-endpoint="3"]').boundingBox();
      assert.ok(x + width <= canvas.x + canvas.width && y + height <= canvas.y + canvas.height, "and whole");
      await page.mouse.click(x + width / 2, y + height / 2);
      const menu = await page.getByRole("dialog", { name: /n4/ }).boundingBox();
      assert.ok(
        Math.abs(menu.x - x - width) < 12 && menu.y <= y + 2 && y < menu.y + menu.height,
        `at ${scale}, the menu is at ${menu.x - x - width}, ${menu.y - y} from its node`,
      );
      await page.keyboard.press("Escape");
    }
    calm();
    await page.close();
  });
}

test("an element without a height grows while it is narrow, and no caption covers a figure", async () => {
  const body = [`"${CROWDED}"`, '"written/hotstuff-pacemaker"', `"${CROWDED}" height="400"`]
    .map((rest) => `<${ELEMENT} at="12" loading="eager" scenario=${rest}></${ELEMENT}>`)
    .join("");
  const { page, calm } = await visit("narrow", body, PHONE);
  await page.locator(".design-actions button").first().waitFor();
  await settled(page, 3);
  const heights = () => page.locator(ELEMENT).evaluateAll((all) => all.map(({ offsetHeight }) => offsetHeight));
  const [grown, , fixed] = await heights();
  assert.ok(grown > 440 && fixed === 400, `${grown}, ${fixed}`);
  for (const element of await page.locator(ELEMENT).all()) {
    const caption = await element.locator(".saying").boundingBox();
    for (const part of await element.locator("canvas, .stage button:visible").all()) {
      const { y, height } = await part.boundingBox();
      assert.ok(y + height <= caption.y + 1);
    }
  }
  await page.setViewportSize({ width: 1200, height: 900 });
  await idle(page);
  assert.ok((await heights())[0] < grown);
  calm();
  await page.close();
});

test("a frame asks for the height that its figure needs", async () => {
  const { page, calm } = await visit("narrow-frame", framed(`?scenario=${CROWDED}&at=12`), PHONE);
  const hasGrown = (name) => document.querySelector(name)?.shadowRoot.querySelector("canvas")?.clientHeight > 300;
  await page.frames()[1].waitForFunction(hasGrown, ELEMENT);
  calm();
  await page.close();
});

test("elements that load in the background do not play, work or move the page until they are seen", async () => {
  const elements = [`scenario="${CROWDED}" at="12"`, 'scenario="raft/leader-election" autoplay', "consistency autoplay"]
    .map((attributes) => `<${ELEMENT} ${attributes}></${ELEMENT}>`)
    .join("");
  const { page, calm } = await visit("background", `<div style="height: 1500px"></div>${elements}`, PHONE);
  const pageHeight = () => page.evaluate(() => document.body.offsetHeight);
  const before = await pageHeight();
  await settled(page, 3);
  assert.equal(await page.evaluate(() => probe.isAnyPlaying), false);
  assert.equal(await pageHeight(), before);
  await page.locator(ELEMENT).first().scrollIntoViewIfNeeded();
  await page.waitForFunction((height) => document.body.offsetHeight > height, before);
  await page.locator(ELEMENT).nth(1).scrollIntoViewIfNeeded();
  await page.waitForFunction(() => probe.isAnyPlaying);
  calm();
  await page.close();
});

test("a grown element does not collapse for a frame when its width changes", async () => {
  const { page, calm } = await visit("steady", `<${ELEMENT} scenario="${CROWDED}" at="12"></${ELEMENT}>`, PHONE);
  await settled(page);
  const heights = await page.locator(ELEMENT).evaluate(async (element) => {
    const seen = [];
    new ResizeObserver(() => seen.push(element.offsetHeight)).observe(element);
    element.style.width = "300px";
    for (let frame = 0; frame < 6; frame++) await new Promise(requestAnimationFrame);
    return seen;
  });
  assert.ok(heights.length > 0 && heights.every((height) => height > 440), heights.join());
  calm();
  await page.close();
});

test("a callout that does not fit joins the caption, and the state is the same at any size", async () => {
  const body = ['height="250" style="width: 320px"', 'height="700"']
    .map((size) => `<${ELEMENT} scenario="raft/figure-8" at="73" ${size}></${ELEMENT}>`)
    .join("");
  const { page } = await visit("omitted", body);
  await settled(page, 2);
  await page.locator(ELEMENT).first().getByText("Why n5 can win").waitFor();
  await idle(page);
  assert.deepEqual(await stateOf(page, 0), await stateOf(page, 1));
  await page.close();
});

test("a comparison is whole at any width, and keeps its height as time passes", async () => {
  const { page, calm } = await visit("comparison", `<${ELEMENT} compare="consensus"></${ELEMENT}>`, PHONE);
  await settled(page);
  await page.getByRole("button", { name: "Cluster" }).click();
  await page
    .getByRole("dialog")
    .getByLabel(/^nodes/i)
    .fill("9");
  await page.keyboard.press("Enter");
  await page.waitForFunction((name) => document.querySelector(name).offsetHeight > 740, ELEMENT);
  await page.keyboard.press("Escape");
  const measure = async (ms) => {
    await page.locator(ELEMENT).evaluate((element, at) => element.seek(at), ms);
    await idle(page);
    return page.locator(".frame").evaluate((frame) => [frame.offsetHeight, frame.scrollHeight - frame.clientHeight]);
  };
  for (const width of [320, 700, 1300]) {
    await page.setViewportSize({ width, height: 900 });
    const [height] = await measure(0);
    for (const ms of [300, 100_000]) assert.deepEqual(await measure(ms), [height, 0], `${width} px, ${ms} ms`);
    assert.equal(await page.locator(ELEMENT).evaluate(({ wantedHeight }) => wantedHeight), height);
  }
  calm();
  await page.close();
});

test("an element with code grows too", async () => {
  const { page } = await visit("code", `<${ELEMENT} scenario="written/chain-repaired" code></${ELEMENT}>`, PHONE);
  await settled(page);
  assert.ok((await page.locator(ELEMENT).boundingBox()).height > 700);
  await page.close();
});
