// `npx consensus-playground export`, from a small package whose files the tests can update.
// tests/browser/updates.test.mjs opens an export of the real files.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";

const MANIFEST = "site/consensus-playground-export.json";
const PAGES = ["index", "compare", "consistency", "programs", "embed/index"].map((name) => `${name}.html`);
const HOSTED = [
  ...PAGES,
  "LICENSE-MIT",
  "pkg/a.wasm",
  "pkg/b.wasm",
  "scenarios/a/b.txt",
  "pkg/course/ORDER",
  "pkg/words/a.json",
  "q/a.html",
  "pkg/scenarios.json",
];

function workspace(context) {
  const cwd = fs.mkdtempSync(join(tmpdir(), "playground-export-"));
  context.after(() => fs.rmSync(cwd, { recursive: true }));
  const write = (path, text) => {
    fs.mkdirSync(dirname(join(cwd, path)), { recursive: true });
    fs.writeFileSync(join(cwd, path), text);
  };
  for (const path of [
    ...HOSTED,
    "pkg/npm/auto.js",
    "pkg/node.js",
    "pkg/Cargo.toml",
    "pkg/manual/lib.rs",
    "pkg/page/lib.rs",
    "pkg/subjects/lib.rs",
  ])
    write(`package/${path}`, "1");
  write("package/pkg/scenarios.json", "[]");
  for (const path of ["package.json", "npm"]) fs.cpSync(path, join(cwd, "package", path), { recursive: true });
  const run = (...words) =>
    spawnSync(process.execPath, ["package/npm/cli.js", "export", ...words], { cwd, encoding: "utf8" });
  const files = () =>
    Object.fromEntries(
      fs
        .readdirSync(cwd, { recursive: true })
        .filter((path) => !path.startsWith("package") && fs.lstatSync(join(cwd, path)).isFile())
        .map((path) => [path.replaceAll("\\", "/"), fs.readFileSync(join(cwd, path), "utf8")]),
    );
  const refuses = (words, message) => {
    const before = files();
    const { status, stderr } = run(...words);
    assert.equal(status, 2);
    assert.match(stderr, message);
    assert.deepEqual(files(), before);
  };
  return { cwd, write, run, files, refuses };
}

test("an export is updated, and the user's files stay", (context) => {
  const { cwd, write, run, files } = workspace(context);
  write("site/LICENSE-MIT", "1");
  assert.equal(run("site").status, 0);
  assert.deepEqual(new Set(Object.keys(files())), new Set([MANIFEST, ...HOSTED.map((path) => `site/${path}`)]));
  assert.match(run("site").stdout, /0 written, 0 removed/);

  write("site/pkg/mine.txt", "added");
  write("site/pkg/b.wasm", "edited");
  write("package/index.html", "2");
  for (const path of ["pkg/a.wasm", "pkg/b.wasm", "LICENSE-MIT"]) fs.rmSync(join(cwd, "package", path));
  assert.match(run("site").stdout, /1 written, 1 removed/);
  assert.deepEqual(
    ["index.html", "pkg/a.wasm", "pkg/b.wasm", "pkg/mine.txt", "LICENSE-MIT"].map((path) => files()[`site/${path}`]),
    ["2", undefined, "edited", "added", "1"],
  );
});

test("nothing is written if a user's file, an edit or a link is in the way", (context) => {
  const { cwd, write, run, refuses } = workspace(context);
  write("blog/index.html", "mine");
  refuses(["blog"], /blog.index\.html\nMove them/);
  fs.mkdirSync(join(cwd, "linked"));
  fs.symlinkSync(join(cwd, "blog"), join(cwd, "linked/pkg"), "junction");
  refuses(["linked"], /linked.pkg.a\.wasm/);
  run("site");
  write("site/compare.html", "edited");
  write("package/pkg/a.wasm", "2");
  refuses(["site"], /site.compare\.html/);
  for (const text of ["notes", "{}", '{"sha256": {"../blog/index.html": []}}']) {
    write(MANIFEST, text);
    refuses(["site"], /export\.json/);
  }
});

test("bad arguments are named", (context) => {
  const { write, refuses } = workspace(context);
  write("file", "");
  for (const words of [[], [""], ["a", "b"]]) refuses(words, /expected one folder/);
  refuses(["a", "--force"], /--force/);
  refuses(["file"], /file is a file/);
  refuses(["file/below"], /cannot export to file/);
  for (const folder of ["package", "package/pkg/site"]) refuses([folder], /part of the package/);
});
