// Tells the user when the core rounds a fractional round-trip time in a scenario's text.

import { roundingNotes as notesOf } from "../../pkg/consensus_playground.js";
import { phrased } from "./phrased.js";

/**
 * The core's notes on the round-trip times that it rounds. If the text has no fractional one, the core is not called,
 * so no module is fetched.
 * @param {string} text
 */
export async function roundingNotes(text) {
  return /\brtt\s.*\.\d/.test(text) ? phrased(() => notesOf(text)) : [];
}

/** @param {{translated(phrase: import("../i18n/phrase.js").Phrase): string, toast(text: string): void}} page @param {string} text */
export async function noteRounding(page, text) {
  for (const note of await roundingNotes(text)) page.toast(page.translated(note));
}
