// Messages, traces and violations in the layouts with cards.
import assert from "node:assert/strict";
import { test } from "node:test";
import { centreOf, distanceToPath } from "../../www/drawing/geometry.js";
import { openPlayground, openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, at, draw, textsOf, withRole } from "./drawn.mjs";

const shapesOf = (scene, role, type) =>
  withRole(scene, role).flatMap(({ shapes }) => shapes.filter((shape) => shape.type === type));

test("the trace of a message that a partition has dropped ends at the partition", () => {
  for (const protocol of ["quorum", "written vr"]) {
    const playground = openText(
      `protocol ${protocol}\nnodes 3\npace manual\ninvoke A put x 1 to n1\ndeliver A->n1\npartition n1\ndrop n1->n2\ndrop n1->n3`,
    );
    playground.seek(0, playground.cursor().length);
    const { scene } = draw(playground, LAPTOP);
    const [[cross], lines] = [shapesOf(scene, "trace", "icon"), shapesOf(scene, "partition", "path")];
    assert.ok(
      lines.some(({ points }) => distanceToPath(centreOf(cross), points) < 1),
      protocol,
    );
  }
});

test("messages that were sent together spread their labels along the route", () => {
  for (const size of [LAPTOP, PHONE]) {
    const { scene } = at("written/slow-and-right", 48, size);
    assert.ok(textsOf(withRole(scene, "message")).includes("ack: n2 alive (inc. 2)"), `at ${size}`);
  }
});

test("an idle chain shows the update that has passed", () => {
  const labels = textsOf(withRole(at("written/chain-tail-lease", 8).scene, "trace-label"));
  assert.deepEqual(labels.toSorted(), ["#1 x=tea", "#1 x=tea", "ack #1", "ack #1"]);
});

test("a violation outlines the nodes that its reason names, or else the node that acted", () => {
  for (const [id, named] of [["written/unclean-election", [1, 2]], ["raft/two-votes-in-a-term"]]) {
    const playground = openPlayground(id);
    for (let step = 0; step <= playground.cursor().length; step++) {
      playground.seek(0, step);
      if (playground.last().violated.length > 0) break;
      assert.deepEqual(playground.picture().blamed, []);
    }
    const expected = named ?? [playground.last().touched];
    assert.deepEqual(playground.picture().blamed, expected, id);
    assert.equal(withRole(draw(playground, LAPTOP).scene, "violation").length, expected.length, id);
  }
});
