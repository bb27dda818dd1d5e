// npm's interpreter needs no further file: the build appends every Python model to it.
import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { coreExports, initSync, protocolLoaded, protocolText, shippedText } from "../../pkg/consensus_playground.js";

test("protocol_written.wasm holds every model as it is on disk", () => {
  initSync({ module: readFileSync("pkg/consensus_playground_bg.wasm") });
  for (const name of ["protocol_written", "part_more"])
    new WebAssembly.Instance(new WebAssembly.Module(readFileSync(`pkg/${name}.wasm`)), { core: coreExports() });
  protocolLoaded("written");
  const names = readdirSync("subjects").filter((name) => existsSync(`subjects/${name}/model.py`));
  assert.ok(names.length >= 49);
  for (const name of names) assert.equal(shippedText(name), readFileSync(`subjects/${name}/model.py`, "utf8"), name);
  assert.throws(() => shippedText("kafak"), { kind: "text", message: /no example “kafak”.*kafka/ });
});

test("protocol_written.wasm checks a symmetric design without a further module", () => {
  const source = readFileSync("benches/designs/symmetric.py", "utf8");
  assert.equal(protocolText(source).problem, null);
  assert.match(
    protocolText(`${source}\ndef always_first(nodes):\n    return nodes[0].id < nodes[1].id\n`).problem.message,
    /symmetr|apart/,
  );
});
