// The sections of the search form. Their fields write into the form's values.

import { plain } from "../../core/names.js";
import { quiet } from "../../ui/components.js";
import { guard, html } from "../../ui/html.js";
import { kindWords } from "../../ui/search-words.js";
import { bounded, checkbox, numberInput, row, select, textArea } from "./form-controls.js";
import { propertyWords } from "./parts.js";

/** @import { SearchForm } from "./form.js" */

const GOALS = /** @type {const} */ (["violation", "leaders", "candidates", "expect"]);
const BUDGET_MAX = 99;
const WAIT_MAX_MS = 3_600_000;
const SEED_MAX = 2 ** 32 - 1;
/**
 * The number of kinds of events that are always shown, which are those that most searches use. The others are
 * collapsed.
 */
const USUAL_KINDS = 5;

/** @param {SearchForm} form */
export function goalSection(form) {
  const { app, offered, values } = form;
  const goals = [
    ...GOALS.map((value) => ({ value, words: app.t(`explore.goal.${value}`) })),
    // The first property stands for all that the protocol declares, as `violation` does.
    ...offered.properties.slice(1).map((word) => ({ value: `property ${word}`, words: propertyWords(app, word) })),
  ];
  const goal = select("goal", goals, values.goal, (value) => form.choose("goal", value));
  const look = { rows: 2, placeholder: "n1 committed 1" };
  const text = textArea("expect", values.goalText, (typed) => (values.goalText = typed), look);
  return [
    row("goal", app.t("explore.goal"), goal),
    row("expect", app.t("explore.goal.expectText"), text, app.t("explore.goal.expectHint"), values.goal !== "expect"),
  ];
}

/** @param {SearchForm} form */
export function originSection(form) {
  const { app, isFromHere } = form;
  const choices = [
    { value: "start", words: app.t("explore.from.start") },
    { value: "here", words: app.t("explore.from.here", { index: app.run.frame.cursor.index }) },
  ];
  const origin = select("from", choices, isFromHere ? "here" : "start", (value) => form.setFromHere(value === "here"));
  return [row("from", app.t("explore.from"), origin), quiet(originWords(form))];
}

/**
 * Describes the conditions under which a search starts. A search uses the rules as they are at the current step,
 * wherever it begins.
 * @param {SearchForm} form
 */
function originWords({ app, isFromHere }) {
  const { cursor, rules, checks } = app.run.frame;
  const violated = checks.filter((check) => check.violated).map(({ id }) => id);
  const off = rules.filter(({ on }) => !on).map(({ id }) => plain(id, app.run.descriptor));
  return [
    off.length > 0 ? app.t("explore.rulesOff", { names: off.join(app.t("page.and")) }) : app.t("explore.rulesOn"),
    // A violation in the initial state is found like any other.
    ...(violated.length > 0 && cursor.index > 0 && isFromHere
      ? [app.t("explore.brokenAlready", { names: app.run.named(violated) })]
      : []),
  ].join(" ");
}

/** @param {SearchForm} form */
export function budgetSection({ app, offered, values: { budget } }) {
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

/** @param {SearchForm} form */
export function strategySection(form) {
  const { app, offered, values } = form;
  const strategies = offered.searches.map((value) => ({ value, words: app.t(`explore.search.${value}`) }));
  const strategy = select("search", strategies, values.search, (value) => form.choose("search", value));
  const seed = bounded("seed", values.seed, SEED_MAX, (number) => (values.seed = String(number)));
  const offers = textArea("offers", values.offers, (text) => (values.offers = text), { rows: 4 });
  /**
   * Returns a checkbox that is checked while `member` is absent from the list `values[key]`.
   * @param {string} words @param {"silent" | "off"} key @param {string} member
   */
  const exclusion = (words, key, member) =>
    checkbox(words, !values[key].includes(member), (isOn) => {
      values[key] = isOn ? values[key].filter((other) => other !== member) : [...values[key], member];
    });
  const timers = app.run.descriptor.timers.map(({ name }, index) => exclusion(name, "silent", offered.timers[index]));
  const reductions = offered.reductions.map((name) => exclusion(app.t(`explore.reduction.${name}`), "off", name));
  return html`
    <details ?open=${guard([], () => form.plan().hasDetails)}>
      <summary>${app.t("explore.details")}</summary>
      ${row("search", app.t("explore.search"), strategy, app.t("explore.searchHint"))}
      ${row("seed", app.t("explore.seed"), seed, app.t("explore.seedHint"), !form.isSeeded)}
      ${row("offers", app.t("explore.offers"), offers, app.t("explore.offersHint"))}
      ${timers.length > 0 && html`<fieldset><legend>${app.t("explore.timersFire")}</legend>${timers}</fieldset>`}
      ${checkbox(app.t("explore.askLeaders"), values.asksLeaders, (isOn) => (values.asksLeaders = isOn))}
      ${checkbox(app.t("explore.timely"), values.isTimely, (isOn) => (values.isTimely = isOn))}
      ${checkbox(app.t("explore.only"), values.isOnly, (isOn) => (values.isOnly = isOn))}
      <fieldset><legend>${app.t("explore.reductions")}</legend>${reductions}</fieldset>
      ${limitRows(form)}
    </details>`;
}

/** @param {SearchForm} form */
function limitRows(form) {
  const { app, values } = form;
  /** @param {string} entered @param {string} otherwise */
  const positive = (entered, otherwise) => String(Math.max(1, Math.floor(Number(entered)) || Number(otherwise)));
  const setStates = (/** @type {string} */ entered) => (values.states = positive(entered, form.defaults().states));
  const setDepth = (/** @type {string} */ entered) => (values.depth = entered && positive(entered, "1"));
  const wait = bounded("wait", values.waitMs, WAIT_MAX_MS, (ms) => (values.waitMs = String(ms)));
  const depth = numberInput("depth", values.depth, setDepth, { min: 1, placeholder: app.t("explore.noLimit") });
  return [
    row("wait", app.t("explore.wait"), wait, app.t("explore.waitHint")),
    row("states", app.t("explore.statesMost"), numberInput("states", values.states, setStates, { min: 1 })),
    row("depth", app.t("explore.depthMost"), depth),
  ];
}
