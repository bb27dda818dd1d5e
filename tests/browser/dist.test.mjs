// The site as `cargo xtask dist` writes it, below some folder of a server that knows nothing of it.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { after, before, test } from "node:test";
import { siteFolder } from "./files.mjs";
import { idle, until } from "./idle.mjs";
import { comparisonReady, ready } from "./internals.mjs";
import { STILL, launch, showPanel } from "./lib.mjs";

const SITE = siteFolder();
const TYPES = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".wasm": "application/wasm",
  ".json": "application/json",
  ".txt": "text/plain",
};

/** The files below a folder of the server: files by their paths. @type {Map<string, Map<string, Buffer>>} */
const sites = new Map();
let server, browser, origin, address, present, small;
let isOff = false;
before(async () => {
  assert.ok(existsSync(join(SITE, "sw.js")), `${SITE} holds no site; write it with cargo xtask dist --out ${SITE}`);
  const paths = readdirSync(SITE, { recursive: true }).filter((path) => statSync(join(SITE, path)).isFile());
  // Downloads for people are not served here.
  present = new Map(
    paths
      .filter((path) => !/^consensus-playground/.test(path))
      .map((path) => [path.replaceAll("\\", "/"), readFileSync(join(SITE, path))]),
  );
  small = withOneScenario(present);
  sites.set("/some/where/", present);
  browser = await launch();
  server = createServer((request, response) => {
    if (isOff) return request.socket.destroy();
    const { pathname } = new URL(request.url, "http://x");
    const folder = [...sites.keys()].find((each) => pathname.startsWith(each)) ?? "";
    const path = pathname.slice(folder.length).replace(/(^|\/)$/, "$1index.html");
    const content = sites.get(folder)?.get(path);
    response.writeHead(content ? 200 : 404, {
      "content-type": TYPES[extname(path)] ?? "application/octet-stream",
      "cache-control": "max-age=600",
    });
    response.end(content ?? "");
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  origin = `http://127.0.0.1:${server.address().port}`;
  address = `${origin}/some/where/`;
});
after(async () => {
  await browser?.close();
  server?.closeAllConnections();
  server?.close();
});

test("a scenario's page and a lesson's has its title and leads to it; a frame works; all below any folder", async () => {
  const context = await browser.newContext(STILL);
  const page = await context.newPage();
  const missing = [];
  page.on("response", (response) => response.status() >= 400 && missing.push(response.url()));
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
    .get(`${versionOf(present)}/course/ORDER`)
    .toString()
    .split("\n")
    .filter(Boolean);
  for (const chapter of chapters) {
    const text = present.get(`${versionOf(present)}/course/${chapter}.txt`).toString();
    for (const [, id] of text.matchAll(/^(?:lesson|challenge) (\S+)$/gm))
      assert.ok(existsSync(join(SITE, "l", id, "index.html")), id);
  }
  await page.goto(`${address}l/election/`);
  await page.locator(".lesson").waitFor();
  assert.equal(new URL(page.url()).search, "?lesson=election");
  assert.equal(await page.evaluate(() => probe.scenarioId), "raft/leader-election");
  await page.goto(`${address}s/${list[0].id}/`);
  await ready(page);
  assert.equal(await page.evaluate(() => probe.scenarioId), list[0].id);
  assert.equal(new URL(page.url()).search, `?scenario=${list[0].id}`);
  await page.goto(`${address}embed/?scenario=${list[0].id}`);
  await page.waitForFunction(() => document.querySelector("consensus-playground")?.state);
  const open = await page.locator("consensus-playground a").getAttribute("href");
  assert.equal(open, `${address}?scenario=${list[0].id}`);
  await page.locator("consensus-playground").evaluate((element) => element.setAttribute("speed", "fast"));
  assert.equal(await page.locator("a.manual").getAttribute("href"), `${address}manual/embedding.html`);
  assert.deepEqual(missing, []);
  await context.close();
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

/** This site with its first scenario alone: caching hundreds of them is most of the time that a visit takes. */
function withOneScenario(site) {
  const isKept = (path) => !/(^|\/)scenarios\//.test(path) || path.endsWith("/raft/who-leads.txt");
  const shorter = (_, files) =>
    `const FILES = ${JSON.stringify(Object.fromEntries(Object.entries(JSON.parse(files)).filter(([path]) => isKept(path))))};`;
  const worker = site
    .get("sw.js")
    .toString()
    .replace(/^const FILES = (.*);$/m, shorter);
  return new Map([...site].filter(([path]) => isKept(path))).set("sw.js", Buffer.from(worker));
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

/** Waits until a version is kept by the browser, and serves. */
const kept = (page, version) =>
  page.evaluate(async (name) => {
    const registration = await navigator.serviceWorker.ready;
    for (;;) {
      const { active, installing, waiting } = registration;
      const changed = new Promise((resolve) => {
        registration.onupdatefound = resolve;
        for (const worker of [active, installing, waiting]) if (worker) worker.onstatechange = resolve;
      });
      const isCached = (await caches.keys()).some((each) => each.endsWith(name));
      if (isCached && active.state === "activated" && !registration.installing && !registration.waiting) return;
      await changed;
    }
  }, version);

test("after the first visit it needs no network: neither the pages, nor those of scenarios and lessons, nor the frame", async () => {
  const context = await browser.newContext(STILL);
  const page = await context.newPage();
  await page.goto(address);
  await kept(page, versionOf(present));
  // Nobody answers any more.
  isOff = true;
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
    isOff = false;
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
    const next = another(small, "b");
    const folder = `/${name.replaceAll(" ", "-")}/`;
    sites.set(folder, new Map(mix(small, next)));
    const context = await browser.newContext({ ...STILL, locale: "zh-CN" });
    const page = await context.newPage();
    await page.goto(origin + folder);
    const isWhole = name.startsWith("the list");
    if (isWhole) assert.deepEqual(await running(page), [versionOf(small)]);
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
    isOff = true;
    try {
      await page.reload();
      assert.deepEqual(await running(page), [versionOf(next)]);
    } finally {
      isOff = false;
    }
    await context.close();
  });
}

test("two sites of one origin keep their own, whatever the other does; an open page keeps its version", async () => {
  const [one, two] = ["/", "/below/"].map((folder) => `/two${folder}`);
  for (const folder of [two, one]) sites.set(folder, small);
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
    await kept(page, versionOf(small));
    await page.reload();
    await running(page);
  }
  sites.set(one, another(small, "c"));
  const visitor = await context.newPage();
  await visitor.goto(origin + one);
  await kept(visitor, versionOf(sites.get(one)));
  // A page of the version before may still be open; older ones hardly.
  const names = await first.evaluate(() => caches.keys());
  assert.deepEqual(
    names.sort(),
    [
      `consensus-playground ${one} ${versionOf(small)}`,
      `consensus-playground ${one} ${versionOf(sites.get(one))}`,
      `consensus-playground ${two} ${versionOf(small)}`,
      `consensus-playground-${"1".repeat(16)}`,
    ].sort(),
  );
  await showPanel(first, "share");
  await first.locator("#panel-share .copy-field").first().waitFor();
  assert.deepEqual(await running(first), [versionOf(small)]);
  isOff = true;
  try {
    await second.reload();
    assert.deepEqual(await running(second), [versionOf(small)]);
    await first.reload();
    assert.deepEqual(await running(first), [versionOf(sites.get(one))]);
  } finally {
    isOff = false;
  }
  await context.close();
});

test("without a service worker, a page whose version is gone offers the new one", async () => {
  sites.set("/gone/", small);
  const page = await browser.newPage({ ...STILL, serviceWorkers: "block" });
  await page.goto(`${origin}/gone/`);
  await running(page);
  sites.set("/gone/", another(small, "d"));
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
