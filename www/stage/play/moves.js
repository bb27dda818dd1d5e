// The buttons of a scenario's moves.

import { h } from "../../lib/dom.js";
import { prefersReducedMotion } from "../../lib/theme.js";
import { suspendWhileAiming } from "./aim.js";
import { setText } from "./text.js";

/**
 * @import { PlayView } from "../../../crates/web/types/play.js"
 * @import { RunPage } from "../../run/run-page.js"
 */

/** A press this soon after playback has changed a button's move was meant for the former move. */
const REACTION_MS = 400;

/**
 * @param {RunPage} app
 * @param {HTMLElement} host the stage, whose classes hide or show the design bar's actions
 */
export function createMoves(app, host) {
  const { run, playback } = app;
  const label = h("span", { class: "play-label", "aria-hidden": "true" });
  const more = h("button", { type: "button", class: "play-more", "aria-expanded": "false" });
  more.addEventListener("click", () => (more.ariaExpanded = String(host.classList.toggle("shows-actions"))));
  const element = h("div", { class: "play-moves", role: "group" }, label, more);
  /** By position, so that a button keeps the focus when its move changes. @type {HTMLElement[]} */
  const buttons = [];
  /**
   * For each button, the time at which playback last replaced its move by another.
   * @type {WeakMap<HTMLElement, number>}
   */
  const replacedMs = new WeakMap();
  /** Whether playback alone has changed the run since the last update. */
  let isPlayed = true;
  app.on("refresh", ({ kind }) => (isPlayed &&= kind === "play"));
  const release = suspendWhileAiming(app, element, buttons);
  element.addEventListener("click", ({ target }) => buttons.some((button) => button === target) || release());

  /** The alternative that the last click was for. @type {string | undefined} */
  let pressed;

  /** @param {HTMLElement} button @param {number} clicks the number of this click in a double or triple click */
  function press(button, clicks) {
    // The second half of a double click must not restart the node that the first has crashed.
    // The core is asked, because on a slow device the button may still show the former move.
    const present = () => run.playground.play().moves.find(({ id }) => id === button.dataset.move)?.alternative;
    if (clicks === 2 && String(present()) !== pressed) return;
    pressed = button.dataset.alternative;
    if (performance.now() - (replacedMs.get(button) ?? -Infinity) < REACTION_MS)
      return app.toast(app.t("play.replaced", { title: button.textContent }));
    release();
    makeMove(button);
  }

  /** @param {HTMLElement} button */
  function makeMove({ ariaDisabled, dataset: { move = "" } }) {
    // With `outcomes`, the choices of a design are left to chance.
    if (ariaDisabled === "true" || !run.act({ type: "move", move, outcomes: [] }, () => run.playground.makeMove(move)))
      return;
    const staysPaused =
      run.byHand || playback.isPausedByUser || prefersReducedMotion() || run.frame.last.violated.length > 0;
    // In a challenge of the course, the student decides when time passes.
    if (!staysPaused && !run.editor && !app.lesson.id && run.frame.next) playback.play();
  }

  function addButton() {
    const button = h("button", { type: "button", class: "play-move" });
    button.addEventListener("click", ({ detail }) => press(button, detail));
    return element.insertBefore(button, more);
  }

  /** @param {PlayView["moves"]} moves @param {boolean} isHidden */
  function update(moves, isHidden) {
    const wasShown = !element.hidden;
    element.hidden = isHidden || moves.length === 0;
    if (wasShown && element.hidden) release();
    host.classList.toggle("has-moves", moves.length > 0);
    element.ariaLabel = app.t(run.editor ? "play.insert" : "play.moves", { index: run.frame.cursor.index });
    setText(label, element.ariaLabel + app.t("page.colon"));
    label.dataset.waiting = app.t("play.waiting");
    setText(more, app.t("play.more"));
    for (const button of buttons.splice(moves.length)) button.remove();
    moves.forEach(({ id, title, alternative, isPossible }, index) => {
      const button = (buttons[index] ??= addButton());
      const text = app.words(title);
      const isReplaced = isPossible && button.ariaDisabled === "false" && text !== button.textContent;
      if (!isPlayed || !playback.playing) replacedMs.delete(button);
      else if (isReplaced) replacedMs.set(button, performance.now());
      setText(button, text);
      Object.assign(button.dataset, { move: id, alternative });
      button.ariaDisabled = String(!isPossible);
      button.title = isPossible ? "" : app.t("play.impossible");
    });
    isPlayed = true;
  }

  return { element, update };
}
