// The words of the panel, and the Chinese of the core's phrases in the table.

import { inEnglish } from "../../core/phrase.js";
import { addWords } from "../../i18n/i18n.js";
import { textOf } from "../../lib/files.js";
import english from "../../locale/en.failures.js";

/** @import { Phrase } from "../../../src/page/failures.js" */

let inChinese = inEnglish;

/** In these phrases every plain value is a name or a number, so none is looked up. */
export async function loadChinese() {
  const { filled, tableOf } = await import("../../i18n/messages.js");
  const { words } = await tableOf("failures", textOf);
  inChinese = (phrase) =>
    typeof phrase === "string"
      ? phrase
      : filled(words[phrase.plural ?? phrase.template] ?? phrase.template, (hole) =>
          inChinese(phrase.values[Number(hole)]),
        );
  return inChinese;
}

addWords(english, async () => (await Promise.all([import("../../locale/zh.failures.js"), loadChinese()]))[0]);

/** @param {import("../../run/app.js").App} app @param {Phrase} phrase */
export const say = (app, phrase) => (app.language === "zh" ? inChinese : inEnglish)(phrase);
