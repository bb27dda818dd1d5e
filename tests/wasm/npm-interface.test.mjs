// The npm package's exports, and the fields and values of its answers.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as core from "../../pkg/node.js";
import { assertGolden, exportsOf, fieldsOf, valuesOf } from "../interfaces/golden.mjs";

const input = (name) => readFileSync(`tests/stored/files/${name}`, "utf8");

test("the package that npm installs from the repository keeps its exports", async () => {
  assertGolden("npm-repository", await exportsOf("."));
});

test("answers keep their fields", () => {
  const facts = [];
  const note = (name, answer) => facts.push(...fieldsOf(name, answer));
  const ask = (object, calls) => {
    for (const [method, ...args] of calls) note(`${object.constructor.name}#${method}()`, object[method](...args));
  };
  const plain = `about atEnd bounds branches checks clients cursor cuts divergence expectations fingerprint formulas
    hunts last messages meters metrics missed next nextMs nodes note notes program query quiz rules searchOptions
    searchText sheet snapshotCut text caveats checkPlan doubt knownCounterexamples limit mermaid mermaidNotes
    notableRulesOff setup upcoming invariantsConclusion`;
  for (const text of [
    input("actions.txt"),
    input("sites.txt"),
    "protocol quorum\nworkload register\nrun 600",
    "protocol written\nrun 400",
  ]) {
    const run = core.Playground.fromText(text);
    const { length } = run.cursor();
    for (const index of [0, 1, Math.floor(length / 2), length]) {
      run.seek(0, index);
      const calls = plain.split(/\s+/).map((method) => [method]);
      ask(run, [...calls, ["inspect", 0], ["label", run.messages()[0] ?? 0], ["operations", 0], ["link", true]]);
      ask(run, [
        ["diagram", 0, 0, index],
        ["statuses", 0, index],
        ["transcript", 0, index],
        ["describe", 0, 0],
      ]);
      ask(run, [
        ["can", { type: "restart", node: 0 }],
        ["after", "crash", 0, 0],
        ["code", ""],
        ["lanes", 64, 0, 0],
        ["leaderSpans", index],
        ["searchForm", true],
        ["json", null],
        ["jsonActions", 0],
      ]);
    }
  }
  const violated = core.Playground.fromText(input("violated.txt"));
  ask(violated, [["preventions", "election-safety"]]);
  ask(core.Playground.fromText("protocol abd\nopen-at 1\ninvoke A get x"), [["history"]]);
  ask(core.Playground.fromText("protocol abd"), [["tradeoff", 1]]);

  const search = core.Explorer.fromText(
    "protocol paxos\nwithout durable-promise",
    "budget operations=1,crashes=1,timers=1",
  );
  while (search.advance(1000) === "running");
  ask(search, [["view"], ["story"], ["isRandomised"], ["caveats"], ["report"], ["grade", false], ["conclusion"]]);

  const design = `protocol written\npace manual\nprogram\n${input("design.py")}`;
  ask(core.Playground.fromText(design), [["design"]]);
  const liveness = core.Explorer.fromText(design, "");
  while (liveness.advance(1000) === "running");
  ask(liveness, [["view"], ["report"], ["caveats"]]);
  ask(core.Playground.fromText(liveness.story().text), [["lasso"], ["design"]]);
  ask(core.Playground.fromText(input("narrated.txt")), [["about"], ["notes"]]);
  note("assignmentOf()", core.assignmentOf(input("task.py")));
  note("protocolProblems()", core.protocolProblems("def ("));
  note("bandsOf()", core.bandsOf("s1.cut-n3-100-500.A-write-140.B-read-300.B-read-800.end", ""));
  note("addModule()", core.addModule(readFileSync("tests/stored/links/election-v1.wasm")));

  const history = core.Judging.fromText(input("stale.jsonl"), null, null, "linearizable sequential", 1e6, 1e8);
  ask(history, [["facts"], ["advance", 1e6], ["advance", 1e6], ["picture", "linearizable"]]);
  ask(history, [["levels"], ["overview", "linearizable"], ["conclusion"]]);
  note("taskConclusion()", core.taskConclusion([search.conclusion(true), undefined]));
  note("fileKind()", core.fileKind("design.py", Buffer.from(input("design.py"))));
  note("routeOf()", core.routeOf("link.txt", violated.link(true)));
  note("repairedAddress()", core.repairedAddress("?scenario=raft/figure-8)."));
  note("shortenLink()", core.shortenLink(violated.link(true)));

  note("judgeHistory()", core.judgeHistory(input("stale.jsonl")));
  note("consistencyModels()", core.consistencyModels());
  note("protocolText()", core.protocolText("def ("));
  note("protocolText()", core.protocolText(core.shippedText("election")));
  note("surveyOf()", core.surveyOf("protocol abd\nworkload register\nrun 300", 2));
  assert.throws(
    () => core.Playground.fromText("protocol raft\ncrash n9"),
    (error) => facts.push(...fieldsOf("an error", error, ["kind", "code"])) > 0,
  );
  assertGolden("npm-answers", facts);
});

/** Fields with identifiers, data or an author's words. */
const KEYWORDS = `applied en fileKind fingerprint format id kind missed name object outcome pace property protocol
  repairedAddress result role routeOf rulesOff status verdict violated zh`.split(/\s+/);
const CALLS = `atEnd clients cursor cuts expectations fingerprint last messages metrics nextMs note`.split(" ");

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
  assertGolden("npm-run-values", facts);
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
  assertGolden("npm-results", valuesOf("$", answers, KEYWORDS));
});
