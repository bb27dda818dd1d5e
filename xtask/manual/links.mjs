// The links of Markdown files, and the place of each linked file in the manual.
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { root } from "../replace.mjs";

export const SUMMARY = "docs/SUMMARY.md";

/** Code is matched first, so that what looks like a link in it is skipped. */
const CODE_OR_LINK = /(`+)[^]*?(?<!`)\1(?!`)|\]\(([^)\s?#]*)([^)\s]*)\)/g;

/**
 * @typedef {object} Link A link within the repository.
 * @property {string} file The target, from the root.
 * @property {string} suffix Its query and fragment.
 */

/**
 * The text with the target of each relative link replaced.
 * @param {string} page its path from the root @param {string} text @param {(link: Link) => string} replace
 */
export const withLinks = (page, text, replace) =>
  text.replace(CODE_OR_LINK, (whole, code, path, suffix) => {
    if (code || /^[a-z]+:/.test(path)) return whole;
    return `](${replace({ file: path ? posix.join(posix.dirname(page), path) : page, suffix })})`;
  });

/** The relative links of a page. @param {string} page its path from the root */
export function linksOf(page, text = readFileSync(join(root, page), "utf8")) {
  /** @type {Link[]} */
  const links = [];
  withLinks(page, text, (link) => (links.push(link), ""));
  return links;
}

/** The pages of the manual, as paths from the root. */
export const chapters = () => linksOf(SUMMARY).map(({ file }) => file);

/** A file's path in the book: `docs/a/b.md` is `a/b.md`, and `tests/benches/README.md` is `benches/index.md`. @param {string} file */
export const placeOf = (file) =>
  file
    .replace(/^(docs|tests(?=\/benches))\//, "")
    .replace(/README\.md$/, "index.md")
    .replace(/^(ARCHITECTURE|CHANGELOG|CONTRIBUTING)/, (name) => name.toLowerCase());

/** The page of a subject of the gallery, as a path from the root. @param {string} id */
export const subjectPage = (id) =>
  id === "raft-rs" ? "docs/raft-rs.md" : `docs/protocols/${id.replaceAll("_", "-")}.md`;
