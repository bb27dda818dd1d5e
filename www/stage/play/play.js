// Shows a scenario's moves, goals and setback on the stage. Embedded runs have them too, so this folder uses no lit-html.

import { callCoreAsync } from "../../core/engine.js";
import { isCoreError, whyOf } from "../../core/errors.js";
import { addWords } from "../../i18n/i18n.js";
import { h } from "../../lib/dom.js";
import english from "../../locale/en.play.js";
import { Again } from "./again.js";
import { GoalCard } from "./goal-card.js";
import { createMoves } from "./moves.js";
import { createSetback } from "./setback.js";
import { Solution } from "./solution.js";
import { setText } from "./text.js";
import { Ticks } from "./ticks.js";

/** @import { PlayView } from "../../../crates/web/types/play.js" */

addWords(english, () => import("../../locale/zh.play.js"));

/** From this width of the stage, the moves and the goals share one row. */
const SINGLE_ROW_WIDTH = 820;

/** @type {PlayView} */
const NOTHING = {
  moves: [],
  goals: [],
  setback: null,
  longestSetback: { en: "", zh: "" },
  isPending: false,
};

/** Adds a row to a stage, which shows whenever the run has something for it. @param {import("../input/controls.js").StageControls} controls */
export function addPlay(controls) {
  const { app, stage } = controls;
  const { run } = app;
  const moves = createMoves(app, stage.host);
  const solution = new Solution(app, () => card.focus());
  const ticks = new Ticks(app);
  const again = new Again(app);
  /** @type {GoalCard} */
  const card = new GoalCard(controls, again, (goal) => void solution.show(goal));
  const fitRow = () => stage.host.classList.toggle("is-narrow", stage.host.clientWidth < SINGLE_ROW_WIDTH);
  fitRow();
  new ResizeObserver(() => requestAnimationFrame(fitRow)).observe(stage.host);
  const setback = createSetback();
  const mistake = h("p", { class: "play-mistake", role: "alert" });
  moves.element.append(again.element);
  const parts = [mistake, setback.element, solution.element, moves.element, card.element];
  const row = stage.host.appendChild(h("div", { class: "play-row", hidden: true }, parts));
  /** The state of the last update. @type {unknown[]} */
  let shown = [];
  /** The run for which code is being fetched, or could not be fetched. @type {unknown} */
  let waiting = null;

  /** @param {PlayView} view @param {string} [problem] */
  function show(view, problem = "") {
    const longest = app.words(view.longestSetback);
    row.hidden = view.moves.length + view.goals.length === 0 && !longest && !problem && !solution.isOpen;
    setText(mistake, problem);
    setback.update(solution.isOpen ? "" : app.words(view.setback), longest);
    moves.update(view.moves, solution.isOpen);
    // A challenge of the course has its own button.
    again.update(view, solution.isOpen || Boolean(run.editor || app.lesson.id));
    // While the run is being edited no goals are shown: an author cannot complete them, and needs the space.
    card.update(run.editor ? [] : ticks.update(view.goals, !solution.isOpen), solution.goalId);
    if (!view.isPending) return;
    // The core checks the goals of a long run in several calls.
    shown = [];
    app.changed();
  }

  async function fetchCode() {
    const { playground } = run;
    waiting = playground;
    try {
      await callCoreAsync(() => playground === run.playground && playground.play());
    } catch (error) {
      // The next update shows a mistake in the scenario.
      if (!isCoreError(error)) return app.reportNotFetched(error);
    }
    [waiting, shown] = [null, []];
    app.changed();
  }

  function update() {
    const { playground, frame } = run;
    const state = [frame, stage.watched, app.language, run.editor, solution.goalId];
    if (playground === waiting || state.every((value, index) => value === shown[index])) return;
    shown = state;
    try {
      show(!stage.watched && playground.hasPlay() ? playground.play() : NOTHING);
    } catch (error) {
      if (!isCoreError(error)) throw error;
      if (error.kind === "part") {
        show(NOTHING);
        void fetchCode();
      } else show(NOTHING, mistakeText(app, error));
    }
  }

  // A changed setting may complete a goal at the step that is already shown.
  app.on("line", () => {
    shown = [];
    app.changed();
  });
  app.on("change", () => app.guard(update));
  app.changed();
}

/** @param {import("../../run/run-page.js").RunPage} app @param {import("../../core/types.js").CoreError} error */
function mistakeText(app, error) {
  const [{ line }, why] = [error, whyOf(app, error)];
  return line ? app.t("play.mistake", { line, why }) : why;
}
