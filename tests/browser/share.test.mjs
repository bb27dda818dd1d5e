// Exports of the page: links, codes, snippets for documents, a film and data. Whatever is saved is opened
// and looked into.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { after, before, test } from "node:test";
import { until } from "./idle.mjs";
import { openScenario, openText, pause, seek, state } from "./internals.mjs";
import { browser, open, server } from "./lib.mjs";
import { ATTACK, HOSTILE, SCENARIO, clipboard, field, save, share, toast, useShare } from "./share-panel.mjs";

useShare();

let host;
/** The answer of the host, which is another origin than the playground's. */
let pasted = "";
before(async () => {
  host = createServer((_, response) =>
    response.writeHead(200, { "content-type": "text/html; charset=utf-8" }).end(pasted),
  );
  await new Promise((resolve) => host.listen(0, "127.0.0.1", resolve));
});
after(async () => {
  host?.close();
});

const AXE = readFileSync("node_modules/axe-core/axe.min.js", "utf8");

test("a link says how long it is and what that means, and a keyboard copies it", async () => {
  const { page, panel, calm, context } = await share("?protocol=raft&nodes=3", { at: 0 });
  const url = await field(panel, "Link to this run").inputValue();
  await panel.getByText(`${url.length} characters · short enough for a QR code`).waitFor();
  const copy = panel.getByRole("button", { name: "Copy: Link to this run" });
  await copy.focus();
  await page.keyboard.press("Enter");
  await toast(page, "Copied: Link to this run.");
  assert.equal(await clipboard(page), url);
  // A run of many different sentences has a link that no chat passes on, and no code holds.
  const notes = Array.from(
    { length: 400 },
    (_, at) => `note ${Math.abs(Math.sin(at + 1)).toString(36)}\ncrash n1\nrestart n1\n`,
  );
  await openText(page, `protocol raft\nnodes 3\npace by-hand\n${notes.join("")}`);
  await panel.getByText(/over 4,000: most chats/).waitFor();
  await panel.getByRole("button", { name: "Show QR code" }).click();
  await panel.getByText("No QR code holds a link this long").waitFor();
  calm();
  await context.close();
});

for (const [screen, options] of Object.entries({
  "on a small screen": { viewport: { width: 1280, height: 720 } },
  "on a phone": { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
})) {
  for (const lang of ["en", "zh"]) {
    test(`the link and the embed are in sight at once, and one press copies each, ${screen}, ${lang}`, async () => {
      const context = await browser.newContext(options);
      await context.grantPermissions(["clipboard-read", "clipboard-write"], {
        origin: new URL(server.address).origin,
      });
      const { page, calm } = await open(context, server.address, `${SCENARIO}&lang=${lang}`);
      await page.locator("#share").click();
      const panel = page.locator("#panel-share");
      await panel.locator(".copy-field").first().waitFor();
      const body = await panel.boundingBox();
      for (const key of ["link", "element"]) {
        const part = panel.locator(`.copy-field[data-key=${key}]`);
        const { y, height } = await part.boundingBox();
        assert.ok(y >= body.y && y + height <= body.y + body.height, `${key}: ${y} of ${body.y} + ${body.height}`);
        // Before that the touch that opened the panel may still end.
        await page.locator("#side:not(.arriving)").waitFor();
        await part.getByRole("button").click();
        const text = await part.getByRole("textbox").inputValue();
        await until(page, async () => (await clipboard(page)).replace("\n", "") === text);
      }
      calm();
      await context.close();
    });
  }
}

test("where the clipboard is closed the text is selected instead", async () => {
  const { page, panel, context } = await share();
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error("closed"));
    document.execCommand = () => false;
  });
  await panel.getByRole("button", { name: "Copy: Markdown: link" }).click();
  await toast(page, "press Ctrl+C");
  const input = field(panel, "Markdown: link");
  assert.equal(await page.evaluate(() => document.activeElement.value), await input.inputValue());
  assert.equal(
    await page.evaluate(() => getSelection().toString().length > 0 || document.activeElement.selectionEnd > 100),
    true,
  );
  await context.close();
});

test("the QR code shows exactly the modules that were made of the link", async () => {
  const { page, panel, calm, context } = await share("?protocol=raft&nodes=3", { at: 0, colorScheme: "dark" });
  const url = await field(panel, "Link to this run").inputValue();
  const show = panel.getByRole("button", { name: "Show QR code" });
  await show.focus();
  await page.keyboard.press("Enter");
  const image = panel.getByRole("img", { name: "QR code of the link to this run" });
  await image.waitFor();
  assert.equal(await panel.getByRole("button", { name: "Hide QR code" }).getAttribute("aria-expanded"), "true");
  // tests/qr.rs has another program read these modules; here they are compared with what is seen.
  const differ = await page.evaluate(
    async ([address, source]) => {
      const { Playground } = probe;
      const modules = Playground.qrModules(address);
      const side = Math.sqrt(modules.length);
      const picture = new Image();
      picture.src = source;
      await picture.decode();
      const scale = 4,
        margin = 4,
        width = (side + 2 * margin) * scale;
      const canvas = Object.assign(document.createElement("canvas"), { width, height: width });
      const context = canvas.getContext("2d");
      context.drawImage(picture, 0, 0, width, width);
      const { data } = context.getImageData(0, 0, width, width);
      let wrong = 0;
      for (let y = -margin; y < side + margin; y++) {
        for (let x = -margin; x < side + margin; x++) {
          const isInside = x >= 0 && y >= 0 && x < side && y < side;
          const dark = isInside && modules[y * side + x] === 1;
          const at = (((y + margin) * scale + 2) * width + (x + margin) * scale + 2) * 4;
          if (data[at + 3] !== 255 || data[at] < 128 !== dark) wrong++;
        }
      }
      return { wrong, side, dark: modules.filter(Boolean).length };
    },
    [url, await image.getAttribute("src")],
  );
  assert.equal(differ.wrong, 0);
  assert.ok(differ.side >= 21 && differ.dark > differ.side, JSON.stringify(differ));
  // An unchanged run has a short name, which makes a code that phones read.
  await openScenario(page, "raft/figure-8");
  await pause(page);
  await panel.locator('.qr img[src*="scenario%3Draft%2Ffigure-8"]').waitFor();
  calm();
  await context.close();
});

test("what is pasted into documents is the run and nothing else, whatever its title says", async () => {
  const { page, panel, calm, context } = await share("?protocol=raft", { text: ATTACK, at: 1 });
  const mine = await state(page);
  const [markdown, picture, element, frame] = await Promise.all(
    [
      "Markdown: link",
      "Markdown: picture that opens the run",
      "HTML: the run itself, as an element",
      "HTML: the run itself, in a frame",
    ].map((name) => field(panel, name).inputValue()),
  );
  const link = await field(panel, "Link to this run").inputValue();
  // In Markdown, where HTML is allowed, nothing of the title is more than letters; read, it is the title again.
  const plain = /((?:[^<>[\]\\&`*_~"'|$@]|&#\d+;)*)/.source;
  const read = (text) => text.replace(/&#(\d+);/g, (_, code) => String.fromCodePoint(code));
  const [, label, target] = new RegExp(`^\\[${plain}\\]\\((\\S+)\\)$`).exec(markdown) ?? assert.fail(markdown);
  assert.deepEqual([read(label), target], [HOSTILE, link]);
  const [, described] =
    new RegExp(`^\\[!\\[${plain}\\]\\([a-z0-9-]+\\.svg\\)\\]\\(http\\S+\\)$`).exec(picture) ?? assert.fail(picture);
  assert.equal(read(described), HOSTILE);
  await panel.getByRole("button", { name: "Copy: HTML: the run itself, as an element" }).click();
  await toast(page, "Copied: HTML");
  assert.equal((await clipboard(page)).replace("\n", ""), element, "the field has it in one line");

  // On somebody else's page both show the moment that was shared.
  const reader = await context.newPage();
  const alerts = [];
  reader.on("dialog", (dialog) => (alerts.push(dialog.message()), dialog.dismiss()));
  pasted = `<!doctype html><html lang="en"><title>host</title><body>${element}${frame}</body></html>`;
  await reader.goto(`http://127.0.0.1:${host.address().port}/`);
  await reader.waitForFunction(() => document.querySelector("consensus-playground")?.state);
  const shown = await reader.evaluate(() => document.querySelector("consensus-playground").state);
  assert.deepEqual([shown.index, shown.length, shown.title], [mine.index, mine.length, HOSTILE]);
  const inner = reader.frameLocator("iframe");
  await inner.locator("consensus-playground").waitFor();
  await inner.locator(".title").getByText("onerror").waitFor();
  assert.equal(await reader.locator("iframe").getAttribute("title"), HOSTILE);
  assert.deepEqual(alerts, []);
  calm();
  await context.close();
});

test("a shipped scenario is embedded by its name, at the moment that is seen", async () => {
  const { panel, calm, context } = await share(SCENARIO, { at: 12 });
  assert.match(
    await field(panel, "HTML: the run itself, as an element").inputValue(),
    /<div><consensus-playground scenario="raft\/figure-8" at="12">/,
  );
  assert.match(
    await field(panel, "HTML: the run itself, in a frame").inputValue(),
    /embed\/\?scenario=raft\/figure-8&amp;at=12" title="Figure 8/,
  );
  calm();
  await context.close();
});

test("words of a scenario stay words in pictures, films and data", async () => {
  const { page, panel, calm, context } = await share("?protocol=raft", { text: ATTACK, at: 1 });
  const svg = (await save(page, panel.getByRole("button", { name: "Save SVG" }).last())).content.toString();
  assert.doesNotMatch(svg, /<img|<\/script/);
  const read = await page.evaluate(
    (source) => new DOMParser().parseFromString(source, "image/svg+xml").querySelector("title").textContent,
    svg,
  );
  assert.equal(read, HOSTILE);
  const film = await save(page, panel.getByRole("button", { name: "Save HTML" }));
  const viewer = await context.newPage();
  const alerts = [];
  viewer.on("dialog", (dialog) => (alerts.push(dialog.message()), dialog.dismiss()));
  await viewer.goto(`file://${film.path}`);
  assert.equal(await viewer.locator("h1").innerText(), HOSTILE);
  await viewer.waitForFunction(() => document.querySelector("svg").childElementCount > 10);
  assert.equal(await viewer.locator("img").count(), 0);
  assert.deepEqual(alerts, []);
  calm();
  await context.close();
});

test("a replay is one file that plays from disk, and every moment of it is a moment of the run", async () => {
  const { page, panel, calm, context } = await share(SCENARIO, { at: 12 });
  const { length } = await state(page);
  const film = await save(page, panel.getByRole("button", { name: "Save HTML" }));
  await toast(page, `Saved: ${film.name}`);
  assert.deepEqual((await state(page)).index, 12, "the run stands where it stood");
  assert.ok(film.content.length < 700_000, `${film.content.length} bytes`);

  const viewer = await context.newPage();
  // Only the test moves the clock: a film also has pauses, and a late look would fall into one.
  await viewer.clock.install({ time: 0 });
  await viewer.clock.pauseAt(60_000);
  const complaints = [],
    fetched = [];
  viewer.on("console", (message) => complaints.push(message.text()));
  viewer.on("pageerror", (error) => complaints.push(String(error)));
  viewer.on("request", (request) => fetched.push(request.url()));
  await viewer.goto(`file://${film.path}`);
  const where = viewer.locator("#where");
  const picture = () => viewer.locator("svg").innerHTML();
  // It plays by itself, smoothly: pictures follow each other within one action.
  for (let ms = 0; ms < 20_000 && !/step 2 of/.test(await where.textContent()); ms += 100)
    await viewer.clock.runFor(100);
  assert.match(await where.textContent(), /step 2 of/);
  const pictures = new Set();
  for (let round = 0; round < 12; round++) {
    pictures.add(await picture());
    await viewer.clock.runFor(60);
  }
  assert.ok(pictures.size >= 4, `${pictures.size} different pictures in 0.7 s`);
  await viewer.keyboard.press("Space");
  await viewer.getByRole("button", { name: "Play" }).waitFor();
  const still = await picture();
  await viewer.clock.runFor(200);
  assert.equal(await picture(), still, "paused, it stands still");
  // The keyboard goes to the ends and by single actions; the slider says where.
  await viewer.keyboard.press("End");
  assert.match(await where.innerText(), new RegExp(`step ${length} of ${length}`));
  await viewer.keyboard.press("ArrowLeft");
  assert.match(await where.innerText(), new RegExp(`step ${length - 1} of ${length}`));
  await viewer.keyboard.press("Home");
  assert.match(await where.innerText(), /step 0 of/);
  const slider = viewer.getByRole("slider", { name: "Step of the run" });
  assert.equal(await slider.getAttribute("max"), String(length));
  await slider.fill("40");
  assert.match(await slider.getAttribute("aria-valuetext"), /^step 40 of/);
  const told = await viewer.getByRole("img").getAttribute("aria-label");
  assert.equal(told, "The cluster. n5’s “append 2: x=3” to n2 is dropped.");
  const texts = await viewer.locator("svg text").allTextContents();
  for (const name of ["n1", "n2", "n3", "n4", "n5"]) assert.ok(texts.includes(name), name);
  await slider.fill("0");
  const note = await page.evaluate(() => (probe.seek(0), probe.frame.note.en));
  assert.equal(await viewer.locator("#words").innerText(), note);
  assert.deepEqual(
    fetched.filter((url) => !url.startsWith("file:") && !url.startsWith("data:")),
    [],
  );
  assert.deepEqual(complaints, []);
  // The link in it leads to the same run.
  assert.match(await viewer.getByRole("link").getAttribute("href"), /#v1\./);
  calm();
  await context.close();
});

test("a replay follows the reader's theme, and whoever asks for less movement is asked first", async () => {
  const { page, panel, context } = await share(SCENARIO, { at: 3 });
  const film = await save(page, panel.getByRole("button", { name: "Save HTML" }));
  const grounds = [];
  for (const colorScheme of ["light", "dark"]) {
    const viewer = await browser.newPage({
      colorScheme,
      reducedMotion: "reduce",
      viewport: { width: 390, height: 844 },
    });
    await viewer.clock.install();
    await viewer.goto(`file://${film.path}`);
    grounds.push(await viewer.evaluate(() => getComputedStyle(document.body).backgroundColor));
    await viewer.clock.runFor(400);
    assert.match(await viewer.locator("#where").innerText(), /step 0 of/, "it stands still");
    await viewer.getByRole("button", { name: "One step on" }).click();
    assert.match(await viewer.locator("#where").innerText(), /step 1 of/);
    assert.equal(await viewer.evaluate(() => document.documentElement.scrollWidth), 390);
    await viewer.evaluate(AXE);
    const found = await viewer.evaluate(async () => (await globalThis.axe.run()).violations.map(({ id }) => id));
    assert.deepEqual(found, [], colorScheme);
    await viewer.setViewportSize({ width: 1280, height: 600 });
    const caption = await viewer.locator("#words").boundingBox();
    assert.ok(caption.y + caption.height <= 600, "the caption is seen without scrolling");
    await viewer.close();
  }
  assert.notEqual(grounds[0], grounds[1]);
  await context.close();
});

test("a long run's replay holds what lies around the moment, and says so", async () => {
  const { page, panel, context } = await share("?scenario=raft/partitioned-leader", { at: 470 });
  await panel.getByText("Actions 71 to 471 of 471").waitFor();
  const film = await save(page, panel.getByRole("button", { name: "Save HTML" }));
  await toast(page, "It holds steps 71 to 471 of 471.");
  const viewer = await context.newPage();
  await viewer.goto(`file://${film.path}`);
  await viewer.getByText("steps 71 to 471 of 471").waitFor();
  assert.match(await viewer.locator("#where").innerText(), /step 7\d of 471/);
  assert.ok(film.content.length < 3_500_000);
  await context.close();
});

test("JSON has all that happened, and its text makes the same run again", async () => {
  const { page, panel, calm, context } = await share("?scenario=raft/partitioned-leader", { at: 200 });
  const mine = await state(page);
  const file = await save(page, panel.getByRole("button", { name: "Save .json" }));
  const run = JSON.parse(file.content.toString());
  assert.deepEqual([run.format, run.version, run.protocol], ["consensus-playground/run", 1, "raft"]);
  assert.deepEqual([run.moment.index, run.moment.fingerprint], [mine.index, mine.fingerprint]);
  assert.equal(run.actions.length, mine.length);
  assert.deepEqual(
    run.actions.map(({ index }) => index),
    Array.from({ length: mine.length }, (_, at) => at + 1),
  );
  const deliver = run.actions.find(({ action }) => action === "deliver");
  assert.ok(deliver.text.startsWith(`deliver ${deliver.from}->${deliver.to} ${deliver.kind}`), deliver.text);
  assert.ok(run.actions.every(({ action, ms }) => typeof action === "string" && ms >= 0));
  assert.ok(run.operations.some(({ client, text }) => client === "A" && text === "put x old"));
  await panel.getByRole("button", { name: "Copy JSON" }).click();
  await toast(page, "Copied: JSON.");
  assert.deepEqual(JSON.parse(await clipboard(page)), run);
  for (const open of ["openText", "openLink"]) {
    await page.evaluate(([way, text]) => probe[way](text), [open, open === "openText" ? run.scenario : `#${run.link}`]);
    await seek(page, mine.index);
    assert.equal((await state(page)).fingerprint, mine.fingerprint, open);
  }
  calm();
  await context.close();
});

test("on a phone, in Chinese, by finger: nothing is cut off and all is said", async () => {
  const { page, panel, calm, context } = await share(`${SCENARIO}&lang=zh`, {
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
    colorScheme: "dark",
  });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  for (const button of await panel.getByRole("button").all()) {
    const box = await button.boundingBox();
    assert.ok(
      box.height >= 44 && box.x >= 0 && box.x + box.width <= 390,
      `${await button.innerText()} ${JSON.stringify(box)}`,
    );
  }
  await panel.getByRole("button", { name: "保存 SVG" }).last().scrollIntoViewIfNeeded();
  const svg = await save(page, panel.getByRole("button", { name: "保存 SVG" }).last());
  assert.match(svg.content.toString(), /lang="zh-Hans"/);
  await toast(page, `已保存：${svg.name}`);
  assert.match(await panel.locator(".preview").getAttribute("alt"), /第 12 步/);
  calm();
  await context.close();
});
