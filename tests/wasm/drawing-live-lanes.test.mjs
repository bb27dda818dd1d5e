// The space-time diagram in free play.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { overlaps } from "../../www/drawing/geometry.js";
import { openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, draw, faults, folder, textsOf, withRole } from "./drawn.mjs";

/** The end of a scenario, which a move turns into free play. */
function play(text) {
  const playground = openText(`protocol ${text}\n\nmove crash\n  title Crash\n  crash $n\n`);
  playground.seek(0, playground.cursor().length);
  return playground;
}

const groupOf = (scene, key) => scene.groups.find((group) => group.key === key);

test("exactly the messages of the present step are highlighted, and each of their texts is shown", () => {
  for (const size of [LAPTOP, PHONE]) {
    const playground = play("written bully\nnodes 5\nclients 0\nnetwork delay 20..30\ntimeout n1 silence");
    for (let step = 0; step < 40; step++) {
      playground.forward();
      const drawn = draw(playground, size, { nowMs: playground.cursor().nowMs });
      const { scene, context } = drawn;
      const { messages, now } = context.diagram;
      const named = messages.filter(({ sent, ended }) => sent === now || ended === now);
      const halos = withRole(scene, "halo").map(({ key }) => key);
      assert.deepEqual(new Set(halos), new Set(named.map(({ id }) => `arrow ${id} halo`)));
      const labels = named.flatMap(
        ({ id }) => groupOf(scene, `arrow ${id} label`) ?? groupOf(scene, `message ${id}`) ?? [],
      );
      assert.deepEqual(new Set(textsOf(labels)), new Set(named.map(({ texts }) => texts[0])), `${size}, step ${step}`);
      assert.deepEqual(faults(drawn), []);
    }
  }
});

test("a crash ends the bar of a state in memory, but not of a state on disk", () => {
  const openBars = (text) => {
    const { bars, now } = draw(play(`written ${text}`), LAPTOP).context.diagram;
    return bars.filter(({ until }) => until > now).map((bar) => bar.text);
  };
  assert.deepEqual(openBars("lock-server\ninvoke A lock file to n1\nrun 100\ncrash n1"), ["held by A", "crashed"]);
  assert.deepEqual(openBars("lock-server\ninvoke A lock file to n1\nrun 100\ncrash n1\nlose-disk n1"), ["crashed"]);
  assert.deepEqual(openBars("exactly-once\naction n1 buy\nstep 1\ncrash n2"), ["outbox: #1", "crashed"]);
  assert.deepEqual(openBars("ricart-agrawala\ncommand n1 enter n1\ncrash n1"), ["crashed"]);
});

test("concurrent operations of ABD have a bar and a count each", () => {
  const steps = "invoke A put x 1 to n1\nrun 100\ninvoke B get x to n1\nrun 65";
  const { scene, texts } = draw(play(`abd\nnodes 5\nclients 2\nnetwork delay 40..40\n${steps}`), LAPTOP);
  assert.deepEqual(
    texts.filter((text) => text.includes("/")),
    ["query · 3/3", "store · 1/3", "query · 1/3"],
  );
  const [, store, query] = withRole(scene, "span").map((group) => group.shapes[0]);
  assert.ok(query.x < store.x + store.w && !overlaps(store, query, -0.5));
});

test("a node's markers leave before its next event, also in a crowd", () => {
  const payments = "command n1 pay n2\nrun 30\ncommand n2 pay n1\nrun 30\n".repeat(2);
  const playground = play(`written snapshot\n${payments}command n1 count n1\ncommand n1 pay n2\nrun 60`);
  const { scene, context } = draw(playground, [390, 260]);
  const { stamps } = context.diagram;
  const { step } = stamps.find(({ content }) => content.kind === "recorded");
  const start = (sent) => groupOf(scene, `arrow ${context.diagram.messages.find((it) => it.sent === sent).id}`);
  assert.ok(start(step).shapes[0].points[0].y < start(step + 1).shapes[0].points[0].y);
});

test("idle lanes leave their space to the others", () => {
  const { nodes } = draw(play("written lease\nnodes 7\nclients 0\ncommand n3 write n3"), LAPTOP).context;
  assert.ok(nodes[2] - nodes[0] > 1.5 * (nodes[6] - nodes[5]));
});

/** The end of a play scenario with further steps. */
function after(name, ...steps) {
  const playground = openText([readFileSync(new URL(`${name}.txt`, folder), "utf8"), ...steps].join("\n"));
  playground.seek(0, playground.cursor().length);
  return playground;
}

test("a cropped diagram says so, and shows no earlier event as part of the page", () => {
  const write = (node) => `command ${node} write ${node}\nrun 100\n`;
  const texts = (lines) =>
    draw(play(`written causal-broadcast\nnodes 7\n${write("n1")}${write("n2").repeat(lines)}`), LAPTOP).texts;
  const shown = (lines) => texts(lines).filter((text) => /writes a1|earlier steps/.test(text));
  assert.deepEqual([shown(1), shown(8)], [["writes a1"], ["earlier steps not shown"]]);
});

test("a timestamp keeps its box beside a long clock reading on a phone", () => {
  const { texts } = draw(after("written/hlc-play", "step 1"), [380, 490]);
  assert.ok(texts.includes("102") && texts.includes("l=124 c=2"));
});

test("a hybrid clock that adopts a message's timestamp says so", () => {
  const playground = after("written/hlc-play", "run 100", "invoke A put x 3 to n1", "deliver A->n1", "deliver n1->n2");
  assert.match(JSON.stringify(playground.sentence(playground.cursor().index)), /the message’s timestamp, with 1 added/);
});

test("the heads of ABD show the present values", () => {
  const { scene } = draw(after("abd/play"), LAPTOP);
  assert.deepEqual(textsOf(withRole(scene, "status")), ["x = 2, tag 2.n1", "x = 1, older", "x = 1, older"]);
});

test("a write that began before a crash does not count as a write with a node down", () => {
  const isReached = (...steps) => after("abd/play", "crash n3", "run 200", ...steps).play().goals[0].reachedAt !== null;
  assert.deepEqual([isReached(), isReached("invoke B put x 3 to n1", "run 300")], [false, true]);
});

test("a restart is marked, but a crash during a pause is not", () => {
  const isMarked = (...steps) =>
    draw(after("written/ricart-agrawala-play", ...steps), LAPTOP).texts.includes("runs again");
  assert.deepEqual([isMarked("crash n1", "restart n1"), isMarked("pause n1", "crash n1")], [true, false]);
});

test("the losses of a partition stay inside it after it has healed", () => {
  const { scene, context } = draw(after("written/bully-play", "step 1", "partition n5", "step 2", "heal"), LAPTOP);
  const start = Math.min(...groupOf(scene, "partition 5").shapes[0].points.map(({ x }) => x));
  const lost = context.diagram.messages.filter(({ isLost }) => isLost);
  assert.deepEqual(
    lost.map(({ id }) => groupOf(scene, `arrow ${id}`).shapes[0].points.at(-1).x > start),
    [true, true],
  );
});

test("the bars of two nodes that are still down end together", () => {
  const { scene } = draw(play("abd\nnodes 3\ncrash n1\ninvoke A put x 1 to n2\nsettle\ncrash n2"), LAPTOP);
  const bars = scene.groups.filter(({ key }) => /^fault [\d ]+$/.test(key));
  const [first, second] = bars.map(({ shapes: [{ x, w }] }) => x + w);
  assert.ok(Math.abs(first - second) < 1, `${first} and ${second}`);
});

const tipOf = (scene, key) => groupOf(scene, key).shapes[0].points.at(-1);

test("a coin that is held back across a snapshot's cut ends after the cut, at a labelled bar", () => {
  const steps = "command n3 count n3\ndelay n3->n1 Marker by 300\ncommand n3 pay n1\nrun 800";
  const { scene, context, texts } = draw(play(`written snapshot\nclients 0\nnetwork delay 140..180\n${steps}`), LAPTOP);
  const coin = context.diagram.messages.find((it) => it.texts[0] === "1 coin");
  assert.ok(tipOf(scene, `arrow ${coin.id}`).x > groupOf(scene, "snapshot").shapes[0].points[0].x);
  assert.ok(texts.includes("n3’s coin held back"));
});

test("on an axis to scale, a message in flight points at its time of arrival", () => {
  const playground = openText(readFileSync(new URL("written/truetime-play.txt", folder), "utf8"));
  playground.seek(0, playground.cursor().length);
  const { scene, context } = draw(playground, LAPTOP);
  const [zero, hundred] = [0, 100].map((ms) => tipOf(scene, `tick ${ms}`).x);
  const { x } = tipOf(scene, `arrow ${context.diagram.messages.at(-1).id} ahead`);
  playground.forward();
  assert.ok(Math.abs((100 * (x - zero)) / (hundred - zero) - playground.cursor().nowMs) < 3);
});
