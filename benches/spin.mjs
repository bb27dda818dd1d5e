// Our search beside Spin's, on the models in benches/spin/: equal verdicts on liveness, equal numbers of states, and
// processor time. Prints a line of JSON for each figure. PLAYGROUND_BINARY names the release binary; arguments choose
// among "liveness" and the safety models, and --native leaves WebAssembly out.
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { median, print } from "./figures.mjs";
import { search, start } from "./module.mjs";

const ROUNDS = 3;
/** `header` and a size make a line of the scenario. The sizes in `memory` differ about tenfold in states. */
const MODELS = [
  { name: "termination", header: "nodes", size: 4, memory: [] },
  { name: "two_phase", header: "nodes", size: 7, memory: [6, 7] },
  { name: "chain", header: "set writes", size: 8, memory: [8, 10] },
];
/** @typedef {(typeof MODELS)[number]} Model */

const { values, positionals } = parseArgs({ options: { native: { type: "boolean" } }, allowPositionals: true });
const isWanted = (/** @type {string} */ name) => positionals.length === 0 || positionals.includes(name);
const path = (/** @type {string} */ name) => fileURLToPath(new URL(name, import.meta.url));
const hasSpin = !spawnSync("spin", ["-V"]).error && !spawnSync("cc", ["--version"]).error;
const folder = mkdtempSync(join(tmpdir(), "spin-"));
try {
  if (!hasSpin) console.log("Spin's rows are skipped: they need the programs spin and cc.");
  if (hasSpin && isWanted("liveness")) checkVerdicts();
  if (!values.native) start();
  for (const model of MODELS.filter(({ name }) => isWanted(name))) {
    measureTime(model);
    measureMemory(model);
  }
} finally {
  rmSync(folder, { recursive: true });
}

function checkVerdicts() {
  const rows = readFileSync(path("spin/verdicts.txt"), "utf8").match(/^\w.*/gm) ?? [];
  for (const [name, , ...verdicts] of rows.map((row) => row.split(/ +/))) {
    verdicts.forEach((recorded, at) => {
      compile(name, `-DRULE=${1 - at}`, "-DNFAIR=4");
      const { verdict } = verify("-a", "-f");
      if (verdict !== recorded) throw new Error(`${name}: Spin says “${verdict}”, verdicts.txt “${recorded}”`);
    });
  }
  print("liveness verdicts equal to Spin's", 2 * rows.length, "", `${rows.length} models, with and without their rule`);
}

/** The checkers take turns, so that whatever else the machine does slows all of them. @param {Model} model */
function measureTime(model) {
  const { name, size } = model;
  const text = scenario(model, size);
  /** @type {Record<string, () => {states: number, seconds: number}>} */
  const checkers = { native: () => explore(text) };
  if (!values.native) checkers.wasm = () => search(text, "");
  if (hasSpin) {
    compile(name, `-DSIZE=${size}`, "-O2", "-DSAFETY");
    checkers.Spin = () => verify("-E");
  }
  const rounds = Array.from({ length: ROUNDS }, () =>
    Object.fromEntries(Object.entries(checkers).map(([checker, run]) => [checker, run()])),
  );
  const { states } = rounds[0].native;
  for (const [checker, { states: counted }] of Object.entries(rounds[0])) {
    if (counted !== states) throw new Error(`${name}: ${states} states natively, but ${counted} in ${checker}`);
    const seconds = median(rounds.map((round) => round[checker].seconds));
    print(`${name}, ${checker}`, seconds, "s", `${states.toLocaleString("en")} states`);
    if (!hasSpin || checker === "Spin") continue;
    const ratio = median(rounds.map((round) => round[checker].seconds / round.Spin.seconds));
    print(`${name}, ${checker} / Spin`, ratio, "", `goal: at most ${checker === "wasm" ? 2 : 1}`);
  }
}

/** @param {Model} model */
function measureMemory(model) {
  for (const size of model.memory) {
    const { states, bytes } = explore(scenario(model, size));
    const name = `${model.name}, memory at ${states.toLocaleString("en")} states`;
    print(name, bytes / 1e6, "MB", `${Math.round(bytes / states)} B a state`);
  }
}

/** @param {Model} model @param {number} size */
function scenario({ name, header }, size) {
  const own = path(`spin/${name}.py`);
  const file = existsSync(own) ? own : path(`../src/protocols/written/texts/designs/${name}.py`);
  return `protocol written\n${header} ${size}\nprogram\n${readFileSync(file, "utf8")}`;
}

/** @param {string} text */
function explore(text) {
  const binary = /** @type {string} */ (process.env.PLAYGROUND_BINARY);
  const { output, seconds } = timed([binary, "explore", "-", "--json", "--memory"], { input: text });
  const { distinct, memoryBytes } = JSON.parse(output);
  return { states: distinct, bytes: memoryBytes, seconds };
}

/** Builds Spin's verifier. @param {string} name @param {string} definition @param {...string} flags */
function compile(name, definition, ...flags) {
  execFileSync("spin", [definition, "-a", path(`spin/${name}.pml`)], { cwd: folder });
  execFileSync("cc", [...flags, "-DNOREDUCE", "-w", "-o", "pan", "pan.c"], { cwd: folder });
}

/** Runs the verifier that was built last. @param {...string} flags */
function verify(...flags) {
  const { output, seconds } = timed(["./pan", "-m100000", ...flags], { cwd: folder });
  const isViolated = /^pan:1: accept/m.test(output);
  if (!isViolated && (!output.includes("errors: 0") || output.includes("too small"))) throw new Error(output);
  const states = Number(/(\d+) states, stored/.exec(output)?.[1]);
  return { verdict: isViolated ? "violated" : "holds", states, seconds };
}

/**
 * A program's output and processor time. Node does not tell that of a child, so a shell does.
 * @param {string[]} command
 * @param {{cwd?: string, input?: string}} options
 */
function timed(command, options) {
  const words = ["-c", 'LC_ALL=C TIMEFORMAT="%U %S"; time "$@"', "bash", ...command];
  const { status, stdout, stderr } = spawnSync("bash", words, { ...options, encoding: "utf8" });
  if (status !== 0) throw new Error(`${command.join(" ")} failed: ${stdout}${stderr}`);
  const [user, system] = stderr.trim().split(/\s/).slice(-2).map(Number);
  return { output: stdout, seconds: user + system };
}
