// Programs written against the released npm package keep working: its exports, its types, and its answers' fields.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as core from "../../pkg/node.js";
import { abridged, assertKept, exportsOf, fieldsOf } from "../released/facts.mjs";

const input = (name) => readFileSync(`tests/released/inputs/${name}`, "utf8");
const linesOf = (name) => readFileSync(`tests/links/${name}`, "utf8").trim().split("\n");

test("the package that npm installs from the repository keeps its exports", async () => {
  assertKept("npm-repository", await exportsOf("."));
});

test("the declarations still have the released types", () => {
  const compiler = ["node_modules/typescript/bin/tsc", "--project", "tests/released"];
  const { status, stdout, stderr } = spawnSync(process.execPath, compiler, { encoding: "utf8" });
  assert.equal(status, 0, stdout + stderr);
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
  note("addModule()", core.addModule(readFileSync("tests/links/election-v1.wasm")));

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
  assertKept("npm-answers", facts);
});

test("figure() keeps its fields, and each subject its arrangement and kinds of part", () => {
  const texts = readFileSync("tests/released/scenarios.txt", "utf8").split("\n== ");
  const facts = input("figures.txt")
    .trim()
    .split("\n")
    .flatMap((line) => {
      const [id, step] = line.split(" ");
      const run = core.Playground.fromText(texts.findLast((text) => text.startsWith(`${id}\n`)).slice(id.length));
      run.seek(0, Number(step));
      const [figure, versions] = [run.figure(), run.versions()];
      run.free();
      return [
        ...fieldsOf("figure()", figure, ["state"]),
        ...fieldsOf("versions()", versions),
        ...fieldsOf(`${id} figure()`, figure, ["arrangement", "kind"]).filter((fact) => fact.includes(" = ")),
      ];
    });
  assertKept("npm-figures", facts);
});

test("links #s1. keep their scripts, and the answers that the clients get", () => {
  const links = linesOf("s1.txt");
  const facts = links.flatMap((link) => {
    const { script, panels } = core.bandsOf(link, "");
    assert.equal(`#${script}`, link);
    return panels.map(({ id, operations, ending }) => {
      const answers = operations.map(({ value, answeredMs }) => `${value} at ${answeredMs}`);
      return `${link} ${id}: ${[...answers, ending].join(", ")}`;
    });
  });
  assertKept("s1-links", facts);
});

test("links #c1. keep their protocols and faults, and the times at which the clients get answers", () => {
  const facts = linesOf("c1.txt").flatMap((link, line) => {
    const { faults, panels } = core.comparisonOf(link, "");
    const sides = panels.map(({ subject, settings, rules, operations }) => [
      subject,
      ...settings.filter(({ isDefault }) => !isDefault).map(({ id, value }) => `${id}=${value}`),
      ...rules.filter(({ isOn }) => !isOn).map(({ id }) => `without ${id}`),
      ...operations.map(({ answeredMs }) => answeredMs ?? "never"),
    ]);
    const spans = faults.map(({ kind, subjects, fromMs, toMs }) => [kind, ...subjects, `${fromMs}..${toMs}`]);
    return [...sides, ...spans].map((words) => `line ${line + 1}: ${words.join(" ")}`);
  });
  assertKept("c1-links", facts);
});

test("links, also short ones, keep their step, notes, sites, moves, goals and source code", () => {
  const facts = linesOf("runs/0.3.0-samples.txt").flatMap((line) => {
    const [name, link] = line.split("\t");
    const run = core.Playground.fromLink(link);
    const [scenario] = run.text().split(/^program$/m);
    const parts = {
      step: [run.cursor().index, run.fingerprint()],
      notes: scenario.match(/^note.*/gm),
      sites: scenario.match(/^(site|rtt) .*/gm),
      blocks: scenario.match(/^(move |challenge |setback | ).*/gm),
      source: run.program()?.match(/.+/g),
    };
    run.free();
    return Object.entries(parts).flatMap(([part, lines]) =>
      lines ? `${name} ${part}: ${abridged(lines.join())}` : [],
    );
  });
  assertKept("link-contents", facts);
});

test("the course keeps the names that addresses and stored progress have", () => {
  const lessons = JSON.parse(readFileSync("pkg/lessons.json", "utf8"));
  assertKept(
    "lessons",
    lessons.map(({ id }) => id),
  );
});
