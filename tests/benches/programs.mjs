// People's own programs: messages a second through the host, the latency that it adds, the time from the command to
// the first moving message, and the opening of a long recording. Prints a line of JSON for each figure.
// PLAYGROUND_BINARY names the command, NODE_BINARY the broadcast example in Rust, CHROMIUM_PATH the browser.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { chromium } from "playwright-core";
import { median, print, quantile } from "./figures.mjs";
import { serve } from "./server.mjs";

const { PLAYGROUND_BINARY = "", NODE_BINARY = "", CHROMIUM_PATH } = process.env;
const ROUNDS = 3;
const EVENTS = 100_000;
const folder = mkdtempSync(join(tmpdir(), "programs-"));
const file = join(folder, "run.jsonl");

/** @param {string} options */
const command = (options) => ["nodes", "-w", "broadcast", "--bin", NODE_BINARY, ...options.split(" ")];

/** Records a run, which must hold; its lines, and its messages a second. @param {string} options */
function record(options) {
  const begun = performance.now();
  const { status, stdout, stderr } = spawnSync(PLAYGROUND_BINARY, [...command(options), "--json", "--record", file]);
  if (status !== 0) throw new Error(`${options}: ${stdout}${stderr}`);
  const rate = (JSON.parse(String(stdout)).messages * 1000) / (performance.now() - begun);
  return { rate, lines: readFileSync(file, "utf8").trim().split("\n") };
}

/** The median of some rounds. @param {() => number | Promise<number>} measure */
async function typical(measure) {
  const values = [];
  while (values.length < ROUNDS) values.push(await measure());
  return median(values);
}

/** @param {number} nodes */
async function host(nodes) {
  const rate = await typical(() => record(`--node-count ${nodes} --rate 100 --time-limit 10`).rate);
  print(`messages through the host, ${nodes} nodes`, rate, "/s", "host's clock; with the programs' work and recording");
  const real = record(`--node-count ${nodes} --rate 100 --time-limit 5 --latency 100 --real-time`);
  const [due, late] = [new Map(), /** @type {number[]} */ ([])];
  for (const event of real.lines.map((line) => JSON.parse(line))) {
    if (event.do === "say" && event.due > event.at + 1) due.set(event.msg, event.due);
    if (event.do === "arrive" && due.has(event.msg)) late.push(event.at - due.get(event.msg));
  }
  const note = `real time, ${Math.round(real.rate)} messages a second; 99 % within ${quantile(late, 0.99).toFixed(1)} ms`;
  print(`latency that the host adds, ${nodes} nodes`, median(late), "ms", note);
}

/** @param {import("playwright-core").Page} page */
async function firstMessage(page) {
  const begun = performance.now();
  const run = spawn(PLAYGROUND_BINARY, command("--live --no-open"));
  try {
    const [line] = await once(createInterface({ input: run.stdout }), "line");
    await page.goto(line.match(/http:\S+/)[0]);
    await page.waitForFunction(() => /** @type {any} */ (globalThis).consensusPrograms?.frame?.messages.length > 0);
    return performance.now() - begun;
  } finally {
    run.kill();
  }
}

/** @param {import("playwright-core").Page} page @param {string} address */
async function opening(page, address) {
  await page.goto(`${address}programs.html`);
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.locator("#welcome button").click()]);
  const begun = performance.now();
  await chooser.setFiles(file);
  await page.waitForFunction(() => document.body.classList.contains("ready"));
  return performance.now() - begun;
}

for (const nodes of [5, 25]) await host(nodes);
const { lines } = record("--node-count 25 --rate 100 --time-limit 12");
if (lines.length <= EVENTS) throw new Error(`the recording has only ${lines.length} lines`);
const text = lines.slice(0, EVENTS + 1).join("\n");
writeFileSync(file, text);
const { server, address } = await serve();
const browser = await chromium.launch({ executablePath: CHROMIUM_PATH });
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  print(
    "from `nodes` to the first moving message",
    await typical(() => firstMessage(page)),
    "ms",
    "5 nodes; the browser is running",
  );
  print(
    "opening a recording of 100,000 events",
    await typical(() => opening(page, address)),
    "ms",
    `25 nodes, ${Math.round(text.length / 1e6)} MB`,
  );
} finally {
  await browser.close();
  server.kill();
  rmSync(folder, { recursive: true });
}
