// What the core says about a run beside its figure: the rules that are off, whether “holds” is earned, a source's
// values in words, and the functions of its figure that fail.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { Playground, taskConclusion } from "../../pkg/node.js";

const SCENARIOS = new URL("../../scenarios/", import.meta.url);
const builtIn = (path) => Playground.fromText(readFileSync(new URL(path, SCENARIOS), "utf8"));
const written = (source, lines = "nodes 3") => Playground.fromText(`protocol written\n${lines}\n\nprogram\n${source}`);
const PING = "def on_start():\n    broadcast(Ping(0))\ndef on_Ping(sender, count):\n    my.n += 1\n";

test("a rule that is off counts if an invariant needs it, or if it was switched off during the run", () => {
  const count = (lines) => Playground.fromText(`protocol raft\n${lines}\n`).notableRulesOff();
  assert.equal(count("without pre-vote leader-stickiness"), 0);
  assert.equal(count("without pre-vote leader-stickiness vote-once-per-term"), 1);
  assert.equal(count("set reads lease\nwithout pre-vote leader-stickiness"), 1);
  const landing = builtIn("raft/who-leads.txt");
  assert.equal(landing.notableRulesOff(), 0);
  landing.act({ type: "rule", rule: "check-quorum", on: false });
  assert.equal(landing.notableRulesOff(), 1);
  const source = 'memory(n = 0)\ndef on_start():\n    if rule("count"):\n        my.n = 1\n';
  assert.equal(written(source, "without count").notableRulesOff(), 1, "a source does not say what a rule protects");
});

test("no invariant is said to hold where none is declared, or where one is never called", () => {
  const doubt = (rest) => written(`memory(n = 0)\n${PING}${rest}`).doubt();
  assert.match(doubt(""), /has no invariant/);
  assert.match(doubt("def invariant_zero(nodes):\n    return False\n"), /^Nothing calls or reads invariant_zero/);
  assert.equal(doubt("def always_true(nodes):\n    return True\n"), undefined);
  assert.equal(builtIn("raft/who-leads.txt").doubt(), undefined);
});

test("the invariants of a run hold only once a handler has run", () => {
  const verdicts = (rest) => {
    const run = written(`memory(n = 0)\n${PING}${rest}`, "nodes 3\nsettle");
    return [0, run.cursor().length].map((index) => {
      run.seek(0, index);
      return run.invariantsConclusion().verdict;
    });
  };
  const below = (limit) => `def always_few(nodes):\n    return nodes[0].n < ${limit}\n`;
  assert.deepEqual(verdicts(below(9)), ["inconclusive", "holds"]);
  assert.deepEqual(verdicts(below(1)), ["inconclusive", "violated"]);
  assert.deepEqual(verdicts(""), ["inconclusive", "inconclusive"]);
});

test("a task holds only if each of its requirements holds on evidence", () => {
  const part = (verdict, checked = 1) => ({ verdict, summary: "", checked, reasons: [{ kind: "", text: "" }] });
  for (const [parts, verdict] of [
    [[part("holds"), part("holds")], "holds"],
    [[], "inconclusive"],
    [[part("holds", 0)], "inconclusive"],
    [[part("holds"), undefined], "inconclusive"],
    [[part("violated"), undefined], "violated"],
  ])
    assert.equal(taskConclusion(parts).verdict, verdict);
});

test("the inspector's values name nodes and requests, and have no notation of the language", () => {
  const CLIENTS = "def client_get(client, key):\n    reply(client, None)\n";
  const words = (field, value, rest = "", lines = undefined) => {
    const source = `memory(${field} = None)\ndef on_start():\n    my.${field} = ${value}\n${rest}`;
    return written(source, lines).inspect(0, true).now.volatile[0].value;
  };
  for (const [expected, ...given] of [
    ["n2", "leader", "1"],
    ["7", "leader", "7"],
    ["1", "term", "1"],
    ["none", "leader", "None"],
    ["n1, n3", "votes", "{0, 2}"],
    ["0: 1", "votes", "{0: 1}"],
    ["n1: 1", "has", "{0: 1}", "show(node = 'has')"],
    ["n1: alive, n3: dead · 2", "known", "{0: 'alive', 2: ('dead', 2)}", "show(matrix = 'known')"],
    ["1 · a, 2 · –", "pairs", "[(1, 'a'), (2, None)]"],
    ["(1, 2), (3, 4)", "lists", "[[1, 2], [3, 4]]"],
    ["2 · pay · B #3", "entry", "(2, 'pay', (1, 1, 3, 2))", CLIENTS],
    ["1 · 1 · 3 · 2", "clock", "(1, 1, 3, 2)"],
    ["1 · 1 · 3 · 2", "clock", "(1, 1, 3, 2)", CLIENTS, "nodes 4"],
  ])
    assert.equal(words(...given), expected, given.join(" "));
  assert.match(words("many", "list(range(100))"), /^0, 1, .*, 63, …$/);

  const run = written("disk(log = [(1, 'a')], leader = 1)\ndef on_start():\n    pass\n");
  run.act({ type: "crash", node: 0 });
  const { now, before } = run.inspect(0, true);
  for (const { durable, logs } of [now, before])
    assert.deepEqual([durable[1].value, logs[0].cells[0].text], ["n2", "1 · a"]);
  assert.equal(run.inspect(0).now.durable[1].value, "1", "expectations keep the numbers");

  const sent = written("def on_start():\n    send(1, Won(me))\ndef on_Won(sender, leader):\n    pass\n");
  const leader = (inWords) => sent.label(sent.messages()[0], inWords).fields[0].value;
  assert.equal(leader(true), `n${Number(leader(false)) + 1}`);
});

test("a function of the figure that fails is found with its line, node and step", () => {
  const failure = (show, head, body, from = 0) =>
    written(
      `memory(n = 0)\ndef f(${head}):\n    return ${body}\nshow(${show})\n${PING}`,
      "nodes 3\nrun 100",
    ).figureFailure(from, 64);
  assert.equal(failure("table = 'f'", "", "my.n"), null);
  assert.equal(failure("table = 'f'", "", "1 // (me - 1)").line, 3);
  assert.match(failure("table = 'f'", "", "1 // (me - 1)").message, /zero.* \(at n2, step 0\)$/);
  assert.match(failure("table = 'f'", "", "1 // (my.n - 1)").message, /step 1\)$/);
  assert.match(failure("table = 'f'", "", "1 // 0", 3).message, /step 3\)$/);
  assert.match(failure("stamp = 'f'", "message", "message['none']").message, /step 1\)$/);
  assert.match(failure("message = 'Ping', label = 'f'", "count", "1 // count").message, /step 0\)$/);
});

test("no function of a built-in source's figure fails", () => {
  for (const name of readdirSync(new URL("written/", SCENARIOS)).filter((name) => name.endsWith(".txt"))) {
    const run = builtIn(`written/${name}`);
    assert.equal(run.figureFailure(0, 64), null, name);
    run.free();
  }
});
