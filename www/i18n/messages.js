// Translates the core's English into Chinese, in the manner of gettext. The core gives the template and the values of
// each text, "{0} voted for {1}"; the template is looked up, and each value is translated in turn. Tables are files
// below pkg/words/, one for each protocol and one for all, fetched only for those who read Chinese.
//
// Only the phrases in the core's answers are texts for people. Everything else is notation or data.

import { inEnglish, inPhrases } from "./phrase.js";

/** @import { Phrase } from "./phrase.js" */

/**
 * @typedef {object} Table
 * @property {Record<string, string>} names for the ids of invariants, settings, commands and rules
 * @property {Record<string, string>} words for sentences and words
 * @property {Record<string, string>} [sources] by the docstring of each Python example, its translated names and
 *   strings, separated by commas; all as checksums
 * @property {string} [includes] a table to fall back on
 */

/**
 * @typedef {object} Core the translator's part of a run in the core
 * @property {() => import("../../crates/web/types/types.js").Descriptor} descriptor
 * @property {() => string[]} newUserWords
 * @property {(known: number) => string[]} sourceWords
 */

/** The template of a name with its value. */
const FIELD = "{0} {1}";
/** The Chinese of the separators of lists. @type {Record<string, string>} */
const SEPARATORS = { " · ": " · ", ", ": "，", "; ": "；", " ": " " };
const LETTER = /[a-z]/i;

/** Between the pieces of a text, in both languages. A shorter form of the text may be one piece. */
const PIECES = / · |: |：/;

const CHINESE_FIRST = /^\p{Script=Han}/u;
const CHINESE_LAST = /\p{Script=Han}$/u;
/** Matches full-width punctuation at the start of a text. Such characters include their own spacing. */
const FULL_FIRST = /^[，。；：？！、（）“”]/;
const FULL_LAST = /[，。；：？！、（）“”]$/;

/** The entries of lazily fetched tables, on which every translator falls back. @type {Map<string, string>} */
const fallback = new Map();

/** @param {Table} table */
export function addFallback({ words }) {
  for (const [english, chinese] of Object.entries(words)) fallback.set(english, chinese);
}

/** The keys, values and site names of each run. They outlive a change of language. @type {WeakMap<Core, Set<string>>} */
const userWords = new WeakMap();

/**
 * A template with the names or numbers removed from its placeholders, so that the two forms can be compared: Python
 * source names its placeholders, and the core numbers them.
 * @param {string} template
 */
const withBareHoles = (template) => template.replace(/\{\w+\}/g, "{}");

/** Equals `checksum` in xtask/src/subjects/translations.rs. @param {string} text */
const checksum = (text) =>
  new TextEncoder()
    .encode(text)
    .reduce((sum, byte) => (sum * 251 + byte) % 16_777_213, 0)
    .toString(16);

/** @typedef {(template: string, hole: number) => boolean} IsData says whether a single word in a hole is a user's */

/**
 * True if a placeholder is in quotation marks, which is how an error message cites the user's input.
 * @type {IsData}
 */
const isQuoted = (template, hole) => template.includes(`“{${hole}}”`);

/**
 * A copy of a phrase in which single words that come from the user are plain strings, so that they are not translated.
 * @param {Phrase} phrase @param {IsData} isData @returns {Phrase}
 */
function withData(phrase, isData) {
  if (typeof phrase === "string" || !phrase.values) return phrase;
  const { template } = phrase;
  const values = phrase.values.map((value, hole) => {
    const isWord = typeof value === "object" && !value.template && !value.english.includes(" ");
    return isWord && template && isData(template, hole) ? value.english : withData(value, isData);
  });
  return { ...phrase, values };
}

export class Translator {
  /** @type {Map<string, string>} */
  #words = new Map();
  /** @type {Table["sources"]} */
  #sources;
  /**
   * The run, with the words of its clients and of a user's source code.
   * @type {{core?: Core, data: Set<string>, source: Set<string>, sourceWordsRead: number}}
   */
  #run = { data: new Set(), source: new Set(), sourceWordsRead: 0 };
  /**
   * The translated names of the core's ids, by id.
   * @type {Record<string, string>}
   */
  names = {};

  /** @param {Table[]} tables the first one that knows a word says it */
  constructor(...tables) {
    for (const { names, words, sources } of tables.reverse()) {
      this.#sources ??= sources;
      Object.assign(this.names, names);
      for (const [english, chinese] of Object.entries(words)) this.#words.set(english, chinese);
    }
  }

  /**
   * A translator that also falls back on a feature's table, and that translates ids to their display names.
   * @param {Table} table
   */
  with(table) {
    const own = { names: this.names, words: Object.fromEntries(this.#words), sources: this.#sources };
    const translator = new Translator(own, table, { names: {}, words: this.names });
    translator.#run = this.#run;
    return translator;
  }

  /** A translator with the same tables, which leaves the words of this run's user alone. @param {Core} core */
  forRun(core) {
    if (this.#run.core === core) return this;
    const data = userWords.get(core) ?? new Set();
    userWords.set(core, data);
    const translator = new Translator();
    translator.#words = this.#words;
    translator.#sources = this.#sources;
    translator.names = this.names;
    translator.#run = { core, data, source: new Set(), sourceWordsRead: 0 };
    translator.#readUserWords(core);
    return translator;
  }

  /** @param {Core} core */
  #readUserWords(core) {
    for (const word of core.newUserWords()) if (LETTER.test(word)) this.#run.data.add(word);
    const words = core.sourceWords(this.#run.sourceWordsRead);
    if (words.length === 0) return;
    this.#run.sourceWordsRead += words.length;
    // An example is recognised by its docstring. Its own texts are translated, and texts that an edit added are not.
    const docstring = core.descriptor().source;
    const isExample = this.#sources && this.#words.has(docstring);
    const original = isExample ? this.#sources?.[checksum(docstring)]?.split(",") : undefined;
    const isAdded = (/** @type {string} */ word) => {
      const term = word.replace(/[_-]/g, " ");
      const translation = this.#entry(word) ?? this.names[term.replaceAll(" ", "-")];
      return translation && original?.includes(checksum(term)) === false;
    };
    const isUsers = isExample ? isAdded : (/** @type {string} */ word) => LETTER.test(word);
    for (const word of words.map(withBareHoles).filter(isUsers)) this.#run.source.add(word);
  }

  /**
   * Calls a method of the run of `forRun`, and translates every text in the answer.
   * @param {string} method
   * @param {unknown[]} values
   */
  call(method, values) {
    const core = Object(this.#run.core);
    const answer = inPhrases(core.constructor, () => core[method](...values));
    if (typeof answer !== "object") return answer;
    this.#readUserWords(core);
    return this.view(method === "descriptor" ? this.#withNames(answer) : answer);
  }

  /** Adds what only a translated descriptor needs: the names of its ids, and the “t” of “T2”. @param {{period: Phrase}} descriptor */
  #withNames(descriptor) {
    const names = Object.entries(this.names).filter(([id]) => !this.#run.source.has(id.replaceAll("-", " ")));
    return { ...descriptor, names: Object.fromEntries(names), letter: inEnglish(descriptor.period).slice(0, 1) };
  }

  /**
   * Replaces every text in a view by its translation.
   * @param {any} view which is changed
   * @returns {any}
   */
  view(view) {
    if (typeof view !== "object" || view === null || ArrayBuffer.isView(view)) return view;
    if ("english" in view) return this.#text(view);
    for (const key of Object.keys(view)) view[key] = this.view(view[key]);
    return view;
  }

  /**
   * Translates a phrase that came without a run's answer, such as that of an error or of a worker's report. A string
   * is looked up as a whole.
   * @param {Phrase} phrase
   * @param {IsData} [isData]
   */
  translated(phrase, isData = isQuoted) {
    return this.#text(typeof phrase === "string" ? { english: phrase } : withData(phrase, isData));
  }

  /** @param {Phrase} text */
  #isLiteral(text) {
    if (typeof text === "string") return LETTER.test(text);
    const { data, source } = this.#run;
    if (source.size > 0 && text.template && source.has(withBareHoles(text.template))) return true;
    return source.has(inEnglish(text)) || (!text.isName && data.has(inEnglish(text)));
  }

  /** @param {string} english */
  #entry(english) {
    return this.#words.get(english) ?? fallback.get(english);
  }

  /**
   * A text that no table knows stays as it is.
   * @param {Phrase} text
   * @returns {string}
   */
  #text(text) {
    const english = inEnglish(text);
    if (typeof text === "string" || this.#isLiteral(text)) return english;
    const { template, separator, values = [], full } = text;
    const whole = values.some((value) => this.#isLiteral(value)) ? undefined : this.#entry(english);
    let own = whole ?? english;
    if (whole === undefined && template) own = this.#sentence(template, values, english);
    if (whole === undefined && separator) own = this.#list(separator, values);
    return full && own === english ? this.#shortened(english, full) : own;
  }

  /**
   * An entry that spells out a value comes first: "rule {0} off" before "rule {0} {1}".
   * @param {string} template
   * @param {Phrase[]} values
   * @param {string} english
   */
  #sentence(template, values, english) {
    // "granted yes" is a field, not a case of "{0} yes".
    const isNamed = template === FIELD && this.#words.has(inEnglish(values[0]));
    const special = (isNamed ? [values[0]] : values).flatMap((value, hole) =>
      this.#isLiteral(value) ? [] : [template.split(`{${hole}}`).join(inEnglish(value))],
    );
    const chinese = [...special, template].map((key) => this.#entry(key)).find((entry) => entry !== undefined);
    if (chinese === undefined) {
      if (template === FIELD) return this.#field(values[0], values[1]);
      // A template without letters, only punctuation and placeholders, needs no entry in the table.
      if (LETTER.test(template)) return english;
    }
    return filled(chinese ?? template, (hole) => this.#text(values[Number(hole)] ?? ""));
  }

  /**
   * Translates a list. If none of its members has a translation, the English separator is kept too.
   * @param {string} separator
   * @param {Phrase[]} members
   */
  #list(separator, members) {
    const translations = members.map((member) => this.#text(member));
    const isKnown = translations.some((translation, index) => translation !== inEnglish(members[index]));
    return translations.join(isKnown ? SEPARATORS[separator] : separator);
  }

  /**
   * Translates a field's name and value. If the name has no translation, a single-word value stays untranslated too.
   * @param {Phrase} name
   * @param {Phrase} value
   */
  #field(name, value) {
    const [saidName, saidValue] = [this.#text(name), this.#text(value)];
    if (saidName !== inEnglish(name)) return saidName + (CHINESE_FIRST.test(saidValue) ? "：" : " ") + saidValue;
    // The entry “token {0}” also serves the field “token 1”.
    const phrase = /^\d+$/.test(saidValue) && !this.#isLiteral(name) && this.#entry(`${saidName} {0}`);
    if (phrase) return filled(phrase, () => saidValue);
    return `${saidName} ${inEnglish(value).includes(" ") ? saidValue : inEnglish(value)}`;
  }

  /**
   * Translates a shorter form that has no entry. A piece of the full text becomes the same piece of the translation,
   * and an English abbreviation becomes the whole translation.
   * @param {string} short
   * @param {Phrase} full
   */
  #shortened(short, full) {
    const translation = this.#text(full);
    if (translation === inEnglish(full) || translation.includes(short) || !/[a-z]{2}/i.test(short)) return short;
    const [, value] = translation.split(/ = (.*)/);
    if (value && inEnglish(full).endsWith(` = ${short}`)) return value;
    const [english, chinese] = [inEnglish(full), translation].map((text) => text.split(PIECES));
    return (english.length === chinese.length && chinese[english.indexOf(short)]) || translation;
  }
}

/**
 * Fills the placeholders of a Chinese template with the values that `value` returns.
 * @param {string} words
 * @param {(hole: string) => string} value
 */
export const filled = (words, value) =>
  words
    .split(/\{(\w+)\}/)
    .map((piece, at) => (at % 2 === 0 ? piece : value(piece)))
    .reduce(joined);

/**
 * Joins a piece of a template and a placeholder's value, with a space where Chinese meets Latin letters or digits, and
 * without a space between Chinese characters.
 * @param {string} before
 * @param {string} after
 */
function joined(before, after) {
  const [left, right] = [before.trimEnd(), after.trimStart()];
  if (left === "" || right === "") return before + after;
  const [hanLeft, hanRight] = [CHINESE_LAST.test(left), CHINESE_FIRST.test(right)];
  if (FULL_LAST.test(left) || FULL_FIRST.test(right) || (hanLeft && hanRight)) return left + right;
  if (left !== before || right !== after) return `${left} ${right}`;
  return (hanLeft && /^\w/.test(right)) || (hanRight && /\w$/.test(left)) ? `${left} ${right}` : left + right;
}

/** Fetches a text by its path, as files.js does. @typedef {(path: string) => Promise<string | null>} TextOf */

/** @type {Map<string, Promise<Table>>} */
const tables = new Map();

/**
 * @param {string} name
 * @param {TextOf} textOf
 * @returns {Promise<Table>}
 */
export function tableOf(name, textOf) {
  let table = tables.get(name);
  if (!table) {
    table = textOf(`pkg/words/zh/${name}.json`).then(async (text) => {
      if (text === null) throw new Error(`there is no pkg/words/zh/${name}.json`);
      const own = JSON.parse(text);
      const base = own.includes && (await tableOf(own.includes, textOf));
      return { ...own, names: { ...base?.names, ...own.names }, words: { ...base?.words, ...own.words } };
    });
    table.catch(() => tables.delete(name));
    tables.set(name, table);
  }
  return table;
}

/** @type {Map<string, Promise<Translator>>} */
const speakers = new Map();

/**
 * The translator for a protocol's words and the common ones.
 * @param {TextOf} textOf
 * @param {string} [protocol]
 */
export function translatorOf(textOf, protocol) {
  const key = protocol ?? "";
  let translator = speakers.get(key);
  if (!translator) {
    translator = Promise.all([...(protocol ? [tableOf(protocol, textOf)] : []), tableOf("common", textOf)]).then(
      (found) => new Translator(...found),
    );
    translator.catch(() => speakers.delete(key));
    speakers.set(key, translator);
  }
  return translator;
}
