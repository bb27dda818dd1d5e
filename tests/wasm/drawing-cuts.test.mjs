// A partition is drawn as its groups, and its label is never taken for a remark on another node.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { SceneAnimation } from "../../www/drawing/backends/animation.js";
import { groupBounds } from "../../www/drawing/backends/hit-test.js";
import { gapBetween, overlaps } from "../../www/drawing/geometry.js";
import { openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, draw, folder, textsOf, withRole } from "./drawn.mjs";

const ZAB = readFileSync(new URL("written/zab-play.txt", folder), "utf8");

test("a partition's label crosses no card between two steps, and names a node that is far from it", () => {
  for (const width of [970, 390])
    for (const node of [0, 1, 2]) {
      const [playground, animation] = [openText(`${ZAB}\npartition n${node + 1}`), new SceneAnimation()];
      playground.seek(0, playground.cursor().length);
      for (let step = 0; step < 40 && playground.forward(); step++) {
        const { scene, context } = draw(playground, [width, 505], { input: { isInteractive: true } });
        animation.start(scene, 0);
        const label = animation.frame(scene, 60).groups.find(({ key }) => key === "partition label");
        // In the gutter, the label yields to messages.
        if (!label) continue;
        const [bounds, name] = [groupBounds(label), `n${node + 1}, ${width} px, step ${step}`];
        assert.ok(!context.tiles.some((tile) => overlaps(tile, bounds, -0.5)), name);
        if (gapBetween(bounds, context.tiles[node]) > 50)
          assert.ok(
            textsOf(label)
              .join()
              .includes(`n${node + 1}`),
            name,
          );
      }
    }
});

test("any two nodes of five are cut off by one line, in a circle and in rows", () => {
  const pairs = [1, 2, 3, 4].flatMap((one) =>
    [2, 3, 4, 5].flatMap((other) => (one < other ? `n${one} n${other}` : [])),
  );
  for (const [pair, size] of pairs.map((nodes, index) => [nodes, index % 2 ? LAPTOP : PHONE]))
    for (const request of ["clients 0", "invoke A put x 1 to n1"]) {
      const playground = openText(`protocol raft\n${request}\npartition ${pair}`);
      playground.seek(0, 2);
      const [{ shapes }] = withRole(draw(playground, size).scene, "partition");
      assert.equal(shapes.length, 1, `${pair}, ${request}, ${size}`);
    }
});
