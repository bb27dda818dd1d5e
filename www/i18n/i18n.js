// The page's language: looks up messages in the locale files and remembers the user's choice. English is always loaded,
// because it is the fallback for missing messages; Chinese is fetched on demand.

import { textOf } from "../lib/files.js";
import en from "../locale/en.js";
import zh from "../locale/zh.first.js";
import { remember } from "../lib/storage.js";

/** @import { Key } from "../locale/keys.js" */

/** @typedef {"en"|"zh"} Language */

/** @typedef {() => Promise<{default: Record<string, string>}>} Load */

const CAPTION_END = /(?:^| )@(?:answer: |n[1-9]\d*(?:\[\d+\])?(?:: |：))/;

const TABLES = {
  en: /** @type {Record<string, string>} */ (en),
  zh: /** @type {Record<string, string>} */ ({ ...zh }),
};
/** @type {{load: Load, done: Promise<unknown> | null}[]} where Chinese is fetched from */
const chinese = [{ load: () => import("../locale/zh.js"), done: null }];

/** @type {(words: string, parameters: Record<string, string | number>) => string} */
const plain = (words, parameters) =>
  words.replace(/\{(\w+)(?:\|(.*?)\|(.*?))?\}/g, (whole, name, one, many) => {
    const value = parameters[name] ?? whole;
    return many ? `${value} ${String(value) === "1" ? one : many}` : String(value);
  });
/** For each language, the function that fills a message's placeholders. Chinese has its own rules for spaces. */
const FILLED = { en: plain, zh: plain };

/**
 * Adds the messages of a lazily loaded part of the page. The code that shows that part must call `fetchWords` first.
 * @param {Record<string, string>} english
 * @param {Load} load fetches the other language's
 */
export function addWords(english, load) {
  Object.assign(TABLES.en, english);
  chinese.push({ load, done: null });
}

/**
 * Fetches a language's messages. English is used until they arrive, and if they cannot be fetched.
 * @param {Language} language
 */
export async function fetchWords(language) {
  if (language !== "zh") return;
  await Promise.all([
    import("./messages.js").then(
      ({ filled }) => {
        FILLED.zh = (words, parameters) => filled(words, (name) => String(parameters[name] ?? `{${name}}`));
      },
      () => {},
    ),
    ...chinese.map((part) => {
      part.done ??= part.load().then(({ default: words }) => Object.assign(TABLES.zh, words));
      part.done.catch(() => (part.done = null));
      return part.done;
    }),
  ]);
}

/**
 * Gives `target`, a playground or a page, a translator of the core's texts into the page's language, even if that
 * language changes during the download. If the translations cannot be fetched, the texts stay in English.
 * @param {{language: Language, engine?: object & {fetchPart?: (id: string) => unknown}}} page
 * @param {any} target
 * @param {string} [protocol] whose words it needs beside those of all
 */
export async function attachTranslator(page, target, protocol) {
  for (let language = ""; language !== page.language;) {
    language = page.language;
    target.translator =
      language === "zh"
        ? await Promise.all([import("./messages.js"), page.engine?.fetchPart?.("texts")])
            .then(([{ translatorOf }]) => translatorOf(textOf, protocol))
            .catch(() => null)
        : null;
  }
}

/** @param {Language} language */
export function keepLanguage(language) {
  remember("language", language);
  applyLanguage(language);
}

/**
 * Tells the document which language it is in, and fills static markup that names its words by
 * `data-words` (text) or `data-words-label` (accessible name and tooltip).
 * @param {Language} language
 */
export function applyLanguage(language) {
  document.documentElement.lang = language === "zh" ? "zh-Hans" : "en";
  for (const element of document.querySelectorAll("[data-words]")) {
    element.textContent = translate(language, /** @type {Key} */ (element.getAttribute("data-words")));
  }
  for (const element of document.querySelectorAll("[data-words-label]")) {
    element.setAttribute(
      "aria-label",
      translate(language, /** @type {Key} */ (element.getAttribute("data-words-label"))),
    );
  }
}

/**
 * The text of a key, with `{name}` replaced; `{name|node|nodes}` is a number and its noun. A key whose table is not
 * loaded stands for itself, so that the gap is visible and harmless.
 * @template {string} K
 * @param {Language} language
 * @param {import("../locale/keys.js").Checked<K>} key
 * @param {Record<string, string | number>} [parameters]
 * @returns {string}
 */
export function translate(language, key, parameters) {
  return lookUp(language, key, parameters) ?? key;
}

/**
 * Like `translate`, for a key that is made from data and may have no text. English stands in for missing Chinese.
 * @param {Language} language
 * @param {string} key
 * @param {Record<string, string | number>} [parameters]
 * @returns {string | undefined}
 */
export function lookUp(language, key, parameters) {
  const own = TABLES[language]?.[key];
  const text = own ?? TABLES.en[key];
  if (!text || !parameters) return text;
  // An English fallback text is filled by the English rules, whatever the page's language.
  return (own === undefined ? plain : FILLED[language])(text, parameters);
}

/**
 * Picks the version for a language from a text that the core gives in several languages.
 * @param {Language} language
 * @param {Partial<import("../../crates/web/types/types.js").LanguageWords> | null | undefined} words
 */
export function pick(language, words) {
  // The callouts at the end of a note, such as ` @n5: It has the newest entry.`, belong to the figure.
  // A note's question is part of the text, but its answer is not.
  return (words?.[language] ?? words?.en ?? words?.zh ?? "").split(CAPTION_END)[0].replace(/(^| )@ask: /, "$1");
}
