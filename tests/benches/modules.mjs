// Searches of raft-rs beside the built-in Raft, natively and in Chromium: states a second, and bytes a state.
// Prints a line of JSON for each figure. PLAYGROUND_BINARY names the release binary, CHROMIUM_PATH the browser.
import { spawnSync } from "node:child_process";
import { chromium } from "playwright-core";
import { median, print } from "./figures.mjs";
import { sizes } from "./module.mjs";
import { serve } from "./server.mjs";

const ROUNDS = 5;
/** The built-in Raft is configured as raft-rs is by default. */
const TEXTS = {
  raft: "protocol raft\nnodes 3\nwithout pre-vote leader-stickiness check-quorum\n",
  "raft-rs": "protocol wasm raft-rs\n",
};
const REQUEST = ["budget timers=2,crashes=1,operations=1", "silent heartbeat", "states 1000000"];

/** @typedef {{distinct: number, generated: number, seconds: number, memoryBytes: number}} Result */

const { server, address } = await serve();
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM_PATH });
try {
  await compareRates();
  const stale = await inBrowser(TEXTS["raft-rs"], "", "stale-read");
  sameCounts(stale, native(["raft-rs", "--counterexample", "stale-read"], ""));
  const note = `${stale.distinct.toLocaleString("en")} states, ${Math.round(stale.memoryBytes / 1e6)} MB`;
  print("the stale read, Chromium", stale.seconds, "s", note);
  print("fetched for raft-rs", sizes("protocol_wasm.wasm").gzip, "B", "gzip; the interpreter and the module");
  print("of that, the module", sizes("modules/raft-rs.wasm").gzip, "B", "gzip");
} finally {
  await browser.close();
  server.kill();
}

async function compareRates() {
  const options = REQUEST.flatMap((line) => `--${line}`.split(" "));
  /** By round, protocol and host. @type {Result[][][]} */
  const rounds = [];
  while (rounds.length < ROUNDS) {
    const round = [];
    for (const text of Object.values(TEXTS)) {
      round.push(sameCounts(native(["-", ...options], text), await inBrowser(text, REQUEST.join("\n"), "")));
    }
    rounds.push(round);
  }
  const rate = (/** @type {Result} */ result) => result.distinct / result.seconds;
  for (const [host, hostName] of ["native", "Chromium"].entries()) {
    for (const [protocol, name] of Object.keys(TEXTS).entries()) {
      const results = rounds.map((round) => round[protocol][host]);
      const bytes = Math.round(median(results.map((result) => result.memoryBytes / result.distinct)));
      print(`${name}, ${hostName}`, median(results.map(rate)), "1/s", `${bytes} B a state`);
    }
    const ratios = rounds.map(([ours, theirs]) => rate(theirs[host]) / rate(ours[host]));
    print(`raft-rs / raft, ${hostName}`, median(ratios), "", "median of the rounds' ratios; goal: at least 0.5");
  }
}

/** @param {Result} one @param {Result} other */
function sameCounts(one, other) {
  if (one.distinct !== other.distinct || one.generated !== other.generated) throw new Error("the counts differ");
  return [one, other];
}

/** @param {string[]} words @param {string} input @returns {Result} */
function native(words, input) {
  const command = ["explore", ...words, "--json", "--report-memory"];
  return JSON.parse(spawnSync(String(process.env.PLAYGROUND_BINARY), command, { input, encoding: "utf8" }).stdout);
}

/**
 * Searches in a new page, whose caches are empty.
 * @param {string} text
 * @param {string} request
 * @param {string} name of a known counterexample to search for instead; or empty
 * @returns {Promise<Result>}
 */
async function inBrowser(text, request, name) {
  const page = await browser.newPage();
  await page.goto(`${address}pkg/package.json`);
  const result = await page.evaluate(
    async ([text, request, name]) => {
      /** @type {typeof import("../../pkg/consensus_playground.js")} */
      const core = await import(`${location.origin}/pkg/consensus_playground.js`);
      const { memory } = await core.default();
      for (const part of ["part_explore", "protocol_raft", "protocol_wasm"]) {
        await WebAssembly.instantiateStreaming(fetch(`${part}.wasm`), { core: core.coreExports() });
        core.protocolLoaded(part.replace("protocol_", ""));
      }
      const known = core.Playground.fromText(text).knownCounterexamples();
      const entry = known.find(({ entry }) => entry.rule === name)?.entry;
      const began = performance.now();
      const explorer = core.Explorer.fromText(entry?.text ?? text, entry?.request.join("\n") ?? request);
      while (explorer.advance(4096) === "running");
      const seconds = (performance.now() - began) / 1000;
      return { ...explorer.view(), seconds, memoryBytes: memory.buffer.byteLength };
    },
    [text, request, name],
  );
  await page.close();
  return result;
}
