// Figures of runs that no scenario has.
import assert from "node:assert/strict";
import { test } from "node:test";
import { frameOf } from "../../www/core/frame.js";
import { openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, faults, draw } from "./drawn.mjs";
import { begun, subjects } from "./subjects.mjs";
import { LARGE } from "./tier.mjs";

test("every subject keeps its own figure with two to nine nodes and up to three clients", LARGE, () => {
  const found = [];
  for (const { picture } of subjects) {
    for (let nodes = 2; nodes <= 9; nodes++) {
      for (const clients of [1, 2, 3]) {
        const playground = begun(picture.scenario, nodes, clients);
        if (!playground) continue;
        for (let step = 0; step < 3 * nodes; step++) playground.forward();
        const known = { about: playground.about(), descriptor: playground.descriptor(), frame: frameOf(playground) };
        for (const size of [LAPTOP, PHONE]) {
          const drawn = draw(playground, size, known);
          // So many lanes of a phone would cut this name, so another arrangement shows it in full.
          const savesName = size === PHONE && nodes >= 6 && drawn.texts.includes("Commander");
          for (const fault of drawn.isFallback && !savesName ? ["the figure has fallen back"] : faults(drawn))
            found.push(`${picture.scenario}, ${nodes} nodes, ${clients} clients, ${size[0]}: ${fault}`);
        }
        playground.free();
      }
    }
  }
  assert.deepEqual(found, []);
});

/** The texts at the end of a run of a written protocol. */
function textsAfter(...lines) {
  const playground = openText(`protocol written ${lines.join("\n")}`);
  playground.seek(0, playground.cursor().length);
  return draw(playground, LAPTOP).texts;
}

test("a node that is cut off ends no view of the others", () => {
  const texts = textsAfter("viewstamped", "nodes 5", "partition n5", "run 2000");
  assert.ok(texts.includes("view 0: n1") && !texts.includes("over"), texts.join(" | "));
});

test("an ISR that is too long for its row names its first members and counts the others", () => {
  const row = textsAfter("in-sync", "nodes 9", "run 100").find((text) => /^n2( n\d)* \+\d$/.test(text));
  assert.equal(row.match(/n/g).length + Number(row.at(-1)), 8);
});

test("votes for different values name them, and every phase of a view change has its title", () => {
  const opening = ["pbft", "nodes 4", "clients 0", "pace by-hand", "corrupt n4", "command n1 propose n1"];
  assert.ok(textsAfter(...opening, "lie n4 n3 Prepare(0, 'milk')", "deliver n4->n3 Prepare").includes("milk: 1 of 3"));
  const texts = textsAfter(
    ...opening,
    "deliver n1->n2 PrePrepare",
    "deliver n1->n3 PrePrepare",
    "deliver n2->n3 Prepare",
    ...["n1", "n2", "n3"].map((node) => `timeout ${node} suspect`),
    "deliver n1->n2 ViewChange",
    "deliver n3->n2 ViewChange",
    "deliver n2->n3 NewView",
  );
  for (const title of ["pre-prepare", "view change", "new view"]) assert.ok(texts.includes(title), title);
});

test("on a phone, each of up to nine acceptors shows what it has accepted", () => {
  for (let nodes = 3; nodes <= 9; nodes++) {
    const playground = openText(`protocol paxos\nnodes ${nodes}\ninvoke A propose tea\nrun 300`);
    playground.seek(0, playground.cursor().length);
    assert.equal(draw(playground, PHONE).texts.filter((text) => text === "11: tea").length, nodes);
  }
});
