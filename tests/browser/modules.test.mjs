// Nodes that are WebAssembly modules: the built-in one, and how a user's file reaches the page, its workers and embeds.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import binaryen from "binaryen";
import { ELEMENT, breakCore, opened, stateOf, useHost, visit } from "./host.mjs";
import { until } from "./idle.mjs";
import { comparisonReady, seekEnd, state } from "./internals.mjs";
import { browser, open, openNewRun, server, showPanel, stepForward, STILL } from "./lib.mjs";

useHost();

const ELECTION = readFileSync("pkg/modules/election.wasm");
const HASH = createHash("sha256").update(ELECTION).digest("hex");
const TEXT = `protocol wasm election@${HASH}\nwithout durable-vote\n`;
/** The same code with an empty custom section. */
const OTHER_BUILD = Buffer.concat([ELECTION, Buffer.from([0, 2, 1, 120])]);

const press = (where, name) => where.getByRole("button", { name }).click();
const runs = (page, title) => page.waitForFunction((wanted) => probe.descriptor?.title === wanted, title);

async function drop(target, name, content) {
  const dataTransfer = await target.evaluateHandle(
    (_, [called, letters]) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([Uint8Array.from(atob(letters), (letter) => letter.charCodeAt(0))], called));
      return transfer;
    },
    [name, Buffer.from(content).toString("base64")],
  );
  await target.dispatchEvent("drop", { dataTransfer });
}

async function choose(button, buffer) {
  const [chooser] = await Promise.all([button.page().waitForEvent("filechooser"), button.click()]);
  await chooser.setFiles({ name: "node.wasm", mimeType: "application/wasm", buffer });
}

/** A module with the election's descriptor, whose steps repeat these instructions for ever. */
function endless(instructions) {
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(ELECTION));
  const input = exports.playground_input(1);
  new Uint8Array(exports.memory.buffer)[input] = 0;
  const span = exports.playground_step();
  const descriptor = Buffer.from(exports.memory.buffer, Number(span >> 32n), Number(span & 0xffffffffn));
  const text = `(module (memory (export "memory") 1)
    (data (i32.const 0) "${descriptor.toString("hex").replace(/../g, "\\$&")}")
    (func (export "playground_version") (result i32) (i32.const ${exports.playground_version()}))
    (func (export "playground_input") (param i32) (result i32) (i32.const 4096))
    (func (export "playground_step") (result i64)
      (if (i32.load8_u (i32.const 4096)) (then (loop $again ${instructions} (br $again))))
      (i64.const ${descriptor.length})))`;
  return binaryen.parseText(text).emitBinary();
}

test("raft-rs opens by name, has its licence, and stands beside our Raft", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft-rs/send-before-persist", STILL);
  await seekEnd(page);
  await page
    .locator("#card")
    .getByText(/The application syncs/)
    .waitFor();
  await (await showPanel(page, "rules")).getByText("The rules of this module").waitFor();
  await page.keyboard.press("?");
  await page.getByText(/^Licences of raft-rs/).click();
  await page.getByText(/Apache License/).waitFor();
  await page.goto(`${server.address}compare.html?ready=library`);
  await comparisonReady(page);
  assert.deepEqual(await page.locator(".side-name").allInnerTexts(), ["Raft", "raft-rs"]);
  calm();
  await page.close();
});

test("the card of the stale read tells its cause, and its search finds the run again", async () => {
  const { page, calm } = await open(browser, server.address, "?scenario=raft-rs/stale-read&at=34", STILL);
  const card = page.locator("#card");
  await page
    .locator("#sentence")
    .getByText(/old response confirms n3\.1 again/)
    .waitFor();
  await press(card, "Find the shortest counterexample");
  await page.getByRole("heading", { name: /^Found/ }).waitFor();
  await page.locator("#name").getByText("With every rule on: stale read").waitFor();
  calm();
  await page.close();
});

test("a chosen file runs, is searched and explained, and outlasts a reload and a panic", async () => {
  const { page, calm } = await open(browser, server.address, "", STILL);
  await press(page, /^More/);
  await choose(page.getByRole("menuitem", { name: /^Open a file/ }), ELECTION);
  await runs(page, "election");
  await stepForward(page);
  const share = await showPanel(page, "share");
  await share.getByText(/Send its \.wasm file along/).waitFor();
  assert.match(await share.locator("[data-key=element] input").inputValue(), / module="election\.wasm"/);
  await page.waitForURL(/#v/);
  await page.reload();
  await runs(page, "election");
  await openNewRun(page);
  await page.getByRole("radio", { name: "election", exact: true, checked: true }).waitFor();
  await page.keyboard.press("Escape");
  assert.equal(await page.locator(".to-text:visible").count(), 0, "there is no source code");

  const explore = await showPanel(page, "explore");
  await explore.locator("[data-do=search]").click();
  await explore.getByRole("heading", { name: /^Found/ }).waitFor();
  await press(page.locator("#name"), "Why did it break?");
  await page.locator(".why-drawing svg").waitFor();
  calm();

  const { fingerprint } = await state(page);
  await page.evaluate(() => probe.panic());
  await press(page, "Go on from the step before");
  assert.equal((await state(page)).fingerprint, fingerprint);
  await page.close();
});

test("a text, a link and a comparison ask for the file until it is the right one, also without storage", async () => {
  const { page, calm } = await open(browser, server.address, "", STILL);
  const forbidStorage = () => Object.defineProperty(globalThis, "indexedDB", { value: undefined });
  await Promise.all([page.addInitScript(forbidStorage), page.evaluate(`void (${forbidStorage})()`)]);
  const dialog = page.getByRole("dialog", { name: /needs the module “election”/ });
  await drop(page.locator("#stage"), "run.txt", TEXT);
  await press(dialog, "Cancel");
  await page.getByText(/needs the file of the module/).waitFor();
  assert.equal(await page.evaluate(() => probe.scenarioId), "raft/leader-election");

  await drop(page.locator("#stage"), "run.txt", TEXT);
  await dialog.getByText(HASH).waitFor();
  for (const [content, problem] of [
    ["text", /header is missing/],
    [readFileSync("pkg/modules/omnipaxos.wasm"), /another module, “omnipaxos”/],
    [OTHER_BUILD, /another build/],
  ]) {
    await drop(dialog, "node.wasm", content);
    await dialog.getByRole("alert").getByText(problem).waitFor();
  }
  await drop(dialog, "node.wasm", ELECTION);
  await page.waitForURL(/#v/);

  await page.reload();
  await press(dialog, "Cancel");
  await press(page, "Try again");
  await choose(dialog.getByRole("button", { name: /^Choose/ }), ELECTION);
  await runs(page, "election");
  assert.deepEqual(await page.evaluate(() => probe.about.rulesOff), ["durable-vote"]);

  await page.goto(`${server.address}compare.html${new URL(page.url()).hash}`);
  await drop(dialog, "node.wasm", ELECTION);
  await comparisonReady(page);
  calm();
  await page.close();
});

test("New run takes a file, and the browser keeps the last twenty", async () => {
  const { page, calm } = await open(browser, server.address, "", STILL);
  const builds = Array.from({ length: 21 }, (_, at) =>
    Buffer.concat([OTHER_BUILD.subarray(0, -1), Buffer.of(97 + at)]),
  );
  const named = (build) => `protocol wasm election@${createHash("sha256").update(build).digest("hex")}`;
  const isOpen = (build) => page.waitForFunction((line) => probe.core.text().startsWith(line), named(build));
  await openNewRun(page);
  await choose(page.getByRole("button", { name: /^Your own library/ }), builds[0]);
  await isOpen(builds[0]);
  for (const build of builds.slice(1)) {
    await drop(page.locator("#stage"), "node.wasm", build);
    await isOpen(build);
  }
  await page.waitForURL(/#v/);
  await page.reload();
  await runs(page, "election");
  await drop(page.locator("#stage"), "run.txt", named(builds[1]));
  await isOpen(builds[1]);
  await drop(page.locator("#stage"), "run.txt", named(builds[0]));
  await page.getByRole("dialog", { name: /needs the module/ }).waitFor();
  calm();
  await page.close();
});

test("a module that loops or grows shows its violation, and another file says what it lacks", async () => {
  const { page, calm } = await open(browser, server.address, "", STILL);
  for (const [content, words] of [
    ["\0asm\x01\0\0\0", /lacks these exports/],
    [endless(""), /trapped: the step did not end/],
    [endless("(drop (memory.grow (i32.const 16)))"), /trapped: it needs more than/],
  ]) {
    await drop(page.locator("#stage"), "node.wasm", content);
    await page.locator("#toasts, #sentence").getByText(words).first().waitFor();
  }
  calm();
  await page.close();
});

test("an embedded run fetches its module, or says what is missing", async () => {
  const body = [TEXT, "raft-rs/election-and-write"].map((one) => `<${ELEMENT} scenario="${one}"></${ELEMENT}>`);
  const { page, fetched } = await visit("modules", body.join(""), STILL);
  await page.route("**/node.wasm", (route) => route.fulfill({ body: ELECTION }));
  const element = page.locator(ELEMENT).first();
  const setModule = (address) => element.evaluate((one, value) => one.setAttribute("module", value), address);
  await element.getByText(`needs the module election@${HASH}`).waitFor();
  await setModule("none.wasm");
  await element.getByText(/none\.wasm could not be fetched/).waitFor();
  await setModule("node.wasm");
  await opened(page, 2);
  assert.deepEqual(
    fetched.filter((path) => path.includes("/protocol_")),
    ["/pkg/protocol_wasm.wasm"],
  );
  await breakCore(page);
  await until(page, async () => (await element.evaluate((one) => one.step()), (await stateOf(page)).index > 0));
  await page.close();
});
