// Builds the manual: `node xtask/manual/build.mjs OUT SITE_ROOT`. SITE_ROOT leads from OUT to the playground's
// index.html: `../` for dist/manual, `../../` for pkg/manual. With `--check` after them it needs no mdBook, and only
// compares the checksum that the last build left in OUT. With `--posters`, each run gets a picture to show while it
// loads. Only the site has those: in pkg/manual, every change of the drawing code would rewrite most pages.
//
// Links in docs/ are written for the repository, and some leave that folder. So mdBook gets a copy of the pages and of
// the files that they link to, with the links adjusted. Each run in the copy is checked, and becomes an element.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, posix } from "node:path";
import { isCrateFile } from "../../npm/crate-files.js";
import { root } from "../replace.mjs";
import { chineseTerms } from "./chinese-terms.mjs";
import { SUMMARY, chapters, placeOf, withLinks } from "./links.mjs";
import { mdbook } from "./mdbook.mjs";

const CHECKSUM = "checksum.txt";
/** The width of a poster: that of mdBook's text column on a wide screen and on a phone. */
const POSTER = { width: 750, narrowWidth: 350 };

const [out, siteRoot, flag] = process.argv.slice(2);
const pages = chapters();
const book = mkdtempSync(join(tmpdir(), "playground-manual-"));
process.once("exit", () => rmSync(book, { recursive: true, force: true }));

/**
 * Reports an error and continues, so that one build reports all errors.
 * @param {string} message
 */
function complain(message) {
  console.error(message);
  process.exitCode = 1;
}

/** @param {string} file */
const exists = (file) => statSync(join(root, file), { throwIfNoEntry: false })?.isFile();

/** @param {string} page */
const isChinese = (page) => page.endsWith(".zh.md");

/** @param {string} path @param {string} old @param {string} text */
const replaceIn = (path, old, text) => writeFileSync(path, readFileSync(path, "utf8").replaceAll(old, text));

/** A link's target in the book. A file that is no page is copied there. @param {string} page @param {string} file */
function target(page, file) {
  const folder = posix.dirname(placeOf(page));
  const isPlayground = /^[^/]+\.html$/.test(file);
  const [, answer] = /^content\/answers\/([^/]+)\.md$/.exec(file) ?? [];
  const site = posix.join(posix.relative(folder, "."), siteRoot);
  if (!exists(file)) complain(`${page} links to ${file}; expected a file of the repository`);
  else if (isPlayground) return posix.join(site, file);
  else if (answer) return posix.join(site, "q", `${answer}.html`);
  else if (!file.endsWith(".md")) cpSync(join(root, file), join(book, "src", placeOf(file)));
  else if (!pages.includes(file)) complain(`${page} links to ${file}; expected a page that ${SUMMARY} lists`);
  return posix.relative(folder, placeOf(file));
}

for (const page of [SUMMARY, ...pages]) {
  const text = exists(page) ? readFileSync(join(root, page), "utf8") : "";
  const copy = join(book, "src", placeOf(page));
  mkdirSync(dirname(copy), { recursive: true });
  writeFileSync(
    copy,
    withLinks(page, text, ({ file, suffix }) => target(page, file) + suffix),
  );
}
for (const name of ["book.toml", "theme"]) cpSync(join(root, "docs", name), join(book, name), { recursive: true });
replaceIn(join(book, "theme/head.hbs"), "SITE_ROOT/", siteRoot);
// The terms are written into the copy, so that the checksum covers them.
const chineseSearch = join(book, "theme/chinese-search.js");
const terms = `window.search.chineseTerms = ${JSON.stringify(chineseTerms())};`;
writeFileSync(chineseSearch, `\n${terms}\n${readFileSync(chineseSearch, "utf8")}`);

/** @param {string} name below the output folder */
const isGenerated = (name) => !isCrateFile(`pkg/manual/${name}`);

/** @param {string[]} paths of files and folders */
function hashOf(paths) {
  const hash = createHash("sha256");
  for (const top of paths) {
    const names = statSync(top).isFile() ? [""] : readdirSync(top, { recursive: true });
    for (const name of names.map((one) => one.replaceAll("\\", "/")).sort()) {
      const path = join(top, name);
      if (name !== CHECKSUM && isGenerated(name) && !name.endsWith(".DS_Store") && statSync(path).isFile())
        hash.update(`\0${name}\0`).update(readFileSync(path));
    }
  }
  return hash.digest("hex");
}

const SCRIPTS = ["xtask/manual/build.mjs", "xtask/manual/mdbook.mjs", "npm/render/markdown.js", "npm/render/markup.js"];
const inputs = hashOf([book, ...SCRIPTS.map((path) => join(root, path))]);
const checksum = () => `${inputs}\n${hashOf([out])}\n`;

if (flag === "--check") {
  if (readFileSync(join(out, CHECKSUM), "utf8") !== checksum())
    complain(`${out} was not built from the present documents; run \`cargo xtask update\``);
  process.exit();
}

const { convertMarkdown } = await import("../../pkg/render/render.js");
for (const page of pages) {
  const copy = join(book, "src", placeOf(page));
  const attributes = { lang: isChinese(page) ? "zh" : "en", theme: "auto" };
  const settings = { ...POSTER, path: page, attributes, isOpening: true, hasNoPosters: flag !== "--posters" };
  await convertMarkdown(readFileSync(copy, "utf8"), settings).then(
    ({ text }) => writeFileSync(copy, text),
    (error) => complain(`error: ${error.message}`),
  );
}

// The book is built in a separate folder, because mdBook empties its destination, and no Cargo command works while
// pkg/manual/ lacks its manifest.
const built = join(book, "built");
const { status, stderr } = spawnSync(mdbook(), ["build", book, "--dest-dir", built], {
  encoding: "utf8",
  env: { ...process.env, MDBOOK_LOG: "warn" },
});
// Warnings count as errors, because an unclosed tag, for example, hides text.
if (status !== 0 || stderr) complain(`mdBook: ${stderr}`);
if (status === 0) {
  mkdirSync(out, { recursive: true });
  for (const name of readdirSync(out).filter(isGenerated)) rmSync(join(out, name), { recursive: true });
  cpSync(built, out, { recursive: true });
  rmSync(built, { recursive: true });
  // mdBook gives all pages one language. Chinese pages need their own `lang` attribute, because browsers choose Chinese
  // glyphs by it.
  for (const page of pages.filter(isChinese))
    replaceIn(join(out, placeOf(page).replace(/md$/, "html")), "<main>", '<main lang="zh-Hans">');
  appendFileSync(join(out, "searchindex.js"), readFileSync(chineseSearch));
  rmSync(join(out, ".nojekyll"));
  if (!process.exitCode) writeFileSync(join(out, CHECKSUM), checksum());
}
