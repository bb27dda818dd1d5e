// The shared drawing code: label placer, text, hit test and animation.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { MESSAGE, MESSAGE_STRIDE } from "../../www/core/types.js";
import { SceneAnimation } from "../../www/drawing/backends/animation.js";
import { damagedAreas } from "../../www/drawing/backends/damage.js";
import { hitTest } from "../../www/drawing/backends/hit-test.js";
import { flightsAt } from "../../www/drawing/flights.js";
import { contains, crossesRect } from "../../www/drawing/geometry.js";
import { classifyCuts } from "../../www/drawing/parts/cuts.js";
import { addTally } from "../../www/drawing/parts/tally.js";
import { SceneBuilder } from "../../www/drawing/scene.js";
import { TextMeasurer } from "../../www/drawing/text.js";
import { FlightAnimation } from "../../www/stage/flight-animation.js";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { LAPTOP, at, draw, inChinese, textsOf, withRole } from "./drawn.mjs";

const measurer = new TextMeasurer((text) => 10 * Array.from(text).length);
const builder = () => new SceneBuilder({ width: 200, height: 100 }, measurer);
const style = { size: 12 };
const positions = [{ x: 100, y: 50 }];

test("a label takes its longest alternative that fits, and a required label without space is reported", () => {
  const scene = builder();
  scene.placer.reserve({ x: 0, y: 0, w: 60, h: 100 });
  scene.labels([
    { key: "a", texts: ["normal"], style, positions },
    { key: "b", texts: ["much too long", "medium", "m"], priority: "required", style, positions },
    { key: "c", texts: ["second", "2"], priority: "required", style, positions },
  ]);
  assert.deepEqual(textsOf(scene.finish()), ["medium"]);
  assert.deepEqual(scene.omitted, [{ key: "c", text: "second" }]);
});

test("a message displaces an optional label for one frame, and never a normal label", () => {
  for (const priority of ["optional", "normal"]) {
    const scene = builder();
    scene.label({ key: "a", texts: ["fixed"], priority, style, positions });
    const frame = scene.fork();
    frame.label({ key: "b", texts: ["moving"], displaces: true, style, positions });
    assert.deepEqual(textsOf(frame.finish()), [priority === "optional" ? "moving" : "fixed"]);
    assert.deepEqual(textsOf(scene.finish()), ["fixed"]);
  }
});

test("a label near an anchor keeps off a path", () => {
  const anchor = { x: 80, y: 0, w: 40, h: 100 };
  for (const x of [60, 140]) {
    const [scene, path] = [builder(), [0, 100].map((y) => ({ x, y }))];
    scene.placer.reserve(anchor);
    const rect = scene.label({ key: "a", texts: ["label"], style, anchor, avoid: [path] });
    assert.equal(rect.x, x < 100 ? 122 : 28);
    assert.ok(!crossesRect(path, rect));
  }
});

test("text is cut between characters, and no line begins with closing punctuation", () => {
  assert.equal(measurer.truncate("😀😀😀😀😀😀", style, 30), "😀😀…");
  assert.deepEqual(measurer.wrap("一二三。四 five six", style, 30), ["一二", "三。四", "five", "six"]);
});

function boxes(xByKey, motion) {
  const scene = builder();
  for (const [key, x] of Object.entries(xByKey)) {
    scene.group({ key, motion, target: { type: key } }, () => scene.rect({ x, y: 0, w: 20, h: 20 }, { fill: "ink" }));
  }
  return scene.finish();
}

test("a hit finds the nearest target, and the front one of two", () => {
  const hit = (x) => hitTest(boxes({ back: 10, front: 20 }), { x, y: 5 }, 4)?.key;
  assert.deepEqual([0, 7, 18, 25].map(hit), [undefined, "back", "back", "front"]);
});

test("groups glide by key, new groups fade in, and an unchanged scene needs no further frame", () => {
  const animation = new SceneAnimation();
  const [before, after] = [boxes({ old: 0 }, "fade"), boxes({ new: 50, old: 100 }, "fade")];
  animation.frame(before, 0);
  animation.start(after, 0);
  const [fresh, moved] = animation.frame(after, 100).groups.map(({ shapes }) => shapes[0]);
  assert.ok(moved.x > 0 && moved.x < 100 && fresh.x === 50 && fresh.opacity < 1);
  assert.equal(animation.frame(after, 1000), after);
  animation.start(after, 1000);
  assert.equal(animation.isRunning, false);
});

test("a delivered message flies on, a dropped message fades where it is, and then both are gone", () => {
  const [animation, playback] = [new FlightAnimation(), { isManual: true }];
  animation.frame(
    [1, 2].map((id) => ({ id, progress: 0.5 })),
    0,
    playback,
  );
  animation.step([], () => new Set([2]), 0);
  const [delivered, dropped] = animation.frame([], 100, playback);
  assert.ok(delivered.progress > 0.5 && dropped.progress === 0.5 && dropped.opacity < 1);
  assert.deepEqual([animation.frame([], 1000, playback), animation.isRunning], [[], false]);
});

test("cuts are a partition only where no link works in either direction", () => {
  assert.deepEqual(classifyCuts([[], [], []]), { sides: [], links: [] });
  assert.deepEqual(classifyCuts([[1, 2], [0, 2], [0]]), {
    sides: [[0], [1, 2]],
    links: [{ from: 1, to: 2, isTwoWay: false }],
  });
  assert.deepEqual(classifyCuts([[1, 2], [0], []]).sides, []);
});

test("layouts and parts use no browser and parse no text, and only backends paint", () => {
  const www = new URL("../../www/", import.meta.url);
  const paths = readdirSync(www, { recursive: true }).map((path) => path.replaceAll("\\", "/"));
  const using = (folder, pattern) =>
    paths.filter(
      (path) => path.endsWith(".js") && folder.test(path) && pattern.test(readFileSync(new URL(path, www), "utf8")),
    );
  const pure = /^drawing\/(layouts|parts)\//;
  assert.deepEqual(using(pure, /\b(document\.\w|matchMedia|performance\.now|Math\.random)/), []);
  assert.deepEqual(using(pure, /\.(split|match|matchAll|exec|test|startsWith|endsWith|replace|replaceAll)\(/), []);
  assert.deepEqual(using(/./, /\.(measureText|fillText|beginPath)\(/), ["drawing/backends/canvas.js"]);
});

test("the damaged areas cover every group that was moved, recoloured, added, removed or reordered, and no other", () => {
  const box = (x) => ({ x, y: 10, w: 10, h: 10 });
  const groupsOf = (items) => {
    const scene = builder();
    for (const [key, [x, fill = "ink"]] of Object.entries(items))
      scene.group({ key }, () => scene.rect(box(x), { fill }));
    return scene.finish().groups;
  };
  const damaged = (items) => {
    const areas = damagedAreas(groupsOf({ a: [0], b: [50] }), groupsOf(items));
    return [0, 50, 100].filter((x) => areas.some((area) => contains(area, box(x))));
  };
  assert.deepEqual(damaged({ a: [0], b: [50] }), []);
  assert.deepEqual(damaged({ a: [0], b: [100] }), [50, 100]);
  assert.deepEqual(damaged({ a: [0, "bad"], b: [50] }), [0]);
  assert.deepEqual(damaged({ a: [0], c: [100], b: [50] }), [100]);
  assert.deepEqual(damaged({ a: [0] }), [50]);
  assert.deepEqual(damaged({ b: [50], a: [0] }), [0]);
});

test("the labels on one route keep the order of their messages", () => {
  const fromTop = (id, index) =>
    textsOf(withRole(at(id, index).scene, "message").toSorted((a, b) => a.shapes[0].y - b.shapes[0].y));
  assert.deepEqual(fromTop("written/rga-no-tombstone", 3), ["insert t · after (1, n1)", "insert a first"]);
  const upwards = fromTop("three_phase_commit/crash-before-pre-commit", 14).filter((text) => text !== "T1 yes");
  assert.deepEqual(upwards.slice(0, 3), ["T1 how far?", "T1 how far?", "T1 abort"]);
});

test("a message to a crashed node passes a partition that does not concern the message", () => {
  const playground = openPlayground("raft/who-leads");
  playground.seek(0, 1);
  playground.act({ type: "crash", node: 2 });
  const dotOf = () => {
    const { scene, context } = draw(playground, LAPTOP);
    const { id } = flightsAt(context.frame.messages, null).find(({ to }) => to === 2);
    return scene.groups.find(({ key }) => key === `message ${id}`).shapes;
  };
  const before = dotOf();
  playground.act({ type: "partition", side: [1] });
  assert.deepEqual(dotOf(), before);
});

test("a message travels its route between the times at which it is sent and due", () => {
  const message = new Uint32Array(MESSAGE_STRIDE);
  [message[MESSAGE.sentMs], message[MESSAGE.dueMs]] = [100, 140];
  const progress = [90, 100, 110, 140, 200].map((nowMs) => flightsAt(message, nowMs)[0]?.progress);
  assert.deepEqual(progress, [undefined, 0, 0.25, 1, 1]);
});

test("a tally has a filled circle for each vote, and an empty one for each missing vote", () => {
  for (const count of [0, 1, 2, 3, 4]) {
    const scene = builder();
    const tally = { name: "votes", count, slots: 3, voters: [], isReached: count >= 3 };
    const context = { scene, measurer, small: 12, t: () => `${count}` };
    scene.group({ key: "tally" }, () => addTally(context, tally, { x: 0, y: 0, w: 200, h: 20 }));
    const circles = scene.finish().groups[0].shapes.filter(({ radius }) => radius);
    assert.equal(circles.filter(({ fill }) => fill).length, count);
    assert.equal(circles.length, Math.max(count, 3));
  }
});

test("the time axis of a short election is to scale", () => {
  const playground = openText("protocol raft\nclients 0\nseed 34\nwithout pre-vote\nstep 7\nrun 300");
  playground.seek(0, playground.cursor().length);
  assert.equal(withRole(draw(playground, LAPTOP, { view: "lanes" }).scene, "axis").length, 1);
});

test("a request to the unused role of a crashed node ends at a card", () => {
  const playground = openText("protocol paxos\nnodes 7\nclients 1\ncrash n2\ninvoke A propose tea to n2");
  playground.seek(0, playground.cursor().length);
  assert.equal(draw(playground, LAPTOP).texts.filter((text) => text === "n2").length, 2);
});

test("the legend of dots gives a period only to tell equal entries apart", () => {
  const legendOf = ({ scene }) => textsOf(withRole(scene, "legend"));
  assert.deepEqual(legendOf(at("gossip/hundred-nodes", 792)), ["x=1: 100 of 100"]);
  const write = "invoke A put x 1 to n1\ndeliver A->n1 Request\ndeliver n1->A Reply\n";
  const twice = openText(`protocol gossip\nnodes 30\nclients 1\npace manual\ndisk n2 1.n1:x=1\n${write}${write}`);
  twice.seek(0, 6);
  assert.deepEqual(legendOf(draw(twice, LAPTOP)).slice(1), ["x=1 (2): 1 of 30", "x=1 (1): 1 of 30"]);
});

test("a label is translated even if the core remembers it as a message’s field", async () => {
  const { translator } = await inChinese(openPlayground("written/late-holder"));
  const field = { english: "token 1", template: "{0} {1}", values: [{ english: "token", isName: true }, "1"] };
  assert.equal(translator.view(field), "令牌 1");
});
