// The round trips of a scenario's text that the core rounds.

import { roundingNotes as notesOf } from "../../pkg/consensus_playground.js";
import { phrased } from "./phrased.js";

/** The core's notes. A text without a fraction fetches no module for them. @param {string} text */
export async function roundingNotes(text) {
  return /\brtt\s.*\.\d/.test(text) ? phrased(() => notesOf(text)) : [];
}

/** @param {{translated(phrase: import("../i18n/phrase.js").Phrase): string, toast(text: string): void}} page @param {string} text */
export async function noteRounding(page, text) {
  for (const note of await roundingNotes(text)) page.toast(page.translated(note));
}
