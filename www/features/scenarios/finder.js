// Finds answers, subjects and runs for a whole question or a few words, or finds that the topic is not covered.

import { nameOf } from "./catalogue.js";
import { SearchIndex, sizeOf, unitsOf } from "./search-index.js";
import { Spelling } from "./spelling.js";
import { tokensOf } from "./tokens.js";
import { PRODUCTS, UNCOVERED } from "./vocabulary.js";

/**
 * @import { Terms } from "../../core/search-terms.js"
 * @import { Entry } from "./catalogue.js"
 * @import { Token } from "./tokens.js"
 *
 * @typedef {object} Results
 * @property {Entry[]} answers also comparisons, and pages of the site and the manual
 * @property {Entry[]} subjects
 * @property {Entry[]} runs also lessons, and designs to edit
 * @property {Entry | undefined} best the entry that Enter opens; undefined if the topic is not covered
 * @property {boolean} isLoose true if the best answer accounts for only a part of the query
 * @property {string[]} unknown the query's words that no entry is about
 */

/** The kinds that are listed as answers. @type {Entry["kind"][]} */
const PAGES = ["answer", "comparison", "page", "manual"];
const SHOWN_MAX = { answers: 3, subjects: 3, runs: 40 };
/** The share of a query's weight that a run or another page must account for. */
const COVERAGE_MIN = 0.6;
/**
 * How much of a query an answer page must match: the weight of `words` words, but between the fractions `least` and
 * `most` of the query. A long question has many words that are beside its point.
 */
const ANSWER_COVERAGE = { words: 1.5, least: 0.2, most: 0.42 };
/**
 * The fraction of a query that an answer must match to count as a real match. Below it, answers are presented only as
 * the nearest ones.
 */
const COVERAGE_FIRM = 0.5;
/**
 * A query that names an uncovered topic is still answered if it has at least `words` other words, and a page matches
 * the fraction `coverage` of them.
 */
const MENTION = { words: 5, coverage: 0.55 };
/** A word of up to this length, such as “cdc”, may be an abbreviation, and is completed only to a subject's name. */
const ABBREVIATION_LETTERS = 3;
/** A hit is left out below this share of the best score in its group. */
const SCORE_SHARE_MIN = 0.35;
/** @type {Partial<Record<Entry["kind"], number>>} */
const KIND_BOOSTS = { lesson: 0.8, manual: 0.8 };
/** A tiny score bonus by position in the catalogue, so that the catalogue's order breaks ties. */
const BOOST_PER_PLACE = 0.0005;
/** A query is cut to this length, which is above that of any question. */
const QUERY_CHARS_MAX = 1000;

/**
 * @param {Entry[]} entries
 * @param {Terms} table
 * @returns {(query: string) => Results}
 */
export function finder(entries, table) {
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  // Each index has its own word frequencies: “difference” is common in questions, and rare in the titles of runs.
  const [pageIndex, runIndex] = [true, false].map((isPage) => {
    const own = entries.filter(({ kind }) => PAGES.includes(kind) === isPage);
    return new SearchIndex(own.map((entry, place) => documentOf(entry, place, table)));
  });
  const isKnown = (/** @type {string} */ term) => pageIndex.count(term) + runIndex.count(term) > 0;
  const readQuery = queryReader(entries, isKnown);
  const named = namedEntries(entries, table);
  /** @param {string[]} ids */
  const entriesOf = (ids) => [...new Set(ids)].flatMap((id) => byId.get(id) ?? []);

  return (query) => {
    const topics = [...new Set(query.match(UNCOVERED))];
    const tokens = readQuery(query.slice(0, QUERY_CHARS_MAX).replaceAll(UNCOVERED, " "));
    const hits = [...pageIndex.search(tokens), ...runIndex.search(tokens)];
    // A query that names an uncovered topic is still answered if it also names a covered subject, as “Saga or 2PC?”
    // does, or if it is a long question that only mentions the topic.
    const isSubject = (/** @type {Token} */ token) =>
      named.get(keyOf([token]))?.some((id) => id.startsWith("subject/")) && !PRODUCTS.test(token.text);
    const isMention = wordCount(tokens) >= MENTION.words && hits[0]?.coverage >= MENTION.coverage;
    if (topics.length > 0 && !tokens.some(isSubject) && !isMention)
      return { answers: [], subjects: [], runs: [], best: undefined, isLoose: false, unknown: topics };
    const exact = entriesOf(named.get(keyOf(tokens)) ?? []);
    /** The ids of the best entries of some kinds. @param {Entry["kind"][]} kinds */
    const bestOf = (...kinds) => {
      const own = hits.filter(({ id, coverage }) => {
        const { kind } = /** @type {Entry} */ (byId.get(id));
        return kinds.includes(kind) && coverage >= (kind === "answer" ? answerCoverage(tokens) : COVERAGE_MIN);
      });
      const good = own.filter(({ score }) => score >= SCORE_SHARE_MIN * own[0].score);
      return [...exact.filter(({ kind }) => kinds.includes(kind)), ...good].map(({ id }) => id);
    };
    const answers = entriesOf(bestOf(...PAGES)).slice(0, SHOWN_MAX.answers);
    const isLoose = (hits.find(({ id }) => id === answers[0]?.id)?.coverage ?? 1) < COVERAGE_FIRM;
    // The runs of an answer that is merely the nearest may have nothing to do with the query.
    const ofAnswer = (!isLoose && topics.length === 0 && answers[0]?.runs) || [];
    const runs = entriesOf([...bestOf("run", "lesson", "design"), ...ofAnswer]).slice(0, SHOWN_MAX.runs);
    const ofRuns = runs.slice(0, SHOWN_MAX.subjects).map(({ subject }) => `subject/${subject}`);
    const subjects = entriesOf([...bestOf("subject"), ...ofRuns]).slice(0, SHOWN_MAX.subjects);
    const called = [...subjects, ...runs].find((entry) => isCalled(entry, query) || (isLoose && exact.includes(entry)));
    const best = called ?? answers[0] ?? byId.get(bestOf("subject")[0]) ?? runs[0];
    const unknown = [...topics, ...unknownWords(tokens, isKnown)];
    return { answers, subjects, runs, best, isLoose: isLoose || topics.length > 0, unknown };
  };
}

/** @param {Token[]} tokens */
const wordCount = (tokens) => sizeOf(tokens.flatMap((token) => unitsOf(token, () => true)));

/** The share of a query's weight that an answer must account for. @param {Token[]} tokens */
function answerCoverage(tokens) {
  const { words, least, most } = ANSWER_COVERAGE;
  return Math.min(most, Math.max(least, words / wordCount(tokens)));
}

/**
 * Returns a function that splits a query into tokens. An unknown word in camel case, such as “ReadRepair”, is split
 * into its words. Any other unknown word is replaced by the word of a title that it begins or misspells, or else split
 * into two words that were run together, as in “dataloss”.
 * @param {Entry[]} entries
 * @param {(term: string) => boolean} isKnown
 */
function queryReader(entries, isKnown) {
  /** @param {Entry[]} some */
  const spellingOf = (some) =>
    new Spelling(some.flatMap(({ title }) => tokensOf(title.en ?? "")).map(({ text }) => text));
  const [all, ofSubjects] = [entries, entries.filter(({ kind }) => kind === "subject")].map(spellingOf);
  const splitUnknown = (/** @type {string} */ word) =>
    tokensOf(word).every(({ terms }) => isKnown(terms[0])) ? word : word.replaceAll(/(?<=[a-z]{3})(?=[A-Z])/g, " ");
  return (/** @type {string} */ query) =>
    tokensOf(query.replaceAll(/[a-z]+/gi, splitUnknown)).flatMap((token, place, tokens) => {
      const { text, terms, isChinese } = token;
      if (isChinese || isKnown(terms[0])) return [token];
      const isTyping = place === tokens.length - 1 && query.toLowerCase().endsWith(text);
      const completion = isTyping && (text.length > ABBREVIATION_LETTERS ? all : ofSubjects).completion(text);
      return tokensOf(completion || (all.correction(text) ?? all.halves(text) ?? text));
    });
}

/** @param {Token[]} tokens @param {(term: string) => boolean} isKnown */
function unknownWords(tokens, isKnown) {
  const blanked = tokens.map((token) =>
    unitsOf(token, isKnown).map(({ text, terms }) => (terms.length > 0 ? " " : text)),
  );
  return [...new Set(blanked.flatMap((pieces) => pieces.join("").match(/\S{2,}/g) ?? []))];
}

/** The results in the order of the page. @param {Results} results */
export function inOrder({ answers, subjects, runs, best }) {
  return best && answers.includes(best) ? [...answers, ...subjects, ...runs] : [...subjects, ...runs, ...answers];
}

/**
 * Returns a key for a list of tokens, which is equal for texts that differ only in stop words and word endings.
 * @param {Token[]} tokens
 */
const keyOf = (tokens) => tokens.flatMap(({ terms }) => terms).join(" ");

/** @param {import("../../core/types.js").Words | undefined} words */
const bothOf = (words) => [words?.en ?? "", words?.zh ?? ""];

/** True if the query is an entry's id or whole title. @param {Entry} entry @param {string} query */
function isCalled(entry, query) {
  // A run's name of one word, such as `commit`, is an ordinary word too.
  const name = entry.kind === "subject" || nameOf(entry).includes("-") ? nameOf(entry) : "";
  return [entry.id, name, ...bothOf(entry.title)].some((one) => one.toLowerCase() === query.trim().toLowerCase());
}

/** @param {{name: import("../../core/types.js").Words, said: string[]}} [named] */
const namesOf = (named) => (named ? [...bothOf(named.name), ...named.said] : []);

/** @param {Entry} entry @param {Terms} table */
function subjectAndFamily({ subject: id }, { families }) {
  const family = families.find(({ subjects }) => subjects.some((subject) => subject.id === id));
  return { family, subject: family?.subjects.find((subject) => subject.id === id) };
}

/** @param {Entry} entry @param {number} place @param {Terms} table @returns {import("./search-index.js").Document} */
function documentOf(entry, place, table) {
  const { family, subject } = subjectAndFamily(entry, table);
  const terms = table.terms.filter(({ shown }) => shown.includes(entry.scenario ?? entry.id));
  return {
    id: entry.id,
    boost: (KIND_BOOSTS[entry.kind] ?? 1) * (1 - BOOST_PER_PLACE) ** place,
    title: [...bothOf(entry.title), nameOf(entry)].join("\n"),
    names: namesOf(subject).join("\n"),
    said: [...(entry.said ?? []), ...terms.flatMap(({ said }) => said)].join("\n"),
    about: bothOf(entry.about).join("\n"),
    text: [entry.text, ...namesOf(family)].join("\n"),
  };
}

/**
 * Maps whole queries (a title, a phrasing of a question, a subject's name or a term) to the ids of the entries that
 * they name. Those entries are listed first.
 * @param {Entry[]} entries
 * @param {Terms} table
 */
function namedEntries(entries, table) {
  /** @type {Map<string, string[]>} */
  const named = new Map();
  /** @type {(names: string[], ids: string[]) => void} */
  const add = (names, ids) => {
    for (const key of names.map(tokensOf).map(keyOf).filter(Boolean))
      named.set(key, [...(named.get(key) ?? []), ...ids]);
  };
  // A page of the site does not precede the answers.
  const isRun = (/** @type {string} */ id) => !id.startsWith("page/");
  for (const { said, shown } of table.terms) add(said, shown.filter(isRun));
  for (const entry of entries.filter(({ kind }) => kind === "subject")) {
    const own = entries.filter(({ subject }) => subject === entry.subject).map(({ id }) => id);
    add(namesOf(subjectAndFamily(entry, table).subject), own);
  }
  for (const entry of entries) add([...bothOf(entry.title), entry.id], [entry.id]);
  for (const { id, kind, said = [] } of entries) if (kind === "answer") add(said, [id]);
  return named;
}
