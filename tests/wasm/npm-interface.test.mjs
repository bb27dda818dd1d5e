// The npm package's exports, the fields and values of their results, and their declarations.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";
import * as core from "consensus-playground";
import { assertGolden, exportsOf, fieldsOf, valuesOf } from "../interfaces/golden.mjs";
import { PAXOS, errorOf, finishedSearch, input, resultsOf } from "../interfaces/npm.mjs";

const results = await resultsOf(core);
const error = errorOf(() => core.Playground.fromText("protocol raft\ncrash n9"));
const CLASSES = ["Playground", "Explorer", "Judging"];

/** @param {object} owner a class or its prototype */
const membersOf = (owner) =>
  Object.getOwnPropertyNames(owner).filter((name) => !["constructor", "length", "name", "prototype"].includes(name));

test("the package exports the documented names", async () => {
  assertGolden("npm-exports", await exportsOf("."));
});

test("results have the documented fields", () => {
  const methods = CLASSES.flatMap((name) => membersOf(core[name].prototype).map((method) => `${name}#${method}`));
  const functions = Object.keys(core).filter((name) => ![...CLASSES, "load"].includes(name));
  assert.deepEqual(Object.keys(results).toSorted(), [...methods, ...functions].toSorted(), "each call is made");
  const facts = Object.entries(results).flatMap(([name, all]) => all.flatMap((one) => fieldsOf(`${name}()`, one)));
  assertGolden("npm-answers", [...facts, ...fieldsOf("an error", error, ["kind", "code"])]);
});

test("the declarations have exactly the real exports, methods and fields", (context) => {
  // TypeScript refuses a literal that lacks a declared field, or has an undeclared one.
  const claim = (type, value) => `(${JSON.stringify(value)}) satisfies ${type};`;
  const names = (type, actual) => claim(`Record<${type}, 0>`, Object.fromEntries(actual.map((name) => [name, 0])));
  const typeOf = (call) => (call.includes("#") ? `core.${call.replace("#", '["')}"]` : `typeof core.${call}`);
  const lines = [
    `import type * as core from ${JSON.stringify(resolve("npm/core.js"))};`,
    names("keyof typeof core", Object.keys(core)),
    ...CLASSES.map((name) => names(`keyof core.${name}`, membersOf(core[name].prototype))),
    ...CLASSES.map((name) => names(`Exclude<keyof typeof core.${name}, "prototype">`, membersOf(core[name]))),
    ...Object.entries(results).flatMap(([call, all]) => all.map((one) => claim(`ReturnType<${typeOf(call)}>`, one))),
    claim("core.SessionError", error),
  ];
  const folder = mkdtempSync(join(tmpdir(), "playground-types-"));
  context.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "claims.mts"), lines.join("\n"));
  const command = [resolve("node_modules/typescript/bin/tsc"), "--strict", "--noEmit", "--lib", "es2022", "claims.mts"];
  const { status, stdout } = spawnSync(process.execPath, command, { cwd: folder, encoding: "utf8" });
  assert.equal(status, 0, stdout);
});

/** Fields with identifiers, data or an author's words. */
const KEYWORDS = "format id name object outcome property role status".split(" ");

/** Leaves out the lists that a protocol may extend. @param {core.Playground} run */
const valuesAt = (run) => ({
  cursor: run.cursor(),
  clients: run.clients(),
  expectations: run.expectations(),
  nodes: run.nodes().map(({ view: { role, period, logs }, ...node }) => ({ ...node, role, period, logs })),
  checks: run.checks().filter(({ violated }) => violated),
  canRestart: run.can({ type: "restart", node: 0 }) === null,
});

test("runs keep their values", () => {
  const facts = ["actions", "narrated", "sites"].flatMap((name) => {
    const run = core.Playground.fromText(input(`${name}.txt`));
    const { length } = run.cursor();
    const steps = [0.25, 0.5, 0.75, 1].map((share) => {
      run.seek(0, Math.floor(length * share));
      return valuesAt(run);
    });
    return valuesOf(name, steps, KEYWORDS);
  });
  assertGolden("npm-run-values", facts);
});

test("searches and histories keep their results", () => {
  const search = finishedSearch(core, ...PAXOS);
  const answers = {
    // A better reduction may change the number of states, but not the length of the shortest run.
    search: { property: search.view().property, length: core.Playground.fromText(search.story().text).cursor().length },
    judgeHistory: ["linearizable", "sequential"].map((model) =>
      core.judgeHistory(input("stale.jsonl"), null, null, model),
    ),
  };
  assertGolden("npm-results", valuesOf("$", answers, KEYWORDS));
});
