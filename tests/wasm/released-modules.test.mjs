// Links name a module by the hash of its file, so the shipped examples must stay byte for byte.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const HASHES = {
  election: "0f8f4b6f47e3611181717364c25a5a1ba090643fbdaa492a5850b526568233c4",
  omnipaxos: "dff4df76e90a251d7705f56ed527bb7a2897ab8d1f84977a8287918dd1c9906a",
};

for (const [name, hash] of Object.entries(HASHES)) {
  test(`pkg/modules/${name}.wasm opens the links that releases made with it`, () => {
    const file = readFileSync(`pkg/modules/${name}.wasm`);
    assert.equal(createHash("sha256").update(file).digest("hex"), hash, "see RELEASED in xtask/src/modules.rs");
  });
}
