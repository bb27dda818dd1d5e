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

/**
 * @param {import("../../run/app.js").App} app
 * @param {import("./code.js").SourceEditor} code
 * @param {() => void} onChange called when `status` has changed
 */
export function createCheck(app, code, onChange) {
  const root = h("section", { id: "report", class: "panel", tabindex: "-1", hidden: true });
  document.getElementById("side")?.after(root);
  /** @type {Search | null} */
  let search = null;
  /** @type {Basis | null} */
  let basis = null;
  /** The rules that are off in the search. @type {string[]} */
  let off = [];
  let isShown = false;
  const rulesOff = () => app.run.frame.rules.filter(({ on }) => !on).map(({ id }) => id);
  const verdict = (/** @type {Search} */ own) => app.t(own.found ? "check.found" : `explore.state.${outcomeOf(own)}`);
  const fail = (/** @type {unknown} */ error) => app.reportError(error);

  /** @param {string[]} without the rules to switch off */
  async function start(without) {
    await fetchPart("explore");
    const cell = await callCoreAsync(() => cellRequest(app));
    clear();
    if (app.savedRuns.hasDraft) return;
    const { playground, descriptor, about } = app.run;
    const text = playground.checkStart(without.join(" "));
    const from = { descriptor, title: about.title, index: 0 };
    const request = { text, form: playground.searchForm(cell), plan: playground.checkPlan(cell), from };
    const caption = (/** @type {import("../../core/search/search.js").View} */ { why }) => ({
      language: app.language,
      title: app.t("check.counterexample"),
      note: app.translated(why ?? ""),
    });
    const own = new Search(request, caption);
    adopt(own, without);
    own.onChange = () => {
      if (search !== own) return;
      if (own.counterexample && app.run.playground === playground) play().catch(fail);
      refresh();
    };
    setShown(true);
  }

  /** @param {Search} other a search of the source that runs @param {string[]} without */
  function adopt(other, without = rulesOff()) {
    if (other !== search) search?.stop();
    [search, basis, off] = [other, new Basis(app), without];
    refresh();
  }

  async function play() {
    const counterexample = search?.counterexample;
    if (!counterexample || !(await basis?.openFound(counterexample.text))) return;
    narrate(app, counterexample);
    setShown(false);
    if (isNarrow()) app.panels.show("");
  }

  function clear() {
    if (!search) return;
    const former = search;
    search = null;
    former.stop();
    setShown(false);
  }

  /** @param {boolean} shown */
  function setShown(shown) {
    const hadFocus = root.contains(document.activeElement);
    if (shown) app.playback.pause();
    isShown = shown;
    refresh();
    if (shown) root.focus();
    else if (hadFocus) /** @type {HTMLElement | null} */ (document.querySelector(".protocol-foot .strong"))?.focus();
  }

  /** @param {number} line */
  function goTo(line) {
    if (isNarrow()) setShown(false);
    code.goTo({ line, column: 1 });
  }

  /** @param {Search} own */
  function view(own) {
    const { distinct, depth } = own.totals();
    const counts = app.t("explore.said", { states: distinct.toLocaleString(app.language), depth });
    const again = (/** @type {{id: string, text: string}} */ { id, text }) => {
      const isOff = off.includes(id);
      const words = app.t(isOff ? "check.with" : "check.without", { rule: plain(id, app.run.descriptor) });
      const without = isOff ? off.filter((other) => other !== id) : [...off, id];
      return button(words, () => start(without).catch(fail), { title: text });
    };
    const why = own.problem || own.found?.view?.why || own.levels[0].why;
    const outcome = outcomeOf(own);
    const [state, budget] = [verdict(own), budgetParts(app, own).join(app.t("page.and"))];
    // The reasons for no verdict, and the bounds of a pass, must be read before anything that holds.
    const parts = [caveatList(app, own), reportView(app, own, goTo)];
    return html`
      <header>
        <h2>${outcome === "exhausted" ? app.t("report.within", { state, budget }) : state}</h2>
        ${button(icon("cross"), () => setShown(false), { look: "plain square", label: app.t("check.close") })}
      </header>
      ${quiet([counts, " ", off.length > 0 && app.t("explore.rulesOff", { names: app.run.named(off) })])}
      ${outcome === "exhausted" && html`<p>${app.translated(own.reported?.conclusion?.summary ?? "")}</p>`}
      ${why && html`<p class="warn">${app.withNames(app.translated(why))}</p>`}
      ${own.isOpen && html`<progress aria-label=${stateWords(app, own)}></progress>`}
      ${parts}
      ${buttons(
        own.counterexample && button(app.t("explore.play"), () => play().catch(fail), { look: "strong" }),
        own.isOpen ? button(app.t("explore.stop"), () => own.stop()) : app.run.descriptor.rules.map(again),
        button(app.t("check.options"), () => app.panels.show("explore")),
      )}`;
  }

  function refresh() {
    root.hidden = !search || !isShown || app.panels.current !== "protocol";
    root.ariaLabel = app.t("check.report");
    render(search && view(search), root);
    const report = !search?.found && search?.reported?.report;
    code.setCoverage(report ? marksOf(app, report) : []);
    onChange();
  }

  root.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    event.preventDefault();
    setShown(false);
  });
  // `undo` follows each of the user's actions, which may have switched a rule.
  app.on(["open", "undo", "restored"], () => search && !basis?.matches && clear());
  app.on(["panel", "language"], () => search && refresh());
  // Whoever moves the run wants to see it.
  app.on("refresh", () => isShown && setShown(false));
  return {
    start: () => start(rulesOff()).catch(fail),
    adopt,
    clear,
    /** The result in a line; null without one. */
    status() {
      if (!search) return null;
      const toggle = link(app.t(isShown ? "check.close" : "check.report"), () => setShown(!isShown));
      return html`<b>${verdict(search)}</b> ${toggle}`;
    },
  };
}
