// The table of failures and the latency bars.

import { html } from "../../ui/html.js";
import { VerdictTable } from "../../ui/verdict-table.js";
import { failureText } from "./words.js";

/** @import { App } from "../../run/app.js" */
/** @import { Cell, Latency, Row, Table } from "../../../crates/web/types/failures.js" */

/** With more rows, the type is smaller. */
const ROOMY_ROWS_MAX = 3;
/** @type {Partial<Record<Cell["mood"], string>>} */
const ICONS = { good: "check", bad: "cross" };
const verdicts = new VerdictTable("failure-rows");

/** @param {App} app @param {Table} table @param {Row | null} shown @param {(row: Row) => unknown} open */
export function failureTable(app, { headings, rows }, shown, open) {
  /** @param {Cell} cell @param {number} column */
  const entry = ({ text, details, mood }, column) => ({
    text: failureText(app, text),
    details: details.map((detail) => failureText(app, detail)),
    mood,
    icon: column === 0 ? ICONS[mood] : undefined,
  });
  verdicts.element.classList.toggle("roomy", rows.length <= ROOMY_ROWS_MAX);
  verdicts.update({
    label: app.t("failures.title"),
    headings: headings.map((heading) => ({ text: failureText(app, heading) })),
    rows: rows.map((row) => [
      { text: failureText(app, row.name), isCurrent: row === shown, open: () => open(row) },
      ...row.cells.map(entry),
    ]),
  });
  return verdicts.element;
}

/** @param {App} app @param {Table} table @param {Row | null} shown */
export function latencyCard(app, { sites, latencies }, shown) {
  const columns = shown ? [shown.healthy, shown.latencies] : [latencies];
  const longest = Math.max(1, ...columns.flatMap((column) => column.sites.map(({ totalMs }) => totalMs ?? 0)));
  /** @param {string} kind @param {number} ms */
  const part = (kind, ms) => html`<i class=${kind} .style=${`--share: ${ms / longest}`}></i>`;
  /** @param {Latency} latency */
  const bar = ({ text, totalMs, accessMs }) =>
    totalMs === null || accessMs === null
      ? html`<td class="no-latency">${failureText(app, text)}</td>`
      : html`<td>${part("access", accessMs)}${part("cluster", totalMs - accessMs)}<b>${failureText(app, text)}</b></td>`;
  /** @param {string} name @param {number} site */
  const line = (name, site) =>
    html`<tr><th scope="row">${name}</th>${columns.map((column) => bar(column.sites[site]))}</tr>`;
  return html`
    <div class="failures-card latencies">
      <table>
        <caption>${app.t("failures.latency")}</caption>
        <thead><tr><td></td>${columns.map(({ heading }) => html`<th scope="col">${failureText(app, heading)}</th>`)}</tr></thead>
        <tbody>${sites.map(line)}</tbody>
      </table>
      <p aria-hidden="true">
        <span><i class="access"></i>${app.t("failures.access")}</span>
        <span><i class="cluster"></i>${app.t("failures.cluster")}</span>
      </p>
    </div>`;
}
