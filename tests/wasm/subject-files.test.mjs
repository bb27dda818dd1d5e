// The files of pkg/subjects/, from which every core outside the native program reads the Python models.
import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { protocolText, shippedText } from "../../pkg/node.js";

test("the core has every model as it is on disk, also the archived ones", () => {
  for (const home of ["content/subjects", "content/subjects/archive"]) {
    const names = readdirSync(home).filter((name) => existsSync(`${home}/${name}/model.py`));
    assert.ok(names.length >= 12);
    for (const name of names) assert.equal(shippedText(name), readFileSync(`${home}/${name}/model.py`, "utf8"), name);
  }
  assert.throws(() => shippedText("kafak"), { kind: "text", message: /no example “kafak”.*kafka/ });
});

test("the core checks a symmetric design", () => {
  const source = readFileSync("tests/benches/designs/symmetric.py", "utf8");
  assert.equal(protocolText(source).problem, null);
  assert.match(
    protocolText(`${source}\ndef always_first(nodes):\n    return nodes[0].id < nodes[1].id\n`).problem.message,
    /symmetr|apart/,
  );
});
