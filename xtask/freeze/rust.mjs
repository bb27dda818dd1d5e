// Writes tests/released/frozen/*.rs from the checked-out sources. Run it once for each release (docs/releasing.md):
//
//     node xtask/freeze/rust.mjs

import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { checks } from "./checks.mjs";
import { Items } from "./items.mjs";
import { Imports, Syntax, useLines } from "./syntax.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const OUT = join(ROOT, "tests/released/frozen");

/** Runs rustdoc on every library of the workspace. Private items tell an open struct from an opaque one. */
function documents() {
  const cargo = (/** @type {string[]} */ args, env = {}) =>
    execFileSync("cargo", args, { cwd: ROOT, env: { ...process.env, ...env }, stdio: ["ignore", "pipe", "inherit"] });
  const { packages, target_directory } = JSON.parse(String(cargo(["metadata", "--no-deps", "--format-version=1"])));
  const libraries = packages
    .filter((/** @type {any} */ { publish }) => publish === null)
    .flatMap((/** @type {any} */ { name, targets }) =>
      targets
        .filter((/** @type {any} */ { kind }) => kind.includes("lib") || kind.includes("rlib"))
        .map((/** @type {any} */ target) => [name, target.name]),
    );
  // In the usual folder, RUSTC_BOOTSTRAP would make the next build start over.
  const target = join(target_directory, "xtask/freeze");
  cargo(["doc", "--no-deps", "--lib", ...libraries.map((/** @type {string[]} */ [name]) => `--package=${name}`)], {
    CARGO_TARGET_DIR: target,
    // The JSON output is unstable.
    RUSTC_BOOTSTRAP: "1",
    RUSTDOCFLAGS: "-Zunstable-options --output-format=json --document-hidden-items --document-private-items -Awarnings",
  });
  const read = (/** @type {string} */ name) => JSON.parse(readFileSync(join(target, "doc", `${name}.json`), "utf8"));
  return new Map(libraries.map((/** @type {string[]} */ [, name]) => [name, read(name)]));
}

const module = (/** @type {string} */ name, /** @type {string[]} */ lines) =>
  [`mod ${name} {`, ...lines.map((line) => `    ${line}`), "}"].join("\n");

/** The test of one crate: every public path, then the checks of the items that it defines, by module. */
function source(/** @type {Items} */ items, /** @type {import("./items.mjs").Crate} */ crate) {
  const paths = useLines(items.paths.filter(([first]) => first === crate.name));
  const homes = [...items.homes].filter(([, home]) => home.crate === crate);
  homes.sort(([, one], [, other]) => (one.path.join() < other.path.join() ? -1 : 1));
  /** @type {Map<string, {syntax: Syntax, lines: string[]}>} */
  const modules = new Map();
  for (const [item, { path }] of homes) {
    const name = `in_${path.slice(1, -1).join("_") || "root"}`;
    const found = modules.get(name) ?? { syntax: new Syntax(items, crate, new Imports()), lines: [] };
    modules.set(name, found);
    found.lines.push(...checks(found.syntax, item, path));
  }
  const parts = [
    `//! The released items of \`${crate.name}\`. Written by xtask/freeze/rust.mjs; do not edit.`,
    module(
      "paths",
      paths.map((line) => `const _: () = { ${line} };`),
    ),
    ...[...modules].map(([name, { syntax, lines }]) =>
      module(name, ["use crate::released::frozen::has_type;", ...syntax.imports.lines(), ...lines]),
    ),
  ];
  return `${parts.join("\n\n")}\n`;
}

const items = new Items(documents());
mkdirSync(OUT, { recursive: true });
for (const crate of items.crates) writeFileSync(join(OUT, `${crate.name}.rs`), source(items, crate));
console.log(`${items.homes.size} items at ${items.paths.length} paths, in ${OUT}`);
