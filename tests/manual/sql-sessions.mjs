// Runs a random schedule on a database server and in the model, and compares what the sessions see.
import { isDeepStrictEqual } from "node:util";
import { openAtOneLevel, randomScripts, step, transcriptOf } from "../wasm/sql.mjs";
import { randomBelow } from "../wasm/subjects.mjs";

const ENDINGS = ["commit", "abort", "deadlock", "concurrent update", "rw-dependencies", "duplicate key"];

/** A session's results, followed by "wait" if the session is blocked. */
const resultsIn = (transcript, session) =>
  transcript
    .flatMap((line) => (line.startsWith(`T${session + 1}`) ? line.slice(3) : []))
    .filter((result, index, all) => result !== "wait" || index === all.length - 1);

/** A statement's result in the words of the figure. */
export function worded(sql, rows, count) {
  if (rows.length > 0) {
    const sorted = rows.toSorted((a, b) => a.id - b.id || a.value - b.value);
    return sorted.map(({ id, value }) => `(${id}, ${value})`).join(" ");
  }
  return { COMMIT: "commit", ROLLBACK: "abort" }[sql] ?? ["no rows", "1 row"][count] ?? `${count} rows`;
}

export function randomSchedule(seed) {
  const below = randomBelow(7919 * seed);
  return { scripts: randomScripts(below), pick: (ready) => ready[below(ready.length)] };
}

/**
 * Runs a schedule on a server, which has `begin()`, `send(session, sql)` and `areBlocked(sessions)`.
 * Returns the scripts, and for each step its session and the results of all sessions so far.
 */
export async function recordSchedule(server, { scripts, pick }) {
  const [results, steps] = [scripts.map(() => []), []];
  const sessionsWith = (test) => [...results.keys()].filter((session) => test(results[session].at(-1)));
  const pending = () => sessionsWith((last) => last === "wait");
  await server.begin();
  for (;;) {
    const ready = sessionsWith((last) => last !== "wait" && !ENDINGS.includes(last));
    if (ready.length === 0) return { scripts, steps };
    const session = pick(ready, steps.length);
    const index = results[session].push("wait") - 1;
    void server.send(session, scripts[session][index]).then((result) => (results[session][index] = result));
    while (pending().length > 0 && !(await server.areBlocked(pending())));
    steps.push({ session, results: structuredClone(results) });
  }
}

/** The first step of a recording at which the model differs, if any. */
export function firstDifference(level, { scripts, steps }) {
  const playground = openAtOneLevel(level, scripts);
  try {
    for (const [index, { session, results }] of steps.entries()) {
      step(playground, session);
      const transcript = transcriptOf(playground);
      const model = scripts.map((_, each) => resultsIn(transcript, each));
      if (isDeepStrictEqual(model, results)) continue;
      const waiters = steps[index - 1]?.results.filter((own) => own.at(-1) === "wait").length;
      const order = steps
        .slice(0, index + 1)
        .map((it) => it.session + 1)
        .join("");
      return { scripts, order, server: results, model, isRace: waiters > 1 };
    }
    return null;
  } finally {
    playground.free();
  }
}
