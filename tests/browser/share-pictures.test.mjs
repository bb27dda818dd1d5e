// Pictures, slides and animations from the Share panel.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { idle, until } from "./idle.mjs";
import { state } from "./internals.mjs";
import { browser, open, server, showPanel } from "./lib.mjs";
import { SCENARIO, folder, save, share, toast, useShare } from "./share-panel.mjs";

useShare();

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
