// The size ceilings of the core's modules: what a page fetches is fetched by everybody who opens it, so that
// growth is a decision. `cargo xtask parts` tells what is in a module, and how it got there.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

const PKG = new URL("../../pkg/", import.meta.url);
/** Kilobytes of 1,000 bytes after `gzip -9`. Set a ceiling a tenth above its module's size. */
const CEILINGS = {
  "consensus_playground_bg.wasm": 191,
  "modules/election.wasm": 27,
  "modules/omnipaxos.wasm": 78,
  "modules/raft-rs.wasm": 261,
  "part_bands.wasm": 72,
  "part_code.wasm": 150,
  "part_compare.wasm": 140,
  "part_course.wasm": 90,
  "part_design.wasm": 15,
  "part_failures.wasm": 49,
  "part_input.wasm": 72,
  "part_judge.wasm": 365,
  "part_lanes.wasm": 32,
  "part_link.wasm": 64,
  "part_explore.wasm": 325,
  "part_more.wasm": 196,
  "part_play.wasm": 44,
  "part_qr.wasm": 7,
  "part_render.wasm": 266,
  "part_sentence.wasm": 44,
  "part_sites.wasm": 17,
  "part_situation.wasm": 80,
  "part_steps.wasm": 69,
  "part_texts.wasm": 2,
  "part_why.wasm": 162,
  "programs/traces_bg.wasm": 189,
  "protocol_abd.wasm": 45,
  "protocol_gossip.wasm": 49,
  "protocol_multi_paxos.wasm": 53,
  "protocol_paxos.wasm": 54,
  "protocol_paxos_commit.wasm": 61,
  "protocol_primary_backup.wasm": 65,
  "protocol_quorum.wasm": 78,
  "protocol_raft.wasm": 66,
  "protocol_shared_memory.wasm": 46,
  "protocol_three_phase_commit.wasm": 54,
  "protocol_total_order.wasm": 51,
  "protocol_two_phase_commit.wasm": 55,
  "protocol_wasm.wasm": 643,
  "subjects/protocol_written.wasm": 464,
};
/** So far above what it is, a ceiling would let a module grow by half unseen. */
const SLACK = 1.4;

const modules = readdirSync(PKG, { recursive: true })
  .map((name) => name.replaceAll("\\", "/"))
  // No page fetches npm's interpreter, which grows with every subject.
  .filter((name) => name.endsWith(".wasm") && name !== "protocol_written.wasm")
  .sort();

test("every module has a ceiling, and every ceiling a module", () => {
  const without = modules.filter((name) => !(name in CEILINGS));
  assert.deepEqual(without, [], `give ${without.join(", ")} a ceiling in tests/wasm/sizes.test.mjs`);
  assert.deepEqual(
    Object.keys(CEILINGS).filter((name) => !modules.includes(name)),
    [],
    "no such module is built any more",
  );
});

for (const name of modules) {
  test(`${name} keeps below its ceiling, and its ceiling near to it`, (context) => {
    const bytes = gzipSync(readFileSync(new URL(name, PKG)), { level: 9 }).length;
    const ceiling = CEILINGS[name] * 1000;
    context.diagnostic(`${bytes} bytes after gzip -9, of at most ${ceiling}`);
    const id = name.replace(/^(part|protocol)_|\.wasm$/g, "").replace("consensus_playground_bg", "core");
    assert.ok(
      bytes <= ceiling,
      `pkg/${name} has grown to ${bytes} bytes, its ceiling is ${ceiling}; ` +
        `\`cargo xtask parts | grep ${id}\` lists what is in it`,
    );
    assert.ok(bytes * SLACK >= ceiling, `pkg/${name} is down to ${bytes} bytes: lower its ceiling of ${ceiling}`);
  });
}

test("the declarations have at most 150 KB", () => {
  const bytes = readFileSync(new URL("consensus_playground.d.ts", PKG)).length;
  assert.ok(bytes <= 150_000, `pkg/consensus_playground.d.ts has ${bytes} bytes; is it indented ever deeper?`);
});
