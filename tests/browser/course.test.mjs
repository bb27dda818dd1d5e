// The course: a lesson told sentence by sentence, paused, rewound and taken over; predictions that the run
// answers; challenges whose goal the engine sees reached.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { act, openScenario, seek, state } from "./internals.mjs";
import { browser, keptWorks, open, openGallery, pressPlay, server, STILL, useBrowser, works } from "./lib.mjs";

useBrowser();

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const say = (page) => page.locator(".lesson-say").innerText();
const verdict = (page) => page.locator(".lesson-verdict").innerText();
const press = (page, name) => page.locator(`[data-lesson=${name}]`).click();

/** Opens a lesson by its address. */
async function lesson(id, options = STILL, query = "") {
  const opened = await open(browser, server.address, `?lesson=${id}${query}`, options);
  await opened.page.locator(".lesson").waitFor();
  return opened;
}

/** Waits for a moment of the run at rest. */
const at = (page, index) =>
  page.waitForFunction((wanted) => {
    const { frame, playing } = probe;
    return frame.cursor.index === wanted && !playing;
  }, index);

/** The names of those in the list that fit. */
async function listed(page, selector) {
  await press(page, "list");
  await page.locator("[data-item]").first().waitFor();
  const ids = await page.locator(selector).evaluateAll((all) => all.map((entry) => entry.dataset.item));
  await page.keyboard.press("Escape");
  return ids;
}

async function openFromList(page, id) {
  await press(page, "list");
  await page.locator(`[data-item=${id}]`).click();
  await page.waitForFunction(
    (wanted) => document.querySelector(".lesson-title")?.getAttribute("href") === `?lesson=${wanted}`,
    id,
  );
}

async function screenshot(page, name) {
  if (process.env.SCREENSHOTS) await page.screenshot({ path: `${process.env.SCREENSHOTS}/course-${name}.png` });
}

test("a lesson goes on and back by buttons and keys, and only what was told is drawn", async () => {
  const { page, calm } = await lesson("copies");
  assert.match(await say(page), /These three nodes, still empty/);
  assert.equal(
    await page.locator("#sentence > .sentence-words").isVisible(),
    false,
    "the run's own narration is silent",
  );
  assert.equal(await page.locator("[data-lesson=back]").getAttribute("aria-disabled"), "true");
  await press(page, "next");
  await at(page, 11);
  assert.match(await say(page), /^Client A has written x = old/);
  const told = await page.evaluate(() => probe.lessonIndex);
  assert.equal(told, 11, "what comes is to be guessed");
  await page.keyboard.press("PageDown");
  await at(page, 14);
  await page.keyboard.press("PageUp");
  await at(page, 11);
  assert.match(await say(page), /^Client A has written x = old/);
  await page.keyboard.press("n");
  await at(page, 14);
  // Rewound by the page's own controls, the lesson follows.
  await seek(page, 3);
  await idle(page);
  assert.match(await say(page), /These three nodes, still empty/);
  await page.keyboard.press("n");
  await at(page, 11);
  calm();
  await page.close();
});

test("a prediction is answered by the run, whether right, wrong or left out", async () => {
  const { page, calm } = await lesson("copies");
  const toQuestion = async () => {
    for (const index of [11, 14]) {
      await press(page, "next");
      await at(page, index);
    }
  };
  await toQuestion();
  const question = page.locator(".lesson-question");
  const answer = question.getByRole("button", { name: "See what happens" });
  assert.match(await question.getByRole("group").innerText(), /What is B told\?/);
  assert.equal(await answer.isDisabled(), true);
  await screenshot(page, "question");
  await question.getByRole("radio", { name: /^“new”/ }).check();
  await answer.click();
  await at(page, 17);
  await page.locator(".lesson-verdict.bad").waitFor();
  assert.equal(await verdict(page), "Not so. What happened: “old”: that is what n2 has");
  assert.match(await say(page), /^B is told “old”/);
  assert.equal(await question.isVisible(), false);
  assert.equal(await page.evaluate(() => document.activeElement?.getAttribute("data-lesson")), "next");
  await page.keyboard.press("PageUp");
  await at(page, 14);
  await question.getByRole("radio", { name: /^“old”/ }).check();
  await page.keyboard.press("Enter");
  await at(page, 17);
  await page.locator(".lesson-verdict.ok").waitFor();
  assert.equal(await verdict(page), "As you predicted.");
  await page.keyboard.press("PageUp");
  await at(page, 14);
  await press(page, "next");
  await at(page, 17);
  await page.waitForFunction(() => document.querySelector(".lesson-verdict")?.textContent?.startsWith("What happened"));
  calm();
  await page.close();
});

test("every way of moving on submits the chosen answer", async () => {
  const { page, calm } = await lesson("copies", STILL, "&step=3");
  for (const moveOn of [
    () => press(page, "next"),
    () => page.keyboard.press("PageDown"),
    () => pressPlay(page),
    () => seek(page, 17),
  ]) {
    await page.getByRole("radio", { name: /^“new”/ }).check();
    await moveOn();
    await page.locator(".lesson-verdict.bad").waitFor();
    await press(page, "back");
    await at(page, 14);
  }
  calm();
  await page.close();
});

test("a movement is played, can be paused on its way and goes on to where its sentence is", async () => {
  const { page, calm } = await lesson("election", {});
  await press(page, "next");
  assert.match(await say(page), /^n4's timer ran out first/);
  await at(page, 1);
  // On its way, whatever the machine's pace.
  const paused = page.evaluate(
    () =>
      new Promise((resolve) => {
        const off = probe.onFrame(() => {
          if (probe.frame.cursor.index < 3) return;
          off();
          document.querySelector("[data-lesson=pause]").click();
          resolve();
        });
      }),
  );
  await press(page, "next");
  await paused;
  await idle(page);
  const { index, playing } = await state(page);
  assert.ok(!playing && index >= 3 && index < 7, `${index}`);
  assert.match(await say(page), /^Two would/);
  assert.equal(await page.locator("[data-lesson=pause]").getAttribute("aria-label"), "Go on");
  // The page's own play goes on as well, and stops at the sentence.
  await pressPlay(page);
  await at(page, 7);
  // A reader in a hurry need not wait for it.
  await page.evaluate(() => {
    const next = document.querySelector("[data-lesson=next]");
    next.click();
    next.click();
  });
  await at(page, 14);
  calm();
  await page.close();
});

test("long movements are played faster, and the person's own speed comes back", async () => {
  const { page, calm } = await lesson("bank-and-lock", {});
  await seek(page, 252);
  await press(page, "next");
  await page.waitForFunction(() => probe.speed > 1);
  await at(page, 362);
  assert.equal(await page.evaluate(() => probe.speed), 1);
  calm();
  await page.close();
});

test("the run is taken over, and the lesson waits where it was", async () => {
  const { page, calm } = await lesson("five-steps");
  await press(page, "next");
  await at(page, 12);
  const mine = await say(page);
  await act(page, { type: "crash", node: 2 });
  await idle(page);
  assert.match(await verdict(page), /^You have taken over/);
  await page
    .locator("#sentence > .sentence-words")
    .filter({ hasText: /n3.* crashes/ })
    .waitFor();
  assert.equal(await page.locator("[data-lesson=next]").isVisible(), false);
  await page.keyboard.press("n");
  assert.equal((await state(page)).index, 13, "the lesson does not go on in somebody's own run");
  await press(page, "home");
  await at(page, 12);
  assert.equal((await state(page)).branch, 0);
  assert.equal(await say(page), mine);
  // Another run is opened: the way back leads through the scenario.
  await openScenario(page, "raft/figure-8");
  await idle(page);
  assert.match(await say(page), /^Another run is open/);
  assert.ok(await page.locator("#sentence > .sentence-words").isVisible(), "that run narrates itself");
  await press(page, "home");
  await page.waitForFunction(() => probe.scenarioId === "primary_backup/five-steps");
  await at(page, 12);
  assert.equal(await say(page), mine);
  await press(page, "close");
  await idle(page);
  assert.equal(await page.locator(".lesson").isVisible(), false);
  assert.ok(await page.locator("#sentence > .sentence-words").isVisible());
  calm();
  await page.close();
});

test("a challenge is reached by hand, counted at its action, and remembered @short", async () => {
  const { page, calm } = await lesson("lose-a-write");
  assert.match(await verdict(page), /^Click a message to drop it/);
  await page.evaluate(() => {
    const inFlight = () => {
      const { messages } = probe.frame;
      return Array.from({ length: messages.length / 9 }, (_, row) => [...messages.slice(9 * row, 9 * row + 9)]);
    };
    const message = (kind) => inFlight().find((row) => row[3] === kind)[0];
    probe.act({ type: "invoke", client: 0, operation: "put x 5", node: 0 });
    probe.act({ type: "deliver", message: message(200) });
    probe.act({ type: "deliver", message: message(201) });
    for (const [id] of inFlight()) probe.act({ type: "drop", message: id });
    probe.act({ type: "crash", node: 0 });
  });
  await idle(page);
  assert.doesNotMatch(await verdict(page), /^Reached/);
  await act(page, { type: "lose-disk", node: 0 });
  await page.locator(".lesson-verdict.ok").waitFor();
  const reached = await verdict(page);
  assert.equal(reached, `Reached at step ${(await state(page)).index}.`);
  await screenshot(page, "reached");
  // Going back takes nothing away.
  await seek(page, 0);
  await idle(page);
  assert.equal(await verdict(page), reached);
  await press(page, "list");
  const entry = page.locator("[data-item=lose-a-write]");
  await entry.waitFor();
  assert.match(await entry.innerText(), /done/);
  assert.match(await page.locator(".pop-course").innerText(), /1 of \d+ done/);
  calm();
  await page.close();
});

test("a rule that was switched off by hand makes a goal not count", async () => {
  const { page, calm } = await lesson("two-leaders");
  await page.evaluate(() => {
    const timer = (node) => probe.frame.nodes[node].timers.find(({ name }) => name === "election").timer;
    probe.act({ type: "rule", rule: "election-needs-majority", on: false });
    probe.act({ type: "fire", node: 1, timer: timer(1) });
  });
  await idle(page);
  const leaders = await page.evaluate(() => probe.frame.nodes.filter(({ view }) => view.shape === "double").length);
  assert.equal(leaders, 2, "two nodes lead");
  assert.doesNotMatch(await verdict(page), /^Reached/);
  calm();
  await page.close();
});

test("every challenge's stored run is shown and reaches its goal, and counts as nobody's work", async () => {
  const { page, calm } = await lesson("read-the-past");
  const ids = await listed(page, "[data-item]:has([data-kind=challenge])");
  assert.ok(ids.length >= 6, ids.join(" "));
  for (const id of ids) {
    await openFromList(page, id);
    assert.equal(await page.locator("[data-lesson=hint]").getAttribute("aria-expanded"), "false");
    await press(page, "hint");
    assert.ok((await page.locator(".lesson-hint").innerText()).length > 10);
    await press(page, "solution");
    await page.waitForFunction(() =>
      document.querySelector(".lesson-verdict")?.textContent?.startsWith("A stored run"),
    );
    await seek(page, 1e9);
    await page.locator(".lesson-verdict.ok").waitFor();
    assert.match(await verdict(page), /^A stored run is shown: it reaches the goal at step \d+\.$/, id);
  }
  await press(page, "list");
  assert.match(await page.locator(".pop-course").innerText(), /0 of \d+ done/);
  calm();
  await page.close();
});

test("every lesson is led from its first sentence to its last, and is done then", async () => {
  const { page, calm } = await lesson("copies");
  const ids = await listed(page, "[data-item]:not(:has(.course-kind))");
  assert.ok(ids.length >= 12, ids.join(" "));
  for (const id of ids) {
    await openFromList(page, id);
    const said = new Set([await say(page)]);
    while ((await page.locator("[data-lesson=next]").getAttribute("aria-disabled")) === "false") {
      const { index } = await state(page);
      await press(page, "next");
      await page.waitForFunction((before) => probe.frame.cursor.index > before, index);
      await idle(page);
      const words = await say(page);
      assert.ok(!said.has(words), `${id}: “${words}” twice`);
      said.add(words);
    }
    assert.ok(said.size >= 4, id);
  }
  await press(page, "list");
  assert.match(await page.locator(".pop-course").innerText(), new RegExp(`${ids.length} of \\d+ done`));
  calm();
  await page.close();
});

for (const colorScheme of ["light", "dark"]) {
  for (const lang of ["en", "zh"]) {
    test(`on a phone nothing overflows and nothing covers the picture, ${colorScheme}, ${lang}`, async () => {
      const { page, calm } = await lesson("election", { ...STILL, ...PHONE, colorScheme }, `&lang=${lang}`);
      for (let step = 0; step < 3; step++) await press(page, "next");
      await at(page, 14);
      await page.locator(".lesson-question").waitFor();
      const [content, window] = await page.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
      assert.ok(content <= window, `${content} px of content in ${window} px`);
      const [stage, strip] = await Promise.all(["#stage", ".lesson"].map((part) => page.locator(part).boundingBox()));
      assert.ok(strip.y + strip.height <= stage.y + 1, "the lesson stands above the picture");
      const words = await page.locator(".lesson").innerText();
      assert.equal(/[\u4e00-\u9fff]/.test(words), lang === "zh");
      assert.doesNotMatch(words, /course\.[a-z]/);
      // The way to the list, where the header has no room for it.
      await openGallery(page);
      await page.locator('[data-tile="course"]').click();
      await page.locator(".pop-course").waitFor();
      await screenshot(page, `phone-${colorScheme}-${lang}`);
      calm();
      await page.close();
    });
  }
}

test("on a low window the picture and the diagram give way to the whole question", async () => {
  const { page, calm } = await lesson("blocked", { ...STILL, viewport: { width: 1280, height: 720 } });
  for (const index of [10, 16]) {
    await press(page, "next");
    await at(page, index);
  }
  const answer = page.getByRole("button", { name: "See what happens" });
  await answer.waitFor();
  const [button, bar, stage] = await Promise.all([
    answer.boundingBox(),
    ...["#bar", "#stage"].map((part) => page.locator(part).boundingBox()),
  ]);
  assert.ok(button.y + button.height <= bar.y, "nothing lies over the question");
  assert.ok(bar.y + bar.height <= 720 && stage.height >= 240);
  calm();
  await page.close();
});

test("the other language takes the place of the sentence and the question", async () => {
  const { page, calm } = await lesson("quorums-meet");
  for (let step = 0; step < 2; step++) await press(page, "next");
  await at(page, 7);
  const english = await page.locator(".lesson").innerText();
  await page.getByRole("button", { name: "中文" }).click();
  await page.waitForFunction(() => document.querySelector("[data-lesson=next]")?.textContent === "下一页");
  const chinese = await page.locator(".lesson").innerText();
  assert.match(english, /What is B told\?/);
  assert.match(chinese, /B 会得到什么？/);
  assert.match(await page.locator(".crumb-title").innerText(), /读与写必有交集/);
  calm();
  await page.close();
});

test("a lesson that is not there says so, and so does a course that cannot be fetched", async () => {
  const { page } = await open(browser, server.address, "?lesson=nothing", STILL);
  await page.locator("#error").waitFor();
  assert.match(await page.locator("#error").innerText(), /There is no lesson “nothing”/);
  await page.close();
  const context = await browser.newContext(STILL);
  await context.route("**/course/ORDER*", (route) => route.abort());
  const other = await context.newPage();
  await other.goto(`${server.address}?lesson=copies`);
  await other.locator("#error").getByRole("heading", { name: "A download failed" }).waitFor();
  await context.close();
});

test("without storage the course works and forgets", async () => {
  const context = await browser.newContext(STILL);
  await context.addInitScript(() => {
    Object.defineProperty(globalThis, "localStorage", {
      get: () => {
        throw new Error("forbidden");
      },
    });
  });
  const page = await context.newPage();
  await page.goto(`${server.address}?lesson=two-phases`);
  await page.locator(".lesson").waitFor();
  for (const index of [3, 4, 5, 7, 9]) {
    await press(page, "next");
    await at(page, index);
  }
  await press(page, "list");
  assert.match(await page.locator(".pop-course").innerText(), /0 of \d+ done/);
  await context.close();
});

test("a challenge that is only looked at does not take the place of somebody's own work", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/figure-7", { ...STILL, clock: true });
  await act(page, { type: "crash", node: 0 });
  await keptWorks(page);
  const kept = await works(page);
  await page.getByRole("button", { name: "Course", exact: true }).click();
  await page.locator("[data-item=zombie]").click();
  await page.locator(".lesson").waitFor();
  await page.clock.runFor(1500);
  assert.deepEqual(
    (await works(page)).map(({ link }) => link),
    kept.map(({ link }) => link),
  );
  calm();
  await page.close();
});

test("the order that explains a sequentially consistent run is drawn as cells", async () => {
  const { page } = await lesson("copies");
  await seek(page, 29);
  await page.locator(".lesson-event").first().waitFor();
  assert.deepEqual(await page.locator(".lesson-event").allInnerTexts(), [
    "A writes old",
    "B reads old",
    "A writes new",
  ]);
  await page.close();
});
