// The words of the panel, and the Chinese of the core's phrases in the table.

import { inEnglish } from "../../i18n/phrase.js";
import { addWords } from "../../i18n/i18n.js";
import { textOf } from "../../lib/files.js";
import english from "../../locale/en.failures.js";

/** @import { Phrase } from "../../i18n/phrase.js" */

let inChinese = inEnglish;

/**
 * Loads the Chinese for the core's phrases in the table. Single words in their placeholders are always names or
 * numbers, so they are not translated.
 */
export async function loadChinese() {
  const { Translator, tableOf } = await import("../../i18n/messages.js");
  const translator = new Translator(await tableOf("failures", textOf));
  inChinese = (phrase) => translator.translated(phrase, () => true);
  return inChinese;
}

addWords(english, async () => (await Promise.all([import("../../locale/zh.failures.js"), loadChinese()]))[0]);

/** @param {import("../../run/app.js").App} app @param {Phrase} phrase */
export const failureText = (app, phrase) => (app.language === "zh" ? inChinese : inEnglish)(phrase);
