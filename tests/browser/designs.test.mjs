// Designs: actions and choices on the stage, the editor's report, and loops that play round and round.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Explorer, Playground } from "../../pkg/node.js";
import { BINARY } from "./files.mjs";
import { ELEMENT, opened, useHost, visit } from "./host.mjs";
import { openText, seekEnd, state } from "./internals.mjs";
import { STILL, browser, open, server, showPanel } from "./lib.mjs";

useHost();

const SOURCE = `cluster(nodes=["cook", "guest"])
budget(crashes=0)
memory(dish=None)
ghost(orders=0)
def action_order():
    if me == 1 and my.dish is None:
        my.dish = choose(["soup", "rice"])
        ghost.orders += 1
        send(me, Served())
def on_Served(sender):
    print(f"{choose([1, 2])} {my.dish}")
    if my.dish == "cake":
        my.dish = None
def sometimes_rice(everyone):
    return everyone[1].dish == "rice"
`;
const SCENARIO = `protocol written\npace by-hand\nprogram\n${SOURCE}`;

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const linkOf = async (page) => (await page.evaluate(() => probe.link())).replace(/^#?/, "#");

test("a user takes an action and picks its outcome, which a link keeps and undo takes back", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en", STILL);
  await openText(page, SCENARIO);
  await page.getByRole("button", { name: "Guest: order" }).focus();
  assert.equal(await page.locator(".design-actions button").count(), 1);
  assert.match(await page.locator('[data-endpoint="1"]').getAttribute("aria-label"), /^Node Guest/);
  for (const key of ["Enter", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  await page.getByText("ghost.orders = 1").waitFor();
  await page.getByText("No action is possible now.").waitFor();
  const link = await linkOf(page);
  await press(page, "Undo");
  await page.getByText("ghost.orders = 0").waitFor();
  assert.equal((await state(page)).index, 0);
  calm();

  const embed = await visit("design", `<${ELEMENT} scenario="${link}" height="480"></${ELEMENT}>`);
  // The row of actions comes later than the figure, and moves it.
  await embed.page.getByText("ghost.orders = 1").waitFor();
  await embed.page.locator('[data-endpoint="1"]').hover();
  await embed.page.locator(".inbox-chip").click();
  await embed.page.locator(".inbox-item").click();
  await embed.page.getByRole("menuitem", { name: "2", exact: true }).click();
  await embed.page.getByText("2 rice").waitFor();
  embed.calm();
});

test("a user picks the outcomes of the first on_start, a link keeps them, and the blamed node is known", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en", STILL);
  const source = `cluster(nodes=2)
memory(v=0)
def on_start():
    my.v = 0 * random(1, 3) + choose(range(10, 20))
def always_small(everyone):
    return everyone[0].v != 17
`;
  await openText(page, `protocol written\nprogram\n${source}`);
  for (const [node, name] of Object.entries({ n2: "12", n1: "17" })) {
    await press(page, `${node}: choose at start…`);
    await page.getByRole("menuitem", { name, exact: true }).click();
  }
  await page.locator(".design-actions").waitFor({ state: "hidden" });
  assert.deepEqual(await page.evaluate(() => probe.core.design().blamed), [0]);
  assert.deepEqual(Playground.fromLink(await linkOf(page)).design().chosen, ["17", "12"]);
  await press(page, "Undo");
  await page.getByRole("button", { name: "n1: choose at start…" }).waitFor();
  calm();
});

test("a loop on a small phone scrolls, and has every label, the refusals and the blamed node", async () => {
  const run = Playground.fromText("protocol written duelling\n");
  const explorer = Explorer.fromText(run.checkStart("one-proposer"), run.checkPlan().levels[0].request);
  while (explorer.advance(10_000) === "running");
  const { page, calm } = await open(browser, server.address, "?lang=en", {
    ...STILL,
    viewport: { width: 390, height: 600 },
  });
  await page.evaluate(() => {
    const pen = document.querySelector(".stage-canvas").getContext("2d");
    globalThis.written = [];
    pen.clearRect = () => (written.length = 0);
    pen.fillText = (text) => written.push(text);
  });
  await openText(page, explorer.counterexample().text);
  await seekEnd(page);
  await page.waitForFunction(() => {
    const count = (words) => written.filter((text) => words.test(text)).length;
    const sent = () => probe.core.lanes(64, 0, 0).events.flatMap((event) => event.sent);
    return (
      count(/^no change/) === 2 && count(/^promised/) > 1 && count(/^(Prepare|Promise|Accept|Refuse)/) === sent().length
    );
  });
  await page.waitForFunction(() => document.getElementById("stage").scrollTop > 0);
  assert.deepEqual(await page.evaluate(() => probe.core.lasso().blamed), [0]);
  calm();
});

test("the editor reports on a design, follows its cluster, and shows all errors", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en", STILL);
  await openText(page, SCENARIO);
  await press(page, "Edit protocol");
  await press(page, "Check");
  await page.locator("#report li.reached", { hasText: "sometimes_rice" }).waitFor();
  assert.deepEqual(await page.locator(".cm-unreached").allTextContents(), ["        my.dish = None"]);
  assert.match(await page.locator("#report header h2").textContent(), /within this budget: runs without faults/);
  await page.locator("#report .notTried").getByText("crashes", { exact: true }).waitFor();
  assert.equal(
    await page
      .locator(".cm-counts")
      .getByText(/^\d+×$/)
      .count(),
    2,
  );
  const type = async (text) => {
    await page.locator(".cm-content").press("Control+a");
    await page.keyboard.insertText(text);
  };
  await type(SOURCE.replace('"guest"', '"guest", "guest"'));
  await page.waitForFunction(() => probe.frame.nodes.length === 3);
  assert.equal(await page.locator("#report:visible, .cm-unreached").count(), 0);
  await type(SOURCE.replace("me == 1", "me == 1 + now()").replace("crashes=0", "crashes=0, waits=0"));
  await press(page, "Check");
  await page.locator('#report .explore-caveats + [data-outcome="inconclusive"]').waitFor();
  await type(SOURCE.replace("me == 1", "mee == 1").replace("everyone[1]", "everybody[1]"));
  await page.locator(".cm-problem").nth(1).waitFor();

  await press(page, "Sample designs");
  await page.getByRole("menuitem", { name: /^Duelling/ }).click();
  await page.locator(".cm-line", { hasText: "Duelling" }).waitFor();
  await press(page, "Check");
  await press(page, "Check without “one proposer”");
  await page.locator(".design-loop", { hasText: /The goal that is missed.*for ever/ }).waitFor();
  calm();

  const embed = await visit("loop", `<${ELEMENT} scenario="${await linkOf(page)}" speed="8"></${ELEMENT}>`);
  await opened(embed.page);
  await embed.page.locator(".design-loop .loop").waitFor();
  const again = await embed.page.locator(ELEMENT).evaluate(async (element) => {
    element.seek(element.state.length - 1);
    element.play();
    while (element.state.index >= element.state.length - 1) await new Promise(requestAnimationFrame);
    return element.state;
  });
  assert.ok(again.playing && again.index > 0, "it goes back to the start of the loop, not of the run");
  embed.calm();
  await embed.page.close();
});

test("the editor's check widens a default, names a declared bound, and links to a dead end", async () => {
  const design = (budget) => `protocol written\npace by-hand\nprogram
cluster(nodes=1)
budget(${budget})
memory(last=0, missed=0)
def action_check():
    if now() - my.last > 1000 and my.missed < 3:
        my.last, my.missed = now(), my.missed + 1
def always_not_evicted(everyone):
    return everyone[0].missed <= 2
`;
  const checked = async (text) => {
    const tab = await open(browser, server.address, "?lang=en", STILL);
    await openText(tab.page, text);
    await press(tab.page, "Edit protocol");
    await press(tab.page, "Check");
    return tab;
  };
  const widened = await checked(design("crashes=0"));
  await widened.page.getByRole("tabpanel").getByText("A counterexample was found").waitFor();
  widened.calm();
  const declared = await checked(design("waits=2"));
  await declared.page.locator("#report .explore-caveats", { hasText: "waits=2" }).waitFor();
  declared.calm();

  const deadlock = `cluster(nodes=2)
budget()
memory(owner=None)
def action_take():
    if my.owner is None:
        my.owner = me
def always_own(everyone):
    return all(n.owner in (None, n.id) for n in everyone)
`;
  const stuck = await checked(`protocol written\npace by-hand\nprogram\n${deadlock}`);
  const address = await stuck.page.getByRole("link", { name: "Open such a run" }).getAttribute("href");
  stuck.calm();
  const { pathname, search, hash } = new URL(address);
  const { page, calm } = await open(browser, server.address, search + hash, STILL);
  assert.deepEqual([pathname, search], [new URL(page.url()).pathname, "?lang=en"]);
  await seekEnd(page);
  await page.getByText("No action is possible now.").waitFor();
  calm();
});

test("a limit of the simulator stands above every verdict on the run", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en", STILL);
  const flood = `cluster(nodes=2)
def on_start():
    send(me, Grow())
def on_Grow(sender):
    send(me, Grow())
    send(me, Grow())
def always_two(everyone):
    return len(everyone) == 2
`;
  await openText(page, `protocol written\nrun 300\nprogram\n${flood}`);
  await seekEnd(page);
  for (const panel of ["rules", "checks", "consistency"]) {
    await showPanel(page, panel);
    await page.locator(`.panel.${panel} .warn`, { hasText: "The simulator lost messages" }).waitFor();
  }
  calm();
});

test("the editor's check of each design that it offers gives the command line's report", () => {
  const root = new URL("../../", import.meta.url);
  const { designs } = JSON.parse(readFileSync(new URL("pkg/words/terms.json", root), "utf8"));
  assert.equal(designs.length, 8);
  for (const { id } of designs) {
    const run = Playground.fromText(`protocol written ${id}\n`);
    const search = (off) => {
      const explorer = Explorer.fromText(run.checkStart(off), run.checkPlan().levels[0].request);
      while (explorer.advance(10_000) === "running");
      return explorer;
    };
    const file = `content/subjects/${id}/model.py`;
    const native = JSON.parse(spawnSync(BINARY, ["explore", file, "--json"], { cwd: root }).stdout);
    const passed = search("");
    assert.deepEqual([passed.view().distinct, passed.report()], [native.distinct, native.report], id);
    const failed = search(run.descriptor().rules[0].id);
    const violated = failed.report().properties.find(({ verdict }) => verdict === "violated");
    const lasso = Playground.fromLink(failed.counterexample().link).lasso();
    assert.equal(lasso?.property, violated.kind === "liveness" ? violated.name : undefined, id);
  }
});
