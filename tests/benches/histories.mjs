// The cost of judging a history as it grows, natively and in the module. Prints a line of JSON for each
// figure. ACTIONS_BINARY names the program built from tests/benches/histories.rs.
import { benchmarkHistory } from "../../pkg/consensus_playground.js";
import { median, print } from "./figures.mjs";
import { milliseconds, native, start } from "./module.mjs";

const ROUNDS = 5;
/** The least length of a round, in milliseconds: a clock in Node is no finer than some of these checks. */
const ROUND_MS = 20;
/** The most repetitions of a round. */
const TIMES_MAX = 1 << 16;

start();
const etcd = { native: 0, wasm: 0, files: 0 };
for (const name of native("names").trim().split("\n")) measure(name);
for (const line of native("failing").trim().split("\n")) {
  const [name, ratio] = line.split(" ");
  print(`${name}, failing / passing`, Number(ratio), "", "native, with reading and weaker models; goal: at most 2");
}
if (etcd.files > 0) {
  const note = `${etcd.files} files of porcupine's 102, with explanations; its 102 take 1,120 ms`;
  print("check all etcd logs here, native", etcd.native, "ms", note);
  print("check all etcd logs here, wasm", etcd.wasm, "ms", note);
}

/**
 * Reading is left out: what it takes with judging less what it takes alone. Native and module take
 * turns, so that whatever else the machine does slows both.
 * @param {string} name
 */
function measure(name) {
  const text = native("text", name);
  // The first call compiles the code, and would fill a round by that alone.
  benchmarkHistory(text, 1);
  // Judging alone must fill a round, or reading, which is taken off, hides it.
  let times = 1;
  const judging = () =>
    milliseconds(() => benchmarkHistory(text, times)) - milliseconds(() => benchmarkHistory(text, 0));
  const least = Math.max(ROUND_MS, 2 * milliseconds(() => benchmarkHistory(text, 0)));
  while (Math.min(judging(), judging()) < least && times < TIMES_MAX) times *= 2;
  /** @type {number[]} */
  const natives = [];
  /** @type {number[]} */
  const wasms = [];
  let [verdict, operations] = ["", 0];
  for (let round = 0; round < ROUNDS; round++) {
    const [expected, count, seconds] = native("time", name).split(" ");
    const reading = milliseconds(() => benchmarkHistory(text, 0));
    /** @type {boolean | undefined} */
    let holds;
    const passed = milliseconds(() => {
      holds = benchmarkHistory(text, times);
    });
    verdict = holds === undefined ? "undecided" : holds ? "holds" : "violated";
    if (verdict !== expected) throw new Error(`${name}: ${expected} natively, ${verdict} in the module`);
    operations = Number(count);
    natives.push(Number(seconds) * 1000);
    if (passed <= reading) throw new Error(`${name}: judging took no measurable time`);
    wasms.push((passed - reading) / times);
  }
  for (const [kind, all] of /** @type {const} */ ([
    ["native", natives],
    ["wasm", wasms],
  ])) {
    const time = median(all);
    if (name.startsWith("etcd/")) etcd[kind] += time;
    const rounded = time.toLocaleString("en", { maximumSignificantDigits: 3 });
    const note = `${operations.toLocaleString("en")} operations in ${rounded} ms; ${verdict}`;
    print(`check ${name}, ${kind}, an operation`, (time * 1e6) / operations, "ns", note);
  }
  if (name.startsWith("etcd/")) etcd.files += 1;
}
