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
 * @typedef {object} Explorer
 * @property {(form: Counterexample["form"], origin: HTMLElement) => void} searchFor fills in the form and searches from the present step
 * @property {(rule: string, origin: HTMLElement) => void} searchWithout searches from the start, if no counterexample is known
 * @property {() => void} clear removes the last search
 */

export class Counterexamples {
  root = h("section", { class: "explore-counterexamples" });
  /** @type {Counterexample[]} */
  #known = [];
  #subject = "";
  #rule = "";
  /** True if the user has chosen the rule. */
  #isChosen = false;

  /** @param {App} app @param {Explorer} explorer */
  constructor(app, explorer) {
    this.app = app;
    this.explorer = explorer;
  }

  /** Returns the names of the known counterexamples that occur with all rules on. */
  withAllRules() {
    return this.#known.map(({ entry }) => entry.rule).filter((id) => !ruleOf(this.app, id));
  }

  /** The name of a counterexample that has the last step's violation with all rules on; empty if none is known. */
  ofViolation() {
    const { frame, playground } = this.app.run;
    const { violated } = frame.last;
    const entries = playground.knownCounterexamples().map(({ entry }) => entry);
    return entries.find((one) => !ruleOf(this.app, one.rule) && violated.includes(one.property ?? ""))?.rule ?? "";
  }

  /** @param {string} id a rule, or one of `withAllRules` @param {HTMLElement} origin */
  find(id, origin) {
    this.#choose(id);
    void this.#search(origin);
  }

  /** @param {string} wanted the rule to choose; empty for none @param {boolean} startsNow whether to search at once */
  update(wanted, startsNow) {
    const { root } = this;
    const { playground } = this.app.run;
    // Counterexamples are known only for built-in sources, so the cache key includes the source code.
    const subject = subjectOf(this.app) + (playground.program() ?? "");
    if (this.#subject !== subject)
      [this.#subject, this.#known, this.#isChosen] = [subject, playground.knownCounterexamples(), false];
    if (wanted) [this.#rule, this.#isChosen] = [wanted, true];
    else if (!this.#isChosen) this.#rule = this.#defaultRule();
    root.hidden = this.#rule === "";
    if (!root.hidden) this.#show();
    if (!wanted) return;
    if (startsNow) return void this.#search(root);
    /** @type {HTMLElement | null} */ (root.querySelector('[data-do="search"]'))?.focus({ preventScroll: true });
    root.scrollIntoView({ block: "nearest" });
  }

  #defaultRule() {
    const { frame, descriptor } = this.app.run;
    return frame.rules.find(({ on }) => !on)?.id ?? this.withAllRules()[0] ?? descriptor.rules[0]?.id ?? "";
  }

  /** @param {string} id */
  #choose(id) {
    [this.#rule, this.#isChosen] = [id, true];
    this.#show();
  }

  /** Opens the counterexample's start, and searches from its last step. @param {HTMLElement} origin the result is shown below this element */
  async #search(origin) {
    const { app, explorer } = this;
    const [hadWork, formerNodes] = [app.run.isModified, app.run.about.nodes];
    this.#isChosen = true;
    const counterexample = this.#known.find((one) => one.entry.rule === this.#rule);
    if (!counterexample) return explorer.searchWithout(this.#rule, origin);
    explorer.clear();
    try {
      const text = await callCoreAsync(() => scenarioOf(app, counterexample));
      if (!(await app.run.openText(text, { isModified: false }))) return;
      app.playback.seek(0, app.run.frame.cursor.length);
    } catch (error) {
      return app.reportError(error);
    }
    if (hadWork) app.savedRuns.offerLatest();
    tellOtherChanges(app, this.#rule, formerNodes);
    explorer.searchFor(counterexample.form, origin);
  }

  #show() {
    const { app } = this;
    const [known, rule] = [this.#known, this.#rule];
    const { text = app.t("explore.known.allOnText"), without } = ruleOf(app, rule) ?? {};
    const setups = () =>
      known
        .filter((one) => one.entry.rule === rule)
        .map((one) => details(app.t("explore.known.setup"), describe(app, one)));
    const view = html`
      <div>${heading(app.t("explore.known"))}</div>
      <div class="explore-row">
        <label for="explore-rule">${app.t("explore.known.rule")}</label>
        <select id="explore-rule" @change=${withValue((id) => this.#choose(id))}>${this.#options()}</select>
      </div>
      <div>
        <p>${text}</p>
        ${without && quiet(html`<b>${app.t("rules.without")}</b>${without}`)}
        ${buttons(button(app.t("explore.known.go"), () => this.#search(this.root), { look: "strong", name: "search" }))}
        ${guard([known, rule, app.language], setups)}
      </div>`;
    render(view, this.root);
  }

  #options() {
    const { app } = this;
    const { descriptor, frame } = app.run;
    const group = (/** @type {boolean} */ isOn) => {
      const choices = frame.rules
        .filter(({ on }) => on === isOn)
        .map(({ id }) => ({ value: id, words: plain(id, descriptor) }));
      const label = app.t(isOn ? "explore.known.areOn" : "explore.known.areOff");
      return choices.length > 0 && html`<optgroup label=${label}>${options(choices, this.#rule)}</optgroup>`;
    };
    const others = this.withAllRules().map((id) => ({
      value: id,
      words: app.t("explore.known.noRule", { name: counterexampleName(app, id) }),
    }));
    return [options(others, this.#rule), group(false), group(true)];
  }
}

/**
 * Tells the user what else a known counterexample's setup has changed, such as the number of nodes or other rules,
 * since the user asked only to switch off one rule.
 * @param {App} app @param {string} rule @param {number} formerNodes
 */
function tellOtherChanges(app, rule, formerNodes) {
  const { frame, descriptor, about } = app.run;
  const others = frame.rules.filter(({ id, on }) => !on && id !== rule).map(({ id }) => plain(id, descriptor));
  const changes = [
    about.nodes !== formerNodes && app.t("explore.known.nodes", { nodes: about.nodes }),
    others.length > 0 && app.t("explore.known.alsoOff", { names: others.join(app.t("page.and")) }),
  ].filter(Boolean);
  if (changes.length > 0) app.toast(changes.join(" "));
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
