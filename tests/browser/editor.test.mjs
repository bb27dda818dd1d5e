// People write their own protocol: from the landing page to a changed rule, the promise that it breaks and a link to
// that; a friend opens the link and edits on. What is typed replays the run, and none of it is lost.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { openScenario, openText, ready, seek, state } from "./internals.mjs";
import {
  browser,
  fromNodeMenu,
  keptWorks,
  open,
  openNewRun,
  scrollToLine,
  server,
  showPanel,
  useBrowser,
} from "./lib.mjs";

useBrowser();

const LAPTOP = { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, reducedMotion: "reduce" };
const ELECTION = "?lang=en&scenario=written/election";

/** The line of the editor that has these words. */
const line = (page, words) => page.locator(".cm-line", { hasText: words }).first();
const said = (page, words) => page.locator(".protocol-foot p").filter({ hasText: words }).waitFor();
const program = (page) => page.evaluate(() => probe.core.program());

/** Opens the editor as a person does. */
async function edit(page) {
  await page.mouse.move(300, 300);
  await page.getByRole("button", { name: "Edit protocol" }).click();
  await line(page, "on_start").waitFor();
}

/** Goes to the end of a line with the keyboard, and types. */
async function typeBehind(page, words, text) {
  await (await scrollToLine(page, words)).click();
  // The first press stops where a long line wraps.
  for (const key of ["End", "End"]) await page.keyboard.press(key);
  await page.keyboard.type(text);
}

/** The link in the panel's field, as it is sent to a friend. */
async function linkOf(page) {
  const field = page.getByRole("textbox", { name: "Link to this run", exact: true });
  await field.waitFor();
  return field.inputValue();
}

test("from the landing page to a changed rule, its broken promise and a link, and a friend edits on @short", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en", LAPTOP);
  await openNewRun(page);
  const form = page.locator("dialog.new-run[open]");
  // Start is pressed before the interpreter has come: the run must not keep the five nodes of the former one.
  let release;
  const pressed = new Promise((resolve) => (release = resolve));
  await page.route("**/protocol_written.wasm", (route) => pressed.then(() => route.continue()));
  await form.getByRole("radio", { name: /^A protocol of your own/ }).check();
  await form.getByRole("button", { name: "Start" }).click();
  release();
  await scrollToLine(page, "is_free = ");
  assert.equal(await page.evaluate(() => probe.frame.nodes.length), 3);

  await typeBehind(page, "is_free = ", " or True");
  await idle(page);
  await said(page, "the same things happen");
  await page.getByRole("button", { name: "Break it" }).click();
  const card = page.locator("#card:not([hidden])");
  // Runs in which nothing moves by itself are played by hand.
  await page.locator("#side[hidden]").waitFor({ state: "attached" });
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await card.waitFor();
  assert.match(await card.innerText(), /No two nodes lead in the same term/);
  assert.match(await page.locator("#sentence").innerText(), /have both won term 1/);
  const broken = await state(page);
  assert.ok(broken.index <= 6, `${broken.index} steps`);
  await page.locator("#share").click();
  const link = await linkOf(page);
  calm();

  const friend = await open(browser, link, "", LAPTOP);
  await friend.page.locator("#card").getByRole("button", { name: "Change the protocol" }).click();
  await scrollToLine(friend.page, "is_free = ");
  assert.match(await program(friend.page), /rule\("one-vote-a-term"\) or True\n/);
  await typeBehind(friend.page, "is_free = ", "");
  for (const _ of " or True") await friend.page.keyboard.press("Backspace");
  await said(friend.page, /^From step \d on the run goes another way/);
  assert.doesNotMatch(await program(friend.page), /or True/);
  const checks = await friend.page.evaluate(() => probe.frame.checks);
  assert.deepEqual(
    checks.filter(({ violated }) => violated),
    [],
  );
  friend.calm();
  await friend.page.close();
  await page.close();
});

test("on a phone one reads, changes a number, switches a rule off and breaks a promise", async () => {
  const { page, calm } = await open(browser, server.address, ELECTION, PHONE);
  await page.touchscreen.tap(200, 420);
  await page.getByRole("button", { name: "Edit protocol" }).tap();
  await page.getByRole("button", { name: "150", exact: true }).first().tap();
  await page.getByRole("button", { name: "Number in line 10: more" }).tap();
  await said(page, "From step 1 on the run goes another way");
  assert.match(await program(page), /def on_start\(\):\n {4}set_timer\("election", 160, 300\)/);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0);
  await page.getByRole("button", { name: "Close the panel" }).tap();

  await page.locator("#rules").tap();
  await page.getByRole("switch", { name: /A node votes once a term/ }).tap();
  await page.getByRole("button", { name: "Close the panel" }).tap();
  await page.getByRole("button", { name: "Edit protocol" }).tap();
  await page.getByRole("button", { name: "Break it" }).tap();
  await page.locator("#side[hidden]").waitFor({ state: "attached" });
  await page.getByRole("button", { name: "Play", exact: true }).tap();
  const card = page.locator("#card:not([hidden])");
  await card.waitFor();
  assert.match(await card.innerText(), /This rule was off: A node votes once a term/);
  await page.locator("#share").tap();
  assert.match(await linkOf(page), /#v1\./);
  calm();
  await page.close();
});

test("a mistake is said below its line, the last code that ran stays, and what was typed outlives all", async () => {
  const { page, calm } = await open(browser, server.address, ELECTION, LAPTOP);
  await seek(page, 12);
  await edit(page);
  const before = await state(page);
  await typeBehind(page, "my.leader = sender", "r");
  await said(page, "Line 56 has a mistake. The stage shows the last code that ran.");
  assert.match(await page.locator(".cm-problem").innerText(), /there is no “senderr” here; did you mean “sender”\?/);
  assert.equal(await page.locator(".cm-wrong").innerText(), "senderr");
  const after = await state(page);
  assert.deepEqual([after.index, after.fingerprint], [before.index, before.fingerprint]);

  await keptWorks(page);
  const typed = async () => {
    await scrollToLine(page, "senderr");
    await page.locator(".cm-wrong").filter({ hasText: "senderr" }).waitFor();
  };
  // The address has the name of the work by then.
  await page.waitForFunction(() => history.state?.work);
  await page.reload();
  await ready(page);
  await edit(page);
  await typed();
  // Another run, and back.
  await openScenario(page, "raft/leader-election");
  await page.locator("#side").waitFor({ state: "hidden" });
  await page.goBack();
  await page.getByRole("button", { name: "Edit protocol" }).click();
  await typed();
  await page.locator(".protocol-foot .link").click();
  await page.keyboard.press("End");
  await page.keyboard.press("Backspace");
  await page.locator(".cm-problem").waitFor({ state: "detached" });
  assert.equal((await state(page)).fingerprint, before.fingerprint);
  calm();
  await page.close();
});

test("a change replays the run it was made on, however often the text changes, and is taken back", async () => {
  const { page, calm } = await open(browser, server.address, ELECTION, LAPTOP);
  await seek(page, 12);
  const before = await state(page);
  await edit(page);
  // Nobody hears of the candidate, so little happens; with its question all is as it was.
  await (await scrollToLine(page, "broadcast(RequestVote")).click();
  await page.keyboard.press("Home");
  await page.keyboard.type("# ");
  await said(page, "From step 2 on the run goes another way");
  assert.ok((await state(page)).length < before.length);
  await page.keyboard.press("Backspace");
  await page.keyboard.press("Backspace");
  await said(page, "the same things happen");
  const again = await state(page);
  assert.deepEqual([again.index, again.length, again.fingerprint], [before.index, before.length, before.fingerprint]);
  await page.keyboard.type("# ");
  await said(page, "From step 2 on the run goes another way");
  await page.getByRole("button", { name: "Undo" }).click();
  await line(page, /^ {4}broadcast\(RequestVote/).waitFor();
  assert.equal((await state(page)).fingerprint, before.fingerprint);
  calm();
  await page.close();
});

test("names are completed, Tab indents, and Escape and Tab lead out of the text", async () => {
  const { page, calm } = await open(browser, server.address, ELECTION, { ...LAPTOP, clock: true });
  const asked = [];
  page.on("request", (request) => asked.push(new URL(request.url()).pathname));
  await page.mouse.move(300, 300);
  await page.locator("#rules").hover();
  await idle(page);
  assert.ok(!asked.some((path) => path.includes("codemirror")), "the editor comes when it is opened");
  await edit(page);
  assert.ok(asked.some((path) => path.includes("codemirror")));
  await typeBehind(page, "my.leader = sender", "\nmy.vot");
  await page.locator(".cm-tooltip-autocomplete li", { hasText: "voted_for" }).waitFor();
  // The list ignores keys in its first 75 ms.
  await page.clock.runFor(100);
  await page.keyboard.press("Enter");
  await line(page, /^ {8}my\.vot(es|ed_for)$/).waitFor();
  await page.keyboard.press("Home");
  await page.keyboard.press("Tab");
  await line(page, /^ {12}my\.vot/).waitFor();
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement.closest(".protocol-foot") !== null), true);
  assert.ok(await page.locator("#side").isVisible(), "Escape leaves the panel open");
  calm();
  await page.close();
});

test("the editor completes dataclasses, their fields and modules", async () => {
  const { page, calm } = await open(browser, server.address, ELECTION, LAPTOP);
  const source = "@dataclass\nclass Ballot:\n    round: int\ndisk(best=Ballot(0))\ndef on_start():\n    pass\n";
  await openText(page, `protocol written\nprogram\n${source}`);
  await edit(page);
  for (const [typed, offered] of [
    ["Bal", "Ballot(round)"],
    ["my.best.ro", "round"],
    ["from iter", "itertools"],
  ]) {
    await typeBehind(page, "pass", `\n${typed}`);
    await page.locator(".cm-tooltip-autocomplete li", { hasText: offered }).waitFor();
    await page.keyboard.press("Escape");
  }
  calm();
  await page.close();
});

test("Break it finds a run that takes commands, and one that takes a second client", async () => {
  const { page, calm } = await open(browser, server.address, ELECTION, LAPTOP);
  for (const start of ["counter\nwithout count-once", "lock-server\nwithout one-holder"]) {
    await openText(page, `protocol written ${start}\n`);
    await page.mouse.move(300, 300);
    await page.getByRole("button", { name: "Edit protocol" }).click();
    await page.getByRole("button", { name: "Break it" }).click();
    await page.waitForFunction(() => probe.core.text().includes("expect violated"));
  }
  calm();
  await page.close();
});

test("an invariant that is false from the start stops the run there, with its card", async () => {
  const { page, calm } = await open(browser, server.address, ELECTION, { viewport: LAPTOP.viewport });
  const source = 'def on_start():\n    set_timer("t", 5)\ndef timeout_t():\n    pass\ndef always_never(nodes):\n';
  await openText(page, `protocol written\nprogram\n${source}    """Nothing is right."""\n    return False\n`);
  await page.locator("#card:not([hidden])").getByText("Nothing is right.").first().waitFor();
  await page.locator("#card").getByRole("button", { name: "Change the protocol" }).click();
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await idle(page);
  assert.equal((await state(page)).index, 0);
  assert.equal(await page.locator("#card:not([hidden])").count(), 1);
  calm();
  await page.close();
});

test("an expectation without evidence is not met, and says why in Chinese", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=zh&protocol=abd", LAPTOP);
  await openText(page, "protocol abd\ninvoke A put x 1\nrun 500\nexpect history linearizable\n");
  await page.keyboard.press("End");
  await page.locator("#rules").click();
  await page.locator("#tab-checks").click();
  await page.locator(".check-list .bad").getByText("没有哪个操作带有可能出错的结果").waitFor();
  calm();
  await page.close();
});

test("an edited example keeps its title; one that is typed over loses title and notes, and breaks no policy", async () => {
  const { page, calm } = await open(browser, server.address, ELECTION, LAPTOP);
  const told = () => page.evaluate(() => [probe.about.title.en ?? "", probe.core.notes().length > 0]);
  const before = await told();
  await edit(page);
  await typeBehind(page, "is_free = ", " or False");
  await said(page, "the same things happen");
  assert.deepEqual(await told(), before);
  assert.notEqual(before[0], "");
  await page.keyboard.press("Control+a");
  await page.keyboard.type("memory(n = 0)");
  await page.waitForFunction(() => probe.core.program().trim() === "memory(n = 0)");
  assert.deepEqual(await told(), ["", false]);
  calm();
  await page.close();
});

test("the editor names a function of the figure that fails, and the inspector names nodes", async () => {
  const { page, calm } = await open(browser, server.address, ELECTION, LAPTOP);
  const source = 'memory(leader = 1)\ndef on_start():\n    pass\nshow(table = "row")\ndef row():\n    return 1 // 0\n';
  await openText(page, `protocol written\n\nprogram\n${source}`);
  await edit(page);
  await said(page, /line 6 fails: .*zero/);
  await typeBehind(page, "1 // 0", " + 1");
  await page.keyboard.press("Shift+Home");
  await page.keyboard.type("return 1");
  await page.locator(".figure-warning").waitFor({ state: "detached" });
  await fromNodeMenu(page, 0, "More");
  const value = (within) => page.locator(`${within} > .facts td`).first().textContent();
  assert.deepEqual([await value(".panel.inspector"), await value(".source-values")], ["n2", "1"]);
  calm();
  await page.close();
});

test("a mistake in a scenario is named in the page's language, even if it quotes the words of a network failure", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=zh&protocol=raft", LAPTOP);
  await showPanel(page, "scenario");
  await page.locator(".panel.scenario .cm-content").fill("protocol raft\nwithout NetworkError\n");
  await page.getByRole("button", { name: "应用", exact: true }).click();
  const message = page.locator(".panel.scenario .editor-message", { hasText: "NetworkError" });
  assert.match(await message.innerText(), /规则/);
  assert.doesNotMatch(await message.innerText(), /there is no/);
  calm();
  await page.close();
});

test("Write a protocol opens an editor from a built-in protocol, and a run without source closes it", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en&scenario=raft/figure-8", LAPTOP);
  const panel = await showPanel(page, "protocol");
  await panel.locator(".cm-content:focus").waitFor();
  const fromMenu = await panel.locator(".cm-line").first().innerText();
  assert.ok((await panel.getByRole("button").count()) < 10);
  await panel.getByRole("button", { name: "Sample designs" }).waitFor();
  await page.evaluate(() => probe.openScenario("raft/figure-8"));
  await panel.waitFor({ state: "hidden" });
  await page.locator("#gallery").click();
  await page.locator("[data-tile=own]").click();
  assert.equal(await panel.locator(".cm-line").first().innerText(), fromMenu);
  calm();
  await page.close();
});
