// Files of different builds cannot be linked, and a change renames few files.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { coreExports, initSync } from "../../pkg/consensus_playground.js";
import { withHashedNames } from "../../xtask/hashed-names.mjs";
import { trimGlue } from "../../xtask/replace.mjs";

const PKG = new URL("../../pkg/", import.meta.url);
const own = (name) => readFileSync(new URL(name, PKG));
const foreign = (name) =>
  Buffer.from(
    own(name)
      .toString("latin1")
      .replace(/(?<=build_)[\da-f]{25}/g, "0".repeat(25)),
    "latin1",
  );
const link = (bytes) => new WebAssembly.Instance(new WebAssembly.Module(bytes), { core: coreExports() });

test("the glue refuses another build's core, and the core each of its modules", async () => {
  const traces = await import("../../pkg/programs/traces.js");
  assert.throws(() => traces.initSync({ module: foreign("programs/traces_bg.wasm") }), WebAssembly.LinkError);
  assert.throws(() => initSync({ module: foreign("consensus_playground_bg.wasm") }), WebAssembly.LinkError);
  initSync({ module: own("consensus_playground_bg.wasm") });
  for (const name of readdirSync(PKG).filter((file) => /^(part|protocol)_/.test(file))) {
    assert.throws(() => link(foreign(name)), WebAssembly.LinkError, name);
    link(own(name));
  }
});

test("bundling fails if a rewrite of the glue no longer matches", () => {
  const written = String(own("consensus_playground.js"));
  assert.doesNotMatch(trimGlue(written), /import\.meta|fetch\(/);
  assert.throws(() => trimGlue(written.replaceAll("'encodeInto'", '"encodeInto"')), /no longer matches .*encodeInto/);
});

const FILES = {
  "main.js": 'import("./menu.js");',
  "menu.js": 'import"./main.js";import("./form.js");',
  "form.js": 'import"./main.js";import{a}from"./field.js";',
  "field.js": "export let a;",
  "worker.js": "$build.core;",
};
const BUNDLE = { entries: ["main.js"], assets: ["worker.js"], holder: "main.js", isLiteral: false };
const bundled = (edited, outside) =>
  withHashedNames(
    new Map(Object.entries(FILES).map(([name, text]) => [name, name === edited ? `${text}0;` : text])),
    BUNDLE,
    { core: "a", texts: [], ...outside },
  );

test("a change rewrites the entry, and renames only the changed file and its static importers", () => {
  const before = bundled();
  for (const [after, renamed] of [
    [bundled("main.js"), []],
    [bundled("form.js"), ["form"]],
    [bundled("field.js"), ["form", "field"]],
    [bundled(null, { core: "b" }), ["worker"]],
    [bundled(null, { texts: [["a.txt", ""]] }), []],
  ]) {
    const changed = [...after.keys()].filter((name) => before.get(name) !== after.get(name));
    assert.deepEqual(
      changed.filter((name) => before.has(name)),
      ["build.txt", "main.js"],
    );
    assert.deepEqual(
      changed.filter((name) => !before.has(name)).map((name) => name.split(".")[1]),
      renamed,
    );
  }
});
