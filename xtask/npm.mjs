// Fills a folder with the npm package as it is published: `node xtask/npm.mjs OUT [SITE [REPOSITORY]]`. That is what
// npm installs from the repository, by the same package.json, and the script with everything inside, which is too
// large to commit. SITE is the address of a playground that others can open: without it an embedded run has no link.

import { execFileSync, execSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { lettersOf, packedFiles } from "./letters.mjs";
import { isEmbedded } from "./npm-assets.mjs";
import { EMBEDDED, glue, licensed, linksTo, replacing, root, shared } from "./replace.mjs";

const [out, site = "", repository = ""] = process.argv.slice(2);
const GLUE = join(root, "pkg/consensus_playground.js");
/** @param {string} from */
const copy = (from, to = from) => cpSync(join(root, from), join(out, to));

const [{ files }] = Object.values(JSON.parse(execSync("npm pack --dry-run --json", { cwd: root, encoding: "utf8" })));
for (const { path } of files) copy(path);
copy("npm/README.md", "README.md");

const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
delete manifest.private;
delete manifest.devDependencies;
if (site) manifest.homepage = site;
if (repository) manifest.repository = { type: "git", url: `git+${repository.replace(/(\.git)?\/?$/, ".git")}` };
// `sideEffects` is set only in the published package. In the checkout it would also apply to www/, and esbuild would
// drop imports from the page.
manifest.sideEffects = ["**/auto.js", "**/element.js", "**/loader.js", "**/*node.js", "**/shared*.js"];
writeFileSync(join(out, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);

execFileSync(process.execPath, [join(root, "xtask/bundle.mjs"), GLUE, join(out, "pkg/npm"), "npm", site]);
execFileSync(process.execPath, [join(root, "xtask/render-bundle.mjs"), GLUE, join(out, "pkg/render"), site]);
// These two paths must keep working, because existing pages refer to them.
copy("pkg/embed/loader.js", "embed/loader.js");
writeFileSync(join(out, "embed/auto.js"), 'import "../pkg/npm/auto.js";\n');
writeFileSync(join(out, "embed/element.js"), 'export * from "../pkg/npm/element.js";\n');

const packed = Object.fromEntries([...packedFiles(isEmbedded)].map(lettersOf));
const inline = await build({
  ...shared,
  format: "esm",
  entryPoints: ["www/embed/element.js"],
  plugins: [
    replacing({
      ...glue(GLUE),
      ...EMBEDDED,
      "www/lib/root.js": () => linksTo(site),
      "www/lib/files.js": "www/single-file/files.js",
      "www/single-file/packed.js": () =>
        `const FILES = ${JSON.stringify(packed)}; export const lettersOf = (path) => FILES[path] ?? null;`,
    }),
  ],
});
writeFileSync(join(out, manifest.exports["./inline"].default), licensed(inline)[0][1]);
