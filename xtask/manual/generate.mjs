// Writes the generated parts of docs/: `node xtask/manual/generate.mjs`. With `--check` it fails if one is outdated.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../replace.mjs";
import * as benchmarks from "./benchmarks.mjs";
import * as commandLine from "./command-line.mjs";
import * as protocols from "./protocols.mjs";
import * as subjectLists from "./subject-lists.mjs";
import { startMissingPages } from "./subjects.mjs";

if (!process.argv.includes("--check")) startMissingPages();
for (const generator of [benchmarks, commandLine, protocols, subjectLists]) {
  for (const [page, text] of await generator.pages()) {
    if (readFileSync(join(root, page), "utf8") === text) continue;
    if (process.argv.includes("--check")) {
      console.error(`${page} is outdated; run \`cargo xtask update\``);
      process.exitCode = 1;
    } else writeFileSync(join(root, page), text);
  }
}
