// The module in Node: the core with the code of every protocol in it, and the native program beside it.
import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { Explorer, coreExports, initSync, judgeLoaded, protocolLoaded } from "../../pkg/consensus_playground.js";
import * as glue from "../../pkg/consensus_playground.js";
import { addPythonModels } from "../wasm/python-models.mjs";

const folder = new URL("../../pkg/", import.meta.url);
/** States expanded between two returns from the module, as a worker does it. */
const SLICE = 4096;

/** The modules beside the core: one for each protocol, and what is not needed at first. */
export function modules() {
  return readdirSync(folder)
    .flatMap((name) => /^((?:protocol|part)_\w+)\.wasm$/.exec(name)?.[1] ?? [])
    .sort();
}

/** Loads the core and puts the code of every other module into it; returns what initSync does. */
export function start() {
  const core = initSync({ module: readFileSync(new URL("consensus_playground_bg.wasm", folder)) });
  for (const name of modules()) {
    const module = new WebAssembly.Module(readFileSync(new URL(`${name}.wasm`, folder)));
    new WebAssembly.Instance(module, { core: /** @type {WebAssembly.ModuleImports} */ (coreExports()) });
    if (name.startsWith("protocol_")) protocolLoaded(name.slice("protocol_".length));
    if (name === "part_judge") judgeLoaded();
  }
  addPythonModels(glue);
  return core;
}

/**
 * Searches in the module, and measures the processor time.
 * @param {string} text
 * @param {string} request
 */
export function search(text, request) {
  const explorer = Explorer.fromText(text, request);
  let progress = "running";
  const before = process.cpuUsage();
  while (progress === "running") progress = explorer.advance(SLICE);
  const { user, system } = process.cpuUsage(before);
  const states = explorer.view().distinct;
  explorer.free();
  return { progress, states, seconds: (user + system) / 1e6 };
}

/**
 * A file's bytes, as they are and compressed.
 * @param {string} name
 */
export function sizes(name) {
  const file = readFileSync(new URL(name, folder));
  return { raw: file.length, gzip: gzipSync(file, { level: 9 }).length };
}

/**
 * The answer of the program built from tests/benches/actions.rs.
 * @param {...string} words
 */
export function native(...words) {
  return execFileSync(/** @type {string} */ (process.env.ACTIONS_BINARY), words, {
    encoding: "utf8",
    maxBuffer: 1 << 28,
  });
}

/** @param {() => void} run */
export function milliseconds(run) {
  const start = performance.now();
  run();
  return performance.now() - start;
}
