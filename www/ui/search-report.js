// The report of a search, for the editor and the explorer: each property with its verdict, what was assumed and what
// was not tried, and how much of the source ran.

import { inEnglish } from "../i18n/phrase.js";
import { pageSettings } from "../lib/query.js";
import { pageAddress } from "../lib/root.js";
import { addStyles } from "../lib/workers.js";
import { heading, icon, joined, link } from "./components.js";
import { html } from "./html.js";
import { budgetWords, kindWords } from "./search-words.js";

addStyles("ui/search-report.css");

/** @typedef {import("../run/app.js").App} App */
/** @typedef {import("../core/search/search.js").Search} Search */

const ICONS = { holds: "check", reached: "check", violated: "cross", unreached: "cross", undecided: "help" };
/** The kinds of caveat that nearly every search has. */
export const ROUTINE = ["cluster", "budget", "liveness", "obsolete"];

/** The caveats that a reader must not miss. @param {App} app @param {Search} search */
export function caveatList(app, search) {
  const isOpen = search.reported?.report?.properties.some((it) => it.kind === "liveness" && it.verdict === "undecided");
  const shown = search.caveats.filter(({ kind }) => !ROUTINE.includes(kind) || (isOpen && kind === "liveness"));
  const deadEnd = search.reported?.deadEnd;
  const address = `${pageAddress()}${pageSettings()}#${deadEnd}`;
  const toDeadEnd = deadEnd && html`<a href=${address} target="_blank">${app.t("report.deadEnd")}</a>`;
  const item = (/** @type {(typeof shown)[number]} */ { kind, text, inconclusive }) =>
    html`<li class=${inconclusive ? "warn" : ""}>${app.translated(text)} ${kind === "dead-end" && toDeadEnd}</li>`;
  return shown.length > 0 && html`<ul class="explore-caveats">${shown.map(item)}</ul>`;
}

/** A search's state or, once it is complete, the page's word for the core's conclusion. @param {Search} search */
export function outcomeOf({ state, isRandomised, reported }) {
  if (state !== "exhausted") return state;
  const words = /** @type {const} */ ({
    holds: isRandomised ? "randomised" : state,
    violated: "unreached",
    inconclusive: "inconclusive",
  });
  return words[reported?.conclusion?.verdict ?? "inconclusive"];
}

/**
 * A search's state or conclusion as a short label in the page's language.
 * @param {App} app @param {Search} search
 */
export const stateWords = (app, search) => app.t(`explore.state.${outcomeOf(search)}`);

/** The budget that the report is about, kind by kind. @param {App} app @param {Search} search */
export function budgetParts(app, { reported }) {
  const parts = reported?.report?.budget.map((kind) => budgetWords(app, [kind])) ?? [];
  return parts.length > 0 ? parts : [app.t("report.noFaults")];
}

/**
 * @param {App} app
 * @param {Search} search
 * @param {(line: number) => void} goTo shows a line of the source
 */
export function reportView(app, search, goTo) {
  const { report, view } = search.reported ?? {};
  if (!report || !view) return null;
  const { properties, assumptions, notTried, handlers, unreachedLines } = report;
  const number = (/** @type {number} */ count) => count.toLocaleString(app.language);
  const named = (/** @type {string} */ name, /** @type {number} */ line) =>
    line ? link(name, () => goTo(line)) : name;
  const property = (/** @type {(typeof properties)[number]} */ { name, kind, text, line, verdict }) => {
    const words = verdict === "holds" && kind === "liveness" ? "holdsFairly" : verdict;
    return html`
      <li class=${verdict}>
        ${icon(ICONS[/** @type {keyof typeof ICONS} */ (verdict)], 26)}
        <b>${named(name, line)}</b>
        <strong>${app.t(`report.verdict.${words}`, { states: number(view.distinct) })}</strong>
        <span>${app.t(`report.kind.${kind}`)} ${text && `· ${app.translated(text)}`}</span>
      </li>`;
  };
  const chips = (/** @type {"tried" | "notTried"} */ name, /** @type {string[]} */ texts) =>
    texts.length > 0 &&
    html`<dt>${app.t(`report.${name}`)}</dt><dd class=${name}>${texts.map((text) => html`<span>${text}</span>`)}</dd>`;
  // The report's sentences about the budget use command-line terms, so they are left out and chips are shown instead.
  const ofBudget = report.budgetSentences.map(inEnglish);
  const said = (/** @type {typeof notTried} */ texts) =>
    texts.filter((text) => !ofBudget.includes(inEnglish(text))).map((text) => app.translated(text));
  const absent = [...report.absentKinds.map((kind) => kindWords(app, kind)), ...said(notTried)];
  const assumed = said(assumptions).map((text) => html`<li>${text}</li>`);
  const most = Math.max(1, ...handlers.map(({ count }) => count));
  const handler = (/** @type {(typeof handlers)[number]} */ { name, line, count }) => html`
    <dt>${named(name, line)}</dt>
    <dd class=${count === 0 && "never"} .style=${`--share: ${count / most}`}>${count ? number(count) : app.t("report.never")}</dd>`;
  const lines = joined(
    unreachedLines.map((line) => named(String(line), line)),
    app.t("page.and"),
  );
  // A search that ends at its first violation says little about what can run.
  const coverage = html`
    <section>
      ${heading(app.t("report.handlers"))}
      <dl class="report-handlers">${handlers.toSorted((a, b) => b.count - a.count).map(handler)}</dl>
      ${lines.length > 0 && html`<p class="report-lines">${app.t("report.lines")} ${lines}</p>`}
    </section>`;
  return html`
    <div class="report" data-outcome=${outcomeOf(search)}>
      <section>
        ${heading(app.t("report.properties"))}
        <ul class="report-properties">${properties.map(property)}</ul>
      </section>
      <section>
        ${heading(app.t("report.scope"))}
        <dl class="report-scope">${chips("tried", budgetParts(app, search))}${chips("notTried", absent)}</dl>
      </section>
      ${handlers.length > 0 && !search.found && coverage}
      <section>
        ${heading(app.t("report.assumed"))}
        <ul class="report-assumed">${assumed}</ul>
      </section>
    </div>`;
}
