// Files that are not UTF-8: every page asks for the encoding, and reads the file with it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { comparisonReady } from "./internals.mjs";
import { STILL, browser, drop, open, server, useBrowser } from "./lib.mjs";

useBrowser();

/** @param {string} text with one character for each byte */
const bytes = (text) => Buffer.from(text, "latin1");
const GBK = "\xd3\xe0\xb6\xee";
/** MySQL takes “Олег” and “олег” for one key. The same bytes in GBK are two different keys. */
const RUSSIAN = bytes(`CREATE TABLE users (name VARCHAR(9) PRIMARY KEY);
T1: INSERT INTO users VALUES ('\xce\xeb\xe5\xe3');
T2: INSERT INTO users VALUES ('\xee\xeb\xe5\xe3');
`);

const dialogOf = (page) => page.getByRole("dialog", { name: /UTF-8/ });

async function choose(page, encoding) {
  await dialogOf(page).getByRole("combobox").selectOption(encoding);
  await dialogOf(page)
    .getByRole("button", { name: /^(Open|打开)$/ })
    .click();
}

test("Russian SQL waits for its encoding, and keeps its duplicate key @short", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=en", STILL);
  await drop(page, "users.sql", [...RUSSIAN]);
  const dialog = dialogOf(page);
  await dialog.getByText("line 2, column 32").waitFor();
  assert.ok(await dialog.getByRole("button", { name: "Open" }).isDisabled());
  await dialog.getByRole("combobox").selectOption("windows-1251");
  await dialog.getByRole("status").getByText("'Олег'").waitFor();
  await dialog.getByRole("button", { name: "Open" }).click();
  await page.getByRole("button", { name: /^MySQL repeatable read: .*duplicate key/ }).waitFor();
  await page.locator(".cm-content", { hasText: "'олег'" }).waitFor();
  calm();
  await page.close();
});

test("invalid bytes and Cancel open nothing, in Chinese", async () => {
  const { page, calm } = await open(browser, server.address, "?lang=zh", STILL);
  const table = [...bytes("client;call;return;do;key;found\r\nA;1;2;read;x;caf\xe9\r\n")];
  await drop(page, "history.csv", table);
  const dialog = dialogOf(page);
  await dialog.getByLabel("编码").selectOption("gb18030");
  await dialog.getByRole("alert").getByText("第 2 行第 17 列").waitFor();
  assert.ok(await dialog.getByRole("button", { name: "打开" }).isDisabled());
  await dialog.getByLabel("编码").selectOption("windows-1252");
  await dialog.getByRole("button", { name: "取消" }).click();
  await idle(page);
  assert.equal(await page.locator("#history h2, .toast").count(), 0);
  await drop(page, "history.csv", table);
  await choose(page, "windows-1252");
  await page.locator("#history h2", { hasText: "café" }).waitFor();
  calm();
  await page.close();
});

test("the editor does not insert a file that is dropped on it", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=sql/your-own&lang=en", STILL);
  const editor = page.locator(".cm-content").first();
  const before = await editor.innerText();
  const dataTransfer = await page.evaluateHandle(
    (content) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([new Uint8Array(content)], "users.sql"));
      return transfer;
    },
    [...RUSSIAN],
  );
  await editor.dispatchEvent("drop", { dataTransfer });
  await dialogOf(page).getByRole("button", { name: "Cancel" }).click();
  assert.equal(await editor.innerText(), before);
  calm();
  await page.close();
});

test("the page of programs asks once, also if the log needs an expression", async () => {
  const page = await browser.newPage(STILL);
  await page.goto(`${server.address}programs.html?lang=en`);
  const chooser = page.waitForEvent("filechooser");
  await page.getByRole("button", { name: /^Open/ }).first().click();
  await (
    await chooser
  ).setFiles({ name: "run.log", mimeType: "text/plain", buffer: bytes(`${GBK}|{"${GBK}":1}|go\n`) });
  await choose(page, "gb18030");
  const form = page.getByRole("dialog", { name: /could not be read/ });
  await form.getByRole("textbox").fill(String.raw`(?<host>.*)\|(?<clock>.*)\|(?<event>.*)`);
  await form.getByRole("textbox").press("Enter");
  await page.getByRole("button", { name: /余额/ }).first().waitFor();
  await page.close();
});

test("a side of a comparison takes the file, or says why not", async () => {
  const page = await browser.newPage(STILL);
  await page.goto(`${server.address}compare.html?lang=en`);
  await comparisonReady(page);
  for (const [text, words] of [
    [`protocol ${GBK}\n`, /余额/],
    [`protocol written kafka\n# ${GBK}\n`, /Kafka replication’s clients/],
  ]) {
    await page.getByRole("button", { name: "Dynamo" }).click();
    await page.locator("[type=file]").setInputFiles({ name: "a.txt", mimeType: "text/plain", buffer: bytes(text) });
    await choose(page, "gb18030");
    await page.getByText(words).first().waitFor();
  }
  await page.close();
});
