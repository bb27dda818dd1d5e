// Cards, and the clients beside them, as they are drawn.
import assert from "node:assert/strict";
import { test } from "node:test";
import { CLIENT_BASE } from "../../www/core/types.js";
import { centreOf, crossesRect, inflate, segmentsCross } from "../../www/drawing/geometry.js";
import { discOf } from "../../www/drawing/layouts/clients.js";
import { curvedRouter } from "../../www/drawing/layouts/routes.js";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, at, draw, faults, ids, textShapes, textsOf, withRole } from "./drawn.mjs";
import { sample } from "./tier.mjs";

const places = ({ context }) => context.tiles.map(centreOf).map(({ x, y }) => [x, y].map(Math.round));
const heightOf = ({ scene }, wanted) => centreOf(textShapes(scene).find(({ text }) => text === wanted)).y;

test("a client stands beside the node that it asks, and no node moves for it", () => {
  for (const [id, index] of [
    ["quorum/quorums-overlap", 12],
    ["two_phase_commit/coordinator-crash-blocks", 18],
  ]) {
    const picture = at(id, index);
    const { tiles, clients, frame } = picture.context;
    frame.clients.forEach(({ contact }, client) => {
      const [seat, card] = [discOf(clients[client]), { ...tiles[contact], ...centreOf(tiles[contact]) }];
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
      assert.deepEqual(faults(after), [], `${protocol} ${nodes}`);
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
  const marks = (index) => at("raft/who-leads", index).context.figure.parts[0].marks.length;
  assert.deepEqual([0, 1, 2, 7].map(marks), [0, 0, 1, 4]);
  const [before, after] = [0, 7].map((index) => at("raft/who-leads", index).texts.join("|"));
  assert.doesNotMatch(before, /ran out|restarts/);
  for (const words of [/\|ran out\|/, /votes for n1 and restarts its timer/, /n1 leader/, /Now break it/])
    assert.match(after, words);
});

test("of a message and its answer, the one that goes to the right is on top", () => {
  const picture = at("primary_backup/five-steps", 32);
  const asked = textShapes(picture.scene).filter(({ text }) => text === "x=5");
  const answer = textShapes(picture.scene).find(({ text }) => text === "has 2");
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

test("on a phone, the route of a lone client begins at its disc", () => {
  const { context } = at("primary_backup/duplicate-after-takeover", 26, PHONE);
  assert.ok(curvedRouter(context)(CLIENT_BASE, 2).points[0].x < context.width / 3);
});

test("on a laptop, no route between up to five nodes passes under a card, and no outline leaves the stage", () => {
  for (const id of sample(ids)) {
    const playground = openPlayground(id);
    playground.seek(0, Math.min(30, playground.cursor().length >> 1));
    const { scene, context } = draw(playground, LAPTOP);
    const { figure, tiles, count } = context;
    playground.free();
    if (!["circle", "tiers"].includes(figure.arrangement) || count > (figure.tiers.length > 2 ? 3 : 5)) continue;
    const cards = tiles.filter((_, tile) => !figure.tiles[tile].isUnused);
    const paths = (role) => withRole(scene, role).flatMap(({ shapes }) => shapes.map(({ points }) => points));
    for (const points of paths("route")) assert.ok(!cards.some((card) => crossesRect(points, card)), id);
    for (const { y } of paths("group").flat()) assert.ok(y >= 0 && y <= scene.height, id);
  }
});

function partitioned(id, index, side, size) {
  const playground = openPlayground(id);
  playground.seek(0, index);
  playground.act({ type: "partition", side });
  const { scene, context } = draw(playground, size);
  const cards = context.tiles.filter((_, tile) => !context.figure.tiles[tile].isUnused);
  return { cards, lines: withRole(scene, "partition")[0].shapes.map(({ points }) => points) };
}

test("a partition's line crosses no card", () => {
  for (const [id, index] of [
    ["raft/figure-8", 20],
    ["raft/who-leads", 3],
    ["paxos/one-value-is-chosen", 2],
  ]) {
    const { cards, lines } = partitioned(id, index, [0, 2], LAPTOP);
    assert.ok(!lines.some((line) => cards.some((card) => crossesRect(line, inflate(card, -1)))), id);
  }
});

test("a partition's line separates an isolated node from every other node, however distant", () => {
  for (const size of [LAPTOP, [1440, 688], PHONE]) {
    const { cards, lines } = partitioned("primary_backup/takeover", 40, [1], size);
    const segments = lines.flatMap((points) => points.slice(1).map((to, index) => [points[index], to]));
    const isCut = (node) => segments.some((ends) => segmentsCross(...ends, centreOf(cards[1]), centreOf(cards[node])));
    assert.deepEqual([0, 2, 3].filter(isCut), [0, 2, 3], `${size}`);
  }
});

/** The ends and the colour of each trace. */
const tracesAt = (...where) =>
  withRole(at(...where).scene, "trace")
    .map(({ key, shapes }) => `${key.replace(/trace (\d+),/, "$1→")} ${shapes[0].stroke}`)
    .sort();

test("traces show why two-phase commit blocks", () => {
  const where = ["two_phase_commit/coordinator-crash-blocks", 18];
  assert.deepEqual(tracesAt(...where), ["0→1 bad", "0→2 bad", "1000→0 soft", "1001→1 bad", "1→2 soft", "2→1 soft"]);
  for (const size of [LAPTOP, PHONE]) assert.ok(at(...where, size).texts.includes("blocked"));
});

test("an earlier step's trace yields to messages in flight, and a client's arrow to its request", () => {
  assert.deepEqual(tracesAt("paxos/chosen-but-nobody-knows", 11), ["2→4 ink", "4→0 bad"]);
  assert.ok(tracesAt("paxos/chosen-but-nobody-knows", 3).includes("1000→0 soft"));
  assert.deepEqual(tracesAt("paxos/chosen-but-nobody-knows", 1), []);
});

test("Raft's votes leave traces, and a heartbeat only at its own step", () => {
  assert.deepEqual(
    [6, 7, 40].map((index) => tracesAt("raft/who-leads", index)),
    [["4→0 ok"], ["2→0 ok", "4→0 ok"], ["0→1 ink"]],
  );
});

test("a client's arrow points at the node while the client waits, and at the client after the answer", () => {
  assert.deepEqual(tracesAt("quorum/quorums-overlap", 13), ["1001→1 soft", "1→2 bad", "2→1000 soft"]);
});

test("background messages have no label until they are selected", () => {
  for (const [id, index, count, label] of [
    ["raft/who-leads", 7, 4, /^append/],
    ["quorum/quorums-overlap", 12, 1, /^what is x/],
    ["paxos_commit/commit", 8, 2, /yes$/],
    ["raft/who-leads", 30, 0],
    ["quorum/quorums-overlap", 11, 0],
  ]) {
    const dots = withRole(at(id, index).scene, "message").filter((message) => !message.label);
    assert.equal(dots.length, count, `${id} @${index}`);
    for (const { key, target } of dots) {
      const { groups } = at(id, index, LAPTOP, { selection: target }).scene;
      assert.match(textsOf(groups.find((group) => group.key === key))[0], label);
    }
  }
});

test("on a phone the landing run's callout stands beside the leader", () => {
  const { scene, context } = at("raft/who-leads", 7, PHONE);
  const [[{ label }], [card]] = [withRole(scene, "callout"), context.tiles];
  assert.ok(label.x + label.w < card.x || label.x > card.x + card.w);
});

test("the name of a group stands at a member, not at a neighbour", () => {
  for (const size of [LAPTOP, PHONE]) {
    const { scene, context } = at("shared_memory/with-a-lock", 10, size);
    const [{ x }, card] = [centreOf(withRole(scene, "group-name")[0].label), context.tiles[1]];
    assert.ok(x > card.x && x < card.x + card.w, `${size}`);
  }
});

test("labels give the accepted value, the number of a step, and that an answer is stale", () => {
  const labelsAt = (index) =>
    withRole(at("primary_backup/five-steps", index).scene, "message").map((group) => textsOf(group).join(" "));
  assert.ok(at("paxos/chosen-but-nobody-knows", 11).texts.includes("promise 13, accepted 11: tea"));
  assert.deepEqual(labelsAt(32), ["4 x=5"]);
  assert.ok(labelsAt(38).includes("still?"), "a read notifies nobody");
  assert.ok(at("gossip/one-write-spreads", 18).texts.includes("→ absent, stale"));
});

test("Paxos's acceptors stay in place while proposers come and go", () => {
  assert.equal(new Set([0, 3, 11, 14].map((index) => `${places(at("paxos/chosen-but-nobody-knows", index))}`)).size, 1);
});

test("an abort has another colour than a commit", () => {
  const fillOf = (id, text) =>
    withRole(at(`two_phase_commit/${id}`, 9999).scene, "step").find((step) => textsOf(step).includes(text)).shapes[0]
      .fill;
  assert.deepEqual(
    [fillOf("commit", "committed"), fillOf("one-no-aborts", "aborted"), fillOf("one-no-aborts", "voted no")],
    ["t3", "bad", "bad"],
  );
});
