// The diagram below the stage, from a run's action rows to the scene.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Code, FLAG_CUT, FLAG_VIOLATED } from "../../www/core/action-rows.js";
import { ContentReader } from "../../www/diagram/content.js";
import { Viewport } from "../../www/drawing/layouts/diagram/viewport.js";
import { groupBounds, hitTest } from "../../www/drawing/backends/hit-test.js";
import { estimatedText } from "../../www/drawing/font-metrics.js";
import { centreOf, lengthOf, pointAlong, range, sum } from "../../www/drawing/geometry.js";
import { laneGrid, layoutDiagram } from "../../www/drawing/layouts/diagram/layout.js";
import { SceneBuilder } from "../../www/drawing/scene.js";
import { DIAGRAM, VIEWPORT } from "../../www/drawing/sizes/diagram.js";
import { Overlay } from "../../www/features/history/overlay.js";

const SIZE = { width: 1200, height: 300 };
const WAIT = { code: Code.WAIT };
const deliver = (a, b, sent) => ({ code: Code.DELIVER, a, b, sent });
const operation = (client, callIndex, returnIndex, gaveUpIndex = null) => {
  return { client, text: "get", outcome: "1", callIndex, returnIndex, gaveUpIndex };
};

/** Lays out a run of five nodes and two clients, with one action per millisecond. */
function draw(actions, { index = actions.length, zoom = 1, operations = [], flying = [], ...more } = {}) {
  const rows = actions.map(({ code, a = -1, b = -1, sent = 0, flags = 0 }, id) => [
    id,
    code,
    a,
    b,
    0,
    id,
    sent,
    flags,
    0,
  ]);
  const cursor = { branch: 0, index, length: actions.length, nowMs: index };
  const frame = { cursor, messages: flying.flat(), checks: [], clients: [] };
  const page = {
    t: (key) => key,
    withNames: (text) => text,
    run: { frame, descriptor: { timers: [{ name: "election" }] } },
  };
  const records = () => ({
    diagram: (_, from, to) => Int32Array.from(rows.slice(from, to).flat()),
    statuses: () => [],
    operations: () => operations,
    notes: () => [],
  });
  const reader = new ContentReader(page, { run: page.run, records, ...more });
  const viewport = new Viewport();
  viewport.update(reader.timing, SIZE.width);
  viewport.zoomAround(0, zoom);
  viewport.reveal(index);
  const { content, marks } = reader.read(viewport);
  const layout = layoutDiagram(new SceneBuilder(SIZE, estimatedText), {
    viewport,
    content,
    grid: laneGrid(SIZE.height, 5, 2),
    cursor: reader.cursor,
    playheadX: viewport.xOf(index),
    labelOf: () => ({ short: "ok", period: 1 }),
    t: page.t,
  });
  const all = (role) => layout.scene.finish().groups.filter((group) => group.role === role);
  const stepsOf = (role) =>
    all(role)
      .map(groupBounds)
      .map(({ x, w }) => [viewport.stepAt(x), viewport.stepAt(x + w)]);
  return { page, layout, marks, all, stepsOf };
}

test("a jump, scroll or zoom reads only steps near the window, and fills the window", () => {
  const read = new Set();
  const viewport = new Viewport();
  viewport.update({ length: 100_000, msOf: (step) => (read.add(step), 9 * step) }, SIZE.width);
  viewport.reveal(60_000);
  assert.equal(viewport.stepAt(SIZE.width * VIEWPORT.followAt), 60_000);
  const held = viewport.stepAt(300);
  viewport.zoomAround(300, 0.5);
  assert.equal(viewport.stepAt(300), held);
  viewport.reveal(99_900);
  assert.deepEqual([viewport.scroll(5000), viewport.scroll(1)], [true, false]);
  assert.ok(viewport.xs[0] < 0 && viewport.last === 100_000);
  assert.ok(read.size < 1500, `${read.size} steps`);
});

test("the playhead moves between steps with time, and stays in sight while it is followed", () => {
  const viewport = new Viewport();
  viewport.update({ length: 500, msOf: (step) => 10 * step }, SIZE.width);
  assert.deepEqual(
    [15, 20, 25, 99].map((ms) => viewport.playheadX(2, ms)),
    [1.5, 2, 2.5, 3].map((step) => viewport.xOf(step)),
  );
  for (const step of [...range(200), 500, 3]) {
    viewport.follow(step, 10 * step, true);
    assert.ok(viewport.xOf(step) > 0 && viewport.xOf(step) < SIZE.width, `step ${step}`);
  }
});

test("a message is solid up to the playhead and dotted after it, and the next one has a ring", () => {
  const { layout, all, stepsOf } = draw([WAIT, WAIT, deliver(0, 3, 1), deliver(3, 3, 3)], { index: 2 });
  assert.equal(stepsOf("arrow").join(" "), "1,2 2,3 3,4");
  const paths = all("arrow").map(({ shapes }) => shapes[0]);
  assert.deepEqual(
    paths.map(({ dash }) => Boolean(dash)),
    [false, true, false],
  );
  assert.deepEqual(
    all("next").map(({ target }) => target.step),
    [3],
  );
  assert.ok(groupBounds(all("arrow")[2]).h > 5, "a message to its sender leaves the lane");
  assert.equal(hitTest(layout.scene.finish(), pointAlong(paths[0].points, 0.1), 3).target.step, 3);
});

test("a flood is clipped, thinned and not dotted; a lost, a lone and the next message stay", () => {
  const flood = range(6000).map((id) => deliver(0, 1 + (id % 2), 0));
  flood[2990].code = Code.DROP;
  flood[2995] = deliver(3, 4, 2994);
  const flying = range(10_000).map((id) => [10_000 + id, 0, 2, 0, 0, 3000 + id, 0, 0, 0]);
  const arrows = draw(flood, { index: 3000, flying }).all("arrow");
  const paths = arrows.map(({ shapes }) => shapes[0]);
  assert.ok(sum(paths.map(({ points }) => lengthOf(points))) <= DIAGRAM.message.maxLength + SIZE.width);
  assert.ok(paths.every(({ points }) => points.every(({ x }) => x > -20 && x < SIZE.width + 20)));
  for (const id of [2990, 2995, 3000])
    assert.ok(
      arrows.some(({ key }) => key === `message ${id}`),
      `message ${id}`,
    );
  assert.ok(
    draw(flood, { index: 1 })
      .all("arrow")
      .every(({ shapes }) => !shapes[0].dash),
  );
});

test("zooming out drops labels, then arrowheads, then timers", () => {
  const actions = range(5000).map((id) =>
    id % 5 ? deliver(0, id % 5, id - (id % 5)) : { code: Code.FIRE, a: 0, b: 0 },
  );
  const details = [1, 0.5, 0.25, 0.1].map((zoom) => {
    const { all } = draw(actions, { zoom });
    return [all("pill")[0], all("arrow")[0].shapes[0].arrow, all("timer")[0]].map((it) => (it ? "+" : "-")).join("");
  });
  assert.deepEqual(details, ["+++", "-++", "--+", "---"]);
});

test("faults last until they are repaired, and a lesson hides later faults and answers", () => {
  const actions = [
    { code: Code.PAUSE, a: 1 },
    { code: Code.CUT, flags: FLAG_CUT },
    { code: Code.CRASH, a: 1, flags: FLAG_CUT },
    { code: Code.HEAL, flags: FLAG_CUT },
    { code: Code.HEAL_ALL },
    { code: Code.RESTART, a: 1, flags: FLAG_VIOLATED },
    WAIT,
  ];
  const operations = [operation(0, 1, 5), operation(1, 4, null, 6)];
  const whole = draw(actions, { operations });
  const roles = ["pause", "crash", "partition", "violation", "abandoned"];
  assert.deepEqual(roles.map(whole.stepsOf).map(String), ["1,3", "3,6", "2,5", "6,6", "6,6"]);
  assert.equal(whole.all("operation")[1].target.text, "get → 1");
  const lesson = draw(actions, { operations, index: 2, revealedUntil: () => 2 });
  assert.deepEqual(lesson.marks, { faults: [1, 2], violations: [], notes: [] });
  assert.deepEqual(
    lesson.all("operation").map(({ target }) => target.text),
    ["get"],
  );
});

test("an order is numbered where its operations take effect, unless it contradicts real time", () => {
  const badges = (places) => {
    const operations = [operation(0, 1, 4), operation(1, 2, 3), operation(1, 5, 6)];
    const { page, layout, all, stepsOf } = draw(Array(6).fill(WAIT), { operations });
    const verdict = { culprits: [{ place: 2 }], orders: [{ client: null, places }] };
    Object.assign(new Overlay(page), { verdict, focus: 0 }).addTo(layout);
    assert.deepEqual(stepsOf("conflict"), [[5, 6]]);
    const [origin, next] = layout.viewport.xs;
    return all("order").map(
      ({ shapes: [badge] }) => `${badge.fill} ${((centreOf(badge).x - origin) / (next - origin)).toFixed(1)}`,
    );
  };
  assert.deepEqual(badges([1, 0, 2]), ["accent 2.3", "accent 2.7", "accent 5.5"]);
  assert.deepEqual(badges([2, 0, 1]), ["panel 5.0", "panel 1.0", "panel 2.0"]);
});
