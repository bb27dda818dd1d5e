// The form of a search: its goal, its starting point, its budget of events, and its strategy.

import { whyOf } from "../../core/errors.js";
import { EXPECT, VIOLATION, askedBy, isDrawn, linesOf, usual } from "../../core/search/request.js";
import { h } from "../../lib/dom.js";
import { buttons, heading, onSubmit, options, quiet, withValue } from "../../ui/components.js";
import { guard, html, keyed, render } from "../../ui/html.js";
import { plain } from "../../ui/parts.js";
import { kindWords } from "../../ui/search-words.js";
import { beginningOf, propertyWords, subjectOf } from "./parts.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../ui/html.js").Content} Content */
/** @typedef {(request: import("../../core/search/search.js").Request) => void} Start */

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
  /** What the protocol offers. @type {import("../../core/search/request.js").Options} */
  let offered;
  /** The form's values. @type {import("../../core/search/request.js").Asked} */
  let values;
  let subject = "";
  let problem = "";

  /**
   * @param {Start} start
   * @param {boolean} isKnown whether this budget is known to find a run: then no smaller one is searched first
   * @param {string} [beginning] the scenario to start from, in place of the present step
   */
  function submit(start, isKnown, beginning) {
    problem = "";
    app.playback.pause();
    show();
    try {
      start({
        text: beginning ?? app.run.playground.searchText(),
        lines: linesOf(values, offered),
        budget: { ...values.budget },
        from: { sheet: app.run.sheet, title: app.run.about.title, index: beginning ? 0 : app.run.frame.cursor.index },
        isWhole: isKnown || values.search !== offered.searches[0],
        seed: isDrawn(values.search) && !isKnown ? values.seed : null,
      });
    } catch (error) {
      problem = whyOf(app, error);
      show();
    }
  }

  /** The search starts at the present step, under the rules that hold there. */
  function originWords() {
    const { cursor, rules, checks } = app.run.frame;
    const violated = checks.filter((check) => check.violated).map(({ id }) => id);
    const off = rules.filter(({ on }) => !on).map(({ id }) => plain(id, app.run.sheet));
    return [
      app.t("explore.fromHere", { index: cursor.index }),
      off.length > 0 ? app.t("explore.rulesOff", { names: off.join(app.t("page.and")) }) : app.t("explore.rulesOn"),
      ...(violated.length > 0 ? [app.t("explore.brokenAlready", { names: app.run.named(violated) })] : []),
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

  /** A checkbox that is on while a set lacks a member. @param {string} words @param {Set<string>} set @param {string} member */
  const exclusion = (words, set, member) =>
    checkbox(words, !set.has(member), (isOn) => (isOn ? set.delete(member) : set.add(member)));

  /**
   * @param {string} name
   * @param {number | string} value
   * @param {(entered: string) => number | string} set returns the value that it has taken
   * @param {{min: number, max?: number, placeholder?: string}} limits
   */
  const numberInput = (name, value, set, { min, max, placeholder }) => html`
    <input type="number" id="explore-${name}" min=${min} max=${max} step="1" inputmode="numeric"
      placeholder=${placeholder} .value=${value}
      @change=${withValue((entered, input) => (input.value = String(set(entered))))}>`;

  /** @param {string} name @param {number} value @param {number} max @param {(value: number) => number} set */
  const bounded = (name, value, max, set) =>
    numberInput(name, value, (entered) => set(Math.max(0, Math.min(max, Math.floor(Number(entered)) || 0))), {
      min: 0,
      max,
    });

  /** @param {string} entered @param {number} otherwise */
  const positive = (entered, otherwise) => Math.max(1, Math.floor(Number(entered)) || otherwise);

  function goalFields() {
    const goals = [
      { value: VIOLATION, words: app.t("explore.goal.violation") },
      { value: "leaders", words: app.t("explore.goal.leaders") },
      { value: "candidates", words: app.t("explore.goal.candidates") },
      { value: EXPECT, words: app.t("explore.goal.expect") },
      // The first property is the invariants, which `VIOLATION` stands for.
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
        values.goal !== EXPECT,
      ),
    ];
  }

  function budgetFields() {
    const { budget } = values;
    const field = (/** @type {[string, number]} */ [kind]) => html`
      <div class="explore-kind">
        <label for="explore-${kind}">${kindWords(app, kind)}</label>
        ${bounded(kind, budget[kind] ?? 0, BUDGET_MAX, (count) => (budget[kind] = count))}
      </div>`;
    const rare = offered.budget.slice(USUAL_KINDS);
    const usesRare = () => rare.some(([kind, count]) => count > 0 || (budget[kind] ?? 0) !== count);
    return html`
      <fieldset class="explore-budget">
        <legend>${app.t("explore.budget")}</legend>
        <div class="explore-kinds">${offered.budget.slice(0, USUAL_KINDS).map(field)}</div>
        <details ?open=${guard([], usesRare)}>
          <summary>${app.t("explore.moreKinds")}</summary>
          <div class="explore-kinds">${rare.map(field)}</div>
        </details>
        ${quiet(app.t("explore.budgetHint"))}
      </fieldset>`;
  }

  function strategyFields() {
    const strategies = offered.searches.map((value) => ({ value, words: app.t(`explore.search.${value}`) }));
    const timers = app.run.sheet.timers.map(({ name }, index) => exclusion(name, values.silent, offered.timers[index]));
    const reductions = offered.reductions.map((name) =>
      exclusion(app.t(`explore.reduction.${name}`), values.off, name),
    );
    const seed = bounded("seed", values.seed, SEED_MAX, (seed) => (values.seed = seed));
    const wait = bounded("wait", values.waitMs, WAIT_MAX_MS, (ms) => (values.waitMs = ms));
    const setStates = (/** @type {string} */ entered) => (values.states = positive(entered, usual(offered).states));
    const setDepth = (/** @type {string} */ entered) => (values.depth = entered && String(positive(entered, 1)));
    const depth = numberInput("depth", values.depth, setDepth, { min: 1, placeholder: app.t("explore.noLimit") });
    const isUnusual = () =>
      linesOf({ ...values, goal: VIOLATION }, offered).join() !== linesOf(usual(offered), offered).join();
    return html`
      <details ?open=${guard([], isUnusual)}>
        <summary>${app.t("explore.details")}</summary>
        ${row("search", app.t("explore.search"), select("search", strategies), app.t("explore.searchHint"))}
        ${row("seed", app.t("explore.seed"), seed, app.t("explore.seedHint"), !isDrawn(values.search))}
        ${row("offers", app.t("explore.offers"), textArea("offers", "offers", 4), app.t("explore.offersHint"))}
        ${timers.length > 0 && html`<fieldset><legend>${app.t("explore.timersFire")}</legend>${timers}</fieldset>`}
        ${checkbox(app.t("explore.askLeaders"), values.asksLeaders, (isOn) => (values.asksLeaders = isOn))}
        ${checkbox(app.t("explore.timely"), values.isTimely, (isOn) => (values.isTimely = isOn))}
        <fieldset><legend>${app.t("explore.reductions")}</legend>${reductions}</fieldset>
        ${row("wait", app.t("explore.wait"), wait, app.t("explore.waitHint"))}
        ${row("states", app.t("explore.statesMost"), numberInput("states", values.states, setStates, { min: 1 }))}
        ${row("depth", app.t("explore.depthMost"), depth)}
      </details>`;
  }

  function show() {
    const view = html`
      ${heading(app.t("explore.heading"), app.t("explore.headingHint"))}
      ${goalFields()}${quiet(originWords())}${budgetFields()}${strategyFields()}
      ${buttons(html`<button type="submit" class="strong">${app.t("explore.start")}</button>`)}
      <p class="warn" role="alert" ?hidden=${!problem}>${problem}</p>`;
    // New values get new fields, and unfold the sections that they use.
    render(keyed(values, view), root);
  }

  function reset() {
    subject = subjectOf(app);
    offered = app.run.playground.searchOptions();
    values = usual(offered);
  }

  return {
    root,
    /** Fills in a request that is known to find a run, and searches. @param {string[]} lines @param {Start} start */
    searchFor(lines, start) {
      reset();
      values = askedBy(lines, offered);
      submit(start, lines.length > 0);
    },
    /** Searches for any violation from the start of the run. @param {Start} start @param {string} [rule] to switch off */
    searchFromStart(start, rule) {
      reset();
      if (app.run.playground.program() !== undefined) {
        // A user-defined protocol may do nothing without commands, and a kind that it lacks would only repeat searches.
        for (const kind of /** @type {const} */ (["operations", "timers"]))
          if (app.run.sheet[kind].length === 0) values.budget[kind] = 0;
        if (app.run.sheet.commands.length > 0) values.budget.commands ||= 2;
      }
      submit(start, false, beginningOf(app, rule));
    },
    /** The user's values stay as long as the protocol does. */
    update() {
      if (subject !== subjectOf(app)) reset();
      show();
    },
  };
}
