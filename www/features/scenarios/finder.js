// Finding runs and lessons by a name or a whole question: by their own words, by the names of their subject, and by a
// table of what people call what they show.

import { likeness, piecesOf, wordsOf } from "./likeness.js";

/** @typedef {import("./catalogue.js").Entry} Entry */
/** @typedef {import("../../core/search-terms.js").Terms} Terms */
/** How much another word is like one of the query. @typedef {(word: string) => number} Like */
/** @typedef {{words: string[], shown: string[], weight: number}} Phrase */
/** The entries that have each word, with its weight there. @typedef {Map<string, Map<Entry, number>>} Vocabulary */

/** The weight of a word, by the place that it stands in. */
const PLACES = { subject: 7, title: 6, id: 5, term: 4, about: 2, family: 1 };
/** What a phrase names comes before all that have the words alone. A term chooses better than a subject's name. */
const NAMED = { term: 1000, subject: 900, family: 800 };
/** Each place further down a phrase's list counts this much less, down to the last. */
const NEXT = 10,
  LAST_PLACE = 9;
/** Whoever knows a run's own name means that run. */
const CALLED = 20;
/** Where a lesson fits about as well as a run, the run comes first. */
const LESSON = 0.8;

/**
 * Reads entries and table once; what comes back finds the entries that fit, the best first.
 * @param {Entry[]} entries
 * @param {Terms} table
 * @returns {(query: string) => Entry[]}
 */
export function finder(entries, table) {
  const phrases = phrasesOf(entries, table);
  const vocabulary = vocabularyOf(entries, table);
  const text = [...vocabulary.keys()].join(" ");
  return (query) => {
    if (query.trim() === "") return entries;
    const said = wordsOf(query).flatMap((word) => piecesOf(word, text));
    const likes = said.map((word) => likenessTo(word, !vocabulary.has(word)));
    const named = namedBy(likes, phrases);
    const name = `/${query.trim().toLowerCase().replaceAll(" ", "-")}`;
    const byWord = likes.map((like) => worthsOf(vocabulary, like));
    const scored = entries.map((entry) => {
      const worths = byWord.map((all) => all.get(entry) ?? 0);
      const called = entry.kind === "run" && entry.id.endsWith(name) ? CALLED : 0;
      const worth = (named.get(entry.id) ?? 0) + sum(worths) * (entry.kind === "lesson" ? LESSON : 1) + called;
      return { entry, worth, met: worths.filter((one) => one > 0).length };
    });
    // A question may have words that nothing has; then most of them must do.
    const needed = Math.max(Math.floor(said.length / 2) + 1, ...scored.map(({ met }) => met));
    return scored
      .filter(({ met }) => met >= needed)
      .sort((one, other) => other.worth - one.worth)
      .map(({ entry }) => entry);
  };
}

/** @param {number[]} numbers */
const sum = (numbers) => numbers.reduce((all, number) => all + number, 0);

/** @param {{name: {en: string, zh: string}, said: string[]}} named */
const namesOf = ({ name, said }) => [name.en, name.zh, ...said];

/**
 * The terms, and the names of subjects and families.
 * @param {Entry[]} entries
 * @param {Terms} table
 * @returns {Phrase[]}
 */
function phrasesOf(entries, { families, terms }) {
  const of = (/** @type {{id: string}} */ { id }) =>
    entries.filter(({ subject }) => subject === id).map((one) => one.id);
  const withLessons = (/** @type {string} */ id) => [
    id,
    ...entries.filter(({ scenario }) => scenario === id).map((lesson) => lesson.id),
  ];
  /** @type {(said: string[], shown: string[], weight: number) => Phrase[]} */
  const phrases = (said, shown, weight) => said.map((phrase) => ({ words: wordsOf(phrase), shown, weight }));
  return [
    ...terms.flatMap(({ said, shown }) => phrases(said, shown.flatMap(withLessons), NAMED.term)),
    ...families.flatMap((family) => [
      ...phrases(
        namesOf(family),
        family.subjects.map((subject) => of(subject)[0]),
        NAMED.family,
      ),
      ...family.subjects.flatMap((subject) => phrases(namesOf(subject), of(subject), NAMED.subject)),
    ]),
  ];
}

/**
 * The worth of what the phrases name that have all words of the query.
 * @param {Like[]} query
 * @param {Phrase[]} phrases
 */
function namedBy(query, phrases) {
  /** @type {Map<string, number>} */
  const named = new Map();
  for (const { words, shown, weight } of phrases) {
    const likes = query.map((like) => Math.max(0, ...words.map(like)));
    if (likes.includes(0)) continue;
    // “read” alone is less than “stale read”.
    const share = sum(likes) / Math.max(query.length, words.length);
    shown.forEach((id, place) => {
      named.set(id, Math.max(named.get(id) ?? 0, weight * share - NEXT * Math.min(place, LAST_PLACE)));
    });
  }
  return named;
}

/**
 * The likeness of other words to one; entries have most of their words in common.
 * @param {string} query
 * @param {boolean} maySlip
 * @returns {Like}
 */
function likenessTo(query, maySlip) {
  /** @type {Map<string, number>} */
  const known = new Map();
  return (word) => {
    const like = known.get(word) ?? likeness(query, word, maySlip);
    known.set(word, like);
    return like;
  };
}

/**
 * The weight of each word of an entry.
 * @param {Entry} entry
 * @param {Terms} table
 */
function weightsOf({ id, scenario, subject: subjectId, title, about }, { families, terms }) {
  const family = families.find(({ subjects }) => subjects.some((one) => one.id === subjectId));
  const subject = family?.subjects.find((one) => one.id === subjectId);
  /** @type {Record<keyof typeof PLACES, (string | null | undefined)[]>} */
  const places = {
    subject: subject ? namesOf(subject) : [],
    title: [title.en, title.zh],
    id: [id.split("/")[1]],
    term: terms.filter(({ shown }) => shown.includes(scenario ?? id)).flatMap(({ said }) => said),
    about: [about.en, about.zh],
    family: family ? namesOf(family) : [],
  };
  /** @type {Map<string, number>} */
  const weights = new Map();
  for (const [place, texts] of Object.entries(places)) {
    for (const words of texts.map((text) => wordsOf(text ?? ""))) {
      // “paxos” means Paxos rather than Multi-Paxos.
      const weight = PLACES[/** @type {keyof typeof PLACES} */ (place)] + 1 / words.length;
      for (const word of words) weights.set(word, Math.max(weights.get(word) ?? 0, weight));
    }
  }
  return weights;
}

/** @param {Entry[]} entries @param {Terms} table */
function vocabularyOf(entries, table) {
  /** @type {Vocabulary} */
  const vocabulary = new Map();
  for (const entry of entries)
    for (const [word, weight] of weightsOf(entry, table))
      vocabulary.set(word, (vocabulary.get(word) ?? new Map()).set(entry, weight));
  return vocabulary;
}

/**
 * The worth of a query's word in each entry that has a similar word.
 * @param {Vocabulary} vocabulary
 * @param {Like} like
 */
function worthsOf(vocabulary, like) {
  /** @type {Map<Entry, number>} */
  const worths = new Map();
  for (const [word, weights] of vocabulary) {
    const factor = like(word);
    if (factor === 0) continue;
    for (const [entry, weight] of weights) worths.set(entry, Math.max(worths.get(entry) ?? 0, weight * factor));
  }
  return worths;
}
