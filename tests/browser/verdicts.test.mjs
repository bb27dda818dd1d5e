// A verdict belongs to one text, one start and one budget, and the page shows it beside no other.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { act, openText, seekEnd } from "./internals.mjs";
import { STILL, browser, drop, open, server, showPanel, useBrowser } from "./lib.mjs";

useBrowser();

const PHONE = { viewport: { width: 390, height: 844 } };
const OWN_SQL = "?lang=en&scenario=sql/your-own&at=4";
const TABLE = "CREATE TABLE seats (id INT PRIMARY KEY, sold INT);\nINSERT INTO seats VALUES (1, 0), (2, 0);\n";
const sale = (name, ids) =>
  ["BEGIN", ...ids.map((id) => `UPDATE seats SET sold = sold + 1 WHERE id = ${id}`), "COMMIT"]
    .map((statement) => `${name}: ${statement};\n`)
    .join("");
const REFUSED = `${TABLE}${"-- a remark\n".repeat(80)}T1: SELECT * FROM seats JOIN shows;\n`;

/** The shop ships twice if the order comes twice, unless it remembers the order. */
const SHOP = `"""An order with a retry."""
BUYER, SHOP = 0, 1
cluster(nodes=["buyer", "shop"])
budget(crashes=0, timers=0)
settings(remembers=["nothing", "orders"])
disk(ordered=False, shipped=0)

def action_order():
    if me == BUYER and not my.ordered:
        my.ordered = True
        send(SHOP, Order())
        set_timer("retry", 100)

def timeout_retry():
    send(SHOP, Order())

def on_Order(sender):
    if my.shipped == 0 or remembers == "nothing":
        my.shipped += 1

def always_shipped_once(everyone):
    return everyone[SHOP].shipped <= 1
`;
const DESIGNS = `designs("""
design Forgetful: set remembers nothing
design Careful: set remembers orders
circumstance Calm:
circumstance One retry: budget timers 1
""")
`;

const button = (page, name, pressed) => page.getByRole("button", { name, exact: true, pressed });
const editor = (page) => page.locator(".cm-content:visible");
const heading = (page, name) => page.getByRole("heading", { name });
const cells = async (page) => (await idle(page), page.locator(".designs:visible td span").allTextContents());

async function type(page, text) {
  await editor(page).locator(".cm-line").nth(3).waitFor();
  await editor(page).press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
  await idle(page);
}

async function openDesign(source, header = "") {
  const opened = await open(browser, server.address, "?lang=en", STILL);
  await openText(opened.page, `protocol written\n${header}program\n${source}`);
  return opened;
}

/** Presses Check, and returns the result's line. */
async function check(page) {
  await button(page, "Check").click();
  await idle(page);
  return page.locator(".protocol-foot [role=status] b").innerText();
}

async function explore(page, budget = {}) {
  const panel = await showPanel(page, "explore");
  for (const [kind, count] of Object.entries(budget)) await panel.locator(`#explore-${kind}`).fill(String(count));
  await panel.locator("button[type=submit]").click();
  await idle(page);
  return panel.locator(".explore-progress");
}

test("SQL that only one database reads runs at that database's default level", async () => {
  const { page, calm } = await open(browser, server.address, OWN_SQL, STILL);
  const text = TABLE + sale("T1", [1]) + sale("T2", [2]);
  await type(page, text.replaceAll("seats", '"seats"'));
  await button(page, "PostgreSQL read committed: both commit", true).waitFor();
  await button(page, "PostgreSQL serializable: both commit").click();
  await button(page, "PostgreSQL serializable: both commit", true).waitFor();
  await type(page, text.replaceAll("seats", "`seats`"));
  await button(page, "MySQL repeatable read: both commit", true).waitFor();
  calm();
});

test("the result for every order leads if the written order is harmless, also for a screen reader @short", async () => {
  const { page, calm } = await open(browser, server.address, OWN_SQL, STILL);
  await type(page, TABLE + sale("T1", [1, 2]) + sale("T2", [2, 1]));
  const caption = page.locator("#sentence .sentence-words");
  await page.locator(".sentence-words.bad", { hasText: /^Try every order: \d+ of 20 orders deadlock/ }).waitFor();
  const levels = await page.evaluate(() => probe.core.sessions().levels);
  assert.deepEqual(new Set(levels.map(({ mood }) => mood)), new Set(["neutral"]), "one order earns no tick");
  await button(page, "Show one").click();
  await caption.getByText(/^Deadlock/).waitFor();
  await type(page, TABLE + sale("T1", [1, 2]) + sale("T2", [1, 2]));
  await page.locator(".sentence-words.ok", { hasText: "none deadlocks" }).waitFor();
  await page.locator("#bar").press("Home");
  assert.match(await page.locator("#stage").ariaSnapshot(), /Try every order: .*none deadlocks/);
  calm();
});

test("the reason for refused SQL takes the place of the verdicts, after a paste, a drop and a reload", async () => {
  for (const [options, enter] of [
    [{}, (page) => type(page, REFUSED)],
    [PHONE, (page) => drop(page, "seats.sql", REFUSED)],
  ]) {
    const { page, calm } = await open(browser, server.address, OWN_SQL, { ...STILL, ...options });
    const assertRefused = async () => {
      await page.locator("#refusal").getByText("The model cannot run line 83.").waitFor();
      assert.match(await page.locator("#refusal").innerText(), /joins are not modelled/);
      assert.doesNotMatch(await page.locator("#main").ariaSnapshot(), /deadlock|both commit|every order/i);
    };
    await enter(page);
    await assertRefused();
    await page.waitForFunction(() => history.state?.work);
    await page.reload();
    await assertRefused();
    await type(page, TABLE + sale("T1", [1]) + sale("T2", [2]));
    await button(page, "MySQL repeatable read: both commit", true).waitFor();
    assert.ok(await page.locator("#refusal").isHidden());
    calm();
  }
});

test("no panel has verdicts while the source has a mistake, and the draft stays", async () => {
  const { page, calm } = await openDesign(SHOP + DESIGNS);
  await button(page, "Designs").click();
  const before = await cells(page);
  assert.equal(before.length, 4);
  await button(page, "Edit protocol").click();
  await type(page, `${SHOP}${DESIGNS}def broken(`);
  await button(page, "Designs").click();
  for (const id of ["designs", "checks", "consistency", "explore"]) {
    await showPanel(page, id);
    await page.locator("#side").getByText("The code in the editor has not run").waitFor();
    assert.ok(await page.locator(`#panel-${id}`).isHidden(), id);
  }
  await page.locator("#side").getByRole("button", { name: "Edit protocol" }).click();
  await editor(page).getByText("broken").waitFor();
  await type(page, SHOP + DESIGNS);
  await button(page, "Designs").click();
  assert.deepEqual(await cells(page), before);
  calm();
});

test("a violation of the last valid source is not shown beside a source with a mistake", async () => {
  const { page, calm } = await openDesign(SHOP.replace("timers=0", "timers=1"));
  await button(page, "Edit protocol").click();
  await check(page);
  await seekEnd(page);
  await page.locator(".to-why").waitFor();
  await type(page, `${SHOP}def broken(`);
  await page.locator(".cm-problem").waitFor();
  assert.equal(await page.locator(":is(.to-why, #card, #sentence):visible").count(), 0);
  calm();
});

test("Explore begins at the start unless the user asks otherwise, and Check keeps the budget that found a run", async () => {
  const { page, calm } = await openDesign(SHOP, "pace manual\naction n1 order\nsettle\n");
  await seekEnd(page);
  await button(page, "Edit protocol").click();
  assert.match(await check(page), /^Nothing found/);
  await button(page, "Other budget…").click();
  const from = page.getByLabel("Begin at");
  await from.selectOption("here");
  const result = await explore(page, { duplicates: 1 });
  assert.match(await result.innerText(), /^No verdict[^]*after step 2/);
  await from.selectOption("start");
  assert.equal(await result.innerText(), "");
  await explore(page);
  assert.match(await result.innerText(), /^Found[^]*after step 0/);

  await button(page, "Edit protocol").click();
  await type(page, `${SHOP}# not mended\n`);
  assert.equal(await check(page), "A counterexample was found");
  assert.equal(await (await showPanel(page, "explore")).getByLabel("Begin at").inputValue(), "start");
  calm();
});

test("Check and Explore in a cell have the cell's budget, also after edits and found runs @short", async () => {
  const { page, calm } = await openDesign(SHOP + DESIGNS);
  await button(page, "Designs").click();
  const before = await cells(page);
  await page.locator(".designs td button").click();
  await page.locator("#name").getByText("Forgetful · One retry").waitFor();
  assert.equal(await (await showPanel(page, "explore")).locator("#explore-timers").inputValue(), "1");
  await button(page, "Edit protocol").click();
  assert.equal(await check(page), "A counterexample was found");
  await type(page, SHOP.replace("crashes=0", "crashes=0, drops=1") + DESIGNS);
  assert.equal(await check(page), "A counterexample was found");
  await button(page, "Designs").click();
  assert.deepEqual(await cells(page), before);
  await button(page, "Edit protocol").click();
  await type(page, SHOP.replace(' or remembers == "nothing"', "") + DESIGNS);
  assert.match(await check(page), /^Nothing found/);
  assert.match(await page.locator("#report header h2").innerText(), /1 timer/);
  calm();
});

test("the budget of a found run does not enter the table of its source", async () => {
  const { page, calm } = await openDesign(SHOP + DESIGNS);
  await button(page, "Designs").click();
  const before = await cells(page);
  assert.match(await (await explore(page, { duplicates: 1 })).innerText(), /^Found/);
  await button(page, "Designs").click();
  assert.deepEqual(await cells(page), before);
  calm();
});

test("a pass goes with a change of the budget, a rule, a setting or the source", async () => {
  const source = SHOP.replace('remembers == "nothing"', 'remembers == "orders" or not rule("ship-once")');
  const { page, calm } = await openDesign(source.replace("timers=0", "timers=1"));
  const result = await explore(page);
  const isShown = async () => (await idle(page), (await result.innerText()).startsWith("Nothing found"));
  assert.ok(await isShown());
  await page.locator("#explore-drops").fill("2");
  assert.ok(!(await isShown()), "budget");
  await page.locator("#explore-drops").fill("0");
  assert.ok(await isShown());
  await act(page, { type: "rule", rule: "ship-once", on: false });
  assert.ok(!(await isShown()), "rule");
  await button(page, "Undo").click();
  assert.ok(await isShown());

  await button(page, "Edit protocol").click();
  assert.match(await check(page), /^Nothing found/);
  await (await showPanel(page, "settings")).getByLabel("remembers").selectOption("orders");
  await showPanel(page, "explore");
  assert.ok(!(await isShown()), "setting");
  await button(page, "Edit protocol").click();
  await idle(page);
  assert.equal(await page.getByText("Nothing found").count(), 0);
  assert.equal(await check(page), "A counterexample was found");
  await type(page, source);
  await button(page, "Undo").click();
  await idle(page);
  assert.equal(await heading(page, /^Nothing found/).count(), 0);
  calm();
});

test("the table of a scenario follows a change of its settings", async () => {
  const table = "circumstance Calm:\ncircumstance One retry: budget timers 1\n";
  const { page, calm } = await openDesign(SHOP, table);
  assert.notEqual((await cells(page))[1], "holds");
  await (await showPanel(page, "settings")).getByLabel("remembers").selectOption("orders");
  await button(page, "Designs").click();
  assert.deepEqual(await cells(page), ["holds", "holds"]);
  calm();
});
