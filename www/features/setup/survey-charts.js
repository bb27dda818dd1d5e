// The charts of a survey: lines for stale reads over time, bars for latencies. Series differ in colour and dashes.

import { h } from "../../lib/dom.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../../src/page/types.js").Survey & {label: string}} Series */

const STROKES = [
  { stroke: "var(--append)", "stroke-dasharray": "none" },
  { stroke: "var(--client)", "stroke-dasharray": "7 4" },
  { stroke: "var(--vote)", "stroke-dasharray": "2 3" },
  { stroke: "var(--ink)", "stroke-dasharray": "9 3 2 3" },
];
export const SERIES_MAX = STROKES.length;
const PLOT = { left: 42, right: 296, top: 10, bottom: 110 };

/** @param {string} tag @param {Record<string, string | number>} attributes @param {...(Node | string)} children */
function svg(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children);
  return element;
}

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
  const axes = [0, 0.5, 1].flatMap((share) => [
    svg("path", { d: `M${PLOT.left} ${y(top * share)}H${PLOT.right}`, stroke: "var(--line)" }),
    svg("text", { x: PLOT.left - 6, y: y(top * share) + 4, "text-anchor": "end" }, `${top * share}%`),
    svg("text", { x: x(endMs * share), y: PLOT.bottom + 17, "text-anchor": "middle" }, `${endMs * share} ms`),
  ]);
  const drawn = lines.flatMap((line, place) => {
    const dots = line.filter(({ waitMs }) => waitMs <= endMs).map(({ waitMs, percent }) => [x(waitMs), y(percent)]);
    return [
      svg("polyline", { points: dots.join(" "), ...STROKES[place] }),
      ...dots.map(([cx, cy]) => svg("circle", { cx, cy, r: 2.5, fill: STROKES[place].stroke })),
    ];
  });
  const spoken = lines.map((line, place) =>
    [series[place].label, ...line.map(({ waitMs, percent }) => `${waitMs} ms ${percent.toFixed(1)}%`)].join(", "),
  );
  return h(
    "figure",
    null,
    h("figcaption", null, app.t("survey.staleness")),
    svg("svg", { viewBox: "0 0 324 134", role: "img", "aria-label": spoken.join("; ") }, ...axes, ...drawn),
  );
}

/** @param {number[]} sorted @param {number} percent */
const percentile = (sorted, percent) => sorted[Math.ceil((sorted.length * percent) / 100) - 1] ?? 0;

/** A legend for each series, with its latencies. @param {App} app @param {Series[]} series @param {number} seeds */
export function latencyBars(app, series, seeds) {
  const longest = Math.max(1, ...series.flatMap((one) => [percentile(one.readsMs, 99), percentile(one.writesMs, 99)]));
  const legends = series.map(({ label, readsMs, writesMs, staleness: [{ reads, stale }] }, place) => {
    const bar = (/** @type {string} */ name, /** @type {number[]} */ sorted) => {
      const both = [percentile(sorted, 50), percentile(sorted, 99)];
      const parts = both.map((ms) =>
        h("i", { style: { width: `${(100 * ms) / longest}%`, background: STROKES[place].stroke } }),
      );
      const figures = sorted.length > 0 ? `${both.join(" / ")} ms` : "–";
      return h("div", { class: "survey-bar" }, app.t(name), h("span", null, parts), h("span", null, figures));
    };
    const sample = svg("polyline", { points: "0,4 26,4", ...STROKES[place] });
    return h(
      "div",
      { class: "survey-series" },
      h("b", null, svg("svg", { width: 32, height: 8, "aria-hidden": "true" }, sample), label),
      h("div", null, app.t("survey.stale", { stale, reads })),
      reads < seeds && h("div", null, app.t("survey.unanswered", { count: seeds - reads })),
      bar("survey.read", readsMs),
      bar("survey.write", writesMs),
    );
  });
  return [...legends, h("p", { class: "quiet" }, app.t("survey.latency"))];
}
