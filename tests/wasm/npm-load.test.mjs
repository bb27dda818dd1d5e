// The npm package's entry for browsers, with a `fetch` that reads the disk. The tests share one core, in this order.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { test } from "node:test";
import * as core from "../../npm/core.js";
import { PAXOS, errorOf, input, resultsOf } from "../interfaces/npm.mjs";
import { IS_ALL } from "./tier.mjs";

const { Explorer, Playground, judgeHistory, load, transcriptOf } = core;
const fetched = [];
let isOffline = false;
globalThis.fetch = async (address) => {
  if (isOffline) return new Response("", { status: 503 });
  fetched.push(basename(address.pathname));
  return new Response(readFileSync(address), { headers: { "content-type": "application/wasm" } });
};

/** @param {() => unknown} call @param {string} argument */
function assertNeeds(call, argument) {
  const { kind, message } = errorOf(call);
  assert.deepEqual([kind, message], ["load", `this call needs \`await load(${argument})\` first`]);
}

test("a call says what must be loaded, and `load` fetches only that, once", async () => {
  const openRaft = () => Playground.fromText("protocol raft\nrun 400");
  assertNeeds(openRaft, "");
  await load();
  assertNeeds(openRaft, '"raft"');
  assertNeeds(() => Explorer.fromText(...PAXOS), '"search"');
  assertNeeds(() => judgeHistory(input("stale.jsonl")), '"history"');
  fetched.length = 0;
  await Promise.all([load("raft"), load("raft")]);
  assert.deepEqual(fetched, ["protocol_raft.wasm"]);
  assert.ok(openRaft().cursor().length > 0);
});

test("`load` refuses an unknown name and a damaged link, and tries a failed download again", async () => {
  await assert.rejects(load("rafft"), { kind: "text", message: /“rafft”; expected a link, or one of: .*raft/ });
  await assert.rejects(load("v1.damaged"), { kind: "link" });
  isOffline = true;
  await assert.rejects(load("gossip"), /protocol_gossip.wasm: status 503/);
  isOffline = false;
  await load("gossip");
  Playground.fromText("protocol gossip");
});

test("`load` of a short link fetches its archive and its protocol", async () => {
  const lines = readFileSync("tests/stored/links/frozen.txt", "utf8").split("\n");
  const [link] = /v\d+\.[\w-]+/.exec(lines.find((line) => line.startsWith("written")));
  assertNeeds(() => Playground.fromLink(link), "link");
  await load(link);
  assert.match(Playground.fromLink(link).text(), /^protocol written/);
});

test("every call gives the same result as in Node", async () => {
  const script = `import * as core from "consensus-playground";
    import { resultsOf } from "./tests/interfaces/npm.mjs";
    console.log(JSON.stringify(await resultsOf(core)));`;
  const inNode = execFileSync(process.execPath, ["--input-type=module", "--eval", script], { encoding: "utf8" });
  assert.equal(`${JSON.stringify(await resultsOf(core))}\n`, inNode);
});

test("built-in runs need only their protocol and `history`", async () => {
  const seen = new Set();
  for (const { id } of JSON.parse(readFileSync("pkg/scenarios.json", "utf8"))) {
    const text = readFileSync(`scenarios/${id}.txt`, "utf8");
    const [, protocol] = /^protocol (\w+)/m.exec(text);
    if (seen.has(protocol) && !IS_ALL) continue;
    seen.add(protocol);
    await load(protocol, "history");
    assert.match(transcriptOf(text), /fingerprint/, id);
    assert.ok(Playground.fromText(text).nodes().length > 0, id);
  }
  assert.ok(seen.size >= 15);
});
