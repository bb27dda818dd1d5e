// The reasons for which a consistency checker leaves a history undecided.

import { addWords, lookUp } from "./i18n.js";

addWords({}, () => import("../locale/zh.history.js"));

/**
 * A reason in the page's language.
 * @param {{language: import("./i18n.js").Language, say(text: string): string}} page
 * @param {string} why
 */
export const reasonWords = (page, why) => lookUp(page.language, `reason.${why}`) ?? page.say(why);
