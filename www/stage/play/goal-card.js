// The line “Can you…?”, which shows one goal. A click opens all goals, with hints and “Show me”.

import { plain } from "../../core/names.js";
import { fill, h, icon } from "../../lib/dom.js";
import { withRuleNames } from "../../run/rule-names.js";
import { closing, openPanel, popTitle, standBelow } from "../../ui/popover.js";
import { setText } from "./text.js";

/** @import { Goal, TickedGoal } from "./ticks.js" */

export class GoalCard {
  #line = h("button", { type: "button", class: "goals-line", "aria-haspopup": "dialog" });
  #announcement = h("span", { class: "unseen", role: "status" });
  element = h("div", { class: "goals", role: "group", hidden: true }, this.#line, this.#announcement);
  /** @type {TickedGoal[]} */
  #goals = [];
  /** The id of the goal that was reached last. The line shows that goal until the user acts again. */
  #latest = "";
  /** The displayed data, as text. */
  #shown = "";
  /** While a solution is shown, the open run is not the user's attempt. */
  #isPreview = false;

  /** @param {import("../input/controls.js").StageControls} controls @param {import("./again.js").Again} again @param {(goal: Goal) => void} showSolution */
  constructor({ app, overlays }, again, showSolution) {
    this.again = again;
    this.app = app;
    this.overlays = overlays;
    this.showSolution = showSolution;
    this.#line.addEventListener("click", () => this.#openHints());
    app.on(["act", "open"], () => {
      this.#latest = "";
      setText(this.#announcement, "");
    });
  }

  focus() {
    this.#line.focus({ preventScroll: true });
  }

  /** @param {TickedGoal[]} goals @param {string} [shownId] the goal whose solution is playing */
  update(goals, shownId) {
    const { app } = this;
    this.#goals = goals;
    this.#isPreview = shownId !== undefined;
    this.element.hidden = goals.length === 0;
    const count = app.t("stage.of", { count: goals.filter((goal) => this.#isTicked(goal)).length, of: goals.length });
    const reached = goals.filter(({ isNew }) => isNew);
    if (reached.length > 0) {
      this.#latest = reached[0].id;
      const titles = reached.map(({ title }) => app.words(title)).join(app.t("page.and"));
      setText(this.#announcement, app.t("play.reached", { titles, count }));
    }
    this.#latest = shownId ?? this.#latest;
    const data = JSON.stringify([goals.map((goal) => [this.#wording(goal), goal.state]), this.#latest, count]);
    if (goals.length > 0 && data !== this.#shown) this.#render(count);
    this.#shown = data;
  }

  /** A shared run has the ticks that it reaches, although they are not stored. @param {TickedGoal} goal */
  #isTicked({ state }) {
    return state === "shown" ? !this.#isPreview : state !== "open";
  }

  /** @param {string} count */
  #render(count) {
    const goals = this.#goals;
    const heading = (this.element.ariaLabel = this.app.t("play.goals"));
    const featured =
      goals.find(({ id }) => id === this.#latest) ?? goals.find((goal) => !this.#isTicked(goal)) ?? goals[0];
    fill(this.#line, h("b", null, heading), this.#title(featured), h("small", null, count), icon("up", 14));
  }

  /**
   * A goal's title, with a remark if it needs a rule switched off. Without the remark, the goal would suggest that the
   * protocol is unsafe. A goal that the user has reached with all rules on has no such remark.
   * @param {Goal} goal
   */
  #wording({ title, needsRuleOff }) {
    const { app } = this;
    return needsRuleOff ? app.t("play.needsRuleOff", { title: app.words(title) }) : app.words(title);
  }

  /** @param {TickedGoal} goal */
  #title(goal) {
    const tick = this.#isTicked(goal)
      ? h("span", { class: "goal-tick", role: "img", "aria-label": this.app.t("play.ticked") }, icon("check", 13))
      : h("span", { class: "goal-tick" });
    return h("span", { class: "goal-title", data: { state: goal.state } }, tick, h("span", null, this.#wording(goal)));
  }

  /** @param {TickedGoal} goal */
  #row(goal) {
    return [this.#title(goal), goal.state !== "earned" && h("small", null, this.app.t(`play.state.${goal.state}`))];
  }

  /** An embed has no Rules panel, so a goal brings the switches that it needs. @param {string} rule */
  #ruleButton(rule) {
    const { app } = this;
    const on = app.run.frame.rules.some((other) => other.id === rule && !other.on);
    const onclick = closing(() => app.run.act({ type: "rule", rule, on }));
    const label = app.t(on ? "play.ruleOn" : "play.ruleOff", { name: plain(rule, app.run.descriptor) });
    return h("button", { type: "button", class: "edge", onclick }, label);
  }

  #secondTry() {
    const { app } = this;
    const onclick = closing(() => void this.again.start(false));
    return [
      h("p", null, app.t("play.momentPassed")),
      h("button", { type: "button", class: "edge", onclick }, app.t("play.retry")),
    ];
  }

  /** Of several goals, each hint stays folded until it is asked for. */
  #openHints() {
    const [{ app }, goals, opener] = [this, this.#goals, this.#line];
    const help = (/** @type {Goal} */ goal) => {
      const onclick = closing(() => this.showSolution(goal));
      const button = h("button", { type: "button", class: "edge", onclick }, app.t("play.showMe"));
      return h(
        "div",
        { class: "goal-help" },
        h("p", null, withRuleNames(app.words(goal.hint), app.run.descriptor, goal.rulesOff)),
        !this.#isPreview && goal.reachedAt === null && this.again.isLate(goal.id) && this.#secondTry(),
        goal.rulesOff.map((id) => this.#ruleButton(id)),
        button,
      );
    };
    const folded = (/** @type {TickedGoal} */ goal) =>
      h("details", { name: "goal" }, h("summary", { class: "goal", "data-first": true }, this.#row(goal)), help(goal));
    const isSingle = goals.length === 1;
    const title = isSingle ? app.t("play.goal", { title: this.#wording(goals[0]) }) : app.t("play.goals");
    this.overlays.open(() => {
      const content = [popTitle(title), ...(isSingle ? goals.map(help) : goals.map(folded))];
      const panel = openPanel(opener.getBoundingClientRect(), { title, className: "pop-goals" }, content);
      standBelow(panel, opener);
      // An unfolded hint changes the popover's height.
      panel.addEventListener("toggle", () => standBelow(panel, opener), true);
    });
  }
}
