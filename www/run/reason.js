// The reason of a violation, in words.

/** @typedef {import("../../src/page/types.js").Phrase} Phrase */

/** The template of a reason that is a sentence followed by the values of variables. */
const WITH_STATE = "{0} State: {1}.";

/** @param {Phrase} phrase @returns {string} */
const english = (phrase) =>
  typeof phrase === "string" ? phrase : phrase.template.replace(/\{(\d)\}/g, (_, hole) => english(phrase.values[hole]));

/**
 * Why an invariant is false: the sentence, and apart from it the state that it is about, if the reason has any.
 * @param {{say: (english: string) => string}} app
 * @param {import("../core/types.js").Check["violated"] | undefined} violated
 */
export function reasonOf(app, violated) {
  const said = violated?.said;
  if (typeof said !== "object" || said.template !== WITH_STATE) return { why: violated?.why ?? "", state: "" };
  // Variables keep the names and the notation of their source.
  const [why, state] = said.values.map(english);
  return { why: app.say(why), state };
}
