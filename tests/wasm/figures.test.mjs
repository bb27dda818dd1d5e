// The texts of the figures at chosen steps.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, at, draw, faults } from "./drawn.mjs";

test("a figure says what its idea turns on, and no more than a node knows", () => {
  for (const [id, index, said, unsaid = /undefined/] of [
    ["paxos_commit/leader-crash", 5, /n2’s: chosen n3’s vote.*each vote needs a majority/, /is chosen/],
    ["paxos_commit/leader-crash", 14, /old leader.*every yes is chosen: commit.*a majority of acceptors/],
    ["paxos_commit/forgetful-acceptor", 12, /Paxos instance:/, /lags behind/],
    ["paxos_commit/one-no-aborts", 9, /a no is chosen: abort/, /every yes/],
    ["paxos/chosen-but-nobody-knows", 11, /crashed stopped in phase 2/, /acceptor\b|propose tea/],
    ["raft/who-leads", 7, /3 of 5/],
    ["paxos_commit/leader-crash", 14, /new leader/],
    ["three_phase_commit/commit", 7, /commit quorum/],
    ["two_phase_commit/coordinator-crash-blocks", 18, /commit logged/],
    ["quorum/quorums-overlap", 13, /^(?=.*has 5 \[n3:1\]).*in both/, /has 5(?! \[)|what is x.*what is x/],
    ["quorum/quorums-overlap", 12, /^(?=.*x = 5, late).*in both, because R \+ W > N/, /kept/],
    ["quorum/quorums-overlap", 6, /x=5/, /late/],
    ["shared_memory/with-a-lock", 10, /x is half written/],
    ["shared_memory/with-a-lock", 12, /Memory holds the data/, /half written|Writer writer/],
    ["written/all-stand-for-election", 4, /election n1/, /stops|passed/],
    ["written/all-stand-for-election", 12, /n1 stops/, /n4 stops/],
    ["written/three-votes-of-five", 22, /the leader’s voters/],
    ["gossip/epidemic", 23, /round 2 4 of 8/, /round 3/],
    ["quorum/quorums-overlap", 13, /because/],
    ["quorum/sloppy-stale-read", 9999, /in both/, /because/],
    ["written/counter", 58, /1\+2\+0 = 3/],
    ["written/one-inside", 13, /\(1, n1\) < \(1, n2\)/, /defers n1/],
    ["written/one-liar-of-four", 31, /f \+ 1 = 2 are ready/],
  ]) {
    const texts = at(id, index, LAPTOP).texts.join(" ");
    assert.match(texts, said, id);
    assert.doesNotMatch(texts, unsaid, id);
  }
});

test("the landing run says why a node asked first, on a phone too", () => {
  for (const size of [LAPTOP, PHONE]) {
    const texts = at("raft/who-leads", 1, size).texts.join(" ");
    assert.match(texts, /Why n1\? Its timer ran out first\./);
  }
});

test("the figures of Kafka, the chain, the ring and the text have the words of their idea", () => {
  for (const [id, index, words] of [
    ["replicas-in-sync", 33, ["offset 0", "offset 1", "high watermark 1", "ISR: in-sync replicas", "n2 n4"]],
    ["lagging-replica", 42, ["high watermark 2", "n2 n3"]],
    ["next-in-turn", 11, ["commit number 0 at n2", "1 at n1", "start view 1"]],
    ["lagging-replica", 44, ["has 3", "lags behind"]],
    ["unclean-election", 31, ["never had it", "append payment", "→ ok, but lost"]],
    ["next-in-turn", 10, ["view 1: n2", "next in turn", "my log: tea"]],
    ["chain", 6, ["HEAD", "TAIL", "dirty", "outside the chain", "configuration master", "v0", "x = absent", "read x?"]],
    ["only-a-neighbour-gives", 23, ["1 of 3 keys", "moves from n2 to n4", "owns z–j", "was n2’s"]],
    ["typing-together", 8, ["inserted after", "tombstone", "aX", "aXbY"]],
  ]) {
    const { texts } = at(`written/${id}`, index);
    for (const word of words) assert.ok(texts.includes(word), `${id}: “${word}” is not among ${texts.join("|")}`);
  }
});

test("a client is drawn while a message travels to it", () => {
  assert.ok(at("paxos/one-value-is-chosen", 6).texts.includes("A"));
  assert.ok(!at("paxos/chosen-but-nobody-knows", 11).texts.includes("A"));
});

test("the words of a register fit the memory's card, however many there are", () => {
  for (let words = 1; words <= 8; words++) {
    const playground = openText(`protocol shared_memory\nset words ${words}\ndisk n1 x=old`);
    for (const size of [LAPTOP, PHONE]) {
      const drawn = draw(playground, size);
      assert.deepEqual(faults(drawn), []);
      assert.equal(drawn.texts.filter((text) => text === "“old”").length, words);
    }
  }
});

test("a figure shows what a node keeps or releases, and names a shared epoch once", () => {
  const count = (id, index, word, known) =>
    at(`written/${id}`, index, LAPTOP, known).texts.filter((it) => it === word).length;
  assert.equal(count("a-node-joins-the-ring", 21, "bread = 1"), 1);
  assert.deepEqual(
    [4, 5].map((index) => count("question-and-answer", index, "released")),
    [0, 1],
  );
  assert.equal(count("question-and-answer", 5, "node", { view: "circle" }), 0);
  assert.equal(count("unclean-election", 31, "epoch 3"), 1);
});
