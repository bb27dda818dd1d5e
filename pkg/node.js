// The whole core for Node, with every protocol and part: ready when it is imported. The build copies this file to pkg/.
// The build and the tests import it; the npm package exports only the calls of core-calls.js.

import { existsSync, readFileSync, readdirSync } from "node:fs";
import {
  addFrozen,
  addSubjectFile,
  coreExports,
  initSync,
  judgeLoaded,
  protocolLoaded,
  sitesLoaded,
  symmetryLoaded,
  tracerLoaded,
} from "./consensus_playground.js";

const CORE = "consensus_playground_bg.wasm";
const FROZEN = "../scenarios/frozen/";
const folder = new URL("./", import.meta.url);
/** @param {string} name */
const bytes = (name) => readFileSync(new URL(name, folder));

initSync({ module: bytes(CORE) });
for (const name of readdirSync(folder)) {
  if (!name.endsWith(".wasm") || name === CORE) continue;
  new WebAssembly.Instance(new WebAssembly.Module(bytes(name)), { core: coreExports() });
  if (name.startsWith("protocol_")) protocolLoaded(name.slice("protocol_".length, -".wasm".length));
}
judgeLoaded();
sitesLoaded();
symmetryLoaded();
tracerLoaded();
for (const name of readdirSync(new URL("subjects/", folder)).filter((file) => file.endsWith(".json")))
  for (const file of Object.entries(JSON.parse(String(bytes(`subjects/${name}`))))) addSubjectFile(...file);
// The archives for short links lie outside pkg/. They are optional, so that a copy of pkg/ alone supports everything
// else.
const frozen = new URL(FROZEN, folder);
for (const name of existsSync(frozen) ? readdirSync(frozen) : [])
  if (name.endsWith(".json")) addFrozen(name.slice(0, -".json".length), JSON.parse(String(bytes(FROZEN + name))));

export * from "./consensus_playground.js";
export { default } from "./consensus_playground.js";
