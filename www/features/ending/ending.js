// The end of a narrated run: the stage returns to the decisive step, and a card states the point and offers what to do
// next. A run that no answer shows has its own description, and by default the step of its title.

import { keptJson, scenarioList } from "../../core/json-files.js";
import { withoutTrack } from "../../drawing/without-track.js";
import { addWords, fetchWords, pick } from "../../i18n/i18n.js";
import { h } from "../../lib/dom.js";
import { addStyles } from "../../lib/workers.js";
import english from "../../locale/en.ending.js";
import { readingMs } from "../../run/notes.js";
import { playScenarioOf } from "../../run/subjects.js";
import { render } from "../../ui/html.js";
import { endingCard } from "./card.js";

/**
 * @import { Cursor, ScenarioEntry, Words } from "../../core/types.js"
 * @import { App } from "../../run/app.js"
 *
 * @typedef {{run: string, at: number, isLanes?: boolean, card?: Card}} Point the decisive step of a run
 * @typedef {{lead: Words, rest: Words}} Caption
 * @typedef {object} Card an answer's words for one of its runs
 * @property {string} answer
 * @property {Words} question
 * @property {Words} lead the beginning of the answer
 * @property {Words} rest
 * @property {"problem" | "remedy"} [role] of the run in its answer
 * @property {Caption} caption of the decisive step
 * @property {string} [remedy] a run
 * @property {Caption} [advice] the caption of that run
 */

addWords(english, () => import("../../locale/zh.ending.js"));

/** The time for which a last step without a note is shown. */
const LAST_STEP_MS = 1200;

/** @type {() => Promise<Point[]>} */
const pointList = keptJson("pkg/endings.json");

/** @param {HTMLElement} violationCard @param {App} app */
export async function addEnding(violationCard, app) {
  const [points, scenarios] = await Promise.all([
    pointList(),
    scenarioList(),
    addStyles("features/ending/ending.css"),
    app.caption.load(),
    fetchWords(app.language).catch(() => null),
  ]);
  return new Ending(violationCard, app, points, scenarios);
}

/** @param {Card} card @param {App["language"]} language @returns {import("../../run/run.js").Headline} */
const headlineOf = ({ caption, role }, language) => ({
  words: pick(language, caption.lead),
  aside: pick(language, caption.rest),
  mood: role && (role === "problem" ? "bad" : "ok"),
});

export class Ending {
  #host = h("section", { id: "ending", hidden: true });
  #app;
  #points;
  #scenarios;
  /** The step at which the card is shown, or at which it is due. @type {Pick<Cursor, "branch" | "index"> | null} */
  #step = null;
  #length = 0;
  #timer = 0;
  #hasSetLanes = false;

  /** @param {HTMLElement} violationCard @param {App} app @param {Point[]} points @param {ScenarioEntry[]} scenarios */
  constructor(violationCard, app, points, scenarios) {
    this.#app = app;
    this.#points = points;
    this.#scenarios = scenarios;
    violationCard.after(this.#host);
    app.on("refresh", () => (this.#isAtStep ? this.#hideTrack() : this.close()));
    app.on(["act", "panel", "open"], () => this.close());
    app.on("play", () => app.playback.playing && this.#onPlay());
    app.on("language", () => this.#isShown && this.#render());
    app.on("dismiss", () => this.#isAtStep && this.#show());
    addEventListener("keydown", ({ key, defaultPrevented, target }) => {
      const isInDialog = target instanceof Element && target.closest("dialog, [popover]");
      if (key === "Escape" && !defaultPrevented && !isInDialog) this.#dismiss();
    });
  }

  /** If several answers show the run, the one that the user came from is preferred. */
  get #point() {
    const { run, askedAnswer } = this.#app;
    const own = this.#points.filter((point) => point.run === run.scenarioId);
    return own.find(({ card }) => card?.answer === askedAnswer) ?? own.at(0);
  }

  get #isShown() {
    return !this.#host.hidden;
  }

  get #isAtStep() {
    const { branch, index } = this.#app.run.frame.cursor;
    return this.#step?.branch === branch && this.#step.index === index && !this.#app.run.isModified;
  }

  /** Shows the ending once the last caption has been read. @param {Cursor} cursor @param {number} length of the run */
  begin({ branch, index }, length) {
    const app = this.#app;
    [this.#step, this.#length] = [{ branch, index }, length];
    if (!this.#isAtStep || app.playback.playing) return this.close();
    if (app.run.frame.last.violated.length > 0) {
      // An answer's card has the remedy. Without one, the card of the violation comes first, until it is dismissed.
      if (this.#point?.card) this.#show();
      return;
    }
    const { note } = app.run;
    const waitMs = note?.index === index ? readingMs(app.words(note), app.language) : LAST_STEP_MS;
    this.#timer = setTimeout(() => this.#show(), waitMs / Math.max(1, app.playback.speed));
  }

  #show() {
    const app = this.#app;
    const { run, playback } = app;
    if (!this.#step || this.#isShown || playback.isUnderWay || document.body.matches(".presenting")) return;
    const index =
      this.#point?.at ?? app.guard(() => Math.min(run.playground.titleStep(), this.#length)) ?? this.#length;
    this.#step = { branch: this.#step.branch, index };
    this.#host.hidden = false;
    this.#hasSetLanes = Boolean(this.#point?.isLanes) && run.view === "figure";
    if (this.#hasSetLanes) run.setView("lanes");
    run.setEnded(this.#length);
    playback.seek(this.#step.branch, index);
    this.#render();
    this.#host.scrollIntoView({ block: "nearest" });
  }

  #hideTrack() {
    const { frame } = this.#app.run;
    if (this.#isShown) frame.figure = withoutTrack(frame.figure);
  }

  #render() {
    const [app, card] = [this.#app, this.#point?.card];
    const { subject } = this.#scenarios.find(({ id }) => id === app.run.scenarioId) ?? {};
    const play = playScenarioOf(this.#scenarios, subject);
    app.run.setHeadline(card ? headlineOf(card, app.language) : null);
    this.#host.ariaLabel = app.t("ending.label");
    render(endingCard(app, { card, play, close: () => this.#dismiss() }), this.#host);
    // If the card overflows, make room for the remedy: it matters more than the explanation, which the full answer page
    // has too.
    const text = /** @type {HTMLElement} */ (this.#host.firstElementChild);
    this.#host.classList.remove("tight");
    this.#host.classList.toggle("tight", text.scrollHeight > text.clientHeight && Boolean(card?.remedy));
  }

  /** Handles Play after the run has ended, by replaying it from the start. */
  #onPlay() {
    const [{ playback }, step, wasShown] = [this.#app, this.#step, this.#isShown];
    this.close();
    if (!wasShown || !step) return;
    queueMicrotask(() => {
      playback.seek(step.branch, 0);
      playback.play();
    });
  }

  /** Closes the card at the user's request, so that the card of a violation does not take its place. */
  #dismiss() {
    const wasShown = this.#isShown;
    this.close();
    if (wasShown) this.#app.emit("dismiss");
  }

  close() {
    const { run } = this.#app;
    const isStaying = this.#isShown && this.#isAtStep;
    clearTimeout(this.#timer);
    this.#step = null;
    if (!this.#isShown) return;
    if (this.#host.contains(document.activeElement)) document.getElementById("bar")?.focus();
    this.#host.hidden = true;
    run.setHeadline(null);
    run.setEnded(null);
    if (this.#hasSetLanes && run.view === "lanes") run.setView("figure");
    // This brings the strip of phases back.
    if (isStaying) run.refresh("jump");
  }
}
