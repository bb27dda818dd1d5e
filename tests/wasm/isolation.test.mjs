// The example `sql-isolation` against the results of Martin Kleppmann's Hermitage (CC BY 4.0), and on random schedules.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openText } from "../../xtask/picture.mjs";
import { LAPTOP, PHONE, draw, faults } from "./drawn.mjs";
import { PROTOCOL, openScripts, randomScripts, step, transcriptOf } from "./sql.mjs";
import { randomBelow } from "./subjects.mjs";
import { IS_ALL } from "./tier.mjs";

/** G0, G1a, G1b, G1c, OTV, PMP, P4, G-single, G2-item, G2. The textbook's rows are SQL Server's and PostgreSQL's. */
const HERMITAGE = {
  "postgresql-read-committed": "✓ ✓ ✓ ✓ ✓ ✗ ✗ ✗ ✗ ✗",
  "postgresql-repeatable-read": "✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✗ ✗",
  "postgresql-serializable": "✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓",
  "mysql-read-committed": "✓ ✓ ✓ ✓ ✓ ✗ ✗ ✗ ✗ ✗",
  "mysql-repeatable-read": "✓ ✓ ✓ ✓ ✓ R/O ✗ R/O ✗ ✗",
  "mysql-serializable": "✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓",
  "read-uncommitted": "✓ ✗ ✗ ✗ ✗ ✗ ✗ ✗ ✗ ✗",
  "read-committed": "✓ ✓ ✓ ✓ ✓ ✗ ✗ ✗ ✗ ✗",
  "snapshot-isolation": "✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✗ ✗",
  "two-phase-locking": "✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓",
  "serializable-si": "✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓",
};
const LEVELS = Object.keys(HERMITAGE);

const signs = (row) => row.cells.map(({ sign }) => sign).join(" ");
const violated = (playground) => playground.checks().flatMap((check) => check.violated?.why ?? []);

test("the table is Hermitage's, and each cell opens a run with its result", () => {
  const playground = openText(PROTOCOL);
  for (const [index, level] of LEVELS.entries()) {
    const row = playground.levelRow(index);
    assert.equal(signs(row), HERMITAGE[level], level);
    for (const { anomaly, state, run } of IS_ALL || index === 4 ? row.cells : []) {
      const opened = openText(playground.withSetup("level", run));
      opened.seek(0, opened.about().openAt);
      const { gauge, firstLevel, level: shown } = opened.versions();
      assert.deepEqual(
        [gauge[1].text, gauge[1].state, firstLevel + shown, violated(opened)],
        [anomaly, state, index, []],
      );
      for (const size of [LAPTOP, PHONE]) assert.deepEqual(faults(draw(opened, size)), [], `${level} ${anomaly}`);
      opened.free();
    }
  }
  assert.equal(playground.levelRow(LEVELS.length), null);
});

test("the table follows the rule switches, and a run that never ends earns no tick", () => {
  for (const [rule, level, expected] of [
    ["hold-write-locks", 6, "✗ ✗ ✗ ✗ ✗ ✗ ✗ ✗ ✗ ✗"],
    ["lock-gaps", 5, "✓ ✓ ✓ ✓ ✓ ✗ ✓ ✓ ✓ ✗"],
    ["abort-pivots", 2, HERMITAGE["snapshot-isolation"]],
    ["detect-deadlocks", 5, "✓ ✓ ✓ ? ✓ ✓ ? ? ? ?"],
  ]) {
    const playground = openText(PROTOCOL);
    playground.act({ type: "rule", rule, on: false });
    assert.equal(signs(playground.levelRow(level)), expected, rule);
  }
});

const BOTH = "(1, 10) (2, 20)";
/** The level, the example, the order of the steps, and the results in Hermitage's mysql.md. */
const MYSQL = [
  ["read-committed", "g1a", "1212", `T1 1 row; T2 ${BOTH}; T1 abort; T2 ${BOTH}`],
  ["read-committed", "g1b", "12112", `T1 1 row; T2 ${BOTH}; T1 1 row; T1 commit; T2 (1, 11) (2, 20)`],
  ["read-committed", "g1c", "1212", "T1 1 row; T2 1 row; T1 (2, 20); T2 (1, 10)"],
  [
    "read-committed",
    "otv",
    "1121323",
    "T2 wait; T1 commit; T2 1 row; T3 (1, 11) (2, 19); T2 1 row; T3 (1, 11) (2, 19)",
  ],
  ["read-committed", "pmp", "1221", "T1 no rows; T2 1 row; T2 commit; T1 (3, 30)"],
  ["repeatable-read", "pmp", "1221", "T1 no rows; T2 1 row; T2 commit; T1 no rows"],
  ["read-committed", "pmp-write", "12212", "T2 wait; T1 commit; T2 1 row; T2 (2, 30)"],
  ["repeatable-read", "pmp-write", "12212", "T2 (2, 20); T2 wait; T1 commit; T2 1 row; T2 (2, 20)"],
  ["repeatable-read", "p4", "121212", "T2 wait; T1 commit; T2 1 row; T2 commit"],
  ["serializable", "p4", "1212", "T1 wait; T2 deadlock; T1 1 row"],
  ["read-committed", "g-single", "122221", "T2 commit; T1 (2, 18)"],
  ["repeatable-read", "g-single", "122221", "T2 commit; T1 (2, 20)"],
  ["repeatable-read", "g-single-write", "1222211", "T2 commit; T1 no rows; T1 (2, 20)"],
  ["serializable", "g-single-write", "1221", "T2 wait; T1 deadlock; T2 1 row"],
  ["repeatable-read", "g2-item", "121212", "T1 1 row; T2 1 row; T1 commit; T2 commit"],
  ["serializable", "g2-item", "1212", "T1 wait; T2 deadlock; T1 1 row"],
  ["repeatable-read", "g2", "121212", "T1 1 row; T2 1 row; T1 commit; T2 commit"],
  ["serializable", "g2", "1212", "T1 wait; T2 deadlock; T1 1 row"],
  ["serializable", "report", "12313", `T2 wait; T3 wait; T1 wait; T2 deadlock; T3 ${BOTH}; T3 commit; T1 1 row`],
];

test("MySQL's levels read, block and abort as in Hermitage's transcripts", () => {
  for (const [level, example, order, end] of MYSQL) {
    const playground = openText(`${PROTOCOL}\nset level mysql-${level}\nset example ${example}`);
    for (const digit of order) step(playground, digit - 1);
    assert.equal(transcriptOf(playground).join("; ").slice(-end.length), end, `${level} ${example}`);
    playground.free();
  }
});

function randomRun(level, seed, header) {
  const below = randomBelow(104729 * seed);
  const scripts = randomScripts(below);
  const playground = openScripts(level, scripts, header);
  const turns = scripts.flatMap((script, session) => script.map(() => session));
  while (turns.length > 0) step(playground, turns.splice(below(turns.length), 1)[0]);
  return playground;
}

const SEEDS = Number(process.env.SQL_SCHEDULES ?? (IS_ALL ? 15 : 2));

test("random schedules keep their level's guarantee, and the serializable levels show no anomaly", () => {
  for (const level of LEVELS)
    for (let seed = 1; seed <= SEEDS; seed++) {
      const playground = randomRun(level, seed);
      const [{ verdict, levels }, name] = [playground.versions(), playground.text()];
      assert.deepEqual(violated(playground), [], name);
      assert.ok(
        verdict.why && (verdict.state === "open" || levels[LEVELS.indexOf(level) % 6].note === verdict.name),
        name,
      );
      if (!HERMITAGE[level].includes("✗")) assert.notEqual(verdict.state, "bad", name);
      if (/two-phase|mysql-serial/.test(level)) assert.doesNotMatch(verdict.why, /prevented/, name);
      if (level === "snapshot-isolation") assert.match(verdict.class, /^(G2.*)?$/, name);
      playground.seek(0, 1 + (seed % playground.cursor().length));
      for (const size of [LAPTOP, PHONE])
        assert.deepEqual(faults(draw(playground, size), { mayTruncate: size === PHONE }), [], name);
      playground.free();
    }
});

test("where no serial execution of the SQL gives the results, the dependency graph has a cycle", () => {
  let violations = 0;
  for (let seed = 1; seed <= 10 + 4 * SEEDS; seed++) {
    const playground = randomRun("two-phase-locking", seed, "without hold-shared-locks lock-gaps");
    if (violated(playground).length > 0) {
      violations++;
      assert.equal(playground.versions().verdict.state, "bad", playground.text());
    }
    playground.free();
  }
  assert.ok(violations > 0);
});

test("unknown SQL is named, with the forms that are expected", () => {
  for (const sql of [
    "",
    "DROP TABLE t",
    "SELECT * FROM u",
    "SELECT * FROM t WHERE id > 1",
    "DELETE FROM t WHERE value = 1 OR 2",
    "UPDATE t SET value = 'a'",
    "SELECT * FROM t WHERE id = 'a'",
    "SELECT * FROM t WHERE value % 0 = 1",
    "IF x THEN COMMIT",
    "UPDATE t SET value = 1-2",
  ])
    assert.ok(
      violated(openScripts("read-committed", [[sql]]))
        .join()
        .includes(`“${sql}”: expected`),
      sql,
    );
});

test("BEGIN takes no step, and keywords have any case", () => {
  const playground = openScripts("read-committed", [["BEGIN;", "select * from t where value>=20;"]]);
  step(playground, 0);
  assert.deepEqual(transcriptOf(playground), ["T1 (2, 20)"]);
});

test("a setting's options are distinct words, and a scenario must name one", () => {
  const open = (options, header = "") =>
    openText(
      `protocol written\n${header}\nprogram\nsettings(mode = ${options})\ncluster(nodes = 1)\ndisk(seen = mode)`,
    );
  const seen = (header) => open('["fast", "safe"]', header).nodes()[0].view.durable[0].value;
  assert.deepEqual([seen(), seen("set mode safe")], ["fast", "safe"]);
  assert.throws(() => seen("set mode 1"), { message: /fast.*safe/ });
  for (const options of ["[]", "[1]", '["a", "a"]', '["a b"]', '[["a"]]', '{"a": 1}'])
    assert.throws(() => open(options), { message: /different names/ }, options);
});
