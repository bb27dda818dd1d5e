// The lists that the playground fetches: the gallery's questions, the entries of its search, and the closing cards.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import englishComparisons from "../../www/locale/en.compare.js";
import chineseComparisons from "../../www/locale/zh.compare.js";
import { FOLDER, readAnswers } from "./read.mjs";
import { LANGUAGES } from "./words.mjs";

/** @import { Answer } from "./read.mjs" @import { Language } from "./words.mjs" */

const QUESTIONS_PER_TOPIC = 3;
/**
 * Matches the manual's pages that the search leaves out: a subject's page, for which its gallery tile already stands,
 * and the pages for contributors.
 */
const UNSEARCHED = /^(protocols\/|internals\/|\.\.\/|README|building|releasing)/;

/** @template T @param {(language: Language) => T} make */
const inBoth = (make) => Object.fromEntries(LANGUAGES.map((language) => [language, make(language)]));

/**
 * The bold opening of a statement, punctuated as a complete sentence.
 * @param {import("./parse.mjs").Statement} statement
 */
const leadOf = ({ lead }) => lead.text.replace(/[,:;]$/, ".").replace(/[，：；]$/, "。");

/** @param {string} path */
const readDocument = (path) => readFileSync(new URL(`../../docs/${path}`, import.meta.url), "utf8");

/** The contents of the files, by their names in pkg/. @param {Answer[]} [answers] */
export function answerLists(answers = readAnswers()) {
  const lists = {
    "questions.json": topicsOf(answers),
    "search.json": [...answers.map(searchEntry), ...comparisons(), ...manualPages()],
    "endings.json": [...endingsOf(answers), ...declaredPoints()],
  };
  const lines = (/** @type {object[]} */ list) => `[\n${list.map((one) => JSON.stringify(one)).join(",\n")}\n]\n`;
  return Object.entries(lists).map(([name, list]) => [name, lines(list)]);
}

/** @param {Answer[]} answers @returns {import("../../www/features/scenarios/catalogue.js").Topic[]} */
const topicsOf = (answers) =>
  [...new Set(answers.map(({ topic }) => topic.name.en))].map((name) => {
    const own = answers.filter(({ topic }) => topic.name.en === name);
    const first = own.slice(0, QUESTIONS_PER_TOPIC);
    return {
      name: own[0].topic.name,
      count: own.length,
      questions: first.map((answer) => ({ id: answer.id, title: inBoth((language) => answer[language].question) })),
    };
  });

/** @param {Answer} answer @returns {import("../../www/features/scenarios/catalogue.js").Entry} */
function searchEntry(answer) {
  const texts = LANGUAGES.map((language) => answer[language]);
  return {
    kind: "answer",
    id: `answer/${answer.id}`,
    title: inBoth((language) => answer[language].question),
    about: inBoth((language) => leadOf(answer[language].answer)),
    said: texts.flatMap(({ phrasings }) => phrasings.map(({ text }) => text)),
    text: texts.flatMap((one) => [one.answer.rest, ...one.systems].map(({ text }) => text)).join(" "),
    runs: answer.en.figures.flatMap(({ kind, id }) => (kind === "run" || kind === "table" ? [id] : [])),
  };
}

function comparisons() {
  const PREFIX = "compare.question.";
  return Object.keys(englishComparisons)
    .filter((key) => key.startsWith(PREFIX))
    .map((key) => {
      const name = key.slice(PREFIX.length);
      const source = readDocument(`../src/scenario/comparison/questions/${name}.txt`);
      const sides = [...source.matchAll(/^\s*protocol (.*)/gm)].map(([, names]) => names);
      const title = { en: englishComparisons[key], zh: chineseComparisons[key] };
      return { kind: "comparison", id: `comparison/${name}`, title, text: `${sides.join(" ")} compare versus 对比` };
    });
}

function manualPages() {
  const pages = [...readDocument("SUMMARY.md").matchAll(/\[(.+)]\((.+)\.md\)/g)];
  return pages
    .filter(([, , path]) => !UNSEARCHED.test(path))
    .map(([, title, path]) => {
      const headings = [...readDocument(`${path}.md`).matchAll(/^#{1,2} (.*)/gm)].map(([, heading]) => heading);
      return { kind: "manual", id: `manual/${path}`, title: { en: title }, said: headings };
    });
}

/**
 * The closing card of each answer for each of its runs. A run's first card is its default: that of the answer in which
 * the run's figure comes first, and among those of the earliest answer.
 * @param {Answer[]} answers
 * @returns {import("../../www/features/ending/ending.js").Point[]}
 */
function endingsOf(answers) {
  const shown = answers.flatMap((answer) => answer.en.figures.map((figure, place) => ({ answer, figure, place })));
  const runs = shown.filter(({ figure }) => figure.kind === "run").toSorted((one, other) => one.place - other.place);
  const chosen = runs.filter(
    (one) => one === runs.find(({ answer, figure }) => answer === one.answer && figure.id === one.figure.id),
  );
  return chosen.map(({ answer, figure, place }) => {
    const remedy = answer.en.figures.findIndex(({ role, kind }) => role === "remedy" && kind === "run");
    const hasRemedy = figure.role === "problem" && remedy >= 0 && answer.en.figures[remedy].id !== figure.id;
    const captionAt = (/** @type {number} */ index) => ({
      lead: inBoth((language) => leadOf(answer[language].figures[index].caption)),
      rest: inBoth((language) => answer[language].figures[index].caption.rest.text),
    });
    const card = {
      answer: answer.id,
      question: inBoth((language) => answer[language].question),
      lead: inBoth((language) => leadOf(answer[language].answer)),
      rest: inBoth((language) => answer[language].answer.rest.text),
      role: figure.role || undefined,
      caption: captionAt(place),
      remedy: hasRemedy ? answer.en.figures[remedy].id : undefined,
      advice: hasRemedy ? captionAt(remedy) : undefined,
    };
    return { run: figure.id, at: figure.at, isLanes: figure.view === "lanes" || undefined, card };
  });
}

/**
 * Reads from points.json the decisive step of runs that no answer shows, for those where it differs from the step that
 * the title describes.
 */
const declaredPoints = () =>
  Object.entries(JSON.parse(readFileSync(join(FOLDER, "points.json"), "utf8"))).map(([run, at]) => ({ run, at }));
