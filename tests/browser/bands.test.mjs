// The figure "Strong, weak, eventual": edited by pointer, finger and keys, played, linked and embedded, and legible
// whatever the script.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ELEMENT, SCENARIO, opened, stateOf, useHost, visit } from "./host.mjs";
import { browser, open, server, titled } from "./lib.mjs";

useHost();

const FIRST = "s1.cut-n3-100-500.A-write-140.B-read-300.B-read-800.end";
const LAPTOP = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

async function figure(address = "", options = LAPTOP) {
  const shown = await open(browser, server.address, `consistency.html${address}`, options);
  await shown.page.locator(".picture, .error-card").waitFor();
  return shown;
}

const hasScript = (page, parts) => page.waitForURL(({ hash }) => hash === `#s1.${parts}.end`);
const says = (page, words) => page.locator("#headline", { hasText: words }).waitFor();
const handle = (page, which, run = "weak") =>
  page.locator(typeof which === "number" ? `[data-run=${run}] [data-handle="${which}"]` : `[data-handle=${which}]`);
const labels = (page, text) => page.locator(".picture").getByText(text, { exact: true }).count();

/** The middle of an element, and where it is after so many milliseconds of the figure and pixels down. */
async function way(page, element, ms, down = 0) {
  const [box, row] = await Promise.all([element.boundingBox(), page.locator("[data-client]").first().boundingBox()]);
  const from = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  return [from, { x: from.x + (row.width * ms) / 1000, y: from.y + down }];
}

async function drag(page, element, ms, down) {
  const [from, to] = await way(page, element, ms, down);
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 3 });
  await page.mouse.up();
}

test("the pointer moves the partition and the operations, adds and removes them, and all three runs answer", async () => {
  const { page, calm } = await figure();
  await says(page, "strong makes B wait. Weak gives stale data. So does eventual, until it converges.");
  const marks = ["waits 320 ms", "stale read", "still stale", "converged", "never converges"];
  assert.deepEqual(await Promise.all(marks.map((mark) => labels(page, mark))), [1, 2, 1, 2, 1]);
  await drag(page, handle(page, "to"), 500);
  await hasScript(page, "cut-n3-100-1000.A-write-140.B-read-300.B-read-800");
  assert.equal(await labels(page, "not converged by 1000 ms"), 2);
  await drag(page, handle(page, "from"), 600);
  await drag(page, handle(page, "partition"), -100);
  await drag(page, page.locator(".cut-off").first(), 0, -58);
  await drag(page, handle(page, 1), 100, -30);
  await hasScript(page, "cut-n1-600-900.A-write-140.A-read-400.B-read-800");
  await says(page, "this time no read is stale");
  await handle(page, 2).click();
  await page.getByRole("menuitem", { name: "Remove" }).click();
  await page.locator("[data-run=eventual] [data-client='1']").click();
  await page.getByRole("menuitem", { name: "Add a write" }).click();
  await hasScript(page, "cut-n1-600-900.A-write-140.A-read-400.B-write-500");
  const before = await page.locator("#bands").ariaSnapshot();
  assert.match(before, /n3 holds old from 0 ms, v1 from 180 ms, v2 from 520 ms/);
  await page.reload();
  await page.locator(".picture").waitFor();
  assert.equal(await page.locator("#bands").ariaSnapshot(), before);
  calm();
  await page.close();
});

test("a drag and a click follow the pointer in a scaled or zoomed host", async () => {
  for (const style of [{ transform: "scale(0.6)" }, { zoom: "0.6" }]) {
    const { page, calm } = await figure();
    await page.locator(".bands").evaluate((host, style) => void Object.assign(host.style, style), style);
    const rows = page.locator("[data-run=weak] [data-client]");
    await rows.first().click();
    await page.getByRole("menuitem", { name: "Add a write" }).click();
    const [a, b] = await Promise.all([0, 1].map((client) => rows.nth(client).boundingBox()));
    await drag(page, handle(page, 0), 500, b.y - a.y);
    await hasScript(page, "cut-n3-100-500.B-write-640.B-read-300.B-read-800.A-write-500");
    calm();
    await page.close();
  }
});

test("keys do the same, the focus is never lost, and a full script says so", async () => {
  const { page, calm } = await figure();
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await handle(page, "partition").focus();
  await press(
    "Shift+ArrowRight",
    "ArrowUp",
    "Tab",
    "ArrowLeft",
    "Tab",
    "End",
    "Tab",
    "Tab",
    "ArrowDown",
    "Tab",
    "Delete",
  );
  await hasScript(page, "cut-n2-140-1000.B-write-140.B-read-800");
  assert.match(await page.locator(":focus").getAttribute("aria-valuetext"), /^at 800 ms, read new, answered after 120/);
  await press("Enter", "Enter", "Delete", "Delete");
  await page.waitForURL(({ hash }) => hash === "#s1.B-write-140.end");
  await press("Enter");
  await hasScript(page, "cut-n3-300-700.B-write-140");
  for (let count = 0; count < 4; count++) await page.getByRole("button", { name: "Add a write" }).press("Enter");
  await page.locator(".toast", { hasText: "at most 8 operations, 4 of them writes" }).waitFor();
  await page.getByRole("button", { name: "Back to the first script" }).click();
  await page.waitForURL(({ hash }) => hash === "");
  calm();
  await page.close();
});

test("a finger drags and taps, in Chinese @short", async () => {
  const { page, calm } = await figure("?lang=zh", PHONE);
  await says(page, "强一致性让 B 等待");
  const session = await page.context().newCDPSession(page);
  const [from, to] = await way(page, handle(page, 0), 500);
  for (const [type, ...touchPoints] of [["touchStart", from], ["touchMove", to], ["touchEnd"]])
    await session.send("Input.dispatchTouchEvent", { type, touchPoints });
  await hasScript(page, "cut-n3-100-500.A-write-640.B-read-300.B-read-800");
  await handle(page, "partition").tap();
  await page.getByRole("menuitem", { name: "没有分区" }).tap();
  await says(page, "这次也没有陈旧读");
  calm();
  await page.close();
});

test("playing and scrubbing show no mark before its time", async () => {
  const { page, calm } = await figure();
  await page.getByRole("slider", { name: "Time" }).fill("450");
  await page.getByText("waits 150 ms").waitFor();
  const marks = ["stale read", "still stale", "converged", "never converges"];
  assert.deepEqual(await Promise.all(marks.map((mark) => labels(page, mark))), [2, 0, 0, 0]);
  await page.getByRole("button", { name: /^One step forward/ }).click();
  await page.locator(".position", { hasText: "500 ms" }).waitFor();
  await page.getByRole("slider", { name: "Time" }).fill("980");
  await page.getByRole("button", { name: "Play" }).click();
  await page.locator(".picture").getByText("never converges").waitFor();
  await page.getByRole("button", { name: "Play" }).waitFor();
  calm();
  await page.close();
});

test("a read's answer never stands before it, and a read that is left open is not blank", async () => {
  const script = "cut-n3-420-820.A-write-140.B-read-300.B-read-800.A-write-550.B-read-550.A-write-750";
  const { page, calm } = await figure(`#s1.${script}.end`);
  const marks = ["waits 420 ms, then gets v3", "read v3", "?"];
  assert.deepEqual(await Promise.all(marks.map((mark) => labels(page, mark))), [1, 0, 1]);
  calm();
  await page.close();
});

test("it is the first entry of its chapter, and leads to the next lesson and to each run", async () => {
  const { page, calm } = await open(browser, server.address, "", { reducedMotion: "reduce" });
  await page.getByRole("button", { name: "Course" }).click();
  const lesson = await page.locator(".course-figure + [data-item]").getAttribute("data-item");
  await page.locator(".course-figure").click();
  assert.equal(await page.getByRole("link", { name: "Course" }).getAttribute("href"), `./?lesson=${lesson}`);
  await page.getByRole("link", { name: /^gossip with anti-entropy/ }).click();
  await titled(page, "Eventual: gossip with anti-entropy");
  calm();
  await page.close();
});

test("a link that was cut off opens nothing else, and says why in the page's language", async () => {
  for (const [query, reason, choice] of [
    ["", "The link was cut off", "Open the first script"],
    ["?lang=zh", "链接被截断了", "打开最初的操作"],
  ]) {
    const { page } = await figure(`${query}#${FIRST.slice(0, -5)}`);
    await page.getByRole("alert").getByText(reason).waitFor();
    assert.equal(await page.locator(".picture").count(), 0);
    await page.getByRole("button", { name: choice }).click();
    await page.locator(".picture").waitFor();
    await page.close();
  }
});

test("the element and the frame that Share offers show the script in another site, whole, and can be edited", async () => {
  const own = await figure("#s1.cut-n1-0-400.A-write-100.end");
  await own.page.getByRole("button", { name: "Share" }).click();
  const [element, frame] = await Promise.all(
    ["as an element", "in a frame"].map((name) => own.page.getByRole("textbox", { name }).inputValue()),
  );
  await own.page.close();
  const { page, calm } = await visit("bands", element + frame, { script: "", viewport: { width: 700, height: 1600 } });
  for (const where of [page, page.frameLocator("iframe")]) {
    await says(where, "strong makes A wait");
    assert.ok(await where.locator(".frame").evaluate((frame) => frame.scrollHeight <= frame.clientHeight));
    await handle(where, "partition").click();
    await where.getByRole("menuitem", { name: "Cut off n2" }).waitFor();
    await page.keyboard.press("Escape");
    await handle(where, "partition").press("Delete");
    await says(where, "Strong answers within 120 ms");
  }
  assert.equal((await stateOf(page)).taken, true);
  await page.locator(ELEMENT).evaluate((element) => element.back());
  await says(page, "strong makes A wait");
  calm();
  await page.close();
});

test("an element with the figure follows its attributes under a strict policy, says what is wrong, and can become a run", async () => {
  const { origin } = new URL(server.address);
  const policy = `default-src 'none'; script-src ${origin} 'wasm-unsafe-eval'; connect-src ${origin}; trusted-types lit-html; require-trusted-types-for 'script'`;
  const { page, calm } = await visit(
    "bands-strict",
    `<${ELEMENT} consistency at="300ms" controls="watch"></${ELEMENT}>`,
    {
      headers: { "content-security-policy": policy },
    },
  );
  const set = (name, value) =>
    page
      .locator(ELEMENT)
      .evaluate(
        (one, [name, value]) => (value ? one.setAttribute(name, value) : one.removeAttribute(name)),
        [name, value],
      );
  await says(page, "strong makes B wait");
  assert.equal((await stateOf(page)).ms, 300);
  assert.equal(await handle(page, "partition").isVisible(), false);
  await set("lang", "zh");
  await says(page, "强一致");
  await set("lang", "en");
  await set("consistency", FIRST.slice(0, -5));
  await page.getByRole("alert").waitFor();
  assert.equal(await page.locator(".picture").isVisible(), false);
  await set("scenario", SCENARIO);
  await set("consistency", "");
  await page.locator("canvas").waitFor();
  await opened(page);
  assert.equal((await stateOf(page)).protocol, "raft");
  calm();
  await page.close();
});

/** Scripts of every size, the same at each run. */
function* scripts(count) {
  let state = 27;
  const below = (bound) => (state = (state * 48271) % 2147483647) % bound;
  yield* [FIRST, "s1.end", "s1.cut-n1-0-20.A-write-0.B-read-950.end", "s1.cut-n3-980-1000.B-write-950.end"];
  for (let made = 0; made < count; made++) {
    const from = 10 * below(60);
    const calls = Array.from({ length: 1 + below(8) }, (_, index) => {
      return `${"AB"[below(2)]}-${index < 4 && below(2) ? "write" : "read"}-${10 * below(96)}`;
    });
    yield `s1.cut-n${1 + below(3)}-${from}-${Math.min(1000, from + 20 + 10 * below(80))}.${calls.join(".")}.end`;
  }
}

/** Runs in the page: opens each script, and lists the texts that are small, clipped, or lie over another. */
async function illegible([all, least]) {
  const faults = [];
  for (const script of all) {
    location.hash = script;
    await new Promise((resolve) => addEventListener("hashchange", resolve, { once: true }));
    await new Promise((resolve) => setTimeout(() => requestAnimationFrame(resolve)));
    const parts = ".picture text, .run-name :is(h2, p, span), #invitation, #headline, #bar :is(button, .position)";
    const texts = [...document.querySelectorAll(parts)]
      .filter((element) => element.textContent && element.checkVisibility())
      .map((element) => ({ element, text: element.textContent, box: element.getBoundingClientRect() }));
    if (texts.length < 30) faults.push(`${script}: only ${texts.length} texts`);
    if (document.documentElement.scrollHeight > innerHeight) faults.push(`${script}: the page scrolls`);
    for (const [index, { element, text, box }] of texts.entries()) {
      if (parseFloat(getComputedStyle(element).fontSize) < least) faults.push(`${script}: “${text}” is small`);
      const overflows = element.matches("#headline, #invitation") && element.scrollHeight > element.clientHeight;
      if (overflows || box.left < 0 || box.right > innerWidth) faults.push(`${script}: “${text}” is clipped`);
      for (const { text: otherText, box: other } of texts.slice(0, index)) {
        const across = Math.min(box.right, other.right) - Math.max(box.left, other.left);
        const down = Math.min(box.bottom, other.bottom) - Math.max(box.top, other.top);
        if (across > 1 && down > 3) faults.push(`${script}: “${text}” lies over “${otherText}”`);
      }
    }
  }
  return faults;
}

test("no text is small, clipped or covered, whatever the script", async () => {
  for (const [options, least] of [
    [LAPTOP, 14],
    [PHONE, 12],
  ])
    for (const language of ["en", "zh"]) {
      const { page, calm } = await figure(`?lang=${language}`, options);
      assert.deepEqual(await page.evaluate(illegible, [[...scripts(12)], least]), []);
      calm();
      await page.close();
    }
});

test("axe finds nothing, light and dark", async () => {
  for (const colorScheme of ["light", "dark"]) {
    const { page } = await figure("", { ...LAPTOP, colorScheme });
    await page.evaluate(readFileSync("node_modules/axe-core/axe.min.js", "utf8"));
    const { violations } = await page.evaluate(() => globalThis.axe.run(document, { resultTypes: ["violations"] }));
    assert.deepEqual(
      violations.flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id} at ${target}`)),
      [],
    );
    await page.close();
  }
});
