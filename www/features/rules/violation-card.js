// The card of a violation. It stays until it is dismissed, and returns whenever the run is at that step again. After
// the run has been replayed with the rule on, it says that the invariant holds.

import { fetchMore, isMoreThere } from "../../core/engine.js";
import { render } from "../../ui/html.js";
import { holdsView, violatedView } from "./card-views.js";
import { lastViolation } from "./violation.js";

/** @typedef {import("./violation.js").Violation} Violation */
/**
 * This run with a rule on: its branch, the step up to which it plays, and where the violation was.
 * @typedef {{playground: unknown, branch: number, until: {index: number, nowMs: number}, violation: Violation,
 *   back: {branch: number, index: number}}} Replay
 */

/** The panels that a violation closes. The others may have caused it, and have more to say about it. */
const CLOSED_PANELS = ["inspector", "settings", "scenario"];

export class ViolationCard {
  /** The step at which the card was dismissed. */
  #dismissed = "";
  /**
   * A key for the card that is shown. Showing a card also sets the headline and closes panels, so each card is shown
   * only once.
   */
  #shown = "";
  /** @type {Replay | null} */
  #replay = null;

  /** @param {HTMLElement} host @param {import("../../run/app.js").App} app */
  constructor(host, app) {
    this.host = host;
    this.app = app;
    host.setAttribute("role", "region");
    const update = () => this.#update();
    app.on(["change", "play", "language"], update);
    app.on("refresh", ({ kind }) => {
      if (kind === "play" && this.#isReplayed) app.playback.pause();
    });
    app.on("open", () => {
      this.#replay = null;
      this.#dismissed = "";
      // The next run may have another violation at the same step.
      this.#shown &&= "outdated";
    });
    app.on("dismiss", () => this.#hide());
    // In the capture phase, a panel that the same key closes still covers the card.
    document.addEventListener("keydown", (event) => this.#onKey(event), { capture: true });
    fetchMore().then(update, update);
  }

  /** @param {KeyboardEvent} event */
  #onKey({ key, defaultPrevented, target }) {
    const isInDialog = target instanceof Element && target.closest("dialog");
    if (key === "Escape" && !defaultPrevented && !isInDialog && this.host.offsetHeight > 0) this.#hide();
  }

  #hide() {
    if (this.host.contains(document.activeElement)) document.getElementById("bar")?.focus();
    if (this.#isReplayed) this.#replay = null;
    this.#dismissed = this.#step;
    this.#update();
  }

  /** @param {boolean} plays whether the run continues */
  dismiss(plays) {
    const { app } = this;
    app.emit("dismiss");
    // At the end of a manual run, playing would change the run.
    if (plays && !app.run.isAtManualEnd && !app.run.endedAfter) app.playback.play();
  }

  /** Plays the same run with the rule on, as a new branch. @param {Violation} violation @param {import("./violation.js").Prevention} prevention */
  replayWithRule(violation, { rule, from }) {
    const { app } = this;
    const { branch, index, nowMs } = app.run.frame.cursor;
    app.guard(() => {
      app.run.playground.replayWith(rule, from);
      app.undo.push({ branch, index }, app.run.isModified);
      app.run.markModified();
      app.playback.jump();
      // Switching the rule on is one more action.
      const until = { index: index + 1, nowMs };
      const { playground, frame } = app.run;
      this.#replay = { playground, branch: frame.cursor.branch, until, violation, back: { branch, index } };
      app.playback.play();
    });
  }

  get #step() {
    const { branch, index } = this.app.run.frame.cursor;
    return `${branch} ${index}`;
  }

  /** True if the replay has passed the place of the violation. */
  get #isReplayed() {
    const [{ run }, replay] = [this.app, this.#replay];
    if (replay === null || run.playground !== replay.playground) return false;
    const { branch, index, length, nowMs } = run.frame.cursor;
    const { until } = replay;
    const hasAllSteps = index >= Math.min(until.index, length);
    // In a timed run another number of actions may lead to the same time, and several may share that time.
    const hasPassed = nowMs > until.nowMs || (nowMs === until.nowMs && hasAllSteps);
    return branch === replay.branch && (run.byHand ? hasAllSteps : hasPassed);
  }

  #update() {
    const { app } = this;
    if (this.#dismissed !== this.#step) this.#dismissed = "";
    const isViolated = app.run.frame.last.violated.length > 0 && app.lesson.revealedUntil === Infinity;
    const isHidden = app.playback.playing || this.#dismissed || app.run.endedAfter;
    const kind = isHidden ? "" : isViolated ? "violated" : this.#isReplayed ? "holds" : "";
    const key = kind && `${kind} ${this.#step} ${app.language} ${isMoreThere()}`;
    if (key === this.#shown) return;
    this.#shown = key;
    this.host.hidden = kind === "";
    this.host.parentElement?.classList.toggle("has-card", kind !== "");
    if (kind === "violated") this.#showViolation(lastViolation(app));
    else if (kind === "holds" && this.#replay) this.#showHolds(this.#replay);
    else if (!app.run.endedAfter) app.run.setHeadline(null);
  }

  /** @param {Violation} violation */
  #showViolation(violation) {
    const { app, host } = this;
    if (CLOSED_PANELS.includes(app.panels.current)) app.panels.show("");
    app.run.setHeadline({ words: violation.headline, mood: "bad" });
    host.className = "card";
    host.setAttribute("aria-label", app.t("card.label"));
    render(violatedView(this, violation), host);
  }

  /** @param {Replay} replay */
  #showHolds(replay) {
    const { app, host } = this;
    app.run.setHeadline({ words: app.t("card.kept"), mood: "ok" });
    host.className = "card kept";
    host.setAttribute("aria-label", app.t("card.keptLabel"));
    render(holdsView(this, replay), host);
  }
}
