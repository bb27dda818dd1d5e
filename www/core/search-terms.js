// The table of what people say: a few words on each protocol and on texts to begin with, and what finds which run.

import { textOf } from "../lib/files.js";

/**
 * @typedef {{en: string, zh: string}} Few
 * @typedef {{said: string[], shown: string[]}} Term
 * @typedef {{title: Few, runs: string[]}} Subject runs that are listed together, whatever their protocols
 * @typedef {{protocols: Record<string, Few>, texts: Record<string, Record<string, Few>>, subjects: Subject[],
 *   terms: Term[]}} Terms `texts` are those that a protocol is best begun with, by their names
 */

/** @type {Promise<Terms> | null} */
let coming = null;

/** @returns {Promise<Terms>} the protocols stand in the order in which they are best met */
export function termTable() {
  coming ??= textOf("words/terms.json").then((text) => {
    if (text === null) throw new Error("words/terms.json is missing");
    return JSON.parse(text);
  });
  coming.catch(() => (coming = null));
  return coming;
}
