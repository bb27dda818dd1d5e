// Diagrams along phases, and the clock intervals of diagrams along steps.
import assert from "node:assert/strict";
import { test } from "node:test";
import { periodColour } from "../../www/drawing/scene.js";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, at, draw, textsOf, withRole } from "./drawn.mjs";
import { situationOf } from "./situation.mjs";

const [RETREAT, ATTACK] = [1, 2].map(periodColour);

/** The end of a run in which n1 has told n2 and n3 to attack, and n4 to retreat. */
function afterLies(protocol, kind, size) {
  const lies = ["attack", "attack", "retreat"].map((value, index) => `forge n1 n${index + 2} ${kind}('${value}')`);
  const playground = openText([`protocol written ${protocol}`, "nodes 4", "corrupt n1", ...lies, "run 150"].join("\n"));
  playground.seek(0, playground.cursor().length);
  return draw(playground, size).scene;
}

const groupOf = (scene, key) => scene.groups.find((it) => it.key === key);
const colours = (group) => group.shapes.map(({ fill }) => fill).filter((it) => [RETREAT, ATTACK].includes(it));

test("each vote has the colour of its value", () => {
  for (const size of [LAPTOP, PHONE]) {
    const tally = groupOf(afterLies("generals", "Order", size), "phase 1 tally 3");
    assert.deepEqual(colours(tally).sort(), [ATTACK, ATTACK, RETREAT].sort());
  }
});

test("a tally names its value, and votes for another value are counted apart", () => {
  const scene = afterLies("reliable-broadcast", "Initial", LAPTOP);
  const texts = ["label", "rivals"].flatMap((part) => textsOf(groupOf(scene, `phase 1 tally 3 ${part}`)));
  assert.deepEqual(texts, ["attack: 2 of 3", "+1 retreat"]);
});

test("a tally of bits shows the bits", () => {
  const { scene } = at("written/coin-agreement-play", 17);
  assert.deepEqual(textsOf(groupOf(scene, "phase 0 tally 0")).sort(), ["0", "0", "1"]);
});

function atEnd(...lines) {
  const playground = openText(`protocol written ${lines.join("\n")}`);
  playground.seek(0, playground.cursor().length);
  return playground;
}

const PBFT = "pbft-log\nnodes 5\nclients 0\naction n5 request";
const columnsOf = (playground) => draw(playground, LAPTOP).context.diagram.phases.columns.map(({ name }) => name);

test("PBFT's retransmissions open no columns, and concurrent requests keep theirs apart", () => {
  const round = ["request", "pre-prepare", "prepare", "commit", "reply"];
  assert.deepEqual(columnsOf(atEnd(PBFT, "crash n3", "crash n4", "run 450")), round.slice(0, 4));
  assert.deepEqual(columnsOf(atEnd(PBFT, "step 3", "action n5 request", "run 250")), [
    ...round,
    ...round,
    "checkpoint",
  ]);
});

test("a forged proposal stands before the votes that it causes", () => {
  const names = columnsOf(openPlayground("written/pbft-new-view"));
  assert.deepEqual(names.slice(0, 4), ["request", "pre-prepare", "prepare", "commit"]);
});

test("a forged reply, which the client counts, is not crossed out", () => {
  const playground = atEnd(PBFT, "corrupt n4", "forge n4 n5 ClientReply(0, ('tea', 1, 'A'), 99)", "run 250");
  const { scene, context } = draw(playground, LAPTOP);
  const { id } = context.diagram.messages.find(({ isForged }) => isForged);
  assert.ok(groupOf(scene, `arrow ${id}`) && !groupOf(scene, `arrow ${id} cross`));
});

test("only a replica that commits cites committed-local", () => {
  const playground = atEnd(PBFT, "step 6", "action n5 request", "run 250");
  const sentences = Array.from({ length: playground.cursor().index }, (_, step) => playground.sentence(step + 1));
  const citing = sentences.filter(({ rules }) => rules.some(({ id }) => id === "committed-local"));
  assert.equal(citing.length, 8);
  for (const { text } of citing) assert.match(JSON.stringify(text), /executes|commits number|checkpoint/);
});

test("PBFT's timeout stops doubling at the longest timer", () => {
  const timeouts = Array(70).fill("timeout n1 view_change");
  const playground = atEnd(PBFT, "rule timer-after-quorum off", "step 1", ...timeouts);
  assert.match(JSON.stringify(playground.sentence(playground.cursor().index).text), /calls for view 70/);
});

test("free play says when the faults exceed the protocol's bound", () => {
  for (const [id, tolerated, excess] of [
    ["pbft-log", [1], /request gets no result until one returns/],
    ["reliable-broadcast", [], /two faults/],
  ]) {
    const playground = openPlayground(`written/${id}-play`);
    playground.seek(0, playground.cursor().length);
    for (const node of tolerated) playground.act({ type: "crash", node });
    assert.doesNotMatch(situationOf(playground, true).text, excess);
    playground.act({ type: "crash", node: 2 });
    assert.match(situationOf(playground, true).text, excess);
  }
});

test("PBFT's client is not counted as a replica", () => {
  const playground = openPlayground("written/pbft-log-play");
  playground.seek(0, playground.cursor().length);
  for (const node of [0, 4]) playground.act({ type: "crash", node });
  assert.match(situationOf(playground, true).text, /The replicas get no request to order until n5 restarts\.$/);
});

const TRUETIME = "truetime\nnodes 2\nclients 2\nnetwork delay 30..30\nset epsilon 50\nrun 50";

test("overlapping intervals have brackets in different rows", () => {
  const playground = atEnd(TRUETIME, "invoke A put x 1 to n1", "run 120", "invoke B put x 2 to n1", "run 40");
  const [, commit, start] = withRole(draw(playground, LAPTOP).scene, "interval").map((it) => it.shapes[1].points);
  assert.ok(start[1].x < commit[2].x && start[1].y < commit[0].y);
});

test("a clock is called too far ahead only beyond the bound", () => {
  const misses = (ms) => {
    const playground = atEnd(TRUETIME, `clock n1 ahead ${ms}`, "invoke A put x 1 to n1", "run 200");
    return draw(playground, LAPTOP).texts.join(" ").includes("clock too far ahead");
  };
  assert.deepEqual([50, 51].map(misses), [false, true]);
});

function inFreePlay(subject) {
  const playground = openPlayground(`written/${subject}-play`);
  playground.seek(0, playground.cursor().length);
  return playground;
}

test("a stale read reaches its goal, and shows its cause but no bracket of the earlier write", () => {
  const playground = inFreePlay("truetime");
  for (const move of ["clock", "read"]) {
    playground.makeMove(move);
    while (playground.forward());
  }
  assert.notEqual(playground.play().goals.find(({ id }) => id === "stale").reachedAt, null);
  for (const size of [LAPTOP, PHONE]) {
    const text = draw(playground, size).texts.join(" ");
    assert.match(text, /clock too far ahead s = 560/);
    assert.doesNotMatch(text, /460/);
  }
});

test("the second vote has its column before its first message", () => {
  assert.deepEqual(columnsOf(inFreePlay("reliable-broadcast")), ["initial", "echo", "ready"]);
  assert.deepEqual(columnsOf(inFreePlay("pbft-log")).slice(2), ["prepare", "commit"]);
});

test("a primary that calls for a new view alone is no backup, and starts no timer", () => {
  const playground = atEnd(PBFT, "step 1", "timeout n1 view_change");
  assert.ok(draw(playground, LAPTOP).texts.includes("wants view 1"));
  assert.deepEqual(playground.sentence(playground.cursor().index).rules, []);
});

test("a partition begins after the messages that crossed before the cut", () => {
  const { scene, context } = draw(atEnd(PBFT, "step 8", "partition n1"), LAPTOP);
  const [start] = groupOf(scene, "partition").shapes[0].points;
  const { messages, now } = context.diagram;
  const crossed = messages.filter(({ from, to, ended }) => ended <= now && (from === 0 || to === 0));
  assert.ok(crossed.some(({ column }) => column === 2));
  for (const { id } of crossed) assert.ok(groupOf(scene, `arrow ${id}`).shapes[0].points.at(-1).x <= start.x);
});
