// Adds posters to a version of the site: `node xtask/posters.mjs PKG OUT [ID…]` writes those of these runs, or of all,
// and the scripts of the folder PKG that then look for them.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { POSTER_SCRIPTS, builtInRuns, postersOf, withPosters } from "../npm/posters.js";

const [pkg, out, ...ids] = process.argv.slice(2);
const runs = builtInRuns().filter((id) => ids.length === 0 || ids.includes(id));
const scripts = POSTER_SCRIPTS.map((path) => [
  path,
  withPosters(readFileSync(join(pkg, relative("pkg", path)), "utf8")),
]);
for (const [path, content] of [...scripts, ...(await postersOf(runs))]) {
  mkdirSync(dirname(join(out, path)), { recursive: true });
  writeFileSync(join(out, path), content);
}
