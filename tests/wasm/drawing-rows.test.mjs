// The rows layout: columns, marks, routes, notes and the panel.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { groupBounds } from "../../www/drawing/backends/hit-test.js";
import { flightsAt } from "../../www/drawing/flights.js";
import { estimatedText } from "../../www/drawing/font-metrics.js";
import { centreOf, contains, crossesRect, distance, inflate, overlaps, range } from "../../www/drawing/geometry.js";
import { extentIn, logColumns } from "../../www/drawing/layouts/rows/columns.js";
import { TextMeasurer } from "../../www/drawing/text.js";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, at, draw, faults, folder, inChinese, textShapes, textsOf, withRole } from "./drawn.mjs";
import { keepPrevious } from "./keep-previous.mjs";
import { begun, randomBelow } from "./subjects.mjs";
import { IS_ALL } from "./tier.mjs";

const groupOf = (scene, key) => scene.groups.find((group) => group.key === key);
const entriesOf = (scene, node) => withRole(scene, "entry").filter(({ target }) => target?.node === node);
const centresOf = (scene, wanted) =>
  textShapes(scene)
    .filter(({ text }) => text === wanted)
    .map(centreOf);
const messagesOf = ({ scene, context }) =>
  flightsAt(context.frame.messages, null).flatMap((flight) => {
    const group = groupOf(scene, `message ${flight.id}`);
    return group ? { ...flight, ...group, centre: centreOf(group.shapes[0]) } : [];
  });

function assertShows({ texts }, wanted) {
  for (const text of wanted) assert.ok(texts.includes(text), `“${text}” is not among ${texts.join("|")}`);
}

function after(id, index, action) {
  const playground = openPlayground(id);
  playground.seek(0, index);
  playground.act(action);
  return playground;
}

/** Each mark stands between the headings of its index and the next, callouts keep off the gutter, and no partition crosses a node. */
function faultsOfRows({ scene, context: { variant, marks, instances, indexOffset, block, tiles } }) {
  if (!variant) return [];
  const headings = textShapes(withRole(scene, "heading")).flatMap((shape) =>
    (shape.text.match(/\d+/g) ?? []).map((number) => ({ x: centreOf(shape).x, index: Number(number) + indexOffset })),
  );
  const misplaced = (instances ? [] : marks).filter((mark) => {
    const line = groupBounds(groupOf(scene, `mark ${mark.id}`));
    return headings.some(({ x, index }) => x < line.x !== index <= mark.index);
  });
  const gutter = { ...block, x: 0, w: variant === "facing" ? 0 : block.x };
  const lines = withRole(scene, "partition").flatMap(({ shapes }) => shapes);
  return [
    ...misplaced.map(({ name }) => `“${name}” is not at its index`),
    ...withRole(scene, "callout")
      .filter(({ label }) => overlaps(label, gutter))
      .map(({ key }) => `${key} is in the gutter`),
    ...lines
      .filter(({ points }) => tiles.some((box) => crossesRect(points, box)))
      .map(() => "a partition crosses a node"),
  ];
}

const SCENARIOS = [
  "raft/log-replication",
  "multi_paxos/first-decision",
  "paxos_commit/commit",
  "total_order/messages-overtake",
  "written/replicas-in-sync",
  "written/vr-view-change",
  "written/zab-broadcast",
  "written/hotstuff-fork",
  "written/rga-typing",
  "written/counter",
  "written/or-set-add-wins",
];

test("rows have no faults with any number of nodes, crashes, partitions, width and language", async (context) => {
  const below = randomBelow(Number(process.env.SCENE_SEED ?? 1));
  const [found, variants] = [[], {}];
  for (const id of SCENARIOS) {
    for (const nodes of IS_ALL ? range(10).slice(1) : [1 + below(3), 4 + below(6)]) {
      const playground = begun(id, nodes);
      if (!playground) continue;
      const languages = [playground, await inChinese(playground)];
      for (const type of ["pause", "partition", "crash", "partition"]) {
        for (let step = below(10 * nodes); step >= 0; step--) playground.forward();
        keepPrevious(playground);
        const action = type === "partition" ? { type, side: [below(nodes)] } : { type, node: below(nodes) };
        if (playground.can(action) === null) playground.act(action);
        for (const width of [320 + below(320), 640 + below(1281)]) {
          const size = [width, 380 + below(400)];
          const drawn = draw(languages[below(2)], size, { input: { isInteractive: true } });
          const { variant = "circle" } = drawn.context;
          variants[variant] = (variants[variant] ?? 0) + 1;
          const [fault] = [...faults(drawn, { mayTruncate: true }), ...faultsOfRows(drawn)];
          if (fault) found.push(`${id}, ${nodes} nodes, ${size}, ${variant}: ${fault}`);
        }
      }
      playground.free();
    }
  }
  context.diagnostic(JSON.stringify(variants));
  assert.deepEqual(found, []);
  assert.ok(Object.keys(variants).length >= 5, JSON.stringify(variants));
});

test("the check of rows reports a mark at a wrong index", () => {
  const drawn = at("raft/nine-nodes", 21);
  assert.deepEqual(faultsOfRows(drawn), []);
  drawn.context.marks[0].index++;
  assert.deepEqual(faultsOfRows(drawn), ["“commit index 33” is not at its index"]);
});

const LOGS = [40, 19].map((length) =>
  range(length).map((index) => ({
    first: index + 1,
    last: index + 1,
    colour: 1 + Math.floor(index / 7),
    state: "settled",
  })),
);
const areaOf = (w) => ({ x: 0, w, min: { single: 18, fold: 46 }, good: { single: 30, fold: 54 }, max: 200 });

test("columns cover each index once, stay in their area, and end at every mark", () => {
  for (const w of [90, 170, 400, 700])
    for (let mark = 1; mark <= 40; mark++)
      for (const unfolded of [undefined, { first: 1, last: 7 }, { first: 8, last: 30 }, { first: 35, last: 60 }]) {
        const columns = logColumns(LOGS, [mark, 39], areaOf(w), unfolded);
        const where = JSON.stringify({ w, mark, unfolded });
        const ends = columns.map(({ last }) => last);
        assert.deepEqual([...columns.map(({ first }) => first - 1), 40], [0, ...ends], where);
        assert.ok(ends.includes(mark) && ends.includes(39), where);
        assert.ok(columns.at(-1).x + columns.at(-1).w <= w + 0.01, where);
      }
});

test("a short log fills its share of a fold, and an opened fold shows its entries", () => {
  const fold = logColumns(LOGS, [], areaOf(700)).find(({ first }) => first === 15);
  assert.equal(fold.last, 21);
  assert.equal(Math.round((7 * extentIn(fold, { first: 1, last: 19 }).w) / fold.w), 5);
  const unfolded = (w) =>
    logColumns(LOGS, [], areaOf(w), fold).flatMap(({ last, isUnfolded }) => (isUnfolded ? last : []));
  assert.deepEqual(unfolded(700), [15, 16, 17, 18, 19, 20, 21]);
  assert.deepEqual(unfolded(170), [16, 17, 18, 19, 20, 21]);
});

test("the control of a fold opens and closes the fold, and entries keep their keys while they move", () => {
  const show = (state) => at("raft/nine-nodes", 21, LAPTOP, { input: { isInteractive: true, state } });
  const click = ({ scene }) => show(scene.controls.find(({ key }) => key === "fold 24").target.state);
  const [closed, open] = [show(), click(show())];
  assertShows(open, ["13", "17", "24"]);
  assert.deepEqual([...faults(open), ...faultsOfRows(open)], []);
  assert.deepEqual(click(open).scene, closed.scene);
  const last = entriesOf(closed.scene, 0).at(-1);
  assert.notEqual(groupOf(open.scene, last.key).shapes[0].x, last.shapes[0].x);
});

test("logs are aligned by index and have most of the width, and the circle can be chosen instead", () => {
  const { scene, context } = at("raft/figure-8", 86, [1280, 508]);
  assert.equal(new Set(centresOf(scene, "x=1").map(({ x }) => x)).size, 1);
  assert.ok(context.block.w > 0.55 * scene.width);
  assert.ok(context.clients.every(({ y, h }) => y + h < context.block.y));
  assert.ok(context.columns[1].w > 1.5 * context.columns[0].w, "the overwritten entry has the widest column");
  const { tiles } = at("raft/figure-8", 86, LAPTOP, { view: "circle" }).context;
  assert.equal(new Set(tiles.map(({ x }) => x)).size, 5);
});

test("a narrow cell keeps its value, and never shows its term as a bare number", () => {
  const writes = range(14).map((index) => `invoke A put x ${700 + index} to n1\nsettle`);
  const playground = openText(
    ["protocol raft", "nodes 5", "pace by-hand", "timeout n1 election", "settle", ...writes].join("\n"),
  );
  playground.seek(0, playground.cursor().length);
  for (const size of [[320, 500], PHONE, [600, 300], LAPTOP]) {
    const cells = entriesOf(draw(playground, size).scene, 0).map((entry) => textsOf(entry).join(" "));
    assert.match(cells.at(-1), /713/, `${size}`);
    for (const cell of cells) assert.match(cell, /^(x=)?7\d\d( (term |T)1)?$/, `${size}`);
  }
});

test("a value that is too long for any cell keeps its end", () => {
  const writes = range(4).map((index) => `invoke A put x wwwwwwwwwwwwww${index} to n1\nsettle`);
  const playground = openText(["protocol raft", "pace by-hand", "timeout n1 election", "settle", ...writes].join("\n"));
  playground.seek(0, playground.cursor().length);
  assert.match(textsOf(entriesOf(draw(playground, PHONE).scene, 0).at(-1))[0], /^…w*3$/);
});

test("narrow logs of no-ops show their terms, conflicts are red, and the leader's term is named once", () => {
  const { scene, texts } = at("raft/nine-nodes", 21);
  assert.equal(texts.filter((text) => text === "term 6").length, 1);
  assert.equal(textShapes(scene).filter(({ text, fill }) => text === "4" && fill === "bad").length, 4);
  assert.ok(!at("raft/nine-nodes", 34).texts.includes("no-op"));
});

test("a label stands in front of the follower that its message goes to or comes from", () => {
  const drawn = at("raft/figure-8", 86);
  const labelled = messagesOf(drawn).filter(({ label }) => label);
  assert.equal(new Set(labelled.map(({ to }) => to === 4)).size, 2);
  for (const { from, to, centre } of labelled) {
    const row = drawn.context.tiles[to === 4 ? from : to];
    assert.ok(contains({ ...row, x: 0, w: row.x }, centre), `from ${from} to ${to}`);
  }
  assert.equal(labelled.find((message) => textsOf(message)[0] === "append 2: x=3").shapes[0].fill, "t3");
});

test("a label without space in front of its row stands elsewhere on its route", () => {
  for (const size of [LAPTOP, PHONE]) {
    assertShows(at("multi_paxos/holes-are-filled", 20, size), ["accept 1?", "accept 2?", "heartbeat"]);
    assertShows(at("written/vr-view-change", 14, size), ["PREPARE 2"]);
  }
});

test("a callout points at its entry, or moves into the caption", () => {
  for (const size of [LAPTOP, PHONE, [1024, 556], [885, 508], [1920, 900]]) {
    const { scene } = at("raft/figure-8", 73, size);
    const tip = withRole(scene, "pointer")[0].shapes[0].points.at(-1);
    assert.ok(contains(inflate(groupBounds(entriesOf(scene, 4)[1]), 6), tip), `${size}`);
  }
  assert.match(at("raft/figure-8", 73, [680, 250]).scene.omitted[0].text, /Why n5 can win/);
  assert.deepEqual(faultsOfRows(at("raft/figure-8", 86, [800, 390])), []);
});

test("figure 8 says that a majority had the entry, but only where it was not committed", () => {
  const texts = at("raft/figure-8", 86).texts.join(" ");
  assert.match(texts, /a majority had x=2 on 3 of 5 logs, yet not committed/);
  assert.match(texts, /n1’s was 4\./);
  const source = readFileSync(new URL("raft/figure-8.txt", folder), "utf8").replace(/^expect .*$/gm, "");
  const committed = openText(source.replace(/^without /m, "without commit-only-own-term "));
  committed.seek(0, committed.cursor().length - 5);
  assert.doesNotMatch(draw(committed, LAPTOP).texts.join(" "), /a majority had/);
});

test("beside many rows, messages travel in the panel, where a label keeps off other routes", () => {
  const drawn = at("raft/nine-nodes", 21);
  assertShows(drawn, ["1–12", "13–24", "25–30", "to 19", "leader", "crashed"]);
  assertShows(drawn, ["n1 has counted", "4 of 5", "34–37 in conflict with the leader"]);
  const messages = messagesOf(drawn);
  assert.ok(messages.every(({ centre }) => contains(groupBounds(groupOf(drawn.scene, "panel")), centre)));
  assert.deepEqual(textsOf(messages), ["ok 40"]);
  const { id, label } = messages.find((message) => message.label);
  const crossed = withRole(drawn.scene, "route").filter(({ shapes }) =>
    shapes.some(({ points }) => crossesRect(points, label)),
  );
  assert.deepEqual(
    crossed.map(({ key }) => key),
    [`route ${id}`],
  );
  assert.ok(!at("raft/nine-nodes", 22).texts.includes("n1 has counted"));
  assertShows(at("raft/nine-nodes", 3), ["candidate", "n1 · votes", "1 of 9"]);
});

test("messages towards a partition are separate dots that stay outside its frame", () => {
  for (const size of [LAPTOP, PHONE]) {
    const drawn = at("written/kafka-isr-shrinks", 20, size);
    const [first, second] = messagesOf(drawn).filter(({ lost }) => lost);
    assert.deepEqual(textsOf([first, second]), []);
    assert.ok(distance(first.centre, second.centre) >= first.shapes[0].w);
    const { x, w } = groupBounds(groupOf(drawn.scene, "partition"));
    for (const { shapes, centre } of [first, second])
      assert.ok(shapes[0].type === "rect" && (centre.x <= x || centre.x >= x + w));
  }
});

test("between two rows, a route joins the entry that its message names, and no other", () => {
  const routesOf = (scene) =>
    ["route", "trace"]
      .flatMap((role) => withRole(scene, role))
      .map((group) => groupBounds(group).x)
      .sort((a, b) => a - b);
  for (const [id, index, entries] of [
    ["typing-together", 8, ["(2, n1)", "(3, n2)"]],
    ["add-wins", 7, ["(n1, 1)", "(n2, 1)"]],
  ]) {
    const { scene } = at(`written/${id}`, index);
    assert.deepEqual(
      routesOf(scene).map(Math.round),
      entries.map((text) => Math.round(centresOf(scene, text)[0].x)),
      id,
    );
  }
  const { scene } = at("written/cart-agrees", 31);
  const entries = groupBounds({ shapes: withRole(scene, "entry").flatMap(({ shapes }) => shapes) });
  assert.deepEqual(new Set(routesOf(scene).map((x) => x < entries.x || x > entries.x + entries.w)), new Set([true]));
});

test("a controller stands right of the rows and above its clients, and a partition can separate it", () => {
  for (const count of [1, 2, 3, 4]) {
    const requests = Array.from("ABCD".slice(0, count), (client) => `invoke ${client} append log v${client} to n1`);
    const playground = openText(
      `protocol written in-sync\nnodes 4\nclients ${count}\npace by-hand\nsettle\n${requests.join("\n")}\nsettle\npartition n1`,
    );
    for (let index = 0; index <= playground.cursor().length; index++) {
      playground.seek(0, index);
      assert.deepEqual(faults(draw(playground, LAPTOP)), [], `${count} clients at ${index}`);
    }
    if (count > 3) continue;
    const { scene, context } = draw(playground, LAPTOP);
    const [[card, row], line] = [context.tiles, groupBounds(groupOf(scene, "partition"))];
    assert.ok(context.clients.every(({ x, y }) => x >= card.x && y > card.y + card.h));
    assert.ok(line.x > row.x + row.w && line.x + line.w < card.x);
  }
});

test("a mark skips the row of a crashed node", () => {
  const { scene, context } = at("multi_paxos/holes-are-filled", 28);
  const lines = [...withRole(scene, "mark"), ...withRole(scene, "own-mark")].flatMap(({ shapes }) => shapes);
  assert.deepEqual(
    context.tiles.map((row) => lines.some(({ points }) => crossesRect(points, row))),
    [false, true, true],
  );
});

test("commit and abort have different colours at any size, also at a crashed node", () => {
  for (const size of [LAPTOP, PHONE, [885, 508], [600, 330]]) {
    const { scene } = at("paxos_commit/one-acceptor-is-enough", 19, size);
    const fillOf = (text) =>
      scene.groups.find((group) => textsOf(group).includes(text))?.shapes.findLast(({ type }) => type === "rect").fill;
    assert.deepEqual(["committed", "aborted"].map(fillOf), ["t3", "bad"], `${size}`);
  }
});

test("the rows on the smaller side of a partition are dashed", () => {
  for (const side of [[0], [0, 1], [1, 3]]) {
    const { scene } = draw(after("raft/figure-8", 4, { type: "partition", side }), LAPTOP);
    assert.deepEqual(
      withRole(scene, "card").flatMap(({ shapes, target }) => (shapes[0].dash ? target.node : [])),
      side,
    );
  }
});

test("the label of a partition stands at its line at any width", () => {
  for (const size of [LAPTOP, PHONE, [1024, 556], [680, 330]]) {
    const { scene } = at("written/counter", 50, size);
    const [{ points }] = groupOf(scene, "partition").shapes;
    assert.ok(crossesRect(points, inflate(groupOf(scene, "partition label").label, 10)), `${size}`);
  }
});

test("rows show a filled hole, a value that lost its slot, and the orders of arrival", () => {
  assertShows(at("multi_paxos/holes-are-filled", 28), ["hole", "superseded"]);
  assertShows(at("total_order/messages-overtake", 17), ["received 2, 1", "received 1, 2"]);
});

test("in the enlarged log, a brace spans the chain that a callout names", () => {
  const playground = openPlayground("written/hotstuff-three-chain");
  const spans = new Set();
  for (let index = 0; index <= playground.cursor().length; index++) {
    playground.seek(0, index);
    if (playground.note()?.index !== index) continue;
    const { scene } = draw(playground, LAPTOP);
    for (const brace of withRole(scene, "brace"))
      spans.add(
        entriesOf(scene, undefined).filter((entry) =>
          overlaps(groupBounds(entry), inflate(groupBounds(brace), -1, 100)),
        ).length,
      );
  }
  assert.deepEqual([...spans], [2, 3, 4]);
});

test("the name of the ISR leaves a first row that is no member", () => {
  const playground = after("written/replicas-in-sync", 8, { type: "crash", node: 1 });
  playground.setPace("by-time");
  for (let step = 0; step < 40; step++) playground.forward();
  const { scene, context } = draw(playground, LAPTOP);
  assert.ok(withRole(scene, "group-name")[0].label.y > context.tiles[2].y);
});

test("an editor covers the text of its replica", () => {
  for (const size of [LAPTOP, PHONE]) {
    const { scene } = at("written/rga-typing", 13, size);
    const editors = scene.controls.filter(({ target }) => target.type === "editor");
    assert.deepEqual(
      centresOf(scene, "cart").map((centre, node) => contains(editors[node].bounds, centre)),
      [true, true],
    );
  }
});

test("on a phone, a label that is wider than the gutter loses padding or wraps, and stays a label", () => {
  for (const scale of range(21).map((index) => 1 + index / 50)) {
    const measurer = new TextMeasurer((text, size, weight) => scale * estimatedText.width(text, { size, weight }));
    for (const [id, index, wanted] of [
      ["raft/log-replication", 1, ["pre-vote T1?"]],
      ["raft/log-replication", 7, ["pre-vote yes", "vote T1?"]],
      ["raft/partitioned-leader", 121, ["pre-vote T2?", "pre-vote yes", "vote T2?"]],
    ]) {
      const drawn = at(id, index, PHONE, { measurer, input: { isPlaying: true } });
      assertShows({ texts: messagesOf(drawn).map((message) => textsOf(message).join(" ")) }, wanted);
      assert.deepEqual(faults(drawn, { mayTruncate: true }), [], `${id} @${index}, font × ${scale}`);
    }
  }
});

/** The stage of a laptop above the buttons of the moves. */
const ABOVE_MOVES = [1280, 490];

function atEnd(text) {
  const playground = openText(text);
  playground.seek(0, playground.cursor().length);
  return playground;
}

test("seven low rows keep their roles and the notes of their entries", () => {
  const { texts } = draw(
    atEnd("protocol written zab\nnodes 7\nclients 1\ninvoke A put x 1 to n1\nsettle"),
    ABOVE_MOVES,
  );
  assert.equal(texts.filter((text) => text === "follower").length, 6);
  assert.equal(texts.filter((text) => text === "zxid 1:1").length, 7);
});

test("the name of a quorum states its index, and in a footer stands below that column", () => {
  const writes = ["A", "B", "C", "D"].map((client) => `invoke ${client} put x 1 to n1\ndeliver ${client}->n1`);
  const playground = atEnd(`protocol total_order\nnodes 3\nclients 4\n${writes.join("\n")}`);
  const { scene, context } = draw(playground, [960, 490]);
  const [[{ index }], [name]] = [context.groups, withRole(scene, "group-name")];
  const column = context.columns.find(({ first }) => first === index);
  assert.ok(name.shapes.some(({ text }) => text?.includes(`number ${index}`)));
  assert.ok(Math.abs(centreOf(groupBounds(name)).x - column.x - column.w / 2) < column.w / 2);
});

test("a node whose log ends before the commit index has a mark of its own", () => {
  const playground = openText(
    "protocol raft\nnodes 3\nclients 1\ntimeout n1 election\nrun 200\npartition n3\ninvoke A put x 1 to n1\nsettle",
  );
  playground.seek(0, 1e9);
  const { scene, context } = draw(playground, LAPTOP);
  const lines = withRole(scene, "own-mark").map(({ shapes }) => shapes[0].points);
  const [leader, , cutOff] = context.tiles.map((row) => lines.find((points) => crossesRect(points, row))[0].x);
  assert.ok(cutOff < leader);
});
