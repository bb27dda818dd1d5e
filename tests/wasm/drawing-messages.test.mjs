// Messages, traces, partitions and violations in the layouts with cards.
import assert from "node:assert/strict";
import { test } from "node:test";
import { groupBounds } from "../../www/drawing/backends/hit-test.js";
import {
  boundsOf,
  centreOf,
  contains,
  crossesRect,
  distanceToPath,
  segmentsCross,
} from "../../www/drawing/geometry.js";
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
      lines.some(({ points }) => distanceToPath(centreOf(cross), points) < 8),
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

function sceneAfter(protocol, steps) {
  const playground = openText(`protocol ${protocol}\npace manual\n${steps}`);
  playground.seek(0, playground.cursor().length);
  return draw(playground, LAPTOP).scene;
}

test("a node is in both quorums only once both are complete", () => {
  const steps = "invoke A put x 1 to n1\nsettle\ninvoke A get x to n1\ndeliver A->n1";
  const hasRemark = (more) => textsOf(sceneAfter("quorum\nnodes 3", steps + more)).some((it) => it.includes("in both"));
  assert.deepEqual(["", "\ndeliver n1->n3\ndeliver n3->n1"].map(hasRemark), [false, true]);
});

test("a partition names a side that is scattered", () => {
  const named = (protocol) =>
    textsOf(sceneAfter(`${protocol}\nnodes 5`, "partition n2 n4")).filter((it) => it.startsWith("one side"));
  // Rows move together, but the cards of a tier keep their order.
  assert.deepEqual(["paxos", "multi_paxos"].map(named), [["one side: n2 n4"], []]);
});

test("a cut between two acceptors lies between their cards, not in the empty row of proposers", () => {
  const scene = sceneAfter("paxos\nnodes 3", "invoke A propose tea to n1\ndeliver A->n1\ncut n2->n3");
  const [proposer] = withRole(scene, "card").map(({ shapes }) => shapes[0]);
  assert.ok(groupBounds(withRole(scene, "cut")[0]).y > proposer.y + proposer.h);
});

test("a proposer that only answers a client is on its node's side of a partition", () => {
  const steps = "invoke A propose tea to n1\nsettle\npartition n2 n3\ninvoke A propose milk to n2\ndeliver A->n2";
  const scene = sceneAfter("paxos\nnodes 5", steps);
  const placeholder = centreOf(shapesOf(scene, "placeholder", "rect")[0]);
  const acceptor = centreOf(withRole(scene, "card").find(({ target }) => target.node === 1).shapes[0]);
  const separates = ({ points }) =>
    points.slice(1).some((end, index) => segmentsCross(placeholder, acceptor, points[index], end));
  assert.equal(shapesOf(scene, "partition", "path").some(separates), false);
});

const CARDS_AND_ROWS = ["quorum\nnodes 3", "written vr\nnodes 3"];
const REQUEST = "invoke A put x 1 to n1";
const SENT = `${REQUEST}\ndeliver A->n1`;
const crossesOf = (scene) => ["message", "trace"].flatMap((role) => shapesOf(scene, role, "icon"));

test("a message has a cross only once it is lost, and the cross fades", () => {
  for (const protocol of CARDS_AND_ROWS) {
    for (const fault of ["crash n2", "partition n2"]) {
      const opacities = (more) =>
        crossesOf(sceneAfter(protocol, `${SENT}\ndeliver n1->n3\ndeliver n3->n1\n${fault}${more}`)).map(
          ({ opacity = 1 }) => opacity,
        );
      assert.deepEqual(["", "\ndrop n1->n2"].map(opacities), [[], [1]], `${protocol}: ${fault}`);
      assert.ok(!opacities("\ndrop n1->n2\npause n3").includes(1));
    }
  }
});

test("a loss is not blamed on a later partition", () => {
  for (const protocol of CARDS_AND_ROWS) {
    const hasCross = (last) => crossesOf(sceneAfter(protocol, `${SENT}\ndrop n1->n2\ndrop n1->n3\n${last}`)).length > 0;
    assert.deepEqual(["pause n3", "partition n1"].map(hasCross), [true, false], protocol);
  }
});

test("a request to a crashed node never looks delivered", () => {
  for (const protocol of CARDS_AND_ROWS) {
    const scenes = ["", "\ndrop A->n1", "\ndrop A->n1\nrestart n1"].map((more) =>
      sceneAfter(protocol, `${REQUEST}\ncrash n1${more}`),
    );
    for (const scene of scenes) assert.ok(!shapesOf(scene, "trace", "path").some(({ arrow }) => arrow), protocol);
    assert.equal(crossesOf(scenes[1]).length, 1, protocol);
  }
});

test("the message that a step delivers or loses has a label", () => {
  for (const protocol of ["raft", "paxos", "primary_backup"]) {
    const playground = openText(
      `protocol ${protocol}\nnodes 7\ninvoke A ${protocol === "paxos" ? "propose tea" : "put x 1"} to n1\ncrash n3\nstep 20`,
    );
    let checked = 0;
    for (let step = 2; step < 22; step++) {
      playground.seek(0, step);
      const { message } = playground.next();
      if (message == null) continue;
      const [word] = playground.label(message).short.split(" ");
      playground.seek(0, step + 1);
      for (const size of [LAPTOP, PHONE]) {
        const [label = []] = withRole(draw(playground, size).scene, "trace-label");
        assert.ok(textsOf(label).join(" ").includes(word), `${protocol} at ${step + 1}, ${size}: ${word}`);
      }
      checked++;
    }
    assert.ok(checked > 5, protocol);
  }
});

test("a single node that is cut off has a frame, which no working link crosses", () => {
  for (const protocol of CARDS_AND_ROWS) {
    const scene = sceneAfter(protocol, `${SENT}\ndrop n1->n2\npartition n2`);
    const [frame, ...others] = shapesOf(scene, "partition", "path").map(({ points }) => boundsOf(points));
    const inside = withRole(scene, "card").filter(({ shapes }) => contains(frame, centreOf(shapes[0])));
    assert.deepEqual([inside.map(({ target }) => target.node), others], [[1], []], protocol);
    assert.ok(!shapesOf(scene, "route", "path").some(({ points }) => crossesRect(points, frame)), protocol);
  }
});

test("an update that arrived before a partition is not drawn across it", () => {
  const playground = openText(`protocol primary_backup\nnodes 7\nnetwork delay 20..30\nset ping 150\nrun 360
invoke A put x 1 to n2\nsettle\ninvoke A put x 2 to n2\ndeliver A->n2 Request\nat 389\npartition n2`);
  playground.seek(0, playground.cursor().length);
  for (let step = 0; step < 6; step++) {
    playground.forward();
    const labels = textsOf(withRole(draw(playground, LAPTOP).scene, "trace-label"));
    assert.ok(!labels.includes("x=2"), `step ${step}`);
  }
});
