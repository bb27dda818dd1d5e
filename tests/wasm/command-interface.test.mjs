// The options of `render` and `export`, which also update the files that they wrote in a former release.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { assertGolden } from "../interfaces/golden.mjs";

const OUTPUTS = "tests/stored/outputs";
const MANIFEST = "consensus-playground-export.json";
const RENDERED = [
  "IN/sites.txt --at 300ms --view circle --lang zh --theme dark --width 400 --height 300 --output OUT/a.svg",
  "IN/module.txt --module tests/stored/links/election-v1.wasm --at 3 --view lanes --theme light --animate -o OUT/a.svg",
  "IN/moves.txt --slides --view figure --lang en -o OUT/talk.svg",
  "compare.html?ready=commit -o OUT/a.svg",
  "no-such-scenario -o OUT/a.svg",
];
/** The commands that wrote the samples in OUTPUTS. */
const SAMPLED = [
  "IN/notes.md --format svg --site https://example.org/ -o OUT/copy.md",
  "IN/unmet.txt --width 320 --height 200 -o OUT/picture.png",
  "IN/unmet.txt --width 320 --height 200 -o OUT/picture.pdf",
];

/** @param {import("node:test").TestContext} context */
function emptyFolder(context) {
  const folder = mkdtempSync(join(tmpdir(), "playground-commands-"));
  context.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** @param {string} line @param {string} folder replaces OUT */
function run(line, folder) {
  const words = line.split(" ").map((word) => word.replace(/^IN/, "tests/stored/files").replace(/^OUT/, folder));
  return spawnSync(process.execPath, ["npm/cli.js", ...words], { encoding: "utf8" });
}

test("render keeps its options, its exit statuses, and the names and widths of its pictures", (context) => {
  const facts = RENDERED.flatMap((line) => {
    const folder = emptyFolder(context);
    const { status } = run(`render ${line}`, folder);
    const widthOf = (name) => /<svg[^>]* width="(\d+)/.exec(readFileSync(join(folder, name), "utf8"))[1];
    const written = readdirSync(folder).map((name) => `${line} writes ${name}, ${widthOf(name)} wide`);
    return [`${line} exits ${status}`, ...written];
  });
  assertGolden("render", facts);
});

for (const version of readdirSync(OUTPUTS)) {
  test(`render replaces the files that ${version} drew`, (context) => {
    const [folder, sample] = [emptyFolder(context), join(OUTPUTS, version, "render")];
    cpSync(sample, folder, { recursive: true });
    for (const line of SAMPLED) {
      const { status, stderr } = run(`render ${line} --theme dark`, folder);
      assert.equal(status, 0, stderr);
    }
    assert.deepEqual(readdirSync(folder), readdirSync(sample));
    for (const name of readdirSync(sample).filter((file) => !file.endsWith(".md")))
      assert.ok(!readFileSync(join(folder, name)).equals(readFileSync(join(sample, name))), name);
  });

  test(`export updates a site of ${version}, and keeps the addresses that pages name`, (context) => {
    const folder = emptyFolder(context);
    cpSync(join(OUTPUTS, version, "export"), folder, { recursive: true });
    const { status, stderr } = run("export OUT", folder);
    assert.equal(status, 0, stderr);
    const owned = Object.keys(JSON.parse(readFileSync(join(folder, MANIFEST), "utf8")).sha256);
    const named = /^((embed\/)?\w+\.html|pkg\/embed\/(auto|element|loader)\.js|pkg\/manual\/index\.html)$/;
    const addresses = owned.filter((path) => named.test(path) && existsSync(join(folder, path)));
    assertGolden("export", addresses);
  });
}
