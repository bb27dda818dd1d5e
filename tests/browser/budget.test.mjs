// What each route costs: everything that it fetches until the page is idle, packed as it is sent. Growth is a decision,
// so a budget is a twentieth above its route's size. `cargo xtask parts` tells what is in a module, and why.
import assert from "node:assert/strict";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { ROUTES, watchForPicture } from "./first-picture.mjs";
import { idle } from "./idle.mjs";
import { STILL, browser, plainPath, server, showPanel, useBrowser } from "./lib.mjs";

/** A budget that is further above its route's size would let the route grow unseen. */
const SLACK = 1.12;
const RAFT = "?scenario=raft/figure-8";

async function search(page) {
  const panel = await showPanel(page, "explore");
  await panel.locator("button[type=submit]").click();
}

/** The kilobytes after `gzip -9`, the address, and what the visitor does there. */
const BUDGETS = {
  "landing page": [346, ""],
  "landing page in Chinese": [383, "?lang=zh"],
  "Raft, embedded": [365],
  "Raft, link": [752],
  gallery: [750],
  "chain replication": [851],
  "chain replication, embedded": [741],
  "Kafka, changed, short link": [1140],
  "raft-rs": [985],
  ABD: [454, "?scenario=abd/write-then-read"],
  gossip: [394, "?scenario=gossip/one-write-spreads"],
  Paxos: [402, "?scenario=paxos/one-value-is-chosen"],
  "Multi-Paxos": [410, "?scenario=multi_paxos/first-decision"],
  "Paxos Commit": [421, "?scenario=paxos_commit/commit"],
  "primary-backup in two sites": [770, "?scenario=primary_backup/async-standby"],
  quorums: [420, "?scenario=quorum/read-after-write"],
  "shared memory": [395, "?scenario=shared_memory/torn-read"],
  "two-phase commit": [404, "?scenario=two_phase_commit/commit"],
  "three-phase commit": [402, "?scenario=three_phase_commit/commit"],
  "total order, in lanes": [454, "?scenario=total_order/same-inputs-same-state&view=lanes"],
  "SQL, with its editor": [1780, "?scenario=sql/your-own"],
  "a lesson": [646, "?lesson=election"],
  "a comparison": [563, "compare.html"],
  "the figure of consistency": [489, "consistency.html"],
  "a check of the history": [1122, RAFT, (page) => showPanel(page, "consistency")],
  "a search": [1092, "?protocol=two_phase_commit", search],
  Why: [1283, "?scenario=quorum/last-reply-wins&why="],
  "the editor": [
    1381,
    ROUTES["chain replication"],
    (page) => page.getByRole("button", { name: "Edit protocol" }).click(),
  ],
};

useBrowser();

/** The path and the bytes of each file that a visit fetches. */
async function visit(address, act) {
  const page = await browser.newPage(STILL);
  const addresses = new Set();
  page.on("response", (response) => {
    if (response.ok() && response.url().startsWith("http")) addresses.add(response.url());
  });
  await page.addInitScript(watchForPicture);
  // Chromium sometimes reports a move of a mouse that nobody holds, which would fetch the menus.
  await page.addInitScript(() => addEventListener("pointermove", (event) => event.stopPropagation(), true));
  await page.goto(server.address + address);
  await page.waitForFunction(() => globalThis.firstPictureMs);
  await idle(page);
  await act?.(page);
  await idle(page);
  // A page that is closed saves its run, and may fetch code for that.
  const fetched = [...addresses];
  await page.close();
  const sizes = fetched.map(async (url) => {
    const body = await (await fetch(url)).arrayBuffer();
    return [plainPath(url), gzipSync(body, { level: 9 }).length];
  });
  return Promise.all(sizes);
}

async function assertBudget(context, route) {
  const [kilobytes, address = ROUTES[route], act] = BUDGETS[route];
  const files = await visit(address, act);
  const bytes = files.reduce((sum, [, size]) => sum + size, 0);
  const large = files.filter(([, size]) => size > 10_000).map(([path, size]) => `${size} ${path}`);
  const found = `${route}: ${bytes} bytes, with a budget of ${kilobytes} KB:\n${large.join("\n")}`;
  context.diagnostic(found);
  assert.ok(bytes <= kilobytes * 1000, found);
  assert.ok(bytes * SLACK >= kilobytes * 1000, `lower the budget of ${found}`);
  return files.map(([path]) => path);
}

test("the landing page keeps its budget @short", (context) => assertBudget(context, "landing page"));

test("watching a Python model fetches no search, no editor and no other model @short", async (context) => {
  const paths = await assertBudget(context, "chain replication");
  assert.deepEqual(
    paths.filter((path) => /part_(explore|symmetry|more|judge|code)|subjects\/.*json/.test(path)).toSorted(),
    ["/pkg/subjects/chain.json", "/pkg/subjects/index.json"],
  );
});

for (const route of Object.keys(BUDGETS).filter((name) => !["landing page", "chain replication"].includes(name)))
  test(`${route} keeps its budget`, (context) => assertBudget(context, route));
