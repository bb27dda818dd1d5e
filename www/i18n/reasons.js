// The reasons for a consistency checker's verdict.

import { addWords, lookUp } from "./i18n.js";

addWords({}, () => import("../locale/zh.history.js"));

/**
 * A reason in the page's language. A checker's own words are phrases, so any other word is from the history.
 * @param {{language: import("./i18n.js").Language, say(text: string, isData: () => boolean): string}} page
 * @param {string} why
 */
export const reasonWords = (page, why) => lookUp(page.language, `reason.${why}`) ?? page.say(why, () => true);
