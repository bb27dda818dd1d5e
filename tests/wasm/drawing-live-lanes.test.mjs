// The space-time diagram in free play.
import assert from "node:assert/strict";
import { test } from "node:test";
import { overlaps } from "../../www/drawing/geometry.js";
import { openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, draw, faults, textsOf, withRole } from "./drawn.mjs";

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
