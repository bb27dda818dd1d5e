// Searches of the models in tests/benches/designs/, as ratios within one run. Prints a line of JSON for each figure.
// PLAYGROUND_BINARY names the release binary. Arguments choose among the keys of ROWS; --rounds sets the repetitions.
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { compile, explore, hasSpin, path, timed, verify } from "./checkers.mjs";
import { median, print } from "./figures.mjs";

/** @typedef {{states: number, seconds: number}} Search */

const ROWS = { logless, safety, liveness, symmetric, ring };
const { values, positionals } = parseArgs({
  options: { rounds: { type: "string", default: "3" } },
  allowPositionals: true,
});
for (const [name, measure] of Object.entries(ROWS)) {
  if (positionals.length === 0 || positionals.includes(name)) measure();
}

function logless() {
  const python = () => {
    const { output, seconds } = timed(["python3", path("designs/logless_bfs.py"), "4", "2", "3"], {});
    return { states: Number.parseInt(output), seconds };
  };
  const searches = { native: () => explore(scenario("logless")), CPython: python };
  requireEqual(compare("logless", searches, "goal: at most 1"));
}

function safety() {
  if (!hasSpin) return;
  compile("designs/lock.pml", "-DN=8", "-O2", "-DSAFETY", "-DNOCLAIM");
  const [text] = scenario("lock", "nodes 9\n").split("def eventually_");
  const searches = { native: () => explore(text), Spin: () => verify("-m1000000") };
  requireEqual(compare("lock, safety", searches, "goal: at most 1.5"));
}

function liveness() {
  const on = (/** @type {number} */ nodes) => () => explore(scenario("lock", `nodes ${nodes}\n`));
  compare("lock, liveness", { "nine nodes": on(9), "eight nodes": on(8) }, "goal: at most 11");
}

function symmetric() {
  const text = scenario("symmetric");
  const plain = text.replaceAll("symmetric=True", "symmetric=False");
  const [all, reduced] = compare("symmetric", { plain: () => explore(plain), reduced: () => explore(text) }, "time");
  print("symmetric, states, plain / reduced", all / reduced, "", "both hold; goal: at least 10");
}

function ring() {
  const rounds = repeat(() => explore(scenario("ring")).seconds);
  print("ring, liveness", median(rounds), "s", "holds; goal: seconds");
}

/**
 * Times two searches in turns, so that whatever else the machine does slows both. Returns their numbers of states.
 * @param {string} model
 * @param {Record<string, () => Search>} searches
 * @param {string} note
 */
function compare(model, searches, note) {
  const names = Object.keys(searches);
  const rounds = repeat(() => Object.values(searches).map((search) => search()));
  const counts = rounds[0].map(({ states }) => states);
  names.forEach((name, index) => {
    const seconds = median(rounds.map((round) => round[index].seconds));
    print(`${model}, ${name}`, seconds, "s", `${counts[index].toLocaleString("en")} states`);
  });
  print(`${model}, ${names.join(" / ")}`, median(rounds.map(([one, other]) => one.seconds / other.seconds)), "", note);
  return counts;
}

/** @template T @param {() => T} measure */
function repeat(measure) {
  return Array.from({ length: Number(values.rounds) }, measure);
}

/** @param {number[]} counts */
function requireEqual([ours, theirs]) {
  if (ours !== theirs) throw new Error(`The playground counts ${ours} states, and the other checker ${theirs}.`);
}

/** @param {string} name */
function scenario(name, header = "") {
  return `protocol written\n${header}program\n${readFileSync(path(`designs/${name}.py`), "utf8")}`;
}
