// What the diagram asks of its canvas is bounded by its size, however many messages a run has in flight.
import assert from "node:assert/strict";
import { test } from "node:test";
import { drawLines } from "../../www/diagram/draw-messages.js";
import { LENGTH_MAX, lengthOf, strokesOf } from "../../www/diagram/sight.js";

const line = (x1, y1, x2, y2, state = "arrived") => ({ x1, y1, x2, y2, state });
const flood = Array.from({ length: 10_000 }, (_, index) => line(-9000 - index, 0, 1000 + index, 100 + (index % 97)));

test("lines are cut at the edges, and those out of sight are left out", () => {
  const [long, upright] = [line(-1008, 0, 992, 200), line(50, 0, 50, 30)];
  const strokes = strokesOf([long, upright, upright, line(-90, 0, -20, 30), line(600, 0, 700, 30)], 0, 484);
  assert.deepEqual(
    strokes.map(({ x1, y1, x2, y2 }) => [x1, y1, x2, y2]),
    [
      [-8, 100, 492, 150],
      [50, 0, 50, 30],
      [50, 0, 50, 30],
    ],
  );
  assert.equal(strokes[0].before, Math.hypot(1000, 100));
});

test("a flood is thinned, and a lost or lone message in it stays", () => {
  const [lost, lone] = [{ ...flood[0], state: "lost" }, line(300, 200, 340, 230)];
  const strokes = strokesOf([lost, lone, ...flood], 0, 1200);
  assert.ok(lengthOf(strokes) <= LENGTH_MAX && strokes.length > 20, `${strokes.length} strokes`);
  for (const kept of [lost, lone]) assert.ok(strokes.some(({ line }) => line === kept));
});

test("the rest of a message's way is dotted, but not in a flood", () => {
  const dotted = (lines) => {
    let count = 0;
    const own = { globalAlpha: 1, setLineDash: (dashes) => (count += dashes.length > 0) };
    const context = new Proxy(own, { get: (_, name) => own[name] ?? (() => {}) });
    drawLines(context, strokesOf(lines, 100, 1200), { colours: {}, spacing: 7, playheadX: 100 }, true);
    return count;
  };
  assert.deepEqual([dotted(flood.slice(0, 3)), dotted(flood)], [3, 0]);
});
