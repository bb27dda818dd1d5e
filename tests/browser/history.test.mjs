// The page of a recorded history.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { idle } from "./idle.mjs";
import { ready, state } from "./internals.mjs";
import { assertWorkersDoIt, browser, drop, hold, open, server, showPanel, useBrowser } from "./lib.mjs";

useBrowser();

const RUN = "?scenario=quorum/stale-read&at=5";
const SKEW = readFileSync("tests/history_files/write-skew.edn", "utf8");
const ETCD = (found) =>
  [
    "INFO  jepsen.util - 0\t:invoke\t:write\t1",
    "INFO  jepsen.util - 0\t:ok\t:write\t1",
    "INFO  jepsen.util - 1\t:invoke\t:write\t2",
    "INFO  jepsen.util - 1\t:ok\t:write\t2",
    "INFO  jepsen.util - 2\t:invoke\t:read\tnil",
    `INFO  jepsen.util - 2\t:ok\t:read\t${found}`,
  ].join("\n");

/** A history that takes long: appends that can go in any order, and a read that none explains. */
function hard() {
  const lines = ['{"history":1,"object":"kv"}'];
  let at = 0;
  for (let client = 0; client < 22; client++) {
    lines.push(
      JSON.stringify({
        client: `w${client}`,
        call: at++,
        return: 5000 + client,
        do: "append",
        key: "x",
        value: `${client % 2}`,
      }),
    );
  }
  lines.push(
    JSON.stringify({ client: "reader", call: 9000, return: 9001, do: "read", key: "x", found: "1".repeat(22) }),
  );
  return lines.join("\n");
}

/** A cycle of so many transactions: each reads its own key, and appends to that of the one before. */
function ring(count) {
  const event = (type, found, at) =>
    `{:process ${at} :type :${type} :f :txn :value [[:r ${at} ${found}] [:append ${(at + count - 1) % count} ${100 + at}]]}`;
  const all = (type, found) => Array.from({ length: count }, (_, at) => event(type, found, at));
  return [...all("invoke", "nil"), ...all("ok", "[]")].join("\n");
}

const viewOf = (page) => page.locator("#history");
const headline = (page, words) => viewOf(page).locator("h2").getByText(words).waitFor();
const press = (page, name) => viewOf(page).getByRole("button", { name }).click();
const options = (page) => viewOf(page).getByText("Options", { exact: true }).click();

test("the first file that is dropped is judged: before the page is ready, as soon as it is, and where nothing could be opened", async () => {
  const history = [
    { history: 1, object: "kv", initial: { x: "0" } },
    { client: "A", call: 0, return: 3, do: "write", key: "x", value: "1" },
    { client: "B", call: 1, return: 2, do: "read", key: "x", found: "0" },
    { client: "C", call: 4, do: "append", key: "x", value: "2" },
  ]
    .map((line) => JSON.stringify(line))
    .join("\r\n");
  // As an editor of Windows may save it.
  const wide = [0xff, 0xfe, ...Buffer.from(history, "utf16le")];
  for (const [query, content] of [
    ["", history],
    ["", wide],
    ["#v1.AAAA", history],
  ]) {
    const { page, calm } = await open(browser, server.address, query);
    await drop(page, "first.jsonl", content);
    await headline(page, /^Linearizable: /);
    assert.match(await viewOf(page).innerText(), /first\.jsonl/);
    calm();
    await page.close();
  }
  const page = await browser.newPage();
  const core = await hold(page, "consensus_playground_bg.wasm");
  await page.goto(server.address, { waitUntil: "commit" });
  await core.requested;
  await page.waitForFunction(() => document.querySelector("#toasts"));
  await page.waitForLoadState("domcontentloaded");
  await drop(page, "early.jsonl", history);
  core.release();
  await headline(page, /^Linearizable: /);
  await page.close();
});

test("a dropped history takes the page, and the run waits behind it @short", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  const [mine, view] = [await state(page), viewOf(page)];
  await drop(page, "good.log", ETCD(2));
  await headline(page, /^Linearizable: /);
  assert.ok(!(await page.locator("#stage").isVisible()));
  assert.ok(!(await page.locator("#share").isVisible()), "nothing offers to share the hidden run");
  assert.match(await view.innerText(), /good.log · 3 operations by 3 clients on a register/);
  assert.doesNotMatch(await view.innerText(), /serializ/i, "a register has no transactions");
  await view.locator(".history-picture .point").nth(2).waitFor();
  await page.keyboard.press("ArrowRight");

  await drop(page, "bad.log", ETCD(1));
  await headline(
    page,
    "Not linearizable: client 2 read 1 after client 1 had already written 2. Sequential consistency holds.",
  );
  await view.locator(".history-picture .culprit").first().waitFor();
  await view.locator(".history-picture").focus();
  await page.keyboard.press("ArrowRight");
  assert.match(await view.locator(".said").innerText(), /0: write 1 · line 1.* cannot be ordered/);
  await press(page, "Show lines");
  assert.match(await view.locator("mark").last().innerText(), /2\s+:invoke\s+:read/);

  await drop(page, "wrong.log", `${ETCD(2)}\nINFO  jepsen.util - 9\t:invoke\t:fly\t1`);
  await headline(page, "This file cannot be read as a history.");
  assert.match(await view.getByRole("alert").innerText(), /^Line 7/);
  assert.match(await view.locator("mark").innerText(), /:fly/);
  await drop(page, "empty.edn", "");
  await view.getByText("the file is empty").waitFor();
  await press(page, "Back to the run");
  assert.ok(await page.locator("#stage").isVisible());
  assert.ok(await page.locator("#share").isVisible());
  assert.deepEqual(await state(page), mine);
  calm();
  await page.close();
});

test("a dropped scenario opens as the run", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  await drop(page, "skew.edn", SKEW);
  await headline(page, /^Not serializable/);
  await drop(page, "wrong.txt", "protocol raft\nnodes 3\nfly n1\n");
  await page.getByText(/wrong.txt is not a valid scenario. Line 3/).waitFor();
  await drop(page, "figure-8.txt", readFileSync("scenarios/raft/figure-8.txt", "utf8"));
  await page
    .locator("#name")
    .getByText(/Figure 8/)
    .waitFor();
  assert.ok(!(await viewOf(page).isVisible()));
  calm();
  await page.close();
});

test("a cycle is drawn in the reader's language, each level has its evidence, and the report keeps it", async () => {
  for (const [language, verdict, label, holding, save] of [
    [
      "en",
      "Not serializable: 2 transactions form a dependency cycle. Strong snapshot isolation holds.",
      "the read missed 101",
      /^snapshot isolation: holds/,
      "Save report",
    ],
    ["zh", "不可串行化：2 个事务构成依赖环。强快照隔离成立。", "没有读到 101", /^快照隔离: 成立/, "保存报告"],
  ]) {
    const { page, calm } = await open(browser, server.address, `${RUN}&lang=${language}`);
    await drop(page, "ring.edn", ring(2));
    await headline(page, verdict);
    await viewOf(page).getByText(label).waitFor();
    if (language === "zh") assert.doesNotMatch(await page.locator(".cycle").textContent(), /key|client|line|before/);

    const saved = page.waitForEvent("download");
    await press(page, save);
    const report = await browser.newPage();
    await report.setContent(readFileSync(await (await saved).path(), "utf8"));
    await headline(report, verdict);
    assert.equal(await report.locator(".ring").evaluate((ring) => getComputedStyle(ring).display), "grid");
    await report.close();

    await press(page, holding);
    await viewOf(page).locator(".history-picture").waitFor();
    assert.equal(await page.locator(".cycle").count(), 0);
    calm();
    await page.close();
  }
});

test("a cycle is seen whole, and no text of it is small, covered or cut, whatever its length and the window's", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  for (const count of [2, 3, 4, 5, 6, 9, 10, 11, 40]) {
    await drop(page, "ring.edn", ring(count));
    await headline(page, `${count} transactions form`);
    for (const width of [1280, 1070, 390]) {
      await page.setViewportSize({ width, height: width === 390 ? 844 : 720 });
      // The ring is placed in the frame after its room was reported.
      for (let frame = 0; frame < 3; frame++) await page.evaluate(() => new Promise(requestAnimationFrame));
      const lines = await page.locator(".cycle polyline").count();
      if (width === 390) assert.equal(lines, 0, "a phone keeps the columns");
      if (width === 1280 && count <= 6) assert.equal(lines, count, `${count} transactions are a ring`);
      const faults = await page.evaluate(() => {
        const parts = [...document.querySelectorAll(".cycle :is(.card, .sign, .arrow > p, .name > *)")];
        const boxes = parts.map((part) => part.getBoundingClientRect());
        const meet = (one, other) =>
          Math.min(one.right, other.right) - Math.max(one.left, other.left) > 1 &&
          Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 1;
        const isWrong = (box) => box.right > innerWidth || boxes.some((other) => other !== box && meet(box, other));
        const isSmall = (part) => parseFloat(getComputedStyle(part).fontSize) < 12;
        return parts.filter((part, at) => isWrong(boxes[at]) || isSmall(part)).map((part) => part.textContent);
      });
      assert.deepEqual(faults, [], `${count} transactions at ${width} px`);
      const [cycle, middle, foot] = await Promise.all(
        [".cycle", ".history-middle", ".history-foot"].map((part) => page.locator(part).boundingBox()),
      );
      const bottom = Math.min(middle.y + middle.height, foot.y);
      if (width !== 1070)
        assert.ok(cycle.y + cycle.height <= bottom, `${count} transactions need scrolling at ${width} px`);
    }
  }
  calm();
  await page.close();
});

test("a test is judged by its own rule with its options, and transactions by any level or the models", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  const view = viewOf(page);
  const read = (type, value) =>
    `{:process 0 :type :invoke :f :read}\n{:process 0 :type :${type} :f :read :value ${value}}`;
  await drop(page, "bank.edn", read("ok", "{0 -1, 1 11}"));
  await headline(page, "The bank test fails: client 0 read 0=-1, less than nothing.");
  await view.locator(".history-picture .culprit").waitFor();
  await options(page);
  await view.getByLabel("negative balances").selectOption("allowed");
  await headline(page, "Undecided: the accounts were read only once");
  for (const [total, words] of [
    ["ten", "expected a whole number, found “ten”"],
    ["9", "found 10 in all accounts, which hold 9."],
  ]) {
    await view.getByLabel("total amount").fill(total);
    await page.keyboard.press("Enter");
    await view.locator(".reason").getByText(words).waitFor();
  }
  await drop(page, "failed.edn", read("fail", "nil"));
  await headline(page, "Nothing was checked: no operation has a result that could be wrong.");
  await drop(page, "skew.edn", SKEW);
  await view.getByLabel("checked against").selectOption("read-atomic");
  await headline(page, /^Read atomic holds.$/);
  await view.getByLabel("checked against").selectOption("repeatable-read");
  await headline(page, /^Repeatable read is violated: 2 transactions/);
  await view.getByLabel("checked against").selectOption("models");
  await view.getByRole("button", { name: "causal consistency: holds" }).waitFor();
  calm();
  await page.close();
});

test("a file can be chosen by hand, and taken for another object", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  await showPanel(page, "consistency");
  for (const [name, found, verdict] of [
    ["Open a file…", 1, /^Not linearizable:/],
    ["Open another…", 2, /^Linearizable/],
  ]) {
    const chosen = page.waitForEvent("filechooser");
    await page.getByRole("button", { name }).click();
    await (await chosen).setFiles({ name: "mine.log", mimeType: "text/plain", buffer: Buffer.from(ETCD(found)) });
    await headline(page, verdict);
  }
  await options(page);
  await viewOf(page).getByLabel("taken as").selectOption("queue");
  await viewOf(page).getByRole("alert").waitFor();
  await viewOf(page).getByLabel("taken as").selectOption("register");
  await headline(page, /^Linearizable/);
  calm();
  await page.close();
});

test("a long check gives no verdict while it runs, can be stopped, and says which limit it reached", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  const view = viewOf(page);
  await drop(page, "hard.jsonl", hard());
  await options(page);
  await view.getByText("Limits of a check").click();
  await view.getByLabel("steps").selectOption("1000000000");
  await view.getByLabel("memory").selectOption("1024");
  await view.getByText(/orders tried/).waitFor();
  await headline(page, "Checking… There is no verdict yet.");
  await assertWorkersDoIt(page, () => view.getByText(/orders tried/).innerText());
  await press(page, "Stop");
  await headline(page, "The check was stopped before it reached a verdict.");
  await view.getByRole("button", { name: "linearizability: not known yet" }).waitFor();
  await press(page, "Check again");
  await view.getByRole("button", { name: "Stop" }).waitFor();
  await view.getByLabel("steps").selectOption("1000000");
  await view.getByRole("button", { name: "linearizability: gave up" }).click();
  assert.match(await view.locator(".reason").innerText(), /The limit of (steps|memory) was reached/);
  calm();
  await page.close();
});

test("a worker that breaks down is no dead end", async () => {
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
  await page.addInitScript(() => {
    const Real = globalThis.Worker;
    globalThis.workers = [];
    globalThis.Worker = class extends Real {
      constructor(...given) {
        super(...given);
        globalThis.workers.push(this);
      }
    };
  });
  await page.goto(server.address + RUN);
  await ready(page);
  await drop(page, "hard.jsonl", hard());
  await viewOf(page)
    .getByText(/orders tried/)
    .waitFor();
  await page.evaluate(() => probe.failWorker(globalThis.workers[0], "out of memory"));
  await headline(page, /broke off: out of memory/);
  await idle(page);
  assert.equal(await page.evaluate(() => globalThis.workers.length), 1, "no worker is started for a lost history");
  await press(page, "Check again");
  await viewOf(page)
    .getByText(/orders tried/)
    .waitFor();
  await page.close();
});

test("a table with the user's own names is mapped over its first rows, and the verdict names what is left out", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  const view = viewOf(page);
  await drop(page, "own.csv", "who,start,end,op,amount,status,host\nA,1,2,put,1,FAILED,db1\nB,3,4,read,1,OK,db2\n");
  await view.getByRole("alert").getByText("expected a column for each of").waitFor();
  assert.doesNotMatch(await view.innerText(), /--column/);
  await view.getByRole("cell", { name: "FAILED" }).waitFor();
  const map = (name, field) => view.getByLabel(`Field of the column ${name}`).selectOption(field);
  const fields = { who: "client", start: "call", end: "return", op: "do", amount: "value, found", status: "result" };
  for (const [name, field] of Object.entries(fields)) await map(name, field);
  await view.getByLabel("“put” means").selectOption("write");
  await view.getByLabel("“failed” means").selectOption("aborted");
  await headline(page, /^Not linearizable/);
  await map("status", "ignore");
  await headline(page, /^Linearizable/);
  await press(page, "Columns");
  await view.getByRole("heading", { name: /Linearizability/ }).waitFor();
  const omissions = (await view.innerText()).match(/Ignored[^.]*/g);
  assert.deepEqual(omissions, ["Ignored fields that no check uses: `host`", "Ignored fields on request: `status`"]);
  await page.getByRole("button", { name: "中文" }).click();
  await view.getByText("已忽略检查用不到的字段：`host`。").waitFor();
  calm();
  await page.close();
});

test("one column can hold both the added values and the items that were read", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  const rows = ["client,call,return,do,data", "A,1,2,add,1", "A,3,4,add,2", 'B,5,6,read-all,"{1}"'];
  await drop(page, "set.csv", `${rows.join("\n")}\n`);
  await viewOf(page).getByLabel("Field of the column data").selectOption("value, items");
  await headline(page, /^Not linearizable/);
  await drop(page, "whole.csv", `${rows.join("\n").replace("{1}", "{1,2}")}\n`);
  await viewOf(page).getByText("whole.csv").waitFor();
  await headline(page, /^Linearizable/);
  calm();
  await page.close();
});

test("the next file with the same header gets the same mapping, and each field is explained", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  const view = viewOf(page);
  const table = (read, start = "1") => `who,start,end,op,amount\nA,${start},2,put,1\nB,3,4,read,${read}\n`;
  const field = (name) => view.getByLabel(`Field of the column ${name}`);
  await drop(page, "first.csv", table("1"));
  await field("who").waitFor();
  const choices = await field("who").locator("optgroup option").allTextContents();
  assert.ok(choices.some((choice) => choice.trim() === "found: value read"));
  for (const choice of choices) assert.match(choice.trim(), /^[a-z, ]+: (?!history\.)\w/);
  const fields = { who: "client", start: "call", end: "return", op: "do", amount: "value, found" };
  for (const [name, value] of Object.entries(fields)) await field(name).selectOption(value);
  await view.getByLabel("“put” means").selectOption("write");
  await view.getByLabel("Text for no value").fill("none");
  await page.keyboard.press("Enter");
  await headline(page, /^Linearizable/);

  await drop(page, "second.csv", table("none"));
  await headline(page, /^Not linearizable/);
  await drop(page, "dates.csv", table("1", "01/02/2026 10:00:00"));
  await headline(page, /^With this mapping/);
  assert.match(await view.getByRole("alert").innerText(), /may begin with its day or its month/);
  assert.equal(await field("start").inputValue(), "call");
  await drop(page, "other.csv", table("1").replace("amount", "sum"));
  await headline(page, /^This file needs a mapping/);
  assert.equal(await field("start").inputValue(), "");
  calm();
  await page.close();
});

test("the order of day and month is asked for only if the dates leave it open, and is remembered", async () => {
  const { page, calm } = await open(browser, server.address, RUN);
  const view = viewOf(page);
  const order = view.getByLabel("Dates are written as");
  const table = (day) =>
    [
      "client,call,return,do,value,found",
      "A,01/02/2026 10:00:01,01/02/2026 10:00:02,write,1,",
      `B,${day} 10:00:01,${day} 10:00:02,read,,1\n`,
    ].join("\n");
  await drop(page, "certain.csv", table("13/02/2026"));
  await headline(page, /^Linearizable/);
  await press(page, "Columns");
  await view.getByLabel("Text for no value").waitFor();
  assert.equal(await order.count(), 0);

  await drop(page, "ambiguous.csv", table("02/01/2026"));
  await headline(page, /^This file's dates can be read in more than one way/);
  assert.match(await view.getByRole("alert").innerText(), /state the order of day, month and year/);
  assert.doesNotMatch(await view.innerText(), /--date-order/);
  await order.selectOption("dmy");
  await headline(page, /^Not linearizable/);
  await order.selectOption("mdy");
  await headline(page, /^Linearizable/);

  await drop(page, "contrary.csv", table("13/02/2026"));
  await view.getByRole("alert").getByText("is no date in the stated order: month, day, year").waitFor();
  assert.equal(await order.inputValue(), "mdy");
  await order.selectOption("dmy");
  await headline(page, /^Linearizable/);
  calm();
  await page.close();
});
