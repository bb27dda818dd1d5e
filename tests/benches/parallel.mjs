// The speed-up of `explore` on threads and on processes, by the clock, and its memory for each state. Prints a
// line of JSON for each figure. PLAYGROUND_BINARY names the release binary; arguments choose spaces.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { availableParallelism } from "node:os";
import { median, print } from "./figures.mjs";

const WORKERS = Math.max(2, availableParallelism());
const SPACES = [
  { name: "paxos", rounds: 7, search: "paxos --nodes 3 --clients 2 --budget operations=2 --no values" },
  { name: "raft", rounds: 7, search: "raft --nodes 3 --clients 1 --budget timers=2,operations=1" },
  {
    name: "large-raft",
    rounds: 1,
    search: "raft --nodes 3 --clients 1 --budget timers=3,operations=1 --states 12000000",
  },
];

/** @typedef {{distinct: number, seconds: number, memoryBytes: number}} Result */

const wanted = process.argv.slice(2);
for (const { name, rounds, search } of SPACES.filter(({ name }) => !wanted.length || wanted.includes(name))) {
  const ways = ["one thread", `${WORKERS} threads`, `${WORKERS} processes`];
  /** By round and way, the result of each process. @type {Result[][][]} */
  const results = [];
  for (let round = 0; round < rounds; round++) {
    results.push([[await explore(search)], [await explore(`${search} --threads ${WORKERS}`)], await together(search)]);
  }
  const { distinct } = results[0][0][0];
  if (results.flat(2).some((result) => result.distinct !== distinct)) throw new Error(`${name}: the counts differ`);
  ways.forEach((way, at) => {
    const most = (/** @type {keyof Result} */ field) =>
      results.map((round) => Math.max(...round[at].map((result) => result[field])));
    const gains = most("seconds").map((seconds, round) => results[round][0][0].seconds / seconds);
    const range =
      rounds > 1
        ? `${Math.min(...gains).toFixed(2)} to ${Math.max(...gains).toFixed(2)} in ${rounds} rounds`
        : "one round";
    const bytes = `${Math.round(median(most("memoryBytes")) / distinct)} B a state in the largest process`;
    if (at) print(`${name}, ${way}, speed-up`, median(gains), "", `${range}; ${bytes}`);
    else print(`${name}, ${way}`, median(most("seconds")), "s", `${distinct.toLocaleString("en")} states; ${bytes}`);
  });
}

/** @param {string} search @param {string} [input] @returns {Promise<Result>} */
function explore(search, input) {
  const words = ["explore", ...search.split(" "), "--json", "--report-memory"];
  return new Promise((resolve, reject) => {
    const binary = /** @type {string} */ (process.env.PLAYGROUND_BINARY);
    execFile(binary, words, (error, output) => (output ? resolve(JSON.parse(output)) : reject(error))).stdin?.end(
      input,
    );
  });
}

/** Searches with several processes on free ports of loopback. @param {string} search */
async function together(search) {
  const servers = Array.from({ length: WORKERS }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const hosts = servers.map((server) => `127.0.0.1:${/** @type {{port: number}} */ (server.address()).port}`);
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return Promise.all(
    hosts.map((_, at) => explore(`${search} --processes ${WORKERS} --process ${at} --hostfile -`, hosts.join("\n"))),
  );
}
