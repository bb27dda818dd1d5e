// The SQL model against real servers. SQL_SCHEDULES sets the number of random schedules for each, and
// SQL_FIRST_SEED their start.
import assert from "node:assert/strict";
import { test } from "node:test";
import { skip as lacksMysql } from "./servers/mysql.mjs";
import { skip as lacksPostgres } from "./servers/postgres.mjs";
import { differenceFrom, outcomesOf, recordWith } from "./sql/comparison.mjs";
import { openMysql } from "./sql/mysql.mjs";
import { openPostgres } from "./sql/postgres.mjs";
import { record } from "./sql/recorder.mjs";
import { randomSchedule, textOf } from "./sql/schedules.mjs";

const SCHEDULES = Number(process.env.SQL_SCHEDULES ?? 1000);
const FIRST_SEED = Number(process.env.SQL_FIRST_SEED ?? 1);
/** Races between waking statements make the count vary from run to run, so this is below the usual share. */
const AGREEMENT_MIN = 0.98;
/** So many recordings are also compared with the model of another level. */
const CROSS_CHECKS = 60;

for (const [database, open, skip, errors] of [
  ["postgresql", openPostgres, lacksPostgres, ["deadlock", "duplicate", "nowait", "serialization"]],
  ["mysql", openMysql, lacksMysql, ["deadlock", "duplicate", "nowait"]],
]) {
  test(`with the model's usual plans, ${database} gives one of the model's outcomes`, { skip }, async (context) => {
    const server = await open(context);
    const [differences, seen] = [[], new Set()];
    const counts = { several: 0, likeliest: 0, refuted: 0 };
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SCHEDULES; seed++) {
      const schedule = randomSchedule(seed, database);
      const outcomes = outcomesOf(database, schedule);
      const real = await recordWith(server, database, schedule, outcomes[0].scans);
      const difference = differenceFrom(outcomes, real);
      if (difference) differences.push({ seed, level: schedule.level, text: textOf(schedule), ...difference });
      for (const { error, waited } of real.statements) seen.add(error ?? (waited && "wait"));
      counts.several += outcomes.length > 1;
      counts.likeliest += !differenceFrom(outcomes.slice(0, 1), real);
      if (seed < FIRST_SEED + CROSS_CHECKS) {
        const level = schedule.level === "serializable" ? "read committed" : "serializable";
        counts.refuted += Boolean(differenceFrom(outcomesOf(database, { ...schedule, level }), real));
      }
    }
    const inResults = differences.filter(({ results }) => results).length;
    context.diagnostic(
      `${database}: ${SCHEDULES - differences.length} of ${SCHEDULES} agree, ${counts.likeliest} with the likeliest ` +
        `outcome; ${inResults} differ in results; ${counts.several} have several outcomes; ` +
        `seeds ${differences.map(({ seed }) => seed).join(" ")}`,
    );
    assert.ok(differences.length <= (1 - AGREEMENT_MIN) * SCHEDULES, JSON.stringify(differences.slice(0, 3), null, 1));
    for (const event of ["wait", ...errors]) assert.ok(seen.has(event), `no schedule had a ${event}`);
    assert.ok(counts.refuted > CROSS_CHECKS / 10, "the comparison does not tell the levels apart");
  });

  test(`with its own plans, ${database} gives one of the model's outcomes`, { skip }, async (context) => {
    const server = await open(context, { isFree: true });
    const [differences, counts] = [[], { outcomes: 0, unusual: 0 }];
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SCHEDULES; seed++) {
      const schedule = randomSchedule(seed, database, { isSkewed: seed % 2 === 1, hasRivalIndexes: true });
      const [outcomes, real] = [outcomesOf(database, schedule, []), await record(server, schedule)];
      const difference = differenceFrom(outcomes, real);
      if (difference) differences.push({ seed, level: schedule.level, text: textOf(schedule), ...difference });
      const usual = outcomes.filter(({ condition }) => condition === null);
      counts.outcomes += outcomes.length;
      counts.unusual += !difference && Boolean(differenceFrom(usual, real));
    }
    context.diagnostic(
      `${database}: ${SCHEDULES - differences.length} of ${SCHEDULES} agree, ${counts.unusual} only with an unusual ` +
        `choice; ${(counts.outcomes / SCHEDULES).toFixed(2)} outcomes on average; ` +
        `seeds ${differences.map(({ seed }) => seed).join(" ")}`,
    );
    assert.ok(differences.length <= (1 - AGREEMENT_MIN) * SCHEDULES, JSON.stringify(differences.slice(0, 3), null, 1));
    assert.ok(counts.unusual > 0, "no schedule needed a choice of the server");
  });
}
