// The known counterexamples: for each rule of the protocol, the search that finds a violation without it, and a button
// that opens its start, fills in the form and searches. A few need no rule off, and have a name in place of the rule.

import { callCoreAsync } from "../../core/engine.js";
import { translate } from "../../i18n/i18n.js";
import { h } from "../../lib/dom.js";
import { button, buttons, details, heading, joined, options, quiet, withValue } from "../../ui/components.js";
import { guard, html, render } from "../../ui/html.js";
import { plain } from "../../core/names.js";
import { budgetWords } from "../../ui/search-words.js";
import { counterexampleName, propertyWords, subjectOf } from "./parts.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../../crates/web/types/types.js").KnownCounterexample} Counterexample */

/**
 * @param {App} app
 * @param {object} explorer
 * @param {(form: Counterexample["form"], origin: HTMLElement) => void} explorer.searchFor fills in the form and searches from the present step
 * @param {(rule: string, origin: HTMLElement) => void} explorer.searchWithout searches from the start, if no counterexample is known
 * @param {() => void} explorer.clear removes the last search
 */
export function createCounterexamples(app, { searchFor, searchWithout, clear }) {
  const root = h("section", { class: "explore-counterexamples" });
  /** @type {Counterexample[]} */
  let known = [];
  let subject = "";
  let rule = "";
  let isChosen = false;

  const withAllRules = () => known.map(({ entry }) => entry.rule).filter((id) => !ruleOf(app, id));

  /** @param {string} id */
  function choose(id) {
    [rule, isChosen] = [id, true];
    show();
  }

  function show() {
    const { descriptor, frame } = app.run;
    const group = (/** @type {boolean} */ isOn) => {
      const choices = frame.rules
        .filter(({ on }) => on === isOn)
        .map(({ id }) => ({ value: id, words: plain(id, descriptor) }));
      const label = app.t(isOn ? "explore.known.areOn" : "explore.known.areOff");
      return choices.length > 0 && html`<optgroup label=${label}>${options(choices, rule)}</optgroup>`;
    };
    const { text = app.t("explore.known.allOnText"), without } = ruleOf(app, rule) ?? {};
    const others = withAllRules().map((id) => ({
      value: id,
      words: app.t("explore.known.noRule", { name: counterexampleName(app, id) }),
    }));
    const view = html`
      <div>${heading(app.t("explore.known"))}</div>
      <div class="explore-row">
        <label for="explore-rule">${app.t("explore.known.rule")}</label>
        <select id="explore-rule" @change=${withValue(choose)}>${options(others, rule)}${group(false)}${group(true)}</select>
      </div>
      <div>
        <p>${text}</p>
        ${without && quiet(html`<b>${app.t("rules.without")}</b>${without}`)}
        ${buttons(button(app.t("explore.known.go"), () => search(root), { look: "strong", name: "search" }))}
        ${guard([known, rule, app.language], () => known.filter((one) => one.entry.rule === rule).map((one) => details(app.t("explore.known.setup"), describe(app, one))))}
      </div>`;
    render(view, root);
  }

  /** Opens the counterexample's start, and searches from its last step. @param {HTMLElement} origin the result is shown below this element */
  async function search(origin) {
    const [hadWork, formerNodes] = [app.run.isModified, app.run.about.nodes];
    isChosen = true;
    const counterexample = known.find((one) => one.entry.rule === rule);
    if (!counterexample) return searchWithout(rule, origin);
    clear();
    try {
      const text = await callCoreAsync(() => scenarioOf(app, counterexample));
      if (!(await app.run.openText(text, { isModified: false }))) return;
      app.playback.seek(0, app.run.frame.cursor.length);
    } catch (error) {
      return app.reportError(error);
    }
    if (hadWork) app.savedRuns.offerLatest();
    // The search has its own setup, and the user has asked for one change only.
    const others = app.run.frame.rules
      .filter(({ id, on }) => !on && id !== rule)
      .map(({ id }) => plain(id, app.run.descriptor));
    const { nodes } = app.run.about;
    const changes = [
      nodes !== formerNodes && app.t("explore.known.nodes", { nodes }),
      others.length > 0 && app.t("explore.known.alsoOff", { names: others.join(app.t("page.and")) }),
    ].filter(Boolean);
    if (changes.length > 0) app.toast(changes.join(" "));
    searchFor(counterexample.form, origin);
  }

  return {
    root,
    withAllRules,
    /** @param {string} id a rule, or one of `withAllRules` @param {HTMLElement} origin */
    find(id, origin) {
      choose(id);
      void search(origin);
    },
    /** The name of a counterexample that has the last step's violation with all rules on; empty if none is known. */
    ofViolation() {
      const { violated } = app.run.frame.last;
      const entries = app.run.playground.knownCounterexamples().map(({ entry }) => entry);
      return entries.find((one) => !ruleOf(app, one.rule) && violated.includes(one.property ?? ""))?.rule ?? "";
    },
    /** @param {string} wanted the rule to choose; empty for none @param {boolean} startsNow whether to search at once */
    update(wanted, startsNow) {
      // Counterexamples are known for built-in sources only, so an edit makes it another subject.
      const present = subjectOf(app) + (app.run.playground.program() ?? "");
      if (subject !== present) [subject, known, isChosen] = [present, app.run.playground.knownCounterexamples(), false];
      if (wanted) [rule, isChosen] = [wanted, true];
      else if (!isChosen)
        rule = app.run.frame.rules.find(({ on }) => !on)?.id ?? withAllRules()[0] ?? app.run.descriptor.rules[0]?.id ?? "";
      root.hidden = rule === "";
      if (!root.hidden) show();
      if (!wanted) return;
      if (startsNow) return void search(root);
      /** @type {HTMLElement | null} */ (root.querySelector('[data-do="search"]'))?.focus({ preventScroll: true });
      root.scrollIntoView({ block: "nearest" });
    },
  };
}

/** @param {App} app @param {string} id */
const ruleOf = (app, id) => app.run.descriptor.rules.find((rule) => rule.id === id);

/** The scenario that a counterexample starts from, with a title. @param {App} app @param {Counterexample} counterexample */
function scenarioOf(app, { entry: { rule, text } }) {
  const name = ruleOf(app, rule) ? plain(rule, app.run.descriptor) : counterexampleName(app, rule);
  const key = ruleOf(app, rule) ? "explore.known.title" : "explore.known.allOn";
  const title = (/** @type {"en" | "zh"} */ language) => translate(language, key, { rule: name });
  const without = ruleOf(app, rule)?.without ?? "";
  const words = app.language === "zh" ? { "title.zh": title("zh"), "about.zh": without } : { about: without };
  return app.engine.Playground.described(text, { title: title("en"), ...words });
}

/** @param {App} app @param {Counterexample} counterexample */
function describe(app, { entry: { property, length, isLarger }, form, header, goals, offers }) {
  const { descriptor, playground } = app.run;
  const offered = playground.searchOptions();
  const { budget, silent, search, asksLeaders, isTimely, waitMs } = form;
  const isShortest = search === offered.searches[0];
  const timers = descriptor.timers.filter((_, index) => silent.includes(offered.timers[index])).map(({ name }) => name);
  const extras = [
    silent.length > 0 && app.t("explore.known.silent", { names: timers.join(app.t("page.and")) }),
    isTimely && app.t("explore.known.timely"),
    asksLeaders && app.t("explore.known.askLeaders"),
    Number(waitMs) !== offered.waitMs && app.t("explore.known.wait", { ms: waitMs }),
    !isShortest && app.t(`explore.search.${search}`),
  ].filter(Boolean);
  const codes = (/** @type {string[]} */ all) =>
    joined(
      all.map((line) => html`<code>${line}</code>`),
      " · ",
    );
  /** @param {"breaks" | "reaches" | "from" | "within" | "offers" | "also" | "length"} name @param {unknown} value */
  const row = (name, value) => html`<div><dt>${app.t(`explore.known.${name}`)}</dt><dd>${value}</dd></div>`;
  const isInvariant = descriptor.invariants.some(({ id }) => id === property);
  const steps = app.t(isShortest ? "explore.known.shortest" : "explore.known.atMost", { count: length });
  return html`
    <dl class="explore-known">
      ${property && row("breaks", isInvariant ? plain(property, descriptor) : propertyWords(app, property))}
      ${!property && row("reaches", codes(goals))}
      ${row("from", codes(header))}
      ${row("within", budgetWords(app, budget))}
      ${offers.length > 0 && row("offers", codes(offers))}
      ${extras.length > 0 && row("also", extras.join(app.t("explore.known.and")))}
      ${row("length", isLarger ? `${steps} ${app.t("explore.known.larger")}` : steps)}
    </dl>`;
}
