// Cards, and the clients beside them, as they are drawn.
import assert from "node:assert/strict";
import { test } from "node:test";
import { CLIENT_BASE } from "../../www/core/types.js";
import { pathBetween, pointAt } from "../../www/stage/paths.js";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, at, draw, faults, ids } from "./drawn.mjs";
import { sample } from "./tier.mjs";

const places = ({ scene }) => scene.layout.nodes.map(({ x, y }) => [x, y]);
const heightOf = ({ pen }, words) => pen.drawn.find(({ text }) => text === words).attributes.y;

test("a client stands beside the node that it asks, and no node moves for it", () => {
  for (const [id, index] of [
    ["quorum/quorums-overlap", 12],
    ["two_phase_commit/coordinator-crash-blocks", 18],
  ]) {
    const picture = at(id, index);
    const { layout, frame } = picture.scene;
    frame.clients.forEach(({ contact }, client) => {
      const [seat, card] = [layout.clients[client], layout.nodes[contact]];
      assert.ok(Math.abs(seat.y - card.y) < card.h / 2 && Math.abs(seat.x - card.x) < card.w / 2 + 220, id);
    });
    assert.deepEqual(places(picture), places(at(id, 0)), id);
  }
});

test("three clients find seats, whichever nodes they ask", () => {
  for (const protocol of ["quorum", "primary_backup", "paxos"]) {
    const operation = protocol === "paxos" ? "propose tea" : "get x";
    for (const nodes of ["111", "222", "333", "123", "332"]) {
      const asks = [...nodes].map((node, client) => `invoke ${"ABC"[client]} ${operation} to n${node}`);
      const playground = openText(`protocol ${protocol}\nnodes 3\nclients 3\npace by-hand\n${asks.join("\n")}`);
      const before = (playground.seek(0, 0), draw(playground, LAPTOP));
      const after = (playground.seek(0, 3), draw(playground, LAPTOP));
      assert.deepEqual(faults(after.pen, after.scene), [], `${protocol} ${nodes}`);
      assert.deepEqual(places(after), places(before), `${protocol} ${nodes}`);
      playground.free();
    }
  }
});

test("a wide card has its status beside its name, and a phone's has it below", () => {
  const [wide, narrow] = [LAPTOP, PHONE].map((size) => at("quorum/quorums-overlap", 12, size));
  assert.ok(Math.abs(heightOf(wide, "replica") - heightOf(wide, "n1")) < 4);
  assert.ok(heightOf(narrow, "replica") - heightOf(narrow, "n1") > 12);
});

test("the race marks a vote once it is cast, and not before", () => {
  const marks = (index) => at("raft/who-leads", index).scene.figure.parts[0].cells.length - 5;
  assert.deepEqual([0, 1, 2, 7].map(marks), [0, 0, 1, 4]);
  const [before, after] = [0, 7].map((index) => at("raft/who-leads", index).texts.join("|"));
  assert.doesNotMatch(before, /ran out|restarts/);
  for (const words of [/\|ran out\|/, /votes for n1 and restarts its timer/, /n1 leader/, /Terms count elections/])
    assert.match(after, words);
});

test("of a message and its answer, the one that goes to the right is on top", () => {
  const picture = at("primary_backup/five-steps", 32);
  const asked = picture.pen.drawn.filter(({ text }) => text === "x=5").map(({ attributes }) => attributes);
  const answer = picture.pen.drawn.find(({ text }) => text === "has 2").attributes;
  assert.ok(asked.some(({ x, y }) => Math.abs(x - answer.x) < 80 && y < answer.y));
});

test("no picture of a user-defined protocol has the notation of its source", () => {
  for (const id of sample(ids).filter((id) => id.startsWith("written/"))) {
    const playground = openPlayground(id);
    playground.seek(0, Math.min(40, playground.cursor().length));
    for (const view of ["figure", "circle", "lanes"])
      for (const text of draw(playground, LAPTOP, { view }).texts)
        assert.doesNotMatch(text, /[([{]'|\(\d+[, ·]+\d+[, ·]+\d+[, ·]+\d+\)|\bNone\b/, `${id} as ${view}`);
    playground.free();
  }
});

test("on a phone, the way of a lone client begins at its words", () => {
  const { layout } = at("primary_backup/duplicate-after-takeover", 26, PHONE).scene;
  const path = pathBetween(layout, CLIENT_BASE, 2);
  assert.ok(pointAt(path, path.start).x < layout.width / 3);
});
