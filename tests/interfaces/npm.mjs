// Makes every documented call of the npm package, in Node or as a browser would.
import { readFileSync } from "node:fs";

/** @typedef {typeof import("../../npm/core.js")} Core */
/** The results of calls, by names such as `Playground#nodes`. @typedef {Record<string, unknown[]>} Results */

/** @param {string} name */
export const input = (name) => readFileSync(`tests/stored/files/${name}`, "utf8");

export const PAXOS = ["protocol paxos\nwithout durable-promise", "budget operations=1,crashes=1,timers=1"];

/** @param {Core} core @param {string} text @param {string} request */
export function finishedSearch(core, text, request) {
  const search = core.Explorer.fromText(text, request);
  while (search.advance(1000) === "running");
  return search;
}

/** @param {() => unknown} call */
export function errorOf(call) {
  try {
    call();
  } catch (error) {
    return error;
  }
  throw new Error(`${call} did not throw`);
}

/** @param {Core} core @returns {Promise<Results>} */
export async function resultsOf(core) {
  await core.load("raft", "paxos", "quorum", "abd", "written", "wasm", "search", "history");
  /** @type {Results} */
  const results = {};
  const note = (name, result) => (results[name] ??= []).push(result);
  const ask = (object, method, ...values) => note(`${object.constructor.name}#${method}`, object[method](...values));

  const texts = ["actions.txt", "sites.txt", "unmet.txt"].map(input);
  for (const text of [...texts, "protocol quorum\nworkload register\nrun 600", "protocol written\nrun 400"]) {
    const run = core.Playground.fromText(text);
    const { length } = run.cursor();
    for (const index of [0, 1, Math.floor(length / 2), length]) {
      ask(run, "seek", 0, index);
      for (const method of ["cursor", "nodes", "clients", "checks", "expectations", "text"]) ask(run, method);
      ask(run, "can", { type: "restart", node: 0 });
    }
    ask(run, "free");
  }

  const run = core.Playground.fromText("protocol abd\nopen-at 1\ninvoke A get x");
  ask(run, "can", { type: "crash", node: 0 });
  ask(run, "act", { type: "crash", node: 0 });
  ask(run, "forward");
  ask(run, "runUntil", 500);
  ask(run, "history");
  ask(run, "link", true);
  await core.load(run.link(true));
  const short = core.shortenLink(run.link(true));
  note("shortenLink", short);
  ask(core.Playground.fromLink(short), "cursor");
  note("transcriptOf", core.transcriptOf(input("violated.txt")));
  note("addModule", core.addModule(readFileSync("tests/stored/links/election-v1.wasm")));

  ask(core.Explorer.fromText(...PAXOS), "report");
  const designs = ["design.py", "symmetric.py"].map((name) => [`protocol written\nprogram\n${input(name)}`, ""]);
  for (const [text, request] of [PAXOS, ["protocol abd", "budget operations=1"], ...designs]) {
    const search = finishedSearch(core, text, request);
    ask(search, "advance", 1);
    for (const method of ["view", "report", "story", "free"]) ask(search, method);
  }

  const skew = readFileSync("tests/history_files/write-skew.edn", "utf8");
  for (const history of [input("stale.jsonl"), skew]) {
    note("judgeHistory", core.judgeHistory(history));
    const check = core.Judging.fromText(history, null, null, "linearizable sequential", 1e6, 1e8);
    ask(check, "facts");
    for (let slice = 0; slice < 3; slice++) ask(check, "advance", 1e6);
    for (const method of ["levels", "conclusion", "free"]) ask(check, method);
  }
  return results;
}
