// The page itself: what it does with bad links, panics, small screens, languages and themes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { pause, ready, seek, state } from "./internals.mjs";
import { browser, open, plays, server, showPanel, stepForward, toggleDiagram, useBrowser } from "./lib.mjs";

useBrowser();

test("a damaged link says so, shows no other scenario, and loses nothing", async () => {
  const { page, complaints } = await open(browser, server.address, "?scenario=raft/figure-8");
  await seek(page, 12);
  const mine = await state(page);
  const link = await page.evaluate(() => probe.link());
  await page.evaluate(
    (text) => {
      location.hash = text;
    },
    link.slice(0, -4),
  );
  const trouble = page.locator("#error");
  await trouble.waitFor();
  assert.match(await trouble.innerText(), /link/i);
  await page.getByRole("button", { name: /stay/i }).click();
  assert.deepEqual(await state(page), mine, "the session is as it was");
  assert.deepEqual(complaints, []);
  await page.close();
});

test("a damaged link at the start offers a way on", async () => {
  const { page } = await open(browser, server.address, "#v1.AAAA");
  const trouble = page.locator("#error");
  await trouble.waitFor();
  await trouble.getByRole("button").first().click();
  await ready(page);
  await page.close();
});

test("after a panic in the core the page says what happened and goes on where it was", async () => {
  const { page } = await open(browser, server.address, "?scenario=raft/figure-7");
  await seek(page, 9);
  const mine = await state(page);
  await page.evaluate(() => probe.panic());
  const trouble = page.locator("#error");
  await trouble.waitFor();
  assert.match(await trouble.innerText(), /The simulation had an internal error\s+This is a bug in the playground/);
  assert.match(await trouble.innerText(), /asked to panic/);
  await page.getByRole("button", { name: /go on/i }).click();
  await page.waitForFunction((index) => probe.frame.cursor.index === index, mine.index);
  assert.equal((await state(page)).fingerprint, mine.fingerprint);
  await stepForward(page);
  assert.equal((await state(page)).index, mine.index + 1);
  await page.close();
});

test("what a panic says stays English, marked as such; what the page says of it is in the page's language", async () => {
  const { page } = await open(browser, server.address, "?scenario=raft/figure-7&lang=zh");
  await page.evaluate(() => probe.panic());
  const trouble = page.locator("#error");
  await trouble.locator("pre").waitFor();
  assert.match(await trouble.innerText(), /模拟因内部错误而停止\s+这是演练场的错误，不是协议的问题。内容没有丢失/);
  assert.match(await trouble.locator('pre[lang="en"]').innerText(), /asked to panic/);
  await page.getByRole("button", { name: "从出错前继续" }).click();
  await trouble.waitFor({ state: "hidden" });
  await page.close();
});

test("a wrong scenario text keeps the text and says line and column", async () => {
  const { page, calm } = await open(browser, server.address);
  await pause(page);
  const mine = await state(page);
  await showPanel(page, "scenario");
  const editor = page.locator("[role=tabpanel]:not([hidden])").getByRole("textbox");
  await editor.fill("protocol raft\nnodes five\n");
  await page.getByRole("button", { name: /apply/i }).click();
  await page.locator("[role=tabpanel]:not([hidden])").getByText(/2\D+7/).first().waitFor();
  assert.equal((await editor.locator(".cm-line").allTextContents()).join("\n"), "protocol raft\nnodes five\n");
  assert.deepEqual(await state(page), mine);
  calm();
  await page.close();
});

test("the scenario's editor applies by Ctrl+Enter, lets Tab leave, and undo brings back a replaced draft", async () => {
  const { page, calm } = await open(browser, server.address, "", { reducedMotion: "reduce" });
  const panel = await showPanel(page, "scenario");
  const editor = panel.getByRole("textbox");
  await editor.fill("protocol raft\ntitle Typed\nnodes 3");
  await editor.press("Control+Enter");
  await page.locator(".crumb-title").getByText("Typed", { exact: true }).waitFor();
  await editor.press("Tab");
  assert.equal(await panel.locator(".reference summary:focus").count(), 1);
  await editor.fill("my draft");
  await panel.getByRole("button", { name: "Take over the present run" }).click();
  await editor.getByText("title Typed").waitFor();
  await page.keyboard.press("Control+z");
  assert.deepEqual(await editor.locator(".cm-line").allTextContents(), ["my draft"]);
  calm();
  await page.close();
});

for (const colorScheme of ["light", "dark"]) {
  for (const lang of ["en", "zh"]) {
    test(`nothing overflows at 390 px, ${colorScheme}, ${lang}`, async () => {
      const { page, calm } = await open(browser, server.address, `?lang=${lang}&scenario=raft/figure-8`, {
        viewport: { width: 390, height: 844 },
        hasTouch: true,
        isMobile: true,
        colorScheme,
      });
      assert.equal(await page.evaluate(() => document.documentElement.lang.slice(0, 2)), lang);
      const [content, window] = await page.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
      assert.ok(content <= window, `${content} px of content in ${window} px`);
      calm();
      await page.close();
    });
  }
}

for (const lang of ["en", "zh"]) {
  test(`the tabs of a panel stand in one row and are all in sight, ${lang}`, async () => {
    for (const width of [1280, 390]) {
      const { page } = await open(browser, server.address, `?lang=${lang}&scenario=raft/stale-read`, {
        viewport: { width, height: 900 },
      });
      // With a count beside the rules that are off and one beside what is violated.
      await page.evaluate(() => {
        probe.seek(1e9);
        probe.act({ type: "rule", rule: probe.frame.rules.find(({ on }) => on).id, on: false });
      });
      await showPanel(page, "rules");
      await page.locator("#tab-rules .badge").waitFor();
      const tabs = await page.locator(".tabs [role=tab]:visible").evaluateAll((all) =>
        all.map((tab) => {
          const { left, right, bottom } = tab.getBoundingClientRect();
          return { left, right, bottom: Math.round(bottom) };
        }),
      );
      assert.equal(tabs.length, 4);
      assert.equal(new Set(tabs.map(({ bottom }) => bottom)).size, 1, `rows at ${width} px`);
      const close = await page.locator(".side-head > button").boundingBox();
      assert.ok(close.x + close.width <= width);
      for (const { left, right } of tabs)
        assert.ok(left >= 0 && right <= close.x, `from ${left} to ${right} of ${close.x} px`);
      await page.close();
    }
  });
}

test("with reduced motion nothing starts by itself", async () => {
  const { page, calm } = await open(browser, server.address, "", { reducedMotion: "reduce" });
  assert.equal((await state(page)).playing, false);
  calm();
  await page.close();
});

test("rules, checks, inspector and share tell what they know, without a mouse", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/stale-read");
  await seek(page, 1e9);
  const panel = page.locator("[role=tabpanel]:not([hidden])");
  await page.locator("#rules").focus();
  await page.keyboard.press("Enter");
  const rule = page.getByRole("switch", { name: /sure that it still leads/ });
  assert.equal(await rule.getAttribute("aria-checked"), "false");
  await rule.press("Space");
  // Panels follow at the pace of the eye.
  await page.waitForFunction((element) => element.getAttribute("aria-checked") === "true", await rule.elementHandle());
  assert.match((await state(page)).last, /^rule no-stale-leader-reads on/);
  await showPanel(page, "checks");
  await panel.getByText(/answers client A from index/).waitFor();
  await page.locator('[data-endpoint="0"]').focus();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  await showPanel(page, "inspector");
  await panel
    .getByText(/survives a crash/i)
    .first()
    .waitFor();
  calm();
  await page.close();
});

test("while a run plays, what the panel puts off is shown although nothing else happens", async () => {
  const { page, calm } = await open(browser, server.address);
  await pause(page);
  await showPanel(page, "inspector");
  await page.evaluate(() => probe.playThrough([1, 12]));
  await page.waitForFunction(() =>
    [...document.querySelectorAll(".inspector tr")].some((line) => line.textContent?.startsWith("n4candidate")),
  );
  calm();
  await page.close();
});

test("what a node does is written whole at 390 px, however long it is", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=three_phase_commit/commit", {
    viewport: { width: 390, height: 844 },
  });
  // The words on the stage, as they are written there.
  const written = await page.evaluate(async () => {
    probe.pause();
    const texts = new Set();
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (text, ...places) {
      if (this.canvas.matches(".stage-canvas")) texts.add(text);
      return fillText.call(this, text, ...places);
    };
    const activities = new Set();
    for (let index = 0; index <= probe.frame.cursor.length; index++) {
      probe.seek(index);
      for (const { node, status } of probe.frame.figure.tiles)
        activities.add(status[0] || probe.frame.nodes[node].view.role);
      await pendingWork.idle();
    }
    return { texts: [...texts], activities: [...activities] };
  });
  assert.ok(
    written.activities.some((words) => words.length > 12),
    "there is a long one",
  );
  for (const words of written.activities)
    assert.ok(written.texts.includes(words), `${words}: ${written.texts.join(" | ")}`);
  calm();
  await page.close();
});

for (const lang of ["en", "zh"]) {
  test(`the diagram writes on messages what the stage has written on them, ${lang}`, async () => {
    const { page, calm } = await open(browser, server.address, `?scenario=raft/figure-8&lang=${lang}`);
    // The labels of messages in flight, at each moment up to the one that is looked at.
    const { flown, last } = await page.evaluate(() => {
      probe.pause();
      const labels = new Set();
      for (let index = 0; index <= 12; index++) {
        probe.seek(index);
        const { messages } = probe.frame;
        for (let at = 0; at < messages.length; at += 9) labels.add(probe.core.label(messages[at]).short);
      }
      globalThis.written = new Set();
      const { fillText } = CanvasRenderingContext2D.prototype;
      CanvasRenderingContext2D.prototype.fillText = function (text, ...places) {
        if (this.canvas.closest(".timeline-plot")) globalThis.written.add(text);
        return fillText.call(this, text, ...places);
      };
      return { flown: [...labels], last: probe.frame.last.text };
    });
    assert.ok(flown.length >= 3, flown.join());
    await toggleDiagram(page);
    // Those that have arrived long ago are named, too, and none by its kind.
    await page.waitForFunction((labels) => labels.filter((label) => globalThis.written.has(label)).length >= 3, flown);
    // Labels are read in time slices, the latest message last.
    await idle(page);
    const written = await page.evaluate(() => [...globalThis.written]);
    assert.deepEqual(
      written.filter((text) => /^(RequestVote|AppendEntries|AppendReply)/.test(text)),
      [],
    );
    // The line above it says the same word, and all that the message carried.
    const status = await page.locator(".timeline-status").innerText();
    assert.ok(
      flown.some((label) => status.includes(label)),
      `${status} for ${last}`,
    );
    calm();
    await page.close();
  });
}

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
for (const [size, options, share] of [
  ["1280×720", { viewport: { width: 1280, height: 720 } }, 0.68],
  ["390×844", PHONE, 0.65],
]) {
  test(`while a run plays the picture has ${share * 100} % of the page, and nothing jumps, ${size}`, async () => {
    const { page, calm } = await open(browser, server.address, "?scenario=raft/leader-crash", options);
    // Through all that is told, whatever its length.
    const seen = await page.evaluate(async () => {
      probe.setSpeed(8);
      probe.play();
      const heights = new Set();
      const told = new Set();
      while (probe.playing && told.size < 4) {
        await new Promise((resolve) => requestAnimationFrame(resolve));
        heights.add(document.querySelector("#stage").getBoundingClientRect().height);
        told.add(document.querySelector("#sentence").textContent);
      }
      return { heights: [...heights], told: told.size, page: innerHeight, all: document.documentElement.scrollHeight };
    });
    assert.ok(seen.told >= 4, `${seen.told} sentences`);
    assert.equal(seen.heights.length, 1, seen.heights.join());
    assert.ok(seen.heights[0] >= share * seen.page, `${seen.heights[0]} of ${seen.page} px`);
    assert.equal(seen.all, seen.page, "nothing lies below the fold");
    calm();
    await page.close();
  });
}

test("on a phone a finger that wipes changes nothing, and a tap opens a sheet", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft/leader-election", PHONE);
  const touch = await page.context().newCDPSession(page);
  const wipe = async (selector, dx, dy) => {
    const wiped = await page.locator(selector).first().elementHandle();
    // A finger finds what stands still.
    await wiped.waitForElementState("stable");
    const { x, y, width, height } = await wiped.boundingBox();
    const [fromX, fromY] = [x + width / 2, y + height / 2];
    await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: fromX, y: fromY }] });
    for (let part = 0.25; part <= 1; part += 0.25)
      await touch.send("Input.dispatchTouchEvent", {
        type: "touchMove",
        touchPoints: [{ x: fromX + dx * part, y: fromY + dy * part }],
      });
    await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  };
  await plays(page);
  await wipe("[data-endpoint='0']", 0, -120);
  await wipe("[data-endpoint='1']", -150, 120);
  await wipe(".scrubber", 0, -80);
  const after = await page.evaluate(() => {
    const { playing, frame, undoCount } = probe;
    return { playing, cuts: frame.cuts.flat(), undoCount };
  });
  assert.deepEqual(after, { playing: true, cuts: [], undoCount: 0 });
  await page.locator("[data-endpoint='0']").tap();
  await page.getByRole("menuitem", { name: "More" }).tap();
  await page.locator("#panel-inspector .who").waitFor();
  assert.equal(await page.evaluate(() => probe.undoCount), 0);
  const stage = await page.locator("#stage").boundingBox();
  assert.ok(stage.height > 0.4 * 844, `the picture stays in sight: ${stage.height} px`);

  // Its upper edge is tapped or dragged; the picture behind it stands still.
  const side = page.locator("#side");
  const isHigh = (wanted) =>
    page.waitForFunction(
      (high) => document.querySelector("#side").getBoundingClientRect().height > 0.85 * innerHeight === high,
      wanted,
    );
  await page.locator("#side:not(.arriving)").waitFor();
  const edge = page.getByRole("button", { name: "Full height" });
  await edge.tap();
  await isHigh(true);
  assert.equal(await edge.getAttribute("aria-pressed"), "true");
  await wipe(".side-head", 0, 200);
  await isHigh(false);
  await wipe(".side-head", 0, -200);
  await isHigh(true);
  assert.ok(Math.abs((await page.locator("#stage").boundingBox()).height - stage.height) < 0.5);
  await edge.press("Enter");
  await isHigh(false);
  await wipe(".side-head", 0, 300);
  await side.waitFor({ state: "hidden" });
  calm();
  await page.close();
});
