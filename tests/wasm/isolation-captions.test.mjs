// The captions of `sql-isolation` on schedules that no recorded run has.
import assert from "node:assert/strict";
import { test } from "node:test";
import { withNames } from "../../www/core/node-names.js";
import { openText } from "../../xtask/picture.mjs";
import { PROTOCOL, openScripts, step, transcriptOf } from "./sql.mjs";

const ALL = "SELECT * FROM t";
const INSERT = "INSERT INTO t VALUES (3, 30)";
const get = (id) => `${ALL} WHERE id = ${id}`;
const put = (id, value = 5) => `UPDATE t SET value = ${value} WHERE id = ${id}`;

function captionAfter(playground, turns) {
  for (const transaction of turns) step(playground, transaction - 1);
  return withNames(playground, playground.sentence(playground.cursor().index).text);
}

test("a caption names a gap lock only if that lock blocks the statement", () => {
  for (const level of ["mysql-serializable", "two-phase-locking"]) {
    const caption = (sql, turns) => captionAfter(openScripts(level, [[ALL, INSERT], [sql]]), turns);
    assert.equal(caption(INSERT, "12"), "T2 waits for T1’s gap lock on id 3.");
    for (const sql of [ALL, put(3), INSERT]) assert.equal(caption(sql, "112"), "T2 waits behind T1 for id 3.", sql);
  }
});

test("a skipped statement has its own reason", () => {
  for (const [script, reason] of [
    [[get(3), put(1, ":read")], "has not read the rows that it expects"],
    [[ALL, `IF :rows = 0 THEN ${INSERT}`], "has not read the rows that it expects"],
    [["INSERT INTO t VALUES (1, 1)", ALL], "has been aborted"],
  ])
    assert.equal(captionAfter(openScripts("read-committed", [script]), "11"), `T1 skips a statement, as it ${reason}.`);
});

test("a wait that closes two cycles shows both victims", () => {
  const playground = openScripts("mysql-serializable", [[get(2), put(1)], [get(1)], [put(1), get(2), put(2)]]);
  assert.match(captionAfter(playground, "312331"), /^T2 is aborted.*T1 is aborted/);
  assert.deepEqual(transcriptOf(playground).slice(-3), ["T2 deadlock", "T1 deadlock", "T3 1 row"]);
});

test("an empty table can be queried", () => {
  const playground = openText(`${PROTOCOL}\nset example your-own\ndisk n1 rows = {}, scripts = [["${ALL}"]]`);
  assert.equal(captionAfter(playground, "1"), "T1 selects no rows.");
});
