// The columns of aligned logs, in any room and with any fold opened.
import assert from "node:assert/strict";
import { test } from "node:test";
import { logColumns, shareOf } from "../../www/stage/log-columns.js";

const logOf = (length) =>
  Array.from({ length }, (_, place) => {
    return { at: place + 1, to: place + 1, text: "", colour: 1 + Math.floor(place / 7), state: "settled" };
  });
const LOGS = [logOf(40), logOf(19)];
const roomOf = (w) => ({ x: 0, w, least: { single: 18, folded: 46 }, good: { single: 30, folded: 54 }, most: 200 });

test("columns cover each index once, stay in their room, and end at every mark", () => {
  for (const w of [90, 170, 400, 700])
    for (let mark = 1; mark <= 40; mark++)
      for (const opened of [undefined, { at: 1, to: 7 }, { at: 8, to: 30 }, { at: 35, to: 60 }]) {
        const columns = logColumns(LOGS, [mark, 39], roomOf(w), opened);
        const where = JSON.stringify({ w, mark, opened });
        const ends = columns.map(({ to }) => to);
        assert.deepEqual([...columns.map(({ at }) => at - 1), 40], [0, ...ends], where);
        assert.ok(ends.includes(mark) && ends.includes(39), where);
        assert.ok(columns.at(-1).x + columns.at(-1).w <= w + 0.01, where);
      }
});

test("a short log fills its share of a fold, and an opened fold shows its entries", () => {
  const fold = logColumns(LOGS, [], roomOf(700)).find(({ at }) => at === 15);
  assert.equal(fold.to, 21);
  assert.equal(Math.round((7 * shareOf(fold, { at: 1, to: 19 }).w) / fold.w), 5);
  const opened = (w) => logColumns(LOGS, [], roomOf(w), fold).flatMap(({ to, isOpened }) => (isOpened ? to : []));
  assert.deepEqual(opened(700), [15, 16, 17, 18, 19, 20, 21]);
  assert.deepEqual(opened(170), [16, 17, 18, 19, 20, 21]);
});
