// Which files precede the first picture, in how many rounds, and what is shown while others are missing.
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { createServer } from "node:http";
import { test } from "node:test";
import { ROUTES, watchForPicture } from "./first-picture.mjs";
import { withTimeout } from "./idle.mjs";
import { STILL, browser, hold, open, server, showPanel, titled, useBrowser } from "./lib.mjs";

useBrowser();

const CORE = "consensus_playground_bg.wasm";
const PAGE = "first.js main.js main.css";
const FRAME = "first.js frame.css";
const CHAIN = "protocol_written.wasm index.json chain.json";
/** Its first line names the model, which is then fetched while the much larger modules are on their way. */
const CHAIN_RUN = "chain-head-to-tail.txt";
/** The files of each round after the HTML. A script stands for its chunks too. */
const ROUNDS = {
  "landing page": [PAGE, `${CORE} protocol_raft.wasm who-leads.txt`],
  "Raft, embedded": [FRAME, `frame.js player.js ${CORE} protocol_raft.wasm figure-8.txt`, "rows.js"],
  "Raft, link": [PAGE, `${CORE} part_link.wasm`, "protocol_raft.wasm"],
  gallery: [PAGE, "first-gallery.js overlays.css terms.json thumbnails.json questions.json"],
  "chain replication": [PAGE, CHAIN_RUN, `${CORE} ${CHAIN}`, "line.js lazy-parts.js"],
  "chain replication, embedded": [
    FRAME,
    `frame.js player.js ${CHAIN_RUN}`,
    `${CORE} ${CHAIN}`,
    "line.js lazy-parts.js",
  ],
  "Kafka, changed, short link": [
    PAGE,
    `${CORE} part_link.wasm`,
    "protocol_written.wasm index.json written-6aaa5461.json",
    "rows.js lazy-parts.js",
  ],
  "raft-rs": [PAGE, "election-and-write.txt", `${CORE} protocol_wasm.wasm`, "rows.js"],
};

/** Shared chunks differ only by their hashes. */
const unhashed = (name) => name.replace(/^[\da-f]{8}\.(?!shared\.)/, "");
const nameOf = (address) => unhashed(new URL(address).pathname.split("/").pop());

/** Holds every file, and returns the function that answers a round once all of its files have been requested. */
async function holdAll(page) {
  const [held, answered] = [new Map(), new Set()];
  // The build's name is requested along with each text.
  const isHeld = (address) => !["", "build.txt"].includes(nameOf(address));
  const requests = new EventEmitter();
  await page.route(isHeld, (route) => {
    held.set(nameOf(route.request().url()), route);
    requests.emit("held");
  });
  return async (round) => {
    const names = new Set(round.split(" "));
    for (const name of names) {
      while (!held.has(name))
        await withTimeout(once(requests, "held"), () => `${name} is not requested in the round of ${round}`);
      const script = name.endsWith(".js") ? await (await fetch(held.get(name).request().url())).text() : "";
      for (const [, chunk] of script.matchAll(/(?:from|import)"\.\/([\w.-]+)/g))
        if (!answered.has(unhashed(chunk))) names.add(unhashed(chunk));
    }
    for (const name of names) {
      answered.add(name);
      await held.get(name).continue();
    }
  };
}

async function visit(address, prepare) {
  const page = await browser.newPage(STILL);
  await page.addInitScript(watchForPicture);
  const prepared = await prepare?.(page);
  await page.goto(address, { waitUntil: "commit" });
  return [page, prepared];
}

const drawn = (page) => page.waitForFunction(() => globalThis.firstPictureMs);

for (const [route, address] of Object.entries(ROUTES)) {
  test(`${route}: the first picture needs ${ROUNDS[route].length} rounds of requests`, async () => {
    const [page, answer] = await visit(server.address + address, holdAll);
    for (const round of ROUNDS[route]) await answer(round);
    await drawn(page);
    await page.close();
  });
}

test("an expectation has no verdict until the history checker has run @short", async () => {
  const { page, calm } = await open(browser, server.address, "", STILL);
  const checker = await hold(page, "part_judge.wasm");
  const text =
    "protocol abd\ninvoke A put x 1 to n1\nrun 500\ninvoke A get x to n2\nrun 500\n" +
    "expect history linearizable\nexpect history not linearizable\n";
  await page.evaluate((source) => probe.openText(source).then(() => probe.seek(1000)), text);
  const rows = (await showPanel(page, "checks")).locator("li", { hasText: "expect history" });
  const states = () => rows.evaluateAll((all) => all.map(({ className }) => className));
  const unchecked = rows.first().getByText("Not checked yet");
  await unchecked.waitFor();
  assert.deepEqual(await states(), ["pending", "pending"]);
  checker.release();
  await unchecked.waitFor({ state: "detached" });
  assert.deepEqual(await states(), ["ok", "bad"]);
  calm();
  await page.close();
});

test("a search in the gallery waits for the list of runs, and its choice for the core", async () => {
  const [page, [list, core]] = await visit(server.address + ROUTES.gallery, (blank) =>
    Promise.all([hold(blank, "scenarios.json*"), hold(blank, CORE)]),
  );
  await page.locator(".gallery-search").fill("Chain replication: from head to tail");
  assert.equal(await page.locator(".gallery-status").textContent(), "Loading…");
  await page.keyboard.press("Enter");
  list.release();
  await page.locator(".gallery").waitFor({ state: "detached" });
  core.release();
  await titled(page, "Chain replication: from head to tail");
  await page.waitForURL(/chain-head-to-tail$/);
  assert.equal(await page.locator(".gallery").count(), 0);
  await page.close();
});

test("a link stays in the address while the code that makes links is missing", async () => {
  const link = ROUTES["Raft, link"];
  const [page] = await visit(server.address + link, (blank) => hold(blank, "part_more.wasm"));
  await page.waitForFunction(() => history.state);
  assert.equal(new URL(page.url()).hash, link);
  await page.close();
});

test("a phone shows Edit protocol before the first touch", async () => {
  const phone = { ...STILL, viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
  const { page, calm } = await open(browser, server.address, "?scenario=written/election&at=0", phone);
  await page.getByRole("button", { name: "Edit protocol" }).waitFor();
  calm();
  await page.close();
});

/** A copy of the server that sends half of the interpreter, and then single bytes until `finish` is called. */
async function stallingServer(context) {
  let isStalling = true;
  const proxy = createServer(async ({ url }, response) => {
    const answer = await fetch(new URL(url, server.address));
    const body = Buffer.from(await answer.arrayBuffer());
    response.writeHead(answer.status, { "content-type": answer.headers.get("content-type") });
    let sent = body.length >> 1;
    response.write(body.subarray(0, sent));
    const send = () => {
      if (!isStalling || response.destroyed || !url.includes("protocol_written"))
        return response.end(body.subarray(sent));
      response.write(body.subarray(sent, ++sent));
      return setTimeout(send, 50);
    };
    send();
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  context.after(() => proxy.close().closeAllConnections());
  return { address: `http://127.0.0.1:${proxy.address().port}/`, finish: () => (isStalling = false) };
}

for (const route of ["chain replication", "chain replication, embedded"]) {
  test(`${route}: a bar shows how much has arrived`, async (context) => {
    const { address, finish } = await stallingServer(context);
    const [page] = await visit(address + ROUTES[route]);
    const bar = page.getByRole("progressbar", { name: "Loading…" });
    // The core counts too if its download overlaps.
    await page.waitForFunction(({ position }) => position > 0.49 && position < 0.75, await bar.elementHandle());
    finish();
    await drawn(page);
    assert.equal(await bar.count(), 0);
    await page.close();
  });
}
