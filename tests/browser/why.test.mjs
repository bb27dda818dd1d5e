// "Why did it break?": from each kind of violation to its picture, its escapes and its reduced run.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fieldsOf } from "../../www/core/fields.js";
import { BINARY } from "./files.mjs";
import { idle } from "./idle.mjs";
import { act, openText, seek, seekEnd } from "./internals.mjs";
import { STILL, browser, hold, open, server, showPanel, useBrowser } from "./lib.mjs";

const LATE_ACCEPT = "paxos/late-accept-without-the-rule";

useBrowser();

const native = (...words) => JSON.parse(spawnSync(BINARY, [...words, "--json"], { encoding: "utf8" }).stdout);
const sweepLink = (protocol, rule, seed) =>
  `#${native("sweep", protocol, "--without", rule, "--seeds", `${seed}..${seed}`).failures[0].link}`;
const visit = (query, options) => open(browser, server.address, query, { ...STILL, ...options });
const press = (where, name) => where.getByRole("button", { name }).click();
const headline = (page, text) => page.locator("#sentence").getByText(text).waitFor();
const answer = (page, text) => page.locator("#why").getByRole("heading", { name: text }).waitFor();
const reaches = (page, state) => page.locator(`#why[data-state=${state}]`).waitFor();
const picture = (page) => page.locator(".why-drawing svg");
const showsReduced = (page) => page.getByRole("button", { name: /^Reduced/, pressed: true }).waitFor();
const cursor = (page) => page.evaluate(() => probe.frame.cursor);

// Here and not in tests/wasm/, which runs before the binary is built.
test("the same seed gives the same report in WebAssembly as natively", async () => {
  const { whyAnswer } = await import("../../pkg/node.js");
  const ask = (fields, text = "") => whyAnswer(fieldsOf(fields), text);
  const [five, six] = [5, 6].map((seed) => {
    let report = ask({ request: "start", futures: 40, seed }, readFileSync(`scenarios/${LATE_ACCEPT}.txt`, "utf8"));
    while (report.phase !== "done") report = ask({ request: "advance", work: 77_777 });
    return report.runs;
  });
  const { runs } = native("why", LATE_ACCEPT, "--futures", "40", "--seed", "5");
  assert.deepEqual(
    five,
    runs.map(({ events, link, ...run }) => run),
  );
  assert.notDeepEqual(six[0].curve, five[0].curve);
  assert.throws(() => ask({ request: "picture", run: 2 }), { message: /no such request or run/ });
});

test("the card leads to the picture, a step to its escape, and a button back @short", async () => {
  const { runs, escape } = native("why", LATE_ACCEPT, "--escape", "10");
  const { page, calm } = await visit(`?scenario=${LATE_ACCEPT}&at=16`);
  // This step violates three invariants.
  await headline(page, runs[0].reason);
  await press(page.locator("#card"), "Why did it break?");
  await reaches(page, "done");
  await answer(page, runs[0].summary);
  assert.doesNotMatch(await picture(page).textContent(), /futures/);
  await press(page, "Odds at each step");
  await picture(page).getByText("400 random futures a step").waitFor();
  await reaches(page, "done");
  assert.match(await picture(page).textContent(), /no sampled future escapes/);
  await page.waitForURL(/&why=/);
  await page.evaluate(readFileSync("node_modules/axe-core/axe.min.js", "utf8"));
  assert.deepEqual((await page.evaluate(() => axe.run("#why", { resultTypes: ["violations"] }))).violations, []);

  await picture(page).getByText("10", { exact: true }).click({ force: true });
  await headline(page, escape.summary);
  assert.ok(await page.locator("#stage").isVisible());
  const { branch, index } = await cursor(page);
  assert.deepEqual([branch, index], [1, escape.from]);
  await seekEnd(page);
  assert.ok(await page.evaluate(() => probe.frame.checks.every(({ violated }) => !violated)));
  assert.ok(await act(page, { type: "crash", node: 0 }));
  await page.locator("#sentence").getByText(escape.summary).waitFor({ state: "hidden" });

  const workers = page.workers();
  await press(page, "Back to Why");
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "Download as SVG")]);
  assert.ok(readFileSync(await download.path(), "utf8").includes(`<title>${runs[0].summary}</title>`));
  assert.ok(
    page.workers().every((worker) => workers.includes(worker)),
    "nothing is computed again",
  );
  for (const key of ["Home", "PageUp", "ArrowLeft", "Enter"]) await page.locator(".why-plot").press(key);
  await headline(page, escape.summary);
  assert.equal((await cursor(page)).branches, 2, "the same escape is the same branch");

  await press(page, "Back to Why");
  await press(page.locator("#why"), /^Close$/);
  await page.locator("#card").waitFor();
  await headline(page, runs[0].reason);
  calm();
  await page.close();
});

/** The backup takes a late update over a newer one. That shows only once both are acknowledged. */
const REPLICATION = `cluster(nodes=2)
disk(version=0, acknowledged=set())
def on_start():
    set_timer("write", 10)
def timeout_write():
    if me == 0 and my.version < 2:
        my.version += 1
        send(1, Update(my.version))
    set_timer("write", 10)
def on_Update(sender, version):
    my.version = version
    send(sender, Ack(version))
def on_Ack(sender, version):
    my.acknowledged.add(version)
def always_in_sync(everyone):
    primary, backup = everyone
    return len(primary.acknowledged) < 2 or backup.version == 2
`;

test("from a failing seed to the line at fault, its fix, and a search that passes", async () => {
  const folder = mkdtempSync(join(tmpdir(), "why-"));
  writeFileSync(join(folder, "replication.py"), REPLICATION);
  const { failures } = native("sweep", join(folder, "replication.py"), "--seeds", "30");
  rmSync(folder, { recursive: true });
  const { page, calm } = await visit(`#${failures[0].link}`);
  await press(page, "Why did it break?");
  await answer(page, /^The main suspect is step 4, line 11: .* violated at step 6/);
  assert.equal(await page.locator(".why-lines .main code").textContent(), "my.version = version");
  assert.match(await page.locator(".why-values").textContent(), /version = 1/);
  await page.locator(".why-note").getByText("A race set it up: at step 3").waitFor();
  await press(page, /^Violation$/);
  await page.locator(".code-title", { hasText: "Violated: always_in_sync" }).waitFor();
  await press(page, "Code of step 4");
  await page.locator(".code-row[aria-current]", { hasText: "my.version = version" }).waitFor();
  await press(page, /^Edit$/);
  await page.locator(".cm-activeLine", { hasText: "my.version = version" }).waitFor();
  await page.keyboard.press("End");
  await page.keyboard.type(" if version > my.version else my.version");
  await press(page, /^Check$/);
  await page.locator('#report [data-outcome="exhausted"]').first().waitFor();

  // The same check fails with a wrong fix.
  await page.locator(".cm-line", { hasText: "my.version = version" }).click();
  for (const key of ["End", "End"]) await page.keyboard.press(key);
  await page.keyboard.type(" - 1");
  await press(page, /^Check$/);
  await page.getByText("A counterexample was found").first().waitFor();
  calm();
  await page.close();
});

test("a long run is reduced, and the original keeps the user's branch", async () => {
  const { page, calm } = await visit(sweepLink("election", "one-vote-a-term", 2));
  const { length } = await cursor(page);
  await page.keyboard.press("Shift");
  await page.locator(".to-why").waitFor();
  assert.ok(await act(page, { type: "crash", node: 0 }));
  await seek(page, length);
  await press(await showPanel(page, "checks"), "Why did it break?");
  await picture(page).waitFor();
  assert.ok((await cursor(page)).length < length / 10);
  await press(page, /^Original/);
  await page.getByRole("button", { name: /^Original/, pressed: true }).waitFor();
  const back = await cursor(page);
  assert.deepEqual([back.length, back.branches, await page.evaluate(() => probe.undoCount)], [length, 2, 1]);
  await press(page, /^Reduced/);
  await showsReduced(page);
  const code = page.locator("#why [data-do=code]");
  await code.click();
  assert.equal(await code.textContent(), `Code of step ${(await cursor(page)).index}`);
  await page.evaluate(() => probe.openScenario("raft/who-leads"));
  await page.locator("#why").waitFor({ state: "detached" });
  await page.locator(".to-why").waitFor({ state: "hidden" });
  calm();
  await page.close();
});

test("both runs come back after a reload, each has an entry after Close, and a shared link asks why", async () => {
  const { page, calm } = await visit(`?why${sweepLink("election", "one-vote-a-term", 2)}`);
  const runs = async () => (await showsReduced(page), page.locator(".why-runs").innerText());
  const both = await runs();
  await page.reload();
  assert.equal(await runs(), both);
  const shared = await (await showPanel(page, "share")).getByRole("textbox").first().inputValue();
  assert.match(shared, /\?why=#v1\./);
  const original = new URL(page.url()).hash;
  await press(page.locator("#why"), /^Close$/);
  await page.waitForURL(({ search, hash }) => !search.includes("why") && hash !== original);
  const { length } = await cursor(page);
  await page.goBack();
  await page.waitForFunction((reduced) => probe.frame.cursor.length > reduced, length);
  await page.goForward();
  await page.waitForFunction((reduced) => probe.frame.cursor.length === reduced, length);
  calm();
  await page.close();
});

test("Back closes Why and returns to the original run, and Forward opens it again", async () => {
  const { page, calm } = await visit(sweepLink("election", "one-vote-a-term", 2));
  const place = () => page.evaluate(() => [navigation.currentEntry.index, probe.frame.cursor.length]);
  const before = await place();
  for (const show of [
    () => press(page, "Why did it break?"),
    // A reload may come at once.
    () => page.goForward().then(async () => assert.match(await page.evaluate(() => location.search), /[?&]why/)),
    () =>
      page
        .goForward()
        .then(() => showsReduced(page))
        .then(() => page.reload()),
  ]) {
    await show();
    await showsReduced(page);
    await page.goBack();
    await page.locator("#why").waitFor({ state: "hidden" });
    await idle(page, { timersUpToMs: 500 });
    assert.deepEqual(await place(), before);
    assert.doesNotMatch(page.url(), /[?&]why/);
  }
  calm();
  await page.close();
});

test("a sweep's link without progress offers the button", async () => {
  const { page, calm } = await visit(sweepLink("paxos_commit", "any-node-finishes", 2));
  await page.keyboard.press("Shift");
  await press(page, "Why did it break?");
  await picture(page).waitFor();
  calm();
  await page.close();
});

test("a replay link names its failure at once, and gives the reason at its end", async () => {
  const found = (protocol, property) => `#${native("explore", protocol, "--property", property).link}`;
  const input = `def on_start():
    set_timer("t", 100)
def timeout_t():
    on_start()
def eventually_paid(nodes):
    return False
`;
  const unpaid = JSON.parse(spawnSync(BINARY, ["explore", "-", "--json"], { input }).stdout).link;
  for (const [link, property, ownNote] of [
    [`#${unpaid}`, "eventually_paid", "“paid” must hold. This is false"],
    [found("gossip", "linearizable"), "consistency (linearizable)"],
    [found("quorum", "converged"), "liveness (converged)"],
    [found("two_phase_commit", "answered-unrepaired"), "liveness (answered-unrepaired)"],
    [sweepLink("gossip", "every-node-is-chosen", 1), "consistency (eventual)"],
  ]) {
    const { page, calm } = await visit(link);
    await headline(page, `The run violates ${property}:`);
    await seekEnd(page);
    await headline(page, ownNote ?? native("run", link).conclusion.reasons[0].text);
    await press(page, "Why did it break?");
    await picture(page).waitFor();
    calm();
    await page.close();
  }
});

test("the headline reports an unmet expectation, until another run opens", async () => {
  const { page, calm } = await visit("?protocol=raft");
  await page.keyboard.press("Shift");
  const run = "protocol raft\npace manual\nopen-at 1\ntimeout n1 election\nexpect leader ";
  await openText(page, `${run}n2`);
  await headline(page, "“expect leader n2” is false at step 1.");
  assert.equal(await page.locator(".to-why").isVisible(), false);
  await openText(page, `${run}none`);
  await idle(page);
  assert.doesNotMatch(await page.locator("#sentence").innerText(), /expect/);
  calm();
  await page.close();
});

test("the Checks panel says when no handler has tested the invariants", async () => {
  for (const [language, reason] of [
    ["en", "No handler ran"],
    ["zh", "不变式未经检验"],
  ]) {
    const { page, calm } = await visit(`?protocol=abd&clients=0&lang=${language}`);
    await showPanel(page, "checks");
    const warning = page.locator(".panel.checks").getByText(reason);
    await warning.waitFor();
    await openText(page, "protocol abd\ninvoke A get x\nsettle");
    await seekEnd(page);
    await page
      .locator(".panel.checks")
      .getByText(/all hold|全部成立/)
      .waitFor();
    assert.equal(await warning.count(), 0);
    calm();
    await page.close();
  }
});

test("a card names no crash in a run without one", async () => {
  const { page, calm } = await visit(sweepLink("gossip", "tie-broken-by-node", 1));
  await seekEnd(page);
  await page.getByRole("button", { name: "Replay with the rule on" }).waitFor();
  assert.doesNotMatch(await page.locator("#card").innerText(), /crash/);
  calm();
  await page.close();
});

test("a lesson offers the button, as does a run that is opened after its violation", async () => {
  for (const query of ["?lesson=shared-memory&step=3", "?scenario=quorum/stale-read&at=29"]) {
    const { page, calm } = await visit(query);
    await page.locator(".to-why").waitFor();
    await press(page, "Why did it break?");
    await picture(page).waitFor();
    if (query.includes("lesson")) assert.ok(await page.getByText("3 of 4").isVisible());
    calm();
    await page.close();
  }
});

test("so do a loop and a violated consistency model", async () => {
  const { page, calm } = await visit("?scenario=quorum/stale-read");
  await seekEnd(page);
  await press(await showPanel(page, "consistency"), "Why did it break?");
  await picture(page).waitFor();
  const source = `memory(on=False)
def action_flip():
    my.on = not my.on
def eventually_always_on(everyone):
    return everyone[0].on
`;
  await openText(
    page,
    `protocol written\nnodes 1\npace by-hand\nloop\naction n1 flip\naction n1 flip\nprogram\n${source}`,
  );
  await press(page, "Why did it break?");
  await picture(page).waitFor();
  calm();
  await page.close();
});

test("an analysis stops and continues, in Chinese on a phone", async () => {
  const { page, calm } = await visit(`?lang=zh&scenario=${LATE_ACCEPT}&at=16`, {
    viewport: { width: 390, height: 844 },
  });
  const { release } = await hold(page, "part_why.wasm");
  await press(page.locator("#card"), "为什么出错？");
  await press(page, "停止");
  release();
  await idle(page);
  assert.equal(await picture(page).count(), 0);
  await press(page.locator("#why"), "继续");
  await picture(page).getByText("缺少的规则", { exact: true }).waitFor();
  assert.ok((await picture(page).boundingBox()).width <= 390);
  calm();
  await page.close();
});

test("a run without an escape offers none, and a click on a step says so", async () => {
  const { page, calm } = await visit("");
  const source = `memory(on=False)
def action_set():
    my.on = True
def always_off(everyone):
    return not everyone[0].on
`;
  await openText(page, `protocol written\nnodes 1\npace by-hand\naction n1 set\nprogram\n${source}`);
  await seekEnd(page);
  await press(page.locator("#card"), "Why did it break?");
  await reaches(page, "done");
  assert.doesNotMatch(await page.locator("#why").innerText(), /escape/);
  await page.locator(".why-plot").press("Enter");
  await page.getByText(/^No escape was found at step/).waitFor();
  assert.equal((await cursor(page)).branches, 1);
  calm();
  await page.close();
});

test("an address that asks why a correct run broke shows that run, and says that nothing broke", async () => {
  const { page, calm } = await visit("?scenario=raft/who-leads&why");
  await page.getByText("No violation was found in this run").waitFor();
  assert.equal(await page.locator("#why").count(), 0);
  await page.waitForURL(({ searchParams }) => searchParams.has("scenario") && !searchParams.has("why"));
  calm();
  await page.close();
});

test("a download samples first, Stop and Close cancel it, and a stopped chart can be saved", async () => {
  const { page, calm } = await visit("?scenario=raft/figure-8-without-the-rule&why");
  const downloads = [];
  page.on("download", (download) => downloads.push(download));
  await reaches(page, "done");
  await press(page, "Download as SVG");
  await reaches(page, "running");
  await press(page.locator("#why"), /^Stop$/);
  await reaches(page, "stopped");
  await idle(page);
  assert.equal(downloads.length, 0);
  await Promise.all([page.waitForEvent("download"), press(page, "Download as SVG")]);
  await press(page.locator("#why"), "Continue");
  await press(page, "Download as SVG");
  await press(page.locator("#why"), /^Close$/);
  await idle(page);
  assert.equal(downloads.length, 1);
  calm();
  await page.close();
});

test("a long docstring gives way to the buttons beside it, and a property keeps its name in Chinese", async () => {
  const source = `"""A broker drops repeated messages by sequence number, and its storage may fail a write."""
memory(on=False)
def action_flip():
    my.on = not my.on
def eventually_always_quiet(everyone):
    return everyone[0].on
`;
  const run = `protocol written\nnodes 1\npace by-hand\nloop\naction n1 flip\naction n1 flip\nprogram\n${source}`;
  const { page, calm } = await visit("?lang=zh", { viewport: { width: 1366, height: 800 } });
  await openText(page, run);
  await press(page, "为什么出错？");
  await page.locator(".why-reason").getByText("“quiet”").waitFor();
  await press(page.locator("#why"), /^关闭$/);
  await press(page, "编辑协议");
  await page.locator(".cm-content").waitFor();
  const { scrollWidth, clientWidth } = await page
    .locator("#name .chooser")
    .evaluate(({ scrollWidth, clientWidth }) => ({ scrollWidth, clientWidth }));
  assert.ok(scrollWidth <= clientWidth, `${scrollWidth} > ${clientWidth}`);
  assert.ok((await page.locator(".crumb-title").boundingBox()).width > 30);
  calm();
  await page.close();
});

test("a violation in the first state offers no escape", async () => {
  const { page, calm } = await visit("?lang=en");
  await openText(page, "protocol written\nnodes 1\nprogram\ndef always_true(everyone):\n    return False\n");
  // The header has such a button too, until the card appears.
  await idle(page);
  await press(page, "Why did it break?");
  await reaches(page, "done");
  await answer(page, "is violated at step 0");
  assert.doesNotMatch(await page.locator("#why").innerText(), /escape/);
  calm();
  await page.close();
});
