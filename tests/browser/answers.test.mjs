// From a question to its answer's page, the figures that play in that page, and the endings of narrated runs.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { STILL, browser, hold, open, pressPlay, server, showPanel, stepBack, titled, useBrowser } from "./lib.mjs";

useBrowser();

const LOST = "primary_backup/lost-when-asynchronous";
const SLOW_READER = "written/cache-slow-reader";
const PAGE = "q/lost-write-on-failover.html";
const CACHE_PAGE = "q/update-or-delete-cache.html";
const EXAMPLE_CELL = "✗ Update, then delete · A slow reader";
const PHONE = { viewport: { width: 390, height: 844 } };

async function visit(path, settings) {
  const page = await browser.newPage(settings);
  const requests = [];
  page.on("request", (request) => requests.push(request.url()));
  await page.goto(server.address + path);
  return { page, requests };
}

/** Plays the last two steps of a run. */
async function playToEnd(query, settings) {
  const { page } = await open(browser, server.address, query, { ...STILL, ...settings });
  await finish(page);
  return page;
}

async function finish(page) {
  const scrubber = page.locator("#bar input[type=range]");
  await scrubber.fill(String(Number(await scrubber.getAttribute("max")) - 2));
  await pressPlay(page);
}

const position = (page) => page.locator("#bar .position").innerText();

test("a question in the gallery leads to its answer @short", async () => {
  const { page } = await visit("?gallery&lang=zh");
  await page.locator(".gallery-search").fill("主从切换 数据丢失");
  await page.keyboard.press("Enter");
  await page.waitForURL(/q\/lost-write-on-failover\.zh\.html$/);
  assert.match(await page.locator(".answer").innerText(), /^会/);
  await page.goBack();
  await page.locator(".best").waitFor();
  assert.equal(await page.locator(".gallery-search").inputValue(), "主从切换 数据丢失");
  await page.close();
});

test("the gallery lists what the benchmark reports, and names the words that it does not cover", async () => {
  const { page } = await visit("?gallery");
  const search = page.locator(".gallery-search");
  await search.fill("What does a leader buy?");
  assert.match(await page.locator(".best").getAttribute("href"), /compare\.html\?ready=consensus$/);
  await search.fill("how do I rate limit with a token bucket");
  assert.match(await page.locator(".not-covered").innerText(), /This is not covered\.[^]*“rate limit”/);
  assert.equal(await page.locator(".found").count(), 0);
  await search.fill("<img src=x onerror=zzzz>");
  assert.equal(await page.locator(".gallery img").count(), 0);
  await search.fill("Raft");
  await page.keyboard.press("Enter");
  await page.locator(".gallery-subject").getByText("Raft", { exact: true }).waitFor();
  await page.close();
});

test("the search is fetched at the first letter", async () => {
  const page = await browser.newPage(STILL);
  const fetched = [];
  page.on("request", (request) => /search\.json|\.finder\./.test(request.url()) && fetched.push(request.url()));
  await page.goto(`${server.address}?gallery`);
  await page.locator(".topics").waitFor();
  await idle(page);
  assert.deepEqual(fetched, []);
  await page.locator(".gallery input").fill("c");
  await idle(page);
  assert.equal(fetched.length, 2);
  await page.close();
});

test("without scripts the landing page says so at its top, and leads to the answers in both languages", async () => {
  for (const [name, path] of [
    ["The answers to common questions", "q/index.html"],
    ["常见问题的解答", "q/index.zh.html"],
  ]) {
    const { page } = await visit("", { ...PHONE, javaScriptEnabled: false });
    const link = page.getByRole("link", { name });
    assert.ok((await link.boundingBox()).y < 200);
    await link.click();
    await page.waitForURL(server.address + path);
    await page.close();
  }
});

test("without scripts an answer is complete, and a ✗ leads to its picture", async () => {
  const { page } = await visit("q/synchronous-or-asynchronous.html", { javaScriptEnabled: false });
  assert.ok((await page.locator("img").first().boundingBox()).height > 200);
  assert.match(await page.locator(".play").first().getAttribute("href"), /index\.html\?scenario=/);
  await page.locator("td a").first().click();
  await page.waitForURL(/figures\/.*\.svg$/);
  await page.close();
});

test("an answer that is only read fetches no WebAssembly, and its run returns to the decisive step", async () => {
  const { page, requests } = await visit(PAGE);
  await page.waitForLoadState("networkidle");
  assert.deepEqual(
    requests.filter((url) => !url.includes("/q/")),
    [],
  );
  await page.locator(".play").first().click();
  const player = page.locator("consensus-playground");
  await page.waitForFunction(() => document.querySelector("consensus-playground")?.state?.index > 0);
  await player.evaluate((element) => {
    element.seek(38);
    element.play();
  });
  await page.waitForFunction(() => document.querySelector("consensus-playground").state.index === 25);
  await page.close();
});

test("a pointer or the focus at a figure fetches its engine unseen, so that Play fetches none", async () => {
  for (const [selector, sign] of [
    ["picture", "hover"],
    [".play", "focus"],
    ["td a", "hover"],
  ]) {
    const { page, requests } = await visit(CACHE_PAGE);
    const engine = page.waitForResponse(/protocol_written\.wasm/);
    await page.locator(selector).first()[sign]();
    await engine;
    await page.locator(".ahead").waitFor({ state: "detached" });
    assert.equal(await page.locator(".live, [aria-busy]").count(), 0);
    requests.length = 0;
    await page.locator(".play").first().dispatchEvent("click");
    await page.locator(".live").waitFor();
    assert.deepEqual(
      requests.filter((url) => /_bg\.wasm|protocol_|subjects|scenarios/.test(url)),
      [],
    );
    await page.close();
  }
});

test("Play shows the progress of a slow download over the still picture", async () => {
  const { page } = await visit(PAGE);
  const session = await page.context().newCDPSession(page);
  const line = { offline: false, latency: 0, uploadThroughput: -1 };
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", { ...line, downloadThroughput: 30_000 });
  await page.locator(".play").first().click();
  await page.getByRole("progressbar", { name: "Loading" }).waitFor();
  assert.ok(await page.locator("picture").first().isVisible());
  await session.send("Network.emulateNetworkConditions", { ...line, downloadThroughput: -1 });
  await page.locator(".live").waitFor();
  await page.getByRole("progressbar").waitFor({ state: "hidden" });
  await page.close();
});

test("a live figure has its caption and its controls in the place of the still's caption", async () => {
  for (const settings of [{}, PHONE]) {
    const { page } = await visit(CACHE_PAGE, settings);
    const figure = page.locator("figure").first();
    const still = await figure.boundingBox();
    await figure.locator(".play").click();
    await figure.getByRole("button", { name: "Pause" }).click();
    assert.equal((await figure.boundingBox()).height, still.height);
    const index = () => page.locator("consensus-playground").evaluate((element) => element.state.index);
    const before = await index();
    await figure.locator(".step-forward").click();
    assert.equal(await index(), before + 1);
    await figure.locator(".step-back").click();
    assert.equal(await index(), before);
    const top = (await figure.locator(".stage").boundingBox()).y;
    for (const part of [".sentence", ".bar", ".open"]) {
      const { y, height } = await figure.locator(part).boundingBox();
      assert.ok(y + height <= top + 1, part);
    }
    assert.ok(await figure.locator("figcaption").isHidden());
    await page.close();
  }
});

test("a live figure pauses at Space, ends with its recording, and links in its page's language", async () => {
  const { page } = await visit("q/stale-reads-from-a-leader.zh.html");
  await page.locator(".play").first().click();
  const player = page.locator("consensus-playground");
  const state = () => player.evaluate((element) => element.state);
  await page.waitForFunction(() => document.querySelector("consensus-playground")?.state?.playing);
  await page.keyboard.press("Space");
  const { playing, length } = await state();
  assert.equal(playing, false);
  await player.evaluate((element, index) => element.seek(index), length);
  await player.locator('.step-forward[aria-disabled="true"]').dispatchEvent("click");
  await page.keyboard.press("ArrowRight");
  assert.equal((await state()).index, length);
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowLeft");
  assert.equal((await state()).index, length - 2);
  await page.keyboard.press("Space");
  await page.waitForFunction(() => !document.querySelector("consensus-playground").state.playing);
  assert.ok((await state()).index <= length);
  await player.evaluate((element, index) => element.seek(index), length);
  await page.keyboard.press("Space");
  assert.ok((await state()).index < 20, "Play at the end starts again");
  await player.locator(".open").hover();
  await player.locator('.open[href*="&at="][href*="&lang=zh"]').waitFor();
  await page.close();
});

test("a ✗ plays its run in the first figure, and a failed download can be tried again", async () => {
  const { page } = await visit(CACHE_PAGE);
  await page.route("**/*.txt", (route) => route.abort(), { times: 1 });
  const cell = page.locator("td a").first();
  await cell.click();
  await page.locator(".failed").waitFor();
  await cell.click();
  const figure = page.locator("figure").first();
  await figure.getByRole("button", { name: "Pause" }).waitFor();
  assert.match(await figure.locator(".cell b").innerText(), /^✗ .+ · Two writers$/);
  assert.ok((await figure.boundingBox()).y >= 0, "the figure is out of sight");
  assert.equal(await page.locator(".failed").count(), 0);
  assert.equal(await cell.getAttribute("aria-current"), "true");
  await figure.getByRole("button", { name: "Back to the example" }).click();
  assert.ok(await figure.locator("picture").isVisible());
  assert.equal(await page.locator("consensus-playground").count(), 0);
  assert.equal(await page.locator("[aria-current]").getAttribute("data-name"), EXAMPLE_CELL);
  await page.close();
});

test("the cell of the first figure's run is marked, and plays that run with its narration", async () => {
  const { page } = await visit(CACHE_PAGE);
  const marked = page.locator("[aria-current]");
  assert.equal(await marked.getAttribute("data-name"), EXAMPLE_CELL);
  assert.match(await marked.innerText(), /11\ssteps · shown above$/);
  assert.equal(await page.locator(".shown:visible").count(), 1);
  await page.locator("td a").first().click();
  await page.locator(".cell").waitFor();
  assert.match(await marked.innerText(), /10\ssteps · shown above$/);
  await page.locator("[data-example]").click();
  await page.locator('consensus-playground[scenario="written/cache-slow-reader"]').waitFor();
  assert.equal(await page.locator(".cell").count(), 0);
  assert.equal(await marked.getAttribute("data-name"), EXAMPLE_CELL);
  await page.close();
});

test("answers are accessible and fit a phone, in both themes", async () => {
  const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core"), "utf8");
  for (const [name, colorScheme] of [
    ["index", "light"],
    ["quorum-sizes", "light"],
    ["two-or-three-phases.zh", "dark"],
  ]) {
    const { page } = await visit(`q/${name}.html`, { ...PHONE, colorScheme });
    await page.evaluate(axe);
    const { violations } = await page.evaluate(() => globalThis.axe.run());
    assert.deepEqual(
      violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`),
      [],
    );
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, name);
    await page.close();
  }
});

test("every table of the answers fits a phone's screen", async () => {
  const pages = readdirSync("q").filter((name) => name.endsWith(".html"));
  const tables = pages.flatMap((name) => readFileSync(`q/${name}`, "utf8").match(/<table[^]*?<\/table>/g) ?? []);
  assert.ok(tables.length > 20);
  const { page } = await visit(CACHE_PAGE);
  await page.locator(".table").evaluate((first, all) => {
    first.outerHTML = all.map((table) => `<div class="table"><div>${table}</div></div>`).join("");
  }, tables);
  for (const width of [320, 390, 621]) {
    await page.setViewportSize({ width, height: 844 });
    const tooWide = await page
      .locator(".table > div, .table :is(th, td)")
      .evaluateAll((all) => all.filter((it) => it.scrollWidth > it.clientWidth + 1).map((it) => it.textContent));
    assert.deepEqual(tooWide, [], `${width} px`);
  }
  await page.close();
});

test("a run ends on its decisive step, and its card leads to the remedy @short", async () => {
  const page = await playToEnd(`?scenario=${LOST}`);
  const card = page.locator("#ending");
  await card.getByText("Can a failover lose a confirmed write?").waitFor();
  assert.equal(await position(page), "step 25 of 40");
  assert.match(await page.locator("#sentence").innerText(), /B reads “old”/);
  assert.ok((await card.getByRole("link").getAttribute("href")).endsWith(PAGE));
  await card.getByRole("button", { name: "Watch it with the remedy" }).click();
  await titled(page, "Synchronous: the same crash loses nothing");
  assert.ok(await card.isHidden());
  await finish(page);
  await card.getByText("This run has shown the remedy.").waitFor();
  await page.close();
});

test("a live figure plays on after a violation, up to its decisive step", async () => {
  const { page } = await visit("q/quorum-sizes.html");
  await page.locator(".play").first().click();
  await page.waitForFunction(() => document.querySelector("consensus-playground")?.state?.playing);
  const violatedAt = await page.locator("consensus-playground").evaluate((element) => {
    for (element.seek(0); element.state.violated.length === 0;) element.step(1);
    const { index } = element.state;
    element.step(-1);
    element.play();
    return index;
  });
  await page.waitForFunction((index) => document.querySelector("consensus-playground").state.index > index, violatedAt);
  await page.close();
});

test("stepping closes the card, and Replay starts again", async () => {
  const page = await playToEnd(`?scenario=${LOST}`, PHONE);
  const card = page.locator("#ending");
  const link = await card.getByRole("link").boundingBox();
  assert.ok(link.y + link.height <= (await page.locator("#bar").boundingBox()).y, "the bar covers the card");
  assert.ok(await card.getByText("The remedy: Wait for the backups").isVisible());
  assert.ok((await page.locator("#sentence").boundingBox()).y >= 0, "the caption has left the screen");
  await stepBack(page);
  await card.waitFor({ state: "hidden" });
  await page.locator("#bar .position").getByText("step 24 of 40").waitFor();
  await finish(page);
  await page.getByRole("button", { name: "Replay" }).click();
  await page
    .locator("#bar .position")
    .getByText(/^step \d of 40/)
    .waitFor();
  assert.ok(await card.isHidden());
  await page.close();
});

test("a timed run without an answer ends with its own description and free play", async () => {
  const page = await playToEnd("?scenario=gossip/epidemic&lang=zh");
  await page.locator("#ending").getByRole("button", { name: "自己动手" }).click();
  await page.waitForURL(/gossip\/play/);
  await page.close();
});

test("a run that ends in a violation shows its remedy at once, and Escape leaves no card", async () => {
  for (const settings of [{ viewport: { width: 1280, height: 720 } }, PHONE]) {
    const page = await playToEnd(`?scenario=${SLOW_READER}`, settings);
    const { y, height } = await page.getByRole("button", { name: "Watch it with the remedy" }).boundingBox();
    assert.ok(y + height <= (await page.locator("#bar").boundingBox()).y);
    assert.ok(await page.locator("#card").isHidden());
    await page.locator("#card[role=region]").waitFor({ state: "attached" });
    await page.keyboard.press("Escape");
    await idle(page);
    assert.equal(await page.locator(":is(#card, #ending):visible").count(), 0);
    await page.close();
  }
});

test("the closing card links to the question that led to its run, from an answer and from the search", async () => {
  const linked = (page) => page.locator("#ending").getByRole("link").getAttribute("href");
  for (const name of ["update-or-delete-cache", "stale-cache"]) {
    const page = await playToEnd(`?scenario=${SLOW_READER}&from=q/${name}`);
    assert.ok((await linked(page)).endsWith(`q/${name}.html`), name);
    await page.close();
  }
  const { page } = await visit("?gallery", STILL);
  await page.locator(".gallery-search").fill("Why does my cache keep an old value?");
  await page.locator(`[data-result="${SLOW_READER}"]`).dispatchEvent("click");
  await page.waitForURL(/cache-slow-reader/);
  await finish(page);
  assert.ok((await linked(page)).endsWith("q/stale-cache.html"));
  await page.close();
});

test("without an answer, a violation at the last step keeps its card, and the ending follows", async () => {
  const page = await playToEnd("?scenario=raft/two-votes-in-a-term");
  await page.locator("#card").waitFor();
  assert.ok(await page.locator("#ending").isHidden());
  await page.getByRole("button", { name: "Go on anyway" }).click();
  await page.locator("#ending").waitFor();
  await page.locator("#card").waitFor({ state: "hidden" });
  await page.close();
});

test("a link to a violation names no cause until the code that finds the rule has come", async () => {
  const page = await browser.newPage(STILL);
  const code = await hold(page, "part_more.wasm");
  await page.goto(`${server.address}?scenario=written/cache-two-writers&at=10`);
  const card = page.locator("#card");
  // Until its code has come, only a change of the run shows the card.
  await page.locator("#card[role=region]").waitFor({ state: "attached" });
  await stepBack(page);
  await page.keyboard.press("ArrowRight");
  await card.getByText("This must always hold").waitFor();
  assert.doesNotMatch(await card.innerText(), /rule was off/);
  code.release();
  await card.getByText("A write deletes the cached value").waitFor();
  await page.close();
});

test("a reader who works in a panel stays at the last step", async () => {
  const { page } = await open(browser, server.address, `?scenario=${LOST}`, STILL);
  await showPanel(page, "rules");
  await finish(page);
  await page.locator("#bar .position").getByText("step 40").waitFor();
  await page.waitForTimeout(5000);
  assert.equal(await position(page), "step 40");
  await page.close();
});
