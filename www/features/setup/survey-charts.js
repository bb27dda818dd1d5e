// The charts of a survey: lines for stale reads over time, bars for latencies. Series differ in colour and dashes.

import { quiet } from "../../ui/components.js";
import { html, svg } from "../../ui/html.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../../crates/web/types/types.js").Survey & {label: string}} Series */

const STROKES = [
  { colour: "var(--append)", dashes: "none" },
  { colour: "var(--client)", dashes: "7 4" },
  { colour: "var(--vote)", dashes: "2 3" },
  { colour: "var(--ink)", dashes: "9 3 2 3" },
];
export const SERIES_MAX = STROKES.length;
const PLOT = { left: 42, right: 296, top: 10, bottom: 110 };

/** @param {string} points @param {number} index of the series */
const polyline = (points, index) =>
  svg`<polyline points=${points} stroke=${STROKES[index].colour} stroke-dasharray=${STROKES[index].dashes} />`;

/** @param {App} app @param {Series[]} series */
export function stalenessChart(app, series) {
  const lines = series.map(({ staleness }) =>
    staleness.flatMap(({ waitMs, reads, stale }) => (reads > 0 ? { waitMs, percent: (100 * stale) / reads } : [])),
  );
  const points = lines.flat();
  // The axis ends one point after the last stale read.
  const staleUntil = Math.max(0, ...points.map(({ waitMs, percent }) => (percent > 0 ? waitMs : 0)));
  const ends = lines.map((line) => (line.find(({ waitMs }) => waitMs > staleUntil) ?? line.at(-1))?.waitMs ?? 0);
  const endMs = Math.max(1, ...ends);
  const top = [1, 2, 4, 10, 20, 50].find((most) => points.every(({ percent }) => percent <= most)) ?? 100;
  const x = (/** @type {number} */ ms) => PLOT.left + ((PLOT.right - PLOT.left) * ms) / endMs;
  const y = (/** @type {number} */ percent) => PLOT.bottom - ((PLOT.bottom - PLOT.top) * percent) / top;
  const axes = [0, 0.5, 1].map(
    (share) => svg`
      <path d="M${PLOT.left} ${y(top * share)}H${PLOT.right}" stroke="var(--line)" />
      <text x=${PLOT.left - 6} y=${y(top * share) + 4} text-anchor="end">${top * share}%</text>
      <text x=${x(endMs * share)} y=${PLOT.bottom + 17} text-anchor="middle">${endMs * share} ms</text>`,
  );
  const curves = lines.map((line, index) => {
    const dots = line.filter(({ waitMs }) => waitMs <= endMs).map(({ waitMs, percent }) => [x(waitMs), y(percent)]);
    return [
      polyline(dots.join(" "), index),
      dots.map(([cx, cy]) => svg`<circle cx=${cx} cy=${cy} r="2.5" fill=${STROKES[index].colour} />`),
    ];
  });
  const labels = lines.map((line, index) =>
    [series[index].label, ...line.map(({ waitMs, percent }) => `${waitMs} ms ${percent.toFixed(1)}%`)].join(", "),
  );
  return html`
    <figure>
      <figcaption>${app.t("survey.staleness")}</figcaption>
      <svg viewBox="0 0 324 134" role="img" aria-label=${labels.join("; ")}>${axes}${curves}</svg>
    </figure>`;
}

/** @param {number[]} sorted @param {number} percent */
const percentile = (sorted, percent) => sorted[Math.ceil((sorted.length * percent) / 100) - 1] ?? 0;

/** A legend for each series, with its latencies. @param {App} app @param {Series[]} series @param {number} seeds */
export function latencyBars(app, series, seeds) {
  const longest = Math.max(1, ...series.flatMap((one) => [percentile(one.readsMs, 99), percentile(one.writesMs, 99)]));
  const legends = series.map(({ label, readsMs, writesMs, staleness: [{ reads, stale }] }, index) => {
    const bar = (/** @type {string} */ name, /** @type {number[]} */ sorted) => {
      const both = [percentile(sorted, 50), percentile(sorted, 99)];
      const styles = both.map((ms) => `width: ${(100 * ms) / longest}%; background: ${STROKES[index].colour}`);
      return html`
        <div class="survey-bar">
          ${name}
          <span>${styles.map((style) => html`<i .style=${style}></i>`)}</span>
          <span>${sorted.length > 0 ? `${both.join(" / ")} ms` : "–"}</span>
        </div>`;
    };
    return html`
      <div class="survey-series">
        <b><svg width="32" height="8" aria-hidden="true">${polyline("0,4 26,4", index)}</svg>${label}</b>
        ${reads > 0 && html`<div>${app.t("survey.stale", { stale, reads })}</div>`}
        ${reads < seeds && html`<div>${app.t("survey.unanswered", { count: seeds - reads })}</div>`}
        ${bar(app.t("survey.read"), readsMs)}${bar(app.t("survey.write"), writesMs)}
      </div>`;
  });
  return [legends, quiet(app.t("survey.latency"))];
}
