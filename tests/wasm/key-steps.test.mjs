// The key steps of the built-in protocols give their reasons, and their figures agree with them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { openText } from "../../xtask/picture.mjs";
import { english } from "./sentence-oracle.mjs";

/** The last step of a scenario whose lines are separated by semicolons. */
function lastStep(lines, program = "") {
  const playground = openText(`protocol ${lines.replace(/;\s*/g, "\n")}\n${program}`);
  playground.seek(0, playground.cursor().length);
  const { text, rules } = playground.sentence(playground.cursor().index);
  return { playground, text: english(text), rules: rules.map(({ id }) => id), picture: playground.picture() };
}

const trackOf = ({ parts }) =>
  parts.find(({ kind }) => kind === "track").steps.map(({ text, state }) => `${text}: ${state}`);
const TRANSFER = `pace manual; disk n2 a=100; invoke A transfer a b 30 to n1; deliver A->n1;
  deliver n1->n2 Prepare; deliver n1->n3 Prepare`;

test("an election says when crashes, pauses or cuts leave no quorum", () => {
  for (const protocol of ["raft", "multi_paxos"]) {
    const after = (faults) =>
      lastStep(`${protocol}; nodes 5; pace manual; crash n4 n5; ${faults}; timeout n1 election`).text;
    for (const fault of ["crash n3", "pause n3", "cut n3->n1"])
      assert.match(after(fault), /; it needs 3 nodes but reaches only itself and n2\.$/);
    assert.doesNotMatch(after("cut n2->n3"), /reaches only/);
  }
});

test("source code names its rule and its quorum", () => {
  const step = (result, header = "") =>
    lastStep(
      `written; nodes 3; pace manual; ${header}; command n1 go`,
      `program
memory(total = 0)
def command_go():
    my.total += 1 if rule("cap") else 2
    rule("idle")
show(sentence = "f")
def f(event):
    return ${result}`,
    );
  assert.deepEqual(step("None").rules, ["cap"]);
  assert.deepEqual(step('{"rule": "idle"}').rules, ["idle"]);
  for (const none of ["None", '"unknown"', "7"]) assert.deepEqual(step(`{"rule": ${none}}`).rules, []);
  assert.deepEqual(step('{"rule": "idle"}', "rule idle off").rules, []);
  assert.match(step('{"quorum": 2}', "partition n1").text, /needs 2 nodes but reaches only itself\.$/);
  assert.doesNotMatch(step('{"quorum": 2}', "partition n2").text, /needs/);
});

test("a new leader of Multi-Paxos says which slots it adopts and fills", () => {
  const { text } = lastStep(`multi_paxos; nodes 3; clients 2; pace manual; timeout n1 election; settle;
    invoke A put x 1 to n1; deliver A->n1; drop n1->* Accept; invoke B put x 2 to n1; deliver B->n1; crash n1; settle;
    timeout n2 election; deliver n2->n3; deliver n3->n2`);
  assert.match(text, /again what was accepted for slot 2, and proposes a no-op for slot 1/);
});

test("a crashed proposer's second phase is not struck out, because its value can still be chosen", () => {
  const crashed = `paxos; nodes 3; pace manual; invoke A propose tea to n1; deliver A->n1; deliver n1->n2; deliver n2->n1; crash n1`;
  assert.equal(trackOf(lastStep(crashed).picture.tiles[0])[0], "stopped in phase 2: pending");
  const { text, picture } = lastStep(`${crashed}; deliver n1->n2 Accept`);
  assert.equal(trackOf(picture.tiles[0])[0], "stopped in phase 2: pending");
  assert.match(text, /quorum that chooses “tea” in ballot \d+/);
});

test("a participant prepares before it votes", () => {
  const { picture } = lastStep(`two_phase_commit; ${TRANSFER}`);
  assert.deepEqual(trackOf(picture.tiles[1]), ["prepared: done", "voted yes: done", "in doubt: current"]);
});

test("three-phase commit shows its takeover, the reason for a pre-abort, and the outcome", () => {
  const takeover = `three_phase_commit; ${TRANSFER}; crash n1; timeout n2 in-doubt; settle`;
  assert.equal(trackOf(lastStep(takeover).picture)[0], "takeover: current");
  assert.match(lastStep(`${takeover}; timeout n2 in-doubt`).text, /no pre-commit at 2 sites/);
  const repeated = lastStep(`${takeover}; crash n3; timeout n2 in-doubt; timeout n2 in-doubt`);
  assert.match(repeated.text, /still cannot decide T1.*reaches only itself/);
  assert.equal(trackOf(lastStep(`${takeover}; timeout n2 in-doubt; settle`).picture)[2], "abort: current");
});

test("a site that is told the outcome has not taken over", () => {
  const { picture } = lastStep(
    `three_phase_commit; ${TRANSFER}; cut n1->n3; settle; heal; timeout n3 in-doubt; settle`,
  );
  assert.equal(picture.tiles[2].status[0], "participant");
});

test("Paxos Commit has an old leader only once another node has taken over", () => {
  const replaced = `paxos_commit; ${TRANSFER}; timeout n2 in-doubt; deliver n2->n1 Phase1a`;
  assert.equal(lastStep(replaced).picture.tiles[0].status[0], "old leader");
  assert.equal(lastStep(`paxos_commit; ${TRANSFER}`).picture.tiles[0].status[0], "leader");
});

test("a failover is stuck without the view service", () => {
  const crashed = "primary_backup; nodes 3; pace manual; timeout n2 ping; settle; timeout n1 check; settle; crash n2";
  assert.equal(trackOf(lastStep(crashed).picture)[1], "new view: current");
  assert.equal(trackOf(lastStep(`${crashed}; crash n1`).picture)[1], "new view: stuck");
});

test("a gossip message arrives in the round in which its sender's timer fired", () => {
  const { playground } = lastStep(
    "gossip; nodes 6; network delay 30..40; set mode push; invoke A put x 1 to n1; run 500",
  );
  const rounds = {};
  for (playground.seek(0, 2); playground.cursor().index < playground.cursor().length;) {
    playground.forward();
    const [, action, node] = /^(timeout|deliver) (n\d)(?: round|->n)/.exec(playground.last().text) ?? [];
    if (action === "timeout") rounds[node] = (rounds[node] ?? 0) + 1;
    if (action)
      assert.match(
        trackOf(playground.picture()).find((step) => step.endsWith("current")),
        new RegExp(`^round ${rounds[node]}:`),
      );
  }
  assert.equal(rounds.n1, 5);
});

const WRITE = "nodes 3; timeout n1 election; settle; invoke A put x 1 to n1";

test("the line after the settled entries stays when every node crashes", () => {
  for (const [start, line] of [
    [`raft; ${WRITE}`, /"committed up to 2"/],
    [`wasm raft-rs; ${WRITE}`, /"committed up to 2"/],
    [`multi_paxos; ${WRITE}`, /"decided up to slot 1"/],
    ["total_order; nodes 3; invoke A put x 1 to n1", /"known stable up to 1"/],
  ])
    assert.match(JSON.stringify(lastStep(`${start}; settle; crash n1 n2 n3`).picture.parts), line);
});

test("a slot stays chosen while a new leader proposes its value again", () => {
  const { picture } = lastStep(`multi_paxos; pace manual; ${WRITE}; deliver A->n1; deliver n1->n2 Accept; crash n1;
    timeout n2 election; deliver n2->n3 Prepare; deliver n3->n2 Promise`);
  assert.match(JSON.stringify(picture.parts), /"chosen in ballot 11"/);
});

test("a retried request that is in a replica's log is not said to need a number", () => {
  const { playground } = lastStep(`total_order; nodes 3; set suspect-timeout-min 2000; set suspect-timeout-max 3000;
    invoke A put x 1 to n1; deliver A->n1; crash n1; run 500`);
  const steps = Array.from({ length: playground.cursor().index }, (_, index) => playground.sentence(index + 1));
  const retry = steps.map(({ text }) => english(text)).find((text) => text.startsWith("n2 receives “put x 1” from A"));
  assert.match(retry, /cannot answer before it has delivered/);
});

test("a pause holds up only the messages to the node", () => {
  assert.match(lastStep("raft; pause n1").text, /incoming messages and timers wait/);
});

test("moves call a primary old once the view service has replaced it", () => {
  const playground = openText(
    readFileSync(new URL("../../scenarios/primary_backup/play.txt", import.meta.url), "utf8"),
  );
  playground.seek(0, playground.cursor().length);
  playground.makeMove("cut");
  const titles = [];
  for (let step = 0; step < 60; step++) {
    const title = playground.play().moves.find(({ id }) => id === "crash").title.en;
    if (title !== titles.at(-1)) titles.push(title);
    playground.forward();
  }
  assert.deepEqual(titles, ["Crash the primary", "Crash the old primary", "Crash the primary"]);
});

test("a crash of a raft-rs node leaves its committed entries solid", () => {
  const { picture } = lastStep("wasm raft-rs; nodes 3; run 2000; invoke A put x 1; run 1000; crash n2");
  const { entries } = picture.tiles[1].parts.find(({ kind }) => kind === "log");
  assert.deepEqual(new Set(entries.map(({ state }) => state)), new Set(["settled"]));
});

test("a node that reaches nodes outside its quorum is not said to reach only itself", () => {
  const after = (crashed) =>
    lastStep(`raft; nodes 4; set members 3; pace manual; crash ${crashed}; timeout n1 election`).text;
  assert.doesNotMatch(after("n2 n3"), /reaches only/);
  assert.match(after("n2 n3 n4"), /reaches only itself/);
});

test("no timer is said to have run out first while another node is a candidate already", () => {
  const titleAfter = (steps) =>
    lastStep(
      `raft; nodes 3; clients 0; without pre-vote; partition n1; cut n2->n3; cut n3->n2; ${steps}`,
    ).picture.parts.find(({ kind }) => kind === "race").name;
  assert.match(titleAfter("step 1"), /ran out first/);
  assert.equal(titleAfter("run 700"), "Election timers");
});
