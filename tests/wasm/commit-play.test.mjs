// In free play of the commit protocols, shared memory and gossip, goals and moves agree with the figure.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { openText } from "../../xtask/picture.mjs";
import { situationOf } from "./situation.mjs";
import { LAPTOP, draw } from "./drawn.mjs";

/** A play scenario after further steps. */
function play(protocol, ...steps) {
  const playground = openText(readFileSync(`scenarios/${protocol}/play.txt`, "utf8") + steps.join("\n"));
  playground.seek(0, playground.cursor().length);
  return playground;
}

const isReached = (playground, goal) => playground.play().goals.find(({ id }) => id === goal).reachedAt !== null;
const count = (playground, text) => draw(playground, LAPTOP).texts.filter((drawn) => drawn === text).length;

test("a participant is in doubt from its yes vote on, and stays so in a crash", () => {
  const steps = ["crash n1", "run 100", "timeout n2 in-doubt", "deliver n2->n3 Inquiry", "crash n2"];
  const runs = [2, 3, 4, 5].map((length) => play("two_phase_commit", ...steps.slice(0, length)));
  assert.deepEqual(
    runs.map((run) => count(run, "in doubt")),
    [2, 2, 2, 2],
  );
  assert.deepEqual(
    runs.map((run) => isReached(run, "block")),
    [false, true, true, true],
  );
});

test("a repeated decision is not a commit while n1 is down", () => {
  const committed = ["run 100", "invoke A transfer a b 30 to n1", "step 5", "deliver n1->n3 Decision"];
  const repeated = ["timeout n1 repeat", "crash n1", "run 100"];
  assert.ok(!isReached(play("two_phase_commit", ...committed, ...repeated), "commit"));
});

test("a site that has taken over keeps the crown when n1 restarts", () => {
  const { tiles } = play("three_phase_commit", "crash n1", "run 100", "timeout n3 in-doubt", "restart n1").picture();
  assert.deepEqual([tiles[0].isLeader, tiles[2].isLeader], [false, true]);
});

test("in Paxos Commit, n1 stays the old leader when its successor crashes", () => {
  const takeover = ["crash n1", "run 100", "restart n1", "timeout n2 in-doubt", "deliver n2->n1"];
  const playground = play("paxos_commit", ...takeover, "crash n2");
  assert.equal(count(playground, "old leader"), 1);
  assert.ok(playground.play().moves.every(({ title }) => !title.en.includes("leader")));
});

test("a writer that pauses after sending its release stalls no reader", () => {
  const release = ["deliver n1->n2", "deliver n2->n1", "deliver n1->n2"];
  const refusal = ["deliver B->n3", "deliver n3->n1", "deliver n1->n3"];
  assert.ok(isReached(play("shared_memory", "pause n2", ...refusal), "stall"));
  assert.ok(!isReached(play("shared_memory", ...release, "pause n2", ...refusal, "run 500"), "stall"));
});

test("a value is not loaded before its last word", () => {
  const playground = play("shared_memory");
  playground.setContinuing(true);
  while (count(playground, "x = new|…") === 0) assert.ok(playground.forward());
  assert.deepEqual([count(playground, "loading"), count(playground, "loaded")], [1, 0]);
});

test("a deletion can tie with a write, and the figure compares their timestamps", () => {
  const deletion = ["run 1000", "invoke A delete x to n1", "deliver A->n1"];
  assert.ok(!isReached(play("gossip", ...deletion), "tie"));
  const tied = play("gossip", ...deletion, "invoke B put x 3 to n3", "deliver B->n3");
  assert.ok(isReached(tied, "tie"));
  assert.equal(count(tied, "2.n1 < 2.n3"), 1);
});

test("a coordinator that crashes before its decision does not show the transfer", () => {
  assert.equal(play("two_phase_commit", "crash n1").picture().tiles[0].chip.texts[0], "has no record of T1");
});

const lastSentence = (playground) => playground.sentence(playground.cursor().index);

test("the winner of a tie cites the tie-break when it keeps its value", () => {
  const writes = ["invoke A put x 1 to n1", "deliver A->n1", "invoke B put x 2 to n2", "deliver B->n2"];
  const header = ["protocol gossip", "nodes 2", "clients 2", "set mode push"];
  const playground = openText([...header, ...writes, "timeout n1 round", "deliver n1->n2"].join("\n"));
  playground.seek(0, playground.cursor().length);
  const { text, rules } = lastSentence(playground);
  assert.match(JSON.stringify(text), /keeps .*breaks the tie/);
  assert.equal(rules[0].id, "tie-broken-by-node");
});

test("a leader of Paxos Commit counts acceptors if there are other nodes too", () => {
  const text = readFileSync("scenarios/paxos_commit/play.txt", "utf8").replace("clients 1", "nodes 7\nclients 1");
  const playground = openText(`${text}crash n1\ncrash n3\nrun 100\ntimeout n2 in-doubt`);
  playground.seek(0, playground.cursor().length);
  const said = JSON.stringify(lastSentence(playground).text);
  assert.match(said, /acceptors to finish/);
  assert.doesNotMatch(said, /reaches only/);
});

test("a lost reply of Ricart–Agrawala ends in a deadlock that is named", () => {
  const failure = (steps) => {
    const playground = openText(readFileSync("scenarios/written/ricart-agrawala-play.txt", "utf8") + steps);
    playground.seek(0, playground.cursor().length);
    return situationOf(playground).failure;
  };
  assert.equal(failure("run 1000"), null);
  assert.match(failure("drop n2->n1 REPLY\nrun 1000"), /^Deadlock: n1 /);
});
