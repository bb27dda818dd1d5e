// The growth of `history` with the length of a history, for each model, as the command and in the module:
// processor time, reading included. Prints a line of JSON for each figure. PLAYGROUND_BINARY names the
// release binary.
import { execFileSync } from "node:child_process";
import { judgeHistory } from "../../pkg/consensus_playground.js";
import { print } from "./figures.mjs";
import { WORKLOADS, historyOf } from "./history/workloads.mjs";
import { start } from "./module.mjs";

const SIZES = [1_000, 10_000, 100_000];
const TIMEOUTS = 10;

start();
for (const name of Object.keys(WORKLOADS)) {
  const [model, guarantee] = name.split(" ");
  const texts = SIZES.map((size) => historyOf(name, size, TIMEOUTS));
  // The engine optimises the module while it first runs.
  inModule(texts[1], model, guarantee);
  const [native, wasm] = [asCommand, inModule].map((judge) =>
    texts.map((text) => Math.round(judge(text, model, guarantee))),
  );
  print(name, native[2], "ms", `command ${native.join(" / ")}; module ${wasm.join(" / ")}`);
}

/** Milliseconds; throws unless the history holds. @param {string} input @param {string} model @param {string} [guarantee] */
function asCommand(input, model, guarantee) {
  const binary = /** @type {string} */ (process.env.PLAYGROUND_BINARY);
  const command = [binary, "history", "-", "--model", model, ...(guarantee ? ["--consistency-model", guarantee] : [])];
  const timed = 'TIMEFORMAT="%3U %3S"; { time "$0" "$@" > /dev/null; } 2>&1';
  const [user, system] = execFileSync("bash", ["-c", timed, ...command], {
    input,
    encoding: "utf8",
    env: { ...process.env, LC_ALL: "C" },
  }).split(" ");
  return (Number(user) + Number(system)) * 1000;
}

/** The cost in the module. @param {string} text @param {string} model @param {string} [guarantee] */
function inModule(text, model, guarantee) {
  const before = process.cpuUsage();
  const { holds, why } = judgeHistory(text, undefined, model, guarantee);
  const { user, system } = process.cpuUsage(before);
  if (!holds) throw new Error(`${model}: ${why}`);
  return (user + system) / 1000;
}
