// Meters and figures of the built-in protocols stay true in runs that no lesson records.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openText } from "../../xtask/picture.mjs";
import { LAPTOP, draw } from "./drawn.mjs";

function after(...lines) {
  const playground = openText(lines.join("\n"));
  playground.seek(0, playground.cursor().length);
  return playground;
}

test("gossip's meters do not count a node without the key as having heard of the key's deletion", () => {
  const deletion = [
    "protocol gossip",
    "nodes 7",
    "invoke A put x 1 to n1",
    "deliver A->n1 Request",
    "deliver n1->A",
    "invoke A delete x to n1",
    "deliver A->n1 Request",
  ];
  const meters = (playground) => playground.meters().map(({ name, value, of }) => `${name}: ${value} of ${of}`);
  const expected = (count) => [
    `nodes that have the newest stored state: ${count} of 7`,
    `nodes that have the newest stored write: ${count} of 7`,
  ];
  assert.deepEqual(meters(after(...deletion)), expected(1));
  assert.deepEqual(meters(after(...deletion, "run 2000")), expected(7));
});

test("in Paxos Commit, a node whose ballot is answered with the outcome does not become the new leader", () => {
  const transfer = [
    "protocol paxos_commit",
    "network delay 50..70",
    "waiting retry 2000 give-up 8000",
    "set in-doubt 500",
    "disk n2 a=100",
    "disk n3 b=50",
    "invoke A transfer a b 30 to n1",
    "at 187",
  ];
  const drawn = (...steps) => draw(after(...transfer, ...steps), LAPTOP).texts.join(" ");
  const missedCommit = ["partition n3", "at 290", "heal"];
  assert.match(drawn(...missedCommit, "at 700"), /leads ballot 1\.n3/);
  assert.doesNotMatch(drawn(...missedCommit, "at 1000"), /new leader|leads ballot/);
});

test("a loss is not drawn again after a later message on its link has arrived", () => {
  const start = ["protocol written rga", "nodes 2", "partition n1", "at 1137", "heal", "at 1579"];
  const { traces } = after(...start, "crash n2", "at 4607").picture();
  const senders = traces.filter(({ kind }) => kind === "lost").map(({ from }) => from);
  assert.deepEqual([...new Set(senders)], [0]);
});
