// The built manual: it is up to date, complete, and no link in it or to it is dead.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { isCrateFile } from "../../npm/crate-files.js";
import { pathToFileURL } from "node:url";
import { SUMMARY, chapters, linksOf, placeOf } from "../../xtask/manual/links.mjs";
import { root } from "../../xtask/replace.mjs";
import { BINARY, siteFolder } from "../browser/files.mjs";
import { addressesOf, isDead } from "./dead-links.mjs";

process.chdir(root);
const BOOK = "pkg/manual";
const read = (file) => readFileSync(file, "utf8");
const filesBelow = (folder, name = /./) =>
  readdirSync(folder, { recursive: true })
    .map((path) => join(folder, path))
    .filter((path) => name.test(path) && statSync(path).isFile())
    .sort();
const SOURCES = ["content", "crates", "docs", "examples", "npm", "src", "tests", "www", "xtask"];
const sources = (name) => [
  ...readdirSync(".").filter((path) => name.test(path)),
  ...SOURCES.flatMap((folder) => filesBelow(folder, name)),
];
const addresses = (book) => filesBelow(book, /\.html$/).flatMap((page) => addressesOf(page).map((to) => [page, to]));

function succeeds(program, ...values) {
  const { status, stdout, stderr } = spawnSync(program, values, { encoding: "utf8" });
  assert.equal(status, 0, stdout + stderr);
}

test("the generated parts of docs/ are up to date @short", () => {
  succeeds(process.execPath, "xtask/manual/generate.mjs", "--check");
});

test("pkg/manual has the checksum of docs/ @short", () => {
  succeeds(process.execPath, "xtask/manual/build.mjs", BOOK, "../../", "--check");
});

test("pkg/manual is what docs/ builds", (t) => {
  const fresh = mkdtempSync(join(tmpdir(), "playground-book-"));
  t.after(() => rmSync(fresh, { recursive: true }));
  succeeds(process.execPath, "xtask/manual/build.mjs", fresh, "../../");
  const names = (folder) => filesBelow(folder).map((path) => path.slice(folder.length));
  assert.deepEqual(
    names(BOOK).filter((name) => !isCrateFile(BOOK + name)),
    names(fresh),
  );
  const outdated = names(fresh).filter((name) => !readFileSync(fresh + name).equals(readFileSync(BOOK + name)));
  assert.deepEqual(outdated, []);
});

test("the site's posters add nothing to the search, and leave every page small", () => {
  const book = join(siteFolder(), "manual");
  assert.doesNotMatch(read(join(book, "searchindex.js")), /svg\+xml|%3Csvg/);
  const pages = filesBelow(book, /\.html$/).filter((page) => read(page).includes("<picture>"));
  assert.ok(pages.length > 40);
  for (const page of pages) assert.ok(gzipSync(read(page)).length < 90_000, page);
});

test("the committed manual has live figures, but no posters @short", () => {
  const pages = filesBelow(BOOK, /\.html$/).map(read);
  assert.ok(pages.filter((page) => page.includes("<consensus-playground ")).length > 40);
  assert.equal(pages.filter((page) => page.includes("<picture>")).length, 0);
  assert.match(read(join(BOOK, "protocols/raft.html")), /<consensus-playground lang="en" scenario=/);
});

test("the table of contents lists every page of docs/ @short", () => {
  const listed = [SUMMARY, ...chapters()].filter((page) => page.startsWith("docs/"));
  // The translation of the repository's README is no page of the manual.
  assert.deepEqual([...listed, "docs/README.zh.md"].sort(), filesBelow("docs", /\.md$/));
});

test("no link of the manual is dead, in a checkout or in the site", () => {
  for (const book of [BOOK, join(siteFolder(), "manual")]) {
    const all = addresses(book);
    assert.ok(all.length > 1000, book);
    assert.deepEqual(all.filter(([, to]) => isDead(to)).map(String), []);
  }
});

test("a missing file, a missing anchor and a folder count as dead", () => {
  const links = ["page.html", "#terms", "gone.html", "page.html#gone", "css"];
  const html = links.map((to) => `<a href="${to}">`).join("");
  assert.deepEqual(addressesOf(`${BOOK}/index.html`, html).map(isDead), [false, false, true, true, true]);
  assert.deepEqual(linksOf("docs/a.md", "[`a`](../b.md#c) `d[0](e)`\n```\nf[0](g)\n```\n[h](https://example.org)"), [
    { file: "b.md", suffix: "#c" },
  ]);
});

test("links into the playground name its scenarios and lessons", () => {
  for (const kind of ["scenario", "lesson"]) {
    const names = addresses(BOOK).flatMap(([, to]) => to.searchParams.getAll(kind));
    const exists = (name) => existsSync(kind === "scenario" ? `scenarios/${name}.txt` : join(siteFolder(), "l", name));
    assert.deepEqual(
      names.filter((name) => !exists(name)),
      [],
    );
  }
});

test("no link of the other documents is dead @short", () => {
  const pages = chapters();
  const leadsNowhere = ({ file, suffix }) =>
    pages.includes(file)
      ? isDead(new URL(suffix, pathToFileURL(join(BOOK, placeOf(file).replace(/md$/, "html")))))
      : !existsSync(file);
  for (const page of sources(/\.md$/).filter((path) => !pages.includes(path)))
    assert.deepEqual(linksOf(page).filter(leadsNowhere), [], page);
});

test("the pages that comments and messages name exist @short", () => {
  for (const file of sources(/\.(rs|m?js|py|toml|md)$/).filter((path) => !path.includes("/manual/")))
    for (const [page] of read(file).matchAll(/(?<![\w/])docs\/(?:(?:tutorials|protocols|internals)\/)?[\w.-]+\.md/g))
      assert.ok(existsSync(page), `${file} names ${page}`);
});

test("the runs in examples/ replay @short", () => {
  succeeds(BINARY, "check", ...filesBelow("examples", /\.(md|html)$/));
});
