// “Start again”, and the offer of a second try after an attempt at a goal that came too late.

import { callCoreAsync } from "../../core/engine.js";
import { h, icon } from "../../lib/dom.js";
import { setText } from "./text.js";

/**
 * @import { PlayView } from "../../../crates/web/types/play.js"
 * @import { RunPage } from "../../run/run-page.js"
 */

/**
 * Opens the run without the user's actions, in its present setup. A run with moves opens at the end of its own steps.
 * The user's attempt stays among the saved runs.
 * @param {RunPage} app
 * @returns {Promise<boolean>} false if that failed, or another run was opened meanwhile
 */
export async function startAgain(app) {
  const { run, playback } = app;
  const { scenarioId, ticket } = run;
  try {
    if (scenarioId === null) {
      const text = await callCoreAsync(() => run.playground.originText());
      return ticket === run.ticket && (await run.openText(text, { isModified: false }));
    }
    // A built-in scenario keeps its short address.
    if (!(await run.openScenario(scenarioId))) return false;
    const { index, length } = run.frame.cursor;
    if (index === length || !run.playground.hasPlay()) return true;
    playback.seek(0, length);
    playback.autoplay();
    return true;
  } catch (error) {
    app.reportError(error);
    return false;
  }
}

export class Again {
  #label = h("span");
  element = h("button", { type: "button", class: "play-again" }, icon("restart", 16), this.#label);
  /** @type {Pick<PlayView, "goals" | "moves">} */
  #view = { goals: [], moves: [] };
  /** The moves on offer when the run opened. @type {PlayView["moves"]} */
  #firstMoves = [];
  /** By goal, the step at which the user made the first move of its solution. @type {Map<string, number>} */
  #attempts = new Map();
  /** For each attempt that has not been judged, the moves that it still lacks. @type {Map<string, string[]>} */
  #unjudged = new Map();
  #firstActionAt = Infinity;

  /** @param {RunPage} app */
  constructor(app) {
    this.app = app;
    this.element.addEventListener("click", () => void this.start(true));
    app.on("act", ({ index }) => this.#noteAction(index));
    app.on("open", ({ isSame }) => {
      if (isSame) return;
      this.#forgetFrom(0);
      this.#firstMoves = [];
    });
    app.on(
      "refresh",
      () => app.run.frame.cursor.index < this.#lastAttemptAt && this.#forgetFrom(app.run.frame.cursor.index),
    );
    app.on("change", () => this.#judge());
  }

  get #lastAttemptAt() {
    return Math.max(-1, ...this.#attempts.values());
  }

  /** @param {PlayView} view @param {boolean} isHidden */
  update(view, isHidden) {
    this.#view = view;
    if (this.#firstMoves.length === 0) this.#firstMoves = view.moves;
    this.element.hidden = isHidden || view.moves.length + view.goals.length === 0;
    this.element.title = this.element.ariaLabel = this.app.t("play.again");
    setText(this.#label, this.element.title);
  }

  /** @param {boolean} plays */
  async start(plays) {
    if ((await startAgain(this.app)) && !plays) this.app.playback.pause();
  }

  /** True if the goal's solution would have worked at the opening, but not when the user began. @param {string} id */
  isLate(id) {
    const { playground, frame } = this.app.run;
    try {
      return playground.isLate(id, this.#attempts.get(id) ?? Math.min(this.#firstActionAt, frame.cursor.index));
    } catch (error) {
      // The caption fetches this code. A hint is useful without it.
      if (Object(error).kind !== "part") this.app.reportError(error);
      return false;
    }
  }

  /** @param {number} index the step before the action */
  #noteAction(index) {
    const { action } = this.app.undo.last ?? {};
    const isOff = (/** @type {string} */ id) => this.app.run.frame.rules.some((rule) => rule.id === id && !rule.on);
    this.#firstActionAt = Math.min(this.#firstActionAt, index);
    const alternativeIn = (/** @type {PlayView["moves"]} */ moves) =>
      moves.find(({ id }) => id === action?.move)?.alternative;
    // A button that has changed its meaning since the opening makes another move, and not a late one.
    const isSameMove = alternativeIn(this.#view.moves) === alternativeIn(this.#firstMoves);
    const begun = this.#view.goals.filter(
      ({ id, moves, rulesOff, reachedAt }) =>
        isSameMove &&
        action?.move &&
        moves[0] === action.move &&
        reachedAt === null &&
        !this.#attempts.has(id) &&
        rulesOff.every(isOff),
    );
    for (const { id, moves } of begun) {
      this.#attempts.set(id, index);
      this.#unjudged.set(id, [...moves]);
    }
    // After any other action, the user is probably not trying for that goal.
    for (const [id, lacking] of this.#unjudged)
      if (!action?.move || lacking.shift() !== action.move) this.#unjudged.delete(id);
  }

  /** @param {number} index */
  #forgetFrom(index) {
    for (const [id, at] of this.#attempts) if (at >= index) this.#attempts.delete(id);
    if (this.#firstActionAt >= index) this.#firstActionAt = Infinity;
    this.#unjudged.clear();
  }

  /** An attempt may still succeed until the run has settled. A user who has reached another goal has not failed. */
  #judge() {
    const { app } = this;
    const { goals } = this.#view;
    const tried = goals.filter(({ id }) => this.#unjudged.get(id)?.length === 0);
    if (tried.length === 0 || !app.caption.narrator?.isSettled) return;
    const since = Math.min(...tried.map(({ id }) => this.#attempts.get(id) ?? 0));
    for (const { id } of tried) this.#unjudged.delete(id);
    if (goals.some(({ reachedAt }) => reachedAt !== null && reachedAt > since)) return;
    const late = tried.find(({ id }) => this.isLate(id));
    if (!late) return;
    const [{ playground }, { last }] = [app.run, app.undo];
    const isOutdated = () =>
      playground !== app.run.playground ||
      last !== app.undo.last ||
      this.#view.goals.some(({ id, reachedAt }) => id === late.id && reachedAt !== null);
    const retry = { words: app.t("play.retry"), run: () => void this.start(false) };
    app.toast(app.t("play.tooLate", { title: app.words(late.title) }), "info", retry, isOutdated);
  }
}
