// Our search beside Spin's, on the models in tests/benches/spin/: equal verdicts on liveness, equal numbers of states, and
// processor time. Prints a line of JSON for each figure. PLAYGROUND_BINARY names the release binary; arguments choose
// among "liveness" and the safety models, and --native leaves WebAssembly out.
import { existsSync, readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { compile, explore, hasSpin, path, verify } from "./checkers.mjs";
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
if (hasSpin && isWanted("liveness")) checkVerdicts();
if (!values.native) start();
for (const model of MODELS.filter(({ name }) => isWanted(name))) {
  measureTime(model);
  measureMemory(model);
}

function checkVerdicts() {
  const rows = readFileSync(path("spin/verdicts.txt"), "utf8").match(/^\w.*/gm) ?? [];
  for (const [name, , ...verdicts] of rows.map((row) => row.split(/ +/))) {
    verdicts.forEach((recorded, at) => {
      compile(`spin/${name}.pml`, `-DRULE=${1 - at}`, "-DNFAIR=4");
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
    compile(`spin/${name}.pml`, `-DSIZE=${size}`, "-O2", "-DSAFETY");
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
  const file = existsSync(own) ? own : path(`../../content/subjects/${name.replaceAll("_", "-")}/model.py`);
  return `protocol written\n${header} ${size}\nprogram\n${readFileSync(file, "utf8")}`;
}
