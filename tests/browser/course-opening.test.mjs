// A new student goes through the first chapter, doing only what its instructions say.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { state } from "./internals.mjs";
import { STILL, browser, open, pressPlay, server, stepForward, titled, useBrowser } from "./lib.mjs";

useBrowser();

const SCREENS = {
  laptop: { viewport: { width: 1280, height: 720 } },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, colorScheme: "dark" },
};

/** A message is drawn on the canvas, so the pointer looks for it midway between the two cards. */
async function messagePosition(page) {
  const [from, to] = await Promise.all([0, 1].map((node) => page.locator(`[data-endpoint="${node}"]`).boundingBox()));
  const [x, y] = [(from.x + from.width + to.x) / 2, (from.y + from.height + to.y) / 2];
  for (const offset of [0, -15, 15, -30, 30, -45, 45, -60, 60]) {
    await page.mouse.move(x, y + offset);
    if (await page.locator(".stage-area.over-thing").count()) return [x, y + offset];
  }
  throw new Error("no message between n1 and n2");
}

/** The student's gestures. A phone has no hovering, so there they are taps. */
function student(page, screen) {
  let pictures = 0;
  const touch = async (target) => {
    await (screen === "phone" ? target.tap() : target.click());
    await idle(page);
  };
  const press = (name) => touch(page.locator(`[data-lesson=${name}]`));
  const sees = async (selector, text) => {
    await page.locator(selector).filter({ hasText: text }).waitFor();
    await idle(page);
    if (process.env.SCREENSHOTS)
      await page.screenshot({ path: `${process.env.SCREENSHOTS}/opening-${screen}-${pictures++}.png` });
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  };
  return {
    press,
    sees,
    move: (name) => touch(page.locator(".play-moves").getByRole("button", { name })),
    stopwatch: (node) => touch(page.locator(`[data-timer="${node}"]`).last()),
    async forward(times) {
      for (let step = 0; step < times; step++) await stepForward(page).then(() => idle(page));
    },
    async menu(selector, item) {
      await touch(page.locator(selector));
      await touch(page.getByRole("menuitem", { name: item, exact: true }));
    },
    async dropMessage() {
      const [x, y] = await messagePosition(page);
      await (screen === "phone" ? page.touchscreen.tap(x, y) : page.mouse.click(x, y));
      await sees(".pop", "n1 → n2");
      await touch(page.getByRole("menuitem", { name: "Drop" }));
    },
    async onward(title) {
      await press("onward");
      await titled(page, title);
      await sees(".lesson-say", /./);
    },
    /** Reads a lesson to its end, and submits the right answer with Next. */
    async read(answer) {
      while (!(await page.locator(".lesson-question").isVisible())) await press("next");
      await touch(page.getByRole("radio", { name: answer }));
      await press("next");
      await sees(".lesson-verdict.ok", "As you predicted.");
      while (await page.locator("[data-lesson=next]").isVisible()) await press("next");
    },
  };
}

const N1 = '[data-endpoint="0"]';

for (const [screen, options] of Object.entries(SCREENS)) {
  test(`a student causes each failure and sees its cure, on a ${screen}`, async () => {
    const { page, calm } = await open(browser, server.address, "?lesson=one-server", { ...STILL, ...options });
    const { press, sees, move, stopwatch, forward, menu, dropMessage, onward, read } = student(page, screen);
    await sees(".lesson-verdict", "Press “Write x = tea”");
    await move("Write x = tea");
    await forward(2);
    await menu(N1, "Crash");
    await move("Replace the machine");
    await sees(".lesson-say", "gone for good");

    await onward("Read yesterday's drink");
    await move("Write x = coffee");
    await forward(3);
    await sees(".play-setback", "The copy has arrived");
    await press("again");
    await move("Write x = coffee");
    await forward(1);
    await dropMessage();
    await forward(1);
    await move("Read at the backup");
    await forward(2);
    await sees(".lesson-say", "The backup is stale");
    await onward("Wait for the backup");
    await read("coffee");

    await onward("Fool the backup");
    await menu(N1, "Cut off from all others");
    await stopwatch(1);
    await sees("#sentence > .sentence-words", "takes over as primary");
    await move("Write x = coffee at n2");
    await forward(2);
    await sees(".lesson-say", "split brain");
    await onward("Never decide alone");
    await read("Only B");

    await onward("The old primary returns");
    await move("Repair the network");
    await stopwatch(0);
    await forward(2);
    await sees(".lesson-say", "Old tea has overwritten new coffee");
    await onward("Number the primaries");
    await read("It refuses it");
    await onward("That is Raft");
    await read("coffee");

    await onward("Election");
    await press("list");
    await sees(".pop-course", / 8 of \d+ done/);
    await page.locator("[data-item=two-leaders]").click();
    await titled(page, "Two leaders at once");
    await menu(N1, "Cut off from all others");
    await stopwatch(1);
    await forward(2);
    await sees(".lesson-say", "Two leaders, and no harm done");
    calm();
    await page.close();
  });
}

test("a playing run stops at a challenge's goal and at a lesson's end", async () => {
  const { page, calm } = await open(browser, server.address, "?lesson=old-primary&lang=zh", SCREENS.phone);
  const { press, sees, move, stopwatch } = student(page, "chinese");
  await sees(".lesson-verdict", "先恢复网络");
  await move("恢复网络");
  await stopwatch(0);
  await pressPlay(page);
  await sees(".lesson-verdict.ok", "在第 18 步达到目标");
  assert.equal((await state(page)).playing, false);
  await page.goto(`${server.address}?lesson=failover&step=3&lang=zh`);
  await sees(".lesson-question", "n2 接管");
  await press("next");
  await sees("[data-lesson=onward]", "骗过备份");
  assert.equal((await state(page)).index, 11);
  calm();
  await page.close();
});
