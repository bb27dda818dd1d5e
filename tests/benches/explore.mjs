// The explorer's speed, natively and in the module, and against the crate stateright on the same worlds.
// All by processor time. Prints a line of JSON for each figure. ACTIONS_BINARY names the program built from tests/benches/explore.rs.
import { median, print } from "./figures.mjs";
import { native, search, start } from "./module.mjs";

const ROUNDS = 3;

start();
for (const name of native("names").trim().split("\n")) measure(name);

/**
 * Native, module and stateright take turns, so that whatever else the machine does slows all of them.
 * @param {string} name
 */
function measure(name) {
  const [text, request] = [native("text", name), native("request", name)];
  /** @type {{native: number[], wasm: number[], theirs: number[], fall: number[]}} */
  const rates = { native: [], wasm: [], theirs: [], fall: [] };
  let [word, states, bytes] = ["", 0, 0];
  for (let round = 0; round < ROUNDS; round++) {
    const [ended = "", distinct, seconds, table, first, last] = native("time", name).trim().split("\t");
    [word, states, bytes] = [ended, Number(distinct), Number(table)];
    rates.native.push(states / Number(seconds));
    rates.fall.push(Number(first) / Number(last));
    const wasm = search(text, request);
    if (wasm.progress !== word || wasm.states !== states) {
      throw new Error(
        `${name}: ${word} after ${states} states natively, ${wasm.progress} after ${wasm.states} in the module`,
      );
    }
    rates.wasm.push(states / wasm.seconds);
    const theirs = native("stateright", name).trim().split("\t");
    if (theirs.length === 2) rates.theirs.push(Number(theirs[0]) / Number(theirs[1]));
  }
  const note = `${states.toLocaleString("en")} distinct states; ${word}`;
  print(`explore ${name}, native, one thread`, median(rates.native), "1/s", note);
  print(
    `explore ${name}, wasm, one worker`,
    median(rates.wasm),
    "1/s",
    `in ${(states / median(rates.wasm)).toFixed(2)} s`,
  );
  print(`explore ${name}, table of visited states`, bytes / states, "B", "a state");
  print(
    `explore ${name}, last quarter / first`,
    median(rates.fall),
    "",
    "rate of the last quarter of the states, native",
  );
  if (rates.theirs.length === 0) return;
  print(`explore ${name}, stateright`, median(rates.theirs), "1/s", "native, one thread, on the same worlds");
  for (const kind of /** @type {const} */ (["native", "wasm"])) {
    const ratios = rates[kind].map((rate, round) => rate / /** @type {number} */ (rates.theirs[round]));
    const goal = kind === "native" ? 5 : 3;
    print(
      `explore ${name}, ${kind} / stateright`,
      median(ratios),
      "",
      `median of the rounds' ratios; goal: at least ${goal}`,
    );
  }
}
