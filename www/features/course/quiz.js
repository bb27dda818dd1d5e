// Prediction questions in free play. The run stops before a notable event and asks for a prediction; then it plays on
// to the answer. The core finds both by playing ahead on a copy of the run, so any manual action leads to a new
// question.

import { prefersReducedMotion } from "../../lib/theme.js";
import { h } from "../../lib/dom.js";
import { button, icon } from "../../ui/components.js";
import { html, keyed, render } from "../../ui/html.js";

/** @typedef {import("../../run/app.js").App} App */

/** While there is no question, the core is asked for one again after this many actions. */
const LOOK_EVERY = 100;

export class Quiz {
  /** @type {import("../../../crates/web/types/types.js").Quiz | null} */
  #question = null;
  /** @type {"waiting" | "asked" | "answered"} */
  #phase = "waiting";
  /** @type {number | null} */
  #chosen = null;
  #score = { right: 0, all: 0 };
  /** The step at which the core was last asked for a question. */
  #looked = 0;
  /** True while this class moves the run itself. */
  #isSeeking = false;
  /** The step to which the run is skipping, which may take several time slices. @type {number | null} */
  #destination = null;
  #root = h("section", { class: "quiz" });
  #offs;

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.app = app;
    host.prepend(this.#root);
    this.#offs = [app.on("refresh", ({ kind }) => this.#follow(kind)), app.on("language", () => this.#show())];
    // A run begins to play right after it is opened.
    this.#offs.push(app.on("open", () => queueMicrotask(() => this.#phase === "asked" && app.playback.pause())));
    this.#next();
    this.#focusStatus();
  }

  #focusStatus() {
    this.#root.querySelector("p")?.focus({ preventScroll: true });
  }

  close() {
    if (!this.#root.isConnected) return;
    for (const off of this.#offs) off();
    this.#root.remove();
    this.app.lesson.reveal();
    this.app.run.refresh("jump");
  }

  #look() {
    this.#question = this.app.run.playground.quiz();
    this.#looked = this.app.run.frame.cursor.index;
    this.#chosen = null;
    this.#phase = this.#question?.from === this.#looked ? "asked" : "waiting";
    if (this.#phase === "asked") this.app.playback.pause();
  }

  #next() {
    this.#look();
    this.#show();
    if (this.#question && this.#phase === "waiting") this.#playTo(this.#question.from);
  }

  /** @param {import("../../run/page.js").ChangeKind} kind */
  #follow(kind) {
    if (this.#isSeeking) return;
    const question = this.#question;
    const { index } = this.app.run.frame.cursor;
    const isUsersJump = kind === "jump" && index !== this.#destination;
    this.#destination = null;
    if (kind === "act" || isUsersJump || this.#phase === "answered") this.#look();
    else if (!question) {
      if (index >= this.#looked + LOOK_EVERY) this.#look();
    } else if (this.#phase === "waiting" && index >= question.from) {
      this.#stopAt(question.from);
      this.#phase = "asked";
    } else if (index >= question.at) {
      this.#stopAt(question.at);
      this.#phase = "answered";
      if (this.#chosen !== null) this.#score.all++;
      if (this.#chosen === question.right) this.#score.right++;
    }
    this.#show();
  }

  /**
   * Seeks to a step exactly. One animation frame may play several actions, so playback may have overshot it.
   * @param {number} index
   */
  #stopAt(index) {
    this.#isSeeking = true;
    this.app.playback.seek(this.app.run.frame.cursor.branch, index);
    this.#isSeeking = false;
  }

  /** @param {number} index */
  #playTo(index) {
    if (prefersReducedMotion()) this.#skipTo(index);
    else this.app.playback.play();
  }

  /** @param {number} index */
  #skipTo(index) {
    this.#destination = index;
    void this.app.playback.goTo({ index });
  }

  /** @returns {{words: string, mood?: string, actions: [string, () => void][]}} */
  #content() {
    const { app } = this;
    const question = this.#question;
    if (!question) return { words: app.t("quiz.none"), actions: [] };
    const { kind, read, from, at, right } = question;
    if (this.#phase === "waiting")
      return {
        words: app.t("quiz.waiting", { step: from }),
        actions: [[app.t("quiz.skip"), () => this.#skipTo(from)]],
      };
    const choices = question.choices.map((choice) => (choice === "absent" ? app.t("quiz.absent") : choice));
    const ask = app.t(`quiz.${kind}`, { client: read?.[0] ?? "", key: read?.[1] ?? "" });
    if (this.#phase === "answered") {
      const mood = this.#chosen === null ? "unanswered" : this.#chosen === right ? "ok" : "bad";
      const words = app.t(`quiz.${mood}`, { ask, answer: choices[right], ...this.#score });
      return { words, mood, actions: [[app.t("quiz.next"), () => this.#next()]] };
    }
    if (this.#chosen !== null) {
      const words = app.t("quiz.chosen", { ask, choice: choices[this.#chosen] });
      return { words, actions: [[app.t("quiz.skip"), () => this.#skipTo(at)]] };
    }
    const choose = (/** @type {number} */ index) => () => {
      this.#chosen = index;
      this.#show();
      this.#playTo(at);
    };
    return { words: ask, actions: choices.map((choice, index) => [choice, choose(index)]) };
  }

  #show() {
    const { app } = this;
    // The diagram of a recorded run would give the answer away. A violation is shown as usual.
    const isHidden = this.#question && app.run.frame.last.violated.length === 0;
    app.lesson.reveal(isHidden ? app.run.frame.cursor.index : Infinity);
    app.changed();
    const { words, mood = "", actions } = this.#content();
    const hadFocus = this.#root.contains(document.activeElement);
    const buttons = actions.map(([label, onclick]) => button(label, onclick));
    // Buttons are recreated when the text changes, so that a second press does not answer the next question.
    const view = html`
      <div>
        <p role="status" tabindex="-1" class=${mood}>${words}</p>
        <div class="lesson-actions">${keyed(`${words} ${this.#question?.at}`, buttons)}</div>
      </div>
      ${button(icon("cross"), () => this.close(), { look: "plain square", label: app.t("quiz.close") })}`;
    render(view, this.#root);
    this.#root.setAttribute("aria-label", app.t("more.quiz"));
    if (hadFocus && !this.#root.contains(document.activeElement)) this.#focusStatus();
  }
}
