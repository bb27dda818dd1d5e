// The caption of a run, for the main page, embeds and screen readers. The first load can only show notes; narrator.js,
// which adds the core's sentences, is fetched when a step without a note is shown.

import { fetchPart } from "../core/engine.js";
import { fetchWords } from "../i18n/i18n.js";
import { authorText } from "./notes.js";

/**
 * @typedef {object} CaptionContent
 * @property {string} text
 * @property {string} [marked] the clause of `text` that names the main change
 * @property {string} [aside] begins the line below the text: the step's own sentence, its number, or a hint
 * @property {string} [heading] context for that line, such as an earlier note
 * @property {{id: string, text: string, isMissed: boolean}} [rule] the rule that decided the step, for that line
 * @property {import("../drawing/changes.js").Change[]} [changes] the cells that `marked` names
 * @property {{label: string, text: string}} [answer] to a note's question, behind a button with this label
 * @property {string} [pattern] equal for significant steps that repeat each other, such as the votes of an election
 * @property {boolean} [isWait] only time passes in the step
 * @property {"bad" | "ok"} [mood]
 */

export class Caption {
  /** @type {import("./narrator.js").Narrator | undefined} */
  narrator;
  /** @type {Promise<unknown> | undefined} */
  loading;
  /** @type {(() => Promise<unknown>) | undefined} */
  #loadView;
  #hasFailed = false;

  /** @param {import("./run-page.js").RunPage} page */
  constructor(page) {
    this.page = page;
    page.on(["open", "act", "play"], () => {
      if (this.#hasFailed) this.loading = undefined;
    });
  }

  /** @param {() => Promise<unknown>} load fetches the code with which a page shows sentences */
  setViewLoader(load) {
    this.#loadView = load;
  }

  get isLoaded() {
    return Boolean(this.narrator);
  }

  /** Fetches the sentences. After a failure, the caption shows the notation of each action. */
  load() {
    return (this.loading ??= Promise.all([import("./narrator.js"), fetchPart("sentence"), this.#loadView?.()])
      .then(async ([{ Narrator }]) => {
        await fetchWords(this.page.language).catch(() => {});
        this.narrator ??= new Narrator(this.page);
      })
      .catch(() => (this.#hasFailed = true))
      .then(() => this.page.changed()));
  }

  /** @returns {CaptionContent} */
  read() {
    const { page } = this;
    const { run } = page;
    if (run.headline) return { text: run.headline.words, aside: run.headline.aside, mood: run.headline.mood };
    if (this.narrator) return this.narrator.read();
    const text = authorText(run, page);
    if (!text || run.failure || run.isAtQuestion) void this.load();
    const heldNote = page.playback.playing ? page.words(run.note) : "";
    return { text: text || (this.#hasFailed ? run.frame.last.text : heldNote) };
  }
}
