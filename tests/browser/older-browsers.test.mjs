// The pages in a Chromium from which everything is removed that one of the oldest supported browsers lacks, and in one
// that is not supported.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ELEMENT, SCENARIO, opened, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { STILL, browser, openGallery, server, showPanel } from "./lib.mjs";

const PHONE = { viewport: { width: 390, height: 844 } };
const ANSWER = "q/update-or-delete-cache.html";
const PAPER = { light: "251,250,246", dark: "21,22,26" };

useHost();

function removeNewFeatures() {
  const aria = Object.keys(Element.prototype).filter((name) => /^(aria|role$)/.test(name));
  for (const name of [...aria, "checkVisibility", "currentCSSZoom"]) delete Element.prototype[name];
  for (const name of ["popover", "showPopover", "hidePopover"]) delete HTMLElement.prototype[name];
  delete Intl.Segmenter;
}

/** A browser ignores a misspelt name as it does an unknown one. @param {import("playwright-core").Page} page */
async function makeOld(page) {
  await page.addInitScript(removeNewFeatures);
  await page.route(/\.(css|js)$/, async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace(/(light-dark|color-mix|:has)(?=\\?\()|\bpopover(?=:"manual")/g, "$&x");
    await route.fulfill({ response, body });
  });
}

async function openWith(prepare, address, options = {}) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, ...STILL, ...options });
  const errors = [];
  page.on("pageerror", (error) => errors.push(String(error)));
  await prepare(page);
  await page.goto(server.address + address);
  return { page, errors };
}

/** The position, size and colours of everything that is shown, and the pixels of each canvas. */
async function looksOf(page) {
  await idle(page);
  return page.evaluate(() =>
    [...document.querySelectorAll("body *")]
      .filter((element) => element.getClientRects().length > 0)
      .map((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        const { visibility, color } = getComputedStyle(element);
        const pixels = element.toDataURL?.().length;
        const box = [x, y, width, height].map(Math.round);
        const name = element.getAttribute("aria-label");
        // A mixed colour is only approximated.
        const ink = element.closest("[data-role=never]") ? "" : color;
        return [element.localName, element.id, element.classList, name, box, visibility, ink, pixels].join(" ");
      }),
  );
}

const more = (page) => page.locator("#header [aria-haspopup=dialog]").last().click();
const VIEWS = {
  "the ⋯ menu on a phone @short": [`?scenario=${SCENARIO}`, PHONE, more],
  "a panel, in the system's dark theme": [
    `?scenario=${SCENARIO}`,
    { colorScheme: "dark" },
    (page) => showPanel(page, "rules"),
  ],
  "the editor, in a chosen light theme": [
    "?scenario=written/cache-slow-reader&theme=light",
    { colorScheme: "dark" },
    (page) => showPanel(page, "protocol"),
  ],
  "a lesson, in a chosen dark theme": ["?lesson=election&theme=dark", PHONE],
  "a comparison": ["compare.html"],
  "the figure of consistency": ["consistency.html", { colorScheme: "dark" }],
  "the page for programs": ["programs.html"],
  "an answer": [ANSWER, { colorScheme: "dark" }],
};

for (const [name, [address, options, act]] of Object.entries(VIEWS))
  test(`an old browser shows the same as a current one: ${name}`, async () => {
    const looks = [];
    for (const prepare of [makeOld, () => {}]) {
      const { page, errors } = await openWith(prepare, address, options);
      await idle(page);
      await act?.(page);
      looks.push(await looksOf(page));
      assert.deepEqual(errors, []);
      await page.close();
    }
    assert.ok(looks[0].length > 10);
    assert.deepEqual(looks[0], looks[1]);
  });

test("an old browser searches the gallery in Chinese", async () => {
  const { page, errors } = await openWith(makeOld, `?scenario=${SCENARIO}&lang=zh`);
  await openGallery(page);
  await page.locator(".gallery input").fill("应该更新缓存还是删除缓存");
  await page.locator("a[href*='update-or-delete-cache']").first().waitFor();
  assert.deepEqual(errors, []);
});

test("in an old browser an embedded run takes its host's theme, and its menu opens beside the node", async () => {
  const run = (theme = "auto") =>
    `<div style="overflow: hidden; translate: 30px 40px"><${ELEMENT} scenario="${SCENARIO}" theme="${theme}"></${ELEMENT}></div>`;
  for (const [head, body, expected] of [
    ["", run(), "light"],
    ["", run("dark"), "dark"],
    ["<style>:root { color-scheme: light dark }</style>", run(), "dark"],
    ["<style>:root { color-scheme: dark }</style>", run("light"), "light"],
    ['<meta name="color-scheme" content="dark">', run(), "dark"],
    ["<style>body { background: #111 }</style>", run(), "dark"],
  ]) {
    const { page, calm } = await visit("old", body, { head, colorScheme: "dark", ...STILL });
    await makeOld(page);
    await page.reload();
    await opened(page);
    const node = page.locator("[data-endpoint='0']");
    await node.click();
    const paper = (part) =>
      page.locator(part).evaluate((element) => {
        element.style.color = "var(--bg)";
        return getComputedStyle(element).color.match(/\d+/g).join(",");
      });
    assert.deepEqual([await paper(".pop"), await paper(".frame")], [PAPER[expected], PAPER[expected]], head + body);
    const [menu, beside] = [await page.locator(".pop").boundingBox(), await node.boundingBox()];
    assert.ok(Math.abs(menu.y - beside.y) < 20, `${menu.y} and ${beside.y}`);
    calm();
    await page.close();
  }
});

const CAUSES = [
  [() => delete globalThis.WebAssembly, { en: /WebAssembly, which is switched off/, zh: /此浏览器已将其关闭/ }],
  [() => delete Array.prototype.toSorted, { en: /too old.*Chrome 110/, zh: /版本太旧.*Chrome 110/ }],
];

test("an unsupported browser keeps the poster and is told the cause @short", async () => {
  for (const [remove, words] of CAUSES)
    for (const language of ["en", "zh"]) {
      const { page, errors } = await openWith((one) => one.addInitScript(remove), `?lang=${language}`);
      await idle(page);
      assert.match(await page.getByRole("alert").innerText(), words[language]);
      assert.equal(await page.locator("#poster svg[role=img]:visible").count(), 1);
      assert.equal(await page.locator(".poster-bar").isVisible(), false);
      assert.deepEqual(errors, []);
      await page.close();
    }
});

test("every other page names the cause once, and an answer keeps its picture", async () => {
  for (const [remove, words] of CAUSES)
    for (const address of [
      "compare.html",
      "consistency.html",
      "programs.html",
      `embed/?scenario=${SCENARIO}`,
      ANSWER,
    ]) {
      const { page, errors } = await openWith((one) => one.addInitScript(remove), address);
      if (address === ANSWER) await page.locator(".play").first().click();
      await idle(page);
      assert.match(await page.getByRole("alert").innerText(), words.en, address);
      if (address === ANSWER) assert.ok(await page.locator("figure img").first().isVisible());
      assert.deepEqual(errors, [], address);
      await page.close();
    }
});

test("a browser that cannot parse the page's script is not told that a download failed", async () => {
  const { page } = await openWith(async (one) => {
    await one.addInitScript(CAUSES[1][0]);
    await one.route("**/main.js", (route) => route.fulfill({ contentType: "text/javascript", body: "new syntax!" }));
  }, "");
  await idle(page);
  assert.match(await page.getByRole("alert").innerText(), /too old/);
});

test("an element without constructed style sheets keeps its poster, and tells its host the cause", async () => {
  const poster = `${server.address}q/figures/written-cache-slow-reader-11.svg`;
  const { page, calm } = await visit(
    "unsupported",
    `<${ELEMENT} scenario="${SCENARIO}" poster="${poster}"></${ELEMENT}>`,
  );
  await page.addInitScript(() => {
    delete globalThis.DecompressionStream;
    delete ShadowRoot.prototype.adoptedStyleSheets;
    addEventListener("consensus-error", ({ detail }) => (globalThis.told = detail.message), true);
  });
  await page.reload();
  assert.match(await page.getByRole("alert").innerText(), /too old/);
  assert.match(await page.evaluate(() => globalThis.told), /too old/);
  assert.ok(await page.locator(".poster img").isVisible());
  calm();
});
