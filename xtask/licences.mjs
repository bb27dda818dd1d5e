// Writes pkg/THIRD-PARTY-LICENSES.txt: `node xtask/licences.mjs`.
// The file is committed, so that a build needs no cargo-about.

import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { notice, root } from "./replace.mjs";

/**
 * @typedef {{name: string, version: string, source: string | null, authors: string[], repository: string | null}} Crate
 * @typedef {{id: string, text: string, source_path: string | null, used_by: {crate: Crate}[]}} Licence
 */

const HEAD = `Consensus Playground contains these libraries, or is built with them. A licence follows each list. Where a
text names no copyright holder, the holders are the library's authors.

The schedules in the table of SQL anomalies are adapted from Martin Kleppmann's Hermitage
(https://github.com/ept/hermitage), which is under CC BY 4.0 (https://creativecommons.org/licenses/by/4.0/).

Rust's standard library is used under Apache-2.0. The manual contains the theme of mdBook, which is under MPL-2.0
(https://mozilla.org/MPL/2.0/; source at https://github.com/rust-lang/mdBook), and these scripts:

  clipboard.js, Copyright (c) Zeno Rocha, MIT
  elasticlunr, Copyright (c) 2017 Oliver Nightingale and Wei Song, MIT
  highlight.js, Copyright (c) 2006-2020 Ivan Sagalaev, BSD-3-Clause
  mark.js, Copyright (c) 2014-2018 Julian Kühnel, MIT`;

/** @param {string} line */
const cargo = (line) => execFileSync("cargo", line.split(" "), { cwd: root, encoding: "utf8", maxBuffer: Infinity });

/** @param {Crate} crate */
function credit({ name, version, authors, repository }) {
  const names = authors.map((author) => author.replace(/\s*<.*/, ""));
  return [`${name} v${version}`, ...names, repository].filter(Boolean).join(", ");
}

cargo("fetch --locked");
/** @type {{licenses: Licence[]}} */
const { licenses } = JSON.parse(cargo("about generate --workspace --frozen --fail -c xtask/about.toml --format json"));

/** @type {Map<string, {id: string, text: string, credits: Set<string>}>} */
const sections = new Map();
for (const { id, text, used_by } of licenses.toSorted((one, other) => other.used_by.length - one.used_by.length)) {
  // Apache-2.0 is listed only once, because all its copies have the same terms and each takes 10 KB.
  const key = id === "Apache-2.0" ? id : text.replace(/\s/g, "");
  const section = sections.get(key) ?? { id, text: text.replaceAll("\r", "").trimEnd(), credits: new Set() };
  for (const { crate } of used_by) if (crate.source) section.credits.add(credit(crate));
  if (section.credits.size > 0) sections.set(key, section);
}
const texts = [...sections.values()].map(
  ({ id, text, credits }) => `==== ${id}\n\n${[...credits].sort().join("\n")}\n\n${text}`,
);
writeFileSync(
  join(root, "pkg/THIRD-PARTY-LICENSES.txt"),
  `${[HEAD, ...texts, "==== JavaScript", notice()].join("\n\n")}\n`,
);
