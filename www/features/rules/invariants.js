// The panel of invariants: whether each holds, and if not, since when and why; the protocol's measurements;
// and the scenario's own expectations.

import { fetchPart } from "../../core/engine.js";
import { fetchCode } from "../../stage/lazy-code.js";
import { formatMs } from "../../lib/duration.js";
import { reasonWords } from "../../i18n/reasons.js";
import { button, buttons, heading, icon, quiet } from "../../ui/components.js";
import { html, render, repeat } from "../../ui/html.js";
import { limitWarnings } from "../../ui/reached-limits.js";
import { plain } from "../../core/names.js";
import { whyButton } from "../../ui/why-button.js";
import { invariantsOf } from "./violation.js";

/** The units of work that one update spends on expectations. Only a very costly run needs more than one. */
const WORK_MAX = 2_000_000;

const ICONS = { ok: "check", bad: "cross", pending: "more" };

/**
 * The protocol's measurements of the whole cluster. One whose name is a sentence is a liveness property, which is listed
 * only while it is false.
 * @param {import("../../run/app.js").App} app
 */
function measurements(app) {
  /** @type {import("../../core/types.js").Meter[]} */
  const meters = app.run.playground.meters();
  const rows = meters.flatMap(({ name, value, of }) => {
    if (of === 1 && /[.。]$/.test(name)) return value ? [] : html`<p>${app.t("checks.unmet", { name })}</p>`;
    return html`<p>${name}${app.t("page.colon")}<b>${app.t("stage.of", { count: value, of })}</b></p>`;
  });
  return rows.length > 0 && html`<div class="measurements">${heading(app.t("checks.meters"))}${rows}</div>`;
}

/** @param {HTMLElement} host @param {import("../../run/app.js").App} app */
export function create(host, app) {
  const goTo = (/** @type {number} */ index) =>
    button(app.t("checks.go"), () => app.playback.seek(app.run.frame.cursor.branch, index));
  const toCode = (/** @type {number} */ index) =>
    app.run.hasSource &&
    button(app.t("card.code"), () => {
      app.playback.seek(app.run.frame.cursor.branch, index);
      app.panels.show("code", { at: "invariant" });
    });
  /** @param {keyof typeof ICONS} state @param {unknown} content */
  const row = (state, content) =>
    html`<li class=${state}><span class="mark">${icon(ICONS[state])}</span><div>${content}</div></li>`;

  /** @param {import("./violation.js").Invariant} invariant */
  function invariantRow({ id, text, source, violated }) {
    const state = violated
      ? app.t("checks.violated", { index: violated.index, ms: formatMs(violated.atMs) })
      : app.t("checks.holds");
    const content = html`
      <p class="state"><b>${plain(id, app.run.descriptor)}</b> · ${state}</p>
      <p>${text}</p>
      ${violated && html`<p class="why">${app.withNames(violated.why)}</p>${buttons(whyButton(app, id), goTo(violated.index), toCode(violated.index))}`}
      ${quiet(source)}`;
    return row(violated ? "bad" : "ok", content);
  }

  /** @param {{index: number, text: string, ok: boolean | null, why: string | null}} expectation */
  function expectationRow({ index, text, ok, why }) {
    const state = ok === null ? "pending" : ok ? "ok" : "bad";
    const content = html`
      <p class="state"><code>${text}</code></p>
      ${quiet(app.t(isChecking ? `checks.expectation.${state}` : "checks.expectation.unchecked", { index }))}
      ${why && html`<p class="why">${reasonWords(app, why)}</p>`}
      ${ok === false && goTo(index)}`;
    return row(state, content);
  }

  /** False while the history checker, which an expectation needs, is missing. */
  let isChecking = true;

  function readExpectations() {
    const { playground } = app.run;
    try {
      const expectations = playground.expectations(WORK_MAX);
      isChecking = true;
      return expectations;
    } catch (error) {
      if (Object(error).kind !== "part") throw error;
      isChecking = false;
      fetchCode("history checker", () => fetchPart("judge"));
      return playground.expectations(0);
    }
  }

  function update() {
    const invariants = invariantsOf(app);
    const count = invariants.filter(({ violated }) => violated).length;
    const expectations = readExpectations().map(expectationRow);
    const limits = app.run.playground.bounds();
    const caveats = app.run.playground.caveats();
    const { verdict, summary } = app.run.playground.invariantsConclusion();
    const needsReason =
      verdict === "inconclusive" && ![...limits, ...caveats.map(({ text }) => text)].includes(summary);
    const allHold = verdict === "holds" ? app.t("checks.allHold") : "";
    const view = html`
      <div class="panel checks">
        ${heading(app.t("checks.invariants"), count > 0 ? app.t("checks.violatedCount", { count }) : allHold)}
        ${limitWarnings(app)}
        ${needsReason && html`<p class="warn">${summary}</p>`}
        ${caveats.map(({ text, inconclusive }) => html`<p class=${inconclusive ? "warn" : "quiet"}>${text}</p>`)}
        <ul class="check-list">${repeat(invariants, ({ id }) => id, invariantRow)}</ul>
        ${measurements(app)}
        ${expectations.length > 0 && heading(app.t("checks.expectations"), app.t("checks.expectationsHint"))}
        ${expectations.length > 0 && html`<ul class="check-list">${expectations}</ul>`}
      </div>`;
    render(view, host);
  }
  return { update };
}
