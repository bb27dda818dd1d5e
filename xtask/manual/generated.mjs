// Puts generated text into a page that is otherwise handwritten.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../replace.mjs";

const END = "<!-- /generated -->";

/**
 * The page's text, with `content` between the markers of this name.
 * @param {string} page its path from the root @param {string} name @param {string} content
 */
export function withGenerated(page, name, content, text = readFileSync(join(root, page), "utf8")) {
  const marker = `<!-- generated: ${name} -->`;
  const start = text.indexOf(marker);
  const end = text.indexOf(END, start);
  if (start < 0 || end < 0) throw new Error(`${page}: expected ${marker}, followed by ${END}`);
  return `${text.slice(0, start)}${marker}\n\n${content}\n\n${text.slice(end)}`;
}
