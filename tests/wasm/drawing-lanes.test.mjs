// The lanes layout, and the stage's arrangement in lanes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { frameOf } from "../../www/core/frame.js";
import { CLIENT_BASE } from "../../www/core/types.js";
import { SceneAnimation } from "../../www/drawing/backends/animation.js";
import { groupBounds, hitTest } from "../../www/drawing/backends/hit-test.js";
import { flightsAt } from "../../www/drawing/flights.js";
import { estimatedText } from "../../www/drawing/font-metrics.js";
import { centreOf, distanceToPath, isInPolygon, lengthOf } from "../../www/drawing/geometry.js";
import { LaneChart } from "../../www/drawing/layouts/lanes/chart.js";
import { SceneBuilder } from "../../www/drawing/scene.js";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, at, draw, faults, inChinese, textsOf, withRole } from "./drawn.mjs";

const groupOf = (scene, key) => scene.groups.find((group) => group.key === key);
const pathOf = (scene, key) => groupOf(scene, key).shapes[0].points;

function atEnd(playground) {
  playground.seek(0, playground.cursor().length);
  return playground;
}

test("a chart places labels by priority in either orientation, and reports a required label that does not fit", () => {
  for (const isVertical of [false, true]) {
    const builder = new SceneBuilder({ width: 300, height: 300 }, estimatedText);
    const chart = new LaneChart(builder, {
      bounds: { x: 0, y: 0, w: 300, h: 300 },
      lanes: [100],
      fontSize: 12,
      isVertical,
    });
    const span = (key, to, priority) =>
      chart.span({ key, from: 20, to, v: 100, thickness: 20, label: { texts: [key], priority } });
    span("aa", 45, "optional");
    const { w, h } = span("bb", 45, "normal");
    span("cc", 25, "required");
    chart.placeLabels();
    const scene = builder.finish();
    assert.deepEqual([w, h], isVertical ? [20, 25] : [25, 20]);
    assert.deepEqual(textsOf(scene), ["bb"]);
    assert.deepEqual(scene.omitted, [{ key: "cc label", text: "cc" }]);
  }
});

test("the figures in lanes have the words of their idea, and none of a later step", () => {
  for (const [id, index, words, later] of [
    ["past-and-future", 9, ["causal past", "concurrent", "causal future", "<", ">"], []],
    ["past-and-future", 9, ["question a1", "answer b1", "b1 held back", "needs a1"], ["write"]],
    ["pbft-three-phases", 18, ["n1 proposes “tea”", "needs 2f + 1 = 3"], []],
    ["pbft-three-phases", 1, ["pre-prepare"], ["n1 proposes “tea”"]],
    ["later-write-wins", 16, ["max(0, 61)", "61 + 1: writes “milk”", "x=tea, time 61"], ["put x tea"]],
    ["wait-until-past", 18, ["timestamp 13", "13 is past", "commit at 13"], ["13 past?"]],
    ["money-counted", 3, ["pays 1", "records", "so far"], ["✓ as expected", "adds it to the channel"]],
    ["money-counted", 9, ["1 coin", "adds it to the channel", "✓ as expected", "30"], []],
    ["money-counted", 9, ["← consistent cut", "channel n1 → n2", "starts, records"], ["count", "11 coins"]],
    ["pbft-three-phases", 18, [], ["commit tea", "view 0"]],
    ["one-liar-of-four", 31, [], ["send: attack", "echo: retreat"]],
    ["late-holder", 15, ["✓ written with token 2"], ["write"]],
    ["pbft-three-phases", 18, ["pre-prepare", "✓ prepared", "2 of 3", "milk", "Byzantine"], ["prepare milk"]],
    ["pbft-three-phases", 4, ["prepare", "tea"], ["✓ prepared", "milk"]],
    ["late-holder", 15, ["paused for 400 ms", "lease 1 expires", "refused: 1 < 2"], []],
    ["late-holder", 5, ["token 1"], ["paused for 400 ms", "lease 1 expires", "refused: 1 < 2"]],
  ]) {
    const { texts } = at(`written/${id}`, index);
    for (const word of words) assert.ok(texts.includes(word), `${id}: “${word}” is not among ${texts.join("|")}`);
    for (const word of later) assert.ok(!texts.includes(word), `${id} @${index} says “${word}”`);
  }
});

test("along phases, the column of the outcome stands though no node comes to decide", () => {
  const playground = openPlayground("written/pbft-three-phases");
  playground.seek(0, 4);
  playground.act({ type: "drop", message: frameOf(playground).messages[0] });
  assert.ok(draw(playground, LAPTOP).texts.includes("decided"));
});

test("the lane of the node in both quorums is coloured once the read has its quorum", () => {
  const coloured = (step) =>
    [0, 1, 2].filter((node) => groupOf(at("abd/write-then-read", step).scene, `lane ${node} colour`));
  assert.deepEqual([coloured(9), coloured(14)], [[], [1]]);
});

test("phases that do not all fit are shown around the present one", () => {
  const headings = (step, size) =>
    textsOf(withRole(at("written/pbft-checkpoint", step, size).scene, "phase")).join(" ");
  assert.match(headings(55, LAPTOP), /^(request pre-prepare prepare commit reply ){2}checkpoint result$/);
  assert.match(headings(2, PHONE), /^request .* … result$/);
  assert.match(headings(55, PHONE), /^… .* reply checkpoint result$/);
});

test("an event keeps its position while a recorded run plays", () => {
  const [early, late] = [4, 9].map((step) => at("written/past-and-future", step).scene);
  const [{ key }] = withRole(early, "arrow");
  assert.deepEqual(pathOf(early, key), pathOf(late, key));
});

test("a time axis is to scale, or says that it is not", () => {
  const { scene, texts } = at("written/late-holder", 16);
  const xs = [0, 100, 200, 300, 400].map((ms) => centreOf(groupOf(scene, `time ${ms}`).label).x);
  for (const index of [2, 3, 4]) assert.ok(Math.abs(xs[index] - xs[index - 1] - (xs[1] - xs[0])) < 0.1, `${xs}`);
  assert.ok(!texts.includes("not to scale"));
  assert.ok(at("total_order/clock-diverges", 11, LAPTOP, { view: "lanes" }).texts.includes("not to scale"));
});

test("clocks have rulers and brackets in Chinese too", async () => {
  for (const [id, role, count] of [
    ["hlc-skew", "ruler", 2],
    ["truetime-commit-wait", "interval", 4],
  ]) {
    const { scene } = draw(await inChinese(atEnd(openPlayground(`written/${id}`))), LAPTOP);
    assert.equal(withRole(scene, role).length, count);
  }
});

test("many waiting messages are stubs without dots, and each can be clicked", () => {
  for (const size of [LAPTOP, PHONE]) {
    const { scene } = at("written/past-and-future", 9, size);
    const stubs = withRole(scene, "stub");
    assert.deepEqual([stubs.length, withRole(scene, "message").length], [6, 0]);
    for (const stub of stubs) assert.equal(hitTest(scene, stub.shapes[0].points[1], 5), stub);
  }
});

test("a duplicate and its original keep their whole paths", () => {
  const playground = openPlayground("written/money-counted");
  playground.seek(0, 4);
  playground.act({ type: "duplicate", message: frameOf(playground).messages[0] });
  const texts = textsOf(withRole(draw(playground, LAPTOP).scene, "message"));
  assert.equal(texts.filter((text) => text === "1 coin").length, 2);
});

test("an arrow grows on from where its message was", () => {
  const [before, after] = [1, 9].map((step) => at("written/money-counted", step).scene);
  const key = `arrow ${withRole(before, "message")[0].target.id}`;
  const animation = new SceneAnimation();
  animation.frame(before, 0);
  animation.start(after, 0);
  const [from, between, to] = [before, animation.frame(after, 50), after].map((scene) => lengthOf(pathOf(scene, key)));
  assert.ok(from < between && between < to, `${[from, between, to]}`);
});

test("a partition runs between the lanes to their end", () => {
  for (const size of [LAPTOP, PHONE]) {
    const playground = atEnd(openPlayground("written/past-and-future"));
    playground.act({ type: "partition", side: [2] });
    const { scene, context } = draw(playground, size);
    const [{ chart, nodes, em }, path] = [context, pathOf(scene, "partition")];
    assert.ok(lengthOf(path) >= 5 * em && chart.u(path[1]) === chart.end);
    assert.ok(path.every((point) => nodes[1] < chart.v(point) && chart.v(point) < nodes[2]));
  }
});

test("a held-back message arrives outside the causal future, which begins at its delivery", () => {
  const opening =
    "protocol written causal-broadcast\npace by-hand\ncommand n1 write n1\ndeliver n1->n2 Line\ncommand n2 write n2\n";
  for (const between of ["", "command n3 write n3\n"]) {
    const text = `${opening}deliver n2->n3 Line\n${between}deliver n1->n3 Line\ndeliver n2->n1 Line`;
    const { scene, context } = draw(atEnd(openText(text)), LAPTOP);
    const { id } = context.diagram.messages.find(({ from, to }) => from === 1 && to === 2);
    assert.ok(!isInPolygon(pathOf(scene, `arrow ${id}`).at(-1), pathOf(scene, "future")));
  }
});

test("a message to a crashed node has no cross until it is lost", () => {
  const text = "protocol written broadcast\nnodes 2\nnetwork delay 50..50\ntimeout n1 speak\ncrash n2\nrun ";
  const [early, late] = [40, 60].map((ms) => draw(atEnd(openText(text + ms)), LAPTOP).scene);
  const { id } = withRole(early, "message")[0].target;
  assert.ok(groupOf(early, `arrow ${id} ahead`));
  assert.doesNotMatch(JSON.stringify(early.groups), /cross/);
  assert.ok(groupOf(late, `arrow ${id} cross`));
});

test("lanes name senders and clock jumps, and a crash of the server ends no lease", () => {
  const shown = (text) => draw(atEnd(openText(`protocol written ${text}`)), LAPTOP).texts.join("|");
  assert.match(shown("broadcast\ntimeout n2 speak\ndeliver n2->n3 Say"), /n2 #1/);
  assert.match(shown("hlc\nclock n1 ahead 150"), /clock \+150 ms/);
  const lease = "lease\ncommand n2 write n2\ndeliver n2->n1 Acquire\ndeliver n1->n2 Grant\ncrash n1\nrun 20";
  assert.doesNotMatch(shown(lease), /still believes/);
});

test("the caption of a coin counts the held coins that it releases", () => {
  const steps = "command n1 pay n2\ndelay n1->n2 Coin by 200\ncommand n1 pay n2\nrun 100";
  const playground = atEnd(openText(`protocol written snapshot\n${steps}\ndeliver n1->n2 Coin`));
  assert.match(JSON.stringify(playground.sentence(playground.cursor().index).text), /that it had held back/);
});

test("messages in flight point to their receiver in the order in which they are due", () => {
  const steps = "command n1 pay n2\ndelay n1->n2 Coin by 200\ncommand n1 pay n2";
  const playground = atEnd(openText(`protocol written snapshot\nnetwork delay 140..180\n${steps}\nrun 20`));
  const { scene } = draw(playground, LAPTOP);
  const ids = flightsAt(playground.messages(), null).map(({ id }) => id);
  const [delayed, prompt] = ids.sort((a, b) => a - b).map((id) => pathOf(scene, `arrow ${id} ahead`).at(-1).x);
  assert.ok(prompt < delayed);
});

test("the first steps of a long run fill its lanes", () => {
  const { scene, texts } = at("raft/who-leads", 9, LAPTOP, { view: "lanes" });
  assert.ok(groupBounds(groupOf(scene, "lane 0")).w > 0.4 * LAPTOP[0]);
  assert.equal(texts.filter((text) => text.startsWith("leader")).length, 2);
});

test("a callout that was written for cards moves into the caption", () => {
  const { scene } = at("raft/figure-8", 86, LAPTOP, { view: "lanes" });
  assert.deepEqual(withRole(scene, "callout"), []);
  assert.match(scene.omitted.map(({ text }) => text).join(" "), /\[n5\] Why n5 could win: its last entry/);
});

test("the next message is shown or reported, even if its phase is not among the columns", () => {
  const playground = openPlayground("written/pbft-checkpoint");
  for (let step = 0; step <= 50; step++) {
    playground.seek(0, step);
    assert.deepEqual(faults(draw(playground, [390, 220]), { mayTruncate: true }), [], `step ${step}`);
  }
});

test("lanes that have grown with the run are those of a jump to the same step", () => {
  const playground = openPlayground("raft/who-leads");
  for (const index of [16, 17, 33, 9]) {
    playground.seek(0, index);
    const { texts } = draw(playground, LAPTOP, { view: "lanes" });
    assert.deepEqual(texts, at("raft/who-leads", index, LAPTOP, { view: "lanes" }).texts);
  }
});

test("a message that a partition drops ends on the partition's first line, and any other loss does not", () => {
  for (const id of ["raft/log-replication", "written/pbft-three-phases"]) {
    const playground = openPlayground(id);
    const inFlight = () =>
      flightsAt(playground.messages(), null).filter(({ from, to }) => Math.max(from, to) < CLIENT_BASE);
    playground.seek(0, 0);
    while (inFlight().length < 3) playground.forward();
    const [earlier, sameSide, ...blocked] = inFlight();
    playground.act({ type: "drop", message: earlier.id });
    playground.act({ type: "partition", side: [sameSide.from, sameSide.to] });
    for (const isDropped of [false, true]) {
      if (isDropped) for (const it of [sameSide, ...blocked]) playground.act({ type: "drop", message: it.id });
      for (const size of [LAPTOP, PHONE]) {
        const { scene, context } = draw(playground, size, { view: "lanes" });
        const lines = groupOf(scene, "partition").shapes.map(({ points }) => points);
        const endsOnLine = (message) => {
          const cross = centreOf(groupBounds(groupOf(scene, `arrow ${message.id} cross`)));
          return lines.some((line) => distanceToPath(cross, line) < 0.5);
        };
        for (const message of blocked) {
          const vs = pathOf(scene, `arrow ${message.id}`).map(context.chart.v);
          const isCrossed = (v) => Math.min(...vs) < v - 0.5 && Math.max(...vs) > v + 0.5;
          assert.ok(!lines.some(([start]) => isCrossed(context.chart.v(start))), `${id}, ${size}: passes a line`);
          if (isDropped) assert.ok(endsOnLine(message), `${id}, ${size}: misses the line`);
        }
        if (isDropped) assert.ok(![earlier, sameSide].some(endsOnLine), `${id}, ${size}`);
      }
    }
  }
});
