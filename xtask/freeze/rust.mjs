// Writes tests/released/frozen/*.rs and facts/public-internals.txt. Run it once for each release (docs/releasing.md):
//
//     node xtask/freeze/rust.mjs

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { checks } from "./checks.mjs";
import { ROOT, documents } from "./documents.mjs";
import { publicInternals } from "./internals.mjs";
import { Items } from "./items.mjs";
import { Imports, Syntax, useLines } from "./syntax.mjs";

const OUT = join(ROOT, "tests/released/frozen");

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
writeFileSync(join(OUT, "../facts/public-internals.txt"), `${publicInternals(items).join("\n")}\n`);
console.log(`${items.homes.size} items at ${items.paths.length} paths, in ${OUT}`);
