// A full-text index. MiniSearch ranks the hits; this file adds how much of the query each hit accounts for.

import { sum } from "../../drawing/geometry.js";
import { MiniSearch } from "../../vendor/minisearch.js";
import { pairsOf, tokensOf } from "./tokens.js";

/**
 * @import { Token } from "./tokens.js"
 * @typedef {{id: string, boost: number} & Partial<Record<keyof typeof BOOSTS, string>>} Document
 * @typedef {{id: string, score: number, coverage: number}} Hit `coverage` is from 0 to 1
 * @typedef {{text: string, kind: "word" | "character", terms: string[]}} Unit with those of its terms that are indexed
 */

const BOOSTS = { title: 2.5, names: 2, said: 2, about: 1, text: 0.5 };
/** The size of each unit of a query, in words. A Chinese word has about two characters. */
const SIZES = { word: 1, character: 0.5 };
/**
 * The weight of an unknown unit, relative to a word that a single document has. An unknown word often names a topic that
 * is not covered, whereas unknown Chinese characters are mostly ordinary words.
 */
const UNKNOWN_WEIGHTS = { word: 1.5, character: 0.3 };
/** A query has no hits if this share of it is unknown. */
const UNKNOWN_SHARE_MAX = 0.5;
/** A word that a document only mentions in its `text` counts this much towards the coverage. */
const MENTION_SHARE = 0.5;
/** The boost of two English words that follow each other in both query and document. */
const PAIR_BOOST = 0.5;

/**
 * Returns the total size of some units of a query, in words.
 * @param {Unit[]} units
 */
export const sizeOf = (units) => sum(units.map(({ kind }) => SIZES[kind]));

/** @param {string} text @param {string} [field] */
function tokenize(text, field) {
  const lines = text.split("\n").map(tokensOf);
  return lines.flatMap((tokens) => [
    ...tokens.flatMap(({ terms }) => terms),
    ...(field === "text" ? [] : pairsOf(tokens)),
  ]);
}

export class SearchIndex {
  #index = new MiniSearch({
    fields: Object.keys(BOOSTS),
    storeFields: ["boost"],
    tokenize,
    processTerm: (term) => term,
    searchOptions: {
      tokenize: (term) => [term],
      boost: BOOSTS,
      boostTerm: (term) => (term.includes(" ") ? PAIR_BOOST : 1),
      boostDocument: (_id, _term, stored) => Number(stored?.boost),
    },
  });

  /** @param {Document[]} documents */
  constructor(documents) {
    this.#index.addAll(documents);
  }

  /** The number of documents with a term. @param {string} term */
  count(term) {
    return this.#index.search(term).length;
  }

  /** @param {Token[]} tokens @returns {Hit[]} the best first */
  search(tokens) {
    const units = tokens.flatMap((token) => unitsOf(token, (term) => this.count(term) > 0));
    const unknown = units.filter(({ terms }) => terms.length === 0);
    if (sizeOf(unknown) >= UNKNOWN_SHARE_MAX * sizeOf(units)) return [];
    const weights = new Map(units.flatMap(({ terms }) => terms).map((term) => [term, this.#weight(this.count(term))]));
    /** @param {(term: string) => number} shareOf the part of a term's weight that counts */
    const weigh = (shareOf) => {
      const weightOf = (/** @type {string} */ term) => shareOf(term) * (weights.get(term) ?? 0);
      return sum(units.map(({ kind, terms }) => SIZES[kind] * Math.max(0, ...terms.map(weightOf))));
    };
    const total = weigh(() => 1) + this.#weight(1) * sum(unknown.map(({ kind }) => UNKNOWN_WEIGHTS[kind]));
    return this.#index.search({ queries: [...weights.keys(), ...pairsOf(tokens)] }).flatMap(({ id, score, match }) => {
      const shareOf = (/** @type {string} */ term) =>
        match[term]?.some((field) => field !== "text") ? 1 : match[term] ? MENTION_SHARE : 0;
      const isOnlyMentioned = Object.keys(match).every((term) => shareOf(term) < 1);
      return isOnlyMentioned ? [] : [{ id, score, coverage: weigh(shareOf) / total }];
    });
  }

  /** The inverse document frequency. @param {number} count of documents with a term */
  #weight(count) {
    return Math.log(1 + this.#index.documentCount / count);
  }
}

/**
 * Splits a token into the units by which coverage is measured: a word, or each character of Chinese text. A character's
 * terms are the two character pairs that contain it.
 * @param {Token} token @param {(term: string) => boolean} isKnown @returns {Unit[]}
 */
export function unitsOf({ text, terms, isChinese }, isKnown) {
  if (!isChinese) return [{ text, kind: "word", terms: terms.filter(isKnown) }];
  return text.split("").map((character, at) => ({
    text: character,
    kind: "character",
    terms: terms.slice(Math.max(0, at - 1), at + 1).filter(isKnown),
  }));
}
