// Search for Chinese. mdBook indexes only Latin words, so a query with Chinese is matched as substrings of the
// sections' text and of the gallery's terms. xtask/manual/build.mjs appends this script to searchindex.js, so it
// runs just before mdBook's first search, and costs a reader who never searches nothing.

/**
 * @typedef {{title: string, body: string, breadcrumbs: string}} Section
 * @typedef {{ref: string, doc: Section, score: number}} Result
 * @typedef {object} SearchData
 * @property {string[]} doc_urls The address of each section.
 * @property {{documentStore: {docs: Record<string, Section>}}} index
 * @property {Record<string, string[]>} chineseTerms By page, with the subject's name first.
 */

(() => {
  const CHINESE = /\p{Script=Han}/u;
  const WORD = /\p{Script=Han}+|[a-z\d]+/gu;
  /** The characters of an excerpt on each side of the match. */
  const CONTEXT = 40;
  /** A match in a heading or a subject's name counts as this many in a text. */
  const TITLE_WEIGHT = 10;

  /** @type {{search: SearchData, elasticlunr: {Index: Function}}} */
  const { search, elasticlunr } = /** @type {any} */ (window);
  const sections = search.index.documentStore.docs;
  // A subject's terms stand for one more section, which leads to the top of the subject's page.
  const subjects = Object.entries(search.chineseTerms).map(([page, terms]) => {
    const ref = String(search.doc_urls.findIndex((url) => url.split("#")[0] === page));
    const { title, breadcrumbs } = sections[ref];
    return { ref, doc: { title: `${terms[0]} ${title}`, body: terms.join(" · "), breadcrumbs } };
  });
  const entries = [...Object.entries(sections).map(([ref, doc]) => ({ ref, doc })), ...subjects];
  const longestTermsFirst = Object.values(search.chineseTerms)
    .flat()
    .sort((one, other) => other.length - one.length);

  /** @param {string} text @param {string} word */
  const count = (text, word) => text.toLowerCase().split(word).length - 1;

  /** The text around a word. mdBook emphasises a word only between spaces. @param {string} text @param {string} word */
  function excerpt(text, word) {
    const start = Math.max(0, text.indexOf(word) - CONTEXT);
    const end = start + word.length + 2 * CONTEXT;
    const part = text.slice(start, end).replaceAll(word, ` ${word} `);
    return `${start > 0 ? "…" : ""}${part}${end < text.length ? "…" : ""}`;
  }

  /** The sections that have all words, the best first. @param {string[]} words @returns {Result[]} */
  function find(words) {
    const shown = words.find((word) => CHINESE.test(word)) ?? words[0];
    return entries
      .flatMap(({ ref, doc }) => {
        const score = Math.min(...words.map((word) => TITLE_WEIGHT * count(doc.title, word) + count(doc.body, word)));
        return score > 0 ? [{ ref, score, doc: { ...doc, body: excerpt(doc.body, shown) } }] : [];
      })
      .sort((one, other) => other.score - one.score)
      .filter(({ ref }, index, all) => all.findIndex((other) => other.ref === ref) === index);
  }

  /** The term that a phrase such as 什么是脑裂 asks about. @param {string} phrase */
  const termIn = (phrase) => longestTermsFirst.find((term) => term.length > 1 && phrase.includes(term)) ?? phrase;

  const searchLatin = elasticlunr.Index.prototype.search;
  /** @param {string} query @param {object} options @returns {Result[]} */
  elasticlunr.Index.prototype.search = function (query, options) {
    if (!CHINESE.test(query)) return searchLatin.call(this, query, options);
    const words = query.normalize("NFKC").toLowerCase().match(WORD) ?? [query];
    const results = find(words);
    return results.length > 0 ? results : find(words.map(termIn));
  };

  // mdBook listens only to keys. An input method also enters text by a click, and needs Enter and the arrows itself.
  const field = document.getElementById("mdbook-searchbar");
  field?.addEventListener("input", () => field.dispatchEvent(new KeyboardEvent("keyup")));
  field?.addEventListener("keydown", (event) => {
    if (event.isComposing) event.stopPropagation();
  });
})();
