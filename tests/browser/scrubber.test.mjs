// The scrubber, the branch menu and the diagram's drawer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ELEMENT, SCENARIO, opened, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { act, openText } from "./internals.mjs";
import { STILL, browser, fromRunMenu, open, plays, server, toggleDiagram } from "./lib.mjs";

useHost();

const FIGURE_8 = "?scenario=raft/figure-8&at=20";
const scrubberOf = (page) => page.getByRole("toolbar").getByRole("slider");
const cursorOf = (page) => idle(page).then(() => page.evaluate(() => probe.frame.cursor));

/** The steps at which marks of a kind are drawn. */
async function marksOf(page, kind) {
  await idle(page);
  const [layers, max] = await scrubberOf(page).evaluate((input) => [
    input.style.getPropertyValue("--marks"),
    input.max,
  ]);
  const ofKind = layers.split(",").filter((layer) => layer.includes(kind));
  return ofKind.map((layer) => Math.round((parseFloat(layer) / 100) * max));
}

test("the scrubber marks notes, faults and the violation, which a nearby press reaches", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/figure-8-without-the-rule", STILL);
  // On a wider scrubber, a step is farther than a press near a note may be.
  await page.setViewportSize({ width: 1000, height: 900 });
  const expected = await page.evaluate(() => {
    const steps = { note: probe.core.notes().map(({ index }) => index), fault: [], violation: [] };
    for (let index = probe.frame.cursor.length; index > 0; index--) {
      probe.seek(index);
      if (/^(crash|partition|cut) /.test(probe.frame.last.text)) steps.fault.unshift(index);
      if (probe.frame.last.violated.length > 0) steps.violation.unshift(index);
    }
    return steps;
  });
  for (const [kind, steps] of Object.entries(expected)) {
    assert.ok(steps.length > 0, kind);
    assert.deepEqual(await marksOf(page, kind), steps, kind);
  }
  const { width } = await scrubberOf(page).boundingBox();
  const [violation] = expected.violation;
  const x = 7 + ((width - 14) * violation) / (await cursorOf(page)).length - 5;
  await scrubberOf(page).click({ position: { x, y: 15 } });
  assert.equal((await cursorOf(page)).index, violation);
  const [note, { length }] = [expected.note[2], await cursorOf(page)];
  await scrubberOf(page).click({ position: { x: 7 + ((width - 14) * note) / length - 3, y: 15 } });
  assert.equal((await cursorOf(page)).index, note);
  calm();
});

test("a long run with many faults has few marks, up to its end", async () => {
  const { page } = await open(browser, server.address, FIGURE_8, STILL);
  await openText(page, `protocol raft\nnodes 3\npace by-hand\n${"pause n1\nresume n1\n".repeat(4500)}`);
  const marks = await marksOf(page, "fault");
  assert.ok(marks.length <= 51 && marks.at(-1) > 8900, marks.join());
});

test("the focused scrubber moves by key and leaves the page's other keys working", async () => {
  const { page } = await open(browser, server.address, FIGURE_8, STILL);
  for (const [key, index] of Object.entries({ ArrowRight: 21, ArrowDown: 20, Home: 0 })) {
    await scrubberOf(page).press(key);
    assert.equal((await cursorOf(page)).index, index, key);
  }
  await scrubberOf(page).press("Space");
  await plays(page);
});

test("a lesson's scrubber ends at the last revealed step", async () => {
  const { page } = await open(browser, server.address, "?lesson=copies", STILL);
  await idle(page);
  await scrubberOf(page).press("End");
  const { index, length } = await cursorOf(page);
  assert.equal(index, await page.evaluate(() => probe.lessonIndex));
  assert.ok(index < length);
  assert.deepEqual(await marksOf(page, "note"), []);
});

test("a change in the past adds a menu of branches, also on a phone", async () => {
  const phone = { ...STILL, viewport: { width: 390, height: 844 }, hasTouch: true };
  const { page, calm } = await open(browser, server.address, FIGURE_8, phone);
  await act(page, { type: "crash", node: 3 });
  await fromRunMenu(page, "Branch 2 of 2");
  await page.getByRole("menuitem", { name: "leaves branch 1 at step 20" }).waitFor();
  await page.getByRole("menuitem", { name: "branch 1", exact: true }).tap();
  const { branch, index, length } = await cursorOf(page);
  assert.deepEqual([branch, index], [0, 21]);
  assert.equal(await scrubberOf(page).getAttribute("max"), String(length));
  await scrubberOf(page).tap();
  assert.ok(Math.abs((await cursorOf(page)).index - length / 2) <= length / 20);
  calm();
});

test("the diagram opens from the menu and grows by its upper edge, with the pointer and with the keys", async () => {
  const { page, calm } = await open(browser, server.address, FIGURE_8, STILL);
  await toggleDiagram(page);
  const edge = page.getByRole("separator", { name: "Height of the diagram" });
  await edge.hover();
  const bounds = () => page.locator("#time").boundingBox();
  const { y, height } = await bounds();
  await page.mouse.down();
  await page.mouse.move(400, y - 100, { steps: 3 });
  await page.mouse.up();
  await edge.press("ArrowUp");
  assert.equal((await bounds()).height, height + 140);
  await page.getByRole("button", { name: "Diagram", expanded: true }).click();
  assert.equal(await bounds(), null);
  calm();
});

test("on a laptop the scrubber is wide, and a toast covers neither the stage nor the header", async () => {
  const { page } = await open(browser, server.address, FIGURE_8, { viewport: { width: 1280, height: 720 } });
  assert.ok((await scrubberOf(page).boundingBox()).width >= 240);
  await page.evaluate(() => probe.toast("A long sentence. ".repeat(7)));
  const toast = await page.locator(".toast").boundingBox();
  const [header, stage] = await Promise.all(["#header", "#stage"].map((part) => page.locator(part).boundingBox()));
  assert.ok(header.y + header.height <= toast.y && toast.y + toast.height <= stage.y, JSON.stringify(toast));
  await page.close();
});

test("an embed's slider has the accent-color that the host page gives its part", async () => {
  const head = "<style>::part(slider) { accent-color: rgb(1, 2, 3) }</style>";
  const { page } = await visit("accent", `<${ELEMENT} scenario="${SCENARIO}"></${ELEMENT}>`, { head });
  await opened(page);
  const slider = await page.getByRole("slider").elementHandle();
  const isPainted = ([input, colour]) => getComputedStyle(input).backgroundImage.includes(colour);
  await page.waitForFunction(isPainted, [slider, "rgb(1, 2, 3)"]);
  await page.addStyleTag({ content: "::part(slider) { accent-color: rgb(4, 5, 6) }" });
  await page.waitForFunction(isPainted, [slider, "rgb(4, 5, 6)"]);
  await page.close();
});

test("on a phone a toast stands above the scrubber", async () => {
  const { page } = await open(browser, server.address, "?scenario=written/late-holder&at=999", STILL);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.evaluate(() => probe.toast("A remark."));
  const [toast, scrubber] = [await page.locator(".toast").boundingBox(), await scrubberOf(page).boundingBox()];
  assert.ok(toast.y + toast.height <= scrubber.y, JSON.stringify({ toast, scrubber }));
  await page.close();
});

test("on a phone the scrubber has the page's width, and the buttons share one row", async () => {
  for (const width of [390, 320]) {
    const phone = { viewport: { width, height: 844 }, hasTouch: true, isMobile: true, ...STILL };
    const { page } = await open(browser, server.address, FIGURE_8, phone);
    assert.ok((await scrubberOf(page).boundingBox()).width > 0.9 * width);
    await scrubberOf(page).tap();
    const { index, length } = await cursorOf(page);
    assert.ok(Math.abs(index / length - 0.5) < 0.05, `step ${index} of ${length}`);
    const buttons = page.getByRole("toolbar").getByRole("button");
    const tops = await buttons.evaluateAll((all) => all.map((button) => button.offsetTop));
    assert.ok(Math.max(...tops) - Math.min(...tops) < 5, `${width} px: ${tops}`);
    await page.close();
  }
});
