// Reads one answer's Markdown. docs/internals/answers.md describes the format.

import { Lexer, Parser } from "marked";
import { LISTS, WORDS } from "./words.mjs";

/**
 * @import { Token, Tokens } from "marked"
 * @import { Language } from "./words.mjs"
 * @typedef {{html: string, text: string}} Phrase
 * @typedef {Phrase & {lead: Phrase, rest: Phrase}} Statement a paragraph that begins in bold
 * @typedef {Phrase & {line: number, links: string[], lead: Phrase | null, rest: Phrase}} Item
 *
 * @typedef {object} Figure
 * @property {"run" | "table" | "compare" | "consistency"} kind
 * @property {string} id of the run or the comparison
 * @property {number} at the decisive step of a run
 * @property {string} view
 * @property {string} address relative to the playground
 * @property {string} heading
 * @property {string} role `problem`, `remedy`, or empty
 * @property {Statement} caption
 * @property {string[]} claims
 * @property {number} line
 *
 * @typedef {{path: string, question: string, answer: Statement, figures: Figure[]}
 *   & Record<typeof LISTS[number], Item[]>} Text
 * @typedef {Token & {line: number}} Block
 */

const SENTENCES_MAX = 3;
/**
 * The maximum lengths of an answer's texts, in characters, for English and Chinese. Longer texts do not fit the closing
 * card or the first screen.
 */
const LENGTH_MAX = {
  question: { en: 75, zh: 36 },
  lead: { en: 95, zh: 42 },
  answer: { en: 400, zh: 170 },
  caption: { en: 200, zh: 85 },
};
const ITEMS_MIN = { systems: 1, limits: 1, sources: 1, related: 1, phrasings: 4 };

export class AnswerError extends Error {
  /** @param {string} path @param {number} line @param {string} message */
  constructor(path, line, message) {
    super(`${path}:${line}: ${message}`);
  }
}

/** Reports a mistake in an answer by its position, and makes the command fail. @param {() => unknown} work */
export async function reportingErrors(work) {
  try {
    await work();
  } catch (error) {
    if (!(error instanceof AnswerError)) throw error;
    console.error(`error: ${error.message}`);
    process.exitCode = 1;
  }
}

/** @param {string} source @param {string} path @param {Language} language @returns {Text} */
export function parseAnswer(source, path, language) {
  const reader = new Reader(source, path, language);
  const title = reader.take("heading", "the question as a heading, `# …?`");
  const question = reader.phrase(title, "question").text;
  if (title.depth !== 1) reader.fail(title, "expected the question as a heading, `# …?`");
  const paragraph = reader.take("paragraph", "the answer");
  const answer = reader.statement(paragraph, "answer");
  const count = answer.text.split(/(?<=[.!?]”?) (?=[A-Z“]|etcd)|(?<=[。！？])(?=.)/).length;
  if (count > SENTENCES_MAX) reader.fail(paragraph, `the answer has ${count} sentences; expected at most 3`);

  const figures = [reader.figure()];
  while (reader.next && reader.next.text !== WORDS[language].systems) figures.push(reader.figure());
  const lists = LISTS.map((name) => [name, reader.list(name)]);
  if (reader.next) reader.fail(reader.next, "expected the end of the file");
  return { path, question, answer, figures, ...Object.fromEntries(lists) };
}

/** @param {Token[]} tokens @returns {Token[]} */
const descendants = (tokens) => tokens.flatMap((token) => [token, ...descendants(token.tokens ?? [])]);

/** @param {Token[]} tokens @returns {Phrase} */
function phraseOf(tokens) {
  const leaves = descendants(tokens).filter((token) => !token.tokens);
  const tidy = (/** @type {string} */ text) => text.replaceAll(/\s+/g, " ").trim();
  return { html: tidy(Parser.parseInline(tokens)), text: tidy(leaves.map(({ text = "" }) => text).join("")) };
}

/**
 * Splits off the bold beginning. Markdown ends bold text only before Chinese punctuation, not after it, so that
 * punctuation goes with the beginning.
 * @param {Token[]} tokens
 */
function splitLead([first, ...others]) {
  if (first?.type !== "strong") return { lead: null, rest: phraseOf(first ? [first, ...others] : []) };
  const [lead, rest] = [phraseOf(first.tokens), phraseOf(others)];
  const [mark] = /^[，。：；！]?/.exec(rest.text);
  return {
    lead: { html: lead.html + mark, text: lead.text + mark },
    rest: { html: rest.html.slice(mark.length), text: rest.text.slice(mark.length) },
  };
}

class Reader {
  /** @type {Block[]} */
  #blocks = [];
  #lastLine = 1;

  /** @param {string} source @param {string} path @param {Language} language */
  constructor(source, path, language) {
    this.path = path;
    this.language = language;
    for (const token of Lexer.lex(source.replace(/^\uFEFF/, ""))) {
      if (token.type !== "space") this.#blocks.push({ ...token, line: this.#lastLine });
      this.#lastLine += token.raw.split("\n").length - 1;
    }
  }

  get next() {
    return this.#blocks.at(0);
  }

  /** @param {{line: number} | undefined} place @param {string} message @returns {never} */
  fail(place, message) {
    throw new AnswerError(this.path, place?.line ?? this.#lastLine, message);
  }

  /** @param {string} type @param {string} expected */
  take(type, expected) {
    if (this.next?.type !== type) this.fail(this.next, `expected ${expected}`);
    return /** @type {Block} */ (this.#blocks.shift());
  }

  /** @param {Block} block @param {keyof typeof LENGTH_MAX} [limit] */
  phrase(block, limit) {
    const phrase = phraseOf(block.tokens);
    const leaves = descendants(block.tokens);
    if (leaves.some(({ type }) => type === "html" || type === "image"))
      this.fail(block, "found HTML or an image; expected text, code and links");
    if (leaves.some(({ type, text }) => type === "text" && text.includes("**")))
      this.fail(block, "`**` does not end the bold text here; move the punctuation behind it, as in `**会**。`");
    if (limit) this.#checkLength(block, phrase, limit);
    return phrase;
  }

  /** @param {Block} block @param {Phrase} phrase @param {keyof typeof LENGTH_MAX} name */
  #checkLength(block, { text }, name) {
    const most = LENGTH_MAX[name][this.language];
    // A Latin letter is half as wide as a Chinese character.
    const length =
      this.language === "zh" ? text.length - Math.floor(text.replaceAll(/[^ -~]/g, "").length / 2) : text.length;
    if (length > most) this.fail(block, `the ${name} has ${length} characters; expected at most ${most}`);
  }

  /** @param {Block} block @param {"answer" | "caption"} name @returns {Statement} */
  statement(block, name) {
    const { lead, rest } = splitLead(block.tokens);
    const phrase = this.phrase(block, name);
    if (!lead) return this.fail(block, `expected the ${name} to begin with its point in bold`);
    this.#checkLength(block, lead, "lead");
    return { ...phrase, lead, rest };
  }

  /** @returns {Figure} */
  figure() {
    const words = WORDS[this.language];
    const { text: heading } = this.take("heading", `a figure's heading or \`## ${words.systems}\``);
    const caption = this.statement(this.take("paragraph", "the figure's caption"), "caption");
    const block = this.take("paragraph", "a link to the figure");
    const [link, ...others] = block.tokens;
    const target = link.type === "link" && others.length === 0 && targetOf(link.href);
    if (!target) this.fail(block, `expected a paragraph with one link: ${ADDRESSES}`);
    const comment = this.next?.type === "html" ? this.take("html", "").text : "";
    const claims = comment.replaceAll(/<!--|-->/g, "").split("\n");
    return {
      ...target,
      heading,
      role: ["problem", "remedy"].find((role) => words[role] === heading) ?? "",
      caption,
      claims: claims.map((claim) => claim.trim()).filter(Boolean),
      line: block.line,
    };
  }

  /** @param {typeof LISTS[number]} name @returns {Item[]} */
  list(name) {
    const heading = WORDS[this.language][name];
    if (this.next?.text !== heading) this.fail(this.next, `expected \`## ${heading}\``);
    this.take("heading", "a heading");
    const list = this.take("list", "a list");
    if (list.items.length < ITEMS_MIN[name]) this.fail(list, `expected at least ${ITEMS_MIN[name]} items`);
    let { line } = list;
    return list.items.map((/** @type {Tokens.ListItem} */ item) => {
      const block = { ...item.tokens[0], line };
      line += item.raw.trimEnd().split("\n").length;
      if (item.tokens.length !== 1) this.fail(block, "expected one paragraph in an item");
      const links = descendants(block.tokens).flatMap((token) => (token.type === "link" ? [token.href] : []));
      return { ...this.phrase(block), ...splitLead(block.tokens), links, line: block.line };
    });
  }
}

const ADDRESSES =
  "`../../index.html?scenario=RUN&at=STEP`, with `&view=lanes` if wanted, `../../index.html?scenario=RUN&view=table`, " +
  "`../../compare.html?ready=NAME` or `../../consistency.html`";

/** @param {string} href @returns {Pick<Figure, "kind" | "id" | "at" | "view" | "address"> | null} */
function targetOf(href) {
  const plain = href.replace(/[?&]lang=zh$/, "");
  const common = { id: "", at: 0, view: "figure", address: plain.slice("../../".length) };
  if (plain === "../../consistency.html") return { ...common, kind: "consistency" };
  const [, comparison] = /^\.\.\/\.\.\/compare\.html\?ready=([\w-]+)$/.exec(plain) ?? [];
  if (comparison) return { ...common, kind: "compare", id: comparison };
  const [, id, at, view = "figure"] =
    /^\.\.\/\.\.\/index\.html\?scenario=([\w/-]+)&(?:view=table|at=(\d+)(?:&view=(lanes))?)$/.exec(plain) ?? [];
  if (!id) return null;
  return at ? { ...common, kind: "run", id, at: Number(at), view } : { ...common, kind: "table", id };
}
