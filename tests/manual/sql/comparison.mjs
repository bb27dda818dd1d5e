// Compares the command `sql` with a real server.
import { execFileSync } from "node:child_process";
import { isDeepStrictEqual } from "node:util";
import { BINARY } from "../../browser/files.mjs";
import { explicitLocks, hinted } from "./mysql.mjs";
import { record } from "./recorder.mjs";
import { textOf } from "./schedules.mjs";

/** The model's outcomes, from the likeliest. The first also has the `scans`. */
export function outcomesOf(database, schedule, flags = ["--locks"]) {
  const level = `${database}/${schedule.level.replace(" ", "-")}`;
  const options = { input: textOf(schedule), encoding: "utf8", maxBuffer: 1 << 28 };
  const first = JSON.parse(execFileSync(BINARY, ["sql", "-", "--level", level, "--json", ...flags], options));
  return [first, ...first.otherOutcomes];
}

/** Records a schedule, with the scans that the model has assumed. */
export function recordWith(server, database, schedule, scans) {
  const statements = schedule.statements.map((statement, number) => {
    const scan = scans.find(({ line }) => line === schedule.setup.length + number + 1);
    return database === "mysql" && scan ? { ...statement, sql: hinted(statement.sql, scan) } : statement;
  });
  return record(server, { ...schedule, statements });
}

const resultOf = ({ statements, tables }) => [...statements, tables];

/** The locks after each statement. A statement that takes no step changes none. */
const locksOf = ({ statements, locks }) =>
  statements.map(({ line }) => explicitLocks(locks.findLast(({ afterLine }) => afterLine <= line)?.locks ?? []));

/** The first place at which two lists differ. */
function firstDifference(real, model) {
  const at = real.findIndex((item, index) => !isDeepStrictEqual(item, model[index]));
  return at < 0 ? null : { at, real: real[at], model: model[at] };
}

/** Null if the recording is one of the outcomes; otherwise its difference from the closest one. */
export function differenceFrom(outcomes, real) {
  const differences = outcomes.map((outcome) => ({
    results: firstDifference(resultOf(real), resultOf(outcome)),
    locks: real.locks[0] ? firstDifference(real.locks, locksOf(outcome)) : null,
  }));
  const agreement = ({ results, locks }) => (results?.at ?? 1000) + (locks?.at ?? 1000);
  const [closest] = differences.sort((one, other) => agreement(other) - agreement(one));
  return closest.results || closest.locks ? closest : null;
}
