// The site's JSON files, none of which the first load needs.

import { textOf } from "../lib/files.js";

/** @param {string} path below the root */
export async function jsonOf(path) {
  const text = await textOf(path);
  if (text === null) throw new Error(`${path} is missing`);
  return JSON.parse(text);
}

/** @type {Promise<import("./types.js").ScenarioEntry[]> | null} */
let list = null;

/** The built-in scenarios, in the order in which they are best met. */
export function scenarioList() {
  list ??= jsonOf("pkg/scenarios.json");
  list.catch(() => (list = null));
  return list;
}
