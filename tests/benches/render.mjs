// The time of the command `render`, from the start of its process to the end: `node tests/benches/render.mjs`. With
// PLAYGROUND_BINARY, of the native command.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { median, print } from "./figures.mjs";

const REPEATS = 5;
const RUNS = 20;
const binary = process.env.PLAYGROUND_BINARY;
const [program, ...first] = binary ? [binary] : [process.execPath, "npm/cli.js"];
const folder = mkdtempSync(join(tmpdir(), "render-"));

const scenarios = JSON.parse(readFileSync("pkg/scenarios.json", "utf8"));
const blocks = Array.from({ length: RUNS }, (_, index) => {
  const { id } = scenarios[Math.floor((index * scenarios.length) / RUNS)];
  return `~~~consensus\n${readFileSync(`scenarios/${id}.txt`, "utf8")}~~~\n`;
});
writeFileSync(join(folder, "notes.md"), blocks.join("\n"));

for (const [name, note, output, ...words] of [
  ["one SVG", "goal: 1 s", "a.svg", "raft/figure-8"],
  ["one SVG of an example protocol", "goal: 1 s", "b.svg", "written/pbft-normal-case"],
  [`a document with ${RUNS} runs`, "goal: 5 s", "copy.md", join(folder, "notes.md")],
  ["one PNG", "", "a.png", "raft/figure-8"],
  ["slides as PDF", "", "a.pdf", "raft/figure-8", "--slides"],
  ["an animation", "", "c.svg", "raft/figure-8", "--animate"],
]) {
  const seconds = Array.from({ length: REPEATS }, () => {
    const startMs = performance.now();
    execFileSync(program, [...first, "render", ...words, "-o", join(folder, output)], { stdio: "pipe" });
    return (performance.now() - startMs) / 1000;
  });
  print(`render: ${name}`, median(seconds), "s", note);
}
rmSync(folder, { recursive: true });
