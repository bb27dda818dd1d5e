// The round trips of a scenario's text that the core rounds.

import { roundingNotes as notesOf } from "../../pkg/consensus_playground.js";
import { callCoreAsync } from "./engine.js";

/** The core's notes, in English. A text without a fraction fetches no module for them. @param {string} text */
export async function roundingNotes(text) {
  return /\brtt\s.*\.\d/.test(text) ? callCoreAsync(() => notesOf(text)) : [];
}

/** @param {{say(text: string): string, toast(text: string): void}} page @param {string} text */
export async function noteRounding(page, text) {
  for (const note of await roundingNotes(text)) page.toast(page.say(note));
}
