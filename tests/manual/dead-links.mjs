// Finds the links of built pages that lead to no file or no anchor.
import { readFileSync, statSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";

/** The addresses that a page names, resolved. Tags in code are escaped, so they do not match. */
export const addressesOf = (page, html = readFileSync(page, "utf8")) =>
  [...html.matchAll(/<\w+ [^<>]*?\b(?:href|src)="([^"]*)"/g)]
    .map(([, address]) => new URL(address.replaceAll("&amp;", "&"), pathToFileURL(page)))
    .filter(({ protocol }) => protocol === "file:");

export function isDead(address) {
  const file = fileURLToPath(address);
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return true;
  // A fragment of the playground's own pages is a share link, which `check` replays.
  if (!address.hash || !address.pathname.includes("/manual/")) return false;
  return !readFileSync(file, "utf8").includes(` id="${decodeURIComponent(address.hash.slice(1))}"`);
}
