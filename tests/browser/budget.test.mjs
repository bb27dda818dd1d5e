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
  "landing page": [1, ""],
  "landing page in Chinese": [1, "?lang=zh"],
  "Raft, embedded": [1],
  "Raft, link": [1],
  gallery: [1],
  "chain replication": [1],
  "chain replication, embedded": [1],
  "Kafka, changed, short link": [1],
  "raft-rs": [1],
  ABD: [1, "?scenario=abd/write-then-read"],
  gossip: [1, "?scenario=gossip/one-write-spreads"],
  Paxos: [1, "?scenario=paxos/one-value-is-chosen"],
  "Multi-Paxos": [1, "?scenario=multi_paxos/first-decision"],
  "Paxos Commit": [1, "?scenario=paxos_commit/commit"],
  "primary-backup in two sites": [1, "?scenario=primary_backup/async-standby"],
  quorums: [1, "?scenario=quorum/read-after-write"],
  "shared memory": [1, "?scenario=shared_memory/torn-read"],
  "two-phase commit": [1, "?scenario=two_phase_commit/commit"],
  "three-phase commit": [1, "?scenario=three_phase_commit/commit"],
  "total order, in lanes": [1, "?scenario=total_order/same-inputs-same-state&view=lanes"],
  "a lesson": [1, "?lesson=election"],
  "a comparison": [1, "compare.html"],
  "the figure of consistency": [1, "consistency.html"],
  "a check of the history": [1, RAFT, (page) => showPanel(page, "consistency")],
  "a search": [1, "?protocol=two_phase_commit", search],
  Why: [1, "?scenario=quorum/last-reply-wins&why="],
  "the editor": [1, ROUTES["chain replication"], (page) => page.getByRole("button", { name: "Edit protocol" }).click()],
};

useBrowser();

/** The bytes of each file that a visit fetches. */
async function visit(address, act) {
  const page = await browser.newPage(STILL);
  const bodies = new Map();
  page.on("response", (response) => {
    if (response.ok() && response.url().startsWith("http")) bodies.set(plainPath(response.url()), response.url());
  });
  await page.addInitScript(watchForPicture);
  await page.goto(server.address + address);
  await page.waitForFunction(() => globalThis.firstPictureMs);
  await idle(page);
  await act?.(page);
  await idle(page);
  await page.close();
  const sizes = [...bodies].map(async ([path, url]) => {
    const body = await (await fetch(url)).arrayBuffer();
    return [path, gzipSync(body, { level: 9 }).length];
  });
  return new Map(await Promise.all(sizes));
}

async function assertBudget(context, route) {
  const [kilobytes, address = ROUTES[route], act] = BUDGETS[route];
  const files = await visit(address, act);
  const bytes = [...files.values()].reduce((sum, size) => sum + size);
  const large = [...files].filter(([, size]) => size > 10_000).map(([path, size]) => `${size} ${path}`);
  const found = `${route}: ${bytes} bytes, with a budget of ${kilobytes} KB:\n${large.join("\n")}`;
  context.diagnostic(found);
  assert.ok(bytes <= kilobytes * 1000, found);
  assert.ok(bytes * SLACK >= kilobytes * 1000, `lower the budget of ${found}`);
  return [...files.keys()];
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
