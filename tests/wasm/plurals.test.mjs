// Looks for texts like “1 votes” in small runs. A Python model chooses the singular itself, which a lint cannot see.
import assert from "node:assert/strict";
import { existsSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { Playground } from "../../pkg/node.js";
import { IS_ALL } from "./tier.mjs";

const SUBJECTS = ["content/subjects", "content/subjects/archive"].flatMap((home) =>
  readdirSync(home).filter((name) => existsSync(`${home}/${name}/model.py`)),
);
const [SIZES, STEPS] = IS_ALL ? [[1, 2, 3], 150] : [[1], 20];
const NOUNS = `answers calls coins copies echoes entries logs markers messages nodes ops proposals records replicas
  replies reports rows tags things transactions votes`.split(/\s+/);
const ADJECTIVES = ["in-sync", "matching", "needed", "ready", "required"];
const ONE_WITH_PLURAL = new RegExp(`(?<!\\+ |[\\w.])1( (${ADJECTIVES.join("|")}))* (${NOUNS.join("|")})\\b`);

/** Null if the core refuses the text: not every subject has every size, or takes every action. */
function opened(text) {
  try {
    return Playground.fromText(text);
  } catch (error) {
    if (error instanceof Error) throw error;
    return null;
  }
}

/** A run with lost messages, each operation and command that is accepted, and a restart. */
function exercised(subject, nodes) {
  let text = `protocol written ${subject}\nnodes ${nodes}\nnetwork delay 10..30 loss 10%\nrun 400\n`;
  let playground = opened(text);
  if (!playground) return null;
  const { operations, commands } = playground.descriptor();
  const requests = operations.map(({ name, parts }) => `invoke A ${name}${" 7".repeat(parts.length)}`);
  const orders = commands.flatMap(({ name }) => [`command n1 ${name}`, `command n1 ${name} n${nodes}`]);
  for (const action of [...requests, ...orders, "crash n1", "restart n1"]) {
    const longerText = `${text}${action}\nrun 200\n`;
    const longer = opened(longerText);
    if (!longer) continue;
    playground.free();
    [playground, text] = [longer, longerText];
  }
  playground.seek(0, 0);
  return playground;
}

test("a count of one has the singular in the smallest clusters", () => {
  assert.match("has 0 of the 1 matching replies", ONE_WITH_PLURAL);
  assert.doesNotMatch("n1 votes with 11 votes of 2f + 1 nodes", ONE_WITH_PLURAL);
  const [wrong, played] = [new Set(), new Set()];
  for (const subject of SUBJECTS) {
    for (const playground of SIZES.flatMap((nodes) => exercised(subject, nodes) ?? [])) {
      for (let step = 1; step <= STEPS && playground.forward(); step++) {
        const shown = `${playground.sentence(step).text} ${JSON.stringify(playground.picture())}`;
        const found = shown.match(ONE_WITH_PLURAL);
        if (found) wrong.add(`${subject}: ${found[0]}`);
        played.add(subject);
      }
      playground.free();
    }
  }
  assert.deepEqual([...wrong], []);
  assert.ok(played.size >= 20, `${played.size} subjects`);
});

test("a verb agrees with a time of one millisecond", () => {
  const playground = Playground.fromText("protocol raft\nrun 1\nrun 2\n");
  const texts = [1, 2].map((step) => playground.sentence(step).text);
  assert.deepEqual(texts, ["1 ms passes.", "2 ms pass."]);
  playground.free();
});

test("a refused setting counts one node or acceptor in the singular", () => {
  const openWith = (setting) => () => Playground.fromText(`protocol paxos\nnodes 1\nset ${setting} 2\n`);
  assert.throws(openWith("acceptors"), { message: /there is only 1 node\b/ });
  assert.throws(openWith("phase-1-quorum"), { message: /there is only 1 acceptor\b/ });
});
