// The built site: its pages, its service worker, and updates.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { idle, until } from "./idle.mjs";
import { comparisonReady, ready } from "./internals.mjs";
import { STILL, showPanel } from "./lib.mjs";
import { SITE, address, browser, line, origin, present, sites } from "./site-host.mjs";

test("a scenario's page and a lesson's has its title and leads to it; a frame works; all below any folder", async () => {
  const context = await browser.newContext(STILL);
  const page = await context.newPage();
  const missing = [];
  page.on("response", (response) => response.status() >= 400 && missing.push(response.url()));
  // One of the few runs that have a poster in the tests' site.
  const run = "raft/figure-8";
  const list = JSON.parse(present.get(`${versionOf(present)}/pkg/scenarios.json`));
  for (const { id } of list) assert.ok(existsSync(join(SITE, "s", id, "index.html")), id);
  const first = readFileSync(join(SITE, "s", list[0].id, "index.html"), "utf8");
  assert.match(first, /<meta name="description" content="[^"]{20,}">/);
  // As the test step has them drawn (xtask/src/dist.rs).
  for (const id of ["raft/figure-8", "gossip/hundred-nodes"]) {
    const png = readFileSync(join(SITE, "s", id, "picture.png"));
    assert.deepEqual([png.toString("latin1", 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)], ["PNG", 1200, 630]);
    assert.ok(png.length > 20_000, `${id}: something is drawn`);
    const image = /og:image" content="([^"]+)"/.exec(readFileSync(join(SITE, "s", id, "index.html"), "utf8"))[1];
    assert.equal(image, `https://playground.example/s/${id}/picture.png`);
  }
  for (const lesson of ["election", "two-leaders"]) {
    const html = readFileSync(join(SITE, "l", lesson, "index.html"), "utf8");
    assert.match(html, /<title>[^<·]+ · Raft · Consensus Playground<\/title>/);
    assert.match(html, /<meta name="description" content="[^"]{20,}">/);
    assert.ok(html.includes(`canonical" href="https://playground.example/l/${lesson}/"`));
    assert.ok(html.includes(`og:image" content="https://playground.example/l/${lesson}/picture.png"`));
    assert.ok(readFileSync(join(SITE, "l", lesson, "picture.png")).length > 20_000, `${lesson}: something is drawn`);
  }
  const chapters = present
    .get(`${versionOf(present)}/pkg/course/ORDER`)
    .toString()
    .split("\n")
    .filter(Boolean);
  for (const chapter of chapters) {
    const text = present.get(`${versionOf(present)}/pkg/course/${chapter}.txt`).toString();
    for (const [, id] of text.matchAll(/^(?:lesson|challenge) (\S+)$/gm))
      assert.ok(existsSync(join(SITE, "l", id, "index.html")), id);
  }
  await page.goto(`${address}l/election/`);
  await page.locator(".lesson").waitFor();
  assert.equal(new URL(page.url()).search, "?lesson=election");
  assert.equal(await page.evaluate(() => probe.scenarioId), "raft/leader-election");
  await page.goto(`${address}s/${run}/`);
  await ready(page);
  assert.equal(await page.evaluate(() => probe.scenarioId), run);
  assert.equal(new URL(page.url()).search, `?scenario=${run}`);
  await page.goto(`${address}embed/?scenario=${run}`);
  await page.waitForFunction(() => document.querySelector("consensus-playground")?.state);
  const open = await page.locator("consensus-playground a").getAttribute("href");
  assert.equal(open, `${address}?scenario=${run}&from=embed`);
  await page.locator("consensus-playground").evaluate((element) => element.setAttribute("speed", "fast"));
  assert.equal(await page.locator("a.manual").getAttribute("href"), `${address}manual/embedding.html`);
  assert.deepEqual(missing, []);
  await context.close();
});

test("an answer has a preview and a place in the sitemap, and plays below any folder", async () => {
  const name = "q/lost-write-on-failover.zh";
  assert.ok(readFileSync(join(SITE, `${name}.png`)).length > 20_000, "something is drawn");
  assert.ok(readFileSync(join(SITE, "sitemap.xml"), "utf8").includes(`<loc>https://playground.example/${name}.html<`));
  const context = await browser.newContext(STILL);
  const page = await context.newPage();
  await page.goto(`${address}${name}.html`);
  const image = await page.locator('[property="og:image"]').getAttribute("content");
  assert.equal(image, `https://playground.example/${name}.png`);
  await page.locator(".play").first().click();
  await page.waitForFunction(() => document.querySelector("consensus-playground")?.state?.length === 40);
  await context.close();
});

test("each address in the sitemap, and in the heads of its pages, names a file of the site", () => {
  const HOME = "https://playground.example/";
  const read = (url) => {
    assert.ok(url.startsWith(HOME), url);
    const content = present.get(url.slice(HOME.length).replace(/(^|\/)$/, "$1index.html"));
    assert.ok(content, `${url} names no file`);
    return content;
  };
  const all = (text, pattern) => [...String(text).matchAll(pattern)].map(([, found]) => found);
  const listed = all(present.get("sitemap.xml"), /<loc>(.*?)<\/loc>/g);
  assert.ok(listed.includes(HOME));
  for (const url of listed) {
    const [head] = String(read(url)).split("</head>");
    assert.equal(all(head, /og:title" content="(.+?)"/g).length, 1, url);
    all(head, /(?:href|content)="(https:.*?)"/g).forEach(read);
    // The pages in the top folder have both languages at one address.
    const languages = url.slice(HOME.length).includes("/") ? ["en", "zh-Hans"] : [];
    assert.deepEqual(all(head, /hreflang="(.*?)"/g), languages, url);
  }
  assert.match(String(read(HOME)), /og:image" content="https:/);
});

const versionOf = (site) => [...site.keys()].find((path) => path.startsWith("version-")).split("/")[0];

/** This site as another version. */
function another(site, name) {
  const [old, version] = [versionOf(site), `version-${name.repeat(16)}`];
  const isRoot = (path) => !path.startsWith("version-") && /\.(js|html|txt)$/.test(path);
  return new Map(
    [...site].map(([path, content]) => [
      path.replace(old, version),
      isRoot(path) ? Buffer.from(content.toString().replaceAll(old, version)) : content,
    ]),
  );
}

/** Waits until a page runs, and says which versions its files are of. */
async function running(page) {
  await ready(page);
  return page.evaluate(() => [
    ...new Set(
      [
        ...document.querySelectorAll("script[src], link[href*='version-']"),
        ...performance.getEntriesByType("resource"),
      ].flatMap((part) => /version-\w+/.exec(part.src ?? part.href ?? part.name)?.[0] ?? []),
    ),
  ]);
}

/**
 * A new worker takes over when the former one stops. If a request restarts the former one just then, Chromium stops
 * it after 30 idle seconds, but not while a debugger is attached, as in a test. This function stops it instead.
 */
async function stopLingeringWorker(page) {
  const lingers = async () => {
    const { waiting } = await navigator.serviceWorker.ready;
    if (!waiting) return false;
    await new Promise((resolve) => {
      waiting.addEventListener("statechange", resolve);
      setTimeout(resolve, 5000);
    });
    return waiting.state === "installed";
  };
  if (!(await page.evaluate(lingers).catch(() => false))) return;
  const session = await page.context().newCDPSession(page);
  const scriptURL = await page.evaluate(() => navigator.serviceWorker.controller.scriptURL);
  const active = new Promise((resolve) =>
    session.on("ServiceWorker.workerVersionUpdated", ({ versions }) => {
      const version = versions.find((it) => it.scriptURL === scriptURL && it.status === "activated");
      if (version) resolve(version);
    }),
  );
  await session.send("ServiceWorker.enable");
  // If the new worker were stopped too, other open pages would bypass it.
  await session.send("ServiceWorker.stopWorker", { versionId: (await active).versionId });
  await session.detach();
}

/** Waits until a version's worker serves, and has kept the files that the page has used. */
async function kept(page, version) {
  const isKept = async (name) => {
    const { active, installing, waiting } = await navigator.serviceWorker.ready;
    const isCached = (await caches.keys()).some((each) => each.endsWith(name));
    if (!isCached || active.state !== "activated" || installing || waiting) return false;
    const used = performance.getEntriesByType("resource").map((entry) => entry.name.split("?")[0]);
    const own = used.filter((url) => url.includes(name) && !url.includes("/posters/"));
    return (
      own.some((url) => url.endsWith("_bg.wasm")) &&
      (await Promise.all(own.map((url) => caches.match(url)))).every(Boolean)
    );
  };
  await until(page, async () => {
    await stopLingeringWorker(page);
    // An outdated page reloads itself.
    return page.evaluate(isKept, version).catch(() => false);
  });
}

async function whileOffline(work) {
  line.isOff = true;
  try {
    await work();
  } finally {
    line.isOff = false;
  }
}

test("a first visit fetches and keeps only what it uses, and so does the next version", async () => {
  const context = await browser.newContext(STILL);
  const page = await context.newPage();
  sites.set("/used/", present);
  line.requests.length = 0;
  const modules = () => [...new Set(line.requests.flatMap((path) => /protocol_\w+/.exec(path) ?? []))].toSorted();
  await page.goto(`${origin}/used/`);
  await kept(page, versionOf(present));
  assert.deepEqual(modules(), ["protocol_raft"]);
  assert.ok(line.requests.length < 60, line.requests.join(" "));
  await page.goto(`${origin}/used/s/abd/hasty-answer/`);
  await running(page);
  await idle(page);
  await kept(page, versionOf(present));

  const next = another(present, "f");
  sites.set("/used/", next);
  await page.goto(`${origin}/used/`);
  await kept(page, versionOf(next));
  assert.deepEqual(modules(), ["protocol_abd", "protocol_raft"]);
  await whileOffline(async () => {
    await page.goto(`${origin}/used/zh/s/abd/hasty-answer/?at=2`);
    assert.deepEqual(await running(page), [versionOf(next)]);
    await page.waitForFunction(() => probe.frame.cursor.index === 2 && document.documentElement.lang === "zh-Hans");
    await page.goto(`${origin}/used/?scenario=gossip/hundred-nodes`);
    await page.locator("#error").waitFor();
  });
  await context.close();
});

test("an answer that was opened works offline, also as the first page of a visit and after an update", async () => {
  const context = await browser.newContext(STILL);
  const page = await context.newPage();
  const [first, second] = ["lost-write-on-failover", "stale-cache.zh"].map((name) => `${origin}/read/q/${name}.html`);
  const pictures = () => page.locator("img").evaluateAll((images) => images.map(({ src }) => src));
  const areKept = (addresses) =>
    page.evaluate(async (all) => (await Promise.all(all.map((url) => caches.match(url)))).every(Boolean), addresses);
  const play = async () => {
    await page.locator(".play").first().click();
    await page.locator("figure.live").getByRole("button", { name: "Pause" }).waitFor();
  };
  sites.set("/read/", present);
  await page.goto(first);
  await play();
  await idle(page);
  await kept(page, versionOf(present));
  await until(page, async () => areKept([first, `${origin}/read/q/page.js`, ...(await pictures())]));
  await page.goto(`${second}?theme=dark`);
  await until(page, async () => areKept([second, ...(await pictures())]));

  const next = another(present, "f");
  const changed = String(present.get("q/stale-cache.zh.html")).replace("<h1>", "<h1>Changed: ");
  sites.set("/read/", next.set("q/stale-cache.zh.html", Buffer.from(changed)));
  await page.goto(`${origin}/read/`);
  await kept(page, versionOf(next));
  await page.goto(second);
  await page.getByText("Changed: ").waitFor();
  // Otherwise the browser's own cache would answer.
  await (await context.newCDPSession(page)).send("Network.clearBrowserCache");
  await whileOffline(async () => {
    await page.reload();
    await page.getByText("Changed: ").waitFor();
    await page.goto(first);
    await page.locator("img").last().scrollIntoViewIfNeeded();
    await page.locator("img").evaluateAll((images) => Promise.all([images[0].decode(), images.at(-1).decode()]));
    await play();
  });
  await context.close();
});

test("on request all is kept: the pages, those of scenarios and lessons, and the frame", async () => {
  const context = await browser.newContext(STILL);
  const page = await context.newPage();
  await page.goto(address);
  await kept(page, versionOf(present));
  const more = page.locator("#header [aria-haspopup=dialog]").last();
  const ask = async () => {
    await more.click();
    await page.getByRole("menuitem", { name: "Keep all runs for offline use" }).click();
  };
  await more.hover();
  await idle(page);
  await whileOffline(() => ask().then(() => page.getByText("The download was interrupted").waitFor()));
  await ask();
  await page.getByText("now works offline").waitFor();
  // Nobody answers any more.
  line.isOff = true;
  try {
    for (const [query, protocol] of [
      ["", null],
      ["?scenario=two_phase_commit/commit", "two_phase_commit"],
      ["?protocol=gossip&lang=zh", "gossip"],
      ["s/abd/hasty-answer/", "abd"],
    ]) {
      await page.goto(address + query);
      await running(page);
      if (protocol) assert.equal(await page.evaluate(() => probe.about.protocol), protocol);
    }
    await page.goto(`${address}l/election/`);
    await page.locator(".lesson").waitFor();
    await page.goto(`${address}compare.html`);
    await comparisonReady(page);
    await page.goto(`${address}consistency.html`);
    await page.locator(".picture").getByText("never converges").waitFor();
    await page.goto(`${address}embed/?scenario=raft/figure-8`);
    await page.waitForFunction(() => document.querySelector("consensus-playground")?.state);
  } finally {
    line.isOff = false;
  }
  await context.close();
});

/** The server's files while a version replaces another, in the orders in which people copy files. */
const UPLOADS = {
  "pages come before their parts": (old, next) => [
    ...old,
    ...[...next].filter(([path]) => !path.startsWith("version-")),
  ],
  "the page's script is not there yet": (old, next) => [
    ...old,
    ...[...next].filter(([path]) => !path.endsWith("page/main.js")),
  ],
  "the core is not there yet": (old, next) => [...old, ...[...next].filter(([path]) => !path.endsWith(".wasm"))],
  "a part is cut off": (old, next) =>
    [...next].map(([path, content]) => [
      path,
      path.endsWith("page/main.js") ? content.subarray(0, content.length / 2) : content,
    ]),
  "the former parts go first": (old) => [...old].filter(([path]) => !path.startsWith("version-")),
  "the list of files comes first": (old, next) => [...old, ["sw.js", next.get("sw.js")]],
};

for (const [name, mix] of Object.entries(UPLOADS)) {
  test(`a visit during an upload sees one version, and ends with the new one: ${name}`, async () => {
    const next = another(present, "b");
    const folder = `/${name.replaceAll(" ", "-")}/`;
    sites.set(folder, new Map(mix(present, next)));
    const context = await browser.newContext({ ...STILL, locale: "zh-CN" });
    const page = await context.newPage();
    await page.goto(origin + folder);
    const isWhole = name.startsWith("the list");
    if (isWhole) assert.deepEqual(await running(page), [versionOf(present)]);
    else await page.getByText(/演练场会自动打开|正在更新版本/).waitFor();
    // The attempt to cache it is given up. The page may reload itself meanwhile.
    const isGivenUp = async () =>
      !(await navigator.serviceWorker.getRegistration())?.installing && (await caches.keys()).length === 0;
    await until(page, () =>
      idle(page)
        .then(() => page.evaluate(isGivenUp))
        .catch(() => false),
    );
    sites.set(folder, next);
    // It comes by itself, or with the next visit where one could work meanwhile.
    const again = page.getByRole("button", { name: "重试" });
    if (isWhole) await page.reload();
    else if (await again.isVisible()) await again.click();
    assert.deepEqual(await running(page), [versionOf(next)]);
    await kept(page, versionOf(next));
    line.isOff = true;
    try {
      await page.reload();
      assert.deepEqual(await running(page), [versionOf(next)]);
    } finally {
      line.isOff = false;
    }
    await context.close();
  });
}

test("two sites of one origin keep their own, whatever the other does; an open page keeps its version", async () => {
  const [one, two] = ["/", "/below/"].map((folder) => `/two${folder}`);
  for (const folder of [two, one]) sites.set(folder, present);
  const context = await browser.newContext(STILL);
  const [first, second] = [await context.newPage(), await context.newPage()];
  // The caches of version 0.1.0, of both.
  sites.set("/empty/", new Map([["index.html", Buffer.from("<!doctype html><title>empty</title>")]]));
  await first.goto(`${origin}/empty/`);
  await first.evaluate(
    async (folders) => {
      for (const [at, folder] of folders.entries())
        await (await caches.open(`consensus-playground-${String(at).repeat(16)}`)).put(folder, new Response("former"));
    },
    [one, two],
  );
  for (const [page, folder] of [
    [first, one],
    [second, two],
  ]) {
    await page.goto(origin + folder);
    await kept(page, versionOf(present));
    await page.reload();
    await running(page);
  }
  sites.set(one, another(present, "c"));
  const visitor = await context.newPage();
  await visitor.goto(origin + one);
  await kept(visitor, versionOf(sites.get(one)));
  // A page of the version before may still be open; older ones hardly.
  const names = await first.evaluate(() => caches.keys());
  assert.deepEqual(
    names.sort(),
    [
      `consensus-playground ${one} ${versionOf(present)}`,
      `consensus-playground ${one} ${versionOf(sites.get(one))}`,
      `consensus-playground ${two} ${versionOf(present)}`,
      `consensus-playground-${"1".repeat(16)}`,
    ].sort(),
  );
  await showPanel(first, "share");
  await first.locator("#panel-share .copy-field").first().waitFor();
  assert.deepEqual(await running(first), [versionOf(present)]);
  line.isOff = true;
  try {
    await second.reload();
    assert.deepEqual(await running(second), [versionOf(present)]);
    await first.reload();
    assert.deepEqual(await running(first), [versionOf(sites.get(one))]);
  } finally {
    line.isOff = false;
  }
  await context.close();
});

test("without a service worker, a page whose version is gone offers the new one", async () => {
  sites.set("/gone/", present);
  const page = await browser.newPage({ ...STILL, serviceWorkers: "block" });
  await page.goto(`${origin}/gone/`);
  await running(page);
  sites.set("/gone/", another(present, "d"));
  await page.locator("#share").click();
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Reload the page" }).click()]);
  assert.deepEqual(await running(page), [versionOf(sites.get("/gone/"))]);
  await page.close();
});

test("what others name in their pages leads to the present version, also from a cache that kept it from before", async () => {
  const next = another(present, "e");
  sites.set("/named/", new Map([...next, ...[...present].filter(([path]) => path.startsWith("pkg/embed/"))]));
  sites.set(
    "/host/",
    new Map([
      [
        "index.html",
        Buffer.from(`<!doctype html><title>host</title><consensus-playground scenario="raft/figure-8"></consensus-playground>
    <script type="module" src="/named/pkg/embed/auto.js"></script>`),
      ],
    ]),
  );
  const page = await browser.newPage(STILL);
  const missed = page.waitForResponse((response) => response.status() === 404 && response.url().includes("/named/"));
  await page.goto(`${origin}/host/`);
  await missed;
  sites.set("/named/", next);
  await page.waitForFunction(() => document.querySelector("consensus-playground")?.state);
  const exported = await page.evaluate(async () => Object.keys(await import("/named/pkg/embed/element.js?now")).sort());
  assert.deepEqual(exported, ["ConsensusPlayground", "NAME", "define"]);
  await page.close();
});
