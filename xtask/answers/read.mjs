// Reads content/answers/ and checks that its files agree with each other.

import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { AnswerError, parseAnswer } from "./parse.mjs";
import { LANGUAGES, WORDS } from "./words.mjs";

/**
 * @import { Text } from "./parse.mjs"
 * @import { Language } from "./words.mjs"
 * @typedef {{name: Record<Language, string>, answers: string[]}} Topic
 * @typedef {{id: string, topic: Topic} & Record<Language, Text>} Answer
 */

export const FOLDER = fileURLToPath(new URL("../../content/answers/", import.meta.url));
const TOPICS = "topics.json";

/** @param {string} id @param {Language} language @param {string} extension */
export const fileName = (id, language, extension) => `${id}${WORDS[language].suffix}.${extension}`;

/** @param {string} [folder] @returns {Topic[]} */
export const readTopics = (folder = FOLDER) => JSON.parse(readFileSync(join(folder, TOPICS), "utf8"));

/** All answers, in the order of their topics. @param {string} [folder] @returns {Answer[]} */
export function readAnswers(folder = FOLDER) {
  const ids = readTopics(folder).flatMap(({ answers }) => answers);
  const unlisted = readdirSync(folder).find((name) => name.endsWith(".md") && !ids.includes(name.split(".")[0]));
  if (unlisted)
    throw new AnswerError(`content/answers/${unlisted}`, 1, `expected its name in content/answers/${TOPICS}`);
  return ids.map((id) => readAnswer(id, folder));
}

/** @param {string} id @param {string} [folder] @returns {Answer} */
export function readAnswer(id, folder = FOLDER) {
  const topics = readTopics(folder);
  const ids = topics.flatMap(({ answers }) => answers);
  const topic = topics.find(({ answers }) => answers.includes(id));
  if (!topic || ids.indexOf(id) !== ids.lastIndexOf(id))
    throw new AnswerError(`content/answers/${TOPICS}`, 1, `expected “${id}” in exactly one topic`);
  const [en, zh] = LANGUAGES.map((language) => {
    const name = fileName(id, language, "md");
    if (!existsSync(join(folder, name)))
      throw new AnswerError(`content/answers/${TOPICS}`, 1, `content/answers/${name} is missing`);
    const text = parseAnswer(readFileSync(join(folder, name), "utf8"), `content/answers/${name}`, language);
    checkLinks(text, new Set(ids.filter((other) => other !== id).map((other) => fileName(other, language, "md"))));
    return text;
  });
  checkFigures(en);
  checkTranslation(en, zh);
  return { id, topic, en, zh };
}

/** @param {Text} text @param {Set<string>} others the files of the other answers in its language */
function checkLinks({ path, systems, limits, sources, related }, others) {
  /** @type {(item: {line: number}, message: string) => never} */
  const fail = ({ line }, message) => {
    throw new AnswerError(path, line, message);
  };
  const isWeb = (/** @type {string} */ link) => /^https?:\/\//.test(link);
  for (const item of systems)
    if (!item.lead || !item.links.some(isWeb))
      fail(item, "expected a name in bold, and a link to the statement's source");
  for (const item of [...systems, ...limits, ...sources])
    for (const link of item.links) if (!isWeb(link)) fail(item, `found the link ${link}; expected a whole web address`);
  for (const item of related)
    if (item.links.length !== 1 || !others.has(item.links[0]))
      fail(item, "expected one link to another answer in this language");
}

/** @param {Text} english */
function checkFigures({ path, figures }) {
  const table = figures.find(({ kind }) => kind === "table");
  if (table && !figures.some(({ kind }) => kind === "run"))
    throw new AnswerError(path, table.line, "expected a run beside the table, in whose figure a ✗ can play");
  for (const { kind, claims, line } of figures) {
    const kinds = kind === "run" ? ["expect", "shows"] : ["shows"];
    if (claims.length === 0 || !claims.every((claim) => kinds.includes(claim.split(" ")[0])))
      throw new AnswerError(
        path,
        line,
        `expected a comment after the link, with lines that begin with ${kinds.join(" or ")}`,
      );
  }
}

/** @param {Text} english @param {Text} chinese */
function checkTranslation(english, chinese) {
  const shapeOf = (/** @type {Text} */ text) => ({
    figures: text.figures.map(({ address, role }) => `${role} ${address}`),
    "links of real systems": text.systems.map(({ links }) => links),
    "number of omissions": text.limits.length,
    "links of sources": text.sources.map(({ links }) => links),
    "related questions": text.related.map(({ links }) => links[0].split(".")[0]),
  });
  const other = shapeOf(chinese);
  for (const [name, value] of Object.entries(shapeOf(english)))
    if (JSON.stringify(value) !== JSON.stringify(other[name]))
      throw new AnswerError(chinese.path, 1, `expected the same ${name} as in ${english.path}`);
}
