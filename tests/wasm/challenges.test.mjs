// The course's challenges as students play them: waiting solves none, and a failed attempt is told why it failed.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { openText, readChapter } from "../../xtask/picture.mjs";

const read = (name) => readFileSync(new URL(`../../content/course/${name}`, import.meta.url), "utf8");
const challenges = read("ORDER")
  .trim()
  .split("\n")
  .flatMap((name) => readChapter(read(`${name}.txt`)).items)
  .filter(({ task }) => task.challenge);

/** A failed attempt for each setback, in scenario steps. `move NAME` presses a button, and a number the forward key. */
const FAILURES = {
  "one-server": { "too-early": ["move write", "crash n1", "lose-disk n1"] },
  "stale-backup": { copied: ["move write", 3, "move read", 2] },
  "two-primaries": {
    down: ["crash n1", "timeout n2 silence"],
    heard: ["timeout n2 silence", "move write", 9],
  },
  "old-primary": {
    overwritten: ["move repair", "timeout n2 heartbeat", 4],
    "still-cut": ["timeout n1 heartbeat"],
  },
  "two-leaders": {
    crashed: ["crash n1", "timeout n2 election", 2],
    "split-vote": ["partition n1", "timeout n2 election", "timeout n3 election", 4],
    heard: ["timeout n2 election", 4],
    "gave-up": ["crash n1", "restart n1"],
  },
  "one-term": {
    "next-term": ["timeout n1 election", 3, "crash n3", "restart n3", "timeout n2 election", 9],
    "longer-log": ["timeout n1 election", 8],
  },
  "read-the-past": {
    notified: ["move write", "settle", "move read", 2],
    "too-early": ["move read", 2],
  },
  "lose-a-write": {
    copied: ["move write", "settle", "crash n1", "lose-disk n1"],
    "in-flight": ["move write", 1, "deliver n1->A", "crash n1", "lose-disk n1"],
  },
  "two-values": {
    learned: ["move tea", "settle", "move coffee", "settle"],
    overtaken: ["move tea", "move coffee", "settle"],
  },
  block: { decided: ["move transfer", 5, "crash n1"], free: ["move transfer", "settle", "crash n1"] },
  zombie: { "nothing-deleted": ["move gossip"] },
  betrayal: { loyal: ["forge n3 n2 Relay('attack')", "settle"] },
};

/** Attempts that follow the hint, or a setback's advice. The browser test plays those of the first chapter. */
const SUCCESSES = {
  "two-leaders": [...FAILURES["two-leaders"]["split-vote"], "timeout n2 election", 2],
  "read-the-past": ["move write", 1, "drop n2->n3", "settle", "move read", 2],
  "lose-a-write": [...FAILURES["lose-a-write"]["in-flight"], "drop n1->n2", "drop n1->n3"],
  "two-values": ["move tea", 1, "drop n1->n3", 2, "drop n1->n3", 2, "drop n1->n3", "move coffee", "settle"],
  block: ["move transfer", 3, "crash n1", 8],
  zombie: ["move delete", 2, "move gossip", "settle"],
};

function atEnd(text) {
  const playground = openText(text);
  playground.seek(0, playground.cursor().length);
  playground.setContinuing(true);
  return playground;
}

function attempt(start, steps) {
  let playground = atEnd(start);
  for (const step of steps) {
    if (typeof step === "number") for (let press = 0; press < step; press++) playground.forward();
    else if (step.startsWith("move ")) playground.makeMove(step.slice("move ".length));
    else playground = atEnd(playground.text().replace(/(?=\nprogram\b)|$/, `\n${step}\n`));
  }
  return playground;
}

for (const { id, task } of challenges) {
  const { start, goal, solution } = task.challenge;
  const first = () => atEnd(start).cursor().index;

  test(`${id}: waiting does not solve it`, () => {
    assert.equal(attempt(start, [500]).reached(goal, first()), null);
  });

  test(`${id}: the solution meets no setback, and has instructions and a conclusion`, () => {
    const playground = atEnd(start + solution);
    for (const words of [playground.about().about, playground.note()]) assert.ok(words.en && words.zh);
    assert.notEqual(playground.reached(goal, first()), null);
    for (let step = first(); step <= playground.cursor().length; step++) {
      playground.seek(0, step);
      assert.equal(playground.play().setback, null, `step ${step}`);
    }
  });

  test(`${id}: each setback explains a failed attempt`, () => {
    const setbacks = [...start.matchAll(/^setback (\S+)\n +say (.*)/gm)];
    assert.deepEqual(
      setbacks.map(([, name]) => name),
      Object.keys(FAILURES[id]),
    );
    const anyNode = (text) => text?.replaceAll(/\$[a-z]|n\d/g, "NODE");
    for (const [, name, say] of setbacks) {
      const playground = attempt(start, FAILURES[id][name]);
      assert.equal(playground.reached(goal, first()), null, name);
      assert.equal(anyNode(playground.play().setback?.en), anyNode(say));
    }
  });

  if (id in SUCCESSES)
    test(`${id}: its advice leads to the goal`, () => {
      assert.notEqual(attempt(start, SUCCESSES[id]).reached(goal, first()), null);
    });
}
