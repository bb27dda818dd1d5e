// Every step of every built-in scenario, as large as it is seen on a laptop and a phone, and some steps in other sizes:
// nothing on the stage covers anything else, and every letter can be read.
import assert from "node:assert/strict";
import { test } from "node:test";
import { frameOf } from "../../www/core/frame.js";
import { flightsAt } from "../../www/drawing/flights.js";
import { emphasisOf, isBackground } from "../../www/drawing/parts/focus.js";
import { MESSAGE_STRIDE } from "../../www/core/types.js";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { IS_ALL, sample, scaled } from "./tier.mjs";
import { LAPTOP, PHONE, OTHER_SIZES, ids, faults, draw, withRole } from "./drawn.mjs";

/** Of so many steps, one is seen in another size, too. */
const OTHER_EVERY = 16;
/** The length of a run that has no steps. */
const LIVE_ACTIONS = 60;

test("nothing on the stage covers anything else, at any step of any scenario", (context) => {
  /** Each fault with the first place at which it was seen. */
  const found = new Map();
  let labelled = 0,
    bare = 0,
    pictures = 0;
  for (const id of sample(ids)) {
    const playground = openPlayground(id);
    while (playground.cursor().length < LIVE_ACTIONS && playground.forward());
    const { length } = playground.cursor();
    const known = { about: playground.about(), descriptor: playground.descriptor() };
    // Dots stand still whatever happens, and their runs are long.
    const stride = known.about.nodes > 24 ? Math.ceil(length / 3) : 1;
    for (let index = 0; index <= length; index += stride) {
      playground.seek(0, index);
      known.frame = frameOf(playground);
      const other = index % OTHER_EVERY === OTHER_EVERY / 2 ? [OTHER_SIZES[Math.floor(index / OTHER_EVERY) % 2]] : [];
      for (const size of [LAPTOP, PHONE, ...other]) {
        const drawn = draw(playground, size, known);
        pictures++;
        for (const fault of faults(drawn)) {
          const key = `${size.join("×")}: ${fault}`;
          if (!found.has(key)) found.set(key, `${id} @${index} ${key}`);
        }
        // In lanes, a column's title or an arrow's position often names a message.
        if (size !== LAPTOP || drawn.context.count > 9 || drawn.context.figure.arrangement === "lanes") continue;
        const pills = withRole(drawn.scene, "message").flatMap(({ label, target }) => (label ? target.id : []));
        // Messages that yield to those of the present step need no label.
        const emphasis = emphasisOf(drawn.context);
        const flights = flightsAt(known.frame.messages, null).filter(
          (flight) => !emphasis(flight).recedes && !emphasis(flight).isUnlabelled,
        );
        labelled += flights.filter((flight) => pills.includes(flight.id)).length;
        bare += flights.filter(
          (flight) => !flight.lost && !isBackground(drawn.context, flight) && !pills.includes(flight.id),
        ).length;
      }
    }
    playground.free();
  }
  context.diagnostic(`${pictures} pictures; on a laptop ${labelled} messages with a label, ${bare} without`);
  assert.deepEqual([...found.values()].slice(0, 150), [], `${found.size} faults`);
  assert.ok(labelled > scaled(1000), `${labelled} messages with a label`);
  // The bound is on all scenarios together, not on a sample.
  if (IS_ALL) assert.ok(bare <= labelled * 0.05, `${bare} messages without a label beside ${labelled} with one`);
});

test("any run can be drawn in lanes, with every message in flight on the stage", () => {
  const found = [];
  for (const id of sample(ids)) {
    const playground = openPlayground(id);
    const known = { about: playground.about(), descriptor: playground.descriptor(), view: "lanes" };
    if (known.about.nodes > 9) continue;
    playground.seek(0, Math.ceil(playground.cursor().length * 0.8));
    for (const size of [LAPTOP, PHONE, OTHER_SIZES[1]]) {
      const drawn = draw(playground, size, known);
      const where = `${id} at ${size.join("×")}`;
      if (known.about.nodes + known.about.clients <= 8) assert.ok(!drawn.isFallback, `${where} has no lanes`);
      if (drawn.isFallback) continue;
      found.push(...faults(drawn).map((fault) => `${where}: ${fault}`));
      const clickable = drawn.scene.groups.flatMap(({ target }) => (target?.type === "message" ? target.id : []));
      const missing = drawn.context.frame.messages.length / MESSAGE_STRIDE - new Set(clickable).size;
      if (missing) found.push(`${where}: ${missing} messages are missing`);
    }
    playground.free();
  }
  assert.deepEqual(found, []);
});

test("rows, lines and rings stay legible with few and many nodes, and with long logs", () => {
  const times = (count, line) => Array.from({ length: count }, (_, turn) => line(turn)).join("\n");
  const writes = (verb) => () => times(18, (turn) => `invoke A ${verb} ${"bkt"[turn % 3]}${turn} v to n1\nsettle`);
  const commands = (often, seldom) => (nodes) =>
    times(
      26,
      (turn) => `command n${(turn % nodes) + 1} ${turn % 7 === 5 ? seldom : often} n1${turn % 3 ? "" : "\nsettle"}`,
    );
  const joins = (nodes) => times(nodes - 2, (turn) => `command n1 join n${turn + 3}\nsettle`);
  for (const [protocol, sizes, steps] of [
    ["in-sync", [2, 9], writes("append")],
    ["craq", [1, 5], writes("put")],
    ["hash-ring", [2, 9], (nodes) => `${writes("put")()}\n${joins(nodes)}`],
    ["shared-text", [1, 2, 9], commands("type", "erase")],
    ["cart", [2, 5], commands("add", "remove")],
  ]) {
    for (const nodes of sizes) {
      const clients = protocol === "cart" || protocol === "shared-text" ? 0 : 1;
      const playground = openText(
        `protocol written ${protocol}\nnodes ${nodes}\nclients ${clients}\npace by-hand\n${steps(nodes)}`,
      );
      for (const part of [0.3, 1]) {
        playground.seek(0, Math.floor(playground.cursor().length * part));
        for (const size of [LAPTOP, PHONE, OTHER_SIZES[1]]) {
          const drawn = draw(playground, size);
          assert.deepEqual(faults(drawn), [], `${protocol} with ${nodes} nodes at ${size}`);
        }
      }
      playground.free();
    }
  }
});
