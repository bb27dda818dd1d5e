// Checks the source as `explore design.py` does, or as the open cell of its table. The report takes the stage's place,
// beside the source that it is about; a counterexample plays on the stage instead.

import { callCoreAsync, fetchPart } from "../../core/engine.js";
import { plain } from "../../core/names.js";
import { Search } from "../../core/search/search.js";
import { h } from "../../lib/dom.js";
import { isNarrow } from "../../lib/narrow.js";
import { Basis, cellRequest } from "../../run/basis.js";
import { button, buttons, icon, link, quiet } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { budgetParts, caveatList, outcomeOf, reportView, stateWords } from "../../ui/search-report.js";
import { narrate } from "../../ui/search-steps.js";
import { marksOf } from "./coverage.js";

/** @import { App } from "../../run/app.js" */

export class SourceCheck {
  /** The last search, with the rules that are off in it. @type {{search: Search, basis: Basis, off: string[]} | null} */
  #last = null;
  #isShown = false;
  #root = h("section", { id: "report", class: "panel", tabindex: "-1", hidden: true });

  /** @param {App} app @param {import("./code.js").SourceEditor} code @param {() => void} onChange called when `status` has changed */
  constructor(app, code, onChange) {
    this.app = app;
    this.code = code;
    this.onChange = onChange;
    document.getElementById("side")?.after(this.#root);
    this.#root.addEventListener("keydown", (event) => {
      if (event.key !== "Escape") return;
      event.preventDefault();
      this.#setShown(false);
    });
    // `undo` follows each of the user's actions, which may have switched a rule.
    app.on(["open", "undo", "restored"], () => this.#last && !this.#last.basis.matches && this.clear());
    app.on(["panel", "language"], () => this.#last && this.#refresh());
    // Hide the report when the user moves through the run, so that the stage is visible again.
    app.on("refresh", () => this.#isShown && this.#setShown(false));
  }

  /** @param {string[]} off the rules to switch off */
  start(off = rulesOff(this.app)) {
    return this.#search(off).catch((error) => this.app.reportError(error));
  }

  /** @param {string[]} off */
  async #search(off) {
    const { app } = this;
    await fetchPart("explore");
    const cell = await callCoreAsync(() => cellRequest(app));
    this.clear();
    if (app.savedRuns.hasDraft) return;
    const { playground, descriptor, about } = app.run;
    const text = playground.checkStart(off.join(" "));
    const from = { descriptor, title: about.title, index: 0 };
    const request = { text, form: playground.searchForm(cell), plan: playground.checkPlan(cell), from };
    const search = new Search(request, ({ why }) => ({
      language: app.language,
      title: app.t("check.counterexample"),
      note: app.translated(why ?? ""),
    }));
    this.adopt(search, off);
    search.onChange = () => {
      if (this.#last?.search !== search) return;
      if (search.counterexample && app.run.playground === playground) void this.#play();
      this.#refresh();
    };
    this.#setShown(true);
  }

  /** @param {Search} search of the source that runs @param {string[]} off */
  adopt(search, off = rulesOff(this.app)) {
    if (search !== this.#last?.search) this.#last?.search.stop();
    this.#last = { search, basis: new Basis(this.app), off };
    this.#refresh();
  }

  clear() {
    const former = this.#last;
    if (!former) return;
    this.#last = null;
    former.search.stop();
    this.#setShown(false);
  }

  /** Returns the check's result as one line, or null if there is none. */
  status() {
    if (!this.#last) return null;
    const toggle = link(this.app.t(this.#isShown ? "check.close" : "check.report"), () =>
      this.#setShown(!this.#isShown),
    );
    return html`<b>${verdictWords(this.app, this.#last.search)}</b> ${toggle}`;
  }

  async #play() {
    const { app } = this;
    const counterexample = this.#last?.search.counterexample;
    try {
      if (!counterexample || !(await this.#last?.basis.openFound(counterexample.text))) return;
      narrate(app, counterexample);
      this.#setShown(false);
      if (isNarrow()) app.panels.show("");
    } catch (error) {
      app.reportError(error);
    }
  }

  /** @param {boolean} isShown */
  #setShown(isShown) {
    const hadFocus = this.#root.contains(document.activeElement);
    if (isShown) this.app.playback.pause();
    this.#isShown = isShown;
    this.#refresh();
    if (isShown) this.#root.focus();
    else if (hadFocus) /** @type {HTMLElement | null} */ (document.querySelector(".protocol-foot .strong"))?.focus();
  }

  /** @param {number} line */
  #goTo(line) {
    if (isNarrow()) this.#setShown(false);
    this.code.goTo({ line, column: 1 });
  }

  #refresh() {
    const { app } = this;
    const { search, off = [] } = this.#last ?? {};
    this.#root.hidden = !search || !this.#isShown || app.panels.current !== "protocol";
    this.#root.ariaLabel = app.t("check.report");
    render(search ? this.#view(search, off) : null, this.#root);
    const report = !search?.found && search?.reported?.report;
    this.code.setCoverage(report ? marksOf(app, report) : []);
    this.onChange();
  }

  /** @param {Search} search @param {string[]} off */
  #view(search, off) {
    const { app } = this;
    const [state, budget] = [verdictWords(app, search), budgetParts(app, search).join(app.t("page.and"))];
    const again = (/** @type {{id: string, text: string}} */ { id, text }) => {
      const isOff = off.includes(id);
      const words = app.t(isOff ? "check.with" : "check.without", { rule: plain(id, app.run.descriptor) });
      return button(words, () => this.start(isOff ? off.filter((other) => other !== id) : [...off, id]), {
        title: text,
      });
    };
    // The caveats come first: why there is no verdict, or within which bounds the check passed, must be read before the
    // properties that hold.
    const parts = [caveatList(app, search), reportView(app, search, (line) => this.#goTo(line))];
    return html`
      <header>
        <h2>${outcomeOf(search) === "exhausted" ? app.t("report.within", { state, budget }) : state}</h2>
        ${button(icon("cross"), () => this.#setShown(false), { look: "plain square", label: app.t("check.close") })}
      </header>
      ${summary(app, search, off)}
      ${parts}
      ${buttons(
        search.counterexample && button(app.t("explore.play"), () => this.#play(), { look: "strong" }),
        search.isOpen ? button(app.t("explore.stop"), () => search.stop()) : app.run.descriptor.rules.map(again),
        button(app.t("check.options"), () => app.panels.show("explore")),
      )}`;
  }
}

/** @param {App} app */
const rulesOff = (app) => app.run.frame.rules.filter(({ on }) => !on).map(({ id }) => id);

/** @param {App} app @param {Search} search */
const verdictWords = (app, search) => app.t(search.found ? "check.found" : `explore.state.${outcomeOf(search)}`);

/** @param {App} app @param {Search} search @param {string[]} off */
function summary(app, search, off) {
  const { distinct, depth } = search.totals();
  const counts = app.t("explore.said", { states: distinct.toLocaleString(app.language), depth });
  const why = search.problem || search.found?.view?.why || search.levels[0].why;
  return html`
    ${quiet([counts, " ", off.length > 0 && app.t("explore.rulesOff", { names: app.run.named(off) })])}
    ${outcomeOf(search) === "exhausted" && html`<p>${app.translated(search.reported?.conclusion?.summary ?? "")}</p>`}
    ${why && html`<p class="warn">${app.withNames(app.translated(why))}</p>`}
    ${search.isOpen && html`<progress aria-label=${stateWords(app, search)}></progress>`}`;
}
