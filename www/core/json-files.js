// The site's JSON files.

import { textOf } from "../lib/files.js";

/** @param {string} path below the root */
export async function jsonOf(path) {
  const text = await textOf(path);
  if (text === null) throw new Error(`${path} is missing`);
  return JSON.parse(text);
}

/**
 * A function that fetches a file once, and again after a failure.
 * @param {string} path below the root
 */
export function keptJson(path) {
  /** @type {Promise<any> | null} */
  let coming = null;
  return () => {
    coming ??= jsonOf(path);
    coming.catch(() => (coming = null));
    return coming;
  };
}

/**
 * Fetches the list of built-in scenarios, in the recommended order for a learner.
 * @type {() => Promise<import("./types.js").ScenarioEntry[]>}
 */
export const scenarioList = keptJson("pkg/scenarios.json");

/** The gallery's pictures as SVG, by subject. @type {() => Promise<Record<string, string>>} */
export const thumbnailTable = keptJson("pkg/thumbnails.json");

/** The topics of the answers, each with the questions that the gallery lists under its name. */
export const topicList = keptJson("pkg/questions.json");
