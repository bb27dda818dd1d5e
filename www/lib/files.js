// Fetches the page's files: modules of the core, scenarios and their list. Where they
// all lie in the same file as the page, or where a bundler puts them, other ways take the place of these
// (www/single-file/).

import { ROOT } from "./root.js";

/**
 * A module of the core.
 * @param {string} path below the root
 */
export async function compiled(path) {
  const answer = checked(await fetched(path));
  // Some servers call it something else.
  if (!answer.headers.get("content-type")?.startsWith("application/wasm"))
    return WebAssembly.compile(await answer.arrayBuffer());
  return WebAssembly.compileStreaming(answer);
}

/**
 * A text; null where there is none of that name.
 * @param {string} path below the root
 */
export async function textOf(path) {
  const answer = await fetched(path);
  if (answer.status === 404) return null;
  const text = await checked(answer).text();
  // Some servers answer with a page where they have no file.
  return answer.headers.get("content-type")?.includes("html") ? null : text;
}

/** A cache may remember that something was not there, while its version was being put up. @param {string} path */
async function fetched(path) {
  const address = new URL(path, ROOT);
  const answer = await fetch(address);
  return answer.ok ? answer : fetch(address, { cache: "reload" });
}

/** @param {Response} answer */
function checked(answer) {
  if (!answer.ok) throw new Error(`${new URL(answer.url).pathname}: ${answer.status}`);
  return answer;
}
