// The values of votes in diagrams along phases.
import assert from "node:assert/strict";
import { test } from "node:test";
import { periodColour } from "../../www/drawing/scene.js";
import { openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, at, draw, textsOf } from "./drawn.mjs";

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
  assert.deepEqual(texts, ["attack: 2 of 3", "retreat: 1"]);
});

test("a tally of bits shows the bits", () => {
  const { scene } = at("written/coin-agreement-play", 17);
  assert.deepEqual(textsOf(groupOf(scene, "phase 0 tally 0")).sort(), ["0", "1", "1"]);
});
