// Moves, goals and figures of the written protocols stay true after faults and at other node counts.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fieldsOf } from "../../www/core/fields.js";
import { openText } from "../../xtask/picture.mjs";
import { LAPTOP, draw, folder } from "./drawn.mjs";

const template = (subject) => readFileSync(new URL(`written/${subject}-play.txt`, folder), "utf8");

function atEnd(text) {
  const playground = openText(text);
  playground.seek(0, playground.cursor().length);
  return playground;
}

const after = (subject, ...steps) => atEnd([template(subject), ...steps].join("\n"));
const withNodes = (subject, nodes) =>
  atEnd(openText("protocol raft").newRun(fieldsOf({ template: template(subject), nodes })));
const drawn = (playground) => draw(playground, LAPTOP).texts.join(" ");
const lastSentence = (playground) => playground.sentence(playground.cursor().index);

function reached(playground) {
  let play;
  do play = playground.play();
  while (play.isPending);
  return play.goals.filter((goal) => goal.reachedAt !== null).map((goal) => goal.id);
}

test("a read at the chain's tail goes to the last server at every node count", () => {
  for (let nodes = 3; nodes <= 9; nodes++) {
    const playground = withNodes("chain", nodes);
    playground.makeMove("read");
    assert.match(playground.text(), new RegExp(`^invoke B get x to n${nodes}$`, "m"));
  }
});

test("a run that only resembles a goal does not reach it", () => {
  for (const [subject, goal, ...steps] of [
    ["bully", "bully", "run 260", "crash n4", "crash n5", "restart n4", "run 900", "restart n5"],
    ["counter", "relay", "partition n1", "run 600"],
    ["failure-detector", "detect", "pause n3", "run 2500", "crash n2"],
    ["failure-detector", "false-positive", "crash n3", "run 2500", "restart n3"],
    ["failure-detector", "refute", "crash n3", "run 800", "restart n3", "run 3500"],
    ["ring-election", "stall", "rule whole-ring off", "crash n5", "run 1500"],
  ])
    assert.ok(!reached(after(subject, ...steps)).includes(goal), goal);
});

test("an ack changes a CRAQ version from dirty to clean, and not its value", () => {
  const playground = after("craq-chain", "deliver n2->n3", "deliver n3->n4", "deliver n4->n3");
  assert.match(JSON.stringify(lastSentence(playground).changes[0]), /dirty.*clean/);
});

test("a counter of seven nodes sends a vector", () => {
  assert.match(JSON.stringify(lastSentence(withNodes("counter", 7))), /\[1,1,0,0,0,0,0\]/);
});

test("a crashed replica without a disk has neither a view nor a lagging log", () => {
  const playground = after("vr", "settle", "crash n2");
  assert.match(drawn(playground), /n2 crashed .*log lost/);
  assert.doesNotMatch(drawn(playground), /lags behind/);
});

test("a restarted node that has heard nothing refutes nothing", () => {
  assert.doesNotMatch(drawn(after("failure-detector", "crash n2", "run 300", "restart n2")), /refutes/);
});

test("a crashed member of a hash ring gives nothing away", () => {
  const texts = drawn(after("hash-ring", "settle", "crash n3", "command n1 join n5"));
  assert.match(texts, /tea = 4/);
  assert.doesNotMatch(texts, /now n5’s|owns v–y|joining/);
});

test("an id keeps its trail when a node that it has passed crashes", () => {
  const hops = ["n4->n5", "n5->n1", "n1->n2"].map((link) => `deliver ${link} Election`);
  assert.match(drawn(after("ring-election", ...hops, "crash n1")), /id n5 passed/);
  const won = drawn(after("ring-election", "settle", "crash n1", "crash n5", "restart n5"));
  assert.match(won, /id n5 came round/);
  assert.match(won, /n4 < n5/);
});

test("a ring shows where an id was lost, until a new election", () => {
  const playground = after("ring-election", "crash n1", "run 600");
  assert.match(drawn(playground), /lost before n1/);
  playground.makeMove("elect");
  assert.doesNotMatch(drawn(playground), /lost before|n4 < n5/);
});

test("a leader is elected while a node is down only if the crash comes first", () => {
  const hops = ["n4->n5", "n5->n1"].map((link) => `deliver ${link} Election`);
  assert.ok(reached(after("ring-election", ...hops, "crash n1", "run 600")).includes("skip"));
  assert.ok(!reached(after("ring-election", "settle", "crash n1", "run 600")).includes("skip"));
});

test("the voters of a leader that is cut off are not called a majority", () => {
  const texts = drawn(after("election", "run 70", "partition n2"));
  assert.match(texts, /the leader’s voters/);
  assert.doesNotMatch(texts, /majority/);
});

test("a paused node is suspected within a few steps", () => {
  for (const nodes of [4, 7])
    for (const wait of [0, 10, 20, 30, 40]) {
      const playground = withNodes("failure-detector", nodes);
      for (let step = 0; step < wait; step++) playground.forward();
      playground.makeMove("pause");
      const next = () => playground.forward() && lastSentence(playground).text;
      assert.match(JSON.stringify(Array.from({ length: 14 }, next)), /now suspects/, `${nodes} nodes, step ${wait}`);
    }
});

test("losing a reply in Ricart–Agrawala drops one message, however many are in flight", () => {
  const playground = withNodes("ricart-agrawala", 7);
  for (let step = 0; step < 8; step++) playground.forward();
  const { index } = playground.cursor();
  playground.makeMove("lose");
  assert.equal(playground.cursor().index, index + 1);
});

test("the commit mark stays when the only replica that knew its index crashes", () => {
  assert.match(drawn(after("vr", "settle", "crash n1")), /commit number: reached 2/);
});

test("seven replicas show their tags and ids, and a hash ring hides no key", () => {
  for (const subject of ["or-set", "rga"])
    assert.equal(
      draw(withNodes(subject, 7), LAPTOP).texts.filter((text) => text === "(n1, 1)" || text === "(1, n1)").length,
      7,
    );
  assert.doesNotMatch(drawn(withNodes("hash-ring", 7)), /\+\d/);
});

test("a leader shows what it waits for", () => {
  assert.match(drawn(after("chained-hotstuff", "step 2")), /n2: votes for the next QC .*2 of 3/);
  assert.match(drawn(after("zab")), /n1: acks for the next commit n1 1 of 2/);
  assert.match(drawn(after("kafka")), /awaits n3 n4/);
});

test("source code names a client's request in the figure and in the sentence", () => {
  const playground = after("or-set", "invoke A put jam 1 to n1");
  for (const text of [drawn(playground), JSON.stringify(lastSentence(playground).text)]) {
    assert.match(text, /add jam/);
    assert.doesNotMatch(text, /put jam/);
  }
  const source = "protocol written\nprogram\nmemory(a = 0)\ndef client_get(client, key):\n    pass\n";
  assert.throws(() => openText(`${source}show(request = "put", label = "x")`), { message: /expected one of: get/ });
});

test("a message that waits for the disk is not reported as sent", () => {
  const { text } = lastSentence(after("counter", "hold-disk n1", "command n1 add n1", "timeout n1 tell"));
  assert.match(JSON.stringify(text), /waits for its disk/);
});

test("HotStuff cites the three-chain rule exactly at its commits", () => {
  const playground = after("chained-hotstuff", "run 300");
  for (let index = 1; index <= playground.cursor().length; index++) {
    const { text, rules } = playground.sentence(index);
    assert.equal(
      rules.some(({ id }) => id === "three-chain"),
      JSON.stringify(text).includes("commits"),
      `step ${index}`,
    );
  }
});

test("a failed assertion of VR or Zab names the node and both values", () => {
  for (const [subject, rule, timer] of [
    ["vr", "most-recent-log", "silence"],
    ["zab", "initial-history", "election"],
  ]) {
    const steps = [`rule ${rule} off`, "drop n1->n2", "settle", "crash n1", `timeout n2 ${timer}`, "settle"];
    const playground = after(subject, ...steps, "run 200", "invoke B put x 9 to n2", "run 200");
    assert.match(JSON.stringify(playground.checks()), /n2 (executes|delivers) “x = 9”.*but “x = 2”/);
  }
});

test("a new Kafka leader does not commit a record for the second time", () => {
  const playground = after("kafka", "step 5", "crash n2");
  const next = () => playground.forward() && lastSentence(playground).text;
  const texts = JSON.stringify(Array.from({ length: 20 }, next));
  assert.match(texts, /high watermark passes/);
  assert.doesNotMatch(texts, /commits/);
});

test("Zab's mark does not move back under a new leader that has missed a commit", () => {
  const playground = after("zab", "step 2", "partition n2", "step 5", "heal", "timeout n2 election");
  const next = () => playground.forward() && drawn(playground);
  const texts = Array.from({ length: 16 }, next).join(" ");
  assert.match(texts, /2 at n1/);
  assert.doesNotMatch(texts, /delivered 1/);
});
