// The scenes of lines, rings, the matrix and the tree.
import assert from "node:assert/strict";
import { test } from "node:test";
import { CLIENT_BASE } from "../../www/core/types.js";
import { groupBounds } from "../../www/drawing/backends/hit-test.js";
import { centreOf, crossesRect, distance, isInPolygon, range, segmentsCross } from "../../www/drawing/geometry.js";
import { lineRouter } from "../../www/drawing/layouts/line/routes.js";
import { openPlayground } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, at, draw, textShapes, textsOf, withRole } from "./drawn.mjs";
import { begun } from "./subjects.mjs";

const keysOf = (scene, role) => withRole(scene, role).map(({ key }) => key);

test("in a line of any length, no route passes under a card", () => {
  const forms = new Set();
  for (const id of ["chain-head-to-tail", "read-at-every-node"]) {
    for (const index of range(7 * 3)) {
      const [nodes, clients] = [3 + (index % 7), 1 + (index % 3)];
      const playground = begun(`written/${id}`, nodes, clients);
      playground.seek(0, playground.cursor().length);
      const ports = [...range(nodes), ...range(clients).map((client) => CLIENT_BASE + client)];
      const pairs = range(nodes).flatMap((node) => ports.filter((port) => port > node).map((port) => [node, port]));
      for (const size of [LAPTOP, [800, 450], PHONE]) {
        const { context } = draw(playground, size);
        forms.add(context.form);
        if (!context.form) continue;
        const router = lineRouter(context, context);
        for (const pair of [...pairs, ...pairs.map((ends) => ends.toReversed())]) {
          const { points } = router(...pair);
          const crossed = range(nodes).filter(
            (node) => !pair.includes(node) && crossesRect(points, context.tiles[node]),
          );
          assert.deepEqual(crossed, [], `${id}, ${nodes} nodes, ${clients} clients, ${size}: ${pair.join(" → ")}`);
        }
      }
      playground.free();
    }
  }
  for (const form of ["row", "column", "folded"]) assert.ok(forms.has(form), form);
});

test("a message along the chain follows the arrow, without a line of its own", () => {
  const { scene } = at("written/chain-head-to-tail", 3);
  const [message] = withRole(scene, "message");
  assert.ok(isInPolygon(centreOf(message.label), withRole(scene, "link")[1].shapes[0].points));
  assert.deepEqual(keysOf(scene, "route"), []);
});

test("the ends of a line are named, and no route crosses a name", () => {
  for (const size of [LAPTOP, PHONE]) {
    const { scene } = at("written/read-at-every-node", 9, size);
    const [ends, routes] = [withRole(scene, "end"), withRole(scene, "route").flatMap(({ shapes }) => shapes)];
    assert.deepEqual(
      ends.map((end) => textsOf(end)[0]),
      ["HEAD", "TAIL"],
    );
    assert.ok(routes.length > 0);
    assert.ok(!routes.some(({ points }) => ends.some(({ label }) => crossesRect(points, label))));
  }
});

test("the arrow of a repaired chain passes around the node that has left", () => {
  const playground = openPlayground("written/chain-middle-fails");
  playground.seek(0, playground.cursor().length);
  for (const size of [LAPTOP, PHONE]) {
    const { scene, context } = draw(playground, size);
    assert.deepEqual(keysOf(scene, "link"), ["link 1 3"]);
    assert.ok(!crossesRect(withRole(scene, "link")[0].shapes[0].points, context.tiles[2]));
  }
});

test("a hash ring names its keys and the move, and a key travels in its new owner's colour", () => {
  for (const size of [LAPTOP, PHONE]) {
    const { scene, texts } = at("written/only-a-neighbour-gives", 23, size);
    assert.deepEqual(textsOf(withRole(scene, "key-label")), ["bread", "milk", "tea"]);
    assert.equal(textsOf(withRole(scene, "summary")).join(" "), "1 of 3 keys moves from n2 to n4");
    assert.ok(texts.includes("was n2’s"));
    const owner = withRole(scene, "member").find((member) => textsOf(member)[0] === "n4");
    assert.equal(withRole(scene, "message")[0].shapes[0].fill, owner.shapes[0].fill);
  }
});

test("on a ring of nodes, stopped tokens end in a bar, and the winner's token goes around outside", () => {
  const { scene } = at("written/all-stand-for-election", 22);
  const [ring, journeys] = [groupBounds(withRole(scene, "ring")[0]), withRole(scene, "journey")];
  assert.deepEqual(
    journeys.map(({ shapes }) => shapes.at(-1).stroke),
    ["bad", "bad", "bad", "ink"],
  );
  const orbit = groupBounds(journeys[3]);
  assert.ok(orbit.w > ring.w && distance(centreOf(orbit), centreOf(ring)) < 15);
  assert.equal(withRole(scene, "journey-label").length, 4);
});

test("a matrix has a word for every pair of nodes, also with nine nodes on a phone", () => {
  const beliefs = withRole(at("written/slow-node-objects", 10).scene, "belief");
  assert.deepEqual(
    [1, 3, 4].map((cell) => textsOf(beliefs[cell]).join(", ")),
    ["suspected, incarnation 1", "alive, incarnation 1", "alive, incarnation 2"],
  );
  const crowded = withRole(draw(begun("written/slow-node-objects", 9), PHONE).scene, "belief");
  assert.equal(crowded.filter((cell) => textsOf(cell).length > 0).length, 81);
});

test("a tree counts the nodes reached on each level, and its arrows do not cross", () => {
  const { scene } = at("gossip/doubling", 44);
  assert.deepEqual(
    withRole(scene, "level").map((level) => textsOf(level)[1]),
    ["1 of 8", "2 of 8", "4 of 8", "8 of 8"],
  );
  const arrows = withRole(scene, "edge").map(({ shapes: [{ points }] }) => [points[0], points.at(-1)]);
  assert.equal(arrows.length, 7);
  assert.ok(!arrows.some((a) => arrows.some((b) => a !== b && segmentsCross(...a, ...b))));
});

test("the route of a request keeps off its client's texts", () => {
  for (const size of [LAPTOP, PHONE]) {
    const { scene } = at("written/lost-between-owners", 7, size);
    const routes = withRole(scene, "route").flatMap(({ shapes }) => shapes);
    const [, request] = textShapes(withRole(scene, "client"));
    assert.equal(request.text, "get tea");
    assert.ok(!routes.some(({ points }) => crossesRect(points, request)), `${size}`);
  }
});
