// The reasons for a consistency checker's verdict.

import { inEnglish } from "./phrase.js";
import { addWords, lookUp } from "./i18n.js";

/** @import { Phrase } from "./phrase.js" */

addWords({}, () => import("../locale/zh.history.js"));

/**
 * A reason in the page's language. A checker's own words are phrases, so any other word is from the history.
 * @param {{language: import("./i18n.js").Language, translated(phrase: Phrase, isData: () => boolean): string}} page
 * @param {Phrase} why
 */
export const reasonWords = (page, why) =>
  lookUp(page.language, `reason.${inEnglish(why)}`) ?? page.translated(why, () => true);
