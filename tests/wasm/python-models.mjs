// For tests that load the core's modules one by one: what the interpreter needs beside its own module.
import { readFileSync, readdirSync } from "node:fs";

const PKG = new URL("../../pkg/", import.meta.url);
/** @param {string} name */
const read = (name) => readFileSync(new URL(name, PKG));

/** @param {typeof import("../../pkg/consensus_playground.js")} glue of a core that has started */
export function addPythonModels(glue) {
  new WebAssembly.Instance(new WebAssembly.Module(read("part_symmetry.wasm")), { core: glue.coreExports() });
  glue.symmetryLoaded();
  for (const name of readdirSync(new URL("subjects/", PKG)).filter((file) => file.endsWith(".json")))
    for (const file of Object.entries(JSON.parse(String(read(`subjects/${name}`))))) glue.addSubjectFile(...file);
}
