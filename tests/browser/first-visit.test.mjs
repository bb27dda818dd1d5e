// What a first visit meets around the stage: the name and its meters, a lesson's bar, the phone's header, a shared link.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { browser, fromRunMenu, open, server, showPanel, stepForward, toggleDiagram, useBrowser } from "./lib.mjs";

useBrowser();

const LAPTOP = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };
const box = (page, selector) => page.locator(selector).first().boundingBox();

test("on a phone the gallery is in the header, a lesson's controls are one row, and toasts leave the header free", async () => {
  for (const language of ["en", "zh"]) {
    const { page } = await open(browser, server.address, `?lesson=copies&lang=${language}`, PHONE);
    await page
      .locator("#header")
      .getByRole("button", { name: /^(Gallery|总览)$/ })
      .waitFor();
    assert.ok((await box(page, ".lesson-bar")).height < 60);
    await page.evaluate(() => probe.toast("Copied."));
    assert.ok((await box(page, ".toast")).y > 50);
    await page.close();
  }
});

test("an unchanged built-in run shares its short address", async () => {
  const { page } = await open(browser, server.address, "?scenario=raft/figure-8&at=20", LAPTOP);
  await showPanel(page, "share");
  const link = await page.locator("[data-key=link] input").inputValue();
  assert.equal(link, `${server.address}?scenario=raft/figure-8&at=20`);
  await page.close();
});

test("a link without narration describes its step", async () => {
  const { page } = await open(browser, server.address, "?protocol=raft&nodes=3", {
    ...LAPTOP,
    reducedMotion: "reduce",
  });
  await showPanel(page, "share");
  await page.evaluate(() => probe.act({ type: "crash", node: 1 }));
  await page.waitForFunction((link) => location.hash === `#${link}`, await page.evaluate(() => probe.link()));
  const { page: receiver } = await open(browser, server.address, new URL(page.url()).hash, LAPTOP);
  await receiver
    .locator("#sentence")
    .getByText(/^n2 crashes/)
    .waitFor();
  await Promise.all([page.close(), receiver.close()]);
});

test("on a phone a recording's long host names keep to their lanes, and Save is in sight", async () => {
  const page = await browser.newPage(PHONE);
  await page.goto(`${server.address}programs.html`);
  const log =
    '(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\nkv-node-10 {"kv-node-10":1}\nsend\nbalancer {"kv-node-10":1,"balancer":1}\nreceive\n';
  const chosen = page.waitForEvent("filechooser");
  await page.getByRole("button", { name: "Open a file" }).first().click();
  await (await chosen).setFiles({ name: "hosts.log", mimeType: "text/plain", buffer: Buffer.from(log) });
  const name = page.locator(".timeline-names button", { hasText: "kv-node-10" });
  assert.ok(await name.evaluate((it) => it.scrollWidth <= it.clientWidth && it.scrollHeight <= it.clientHeight + 2));
  const save = await page.getByRole("button", { name: "Save the run" }).boundingBox();
  assert.ok(save.y + save.height <= PHONE.viewport.height);
  await page.close();
});

test("the gallery has a button in the header and an address, which it leaves when it closes", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&scenario=quorum/stale-read", LAPTOP);
  await page.locator("#header").getByRole("button", { name: "Gallery" }).click();
  await page.waitForURL(/gallery=1/);
  await page.reload();
  await page.locator(".gallery .tile").first().waitFor();
  await page.keyboard.press("Escape");
  await page.waitForURL((url) => !url.searchParams.has("gallery"));
  assert.match(page.url(), /scenario=quorum\/stale-read/);
  calm();
  await page.close();
});

test("on a phone the product's name is whole and on one line", async () => {
  const { page } = await open(browser, server.address, "?lang=en", PHONE);
  const name = page.locator("#header h1");
  assert.ok((await name.boundingBox()).height < 24);
  assert.ok(await name.evaluate((it) => it.scrollWidth <= it.clientWidth));
  await page.close();
});

test("toasts leave the header, the headline and the bar free, however many and long", async () => {
  const { page } = await open(browser, server.address, "?lang=en", { reducedMotion: "reduce" });
  for (const width of [390, 861, 1280, 1440]) {
    await page.setViewportSize({ width, height: 720 });
    await page.evaluate(() => [1, 2, 9].forEach((times) => probe.toast("A long sentence. ".repeat(times), "bad")));
    await idle(page);
    // On a wide screen, toasts take the place of the line below the headline.
    const parts = ["#toasts", width > 1160 ? "#sentence .sentence-words" : "#sentence", ".play"];
    const [toasts, caption, play] = await Promise.all(parts.map((it) => box(page, it)));
    assert.ok(caption.y + caption.height <= toasts.y && toasts.y + toasts.height <= play.y, `at ${width} px`);
  }
  await page.close();
});

test("the end of a run without clients asks for no request", async () => {
  const { page } = await open(browser, server.address, "?lang=en&scenario=written/late-holder&at=999", LAPTOP);
  await stepForward(page);
  await page.getByText(/^Nothing more happens by itself\. Click a node/).waitFor();
  await page.evaluate(() => probe.seek(1));
  await idle(page);
  assert.equal(await page.locator(".caption-aside").count(), 0, "the remark ends with its step");
  await page.close();
});

test("the bar says a client's request and an operator's command in words", async () => {
  for (const [scenario, words] of [
    ["quorum/stale-read&at=0", "A sends “put x old” to n1"],
    ["written/late-holder&at=0", "n2 gets the command “write”"],
    ["written/wait-until-past&at=0", "n1 gets the command “write” for n2"],
    ["written/one-liar-of-four&at=1", "n1 sends “Initial('attack')” to n2"],
    ["raft/figure-8&at=0", "’s election timer fires"],
    ["written/slow-node-objects&at=1", "n1’s ask timer fires"],
  ]) {
    const { page } = await open(browser, server.address, `?lang=en&scenario=${scenario}`, { reducedMotion: "reduce" });
    await page.mouse.move(300, 20);
    await page.locator("#bar").getByText(words).waitFor();
    await page.close();
  }
});

test("a lesson stands under its chapter, and the course reaches Raft in its second", async () => {
  const { page } = await open(browser, server.address, "?lang=en&lesson=copies", LAPTOP);
  await page.locator(".crumb-protocol", { hasText: "What is consistency?" }).waitFor();
  await page.getByRole("button", { name: "Course", exact: true }).first().click();
  assert.equal(await page.locator(".course-chapter h2").nth(1).textContent(), "Raft");
  await page.close();
});

test("the menu leads to making a task", async () => {
  const { page } = await open(browser, server.address, "?lang=en&scenario=written/chain&at=1", LAPTOP);
  await page.getByRole("button", { name: /^More/ }).click();
  await page.getByRole("menuitem", { name: "Task for students…" }).click();
  await page.getByRole("button", { name: "Make a task" }).waitFor();
  assert.match(await page.locator(".toast").innerText(), /elect the lines/);
  await page.close();
});

test("the diagram below the stage has vector clocks at its events", async () => {
  const { page } = await open(browser, server.address, "?lang=en&scenario=written/past-and-future&at=9", LAPTOP);
  await page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    window.written = new Set();
    CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
      if (this.canvas.closest(".timeline-plot")) window.written.add(text);
      fillText.call(this, text, ...place);
    };
  });
  await toggleDiagram(page);
  // No message carries this vector: n3 has it after the answer is delivered.
  await page.waitForFunction(() => window.written.has("[1, 1, 1]"));
  await page.close();
});

test("the button of the rules counts what the user switched off or an invariant needs; the panel counts all", async () => {
  const { page } = await open(browser, server.address, "?lang=en&scenario=raft/who-leads&at=1", LAPTOP);
  const button = page.locator("#rules");
  assert.equal(await button.innerText(), "Rules");
  await button.click();
  const heading = page.locator(".panel.rules .panel-heading small").first();
  assert.equal(await heading.innerText(), "1 optional rule off in this scenario");
  await page.locator('[data-key="rule-vote-once-per-term"] .switch').click();
  await button.getByText("1 off").waitFor();
  await heading.getByText(/^1 off · 1 optional rule /).waitFor();
  await page.close();
});

test("the button that has opened a panel also closes it", async () => {
  const { page } = await open(browser, server.address, "?lang=en&scenario=raft/play", LAPTOP);
  for (const id of ["rules", "share"])
    for (const state of ["visible", "hidden"]) {
      await page.locator(`#${id}`).click();
      await page.locator(`#panel-${id}`).waitFor({ state });
    }
  await page.close();
});

test("a client that has asked nothing shows only while the pointer is on the stage", async () => {
  const options = { ...LAPTOP, reducedMotion: "reduce" };
  const { page } = await open(browser, server.address, "?scenario=primary_backup/five-steps&at=32", options);
  await idle(page);
  await page.evaluate(() => {
    const pen = document.querySelector("canvas.stage-canvas").getContext("2d");
    const { fillText } = pen;
    globalThis.written = [];
    pen.fillText = (...given) => (written.push(given[0]), fillText.apply(pen, given));
  });
  const clientsAfter = async (x, y) => {
    await page.evaluate(() => (written.length = 0));
    await page.mouse.move(x, y);
    await page.waitForFunction(() => written.includes("A"));
    return page.evaluate(() => ["A", "B"].filter((name) => written.slice(written.lastIndexOf("A")).includes(name)));
  };
  assert.deepEqual(await clientsAfter(640, 230), ["A", "B"]);
  assert.deepEqual(await clientsAfter(640, 20), ["A"]);
  await page.close();
});

test("Share offers the picture as a space-time diagram", async () => {
  const { page } = await open(browser, server.address, "?lang=en&scenario=raft/who-leads&at=9", LAPTOP);
  await page.getByRole("button", { name: "Share" }).click();
  await page.locator("[data-key=fold-picture] summary").click();
  await page.locator('.preview:not([src*="candidate"])').waitFor();
  await page.getByRole("radio", { name: "Space-time diagram" }).check();
  await page.locator('.preview[src*="candidate"]').waitFor();
  await page.close();
});

test("in Chinese, the variables of a violation keep the notation of their source", async () => {
  const { page } = await open(browser, server.address, "?lang=zh&scenario=written/unclean-election&at=27", LAPTOP);
  const panel = await showPanel(page, "checks");
  assert.match(
    await panel.locator(".bad .why").first().textContent(),
    /committed 1; n3: epoch 3, role leader, log \[\]/,
  );
  await page.close();
});

test("the caption follows a client's request to its answer", async () => {
  const { page } = await open(browser, server.address, "?lang=en&protocol=quorum&nodes=12", {
    reducedMotion: "reduce",
  });
  const caption = page.locator(".sentence-words");
  await caption.getByText(/Click a node/).waitFor();
  await fromRunMenu(page, "Request…");
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await caption.getByText(/^Client A .*“put /).waitFor();
  await page.getByRole("button", { name: /^Play/ }).click();
  await caption.getByText(/^Client A receives “ok”/).waitFor();
  await page.close();
});
