// Fetches the module of the core that describes steps in sentences, and the Chinese translations of those sentences.

import { fetchPart } from "../core/engine.js";
import { addWords, fetchWords } from "../i18n/i18n.js";
import { textOf } from "../lib/files.js";

addWords({}, async () => {
  const { addFallback, tableOf } = await import("../i18n/messages.js");
  addFallback(await tableOf("sentence", textOf));
  return { default: {} };
});

/** If only the Chinese cannot be fetched, sentences are in English. @param {{language: "en" | "zh"}} page */
export async function loadSentences({ language }) {
  await Promise.all([fetchPart("sentence"), fetchWords(language).catch(() => {})]);
}
