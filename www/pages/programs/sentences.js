// The sentences of a recording in the page's language. Their Chinese is found by their keys; a checker's explanation
// within one comes with the templates of its parts, and is translated as the main page translates the core.

import { learn, lookUp } from "../../i18n/i18n.js";

/** @typedef {import("./recording.js").Event} Event */
/** @typedef {Pick<import("../../run/page.js").Page, "language" | "t" | "say">} Page */

/** The sentence of an event, translated if it has a phrase. @param {Page} page @param {Event} event */
export function sentenceOf(page, { text = "", phrase }) {
  let values = phrase?.values;
  if (values?.wordings) values = { ...values, why: explanation(page, values) };
  return lookUp(page.language, `reason.trace.${phrase?.key}`, values) ?? text;
}

/** @param {Page} page @param {Record<string, string>} values */
function explanation(page, { why, wordings }) {
  try {
    learn({ wordings: new Map(Object.entries(JSON.parse(wordings))) });
    return lookUp(page.language, `reason.${why}`) ?? page.say(why);
  } catch {
    // A file may hold anything here; its English is still right.
    return why;
  }
}

/**
 * The sentences of a verdict, after its result. The earliest recordings name none.
 * @param {Page} page
 * @param {Event[]} events
 */
export function verdictOf(page, events) {
  const results = events.map(resultOf);
  const result = /** @type {const} */ (["failed", "undecided", "passed"]).find((one) => results.includes(one));
  const sentences = events.map((event) => sentenceOf(page, event).replace(/[^.?。？]$/, "$&."));
  return result ? [page.t(`programs.${result}`), ...sentences] : sentences;
}

/** The result that an event names, if it is of a verdict. @param {Event} event */
export function resultOf({ do: kind, holds, phrase }) {
  if (holds !== undefined) return holds ? "passed" : "failed";
  return kind === "verdict" && phrase ? "undecided" : null;
}
