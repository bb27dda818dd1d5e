// Posters on the built site: the picture before the code, the takeover, the order of embeds, and shared addresses.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { act, ready } from "./internals.mjs";
import { STILL, fromNodeMenu, hold, plays, showPanel } from "./lib.mjs";
import { SITE, address, browser, line, origin, sites } from "./site-host.mjs";

const CORE = "consensus_playground_bg.wasm";
const PHONE = { viewport: { width: 390, height: 844 } };

/** Opens an address whose core does not arrive until `release` is called. */
async function waiting(path, options = {}, held = CORE) {
  const page = await browser.newPage({ ...STILL, serviceWorkers: "block", ...options });
  const { release } = await hold(page, held);
  await page.goto(new URL(path, address).href, { waitUntil: "commit" });
  await page.waitForFunction(
    () => document.readyState !== "loading" && (!window.poster || document.documentElement.dataset.theme),
  );
  return { page, release };
}

function hostPage(name, body, head = "") {
  const script = `<script type="module" src="${address}pkg/embed/auto.js"></script>`;
  sites.set(
    `/${name}/`,
    new Map([["index.html", Buffer.from(`<!doctype html><meta charset="utf-8">${head}${script}${body}`)]]),
  );
  return `${origin}/${name}/`;
}

const posterOf = (page) => page.locator(".poster-picture > svg:visible, .poster > svg");
const stepOf = (page) => page.evaluate(() => probe.frame.cursor.index);

test("the landing page's picture needs no script", async () => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(address);
  assert.match(await posterOf(page).textContent(), /n1.*n5/s);
  await page.close();
});

for (const [path, options, step, words] of [
  ["", {}, 1, /wants to lead/],
  ["?lang=zh", PHONE, 1, /想当领导者/],
  ["?scenario=written/chain-head-to-tail", { locale: "zh-CN" }, 0, /链/],
  ["s/raft/figure-8/?at=91", PHONE, 91, /a majority had/],
]) {
  test(`“${path}”: the live run takes over at the poster's step, and a click on Play is kept`, async () => {
    const { page, release } = await waiting(path, options);
    assert.match(await posterOf(page).textContent(), words);
    const caption = await page.locator(".poster-caption").innerText();
    assert.match(await page.locator("#poster [role=status]").innerText(), /^(Loading|正在加载)…$/);
    release();
    await page.locator("#poster").waitFor({ state: "detached" });
    assert.deepEqual([await stepOf(page), await page.locator("#sentence").innerText()], [step, caption]);
    await page.close();

    const again = await waiting(path.replace("91", "20"), options);
    await again.page.locator("#poster button").click();
    again.release();
    await plays(again.page);
    await again.page.close();
  });
}

test("no picture stands for another step, run or view", async () => {
  const figure8 = "?scenario=raft/figure-8";
  for (const path of [
    `${figure8}&at=20`,
    `${figure8}&view=lanes`,
    "?scenario=raft/none",
    "?lesson=election",
    "#v1.A",
  ]) {
    const { page } = await waiting(path);
    await page.waitForLoadState("domcontentloaded");
    if (path.endsWith("20")) await page.locator(".poster-title").getByText("Figure 8").waitFor();
    assert.equal(await posterOf(page).count(), 0, path);
    assert.equal(await page.locator(".poster-caption").innerText(), "", path);
    await page.close();
  }
});

test("a frame and an element show their poster under a strict policy, and play after a click on it", async () => {
  const policy = `default-src 'none'; script-src ${origin} 'wasm-unsafe-eval'; connect-src ${origin}; require-trusted-types-for 'script'`;
  const element = '<consensus-playground scenario="raft/figure-8" theme="dark"></consensus-playground>';
  const host = hostPage("strict", element, `<meta http-equiv="Content-Security-Policy" content="${policy}">`);
  for (const path of ["embed/?scenario=raft/figure-8&theme=dark", host]) {
    const { page, release } = await waiting(path);
    await page.getByText("▶ Loading…").waitFor();
    assert.equal(await posterOf(page).getAttribute("data-step"), "0");
    const paper = await page.locator(".poster").evaluate((box) => getComputedStyle(box).backgroundColor);
    assert.equal(paper, "rgb(21, 22, 26)");
    await posterOf(page).click();
    await page.getByText("It plays as soon as it is here").waitFor();
    release();
    await page.getByRole("button", { name: "Pause" }).waitFor();
    await posterOf(page).waitFor({ state: "detached" });
    await page.close();
  }
});

test("an element without a poster keeps a click on its own Play button", async () => {
  const { page, release } = await waiting(
    hostPage("plain", '<consensus-playground protocol="raft"></consensus-playground>'),
  );
  await page.locator("button.play").click();
  release();
  await page.getByRole("button", { name: "Pause" }).waitFor();
  await page.close();
});

test("the first visible element loads first, and the others show their posters meanwhile", async () => {
  const ids = ["raft/figure-8", "written/chain-head-to-tail", "gossip/hundred-nodes"];
  const elements = ids.map((id) => `<consensus-playground scenario="${id}" height="200"></consensus-playground>`);
  line.requests.length = 0;
  const { page, release } = await waiting(hostPage("three", elements.join("")), {}, "protocol_raft.wasm");
  await posterOf(page).nth(2).waitFor();
  await page.locator("consensus-playground .bar").waitFor({ state: "attached" });
  const protocols = () => line.requests.flatMap((path) => /protocol_\w+/.exec(path) ?? []);
  assert.deepEqual(protocols(), []);
  release();
  await page.waitForFunction(() => [...document.querySelectorAll("consensus-playground")].every(({ state }) => state));
  assert.deepEqual(protocols(), ["protocol_raft", "protocol_written", "protocol_gossip"]);
  await page.close();
});

test("an element that the reader has scrolled to does not wait for one that is stalled", async () => {
  const [raft, gossip] = ["raft/figure-8", "gossip/hundred-nodes"].map(
    (id) => `<consensus-playground scenario="${id}" loading="lazy"></consensus-playground>`,
  );
  const host = hostPage("far", `${raft}<p>${"<br>".repeat(200)}</p>${gossip}`);
  const page = await browser.newPage(STILL);
  // Only the scrolling may end the first element's turn.
  await page.addInitScript(() => {
    const { setTimeout } = globalThis;
    globalThis.setTimeout = (call, ms, ...rest) => (ms >= 20_000 ? 0 : setTimeout(call, ms, ...rest));
  });
  const stalled = await hold(page, "protocol_raft.wasm");
  await page.goto(host, { waitUntil: "commit" });
  await stalled.requested;
  const last = page.locator("consensus-playground").last();
  await last.scrollIntoViewIfNeeded();
  await page.waitForFunction((element) => element.state, await last.elementHandle());
  await page.close();
});

test("a run that is changed in an element says so in its title", async () => {
  const page = await browser.newPage(STILL);
  await page.goto(`${address}embed/?scenario=raft/figure-8&at=3`);
  await fromNodeMenu(page, 2, /^Crash/);
  await page.getByText("Changed: Figure 8").first().waitFor();
  await page.close();
});

test("Share gives a run's own page in the user's language, with the step; a changed run has neither page nor title", async () => {
  const page = await browser.newPage({ ...STILL, serviceWorkers: "block" });
  const shared = async () => {
    const panel = await showPanel(page, "share");
    await idle(page);
    return panel.locator("[data-key=link] input").inputValue();
  };
  for (const [query, own, title] of [
    ["lang=zh&", "zh/s/raft/figure-8/", /^图 8/],
    ["", "s/raft/figure-8/", /^Figure 8/],
  ]) {
    await page.goto(`${address}?${query}scenario=raft/figure-8&at=20`);
    await ready(page);
    const link = await shared();
    assert.equal(link, `${address}${own}?at=20`);
    assert.match(/og:title" content="(.*?)"/.exec(readFileSync(join(SITE, own, "index.html"), "utf8"))[1], title);
    await page.goto(link);
    await page.waitForFunction(() => probe.frame?.cursor.index === 20);
    assert.match(await page.title(), title);
  }
  const [english, chinese] = ["s", "zh/s"].map((folder) =>
    readFileSync(join(SITE, folder, "raft/figure-8/picture.png")),
  );
  assert.ok(!english.equals(chinese));

  await act(page, { type: "crash", node: 3 });
  const link = await shared();
  assert.ok(link.startsWith(`${address}#v1.`), link);
  assert.equal(new URL(page.url()).pathname, new URL(address).pathname);
  await page.goto("about:blank");
  await page.goto(link);
  await ready(page);
  assert.match(await page.title(), /^Changed: Figure 8/);
  await page.close();
});
