// Dropped files of every kind, and addresses that chat programs have changed.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { idle } from "./idle.mjs";
import { comparisonReady, ready, seek, state } from "./internals.mjs";
import { browser, drop, open, server, showPanel, unfold, useBrowser } from "./lib.mjs";

useBrowser();

const RUN = "?scenario=raft/figure-8&at=20";
const DESIGN = "cluster(nodes=2)\ndisk(n=0)\n\ndef action_go():\n    my.n = 1\n";
const input = (name) => readFileSync(`tests/stored/files/${name}`);
const atStep = (page, index) => page.waitForFunction((step) => probe.frame?.cursor.index === step, index);
const toast = (page, text) => page.locator(".toast", { hasText: text }).last().waitFor();
const editorHas = (page, text) => page.locator(".cm-content", { hasText: text }).waitFor();

test("addresses open at their step after a chat has changed them, on every page", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  await atStep(page, 20);
  const link = (await page.evaluate(() => probe.link())).replace(/^#/, "");
  const visit = async (address) => {
    await page.goto("about:blank");
    await page.goto(server.address + address);
  };
  for (const address of [
    `${RUN}.`,
    `${RUN})`,
    `${RUN}。请看`,
    "?at=20&amp;scenario=raft/figure-8.",
    `#${link}?utm_source=x`,
    `#${link}_`,
    `#${link.replace(/.{60}/g, "$& ")}`,
  ]) {
    await visit(address);
    await atStep(page, 20);
    assert.equal((await state(page)).playing, false, address);
    await visit(`embed/${address}`);
    await page.waitForFunction(() => document.querySelector("consensus-playground")?.state?.index === 20);
  }
  await visit("?protocol=raft&nodes=4&fbclid=a");
  await ready(page);
  await visit("compare.html?ready=reads).");
  await comparisonReady(page);
  await visit("consistency.html#s1.A-write-140.B-re ad-300.end?utm_source=x");
  await page.locator("body.ready").waitFor();
  await visit(`${RUN}x`);
  await toast(page, "at=20x");
  await visit(`${RUN}&lang=zh。`);
  await page.locator("html[lang^=zh] body.ready").waitFor();
  calm();
  await page.close();
});

test("dropped source code opens in the editor, and the former draft is kept @short", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  await drop(page, "broken.PY", "def action_draft(:\r\n");
  await editorHas(page, "action_draft");
  await drop(page, "design.py", DESIGN);
  await editorHas(page, "action_go");
  await idle(page);
  assert.equal(await page.evaluate(() => probe.frame.nodes.length), 2);
  await page.locator(".toast .edge").last().click();
  await editorHas(page, "action_draft");
  await drop(page, "task.txt", [...input("task.py")]);
  await page.waitForFunction(() => probe.core.program()?.includes("#: task"));
  calm();
  await page.close();
});

test("several files at once are refused, so that none is overlooked", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  const dataTransfer = await page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    for (const name of ["a.txt", "b.txt"]) transfer.items.add(new File(["protocol abd"], name));
    return transfer;
  });
  await page.dispatchEvent("#stage", "drop", { dataTransfer });
  await toast(page, "2 files were dropped, and none was opened");
  await atStep(page, 20);
  calm();
  await page.close();
});

test("exports and files with a link open as their run", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  await atStep(page, 20);
  await showPanel(page, "share");
  const panel = page.locator("#panel-share");
  await panel.getByText("one HTML file").waitFor();
  await unfold(panel);
  const saved = async (name) => {
    const [download] = await Promise.all([page.waitForEvent("download"), panel.getByRole("button", { name }).click()]);
    return readFileSync(await download.path(), "utf8");
  };
  const [json, replay] = [await saved("Save .json"), await saved("Save HTML")];
  for (const content of [json, [...gzipSync(json)], replay, `See https://example.org/${RUN}.`]) {
    await seek(page, 3);
    await drop(page, "saved", content);
    await atStep(page, 20);
  }
  await drop(page, "cut.json", json.slice(0, 300));
  await toast(page, "the exported run is damaged");
  calm();
  await page.close();
});

test("histories open from spreadsheets, arrays and gzip, and recordings on their own page", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  const table = (value) => [...Buffer.from(`client;call;return;do;key;found\r\nA;1;2;read;x;${value}\r\n`, "latin1")];
  const array = JSON.stringify([{ client: "A", call: 1, return: 2, do: "read", key: "x", found: "oolong" }]);
  for (const [name, content, value] of [
    ["western.csv", table("M\xc3\xbcsli"), "Müsli"],
    ["array.json.gz", [...gzipSync(array)], "oolong"],
  ]) {
    await drop(page, name, content);
    await page.locator("#history h2", { hasText: value }).waitFor();
  }
  await drop(page, "run.gz", [...gzipSync(input("recording.jsonl"))]);
  await page.waitForURL(/programs\.html/);
  await page.locator("body.ready").waitFor();
  calm();
  await page.close();
});

test("binary data and a rounded round trip are named, in both languages", async () => {
  const scenario = (rest) => [...Buffer.from(`protocol raft\n${rest}\n`, "latin1")];
  const cases = [
    ["title \xc3\xa9\0", { en: "line 2, column 8: expected UTF-8", zh: "第 2 行第 8 列" }],
    ["site a n1\nsite b n2 n3\nrtt a b 1.5", { en: "from 1.5 to 2 ms", zh: "从 1.5 毫秒取整为 2 毫秒" }],
  ];
  for (const language of ["en", "zh"]) {
    const { page, calm } = await open(browser, server.address, `${RUN}&lang=${language}`);
    for (const [rest, words] of cases) {
      await drop(page, "run.txt", scenario(rest));
      await toast(page, words[language]);
    }
    calm();
    await page.close();
  }
});

test("a file that the page cannot open is named for what it is, in both languages", async () => {
  const cases = [
    ["notes.md", "# Notes", { en: "is a document", zh: "是文档" }],
    ["time.txt", "chapter time\ntitle Time\n", { en: "is a chapter", zh: "是课程章节" }],
    ["photo.png", [0x89, 0x50, 0x4e, 0x47, 0], { en: "is no scenario", zh: "不是场景" }],
    ["grades.xlsx", [0x50, 0x4b, 3, 4], { en: "is a spreadsheet", zh: "是电子表格" }],
    ["large.gz", [...gzipSync(Buffer.alloc(70 << 20, "a"))], { en: "is larger than 64 MB", zh: "超过 64 MB" }],
  ];
  for (const language of ["en", "zh"]) {
    const { page, calm } = await open(browser, server.address, `${RUN}&lang=${language}`);
    for (const [name, content, words] of cases) {
      await drop(page, name, content);
      await toast(page, `${name} ${words[language]}`);
    }
    assert.equal((await state(page)).index, 20);
    calm();
    await page.close();
  }
});
