// The highlight of the cell that a step has changed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openPlayground } from "../../xtask/picture.mjs";
import { draw, faults, ids, LAPTOP, PHONE, textsOf } from "./drawn.mjs";
import { randomBelow } from "./subjects.mjs";

/** A step with and without its highlight, and the groups that differ. */
function compare(playground, index, size) {
  playground.seek(0, index);
  const changes = playground.sentence(index).changes;
  const [plain, marked] = [draw(playground, size), draw(playground, size, { changes })];
  const groups = marked.scene.groups.filter(
    (group, at) => JSON.stringify(group) !== JSON.stringify(plain.scene.groups[at]),
  );
  return { plain, marked, groups };
}

test("a changed row shows its old and new value, and nothing else changes", () => {
  const { groups } = compare(openPlayground("two_phase_commit/heuristic-hazard"), 11, LAPTOP);
  assert.deepEqual(groups.map(textsOf), [["a =", "100", "→", "70", "free"]]);
});

test("a highlight adds no fault to a scene, in any kind of cell", () => {
  const random = randomBelow(63);
  const roles = new Set();
  for (const id of ids.filter((_, index) => index % 4 === 0)) {
    const playground = openPlayground(id);
    const length = Math.min(60, playground.cursor().length);
    for (const size of length > 0 ? [LAPTOP, PHONE] : []) {
      const index = 1 + random(length);
      const { plain, marked, groups } = compare(playground, index, size);
      assert.deepEqual(faults(marked), faults(plain), `${id} at ${index}, ${size}`);
      for (const { role } of groups) roles.add(role);
    }
    playground.free();
  }
  for (const role of ["row", "entry", "tally", "status", "stamp"]) assert.ok(roles.has(role), role);
});

test("a count in a leader's header stays legible on its highlight", () => {
  const playground = openPlayground("written/chained-hotstuff-play");
  const counts = Array.from({ length: playground.cursor().length }, (_, at) => compare(playground, at + 1, LAPTOP))
    .flatMap(({ groups }) => groups.flatMap(({ shapes }) => shapes))
    .filter(({ text }) => /\d\/\d/.test(text));
  assert.deepEqual([...new Set(counts.map(({ fill }) => fill))], ["ink"]);
});
