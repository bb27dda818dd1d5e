// Runs the release binary, which PLAYGROUND_BINARY names, and Spin, and takes their processor time.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** A file in this folder. @param {string} name */
export const path = (name) => fileURLToPath(new URL(name, import.meta.url));

export const hasSpin = !spawnSync("spin", ["-V"]).error && !spawnSync("cc", ["--version"]).error;
if (!hasSpin) console.log("Spin's rows are skipped: they need the programs spin and cc.");

const folder = mkdtempSync(join(tmpdir(), "spin-"));
process.on("exit", () => rmSync(folder, { recursive: true }));

/** Searches a scenario, and throws unless the verdict is “holds”. @param {string} text */
export function explore(text) {
  const binary = /** @type {string} */ (process.env.PLAYGROUND_BINARY);
  const { output, seconds } = timed([binary, "explore", "-", "--json", "--report-memory"], { input: text });
  const { distinct, memoryBytes } = JSON.parse(output);
  return { states: distinct, bytes: memoryBytes, seconds };
}

/** Builds Spin's verifier. @param {string} name @param {string} definition @param {...string} flags */
export function compile(name, definition, ...flags) {
  execFileSync("spin", [definition, "-a", path(name)], { cwd: folder });
  execFileSync("cc", [...flags, "-DNOREDUCE", "-w", "-o", "pan", "pan.c"], { cwd: folder });
}

/** Runs the verifier that was built last. @param {...string} flags */
export function verify(...flags) {
  const { output, seconds } = timed(["./pan", "-m100000", ...flags], { cwd: folder });
  const isViolated = /^pan:1: accept/m.test(output);
  if (!isViolated && (!output.includes("errors: 0") || output.includes("too small"))) throw new Error(output);
  const states = Number(/(\d+) states, stored/.exec(output)?.[1]);
  return { verdict: isViolated ? "violated" : "holds", states, seconds };
}

/**
 * A program's output and processor time. Node does not tell that of a child, so a shell does.
 * @param {string[]} command
 * @param {{cwd?: string, input?: string}} options
 */
export function timed(command, options) {
  const words = ["-c", 'LC_ALL=C TIMEFORMAT="%U %S"; time "$@"', "bash", ...command];
  const { status, stdout, stderr } = spawnSync("bash", words, { ...options, encoding: "utf8" });
  if (status !== 0) throw new Error(`${command.join(" ")} failed: ${stdout}${stderr}`);
  const [user, system] = stderr.trim().split(/\s/).slice(-2).map(Number);
  return { output: stdout, seconds: user + system };
}
