// Guesses the word that an unfinished or misspelt one stands for.

import { SearchableMap } from "../../vendor/minisearch.js";

/**
 * The minimum word length for each kind of guess. Shorter words are too often abbreviations that differ in one letter,
 * or begin another word by chance.
 */
const LETTERS_MIN = { slip: 5, omission: 4, beginning: 3, half: 4, inflected: 7 };
/** The number of leading letters that are assumed to be correct, because typos are rare there. */
const RIGHT_LETTERS = 2;

export class Spelling {
  /** The number of uses of each word. @type {SearchableMap<number>} */
  #words = new SearchableMap();

  /** @param {string[]} words in lower case */
  constructor(words) {
    for (const word of words) this.#words.update(word, (count = 0) => count + 1);
  }

  /** The commonest word with this beginning. @param {string} beginning */
  completion(beginning) {
    return beginning.length < LETTERS_MIN.beginning
      ? undefined
      : this.#commonest([...this.#words.atPrefix(beginning).keys()]);
  }

  /** The two words that this one is made of, with a space between them. @param {string} word */
  halves(word) {
    for (let at = LETTERS_MIN.half; at <= word.length - LETTERS_MIN.half; at++) {
      const halves = [word.slice(0, at), word.slice(at)];
      if (halves.every((half) => this.#words.has(half))) return halves.join(" ");
    }
    return undefined;
  }

  /**
   * Returns the known word that a misspelt one most likely stands for. A long word is also tried without its ending
   * (-s, -ed or -ing).
   * @param {string} word
   */
  correction(word) {
    const bare = word.replace(/(s|ed|ing)$/, "");
    return this.#nearest(word) ?? (bare.length >= LETTERS_MIN.inflected ? this.#nearest(bare) : undefined);
  }

  /** The commonest word that differs in one letter, or in the order of two. @param {string} word */
  #nearest(word) {
    if (word.length < LETTERS_MIN.omission || /\d/.test(word)) return undefined;
    const swapped = Array.from(
      { length: word.length - 1 },
      (_, at) => word.slice(0, at) + word[at + 1] + word[at] + word.slice(at + 2),
    );
    const near = [...this.#words.fuzzyGet(word, 1).keys(), ...swapped.filter((other) => this.#words.has(other))];
    return this.#commonest(
      near.filter((other) => other.length >= LETTERS_MIN.slip && other.startsWith(word.slice(0, RIGHT_LETTERS))),
    );
  }

  /** @param {string[]} words */
  #commonest(words) {
    return words.toSorted((one, other) => (this.#words.get(other) ?? 0) - (this.#words.get(one) ?? 0)).at(0);
  }
}
