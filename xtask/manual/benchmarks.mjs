// The summary of tests/benches/results.md, taken from its full tables so that the two cannot disagree.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../replace.mjs";
import { withGenerated } from "./generated.mjs";

const RESULTS = "tests/benches/results.md";

/** `{ROW}` stands for the value in the row of that name. */
const TABLE = `| what | result | method |
|---|---|---|
| [The page's first picture](#runs-and-the-page) | {first picture} | from navigation, in a new Chromium with a local server; median of 5 |
| [Its download](#runs-and-the-page) | {bytes of the first load, gzip} | all files of the first load, with gzip |
| [Drawing a frame](#runs-and-the-page) | {frame, nine nodes, Raft's figure, median} | script time for nine Raft nodes; median of 480 frames |
| [Simulated actions](#runs-and-the-page) | {actions per second, writing, native} native, {actions per second, writing, wasm} in WebAssembly | five Raft nodes with two writing clients; median of 9 runs |
| [Jumping to any step](#runs-and-the-page) | at most {seek and read the picture, wasm, worst} | 2,000 random steps of a run of 100,000, each the best of 5, in WebAssembly |
| [States searched](#exploring) | {explore raft, native, one thread} native, {explore raft, wasm, one worker} in WebAssembly | 400,000 distinct states of Raft; processor time on one thread |
| [Search speed, as a multiple of stateright's](#exploring) | Paxos {explore whole-paxos, native / stateright}, Raft {explore whole-raft, native / stateright} | both search our models natively, without reductions; not models written for stateright |
| [Search time, as a multiple of Spin's](#beside-spin) | {termination, native / Spin}, {two_phase, native / Spin} and {chain, native / Spin} | three designs, natively, against Promela models with the same states; less is better |
| [Speed-up on two threads](#exploring-in-parallel) | Paxos {paxos, 2 threads, speed-up}, Raft {raft, 2 threads, speed-up} | wall-clock time of a search; median of 7 rounds |
| [Search speed of raft-rs](#modules) | {raft-rs / raft, native} of the built-in Raft's | the first million states, natively; median of 5 rounds |
| [Checking a register's history](#each-model) | {cas-register} | 100,000 generated operations by ten clients; processor time of one run, with reading |
| [Checking transactions](#each-model) | {list-append} | the same for 100,000 list-append transactions |`;

/** @returns {Promise<Map<string, string>>} */
export async function pages() {
  const results = readFileSync(join(root, RESULTS), "utf8").split("\n");
  const table = TABLE.replace(/\{(.*?)\}/g, (_, name) => {
    const row = results.find((line) => line.startsWith(`| ${name} |`));
    if (!row) throw new Error(`${RESULTS}: expected a row “${name}”, which the summary quotes`);
    return row.split("|")[2].trim().replace(" 1/s", "/s");
  });
  return new Map([[RESULTS, withGenerated(RESULTS, "benchmarks", table)]]);
}
