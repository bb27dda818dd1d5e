// Every subject can be played: its scenario for free play, and the new runs that start from that scenario.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fieldsOf } from "../../www/core/fields.js";
import { openText } from "../../xtask/picture.mjs";
import { folder } from "./drawn.mjs";
import { situationOf } from "./situation.mjs";
import { playOf, subjects } from "./subjects.mjs";
import { IS_ALL } from "./tier.mjs";

function opened(text) {
  const playground = openText(text);
  playground.seek(0, playground.about().openAt);
  return playground;
}

function view(playground) {
  for (;;) {
    const play = playground.play();
    if (!play.isPending) return play;
  }
}

/** Plays on, and returns the number of actions that happened. */
function wait(playground, actions) {
  let count = 0;
  while (count < actions && playground.forward()) count++;
  return count;
}

const reached = (playground) => view(playground).goals.flatMap((goal) => (goal.reachedAt === null ? [] : [goal.id]));
const violated = (playground) => playground.checks().flatMap((check) => (check.violated ? [check.id] : []));

/** The node counts up to nine at which the subject runs with its default settings. */
function allowedCounts(template) {
  const protocol = template.match(/^protocol .*/m)[0];
  return (IS_ALL ? [1, 2, 3, 4, 5, 6, 7, 8, 9] : [7]).filter((nodes) => {
    try {
      return violated(openText(`${protocol}\nnodes ${nodes}`)).length === 0;
    } catch (error) {
      if (error.kind !== "text") throw error;
      return false;
    }
  });
}

for (const subject of subjects.filter(playOf)) {
  const id = playOf(subject);
  const template = () => readFileSync(new URL(`${id}.txt`, folder), "utf8");
  const newRun = (form) => opened(openText("protocol raft").newRun(fieldsOf({ template: template(), ...form })));

  test(`${id} opens alive, with moves and three goals in both languages`, () => {
    const playground = opened(template());
    const [{ index, length }, { moves, goals }] = [playground.cursor(), view(playground)];
    assert.ok(index > 0 && index === length, `opens at ${index} of ${length}`);
    assert.ok(moves.filter((move) => move.isPossible).length >= 2);
    assert.doesNotMatch(template(), /^ +title(\.zh)? (Start (over|again)|重新开始)$/m, "the page has that button");
    assert.equal(goals.length, 3);
    for (const { title, hint } of goals) for (const words of [title, hint]) assert.match(words.zh, /\p{Script=Han}/u);
    for (const goal of goals) {
      const shown = opened(playground.solution(goal.id));
      assert.deepEqual([shown.cursor().index, reached(shown)], [index, []]);
      shown.seek(0, shown.cursor().length);
      assert.ok(reached(shown).includes(goal.id), goal.id);
    }
  });

  test(`${id} starts a new run at every node count, in which waiting meets no goal`, () => {
    for (const nodes of allowedCounts(template())) {
      const [playground, name] = [newRun({ nodes, seed: 10 + nodes }), `${nodes} nodes`];
      assert.ok(playground.cursor().index > 0, `${name}: stays at step 0`);
      assert.equal(playground.note()?.index, playground.cursor().index, `${name}: has no introduction`);
      wait(playground, IS_ALL ? 400 : 100);
      assert.deepEqual([name, ...reached(playground), ...violated(playground)], [name]);
      const move = view(playground).moves.find(({ isPossible }) => isPossible);
      assert.ok(move, `${name}: no move is possible`);
      playground.makeMove(move.id);
      playground.free();
    }
  });

  test(`every workload of ${id} does useful work`, () => {
    for (const { id: workload } of opened(template()).about().workloads) {
      for (const form of IS_ALL ? [{}, { nodes: allowedCounts(template()).at(-1), clients: 1 }] : [{}]) {
        const playground = newRun({ workload, ...form });
        const earlier = playground.operations(0).length;
        playground.runUntil(playground.cursor().nowMs + 4000);
        const operations = playground.operations(0).slice(earlier);
        const writes = operations.filter(({ text }) => !text.startsWith("get "));
        const done = writes.filter(({ outcome }) => outcome && !["refused", "aborted"].includes(outcome));
        const name = `${workload} ${JSON.stringify(form)}: ${writes.map((it) => `${it.text} → ${it.outcome}`)}`;
        assert.ok(done.length > writes.length / 3, name);
        assert.ok(!writes.some(({ text }) => /^transfer (\S+) \1 /.test(text)), name);
        assert.deepEqual(violated(playground), [], name);
        playground.free();
      }
    }
  });
}

const playText = (name) => readFileSync(new URL(`written/${name}-play.txt`, folder), "utf8");

test("a read that is routed to the primary has not fallen back to it", () => {
  const playground = opened(opened(playText("replica-reads")).withSetup("setting.routing", "primary"));
  playground.makeMove("read");
  while (playground.forward());
  assert.equal(view(playground).goals.find(({ id }) => id === "fall-back").reachedAt, null);
});

test("a read falls back to the primary if both replicas are down", () => {
  const playground = opened(playText("replica-reads"));
  for (const node of [2, 3]) playground.act({ type: "crash", node });
  playground.makeMove("read");
  while (playground.forward());
  assert.deepEqual(reached(playground), ["fall-back"]);
});

test("a node is no longer called the holder if its lease expires before its token arrives", () => {
  const playground = opened(playText("lease").replace("clients 0", "clients 0\nset lease 50"));
  assert.equal(view(playground).moves[1].title.en, "Pause the holder n2");
  playground.forward();
  assert.equal(view(playground).moves[1].title.en, "Pause the holder");
});

test("stopped replication can be resumed while the primary is down", () => {
  const playground = opened(playText("replica-reads"));
  playground.makeMove("replicas");
  playground.act({ type: "crash", node: 0 });
  assert.equal(view(playground).moves.at(-1).title.en, "Resume replication");
});

test("a read from a crashed cache is said to get no answer", () => {
  const playground = opened(playText("cache"));
  playground.act({ type: "crash", node: 1 });
  assert.equal(situationOf(playground, true).failure, "The next read gets no answer");
});
