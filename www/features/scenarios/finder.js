// Finding runs by what people say: by the words of their names and descriptions, in either language and with a
// slip of the finger, and by a table of what others call what they show.

/** @typedef {import("../../core/types.js").ScenarioEntry} ScenarioEntry */
/**
 * People's own words, and the runs that show them, the best first.
 * @typedef {import("../../core/search-terms.js").Term} Term
 */

/** The weight of a word, by the place that it stands in. */
const PLACES = { title: 6, id: 5, protocol: 4, about: 2 };
/** A run that the table names comes before all that have the words alone, and before the next of its line. */
const NAMED = 1000,
  NEXT = 10;
/** Whoever knows a run's own name means that run. */
const CALLED = 20;
/** Words of so many letters may hold one slip, and of so many two. */
const SLIPS = [4, 8];

/**
 * Reads runs and table once; what comes back finds the runs that fit, the best first.
 * @param {ScenarioEntry[]} entries
 * @param {Term[]} terms
 * @param {(name: string) => string} [say] what protocols are called in the page's language
 * @returns {(query: string) => ScenarioEntry[]}
 */
export function finder(entries, terms, say = String) {
  const phrases = terms.flatMap(({ said, shown }) => said.map((phrase) => ({ phrase: wordsOf(phrase), shown })));
  const known = entries.map((entry) => ({ entry, counts: countsOf(entry, say(entry.protocolTitle)) }));
  return (query) => {
    const said = wordsOf(query);
    const words = said.map(likenessTo);
    if (words.length === 0) return entries;
    const name = said.join("-");
    /** @type {Map<string, number>} */
    const named = new Map();
    for (const { phrase, shown } of phrases) {
      const likeness = likenessOf(words, phrase);
      if (likeness === 0) continue;
      shown.forEach((id, place) => {
        named.set(id, Math.max(named.get(id) ?? 0, NAMED * likeness - NEXT * place));
      });
    }
    return known
      .map(({ entry, counts }) => {
        const called = entry.id.endsWith(`/${name}`) ? CALLED : 0;
        return { entry, worth: (named.get(entry.id) ?? 0) + worthOf(counts, words) + called };
      })
      .filter(({ worth }) => worth > 0)
      .sort((one, other) => other.worth - one.worth)
      .map(({ entry }) => entry);
  };
}

/**
 * The similarity of other words to one; runs have most of their words in common.
 * @param {string} query
 * @returns {(word: string) => number}
 */
function likenessTo(query) {
  /** @type {Map<string, number>} */
  const known = new Map();
  return (word) => {
    const like = known.get(word) ?? likeness(query, word);
    known.set(word, like);
    return like;
  };
}

/**
 * The score of a phrase of the table: by the whole query, or by its beginning.
 * @param {((word: string) => number)[]} query
 * @param {string[]} phrase
 */
function likenessOf(query, phrase) {
  const likes = query.map((like) => Math.max(...phrase.map(like)));
  if (likes.includes(0)) return 0;
  const average = likes.reduce((sum, like) => sum + like, 0) / likes.length;
  // “read” alone is less than “stale read”.
  return (average * Math.min(query.length, phrase.length)) / phrase.length;
}

/**
 * The weight of each word of a run.
 * @param {ScenarioEntry} entry
 * @param {string} called
 * @returns {Map<string, number>}
 */
function countsOf({ id, protocolTitle, title, about }, called) {
  const [protocol, name] = id.split("/");
  /** @type {Record<keyof typeof PLACES, (string | null | undefined)[]>} */
  const places = {
    about: [about.en, about.zh],
    protocol: [...new Set([protocol, protocolTitle, called])],
    id: [name],
    title: [title.en, title.zh],
  };
  // The last that tells of a word counts for most.
  return new Map(
    Object.entries(places).flatMap(([place, texts]) => {
      const count = PLACES[/** @type {keyof typeof PLACES} */ (place)];
      const words = wordsOf(texts.join(" "));
      // “paxos” means Paxos rather than Multi-Paxos.
      return words.map((word) => /** @type {[string, number]} */ ([word, count + 1 / words.length]));
    }),
  );
}

/**
 * All words must stand somewhere.
 * @param {Map<string, number>} counts
 * @param {((word: string) => number)[]} query
 */
function worthOf(counts, query) {
  let worth = 0;
  for (const like of query) {
    let best = 0;
    for (const [word, count] of counts) best = Math.max(best, count * like(word));
    if (best === 0) return 0;
    worth += best;
  }
  return worth / query.length;
}

/**
 * From 0, nothing to do with each other, to 1, the same.
 * @param {string} query
 * @param {string} word
 */
function likeness(query, word) {
  if (query === word) return 1;
  // Chinese has no blanks between words.
  if (/\p{Script=Han}/u.test(query)) return word.includes(query) ? 0.9 : 0;
  if (word.startsWith(query)) return 0.9;
  if (query.length > 3 && word.includes(query)) return 0.6;
  const slips = SLIPS.filter((letters) => query.length >= letters).length;
  // Unfinished input may be the beginning of a word.
  const begun = word.slice(0, query.length + 1);
  return slips > 0 && Math.min(distance(query, word, slips), distance(query, begun, slips)) <= slips ? 0.5 : 0;
}

/**
 * The edit distance: letters left out, put in, replaced or swapped; more than `most` is only said to be more.
 * @param {string} one
 * @param {string} other
 * @param {number} most
 */
function distance(one, other, most) {
  if (Math.abs(one.length - other.length) > most) return most + 1;
  let before = /** @type {number[]} */ ([]),
    row = Array.from({ length: other.length + 1 }, (_, at) => at);
  for (let i = 1; i <= one.length; i++) {
    const next = [i];
    for (let j = 1; j <= other.length; j++) {
      const isSame = one[i - 1] === other[j - 1];
      next[j] = Math.min(row[j] + 1, next[j - 1] + 1, row[j - 1] + (isSame ? 0 : 1));
      if (i > 1 && j > 1 && one[i - 1] === other[j - 2] && one[i - 2] === other[j - 1])
        next[j] = Math.min(next[j], before[j - 2] + 1);
    }
    [before, row] = [row, next];
  }
  return row[other.length];
}

/** @param {string} text */
function wordsOf(text) {
  return text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}
