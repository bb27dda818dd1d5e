// The form of a search: its goal, its starting point, its budget of events, and its strategy.

import { whyOf } from "../../core/errors.js";
import { fieldsOf } from "../../core/fields.js";
import { WORKERS } from "../../core/search/search.js";
import { h } from "../../lib/dom.js";
import { Basis, cellRequest } from "../../run/basis.js";
import { buttons, heading, onSubmit } from "../../ui/components.js";
import { html, keyed, render } from "../../ui/html.js";
import { budgetSection, goalSection, originSection, strategySection } from "./form-sections.js";
import { subjectOf } from "./parts.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/search/search.js").Form} Form */
/** @typedef {(request: import("../../core/search/search.js").Request, basis: Basis) => void} Start */

export class SearchForm {
  /**
   * The search options that the protocol supports. Like the form's values, they are filled in before the form is first
   * drawn.
   */
  offered = /** @type {import("../../../crates/web/types/types.js").SearchOptions} */ ({});
  values = /** @type {Form} */ ({});
  /** True if the chosen strategy draws random runs. */
  isSeeded = false;
  #subject = "";
  #problem = "";
  /** The run in which the user has chosen to begin at the step shown. The choice ends with that run. @type {unknown} */
  #continued = null;

  /** @param {App} app @param {Start} onStart called when the user submits the form */
  constructor(app, onStart) {
    this.app = app;
    this.root = h("form", { class: "explore-form", onsubmit: onSubmit(() => this.#submit(onStart, false)) });
  }

  get isFromHere() {
    return this.#continued === this.app.run.playground;
  }

  /** The goal, budget, options and starting point that the form shows. */
  question() {
    return `${this.isFromHere} ${fieldsOf(this.values)}`;
  }

  defaults() {
    return this.app.run.playground.searchForm(cellRequest(this.app));
  }

  /** @param {boolean} [isKnown] whether this budget is known to find a run: then no smaller one is searched first */
  plan(isKnown = false) {
    return this.app.run.playground.searchPlan(fieldsOf(this.values), isKnown, WORKERS);
  }

  /** Updates the form, keeping the user's values as long as the protocol stays the same. */
  update() {
    if (this.#subject !== subjectOf(this.app)) this.#reset(this.defaults());
    this.#show();
  }

  /** Sets a value on which other fields depend. @param {"goal" | "search"} name @param {string} value */
  choose(name, value) {
    this.values[name] = value;
    this.isSeeded = this.plan().isSeeded;
    this.#show();
  }

  /** @param {boolean} isFromHere */
  setFromHere(isFromHere) {
    this.#continued = isFromHere ? this.app.run.playground : null;
    this.#show();
  }

  /** Fills in a search that is known to find a run, and starts it. @param {Form} values @param {Start} start */
  searchFor(values, start) {
    this.#reset(values);
    this.#continued = this.app.run.playground;
    this.#submit(start, true);
  }

  /** Searches from the start of the run. @param {Start} start @param {{rule?: string, goal?: string}} [question] the rule is switched off */
  searchFromStart(start, { rule, goal } = {}) {
    this.#reset({ ...this.defaults(), ...(goal && { goal, isOnly: true }) });
    this.#submit(start, false, rule);
  }

  /** @param {Form} values */
  #reset(values) {
    this.#subject = subjectOf(this.app);
    this.offered = this.app.run.playground.searchOptions();
    this.values = structuredClone(values);
    this.#continued = null;
    this.isSeeded = this.plan().isSeeded;
  }

  /** @param {Start} start @param {boolean} isKnown as for `plan` @param {string} [rule] is switched off in a search from the beginning */
  #submit(start, isKnown, rule) {
    const { app, isFromHere } = this;
    this.#problem = "";
    app.playback.pause();
    this.#show();
    try {
      const { playground, descriptor, about, frame } = app.run;
      const text = isFromHere ? playground.searchText() : playground.searchStart(rule);
      const index = isFromHere ? frame.cursor.index : frame.figure.isCell ? lengthOf(app, text) : 0;
      const from = { descriptor, title: about.title, index };
      start({ text, form: structuredClone(this.values), plan: this.plan(isKnown), from }, new Basis(app, isFromHere));
    } catch (error) {
      this.#problem = whyOf(app, error);
      this.#show();
    }
  }

  #show() {
    const { app } = this;
    const view = html`
      ${heading(app.t("explore.heading"), app.t("explore.headingHint"))}
      ${goalSection(this)}${originSection(this)}${budgetSection(this)}${strategySection(this)}
      ${buttons(html`<button type="submit" class="strong">${app.t("explore.start")}</button>`)}
      <p class="warn" role="alert" ?hidden=${!this.#problem}>${this.#problem}</p>`;
    // New values get new fields, and unfold the sections that they use.
    render(keyed(this.values, view), this.root);
  }
}

/**
 * Returns the number of steps in a scenario. The search of a cell in a table of designs begins after the table's own
 * steps.
 * @param {App} app @param {string} text
 */
function lengthOf(app, text) {
  const run = app.engine.Playground.fromText(text);
  const { length } = run.cursor();
  run.free();
  return length;
}
