// The caption's elements. Its content and pace are tested in tests/wasm/caption.test.mjs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { browser, open, server, stepForward, STILL, useBrowser } from "./lib.mjs";

useBrowser();

test("a step's sentence marks its change and is logged, and the line below it opens the rule", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=two_phase_commit/play", STILL);
  await stepForward(page);
  const marked = await page.locator("#sentence mark").innerText();
  assert.ok((await page.locator("#log p").last().textContent()).includes(marked));
  await page
    .locator("#sentence")
    .getByRole("button", { name: /^Rule: .*lock/ })
    .click();
  await page.locator("#panel-rules").waitFor();
  calm();
  await page.close();
});

test("on a narrow phone, no sentence is cut or changes the caption's height", async () => {
  const viewport = { width: 320, height: 700 };
  const { page } = await open(browser, server.address, "?scenario=two_phase_commit/play", { ...STILL, viewport });
  const room = await page.locator("#sentence").boundingBox();
  for (let step = 0; step < 10; step++) {
    await stepForward(page);
    await idle(page);
    assert.deepEqual(await page.locator("#sentence").boundingBox(), room);
    assert.ok((await page.locator(".sentence-words").boundingBox()).height <= room.height + 0.5, `step ${step}`);
  }
  await page.close();
});

test("the headline keeps its place and size through a stuck run, and names no identifier", async () => {
  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 390, height: 844 },
  ]) {
    const { page } = await open(browser, server.address, "?scenario=written/pbft-log-play", { ...STILL, viewport });
    const looks = new Set();
    for (let step = 0; step < 12; step++) {
      if (step % 4 === 1) await page.locator(".play-move[aria-disabled=false]").last().click();
      else await stepForward(page);
      await idle(page);
      const { text, ...look } = await page.locator(".sentence-words").evaluate((words) => {
        const range = new Range();
        const isText = ({ data }) => data.length > 0;
        range.selectNode(document.createTreeWalker(words, NodeFilter.SHOW_TEXT, isText).nextNode());
        const [{ x, y }] = range.getClientRects();
        const isWhole = words.offsetHeight <= words.parentElement.clientHeight;
        return { text: words.innerText, x, y, size: getComputedStyle(words).fontSize, isWhole };
      });
      assert.doesNotMatch(text, /\w_\w|[Ii]nvariant/);
      assert.ok(look.isWhole, text);
      looks.add(JSON.stringify(look));
    }
    assert.equal(looks.size, 1, [...looks].join());
    await page.close();
  }
});

test("free play has at most twelve controls outside the header and the figure", async () => {
  for (const id of ["raft/play", "paxos/play", "written/kafka-play"]) {
    const { page } = await open(browser, server.address, `?scenario=${id}`, STILL);
    await page.locator(".goals-line").waitFor();
    const controls = await page.locator("#main :is(button, input, a):not(.stage-area *):visible").count();
    assert.ok(controls <= 12, `${id} has ${controls}`);
    await page.close();
  }
});
