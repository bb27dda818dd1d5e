// The time from an edit of SQL to the picture with all six levels, and to the result of trying every order. Prints a
// line of JSON for each figure. PLAYGROUND_BINARY names the server, CHROMIUM_PATH the browser.
import { chromium } from "playwright-core";
import { median, print } from "./figures.mjs";
import { serve } from "./server.mjs";

const EDITS = 15;
/** Longer than all that follows an edit, so that the next one finds the page at rest. */
const REST_MS = 900;

/** Transfers in a ring, each of five statements. @param {number} connections */
function transfers(connections) {
  const lines = ["CREATE TABLE accounts (id INT PRIMARY KEY, owner INT, balance INT);"];
  lines.push("CREATE INDEX by_owner ON accounts (owner);");
  lines.push("INSERT INTO accounts VALUES (1, 10, 100), (2, 20, 100), (3, 30, 100);");
  for (let from = 1; from <= connections; from++) {
    const statements = [
      "BEGIN",
      `SELECT balance FROM accounts WHERE owner = ${10 * from} FOR UPDATE`,
      `UPDATE accounts SET balance = :balance - 5 WHERE id = ${from}`,
      `UPDATE accounts SET balance = balance + 5 WHERE id = ${(from % connections) + 1}`,
      "SELECT SUM(balance) FROM accounts",
      "COMMIT",
    ];
    lines.push(...statements.map((statement) => `T${from}: ${statement};`));
  }
  return lines.join("\n");
}

/** Runs in the page: gives the times from the next edit to the two layouts. */
function watch() {
  const app = /** @type {any} */ (globalThis).consensusPlayground;
  const former = app.run.playground;
  let [start, levels] = [0, 0];
  addEventListener("beforeinput", () => (start = performance.now()), { capture: true, once: true });
  /** @type {any} */ (globalThis).times = new Promise((resolve) => {
    const off = app.on("layout", (/** @type {any} */ { data }) => {
      if (app.run.playground === former) return;
      levels ||= performance.now() - start;
      if (!data.orders) return;
      off();
      resolve({ levels, orders: performance.now() - start, text: data.orders.text });
    });
  });
}

const { server, address } = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM_PATH });
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });
  await page.goto(`${address}?lang=en&scenario=sql/your-own`);
  await page.locator(".cm-line", { hasText: "CREATE TABLE" }).click();
  for (const connections of [2, 3]) {
    const samples = [];
    for (let edit = 0; edit < EDITS; edit++) {
      await page.waitForTimeout(REST_MS);
      await page.keyboard.press("ControlOrMeta+a");
      await page.evaluate(watch);
      await page.keyboard.insertText(`${transfers(connections)}\n-- ${edit}`);
      samples.push(await page.evaluate(() => /** @type {any} */ (globalThis).times));
    }
    const name = `${connections} transactions of five statements`;
    print(`${name}: all six levels`, median(samples.map(({ levels }) => levels)), "ms", "");
    print(`${name}: every order`, median(samples.map(({ orders }) => orders)), "ms", samples[0].text);
  }
} finally {
  await browser.close();
  server.kill();
}
