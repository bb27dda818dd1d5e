// A build loads only its own files, whatever the browser's cache holds and whenever the server is updated.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, before, test } from "node:test";
import { buildOfCommit, hasCommit, readBuild, staticHost, successor, writtenBuild } from "./builds.mjs";
import { checkout } from "./files.mjs";
import { idle } from "./idle.mjs";
import { act, ready, seek, state } from "./internals.mjs";
import { STILL, hold, keptWorks, launch, showPanel } from "./lib.mjs";
import { fileServer } from "./servers.mjs";

const RELEASE = "63b61e0c0994df38a72ae18dacb9728335645bb4";
const WITH_HISTORY = { skip: !hasCommit(RELEASE) && "this checkout lacks the commit of the release" };
const [RAFT, COMMIT] = ["raft/figure-8", "two_phase_commit/commit"];
const PAGES = [`?scenario=${RAFT}`, "compare.html", "consistency.html", "programs.html", `embed/?scenario=${RAFT}`];
const AUTO = "pkg/embed/auto.js";

let browser, present, next;
before(async () => {
  present = readBuild(await checkout());
  next = successor(present);
  browser = await launch();
});
after(() => browser?.close());

/** A tab with an empty cache, and a host of this build. */
async function visitor(context, build = present) {
  const host = await staticHost(build);
  const page = await browser.newPage(STILL);
  context.after(() => page.close().then(host.stop));
  const go = async (path, address = host.address) => {
    // Going to the present address would be a reload.
    await page.goto("about:blank");
    await page.goto(address + path, { waitUntil: "commit" });
  };
  return { host, page, go };
}

const runs = (page) =>
  page.waitForFunction(
    () =>
      document.querySelector("body.ready, #welcome button") ?? document.querySelector("consensus-playground")?.state,
  );

/** Waits until markup, script and styles are all of the next build, and the page runs. */
async function runsNext(page) {
  await page.waitForFunction(() => {
    const html = document.querySelector("html[data-next]");
    return html && globalThis.isNext && getComputedStyle(html).getPropertyValue("--next");
  });
  await runs(page);
}

const reloadButton = (page) => page.getByRole("button", { name: "Reload the page" }).first();
const embedded = (page) => page.locator("consensus-playground").evaluate((element) => element.state);
const count = (host, path) => host.requests.filter((requested) => requested === path).length;

test("every page heals a cache that holds the former build", async (context) => {
  const { host, page, go } = await visitor(context);
  for (const path of PAGES) await go(path).then(() => runs(page));
  host.build = next;
  for (const path of PAGES) await go(path).then(() => runsNext(page));
  assert.match((await embedded(page)).title, /^Next: /);
});

for (const stale of [".html", ".js", ".css", ".wasm", ".txt"]) {
  test(`only the ${stale} files in the cache are stale`, async (context) => {
    const { host, page, go } = await visitor(context);
    host.cacheControl = (path) => (path.endsWith(stale) ? "max-age=600" : "no-cache");
    const checkHistory = async () => {
      await showPanel(page, "consistency");
      await page.locator('#panel-consistency [aria-label*="does not apply"]').first().waitFor();
    };
    await go("?scenario=abd/write-then-read&at=5").then(checkHistory);
    host.build = next;
    await go("?scenario=abd/write-then-read&at=5");
    await runsNext(page).then(checkHistory);
    assert.match(await page.evaluate(() => probe.about.title.en), /^Next: /);
    const type = await page.evaluate(() => performance.getEntriesByType("navigation")[0].type);
    assert.equal(type, [".wasm", ".txt"].includes(stale) ? "navigate" : "reload");
  });
}

test("a first visit fetches nothing twice, and a second one does not reload", async (context) => {
  const { host, page, go } = await visitor(context);
  await go("").then(() => runs(page));
  await idle(page);
  assert.deepEqual(host.requests, [...new Set(host.requests)]);
  await go("").then(() => runs(page));
  await idle(page);
  assert.equal(await page.evaluate(() => performance.getEntriesByType("navigation")[0].type), "navigate");
  assert.equal(count(host, "pkg/consensus_playground_bg.wasm"), 1);
});

test("a style sheet that is still loading is no failed download", async (context) => {
  const { page, go } = await visitor(context);
  // The page adds the gallery's sheet before refresh.js looks at the sheets.
  const [script, sheet] = [await hold(page, "refresh.js"), await hold(page, "*.overlays.css")];
  await go("?gallery");
  await sheet.requested;
  script.release();
  await page.waitForLoadState("domcontentloaded");
  sheet.release();
  await ready(page);
  await idle(page, { timersUpToMs: 1000 });
  assert.equal(await page.getByText("A download failed").count(), 0);
});

test("a server whose files differ every time causes no endless reloading", async (context) => {
  const { host, page, go } = await visitor(context);
  await go("programs.html").then(() => runs(page));
  host.build = {
    get: (path) => (path.endsWith(".css") ? `${present.get(path)}/*${host.requests.length}*/` : present.get(path)),
  };
  await page.addInitScript(() => location.host && (sessionStorage.loads = Number(sessionStorage.loads ?? 0) + 1));
  await go("programs.html");
  await page.waitForFunction(() => sessionStorage.loads >= 4 && document.readyState === "complete");
  await idle(page);
  assert.equal(await page.evaluate(() => sessionStorage.loads), "4");
});

test("an open tab says that there is a new version, and reloads with its run, step and typed code @short", async (context) => {
  const { host, page, go } = await visitor(context);
  const edit = async () => {
    await page.mouse.move(300, 300, { steps: 2 });
    await page.getByRole("button", { name: "Edit protocol" }).press("Enter");
    await page.locator(".cm-content:focus").waitFor();
  };
  await go("?scenario=written/election&at=4").then(() => ready(page));
  await edit();
  await act(page, { type: "crash", node: 1 });
  await page.keyboard.insertText("(未完 <b>&]\n");
  await keptWorks(page);
  await idle(page);
  host.build = next;
  await page.locator("#share").click();
  await page.getByText("there is a new version, so reload").waitFor();
  await seek(page, 2);
  const { index, fingerprint } = await state(page);
  await reloadButton(page).click();
  await runsNext(page).then(edit);
  await page.locator(".cm-line", { hasText: "(未完 <b>&]" }).waitFor();
  const now = await state(page);
  assert.deepEqual([now.index, now.fingerprint], [index, fingerprint]);
});

for (const scenario of [RAFT, "raft/leader-election"]) {
  test(`actions after the update are kept, though the old build can no longer save them: ${scenario}`, async (context) => {
    const { host, page, go } = await visitor(context);
    const moment = () => page.evaluate(() => [probe.frame.cursor.index, probe.frame.cursor.nowMs, probe.frame.nodes]);
    await go(`?scenario=${scenario}&at=7`);
    await page.waitForFunction(() => probe.frame?.cursor.index === 7);
    await idle(page);
    host.build = next;
    await act(page, { type: "crash", node: 1 });
    await reloadButton(page).waitFor();
    await idle(page);
    const length = count(host, "pkg/part_more.wasm");
    await act(page, { type: "pause", node: 2 });
    await idle(page);
    assert.equal(count(host, "pkg/part_more.wasm"), length, "the other build's module is not fetched again");
    const left = await moment();
    await reloadButton(page).click();
    await runsNext(page);
    await page.waitForFunction(() => history.state?.work);
    assert.deepEqual(await moment(), left);
  });
}

for (const script of [AUTO, "pkg/npm/auto.js"]) {
  test(`an element of a former build reloads its host only when asked: ${script}`, async (context) => {
    const { host, page, go } = await visitor(context);
    await go(`host.html?${script}&${RAFT}`).then(() => runs(page));
    host.build = next;
    await go(`host.html?${script}&${COMMIT}`);
    await reloadButton(page).waitFor();
    await idle(page);
    assert.deepEqual([await embedded(page), count(host, "host.html")], [null, 2]);
    // The next page of the host is right without the button.
    await go(`host.html?${script}&${COMMIT}`).then(() => runs(page));
    assert.equal((await embedded(page)).protocol, "two_phase_commit");

    host.build = present;
    await page
      .locator("consensus-playground")
      .evaluate((element) => element.setAttribute("scenario", "abd/hasty-answer"));
    await reloadButton(page).click();
    await page.waitForFunction(() => !globalThis.isNext);
    await runs(page);
  });
}

test("a server's error is a failed download, which can be tried again", async (context) => {
  for (const [path, file] of [
    [`host.html?${AUTO}&${RAFT}`, "protocol_raft"],
    [`host.html?${AUTO}&${RAFT}`, "playground_bg"],
    [`host.html?pkg/npm/auto.js&${RAFT}`, "raft.json"],
    [`?scenario=${RAFT}`, RAFT],
    ["compare.html", "part_compare"],
    ["", "page/main.js"],
  ]) {
    const { host, page, go } = await visitor(context);
    host.statusOf = (requested) => (requested.includes(file) ? 503 : 200);
    await go(path);
    await page
      .getByRole("alert")
      .filter({ hasText: /a download failed/i })
      .waitFor();
    host.statusOf = () => 200;
    // A page without its script tries again by itself.
    if (path) await page.getByRole("button", { name: "Try again" }).click();
    await runs(page);
  }
});

test("an export has all that the pages fetch", async (context) => {
  const exported = writtenBuild((folder) => execFileSync(process.execPath, ["npm/cli.js", "export", folder]));
  const { host, page, go } = await visitor(context, exported);
  for (const path of [...PAGES, "?lesson=election&lang=zh", `host.html?${AUTO}&${COMMIT}`])
    await go(path).then(() => runs(page));
  assert.ok(host.requests.includes("posters/two_phase_commit/commit.en.embed-wide.svg"));
  assert.equal(
    [...exported.keys()].filter((path) => path.startsWith("posters/")).length,
    8 * JSON.parse(exported.get("pkg/scenarios.json")).length,
  );
  assert.deepEqual(
    host.requests.filter((path) => !exported.has(path)),
    ["host.html"],
  );
});

test("after the release and a pull, one reload heals the cache of Python's server", WITH_HISTORY, async (context) => {
  const folder = mkdtempSync(join(tmpdir(), "playground-pull-"));
  const checkOut = (build, daysAgo) => {
    const date = new Date(Date.now() - daysAgo * 86_400_000);
    rmSync(join(folder, "pkg"), { recursive: true, force: true });
    for (const [path, content] of build) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), content);
      utimesSync(join(folder, path), date, date);
    }
  };
  checkOut(buildOfCommit(RELEASE), 7);
  const { address, stop } = await fileServer(folder);
  context.after(() => (stop(), rmSync(folder, { recursive: true })));
  const { page, go } = await visitor(context);
  for (const path of ["consistency.html", ""]) await go(path, address).then(() => runs(page));
  checkOut(next, 0);
  await go(`?scenario=${COMMIT}`, address).then(() => runsNext(page));
  assert.equal(await page.evaluate(() => probe.about.protocol), "two_phase_commit");
  // The cache still has the release's HTML for this address, and now the new script.
  await go("", address);
  await page.reload({ waitUntil: "commit" });
  await runsNext(page);
  // Here it has both from the release, so no new code runs before a reload.
  await go("consistency.html", address);
  await page.getByRole("alert").waitFor();
  await page.reload({ waitUntil: "commit" });
  await runsNext(page);
});

test("a cached element of the release does not run a new protocol", WITH_HISTORY, async (context) => {
  const { host, page, go } = await visitor(context, buildOfCommit(RELEASE));
  await go(`host.html?${AUTO}&${RAFT}`).then(() => runs(page));
  host.build = present;
  await go(`host.html?${AUTO}&${COMMIT}`);
  await page
    .getByRole("alert")
    .getByText(/Import/)
    .waitFor();
  assert.equal(await embedded(page), null);
});
