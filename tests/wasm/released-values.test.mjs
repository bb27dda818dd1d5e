// The npm package's answers keep their meaning: the same input gives the values that a release gave.
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as core from "../../pkg/node.js";
import { assertKept, valuesOf } from "../released/facts.mjs";

/** Fields with identifiers, data or an author's words. */
const KEYWORDS = `applied en fileKind fingerprint format id kind missed name object outcome pace property protocol
  repairedAddress result role routeOf rulesOff status verdict violated zh`.split(/\s+/);
const CALLS = `atEnd clients cursor cuts expectations fingerprint last messages metrics nextMs note`.split(" ");

/** @param {string} name */
const input = (name) => readFileSync(`tests/released/inputs/${name}`, "utf8");

/** Leaves out the cards, which are pictures, and the lists that a protocol may extend. @param {core.Playground} run */
function answersOf(run) {
  return {
    ...Object.fromEntries(CALLS.map((call) => [call, run[call]()])),
    nodes: run
      .nodes()
      .map(({ card: _card, view: { role, period, logs }, ...node }) => ({ ...node, role, period, logs })),
    checks: run.checks().filter(({ violated }) => violated),
    operations: run.operations(0),
    canRestart: run.can({ type: "restart", node: 0 }) === null,
    verdict: run.invariantsConclusion().verdict,
  };
}

test("runs keep their values", () => {
  const facts = ["actions", "narrated", "sites"].flatMap((name) => {
    const run = core.Playground.fromText(input(`${name}.txt`));
    const { length } = run.cursor();
    const steps = [0.25, 0.5, 0.75, 1].map((share) => {
      run.seek(0, Math.floor(length * share));
      return answersOf(run);
    });
    return valuesOf(name, steps, KEYWORDS);
  });
  assertKept("npm-run-values", facts);
});

test("searches, histories and inputs keep their results", () => {
  const search = core.Explorer.fromText(
    "protocol paxos\nwithout durable-promise",
    "budget operations=1,crashes=1,timers=1",
  );
  while (search.advance(1000) === "running");
  const answers = {
    // A better reduction may change the number of states, but not the length of the shortest run.
    search: {
      property: search.view().property,
      verdict: search.conclusion().verdict,
      length: core.Playground.fromText(search.story().text).cursor().length,
    },
    judgeHistory: ["linearizable", "sequential"].map((model) =>
      core.judgeHistory(input("stale.jsonl"), null, null, model),
    ),
    fileKind: ["design.py", "task.py", "sites.txt", "stale.csv", "recording.jsonl", "notes.md"].map((name) =>
      core.fileKind(name, Buffer.from(input(name))),
    ),
    repairedAddress: core.repairedAddress("?scenario=raft/figure-8)."),
    routeOf: core.routeOf("link.txt", "https://example.org/?scenario=raft/figure-8"),
  };
  assertKept("npm-results", valuesOf("$", answers, KEYWORDS));
});
