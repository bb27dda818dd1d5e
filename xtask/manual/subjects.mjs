// The subjects' declarations, as far as the manual needs them.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../replace.mjs";
import { subjectPage } from "./links.mjs";

/**
 * Reads a JSON file. `TextDecoder` is used because it drops a byte order mark.
 * @param {string} path from the root
 */
export const readJson = (path) => JSON.parse(new TextDecoder().decode(readFileSync(join(root, path))));

/** @type {import("../../www/core/search-terms.js").Terms} */
export const gallery = readJson("pkg/words/terms.json");

export const subjects = gallery.families.flatMap((family) => family.subjects);

/** @param {string} id @returns {{summary?: string, harms?: Record<string, {run: string, expect: string}>}} */
export function declarationOf(id) {
  const paths = ["content/subjects", "src/protocols", "crates/modules"].map((home) => `${home}/${id}/subject.json`);
  return readJson(paths.find((path) => existsSync(join(root, path))) ?? paths[0]);
}

/** Gives each new subject a short page, which its author can then extend. */
export function startMissingPages() {
  for (const { id, name, about, picture } of subjects) {
    const path = join(root, subjectPage(id));
    const figure = `<consensus-playground scenario="${picture.scenario}" at="${picture.at}"></consensus-playground>`;
    const blocks = [`# ${name.en}`, about.en, figure, "<!-- generated: protocols -->", "<!-- /generated -->\n"];
    if (!existsSync(path)) writeFileSync(path, blocks.join("\n\n"));
  }
}
