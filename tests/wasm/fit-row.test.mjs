// Rows of a table that are too long for their card.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fitRow } from "../../www/stage/fit-row.js";

const within = (letters, text, note) =>
  Object.values(fitRow({ text, note }, (...parts) => [...parts.join("")].length <= letters));

test("a remark is left out, and a value is shortened", () => {
  assert.deepEqual(within(12, "x = tea", "clean"), ["x = tea", "clean"]);
  assert.deepEqual(within(11, "x = tea", "clean"), ["x = tea", ""]);
  assert.deepEqual(within(12, "ISR", "n2 n3 n4 n5 n6"), ["ISR", "n2 n3 +3"]);
  assert.deepEqual(within(15, "accepted", "11: made-up"), ["acc.", "11: made-up"]);
  assert.deepEqual(within(12, "owner", "the second client"), ["owner", "the se…"]);
  assert.deepEqual(within(8, "last applied index", "12"), ["last …", "12"]);
  assert.deepEqual(within(6, "cart", "🍵🍵🍵🍵"), ["ca…", "🍵🍵…"]);
});

test("no width leaves a name without its value", () => {
  for (let letters = 0; letters < 30; letters++)
    for (const note of ["7", "n1 n2 n3 n4", "a long value of several words"])
      assert.ok(within(letters, "members", note)[1].startsWith(note[0]), `${note} in ${letters}`);
});
