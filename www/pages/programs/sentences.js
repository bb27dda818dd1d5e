// The sentences of a recording in the page's language. Their Chinese is found by their keys; a checker's explanation
// within one comes with the templates of its parts, and is translated as the main page translates the core.

import { lookUp } from "../../i18n/i18n.js";
import { reasonWords } from "../../i18n/reasons.js";

/** @typedef {import("./recording.js").Event} Event */
/** @typedef {Pick<import("../../run/page.js").Page, "language" | "t" | "translated">} Page */

/** The sentence of an event, translated if it has a phrase. @param {Page} page @param {Event} event */
export function sentenceOf(page, { text = "", phrase }) {
  let values = phrase?.values;
  if (values?.wordings) values = { ...values, why: explanation(page, values) };
  return lookUp(page.language, `reason.trace.${phrase?.key}`, values) ?? text;
}

/** @param {Page} page @param {Record<string, string>} values */
function explanation(page, { why, wordings }) {
  try {
    return reasonWords(page, recordedPhrase(why, new Map(Object.entries(JSON.parse(wordings)))));
  } catch {
    // A file may hold anything here; its English is still right.
    return why;
  }
}

/**
 * A recording stores a phrase as a table from the English of each part to its template and values.
 * @param {string} english
 * @param {Map<string, string[]>} wordings
 * @returns {import("../../i18n/phrase.js").Phrase}
 */
function recordedPhrase(english, wordings) {
  const [template, ...values] = wordings.get(english) ?? [];
  if (template !== undefined) return { english, template, values: values.map((it) => recordedPhrase(it, wordings)) };
  if (!english.includes(", ")) return { english };
  return { english, separator: ", ", values: english.split(", ").map((it) => recordedPhrase(it, wordings)) };
}

/**
 * An event's sentence with a capital and a full stop, which the command line leaves out after its own words.
 * @param {Page} page @param {Event} event
 */
export function fullSentenceOf(page, event) {
  const text = sentenceOf(page, event).replace(/[^.?!。？！]$/, "$&.");
  // A name or a value keeps its case.
  const names = [event.node, ...Object.values(event.phrase?.values ?? {})];
  return text.replace(/^[a-z]+(?=[ ,:])/, (word) =>
    names.includes(word) ? word : word[0].toUpperCase() + word.slice(1),
  );
}

/** The worst result of a verdict's events. The earliest recordings name none. @param {Event[]} events */
export function worstOf(events) {
  const results = events.map(resultOf);
  return /** @type {const} */ (["failed", "undecided", "passed"]).find((one) => results.includes(one));
}

/** The result that an event names, if it is of a verdict. @param {Event} event */
export function resultOf({ do: kind, holds, phrase }) {
  if (holds !== undefined) return holds ? "passed" : "failed";
  return kind === "verdict" && phrase ? "undecided" : null;
}
