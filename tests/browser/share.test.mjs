// Exports of the page: links, codes, snippets for documents, pictures, a film and data. Whatever is saved is opened
// and looked into.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { idle, until } from "./idle.mjs";
import { openScenario, openText, pause, seek, state } from "./internals.mjs";
import { browser, open, server, showPanel, unfold, useBrowser } from "./lib.mjs";

useBrowser();

let folder, host;
/** The answer of the host, which is another origin than the playground's. */
let pasted = "";
before(async () => {
  folder = await mkdtemp(join(tmpdir(), "share-"));
  host = createServer((_, response) =>
    response.writeHead(200, { "content-type": "text/html; charset=utf-8" }).end(pasted),
  );
  await new Promise((resolve) => host.listen(0, "127.0.0.1", resolve));
});
after(async () => {
  host?.close();
  if (folder) await rm(folder, { recursive: true });
});

const AXE = readFileSync("node_modules/axe-core/axe.min.js", "utf8");
const SCENARIO = "?scenario=raft/figure-8";
/** A title and a note that are an attack wherever they are taken for markup. */
const HOSTILE = "](x) </script><img src=x onerror=alert(1)> \" & ' ]]>`code` *b* _i_ &amp; [x](javascript:alert(3))";
const ATTACK = `protocol raft\nnodes 3\nclients 1\npace by-hand\ntitle ${HOSTILE}\nnote ${HOSTILE}\ncrash n2\n`;

/** A page that stands still at a moment, with the share panel open, and all that is folded in it. */
async function share(query = SCENARIO, { at = 12, text = null, ...options } = {}) {
  const context = await browser.newContext({
    viewport: { width: 1400, height: 900 },
    acceptDownloads: true,
    ...options,
  });
  await context.grantPermissions(["clipboard-read", "clipboard-write"], { origin: new URL(server.address).origin });
  const opened = await open(context, server.address, query, {});
  const { page } = opened;
  await page.evaluate(
    async ([source, index]) => {
      probe.pause();
      if (source) await probe.openText(source);
      probe.seek(index);
    },
    [text, at],
  );
  await showPanel(page, "share");
  const panel = page.locator(".panel.share");
  await unfold(panel);
  await panel.locator(".preview").waitFor();
  await idle(page);
  return { ...opened, panel, context };
}

/** Presses a button that saves a file; its name and content. */
async function save(page, button) {
  const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
  const path = join(folder, download.suggestedFilename());
  await download.saveAs(path);
  return { name: download.suggestedFilename(), path, content: await readFile(path) };
}

const clipboard = (page) => page.evaluate(() => navigator.clipboard.readText());
const toast = (page, words) => page.locator("#toasts").getByText(words).last().waitFor();
const field = (panel, name) => panel.getByRole("textbox", { name, exact: true });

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

/**
 * Draws an SVG and a PNG at one size and compares them block by block: letters fall on other parts of a pixel in
 * the two, but a word or a shape that is missing or elsewhere changes what a block looks like. And pixel by pixel,
 * for what has no letters: `far` counts those of either that the other has not even beside it.
 */
const difference = (page, svg, png) =>
  page.evaluate(
    async ([vector, pixels]) => {
      const read = async (source) => {
        const image = new Image();
        image.src = source;
        await image.decode();
        const height = (1600 * image.naturalHeight) / image.naturalWidth;
        const canvas = Object.assign(document.createElement("canvas"), { width: 1600, height });
        const context = canvas.getContext("2d");
        context.drawImage(image, 0, 0, 1600, height);
        return {
          data: context.getImageData(0, 0, 1600, height).data,
          width: image.naturalWidth,
          height: image.naturalHeight,
        };
      };
      const [one, two] = [
        await read(`data:image/svg+xml,${encodeURIComponent(vector)}`),
        await read(`data:image/png;base64,${pixels}`),
      ];
      const apart = (a, at, b, other) =>
        Math.abs(a[at] - b[other]) + Math.abs(a[at + 1] - b[other + 1]) + Math.abs(a[at + 2] - b[other + 2]);
      const near = [-1, 0, 1].flatMap((y) => [-1, 0, 1].map((x) => (y * 1600 + x) * 4));
      // More than an edge makes that falls on another quarter of a pixel.
      const FAR = 200;
      let far = 0;
      for (const [a, b] of [
        [one.data, two.data],
        [two.data, one.data],
      ]) {
        for (let at = 0; at < a.length; at += 4) {
          if (apart(a, at, b, at) > FAR && near.every((by) => !(apart(a, at, b, at + by) <= FAR))) far++;
        }
      }
      const side = 40;
      let most = 0,
        painted = 0;
      for (let top = 0; top < two.height; top += side) {
        for (let left = 0; left < 1600; left += side) {
          const sums = [0, 0, 0];
          let isPainted = false;
          for (let y = top; y < Math.min(two.height, top + side); y++) {
            for (let at = (y * 1600 + left) * 4; at < (y * 1600 + left + side) * 4; at += 4) {
              for (const channel of [0, 1, 2]) sums[channel] += one.data[at + channel] - two.data[at + channel];
              isPainted ||= Math.abs(two.data[at] - two.data[0]) > 40;
            }
          }
          most = Math.max(most, ...sums.map((sum) => Math.abs(sum) / (side * side)));
          painted += Number(isPainted);
        }
      }
      return { most, painted, far, size: [one.width, one.height, two.width, two.height] };
    },
    [svg, png],
  );

for (const [name, query, at] of [
  ["by hand", SCENARIO, 40],
  ["by time, cut apart", "?scenario=raft/partitioned-leader", 90],
  ["a hundred nodes", "?scenario=gossip/hundred-nodes", 30],
]) {
  test(`the SVG of a moment is what the canvas draws: ${name}`, async (t) => {
    const { page, panel, calm, context } = await share(query, { at });
    for (const theme of ["light", "dark"]) {
      await panel.getByRole("radio", { name: theme }).check();
      await idle(page);
      const svg = await save(page, panel.getByRole("button", { name: "Save SVG" }).last());
      await toast(page, `Saved: ${svg.name}`);
      const png = await save(page, panel.getByRole("button", { name: "Save PNG" }));
      const text = svg.content.toString();
      const found = await page.evaluate((source) => {
        const document = new DOMParser().parseFromString(source, "image/svg+xml");
        return {
          wrong: document.querySelector("parsererror")?.textContent ?? null,
          title: document.querySelector("title").textContent,
          texts: document.querySelectorAll("text").length,
          strange: document.querySelectorAll("script, image, use, a, style, foreignObject").length,
        };
      }, text);
      assert.equal(found.wrong, null);
      assert.equal(found.strange, 0);
      assert.ok(found.texts > 10 && found.title.length > 5, JSON.stringify(found));
      assert.doesNotMatch(text.replace('xmlns="http://www.w3.org/2000/svg"', ""), /https?:|NaN|undefined|var\(/);
      const { most, painted, size } = await difference(page, text, png.content.toString("base64"));
      assert.deepEqual(size, [800, size[1], 1600, 2 * size[1]]);
      assert.ok(svg.name.endsWith(`-step-${at}.svg`) && png.name.endsWith(`-step-${at}.png`), svg.name);
      assert.ok(painted > 200, `something is drawn in ${painted} blocks`);
      // Once more, without a letter.
      await page.evaluate(() => {
        const { prototype } = CanvasRenderingContext2D;
        globalThis.fillText = prototype.fillText;
        prototype.fillText = () => {};
      });
      const shapes = await save(page, panel.getByRole("button", { name: "Save PNG" }));
      await page.evaluate(() => (CanvasRenderingContext2D.prototype.fillText = globalThis.fillText));
      const { far } = await difference(page, text.replace(/<text.*?<\/text>/g, ""), shapes.content.toString("base64"));
      assert.ok(far < 20, `${theme}: ${far} pixels of lines and shapes differ`);
      t.diagnostic(`${theme}: ${far} pixels of shapes; no block differs by more than ${most.toFixed(1)} of 255`);
      assert.ok(most < 8, `${theme}: a block differs by ${most.toFixed(1)} of 255`);
    }
    calm();
    await context.close();
  });
}

test("a picture does not show the selection", async () => {
  const { page, panel, calm, context } = await share();
  const saved = async () => (await save(page, panel.getByRole("button", { name: "Save SVG" }))).content.toString();
  const before = await saved();
  await page.keyboard.press("2");
  await page.locator("#panel-inspector").waitFor();
  await showPanel(page, "share");
  assert.equal(await saved(), before);
  calm();
  await context.close();
});

test("one click saves a numbered picture for each note, and leaves the run where it was", async () => {
  const { page, panel, calm, context } = await share("?scenario=written/isolation-write-skew", { at: 3 });
  await panel.getByText("4 slides: one for each note").waitFor();
  const { path } = await save(page, panel.getByRole("button", { name: "Save slides" }));
  const unpacked = join(folder, "slides");
  execFileSync("python3", ["-m", "zipfile", "--extract", path, unpacked]);
  const names = readdirSync(unpacked).sort();
  assert.deepEqual(
    names,
    [1, 2, 3, 4].map((number) => `write-skew-two-doctors-on-call-0${number}.png`),
  );
  const pictures = names.map((name) => readFileSync(join(unpacked, name)));
  for (const png of pictures) assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [1920, 1080]);
  assert.equal(new Set(pictures.map((png) => png.toString("base64"))).size, 4);
  await page.keyboard.press("ArrowRight");
  await until(page, async () => (await state(page)).index === 4);
  calm();
  await context.close();
});

test("an animation plays in an image without scripts, and is the title's step for reduced motion", async () => {
  const text = "protocol raft\nnodes 3\npace manual\nnote Go\ntimeout n1 election\nsettle\nnote n1 leads\n";
  const { page, panel, calm, context } = await share("?protocol=raft", { text, at: 1 });
  const { path, content } = await save(page, panel.getByRole("button", { name: "Save animated SVG" }));
  calm();
  await context.close();

  const viewer = await browser.newPage({ javaScriptEnabled: false, reducedMotion: "no-preference" });
  await viewer.setContent(`<img src="data:image/svg+xml;base64,${content.toString("base64")}">`);
  // This area has neither the caption nor the progress bar.
  const clip = { x: 0, y: 0, width: 800, height: 400 };
  const seen = new Set();
  for (let tries = 0; tries < 1000 && seen.size < 4; tries++)
    seen.add((await viewer.screenshot({ clip })).toString("base64"));
  assert.equal(seen.size, 4);
  await viewer.emulateMedia({ reducedMotion: "reduce" });
  await viewer.goto(`file://${path}`);
  assert.equal(await viewer.locator(".cp-motion").isVisible(), false);
  assert.equal(await viewer.locator(".cp-still").getByText("n1 leads", { exact: true }).isVisible(), true);
  await viewer.close();
});

test("Page Down and Page Up go from note to note, also in presentation mode", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=written/isolation-write-skew&at=1");
  const press = async (key, index) => {
    await page.keyboard.press(key);
    await until(page, async () => (await state(page)).index === index);
  };
  await page.locator("#bar .scrubber").focus();
  await press("PageDown", 2);
  await page.keyboard.press("f");
  await page.locator("body.presenting").waitFor();
  await press("PageDown", 4);
  await page.locator("#sentence").getByText("Each sees the other doctor on call.").waitFor();
  await press("PageUp", 2);
  await press("PageUp", 0);
  calm();
  await page.close();
});

test("a picture can be pasted where pictures are pasted", async () => {
  const { page, panel, calm, context } = await share(SCENARIO, { at: 12 });
  await panel.getByRole("button", { name: "Copy PNG" }).click();
  await toast(page, "Copied: PNG.");
  const size = await page.evaluate(async () => {
    const [item] = await navigator.clipboard.read();
    const bitmap = await createImageBitmap(await item.getType("image/png"));
    return [bitmap.width, bitmap.height];
  });
  assert.deepEqual(size, [1600, 2 * (await panel.locator(".preview").evaluate((image) => image.naturalHeight))]);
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

test("a picture has the palette's colours for everybody, also where the person has chosen their own", async () => {
  const { page, panel, calm, context } = await share(SCENARIO, { at: 12, forcedColors: "active" });
  for (const [theme, paper] of [
    ["light", "#fbfaf6"],
    ["dark", "#15161a"],
  ]) {
    await panel.getByRole("radio", { name: theme }).check();
    const svg = (await save(page, panel.getByRole("button", { name: "Save SVG" }).last())).content.toString();
    assert.match(svg, new RegExp(`<rect x="0" y="0" width="800" height="[0-9]+" fill="${paper}"/>`));
    assert.doesNotMatch(svg, /="undefined"/);
  }
  calm();
  await context.close();
});
