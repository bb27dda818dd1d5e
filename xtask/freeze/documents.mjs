// rustdoc's JSON of the published libraries.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** Runs rustdoc on every library of the workspace. Private items tell an open struct from an opaque one. */
export function documents() {
  const cargo = (/** @type {string[]} */ args, env = {}) =>
    execFileSync("cargo", args, { cwd: ROOT, env: { ...process.env, ...env }, stdio: ["ignore", "pipe", "inherit"] });
  const { packages, target_directory } = JSON.parse(String(cargo(["metadata", "--no-deps", "--format-version=1"])));
  const libraries = packages
    .filter((/** @type {any} */ { publish }) => publish === null)
    .flatMap((/** @type {any} */ { name, targets }) =>
      targets
        .filter((/** @type {any} */ { kind, doc }) => doc && (kind.includes("lib") || kind.includes("rlib")))
        .map((/** @type {any} */ target) => [name, target.name]),
    );
  // In the usual folder, RUSTC_BOOTSTRAP would make the next build start over.
  const target = join(target_directory, "xtask/freeze");
  cargo(
    ["doc", "--quiet", "--no-deps", "--lib", ...libraries.map((/** @type {string[]} */ [name]) => `--package=${name}`)],
    {
      CARGO_TARGET_DIR: target,
      // The JSON output is unstable.
      RUSTC_BOOTSTRAP: "1",
      RUSTDOCFLAGS:
        "-Zunstable-options --output-format=json --document-hidden-items --document-private-items -Awarnings",
    },
  );
  const read = (/** @type {string} */ name) => JSON.parse(readFileSync(join(target, "doc", `${name}.json`), "utf8"));
  return new Map(libraries.map((/** @type {string[]} */ [, name]) => [name, read(name)]));
}
