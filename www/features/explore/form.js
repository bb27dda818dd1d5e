// The form of a search: its goal, its starting point, its budget of events, and its strategy.

import { whyOf } from "../../core/errors.js";
import { fieldsOf } from "../../core/fields.js";
import { WORKERS } from "../../core/search/search.js";
import { h } from "../../lib/dom.js";
import { Basis, cellRequest } from "../../run/basis.js";
import { buttons, heading, onSubmit, options, quiet, withValue } from "../../ui/components.js";
import { guard, html, keyed, render } from "../../ui/html.js";
import { plain } from "../../core/names.js";
import { kindWords } from "../../ui/search-words.js";
import { propertyWords, subjectOf } from "./parts.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../ui/html.js").Content} Content */
/** @typedef {import("../../core/search/search.js").Form} Form */
/** @typedef {(request: import("../../core/search/search.js").Request, basis: Basis) => void} Start */

const GOALS = /** @type {const} */ (["violation", "leaders", "candidates", "expect"]);
const BUDGET_MAX = 99;
const WAIT_MAX_MS = 3_600_000;
const SEED_MAX = 2 ** 32 - 1;
/** The kinds of events that most searches use; the others are folded away. */
const USUAL_KINDS = 5;

/**
 * @param {App} app
 * @param {Start} onStart called when the user submits the form
 */
export function createForm(app, onStart) {
  const root = h("form", { class: "explore-form", onsubmit: onSubmit(() => submit(onStart, false)) });
  /** What the protocol offers. @type {import("../../../crates/web/types/types.js").SearchOptions} */
  let offered;
  /** The form's values. @type {Form} */
  let values;
  let isSeeded = false;
  let subject = "";
  let problem = "";
  /** The run in which the user has chosen to begin at the step shown. The choice ends with that run. @type {unknown} */
  let continued = null;

  const isFromHere = () => continued === app.run.playground;
  const defaults = () => app.run.playground.searchForm(cellRequest(app));
  const planOf = (isKnown = false) => app.run.playground.searchPlan(fieldsOf(values), isKnown, WORKERS);

  /**
   * @param {Start} start
   * @param {boolean} isKnown whether this budget is known to find a run: then no smaller one is searched first
   * @param {string} [rule] is switched off in a search from the beginning
   */
  function submit(start, isKnown, rule) {
    problem = "";
    app.playback.pause();
    show();
    try {
      const { playground, descriptor, about, frame } = app.run;
      const text = isFromHere() ? playground.searchText() : playground.searchStart(rule);
      const index = isFromHere() ? frame.cursor.index : frame.figure.isCell ? lengthOf(text) : 0;
      const from = { descriptor, title: about.title, index };
      start({ text, form: structuredClone(values), plan: planOf(isKnown), from }, new Basis(app, isFromHere()));
    } catch (error) {
      problem = whyOf(app, error);
      show();
    }
  }

  /** A cell's search begins after the steps of its table. @param {string} text */
  function lengthOf(text) {
    const run = app.engine.Playground.fromText(text);
    const { length } = run.cursor();
    run.free();
    return length;
  }

  function originField() {
    const choices = [
      { value: "start", words: app.t("explore.from.start") },
      { value: "here", words: app.t("explore.from.here", { index: app.run.frame.cursor.index }) },
    ];
    const choose = (/** @type {string} */ value) => {
      continued = value === "here" ? app.run.playground : null;
      show();
    };
    const all = options(choices, isFromHere() ? "here" : "start");
    return row(
      "from",
      app.t("explore.from"),
      html`<select id="explore-from" @change=${withValue(choose)}>${all}</select>`,
    );
  }

  /** A search has the rules that hold at the present step, wherever it begins. */
  function originWords() {
    const { cursor, rules, checks } = app.run.frame;
    const violated = checks.filter((check) => check.violated).map(({ id }) => id);
    const off = rules.filter(({ on }) => !on).map(({ id }) => plain(id, app.run.descriptor));
    return [
      off.length > 0 ? app.t("explore.rulesOff", { names: off.join(app.t("page.and")) }) : app.t("explore.rulesOn"),
      // A violation in the initial state is found like any other.
      ...(violated.length > 0 && cursor.index > 0 && isFromHere()
        ? [app.t("explore.brokenAlready", { names: app.run.named(violated) })]
        : []),
    ].join(" ");
  }

  /** @param {string} name @param {string} label @param {Content} control @param {string} [hint] @param {boolean} [isHidden] */
  const row = (name, label, control, hint, isHidden) => html`
    <div class="explore-row" ?hidden=${isHidden}>
      <label for="explore-${name}">${label}</label>${control}${hint && quiet(hint)}
    </div>`;

  /** @param {"goal" | "search"} name @param {import("../../ui/components.js").Choice[]} choices */
  function select(name, choices) {
    const choose = (/** @type {string} */ value) => {
      values[name] = value;
      isSeeded = planOf().isSeeded;
      show();
    };
    return html`<select id="explore-${name}" @change=${withValue(choose)}>${options(choices, values[name])}</select>`;
  }

  /** @param {string} name @param {"goalText" | "offers"} key @param {number} rows @param {string} [placeholder] */
  const textArea = (name, key, rows, placeholder) => html`
    <textarea id="explore-${name}" rows=${rows} spellcheck="false" placeholder=${placeholder} .value=${values[key]}
      @input=${withValue((text) => (values[key] = text))}></textarea>`;

  /** @param {string} words @param {boolean} isOn @param {(isOn: boolean) => void} set */
  const checkbox = (words, isOn, set) => html`
    <label class="explore-tick">
      <input type="checkbox" .checked=${isOn} @change=${withValue((_, { checked }) => set(checked))}> ${words}
    </label>`;

  /** A checkbox that is on while a list lacks a member. @param {string} words @param {"silent" | "off"} key @param {string} member */
  const exclusion = (words, key, member) =>
    checkbox(words, !values[key].includes(member), (isOn) => {
      values[key] = isOn ? values[key].filter((other) => other !== member) : [...values[key], member];
    });

  /**
   * @param {string} name
   * @param {number | string} value
   * @param {(entered: string) => number | string} set returns the value that it has taken
   * @param {{min: number, max?: number, placeholder?: string}} limits
   */
  const numberInput = (name, value, set, { min, max, placeholder }) => html`
    <input type="number" id="explore-${name}" min=${min} max=${max} step="1" inputmode="numeric"
      placeholder=${placeholder} .value=${value}
      @input=${withValue(set)} @change=${withValue((entered, input) => (input.value = String(set(entered))))}>`;

  /** @param {string} name @param {number | string} value @param {number} max @param {(value: number) => number | string} set */
  const bounded = (name, value, max, set) =>
    numberInput(name, value, (entered) => set(Math.max(0, Math.min(max, Math.floor(Number(entered)) || 0))), {
      min: 0,
      max,
    });

  /** @param {string} entered @param {string} otherwise */
  const positive = (entered, otherwise) => String(Math.max(1, Math.floor(Number(entered)) || Number(otherwise)));

  function goalFields() {
    const goals = [
      ...GOALS.map((value) => ({ value, words: app.t(`explore.goal.${value}`) })),
      // The first property stands for all that the protocol declares, as `violation` does.
      ...offered.properties.slice(1).map((word) => ({ value: `property ${word}`, words: propertyWords(app, word) })),
    ];
    const expectation = textArea("expect", "goalText", 2, "n1 committed 1");
    return [
      row("goal", app.t("explore.goal"), select("goal", goals)),
      row(
        "expect",
        app.t("explore.goal.expectText"),
        expectation,
        app.t("explore.goal.expectHint"),
        values.goal !== "expect",
      ),
    ];
  }

  function budgetFields() {
    const { budget } = values;
    const field = (/** @type {[string, number]} */ entry) => html`
      <div class="explore-kind">
        <label for="explore-${entry[0]}">${kindWords(app, entry[0])}</label>
        ${bounded(...entry, BUDGET_MAX, (count) => (entry[1] = count))}
      </div>`;
    const rare = budget.slice(USUAL_KINDS);
    const usesRare = () => [...rare, ...offered.budget.slice(USUAL_KINDS)].some(([, count]) => count > 0);
    return html`
      <fieldset class="explore-budget">
        <legend>${app.t("explore.budget")}</legend>
        <div class="explore-kinds">${budget.slice(0, USUAL_KINDS).map(field)}</div>
        <details ?open=${guard([], usesRare)}>
          <summary>${app.t("explore.moreKinds")}</summary>
          <div class="explore-kinds">${rare.map(field)}</div>
        </details>
        ${quiet(app.t("explore.budgetHint"))}
      </fieldset>`;
  }

  function strategyFields() {
    const strategies = offered.searches.map((value) => ({ value, words: app.t(`explore.search.${value}`) }));
    const timers = app.run.descriptor.timers.map(({ name }, index) => exclusion(name, "silent", offered.timers[index]));
    const reductions = offered.reductions.map((name) => exclusion(app.t(`explore.reduction.${name}`), "off", name));
    const seed = bounded("seed", values.seed, SEED_MAX, (seed) => (values.seed = String(seed)));
    const wait = bounded("wait", values.waitMs, WAIT_MAX_MS, (ms) => (values.waitMs = String(ms)));
    const setStates = (/** @type {string} */ entered) => (values.states = positive(entered, defaults().states));
    const setDepth = (/** @type {string} */ entered) => (values.depth = entered && positive(entered, "1"));
    const depth = numberInput("depth", values.depth, setDepth, { min: 1, placeholder: app.t("explore.noLimit") });
    return html`
      <details ?open=${guard([], () => planOf().hasDetails)}>
        <summary>${app.t("explore.details")}</summary>
        ${row("search", app.t("explore.search"), select("search", strategies), app.t("explore.searchHint"))}
        ${row("seed", app.t("explore.seed"), seed, app.t("explore.seedHint"), !isSeeded)}
        ${row("offers", app.t("explore.offers"), textArea("offers", "offers", 4), app.t("explore.offersHint"))}
        ${timers.length > 0 && html`<fieldset><legend>${app.t("explore.timersFire")}</legend>${timers}</fieldset>`}
        ${checkbox(app.t("explore.askLeaders"), values.asksLeaders, (isOn) => (values.asksLeaders = isOn))}
        ${checkbox(app.t("explore.timely"), values.isTimely, (isOn) => (values.isTimely = isOn))}
        ${checkbox(app.t("explore.only"), values.isOnly, (isOn) => (values.isOnly = isOn))}
        <fieldset><legend>${app.t("explore.reductions")}</legend>${reductions}</fieldset>
        ${row("wait", app.t("explore.wait"), wait, app.t("explore.waitHint"))}
        ${row("states", app.t("explore.statesMost"), numberInput("states", values.states, setStates, { min: 1 }))}
        ${row("depth", app.t("explore.depthMost"), depth)}
      </details>`;
  }

  function show() {
    const view = html`
      ${heading(app.t("explore.heading"), app.t("explore.headingHint"))}
      ${goalFields()}${originField()}${quiet(originWords())}${budgetFields()}${strategyFields()}
      ${buttons(html`<button type="submit" class="strong">${app.t("explore.start")}</button>`)}
      <p class="warn" role="alert" ?hidden=${!problem}>${problem}</p>`;
    // New values get new fields, and unfold the sections that they use.
    render(keyed(values, view), root);
  }

  /** @param {Form} form */
  function reset(form) {
    subject = subjectOf(app);
    offered = app.run.playground.searchOptions();
    values = structuredClone(form);
    continued = null;
    isSeeded = planOf().isSeeded;
  }

  return {
    root,
    /** The goal, budget, options and starting point that the form shows. */
    question: () => `${isFromHere()} ${fieldsOf(values)}`,
    /** Fills in a search that is known to find a run, and starts it. @param {Form} form @param {Start} start */
    searchFor(form, start) {
      reset(form);
      continued = app.run.playground;
      submit(start, true);
    },
    /** Searches from the start of the run. @param {Start} start @param {{rule?: string, goal?: string}} [question] the rule is switched off */
    searchFromStart(start, { rule, goal } = {}) {
      reset({ ...defaults(), ...(goal && { goal, isOnly: true }) });
      submit(start, false, rule);
    },
    /** The user's values stay as long as the protocol does. */
    update() {
      if (subject !== subjectOf(app)) reset(defaults());
      show();
    },
  };
}
