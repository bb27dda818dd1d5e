// The sentences of a recording in the page's language. Their Chinese is found by their keys; a checker's explanation
// within one comes with the templates of its parts, and is translated as the main page translates the core.

import { lookUp } from "../../i18n/i18n.js";
import { textOf } from "../../lib/files.js";

/** @typedef {import("./recording.js").Event} Event */

/** The template and the values of each part of the explanation that is being translated. @type {Map<string, string[]>} */
let wordings = new Map();

export class Sentences {
  /** Translates an explanation, once its tables are there. @type {((english: string) => string) | null} */
  #explain = null;
  #isFetching = false;
  #page;
  #onFetched;

  /**
   * @param {Pick<import("../../run/page.js").Page, "language" | "t">} page
   * @param {() => void} onFetched is called when more can be translated than before
   */
  constructor(page, onFetched) {
    this.#page = page;
    this.#onFetched = onFetched;
  }

  /** The sentence of an event, translated if it has a phrase. @param {Event} event */
  of({ text = "", phrase }) {
    const { language } = this.#page;
    let values = phrase?.values;
    if (values?.wordings && language === "zh") values = { ...values, why: this.#explanation(values) };
    return lookUp(language, `reason.trace.${phrase?.key}`, values) ?? text;
  }

  /** The sentences of a verdict, after its result. The earliest recordings name none. @param {Event[]} events */
  ofVerdict(events) {
    const has = (/** @type {boolean | undefined} */ result) =>
      events.some(({ holds, phrase }) => holds === result && (phrase || holds !== undefined));
    const result = has(false) ? "failed" : has(undefined) ? "undecided" : has(true) ? "passed" : null;
    const sentences = events.map((event) => this.of(event).replace(/[^.?。？]$/, "$&."));
    return result ? [this.#page.t(`programs.${result}`), ...sentences] : sentences;
  }

  /** @param {Record<string, string>} values */
  #explanation(values) {
    if (!this.#explain) {
      void this.#fetch();
      return values.why;
    }
    try {
      wordings = new Map(Object.entries(JSON.parse(values.wordings)));
      return this.#explain(values.why);
    } catch {
      // A file may hold anything here; its English is still right.
      return values.why;
    }
  }

  async #fetch() {
    if (this.#isFetching) return;
    this.#isFetching = true;
    // English stands in for words that cannot be fetched.
    const tables = await Promise.all([
      import("../../i18n/messages.js").then(({ translatorOf }) =>
        translatorOf(textOf, (english) => wordings.get(english) ?? []),
      ),
      import("../../locale/zh.history.js"),
    ]).catch(() => null);
    if (!tables) return;
    const [translator, words] = tables;
    /** @type {Record<string, string>} */
    const reasons = words.default;
    this.#explain = (english) => reasons[`reason.${english}`] ?? translator.say(english);
    this.#onFetched();
  }
}
