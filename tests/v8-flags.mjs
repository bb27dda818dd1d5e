// Preloaded with `node --import`: makes V8's optimising compiler less eager. The tests call many functions with many
// shapes of data, and by default Node 20 spends up to half of their CPU time compiling them again and again.
import { setFlagsFromString } from "node:v8";

const FLAGS = [
  "--interrupt-budget=1000000",
  "--wasm-tiering-budget=20000000",
  "--max-inlined-bytecode-size-cumulative=400",
  // Other test files keep the other cores busy.
  "--no-parallel-scavenge",
];

// V8's flags differ from version to version.
if (process.versions.node.startsWith("20.")) for (const flag of FLAGS) setFlagsFromString(flag);
