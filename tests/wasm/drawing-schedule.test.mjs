// The scenes of transaction schedules.
import assert from "node:assert/strict";
import { test } from "node:test";
import { frameOf } from "../../www/core/frame.js";
import { openPlayground } from "../../xtask/picture.mjs";
import { LAPTOP, OTHER_SIZES, PHONE, at, draw, faults, ids, inChinese, textsOf, withRole } from "./drawn.mjs";

const DEADLOCK = "written/isolation-deadlock";

test("every step of a schedule is legible at any width, in both languages", async () => {
  let state = 62;
  const below = (bound) => (state = (state * 48271) % 2147483647) % bound;
  const found = [];
  for (const id of ids.filter((name) => /^written\/(sql-)?isolation-/.test(name))) {
    const english = openPlayground(id);
    for (const playground of [english, await inChinese(english)])
      for (let step = 0; step <= english.cursor().length; step++) {
        english.seek(0, step);
        const frame = frameOf(playground);
        for (const size of [
          LAPTOP,
          PHONE,
          ...OTHER_SIZES,
          [320, 340],
          [1920, 900],
          [320 + below(1600), 340 + below(400)],
        ]) {
          const drawn = draw(playground, size, { frame });
          assert.ok(!drawn.isFallback);
          assert.equal(drawn.isComplete, !textsOf(withRole(drawn.scene, "text")).some((text) => text.startsWith("↑")));
          const mayTruncate = ![LAPTOP, PHONE, ...OTHER_SIZES].includes(size);
          found.push(...faults(drawn, { mayTruncate }).map((fault) => `${id} at ${step}, ${size}: ${fault}`));
        }
      }
  }
  assert.deepEqual(found, []);
});

test("commit and abort differ in colour and sign, and shared and exclusive locks in thickness", () => {
  for (const size of [LAPTOP, PHONE]) {
    const { scene } = at(DEADLOCK, 7, size);
    const ends = ["commit", "abort"].map((role) => withRole(scene, role)[0]);
    assert.deepEqual(
      ends.map((group) => `${group.shapes[0].fill} ${textsOf(group)[0][0]}`),
      ["ok ✓", "bad ✗"],
    );
    assert.deepEqual(
      withRole(scene, "lock").map(({ shapes: [{ w, h }] }) => Math.round(Math.min(w, h))),
      [3, 3, 6],
    );
  }
});

test("the verdict names the anomaly, its class and its cycle", () => {
  const texts = textsOf(withRole(at("written/isolation-write-skew", 8).scene, "verdict"));
  for (const text of ["✗ write skew (G2-item)", "rw: Alice", "rw: Bob"]) assert.ok(texts.includes(text), text);
});

test("a callout moves into the caption", () => {
  const figure = { ...at(DEADLOCK, 7).context.figure };
  figure.callouts = [{ id: "0", node: 0, tile: 0, language: "en", title: "", text: "Holds both rows." }];
  const { scene } = at(DEADLOCK, 7, LAPTOP, { input: { figure } });
  assert.deepEqual(
    scene.omitted.map(({ text }) => text),
    ["[Database] Holds both rows."],
  );
});
