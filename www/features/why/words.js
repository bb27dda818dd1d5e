// The words of the analysis: the view's catalogue, and a table for the core's sentences that is not in the first load.

import { inEnglish } from "../../i18n/phrase.js";
import { addWords } from "../../i18n/i18n.js";
import { textOf } from "../../lib/files.js";
import english from "../../locale/en.why.js";
// Registers the Chinese of the steps' sentences.
import "../../run/sentences.js";

/** @typedef {import("../../i18n/messages.js").Translator} Translator */

/** @type {import("../../i18n/messages.js").Table | undefined} */
let table;
/**
 * Caches the analysis's translator for each run's translator.
 * @type {WeakMap<Translator, Translator>}
 */
const translators = new WeakMap();

addWords(english, async () => {
  table = await (await import("../../i18n/messages.js")).tableOf("why", textOf);
  return import("../../locale/zh.why.js");
});

/** Translates a sentence of the analysis. @param {import("../../run/app.js").App} app @param {import("../../i18n/phrase.js").Phrase} phrase */
export function analysisText(app, phrase) {
  const { translator } = app.run.playground;
  if (!translator || !table) return app.withNames(inEnglish(phrase));
  const own = translators.get(translator) ?? translator.with(table);
  translators.set(translator, own);
  return app.withNames(own.translated(phrase, () => false));
}
