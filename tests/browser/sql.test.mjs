// Pasted SQL: the editor, the levels, the server's choices, every order, and a dropped file.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ELEMENT, useHost, visit } from "./host.mjs";
import { idle } from "./idle.mjs";
import { state } from "./internals.mjs";
import { STILL, browser, open, server } from "./lib.mjs";

useHost();

const OWN = "?lang=en&scenario=sql/your-own&at=4";
const JOIN = "T1: SELECT * FROM stock JOIN orders;";
const OVERSELL = readFileSync("tests/command/sql/oversell.sql", "utf8");
const button = (page, name, pressed) => page.getByRole("button", { name, exact: true, pressed });
const editor = (page) => page.locator("#panel-script .cm-content");
const typed = async (page) => (await editor(page).locator(".cm-line").allTextContents()).join("\n");
const caption = (page, text) => page.locator("#sentence").getByText(text).waitFor();

async function paste(page, text) {
  await editor(page).getByText("CREATE").first().waitFor();
  await editor(page).press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
}

async function openCell(page, cell, level) {
  await button(page, "All levels, anomalies…").press("Enter");
  await button(page, cell).click();
  await button(page, level, true).waitFor();
}

async function undoTo(page, text) {
  await button(page, "Undo").click();
  await editor(page).getByText("stock").first().waitFor();
  assert.equal(await typed(page), text);
}

test("pasted SQL runs at all levels, and a refused clause keeps the text @short", async () => {
  const { page, calm } = await open(browser, server.address, OWN, STILL);
  await button(page, "MySQL repeatable read: deadlock", true).waitFor();
  await paste(page, OVERSELL);
  await button(page, "MySQL repeatable read: stale read", true).waitFor();
  await button(page, "PostgreSQL repeatable read: T2 must retry", false).click();
  await button(page, "PostgreSQL repeatable read: T2 must retry", true).waitFor();
  await editor(page).press("ControlOrMeta+End");
  await page.keyboard.insertText(JOIN);
  await page.locator(".cm-problem").getByText("joins are not modelled").waitFor();
  await button(page, "Undo").click();
  await idle(page);
  assert.equal(await typed(page), OVERSELL + JOIN);
  calm();
});

test("the table of anomalies opens a cell's run, and Undo brings the pasted SQL back", async () => {
  const { page, calm } = await open(browser, server.address, OWN, STILL);
  await paste(page, OVERSELL);
  await button(page, "MySQL repeatable read: stale read", true).waitFor();
  await button(page, "All levels, anomalies…").click();
  await button(page, "MySQL read uncommitted").click();
  await page.getByRole("button", { name: /^MySQL read uncommitted: /, pressed: true }).waitFor();
  assert.equal(await typed(page), OVERSELL);
  await openCell(page, "PostgreSQL read committed, P4: occurs", "PostgreSQL read committed: lost update");
  await openCell(page, "MySQL repeatable read, G2: occurs", "MySQL repeatable read: write skew");
  await editor(page).getByText("42").first().waitFor();
  await undoTo(page, OVERSELL);
  calm();
});

test("a refused text and an edit stay with their own SQL when a cell's run comes and goes", async () => {
  const { page, calm } = await open(browser, server.address, OWN, STILL);
  const append = async (text) => {
    await editor(page).press("ControlOrMeta+End");
    await page.keyboard.insertText(text);
  };
  const openLostUpdate = async () => {
    await openCell(page, "MySQL read committed, P4: occurs", "MySQL read committed: lost update");
    await editor(page).getByText("value").first().waitFor();
    assert.doesNotMatch(await typed(page), /stock/);
  };
  await paste(page, OVERSELL);
  await button(page, "MySQL repeatable read: stale read", true).waitFor();
  await openLostUpdate();
  await append("T1: SELEC");
  await page.locator(".cm-problem").waitFor();
  await undoTo(page, OVERSELL);
  await openLostUpdate();
  await append("T3: SELECT 7;");
  await page.getByRole("button", { name: /^MySQL read committed/, pressed: true }).waitFor();
  await caption(page, /T3/);
  await button(page, "All levels, anomalies…").click();
  await page.locator(".anomalies").waitFor();
  assert.equal(await button(page, "Back to the run before").count(), 0);
  await page.keyboard.press("Escape");
  await button(page, "Undo").click();
  await editor(page).getByText("T3").waitFor({ state: "detached" });
  await undoTo(page, OVERSELL);
  calm();
});

test("the other victim, an order without a deadlock and an early statement each give their run", async () => {
  const { page, calm } = await open(browser, server.address, OWN, STILL);
  await button(page, "Show the next").click();
  await caption(page, /T1 gets error 1213/);
  await button(page, "Show one that does not").click();
  await button(page, "MySQL repeatable read: both commit", true).waitFor();
  await button(page, "Show one").click();
  await caption(page, /^Deadlock/);
  await page.keyboard.press("Home");
  await page.getByRole("button", { name: /^Let T2 send SELECT/ }).click();
  await caption(page, "T2 gets no rows");
  assert.equal((await state(page)).index, 1);
  calm();
});

test("an edit survives a reload, and its address opens in another browser", async () => {
  const { page, calm } = await open(browser, server.address, OWN, STILL);
  await paste(page, OVERSELL);
  await button(page, "MySQL repeatable read: stale read", true).waitFor();
  await page.waitForFunction((link) => location.hash === `#${link}`, await page.evaluate(() => probe.link()));
  const other = await open(browser, page.url(), "", STILL);
  await page.reload();
  for (const each of [page, other.page]) {
    await button(each, "MySQL repeatable read: stale read", true).waitFor();
    await editor(each).getByText("stock").first().waitFor();
    assert.equal(await typed(each), OVERSELL);
  }
  calm();
  other.calm();
});

test("a dropped file opens in the editor, at a level whose database can read it", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en", STILL);
  const text = readFileSync("tests/command/sql/upsert-on-conflict.sql", "utf8");
  const dataTransfer = await page.evaluateHandle((content) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([content], "upsert.sql"));
    return transfer;
  }, text);
  await page.dispatchEvent("body", "drop", { dataTransfer });
  await page.getByRole("button", { name: /^PostgreSQL/, pressed: true }).waitFor();
  await page.getByRole("button", { name: /^MySQL serializable: refuses line/ }).waitFor();
  assert.equal(await typed(page), text);
  calm();
});

test("an embed switches the level in Chinese", async () => {
  const { page, calm } = await visit("sql", `<${ELEMENT} scenario="sql/your-own" at="4" lang="zh"></${ELEMENT}>`);
  await button(page, "MySQL 可重复读：死锁", true).waitFor();
  await button(page, "PostgreSQL 可串行化：T2 提交失败").click();
  await button(page, "PostgreSQL 可串行化：T2 提交失败", true).waitFor();
  calm();
});

test("a link whose text is unclear opens with that text and the question", async () => {
  const link = readFileSync("tests/command/sql/unclear-heading.link", "utf8").trim();
  const { page, calm } = await open(browser, server.address, `?lang=en${link}`, STILL);
  await page.locator("#refusal").getByText("it is unclear whether this line switches").waitFor();
  assert.match(await typed(page), /-- Meanwhile/);
  calm();
});
