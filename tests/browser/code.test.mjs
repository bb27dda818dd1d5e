// Stepping through the code, on the page and in embeds.
import assert from "node:assert/strict";
import { test } from "node:test";
import axe from "axe-core";
import { ELEMENT, framed, opened, stateOf, useHost, visit } from "./host.mjs";
import { openText } from "./internals.mjs";
import { STILL, browser, open, server } from "./lib.mjs";

useHost();

const TWO_LEADERS = "written/two-leaders";
const row = (where, text) => where.locator(".code-row", { hasText: text }).first();
const standsAt = (where, text) => where.locator(".code-row[aria-current]", { hasText: text }).waitFor();
const atStep = (page, step) => page.locator("#bar .position", { hasText: new RegExp(`^step ${step}\\b`) }).waitFor();
const press = (where, name) => where.getByRole("button", { name, exact: true }).click();

test("a user goes from a violation to the line at fault, and on to the editor", async () => {
  const { page, calm } = await open(browser, server.address, `?lang=en&scenario=${TWO_LEADERS}&at=6`, STILL);
  await page.keyboard.press("i");
  await page.locator(".code-title", { hasText: "Violated: always_" }).waitFor();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowLeft");
  await standsAt(page, "is_free =");
  assert.deepEqual(await row(page, "is_free =").locator("small").allTextContents(), [
    "False, because n1 ≠ None",
    "False, because n1 ≠ n2",
    "True, because the rule is off",
  ]);
  assert.match(await row(page, "if term > my.term").innerText(), /not taken, because 1 ≤ 1/);
  assert.match(await page.locator(".code-summary").innerText(), /voted_for n1 → n2\s*Sent\s*Vote\(1, True\) to n2/);
  await page.evaluate(axe.source);
  assert.deepEqual(await page.evaluate(async () => (await axe.run("#side")).violations), []);

  await press(page, "voted_for n1 → n2");
  await standsAt(page, "None → n1");
  await row(page, "my.voted_for = sender").click();
  await standsAt(page, "n1 → n2");
  await atStep(page, 4);

  for (let line = 0; line < 3; line++) await page.keyboard.press("ArrowDown");
  await standsAt(page, "def on_Vote");
  await atStep(page, 5);
  await press(page, "Previous line (↑)");
  await standsAt(page, "send(sender");
  await atStep(page, 4);

  await page.locator(".code-fold").first().click();
  await page.keyboard.press("Shift+ArrowDown");
  await page.keyboard.press("Enter");
  await page.getByText("No handler runs line 1.").waitFor();
  await press(page, "Edit");
  await page.locator(".cm-activeLine", { hasText: "send(sender" }).waitFor();
  calm();
});

test("running to a line adds steps that can be undone, and none that a quiz hides", async () => {
  const { page, calm } = await open(browser, server.address, `?lang=en&scenario=${TWO_LEADERS}&at=4`, STILL);
  await page.keyboard.press("i");
  await row(page, "if granted").click();
  await row(page, "def on_RequestVote").click();
  await standsAt(page, "def on_RequestVote");
  await page.locator("#name .undo").click();
  await page.locator("#bar").getByText("step 6", { exact: true }).waitFor();

  await page.keyboard.press("Home");
  await atStep(page, 0);
  await page.locator("#header [aria-haspopup=dialog]").last().click();
  await page.getByRole("menuitem", { name: "Ask me what happens next" }).click();
  await page.locator(".quiz").waitFor();
  await page.keyboard.press("i");
  await page.locator(".code-fold").last().click();
  await row(page, "def on_Heartbeat").click();
  await page.getByText("in the steps revealed so far").waitFor();
  calm();
});

test("a built-in protocol shows the rule that decided and the changed fields", async () => {
  const query = "?lang=en&scenario=paxos/late-accept-without-the-rule&at=11";
  const { page, calm } = await open(browser, server.address, query, STILL);
  await page.keyboard.press("i");
  await page.locator(".code-rules", { hasText: "On: learn only when chosen" }).waitFor();
  await press(page, "role preparing → proposing");
  await page.locator(".code-field ins", { hasText: "preparing" }).waitFor();
  calm();
});

test("the end of a livelock opens at its liveness property", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en", STILL);
  const source = `memory(on=False)
def action_flip():
    my.on = not my.on
def eventually_always_on(everyone):
    return all(node.on for node in everyone)
`;
  const steps = "pace by-hand\nloop\naction n1 flip\naction n1 flip";
  await openText(page, `protocol written\nnodes 1\n${steps}\nprogram\n${source}`);
  await page.keyboard.press("End");
  await page.keyboard.press("i");
  await page.locator(".code-title", { hasText: "Violated: eventually_always_on" }).waitFor();
  await standsAt(page, "with node = n1");
  calm();
});

const LOOP = `protocol written
nodes 1
program # stepped
memory(text = "")
def on_start():
    for number in range(2):
        if number == 0:
            my.text = "&lt;b>"
`;

test("embeds fetch and show the code when they are asked to, also under trusted types", async () => {
  const headers = { "content-security-policy": "require-trusted-types-for 'script'; trusted-types 'none'" };
  const body = `<${ELEMENT} scenario="${TWO_LEADERS}" at="4" controls="watch"></${ELEMENT}>`;
  const { page, fetched, calm } = await visit("code", body, { headers });
  await opened(page);
  assert.deepEqual(
    fetched.filter((path) => /[/_.]code\./.test(path)),
    [],
  );
  await page.locator(ELEMENT).evaluate((element) => element.setAttribute("code", ""));
  await row(page, "def on_RequestVote").click();
  await page.getByText("The run ends before").waitFor();
  await press(page, "voted_for n1 → n2");
  assert.equal((await stateOf(page)).index, 3);
  await page.locator(ELEMENT).evaluate((element) => element.removeAttribute("code"));
  await page.locator("[part=code]").waitFor({ state: "hidden" });
  calm();
});

test("an embed keeps the styles of its code when those of its menus come later", async () => {
  const { page, calm } = await visit("styles", `<${ELEMENT} scenario="${TWO_LEADERS}" at="4"></${ELEMENT}>`);
  await opened(page);
  // The sheet of the menus is the next one to be parsed.
  await page.evaluate(() => {
    const { replace } = CSSStyleSheet.prototype;
    CSSStyleSheet.prototype.replace = function (text) {
      CSSStyleSheet.prototype.replace = replace;
      return new Promise((resolve) => (globalThis.release = () => resolve(replace.call(this, text))));
    };
  });
  await page.locator('[data-endpoint="0"]').click();
  await page.waitForFunction(() => globalThis.release);
  await page.locator(ELEMENT).evaluate((element) => element.setAttribute("code", ""));
  await standsAt(page, "is_free =");
  const display = () => page.locator(".code-viewer").evaluate((viewer) => getComputedStyle(viewer).display);
  assert.notEqual(await display(), "block");
  await page.evaluate(() => globalThis.release());
  await page.getByRole("menuitem").first().waitFor();
  assert.notEqual(await display(), "block");
  calm();
});

test("a block of code shows one iteration of a loop at a time, and a frame speaks Chinese", async () => {
  const block = `<pre><code class="language-consensus">${LOOP}</code></pre>`;
  const { page, calm } = await visit("loop", block + framed(`?scenario=${TWO_LEADERS}&at=4&code&lang=zh`));
  await standsAt(page, "'' → '<b>'");
  await press(page, "Next line (↓)");
  await standsAt(page, "iteration 2 of 2");
  assert.match(await row(page, "if number").innerText(), /not taken/);
  assert.doesNotMatch(await row(page, "my.text =").innerText(), /→/);
  await standsAt(page.frameLocator("#frame"), "规则已关闭");
  calm();
});
