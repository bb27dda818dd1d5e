// The inspector's first view: all nodes and clients in brief, and the rules that decided the last action.

import { heading, link, quiet } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { allLogs } from "./logs.js";

/** @typedef {import("../../run/app.js").App} App */

/** More nodes than this get narrower rows. */
const MANY = 8;

/** A client's last operation with its result. @param {App} app @param {{text: string, outcome: string | null}} last */
export const resultWords = (app, { text, outcome }) => `${text} → ${outcome ?? app.t("inspector.gaveUp")}`;

/** @param {App} app */
export function overview(app) {
  const { frame, descriptor } = app.run;
  /** @param {string} name @param {import("../../core/types.js").Selection} selection */
  const nameCell = (name, selection) =>
    html`<th scope="row">${link(name, () => app.run.select(selection), app.t("timeline.select", { name }))}</th>`;
  const columns = [app.t("inspector.node"), app.t("inspector.role"), descriptor.period, app.t("inspector.badges")];
  const nodes = frame.nodes.map(
    ({ name, status, view }, node) => html`
      <tr class=${frame.last.touched === node && "touched"}>
        ${nameCell(name, { type: "node", node })}
        <td>
          <span class="role shape-${view.shape}">${view.role}</span>
          ${status === "paused" && html`<span class="role status">${app.t("node.paused")}</span>`}
        </td>
        <td>${descriptor.period && view.period}</td>
        <td class="quiet">${view.badges.join(" · ")}</td>
      </tr>`,
  );
  const clients = frame.clients.map(({ name, open, last }, client) => {
    const words = open
      ? app.t("inspector.waitingFor", { text: open.text })
      : last
        ? resultWords(app, last)
        : app.t("inspector.idle");
    return html`<tr>${nameCell(name, { type: "client", client })}<td colspan="3">${words}</td></tr>`;
  });
  return html`
    ${heading(app.t("inspector.all"), app.t("inspector.allHint"))}
    <table class="nodes${nodes.length > MANY ? " many" : ""}" aria-label=${app.t("inspector.all")}>
      <thead><tr>${columns.map((words) => html`<th scope="col">${words}</th>`)}</tr></thead>
      <tbody>${nodes}</tbody>
    </table>
    ${allLogs(app)}
    ${clients.length > 0 && heading(app.t("inspector.clients"))}
    ${clients.length > 0 && html`<table class="nodes" aria-label=${app.t("inspector.clients")}><tbody>${clients}</tbody></table>`}`;
}

/** The last action, the rules that decided it, and those that would have if they were on. @param {App} app */
export function lastAction(app) {
  const { last, cursor } = app.run.frame;
  if (cursor.index === 0) return null;
  const list = (/** @type {string[]} */ ids, /** @type {boolean} */ isMissed) => {
    const rules = ids.flatMap((id) => app.run.descriptor.rules.find((rule) => rule.id === id) ?? []);
    const items = rules.map(
      ({ text, source, without }) =>
        html`<li class=${isMissed ? "missed" : "lit"}><p>${text}</p>${quiet(isMissed ? `${source} · ${without}` : source)}</li>`,
    );
    return html`<ul class="applied">${items}</ul>`;
  };
  return [
    heading(app.t("inspector.justApplied")),
    html`<p class="last">${app.withNames(last.text)}</p>`,
    last.refused && html`<p>${app.withNames(last.refused)}</p>`,
    last.applied.length > 0 ? list(last.applied, false) : quiet(app.t("inspector.noRule")),
    last.missed.length > 0 && [heading(app.t("inspector.missed")), list(last.missed, true)],
  ];
}
