// A search's state and statistics, with buttons to pause and stop it, followed by its result.

import { button, buttons, quiet } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { stateWords } from "../../ui/search-report.js";
import { originWords, resultView, violationWords } from "./result.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/search/search.js").Search} Search */
/** @typedef {import("../../run/basis.js").Basis} Basis */

/** @param {App} app @param {number} value */
const count = (app, value) => Math.round(value).toLocaleString(app.language);

/** The progress in one sentence, for screen readers. @param {App} app @param {Search} search */
export function statusWords(app, search) {
  const { distinct, depth } = search.totals();
  const counts = app.t("explore.said", { states: count(app, distinct), depth: count(app, depth) });
  return [stateWords(app, search), violationWords(app, search), counts].filter(Boolean).join(" ");
}

/** @param {App} app @param {Search} search @param {Basis} basis */
export function progressView(app, search, basis) {
  const { isOpen, levels } = search;
  const state = stateWords(app, search);
  const finished = app.t(levels[0].seed === null ? "explore.rungs" : "explore.seeds", {
    done: count(app, search.totals().done),
    all: count(app, levels.length),
  });
  // One button pauses and continues, so that it keeps the focus.
  const isPaused = search.state === "paused";
  const controls = buttons(
    button(app.t(isPaused ? "explore.go" : "explore.pause"), () => (isPaused ? search.goOn() : search.pause()), {
      name: "pause",
    }),
    button(app.t("explore.stop"), () => search.stop(), { name: "stop" }),
  );
  return html`
    <h2 class="panel-heading" tabindex="-1">${state}${isOpen && levels.length > 1 && html`<small>${finished}</small>`}</h2>
    ${quiet(originWords(app, search))}
    ${isOpen && html`<progress max="1" value=${search.share} aria-label=${state}></progress>${controls}`}
    ${resultView(app, search, basis, statistics(app, search))}`;
}

/** @param {App} app @param {Search} search */
function statistics(app, search) {
  const totals = search.totals();
  const seconds = (search.elapsedMs / 1000).toLocaleString(app.language, {
    minimumFractionDigits: 1,
    maximumFractionDigits: 1,
  });
  /** @param {"states" | "generated" | "depth" | "rate" | "frontier" | "memory" | "time" | "workers"} name @param {string} value */
  const fact = (name, value) => html`<div data-key=${name}><dt>${app.t(`explore.${name}`)}</dt><dd>${value}</dd></div>`;
  return html`
    <dl class="explore-facts">
      ${fact("states", count(app, totals.distinct))}
      ${/** @type {const} */ (["generated", "depth", "rate", "frontier"]).map((name) => fact(name, count(app, totals[name])))}
      ${fact("memory", app.t("explore.megabytes", { count: count(app, totals.memoryBytes / 1e6) }))}
      ${fact("time", app.t("explore.seconds", { count: seconds }))}
      ${search.isOpen && fact("workers", count(app, totals.workers))}
    </dl>`;
}
