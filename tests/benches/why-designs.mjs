// How often Why's headline names the step that a design's real repair changes. Prints a row for each design of
// why-designs.tsv, and the sums. PLAYGROUND_BINARY names the binary.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";

const rows = readFileSync(new URL("why-designs.tsv", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .slice(1);
/** For each set, whether each of its designs gets the right step. @type {Map<string, boolean[]>} */
const sets = new Map();
for (const [set, name, steps, , link] of rows.map((row) => row.split("\t"))) {
  const words = ["why", link, "--futures", "1", "--json"];
  const { stdout } = spawnSync(String(process.env.PLAYGROUND_BINARY), words, { encoding: "utf8" });
  const { cause } = JSON.parse(stdout).runs.find((/** @type {{isReduced: boolean}} */ run) => !run.isReduced);
  const isRight = steps.split(",").includes(String(cause.step));
  sets.set(set, [...(sets.get(set) ?? []), isRight]);
  console.log([set, name, steps, cause.step, cause.isExact ? "exact" : "sampled", isRight].join("\t"));
}
for (const [set, all] of sets) console.log(`${set}: ${all.filter(Boolean).length} of ${all.length}`);
