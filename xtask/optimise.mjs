// Optimises WebAssembly modules in place, as `wasm-opt -O3` does: `node xtask/optimise.mjs CACHE FILE…`.
// One process takes many modules, because Node compiles Binaryen anew in each process. The folder CACHE keeps the
// last result for each file name, under the hash of everything that decides it.

import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";

const [cache, ...paths] = process.argv.slice(2);
/** The optimiser's options and its version. */
const recipe = [import.meta.url, new URL("package.json", import.meta.resolve("binaryen"))].map((url) =>
  readFileSync(new URL(url)),
);

for (const path of paths) {
  const input = readFileSync(path);
  const hash = createHash("sha256")
    .update(Buffer.concat([...recipe, input]))
    .digest("hex");
  const folder = join(cache, basename(path));
  const result = join(folder, hash);
  if (!existsSync(result)) {
    console.log(`Optimising ${basename(path)}`);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    // The result is written under a temporary name, so that an interrupted write is not mistaken for a cached result.
    writeFileSync(`${result}.partial`, await optimised(input));
    renameSync(`${result}.partial`, result);
  }
  writeFileSync(path, readFileSync(result));
}

/** @param {Uint8Array} input */
async function optimised(input) {
  const { default: binaryen } = await import("binaryen");
  binaryen.setOptimizeLevel(3);
  binaryen.setShrinkLevel(0);
  // Inlining is turned off: LLVM has already inlined where it helps, and more is no faster and compresses worse.
  binaryen.setOneCallerInlineMaxSize(0);
  binaryen.setFlexibleInlineMaxSize(0);
  // The lowest addresses can be treated as unused, because they are the far end of the stack.
  binaryen.setLowMemoryUnused(true);
  binaryen.setGenerateStackIR(true);
  binaryen.setOptimizeStackIR(true);
  const module = binaryen.readBinary(input);
  module.optimize();
  // Functions with similar names have similar code, and gzip finds repetitions only within 32 KiB.
  module.runPasses(["reorder-functions-by-name", "strip-target-features", "strip-producers"]);
  const output = module.emitBinary();
  module.dispose();
  // Compiling validates the module, and reports its first error.
  await WebAssembly.compile(output);
  return output;
}
