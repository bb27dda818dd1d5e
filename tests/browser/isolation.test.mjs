// Transaction isolation: the user interleaves two transactions, and sees the same interleaving at each level.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ELEMENT, useHost, visit } from "./host.mjs";
import { state } from "./internals.mjs";
import { STILL, browser, hold, open, server } from "./lib.mjs";

useHost();

const button = (page, name, pressed) => page.getByRole("button", { name, exact: true, pressed });

test("the checker names the anomaly of the user's interleaving, which another level keeps and undo restores", async () => {
  const query = "?lang=en&scenario=written/isolation-lost-update&at=0";
  const { page, calm } = await open(browser, server.address, query, STILL);
  for (const transaction of "22112211") await button(page, `Database: step T${transaction}`).click();
  await button(page, "read committed: lost update", true).waitFor();
  await button(page, "snapshot isolation: T1 aborts", false).click();
  await button(page, "snapshot isolation: T1 aborts", true).waitFor();
  assert.equal((await state(page)).index, 8);
  await button(page, "Undo").click();
  await button(page, "read committed: lost update", true).waitFor();
  calm();
});

test("an embed switches the level by keyboard, in Chinese, before the row of actions has come", async () => {
  const attributes = 'scenario="written/isolation-write-skew" at="8" lang="zh" height="560"';
  const { page, calm } = await visit("isolation", "");
  const { release } = await hold(page, "part_design.wasm");
  await page.evaluate((markup) => (document.body.innerHTML = markup), `<${ELEMENT} ${attributes}></${ELEMENT}>`);
  await button(page, "快照隔离：写偏斜", true).waitFor();
  await button(page, "两阶段锁：T2 中止").press("Enter");
  await button(page, "两阶段锁：T2 中止", true).waitFor();
  // The focus has stayed.
  for (const key of ["Shift+Tab", "Enter"]) await page.keyboard.press(key);
  await button(page, "两阶段锁：T2 中止", false).waitFor();
  release();
  calm();
});

test("the table of anomalies opens a cell's run, and the user's run at a level that the figure does not show", async () => {
  const query = "?lang=en&scenario=written/sql-isolation-repeatable-read&at=6";
  const { page, calm } = await open(browser, server.address, query, STILL);
  await button(page, "MySQL repeatable read: lost update", true).waitFor();
  await button(page, "PostgreSQL repeatable read: T2 aborts", false).waitFor();
  await button(page, "All levels, anomalies…").click();
  await button(page, "Textbook serializable SI").click();
  await button(page, "Textbook serializable SI: T2 aborts", true).waitFor();
  await button(page, "All levels, anomalies…").press("Enter");
  await button(page, "MySQL repeatable read, PMP: occurs only if the reader also writes").click();
  await button(page, "MySQL repeatable read: phantom", true).waitFor();
  await button(page, "Undo").click();
  await button(page, "Textbook serializable SI: T2 aborts", true).waitFor();
  calm();
});

test("on a phone, a toast leaves the actions free", async () => {
  const query = "?lang=en&scenario=written/sql-isolation-deadlock&at=1";
  const viewport = { width: 390, height: 844 };
  const { page, calm } = await open(browser, server.address, query, { ...STILL, viewport });
  await button(page, "Database: step T1").click();
  await page.locator(".toast", { hasText: "Branch 2" }).waitFor();
  // The styles that raise the toast load after the first picture.
  await page.waitForFunction(() => {
    const box = (selector) => document.querySelector(selector)?.getBoundingClientRect();
    return box(".toast")?.bottom <= box(".design-node").top;
  });
  calm();
});
