// People's own programs on the page: watched live, held and changed, judged in the end; and opened as they were
// recorded.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { BINARY, binaryEnvironment } from "./files.mjs";
import { idle } from "./idle.mjs";
import { browser, server, useBrowser } from "./lib.mjs";

useBrowser();

const EXAMPLES = join(import.meta.dirname, "../../examples/nodes/javascript");
const NODES = ["nodes", "-w", "broadcast", "--node-count", "3"];
const PROGRAM = ["--", "node", join(EXAMPLES, "broadcast.mjs")];

/** Starts the command; its page's address, and how it ends. */
async function watched(rate = "0") {
  const command = spawn(BINARY, [...NODES, "--live", "--rate", rate, "--no-open", ...PROGRAM], {
    env: await binaryEnvironment(),
    stdio: ["ignore", "pipe", "inherit"],
  });
  const ended = new Promise((resolve) => command.on("exit", resolve));
  const lines = [];
  const address = await new Promise((resolve) => {
    createInterface({ input: command.stdout }).on("line", (line) => {
      lines.push(line);
      const [found] = /http:\S+/.exec(line) ?? [];
      if (found) resolve(found);
    });
  });
  return { address, ended, lines, stop: () => command.kill() };
}

/** Opens a page, and notes what should not happen. */
async function visit(address, options = {}) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, ...options });
  const complaints = [];
  page.on("console", (message) => message.type() === "error" && complaints.push(message.text()));
  page.on("pageerror", (error) => complaints.push(String(error)));
  await page.goto(address);
  return { page, calm: () => assert.deepEqual(complaints, []) };
}

/** The text of the file that a button saves. */
async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
  return readFileSync(await download.path(), "utf8");
}

/** Drops a file onto the page. */
const drop = (page, text) =>
  page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "dropped.log"));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, text);

test("the verdict states the input that was not used, in both languages", async () => {
  const cases = [
    ['x\na {"a":1}\nnoise\ny\nb {"b":1}\n', { en: "Skipped 1 line that is no event", zh: "已跳过 1 行" }],
    ['{"trace":1,"nodes":["a"]}\n{"at":0,"do":"sing"}\n', { en: "Skipped 1 event", zh: "1 个未知类型的事件" }],
  ];
  for (const language of ["en", "zh"]) {
    const { page, calm } = await visit(`${server.address}programs.html?lang=${language}`);
    await page.locator("#welcome button").first().waitFor();
    for (const [text, words] of cases) {
      await drop(page, text);
      await page.locator(".verdict", { hasText: words[language] }).waitFor();
    }
    calm();
    await page.close();
  }
});

test("a slow click in the list counts while the run goes on", async (context) => {
  const run = await watched("200");
  context.after(run.stop);
  const { page } = await visit(run.address);
  await page.locator("#details button", { hasText: "c1" }).first().waitFor();
  const { x, y } = await page.evaluate(() =>
    document.querySelector("#details .rows button").getBoundingClientRect().toJSON(),
  );
  await page.mouse.move(x + 8, y + 8);
  await page.mouse.down();
  const events = Number(await page.locator("input[type=range]").getAttribute("max"));
  await page.waitForFunction((before) => Number(document.querySelector("input[type=range]").max) > before + 30, events);
  await page.mouse.up();
  await page.locator("#details h2", { hasText: "n0" }).waitFor();
  await page.close();
});

test("one's own programs are seen live, held, changed and judged", async (context) => {
  const run = await watched();
  context.after(run.stop);
  const { page } = await visit(run.address);
  const details = page.locator("#details");
  const button = (name) => page.getByRole("button", { name, exact: true });
  await button("n2").waitFor();
  await button("Stop the clients").click();
  await button("Hold messages").click();
  await page.getByText("Nothing arrives between nodes until you deliver it.").waitFor();

  await details.getByRole("button", { name: "c1" }).click();
  await details.getByLabel("request").selectOption("broadcast");
  await details.getByLabel("message").fill("4711");
  await details.getByLabel("to").selectOption("n0");
  await details.getByRole("button", { name: "Send" }).click();
  await button("Show all").click();
  const held = details.getByRole("listitem").filter({ hasText: /n0 → n1.*gossip.*4711/ });
  await held.first().waitFor();
  await held.first().getByRole("button", { name: "Deliver" }).click();
  // n1 answers, which nobody hears before that is delivered, too.
  await details
    .getByRole("listitem")
    .filter({ hasText: /n1 → n0.*gossip_ok/ })
    .first()
    .waitFor();

  // This one has been told nothing yet, and so forgets nothing.
  await button("n2").click();
  await button("Crash").click();
  await details.getByText("crashed").waitFor();
  await button("Restart").click();
  await details.getByText("runs", { exact: true }).waitFor();

  // One goes back, and the programs go on.
  await button("One event back").click();
  await button("Go to now").click();
  // From before the crash, the programs do it all again.
  const moment = await page.evaluate(() => probe.programs.events.findIndex(({ text }) => /crash n2/.test(text)));
  await page.getByRole("slider", { name: "Time", exact: true }).fill(String(moment));
  await button("Do otherwise from here").click();
  await page
    .locator("#told")
    .getByText(/the programs sent the same messages. Time stands still/)
    .waitFor();
  assert.match(await saved(page, button("Save the steps")), /^at \d+ invoke c1 .*4711.*\n$/);
  assert.match(await saved(page, button("Save the earlier run")), /"do":"crash"/);
  await button("Go on").click();
  await button("End and check").press("Enter");
  await page
    .locator("#told:focus")
    .getByText(/^Passed\. All 3 nodes hold/)
    .waitFor();
  assert.equal(await run.ended, 0, run.lines.join("\n"));
  assert.ok(run.lines.some((line) => line.startsWith("holds: All 3 nodes hold")));
  await page.getByText("The command has ended.").waitFor();
  // The recording stays.
  await button("One event back").click();
  await page.close();
});

test("only the page that the command opened is answered", async () => {
  const run = await watched();
  const { origin, hash } = new URL(run.address);
  const token = hash.slice("#live=".length);
  const status = async (headers) => (await fetch(`${origin}/live/events/0`, { headers })).status;
  assert.equal(await status({}), 403);
  assert.equal(await status({ "x-playground-token": "0".repeat(32) }), 403);
  assert.equal(await status({ "x-playground-token": token, origin: "http://other.example" }), 403);
  assert.equal(await status({ "x-playground-token": token }), 200);
  const order = await fetch(`${origin}/live/orders`, {
    method: "POST",
    headers: { "x-playground-token": token },
    body: '{"do": "step", "text": "run 5"}',
  });
  assert.equal(order.status, 400);
  assert.match(await order.text(), /a step that waits/);
  run.stop();
  await run.ended;
});

test("a recorded run is opened from its file, and a wrong one is told @short", async () => {
  const folder = mkdtempSync(join(tmpdir(), "recorded-"));
  const [file, wrong] = [join(folder, "run.jsonl"), join(folder, "wrong.jsonl")];
  const { status } = spawnSync(BINARY, [...NODES, "--time-limit", "1", "--record", file, ...PROGRAM]);
  assert.equal(status, 0);
  const text = readFileSync(file, "utf8");
  writeFileSync(wrong, `${text.split("\n")[0]}\r\nno event\r\n`);

  const { page, calm } = await visit(`${server.address}programs.html`);
  const openFile = async (name) => {
    const asked = page.waitForEvent("filechooser");
    await page.getByRole("button", { name: "Open a file" }).last().click();
    await (await asked).setFiles(name);
  };
  await openFile(wrong);
  await page.getByText("wrong.jsonl, line 2: expected a line of a recorded run, found “no event”.").waitFor();
  await openFile(file);
  await page.getByRole("button", { name: "n2", exact: true }).waitFor();
  await page
    .locator("#told")
    .getByText(/All 3 nodes hold/)
    .waitFor();
  await page.getByRole("button", { name: "Play" }).click();
  await page.waitForFunction(() => probe.programs.frame.messages.length > 0);
  await page.getByRole("button", { name: "One event back" }).click();
  await page.getByRole("button", { name: "Play" }).waitFor();
  await page.keyboard.press("Space");
  await page.getByRole("button", { name: "Pause" }).waitFor();
  calm();
  await page.close();
});

test("a verdict begins with its result, and is translated", async () => {
  const file = join(mkdtempSync(join(tmpdir(), "recorded-")), "run.jsonl");
  const alone = join(import.meta.dirname, "../../crates/programs/tests/nodes/central.py");
  const env = { ...process.env, PYTHONPATH: join(EXAMPLES, "../python"), PYTHONDONTWRITEBYTECODE: "1" };
  const options = ["nodes", "-w", "lin-kv", "--node-count", "2", "--time-limit", "1", "--record", file];
  assert.equal(spawnSync(BINARY, [...options, "--", "python3", alone, "each"], { env }).status, 1);
  const text = readFileSync(file, "utf8");

  const { page, calm } = await visit(`${server.address}programs.html`);
  await page.locator("#welcome button").waitFor();
  await page.evaluate(readFileSync("node_modules/axe-core/axe.min.js", "utf8"));
  assert.deepEqual(await page.evaluate(async () => (await globalThis.axe.run()).violations.map(({ id }) => id)), []);

  const told = page.locator("#told");
  await drop(page, text);
  await told.getByText(/^Failed\. Not linearizable: /).waitFor();
  await page.getByRole("button", { name: "中文" }).click();
  await told.getByText(/^未通过 不满足 linearizable：.*客户端/).waitFor();
  assert.doesNotMatch(await told.textContent(), /client/);
  assert.equal(await page.locator("#details button", { hasText: "c1001" }).count(), 0);

  await drop(page, `${text.split("\n").slice(0, 40).join("\n")}\n{"at":9,"do":"lo`);
  await told.getByText("无法判定 文件在第 41 行被截断").waitFor();
  calm();
  await page.close();
});

const HEADER = { trace: 1, nodes: ["n0", "left"] };
const recorded = (...events) => [HEADER, ...events].map((event) => `${JSON.stringify(event)}\n`).join("");

test("each result has its own mark and colour, and is seen at every time, also on a phone", async () => {
  const { page, calm } = await visit(`${server.address}programs.html`, { viewport: { width: 390, height: 844 } });
  await page.locator("#welcome button").waitFor();
  const step = { at: 1, do: "step", text: "at 1 crash n0" };
  const said = (text, holds, values = {}) => ({ at: 9, do: "verdict", text, holds, phrase: { key: "", values } });
  const verdict = page.locator("#told .verdict");
  const looks = [];
  for (const [events, words] of [
    [[said("all agree", true), said("no `cas` was sent.", true)], "Passed. All agree. No cas was sent."],
    [[said("n0 lost it", false), said("left has it", false, { node: "left" })], "Failed. n0 lost it. left has it."],
    [[said("all agree", true), said("it is cut off")], "Not decided. All agree. It is cut off."],
    [[], "No verdict. Nothing was checked in this run."],
  ]) {
    await drop(page, recorded(step, ...events));
    await page.getByText(words, { exact: true }).waitFor();
    assert.equal(await page.evaluate(() => scrollY), 0);
    await page.getByRole("slider", { name: "Time", exact: true }).fill("1");
    await page.locator("#told code", { hasText: "crash n0" }).waitFor();
    assert.equal(await verdict.textContent(), words);
    await page.evaluate(() => scrollTo(0, 0));
    looks.push(
      await verdict.locator("b").evaluate((b) => [getComputedStyle(b).color, b.querySelector("svg").innerHTML]),
    );
  }
  for (const part of [0, 1]) assert.equal(new Set(looks.slice(0, 3).map((look) => look[part])).size, 3);
  calm();
  await page.close();
});

test("a long recording is read in pieces, with all its lines and their numbers", async () => {
  const { page, calm } = await visit(`${server.address}programs.html`);
  await page.locator("#welcome button").waitFor();
  const text = recorded(...Array.from({ length: 9000 }, (_, at) => ({ at, do: "log", node: "n0", text: "a line" })));
  await drop(page, `${text}no event\n`);
  await page.getByText("dropped.log, line 9002: expected").waitFor();
  await drop(page, text);
  assert.equal(await saved(page, page.getByRole("button", { name: "Save the run" })), text);
  assert.equal(await page.getByRole("slider", { name: "Time", exact: true }).getAttribute("max"), "9000");
  calm();
  await page.close();
});

test("runs leave as Mermaid, and traces of other programs are dropped onto either page", async () => {
  const { page, calm } = await visit(`${server.address}?scenario=raft/figure-8`, { reducedMotion: "reduce" });
  const button = (name) => page.getByRole("button", { name, exact: true });
  await button("Share").click();
  await page.getByText("scenario text, Mermaid, JSON").click();
  const { stdout } = spawnSync(BINARY, ["run", "raft/figure-8", "--mermaid"], { encoding: "utf8" });
  assert.equal(await saved(page, button("Save .mmd")), stdout);

  const state = { term: 2, commit: 0 };
  const leader = (nid) => JSON.stringify({ event: { name: "BecomeLeader", nid, state, role: "StateLeader", log: 0 } });
  await drop(page, `${leader("1")}\n${leader("2")}\n`);
  const told = page.locator(".programs #told");
  await told.getByText("Election Safety is violated on line 2: nodes 1 and 2 both lead term 2.").waitFor();
  await button("中文").click();
  await told.getByText("第 2 行违反选举安全性：节点 1 和 2 都是任期 2 的领导者。").waitFor();
  await button("EN").click();

  await drop(page, 'left|ping|{"left":1}\nright|pong|{"left":1,"right":1}\n');
  await page.getByLabel("regular expression").fill(String.raw`(?<host>\w+)\|(?<event>.*)\|(?<clock>{.*})`);
  await button("Read with this expression").click();
  await button("right").waitFor();
  assert.match(await saved(page, button("Mermaid")), /p0 as left\n.*p1 as right\n +p0->>p1: ping\n$/);

  await drop(page, '{"trace":1,"nodes":["n0"]}\n{"at":0,"do":"view","node":"n0","body":{"id":18446744073709551615}}');
  await button("n0").click();
  await button("One event on").click();
  await page.locator("#details").getByText("18446744073709551615").waitFor();
  calm();
  await page.close();
});

test("a client waits for the node that it called, and a scaled stage answers clicks", async () => {
  const { page, calm } = await visit(`${server.address}programs.html`);
  await page.locator("#welcome button").waitFor();
  const events = [
    { trace: 1, nodes: ["n0", "n1"] },
    { at: 0, do: "start", node: "n0" },
    { at: 0, do: "start", node: "n1" },
    { at: 1, do: "call", node: "c1", to: "n1", of: 1, body: { type: "read" } },
    { at: 2, do: "say", node: "n1", to: "n0", msg: 1, due: 9, body: { type: "ping" } },
  ];
  await drop(page, events.map((event) => JSON.stringify(event)).join("\n"));
  await page.locator("body.ready .timeline-plot").press("End");
  assert.deepEqual(await page.evaluate(() => probe.programs.frame.figure.traces.map(({ to }) => to)), [1]);
  await page.evaluate(() => {
    document.body.style.scale = 0.6;
    globalThis.positions = {};
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (text, x, y, width) {
      const { left, top } = this.canvas.getBoundingClientRect();
      if (this.canvas.closest("#stage")) globalThis.positions[text] = [left + 0.6 * x, top + 0.6 * y];
      fillText.call(this, text, x, y, width);
    };
  });
  await page.locator(".timeline-plot").press("End");
  for (const [text, name] of Object.entries({ n1: "n1", c1: "c1", ping: "n1 → n0" })) {
    await idle(page);
    await page.mouse.click(...(await page.evaluate((key) => globalThis.positions[key], text)));
    assert.equal(await page.locator("#details h2").innerText(), name);
  }
  calm();
  await page.close();
});

test("a cluster that is too large for cards is drawn without errors", async () => {
  const { page, calm } = await visit(`${server.address}programs.html`);
  await page.locator("#welcome button").waitFor();
  const nodes = Array.from({ length: 25 }, (_, index) => `n${index}`);
  const events = [{ trace: 1, nodes }, ...nodes.map((node) => ({ at: 0, do: "start", node }))];
  await drop(page, events.map((event) => JSON.stringify(event)).join("\n"));
  await page.locator("body.ready .timeline-plot").press("End");
  await idle(page);
  calm();
  await page.close();
});

test("a long host name stays within the list of nodes", async () => {
  const { page, calm } = await visit(`${server.address}programs.html`);
  await page.locator("#welcome button").waitFor();
  const host = "kafka-broker-1.eu-central-1.internal.example.com";
  await drop(page, `${host} {"${host}":1}\nstarted\n`);
  await page.locator("#details").getByRole("button", { name: host }).waitFor();
  assert.ok(await page.locator("#details").evaluate((it) => it.scrollWidth <= it.clientWidth));
  calm();
  await page.close();
});
