// The reasons for which a consistency checker leaves a history undecided.

import { addWords, lookUp } from "./i18n.js";

addWords({}, () => import("../locale/zh.history.js"));

/**
 * A reason in the page's language.
 * @param {Pick<import("../run/page.js").Page, "language" | "say">} page
 * @param {string} why
 */
export const reasonWords = (page, why) => lookUp(page.language, `reason.${why}`) ?? page.say(why);
