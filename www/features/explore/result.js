// A search's result: the run that it found, or what it has covered and what it has not.

import { whyOf } from "../../core/errors.js";
import { pick } from "../../i18n/i18n.js";
import { pageAddress } from "../../lib/root.js";
import { prefersReducedMotion } from "../../lib/theme.js";
import { button, buttons, details, heading, quiet } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { plain } from "../../core/names.js";
import { ROUTINE, caveatList, reportView } from "../../ui/search-report.js";
import { narrate, reasonWords } from "../../ui/search-steps.js";
import { budgetWords, copyField } from "../../ui/search-words.js";
import { PRUNED, goalWords, propertyWords } from "./parts.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/search/search.js").Search} Search */
/** @typedef {import("../../run/basis.js").Basis} Basis */
/** @typedef {import("../../core/search/search.js").Counterexample} Counterexample */
/** @typedef {import("../../core/search/search.js").Level} Level */
/** @typedef {import("../../ui/html.js").Template} Template */

/** Strategies whose first result is a shortest run. */
const FIND_SHORTEST = ["breadth", "deepening"];
/** The limits that end a search early, in the core's words. */
const [STATES_REACHED, DEPTH_REACHED] = ["states reached", "depth reached"];
/** Only the smallest unfinished budgets are listed. */
const UNFINISHED_MAX = 4;

/**
 * Maps each playground that was opened from a search result to that result.
 * @type {WeakMap<object, Counterexample>}
 */
const opened = new WeakMap();

/** @param {App} app @param {Search} search @param {Basis} basis @param {Template} statistics */
export function resultView(app, search, basis, statistics) {
  if (search.isOpen) return statistics;
  if (search.state === "refused") return html`<p class="warn" role="alert">${app.translated(search.problem)}</p>`;
  const result =
    search.state === "found" ? foundRun(app, search, basis) : [caveatList(app, search), coverage(app, search)];
  const report = reportView(app, search, (line) => app.run.hasSource && app.panels.show("protocol", { line, search }));
  return [result, report, statistics, limits(app, search)];
}

/** @param {App} app @param {Search} search */
const invariantOf = (app, search) =>
  app.run.descriptor.invariants.find(({ id }) => id === search.found?.view?.property);

/** Where the search started, and its goal. @param {App} app @param {Search} search */
export function originWords(app, search) {
  return app.t("explore.searchedFrom", {
    protocol: app.run.descriptor.title,
    title: pick(app.language, search.from.title) || app.t("header.untitled"),
    index: search.from.index,
    goal: goalWords(app, search.form),
  });
}

/**
 * Describes the violation that a search found. Empty if it found none.
 * @param {App} app @param {Search} search
 */
export function violationWords(app, search) {
  const property = search.found?.view?.property;
  if (!property) return "";
  return invariantOf(app, search)
    ? app.t("explore.violated", { property: plain(property, app.run.descriptor) })
    : app.t("explore.foundOne", { property: propertyWords(app, property) });
}

/** @param {App} app @param {Search} search @param {Basis} basis */
function foundRun(app, search, basis) {
  const { counterexample, found } = search;
  if (!counterexample || !found?.view) return null;
  const { property, why } = found.view;
  const invariant = invariantOf(app, search);
  const within = FIND_SHORTEST.includes(found.view.search) ? "explore.within" : "explore.withinAny";
  const [link, text, transcript] = [app.t("explore.link"), app.t("explore.text"), app.t("explore.transcript")];
  const copyable = (/** @type {string} */ label, /** @type {Template} */ field) =>
    copyField(app, field, app.t("explore.copy"), { label: `${app.t("explore.copy")}${app.t("page.colon")}${label}` });
  const address = `${pageAddress()}#${counterexample.link.replace(/^#/, "")}`;
  return html`
    <div class="explore-found${property ? "" : " reached"}">
      <p>
        <b>${violationWords(app, search) || app.t("explore.reached", { goal: goalWords(app, search.form) })}</b>
        ${invariant && ` ${invariant.text}`}
      </p>
      ${property && html`<p class="why">${app.withNames(app.translated(why ?? ""))}</p>`}
      ${quiet(app.t(within, { budget: budgetWords(app, found.budget) }) + seedWords(app, found.seed))}
    </div>
    ${caveatList(app, search)}
    ${buttons(
      button(app.t("explore.play"), () => play(app, search, basis), { look: "strong", name: "play" }),
      opened.get(app.run.playground) === counterexample &&
        button(app.t("explore.begun"), () => app.playback.seek(0, search.from.index)),
    )}
    ${heading(app.t("explore.run"), app.t("explore.actions", { count: counterexample.lines.length }))}
    <ol class="explore-run">
      ${counterexample.lines.map(
        (line, index) =>
          html`<li><code>${app.translated(line)}</code><small>${app.withNames(reasonWords(app, counterexample, index))}</small></li>`,
      )}
    </ol>
    ${copyable(link, html`<input type="text" readonly .value=${address} aria-label=${link}>`)}
    ${details(text, copyable(text, html`<textarea readonly rows="8" aria-label=${text} .value=${counterexample.text}></textarea>`))}
    ${
      counterexample.transcript &&
      details(
        transcript,
        copyable(
          transcript,
          html`<textarea readonly rows="12" wrap="off" lang="en" aria-label=${transcript} .value=${counterexample.transcript}></textarea>`,
        ),
      )
    }`;
}

/**
 * Opens a found run like any other scenario, and plays it from the step at which the search started.
 * @param {App} app
 * @param {Search} search
 * @param {Basis} basis
 * @param {boolean} [isModified] whether it is saved as the user's work
 */
export async function play(app, search, basis, isModified = true) {
  const { counterexample } = search;
  if (!counterexample) return;
  const hadWork = app.run.isModified;
  if (opened.get(app.run.playground) !== counterexample) {
    try {
      if (!(await basis.openFound(counterexample.text, { index: search.from.index, isModified }))) return;
    } catch (error) {
      return app.toast(whyOf(app, error), "bad");
    }
    narrate(app, counterexample);
    opened.set(app.run.playground, counterexample);
  }
  search.onChange();
  app.playback.seek(0, search.from.index);
  if (hadWork && !isModified) app.savedRuns.offerLatest();
  // On a narrow page the panel may have pushed the stage out of sight.
  document
    .getElementById("stage")
    ?.scrollIntoView({ block: "nearest", behavior: prefersReducedMotion() ? "auto" : "smooth" });
  if (!prefersReducedMotion()) app.playback.play();
}

/** @param {App} app @param {number | null} seed */
const seedWords = (app, seed) => (seed === null ? "" : ` ${app.t("explore.ofSeed", { seed })}`);

/** How much of an unfinished budget was searched. @param {App} app @param {Level} level */
function partWords(app, { state, view, why }) {
  if (state === "exhausted") return "";
  const limit = view?.progress === STATES_REACHED ? "states" : view?.progress === DEPTH_REACHED ? "depth" : "some";
  const part = app.t(`explore.part.${view ? limit : "none"}`, {
    count: view?.distinct.toLocaleString(app.language) ?? 0,
  });
  return app.t("explore.part", { part: [part, why].filter(Boolean).join(app.t("page.and")) });
}

/** The budgets that were searched completely, and those that were not. @param {App} app @param {Search} search */
function coverage(app, search) {
  const item = (/** @type {Level} */ level) => html`
    <li>${budgetWords(app, level.budget)}${seedWords(app, level.seed)}<span class="quiet">${partWords(app, level)}</span></li>`;
  const covered = search.covered();
  const unfinished = search.levels.filter(({ state }) => ["limited", "stopped", "died"].includes(state));
  const unlisted = unfinished.length - UNFINISHED_MAX;
  const hitsLimit = search.state === "limited" && search.levels.some(({ view }) => view?.progress === STATES_REACHED);
  const passed = search.isRandomised ? "explore.coveredRandomised" : "explore.covered";
  const verdict = search.reported?.conclusion?.verdict === "holds" ? passed : "explore.searched";
  return [
    html`<p>${app.t(covered.length > 0 ? verdict : "explore.coveredNothing")}</p>`,
    covered.length > 0 && html`<div class="explore-covered"><ul>${covered.map(item)}</ul></div>`,
    unfinished.length > 0 &&
      html`
        <p>${app.t(search.state === "died" ? "explore.notCoveredDied" : "explore.notCovered")}</p>
        <div class="explore-open">
          <ul>${unfinished.slice(0, UNFINISHED_MAX).map(item)}</ul>
          ${unlisted > 0 && quiet(app.t("explore.andMore", { count: unlisted }))}
          ${hitsLimit && quiet(app.t("explore.toSeeMore"))}
        </div>`,
  ];
}

/** What the search assumed and what it pruned. @param {App} app @param {Search} search */
function limits(app, search) {
  const { pruned, collisionsMillionths } = search.totals();
  const { off } = search.plan;
  const collisions = (collisionsMillionths / 1e6).toLocaleString(app.language, { maximumFractionDigits: 6 });
  const items = [
    // This replaces the core's note on the budget, which is worded for the command line.
    app.t("explore.assumes.budget"),
    app.t("explore.assumes.time"),
    ...search.caveats.map(
      ({ kind, text }) => ROUTINE.includes(kind) && !["budget", "cluster"].includes(kind) && app.translated(text),
    ),
    ...PRUNED.map(
      (name, index) =>
        pruned[index] > 0 && app.t(`explore.pruned.${name}`, { count: pruned[index].toLocaleString(app.language) }),
    ),
    off.length > 0 && app.t("explore.assumes.off", { names: off.join(app.t("page.and")) }),
    app.t("explore.collisions", { count: collisions }),
  ];
  return details(app.t("explore.notLookedAt"), html`<ul>${items.map((item) => item && html`<li>${item}</li>`)}</ul>`);
}
