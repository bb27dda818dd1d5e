// A text for people as the core gives it to a translator: its English, and the parts from which it was made.

/**
 * @typedef {object} Parts
 * @property {string} english
 * @property {string} [template] the key of its translation, with numbered holes
 * @property {string} [separator] between the values of a list, which has no template
 * @property {Phrase[]} [values]
 * @property {boolean} [isName] a name of the protocol, which is translated even if a client's key is spelled alike
 * @property {Phrase} [full] the text that this one shortens
 *
 * @typedef {Parts | string} Phrase among the values of another phrase, a string is a number or a user's data
 */

/** @param {Phrase} phrase */
export const inEnglish = (phrase) => (typeof phrase === "string" ? phrase : phrase.english);

/**
 * Asks the core for an answer that has phrases in place of English strings.
 * @template T
 * @param {{answerInPhrases(isOn: boolean): boolean}} core the generated class `Playground`
 * @param {() => T} ask
 */
export function inPhrases(core, ask) {
  const before = core.answerInPhrases(true);
  try {
    return ask();
  } finally {
    core.answerInPhrases(before);
  }
}
