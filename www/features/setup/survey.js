// Latency and staleness of the present settings over a thousand seeds. Earlier measurements stay in the chart, so
// that settings and protocols can be compared.

import { runJob } from "../../core/search/job.js";
import { button, quiet } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { plain } from "../../core/names.js";
import { addStyles } from "../../lib/workers.js";
import { SERIES_MAX, latencyBars, stalenessChart } from "./survey-charts.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {{facts: Record<string, string>, source?: string, survey: import("../../../crates/web/types/types.js").Survey}} Measurement */

const SEEDS = 1000;
/** Lines of a scenario's header that a survey depends on, beside the protocol and its settings. */
const CONDITIONS = /^(?:site|rtt|link|waiting|start-clock|without) .*/gm;

/** The conditions of a measurement in words, by name. @param {App} app @param {string} text the scenario */
function factsOf({ run: { descriptor, about } }, text) {
  return {
    protocol: descriptor.title,
    nodes: `nodes ${about.nodes}`,
    ...Object.fromEntries(about.settings.map(({ id, value }) => [`set ${id}`, `${plain(id, descriptor)} ${value}`])),
    network: about.network,
    ...Object.fromEntries((text.match(CONDITIONS) ?? []).map((line) => [line, line])),
  };
}

/** Names a measurement by its differences from the others. @param {Measurement} own @param {Pick<Measurement, "facts">[]} all */
function labelOf({ facts }, all) {
  const sameProtocol = all.filter((other) => other.facts.protocol === facts.protocol);
  const differing = Object.entries(facts).filter(
    ([name, words]) =>
      words && (name.startsWith("set ") ? sameProtocol : all).some((other) => other.facts[name] !== words),
  );
  return differing.map(([, words]) => words).join(" · ") || facts.protocol;
}

/**
 * @param {App} app
 * @param {() => void} show renders the panel
 * @returns {() => import("../../ui/html.js").Template}
 */
export function createSurvey(app, show) {
  /** @type {Measurement[]} */
  let measurements = [];
  /** @type {AbortController | null} */
  let running = null;
  /** @type {import("../../i18n/phrase.js").Phrase} */
  let problem = "";

  async function measure() {
    const text = app.run.playground.text();
    const [facts, source] = [factsOf(app, text), app.run.playground.program()];
    [running, problem] = [new AbortController(), ""];
    show();
    const result = await runJob("survey", { text, seeds: SEEDS }, running.signal);
    [running, problem] = [null, result?.problem ?? ""];
    if (result?.survey) {
      const made = { facts, source, survey: result.survey };
      const others = measurements.filter((other) => JSON.stringify(other) !== JSON.stringify(made));
      measurements = [...others, made].slice(-SERIES_MAX);
    }
    show();
  }

  return () => {
    /** @type {Measurement["facts"]} */
    const present = measurements.length > 0 ? factsOf(app, app.run.playground.searchStart()) : {};
    const source = app.savedRuns.drafts.protocol ?? app.run.playground.program();
    // Drop measurements of another version of this source, because no label could tell the two apart.
    const shown = measurements.filter((one) => one.facts.protocol !== present.protocol || one.source === source);
    const series = shown.map((one) => ({ label: labelOf(one, [...shown, { facts: present }]), ...one.survey }));
    const advice = series.length > 0 && app.t("survey.again");
    return html`
      <details class="survey" ?hidden=${!app.run.about.workloads.some(({ id }) => id === "register")}
        @toggle=${() => addStyles("features/explore/explore.css")}>
        <summary>${app.t("survey.title")}</summary>
        ${quiet(app.t("survey.about"))}
        ${button(app.t(running ? "survey.stop" : "survey.measure"), () => (running ? running.abort() : measure()))}
        <p role="status" class="quiet">${running ? app.t("survey.running") : app.translated(problem) || advice}</p>
        <div>${series.length > 0 && [stalenessChart(app, series), latencyBars(app, series, SEEDS)]}</div>
      </details>`;
  };
}
