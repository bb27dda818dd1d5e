// Logs as rows of cells. A committed entry has a solid border, one that may still be lost a dashed one.

import { heading, quiet } from "../../ui/components.js";
import { html } from "../../ui/html.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../core/types.js").LogView} LogView */
/** @typedef {import("../../core/types.js").LogCell} LogCell */

/** The number of entries that fit side by side. */
const COLUMNS = 12;

/** @param {App} app @param {LogCell} cell */
const stateWords = (app, { committed }) => app.t(committed ? "inspector.cellCommitted" : "inspector.cellOpen");

/** One log, with what the last action changed or removed. @param {App} app @param {LogView} log @param {LogView} [before] */
export function logTable(app, log, before) {
  const isChanged = (/** @type {LogCell} */ cell) => {
    if (!before || cell.index <= before.skipped) return false;
    const old = before.cells.find(({ index }) => index === cell.index);
    return !old || old.period !== cell.period || old.text !== cell.text || old.committed !== cell.committed;
  };
  const lost = before?.cells.filter(
    ({ index }) => index > log.skipped && !log.cells.some((cell) => cell.index === index),
  );
  const cells = [
    ...log.cells.map((cell) => ({
      ...cell,
      look: `${cell.committed ? "committed" : "open"}${isChanged(cell) ? " changed" : ""}`,
      title: stateWords(app, cell),
    })),
    ...(lost ?? []).map((cell) => ({ ...cell, look: "lost", title: app.t("inspector.cellLost") })),
  ];
  if (cells.length === 0) return quiet(app.t("inspector.logEmpty", { title: log.title }));
  const skipped = log.skipped > 0 && app.t("inspector.logSkipped", { count: log.skipped });
  return html`
    <div class="log-scroll" tabindex="0" role="region" aria-label=${log.title}>
      <table class="log">
        <tbody>
          <tr>
            <th scope="row">${app.t("inspector.logIndex")}</th>
            ${skipped && html`<td class="skipped" rowspan="3" title=${skipped}>${skipped}</td>`}
            ${cells.map(({ index }) => html`<td class="index">${index}</td>`)}
          </tr>
          <tr>
            <th scope="row">${app.run.descriptor.period}</th>
            ${cells.map(({ look, title, period }) => html`<td class="${look} top" title=${title}>${period}</td>`)}
          </tr>
          <tr>
            <th scope="row">${app.t("inspector.logEntry")}</th>
            ${cells.map(
              ({ look, title, text }) => html`
                <td class="${look} bottom" title=${title}>
                  ${look === "lost" ? html`<s>${text}</s>` : text}<span class="unseen"> (${title})</span>
                </td>`,
            )}
          </tr>
        </tbody>
      </table>
    </div>`;
}

/** The ends of all nodes' logs, aligned by index so that differences show. @param {App} app */
export function allLogs(app) {
  const { nodes } = app.run.frame;
  const logs = nodes.map(({ view }) => view.logs.at(0));
  const last = Math.max(0, ...logs.map((log) => log?.cells.at(-1)?.index ?? 0));
  if (last === 0) return null;
  const first = Math.max(1, last - COLUMNS + 1);
  const indices = Array.from({ length: last - first + 1 }, (_, column) => first + column);
  const title = app.t("inspector.allLogs", {
    title: logs.find(Boolean)?.title ?? "",
    period: app.run.descriptor.period,
  });
  const entry = (/** @type {LogCell | undefined} */ cell) =>
    cell
      ? html`
          <td class=${cell.committed ? "committed" : "open"} title="${cell.text} · ${stateWords(app, cell)}">
            ${cell.period}<span class="unseen"> ${cell.text} (${stateWords(app, cell)})</span>
          </td>`
      : html`<td class="none"></td>`;
  const rows = nodes.map(({ name }, node) => {
    const cells = new Map(logs[node]?.cells.map((cell) => [cell.index, cell]));
    return html`<tr><th scope="row">${name}</th>${indices.map((index) => entry(cells.get(index)))}</tr>`;
  });
  return html`
    ${heading(title)}
    <div class="log-scroll" tabindex="0" role="region" aria-label=${title}>
      <table class="logs">
        <thead>
          <tr>${[app.t("inspector.logIndex"), ...indices].map((words) => html`<th scope="col">${words}</th>`)}</tr>
        </thead>
        <tbody>${rows}</tbody>
      </table>
    </div>`;
}
