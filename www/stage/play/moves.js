// The buttons of a scenario's moves.

import { h } from "../../lib/dom.js";
import { prefersReducedMotion } from "../../lib/theme.js";
import { setText } from "./text.js";

/**
 * @import { PlayView } from "../../../src/page/play.js"
 * @import { RunPage } from "../../run/run-page.js"
 */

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
    button.addEventListener("click", () => makeMove(button));
    return element.insertBefore(button, more);
  }

  /** @param {PlayView["moves"]} moves @param {boolean} isHidden */
  function update(moves, isHidden) {
    element.hidden = isHidden || moves.length === 0;
    host.classList.toggle("has-moves", moves.length > 0);
    element.ariaLabel = app.t(run.editor ? "play.insert" : "play.moves", { index: run.frame.cursor.index });
    setText(label, element.ariaLabel + app.t("page.colon"));
    setText(more, app.t("play.more"));
    for (const button of buttons.splice(moves.length)) button.remove();
    moves.forEach(({ id, title, isPossible }, index) => {
      const button = (buttons[index] ??= addButton());
      setText(button, app.words(title));
      button.dataset.move = id;
      button.ariaDisabled = String(!isPossible);
      button.title = isPossible ? "" : app.t("play.impossible");
    });
  }

  return { element, update };
}
