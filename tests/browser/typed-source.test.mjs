// Source code that somebody typed is never lost, and the keyboard finds it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { act, openScenario, openText, ready } from "./internals.mjs";
import { browser, open, openGallery, server, showPanel, STILL, useBrowser, works } from "./lib.mjs";
import { holdReplays } from "./time.mjs";

useBrowser();

const ELECTION = "?scenario=written/election";
const FLOOD =
  "def on_start():\n    broadcast(Ping())\ndef on_Ping(sender):\n    for i in range(1000):\n        broadcast(Ping())\n";

const line = (page, words) => page.locator(".cm-line", { hasText: words }).first();
const tab = async (context, query) => (await open(context, server.address, query)).page;

/** Opens the editor with the keyboard, which leaves the cursor in it. */
async function edit(page) {
  await page.mouse.move(300, 300);
  await page.getByRole("button", { name: "Edit protocol" }).press("Enter");
  await page.locator(".cm-content:focus").waitFor();
}

async function openSaved(page, isStored = true) {
  await openGallery(page);
  await page.locator(".own-run").first().click();
  if (isStored) await page.waitForFunction(() => history.state?.work);
}

test("two tabs keep their drafts, clicked runs do not push them out, and full storage is told", async () => {
  const context = await browser.newContext(STILL);
  const one = await tab(context, ELECTION);
  await edit(one);
  await one.keyboard.insertText("(first\n");
  const two = await tab(context, "");
  await openSaved(two);
  await edit(two);
  await two.keyboard.insertText("(second\n");
  await one.waitForFunction(() => Object.values(localStorage).some((kept) => kept.includes("(second")));
  await one.keyboard.insertText("(third\n");
  await two.reload();
  await ready(two);
  await edit(two);
  await line(two, "(second").waitFor();
  assert.equal(await line(two, "(third").count(), 0);

  await two.evaluate(() => {
    for (let count = 1; count <= 25; count++) {
      const saved = { link: "", text: "protocol raft\n", title: { en: "Clicked" }, savedAt: Date.now() + count };
      localStorage.setItem(`consensus-playground.work.${count}`, JSON.stringify(saved));
    }
  });
  await openScenario(two, "raft/figure-7");
  await act(two, { type: "crash", node: 0 });
  await two.waitForFunction(() => Object.keys(localStorage).filter((name) => name.includes(".work.")).length === 22);
  const drafts = (await works(two)).flatMap(({ drafts }) => drafts?.protocol?.match(/^\(\w+$/gm).join("") ?? []);
  assert.deepEqual(drafts, ["(first(third", "(second(first"]);

  await one.evaluate(() => {
    for (let size = 1 << 22, count = 0; size >= 1; count++) {
      try {
        localStorage.setItem(`other-${count}`, "x".repeat(size));
      } catch {
        size >>= 1;
      }
    }
  });
  await one.keyboard.insertText(`(${"fourth".repeat(9)}\n`);
  await one.getByText("The browser does not keep your work").waitFor();
  await one.getByText("The browser cannot save this code.").waitFor();
  await openScenario(one, "raft/figure-7");
  await openSaved(one, false);
  await edit(one);
  await line(one, "(fourthfourth").waitFor();
  await context.close();
});

test("a costly draft is saved before it runs, shown when it is opened again, and can be stopped", async () => {
  const context = await browser.newContext(STILL);
  const first = await tab(context, ELECTION);
  await edit(first);
  await first.keyboard.press("ControlOrMeta+a");
  await first.keyboard.insertText(FLOOD);
  await first.close();
  const page = await tab(context, "");
  await openSaved(page);
  await page.evaluate(holdReplays);
  await edit(page);
  await line(page, "range(1000)").waitFor();
  await page.getByRole("button", { name: "Stop" }).click();
  await page.getByText("The replay with this code was stopped.").waitFor();
  assert.match(await page.evaluate(() => probe.core.program()), /RequestVote/);

  // The text of a scenario may hold source code, too.
  await (await showPanel(page, "scenario")).locator(".cm-line").first().click();
  await page.keyboard.insertText("unfinished");
  await page.reload();
  await ready(page);
  await (await showPanel(page, "scenario")).locator(".cm-line", { hasText: "unfinished" }).waitFor();
  await context.close();
});

test("a task's cursor starts in the gap, its lesson offers the saved answer, and links say what they hold", async () => {
  const context = await browser.newContext(STILL);
  const first = await tab(context, "?lesson=write-a-vote");
  await line(first, "#: answer").waitFor();
  await first.locator("#panel-protocol").focus();
  while ((await first.locator(".cm-content:focus").count()) === 0) await first.keyboard.press("Tab");
  await first.keyboard.type("mine = 1");
  await line(first, /^ {4}mine = 1$/).waitFor();
  await first.close();
  const page = await tab(context, "?lesson=write-a-vote");
  await page.getByText("Open your answer").click();
  await line(page, "mine = 1").waitFor();
  await page.waitForFunction(() => probe.core.program().includes("mine = 1"));
  await page.getByRole("button", { name: "Link", exact: true }).click();
  await page.getByText("contain the answer in the task's gaps").waitFor();
  await openText(
    page,
    "protocol written\nprogram\n#: task Start.\ndef on_start():\n    #: solution\n    pass\n    #: end\n",
  );
  await page.getByText("contain the task's solution").waitFor();
  await context.close();
});

test("code without a last line break opens again, and Undo keeps it", async () => {
  const context = await browser.newContext(STILL);
  const page = await tab(context, ELECTION);
  await edit(page);
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText("# mine");
  await page.waitForFunction(() => probe.core.program().endsWith("# mine") && location.hash.length > 9);
  const other = await tab(context, `#${await page.evaluate(() => probe.core.link(true).replace(/^#/, ""))}`);
  assert.match(await other.evaluate(() => probe.core.program()), /# mine$/);
  await other.close();

  await page.keyboard.insertText("\n(unfinished");
  await page.getByRole("button", { name: /^Undo/ }).click();
  await page.waitForFunction(() => !probe.core.program().includes("# mine"));
  await page.keyboard.press("Shift");
  await page.locator(".cm-content").click();
  await page.keyboard.insertText("(later");
  const drafts = (await works(page)).map(({ drafts }) => drafts?.protocol?.match(/\((unfinished|later)/)[1]);
  assert.deepEqual(drafts.sort(), ["later", "unfinished"]);
  await context.close();
});

test("no panel passes off the last code that ran as the editor's, or its invariants as all", async () => {
  const context = await browser.newContext(STILL);
  const page = await tab(context, ELECTION);
  const source = "memory(n = 0)\ndef on_start():\n    broadcast(Ping())\ndef on_Ping(sender):\n    my.n = 1\n";
  await openText(page, `protocol written\nnodes 2\nprogram\n${source}def always_few(nodes):\n    return True\n`);
  await edit(page);
  await page.getByRole("button", { name: "Break it" }).click();
  await page.getByText("Nothing found within this budget", { exact: true }).waitFor();
  await edit(page);
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText(
    "def invariant_zero(nodes):\n    return False\ndef eventually_so(nodes):\n    return True\n",
  );
  await page.waitForFunction(() => probe.core.program().includes("invariant_zero"));
  await page.keyboard.insertText("(");
  await page.locator('[data-do="break"][aria-disabled="true"]').waitFor();
  await (await showPanel(page, "share")).getByText("The code in the editor has not run").waitFor();
  await edit(page);
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.press("Backspace");
  const explore = await showPanel(page, "explore");
  await explore.locator("button[type=submit]").waitFor();
  assert.doesNotMatch(await explore.innerText(), /Nothing found/);
  const checks = await showPanel(page, "checks");
  await checks.getByText("Nothing calls or reads invariant_zero.").waitFor();
  assert.match(await checks.innerText(), /also declares liveness/);
  assert.doesNotMatch(await checks.innerText(), /all hold/);
  await context.close();
});
