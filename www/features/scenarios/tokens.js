// Splits English and Chinese text into the terms that the search compares.

import { stemmer } from "../../vendor/minisearch.js";
import { STOP_WORDS, SYNONYMS, VARIANTS } from "./vocabulary.js";

/**
 * A word, or a stretch of Chinese between two stop words.
 * @typedef {{text: string, terms: string[], isChinese: boolean}} Token
 */

const HAN = /\p{Script=Han}/u;
const WORD = /\p{Script=Han}+|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu;
/** The apostrophe is often mistyped or left out. */
const NEGATION = /\w+n['’"`´]t\b|\b(?:is|are|was|do|does|did|ca|wo|could|should|would)nt\b/g;
const SYNONYM = new RegExp([...SYNONYMS.keys()].toSorted((one, other) => other.length - one.length).join("|"), "g");
const segmenter = Intl.Segmenter && new Intl.Segmenter("zh", { granularity: "word" });
/** Firefox has no segmenter before version 125. A single character may be part of a term, so most of those stay. */
const SURE_STOP_WORD = new RegExp(
  [...STOP_WORDS]
    .filter((word) => HAN.test(word) && (word.length > 1 || "的了吗呢吧啊呀是和与或我你".includes(word)))
    .toSorted((one, other) => other.length - one.length)
    .join("|"),
  "g",
);

/** @param {string} word in lower case */
const stemOf = (word) => stemmer(VARIANTS.get(word) ?? word);

/** @param {string} text @returns {Token[]} */
export function tokensOf(text) {
  const plain = text
    .normalize("NFKC")
    .toLowerCase()
    .replaceAll(NEGATION, "")
    .replaceAll(SYNONYM, (word) => SYNONYMS.get(word) ?? word)
    // Join the name “OR-set” into one word, because “or” alone is a stop word.
    .replaceAll(/\bor[- ]set/g, "orset");
  return (plain.match(WORD) ?? []).flatMap((word) => {
    if (HAN.test(word)) return chineseTokens(word);
    return STOP_WORDS.has(word) ? [] : [{ text: word, terms: [stemOf(word)], isChinese: false }];
  });
}

/** The segmenter joins some stop words, as in 要有. @param {string} word */
const isStopWord = (word) => STOP_WORDS.has(word) || word.split("").every((character) => STOP_WORDS.has(character));

/**
 * The segmenter finds the stop words. Its dictionary lacks technical terms such as 脑裂 and 幂等, and splits them
 * depending on their context, so the rest is compared by overlapping pairs of characters.
 * @param {string} text
 * @returns {Token[]}
 */
function chineseTokens(text) {
  const spaced = segmenter
    ? [...segmenter.segment(text)].map(({ segment }) => (isStopWord(segment) ? " " : segment)).join("")
    : text.replaceAll(SURE_STOP_WORD, " ");
  return (spaced.match(/\S{2,}|锁/g) ?? []).map((stretch) => ({
    text: stretch,
    terms: Array.from({ length: Math.max(1, stretch.length - 1) }, (_, at) => stretch.slice(at, at + 2)),
    isChinese: true,
  }));
}

/** A term for each two words that follow each other, such as “replication lag”. @param {Token[]} tokens */
export const pairsOf = (tokens) =>
  tokens
    .slice(1)
    .flatMap((token, at) =>
      token.isChinese || tokens[at].isChinese ? [] : `${tokens[at].terms[0]} ${token.terms[0]}`,
    );
