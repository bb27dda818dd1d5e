// A run's costs and results, in figures: the tiles under each stage, and the same as a
// sentence for those who listen.

import { html } from "../../ui/html.js";

/**
 * @typedef {import("./column.js").Column} Column
 * @typedef {{key: string, value: string, of: string, bad: boolean}} Figure
 */

/** The placeholder while nothing can be divided or checked. */
const NOTHING = "–";

/**
 * @param {Column} run
 * @returns {Figure[]}
 */
export function figures(run) {
  const { messages, called, answered, hops, latencyMs, reads, stale, behindMost } = run.metrics;
  const number = (/** @type {number} */ value, /** @type {number} */ digits) =>
    value.toLocaleString(run.page.language, { minimumFractionDigits: digits, maximumFractionDigits: digits });
  const each = (/** @type {number} */ sum, /** @type {number} */ digits) =>
    answered > 0 ? number(sum / answered, digits) : NOTHING;
  const unit = answered > 0 ? run.page.t("compare.unit.ms") : "";
  const costs = [
    { key: "messages", value: each(messages, 1), of: "", bad: false },
    { key: "trips", value: each(hops / 2, 1), of: "", bad: false },
    { key: "latency", value: each(latencyMs, 0), of: unit, bad: false },
    {
      key: "answered",
      value: number(answered, 0),
      of: run.page.t("compare.of", { count: number(called, 0) }),
      bad: false,
    },
  ];
  if (!run.hasRegister && reads === 0) return costs;
  return [
    ...costs,
    {
      key: "stale",
      value: reads > 0 ? number(stale, 0) : NOTHING,
      of: reads > 0 ? run.page.t("compare.of", { count: number(reads, 0) }) : "",
      bad: stale > 0,
    },
    { key: "behind", value: reads > 0 ? number(behindMost, 0) : NOTHING, of: "", bad: behindMost > 0 },
  ];
}

/** @param {Column} run */
export function figureTiles(run) {
  return figures(run).map(
    ({ key, value, of, bad }) => html`
      <div class="figure${bad ? " bad" : ""}" data-figure=${key} title=${run.page.t(`compare.figure.${key}Hint`)}>
        <dt>${run.page.t(`compare.figure.${key}`)}</dt>
        <dd><b>${value}</b>${of && html`<span> ${of}</span>`}</dd>
      </div>`,
  );
}

/**
 * "Raft: 31 of 36 answered; 14.2 messages and 1.8 round trips per operation; …"
 * @param {Column} run
 */
export function figuresSentence(run) {
  const { answered, called, stale, reads } = run.metrics;
  const [messages, trips, latency] = figures(run);
  return run.page.t("compare.figuresSentence", {
    name: run.sheet.title,
    answered,
    called,
    stale,
    reads,
    messages: messages.value,
    trips: trips.value,
    latency: latency.value,
  });
}
