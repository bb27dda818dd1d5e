// The geometry of the stage on runs that no scenario has: every subject, on one to nine nodes, with faults at random.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { frameOf } from "../../www/core/frame.js";
import { CLIENT_BASE, MESSAGE, MESSAGE_STRIDE } from "../../www/core/types.js";
import { crosses, endpointBox, pathBetween } from "../../www/stage/paths.js";
import { openText } from "../../xtask/picture.mjs";
import { keepPrevious } from "./keep-previous.mjs";
import { LARGE } from "./tier.mjs";
import { LAPTOP, PHONE, folder, faults, draw } from "./drawn.mjs";

const { families } = JSON.parse(readFileSync(new URL("../../words/terms.json", import.meta.url), "utf8"));

/** A subject on so many nodes, after the first request of each client and the commands of its pictured scenario. */
function begun(id, nodes, clientCount) {
  const lines = readFileSync(new URL(`${id}.txt`, folder), "utf8").split("\n");
  const given = (word) => lines.find((line) => line.startsWith(word)) ?? "";
  const head = [given("protocol "), clientCount ? `clients ${clientCount}` : given("clients "), `nodes ${nodes}`];
  const clients = new Set();
  const requests = lines
    .filter((line) => /^command /.test(line) || (/^invoke /.test(line) && clients.size < clients.add(line[7]).size))
    .map((line) => line.replace(/\bn(\d)\b/g, (_, number) => `n${((number - 1) % nodes) + 1}`));
  for (let count = Math.min(4, requests.length); count >= 0; count--) {
    try {
      return openText([...head, ...requests.slice(0, count)].join("\n"));
    } catch (error) {
      // The protocol refuses this request, or this number of nodes.
      if (error instanceof WebAssembly.RuntimeError) throw error;
    }
  }
  return null;
}

test("every subject stays legible with one to nine nodes while the user interferes", LARGE, (context) => {
  const found = new Map();
  let [state, pictures, faultsDone] = [1, 0, 0];
  const below = (count) => (state = (state * 48271) % 2147483647) % count;
  for (const { picture } of families.flatMap(({ subjects }) => subjects)) {
    for (let nodes = 1; nodes <= 9; nodes++) {
      const playground = begun(picture.scenario, nodes);
      if (!playground) continue;
      const known = { about: playground.about(), sheet: playground.sheet() };
      for (let round = 0; round < 8; round++) {
        for (let step = below(3 * nodes); step >= 0; step--) playground.forward();
        keepPrevious(playground);
        known.frame = frameOf(playground);
        const { messages } = known.frame;
        const message = messages[below(messages.length / MESSAGE_STRIDE || 1) * MESSAGE_STRIDE + MESSAGE.id] ?? 0;
        const node = below(nodes);
        const actions = [
          ...["drop", "duplicate", "deliver"].map((type) => ({ type, message })),
          ...["crash", "restart", "pause"].map((type) => ({ type, node })),
          { type: "partition", side: [...new Set([node, below(nodes)])] },
        ];
        const action = actions[below(actions.length)];
        if (playground.can(action) === null) {
          playground.act(action);
          faultsDone++;
          known.frame = frameOf(playground);
        }
        for (const size of [LAPTOP, PHONE]) {
          const { pen, scene } = draw(playground, size, known);
          pictures++;
          for (const fault of faults(pen, scene)) {
            const key = `${picture.scenario} at ${size.join("×")}: ${fault.replace(/\d+/g, "N")}`;
            if (!found.has(key))
              found.set(key, `${picture.scenario}, ${nodes} nodes, round ${round}, ${size[0]}: ${fault}`);
          }
        }
      }
      playground.free();
    }
  }
  context.diagnostic(`${pictures} pictures after ${faultsDone} interventions`);
  assert.deepEqual([...found.values()], []);
  assert.ok(faultsDone > 1000, `${faultsDone} interventions`);
});

test("every subject keeps its own figure with two to nine nodes and up to three clients", LARGE, () => {
  const found = [];
  for (const { picture } of families.flatMap(({ subjects }) => subjects)) {
    for (let nodes = 2; nodes <= 9; nodes++) {
      for (const clients of [1, 2, 3]) {
        const playground = begun(picture.scenario, nodes, clients);
        if (!playground) continue;
        for (let step = 0; step < 3 * nodes; step++) playground.forward();
        const known = { about: playground.about(), sheet: playground.sheet(), frame: frameOf(playground) };
        for (const size of [LAPTOP, PHONE]) {
          const { pen, scene } = draw(playground, size, known);
          const { drawBehind, drawNodes, seatsEnd, isDots } = scene.layout;
          const isOwn = !isDots && (scene.figure.arrangement === "circle" || drawBehind || drawNodes || seatsEnd);
          for (const fault of isOwn ? faults(pen, scene) : ["it has fallen back"])
            found.push(`${picture.scenario}, ${nodes} nodes, ${clients} clients, ${size[0]}: ${fault}`);
        }
        playground.free();
      }
    }
  }
  assert.deepEqual(found, []);
});

test("in a chain of any length, no path goes under a card", () => {
  for (let nodes = 3; nodes <= 9; nodes++) {
    for (const clients of [1, 2, 3]) {
      const playground = begun("written/chain-head-to-tail", nodes, clients);
      playground.seek(0, playground.cursor().length);
      const { layout } = draw(playground, LAPTOP).scene;
      const cards = [...layout.nodes.keys()];
      const ends = [...cards, ...layout.clients.map((_, client) => CLIENT_BASE + client)];
      for (const pair of ends.flatMap((from) => ends.map((to) => [from, to]))) {
        if (pair[0] === pair[1] || Math.min(...pair) >= CLIENT_BASE) continue;
        const path = pathBetween(layout, ...pair);
        const crossed = cards.filter((card) => !pair.includes(card) && crosses(path, endpointBox(layout, card), 0));
        assert.deepEqual(crossed, [], `${nodes} nodes, ${clients} clients: ${pair.join(" → ")}`);
      }
      playground.free();
    }
  }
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
    ...["deliver n1->n2 PrePrepare", "deliver n1->n3 PrePrepare", "deliver n2->n3 Prepare"],
    ...["n1", "n2", "n3"].map((node) => `timeout ${node} suspect`),
    ...["deliver n1->n2 ViewChange", "deliver n3->n2 ViewChange", "deliver n2->n3 NewView"],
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
