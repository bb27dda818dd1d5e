// The verdict on one model with its evidence: the conflicting operations and the cycle of dependencies behind a
// violation, and the orders of operations that the checker found.

import { inEnglish } from "../../i18n/phrase.js";
import { reasonWords } from "../../i18n/reasons.js";
import { button, buttons, icon, quiet } from "../../ui/components.js";
import { html, keyed } from "../../ui/html.js";
import { drawCycle } from "./cycle.js";
import { SIGNS, stateOf } from "./map.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./checker.js").Verdict} Verdict */
/** @typedef {{place: number, client: string, text: string}} Operation */
/** @typedef {(operation: Operation) => import("../../ui/html.js").Template} OperationButton */

/** At most this many operations of an order are listed. */
const LISTED_MAX = 400;

/**
 * The verdict, and what follows it.
 * @param {App} app
 * @param {{record: import("./record.js").Record, overlay: import("./overlay.js").Overlay, jump(index: number): void}} panel
 * @param {string} model
 */
export function evidence(app, { record, overlay, jump }, model) {
  const verdict = record.verdict(model);
  const state = stateOf(record, model);
  /** @type {OperationButton} */
  const operation = ({ place, client, text }) => html`
    <button type="button" class="operation" data-place=${place} @click=${() => jump(place)}>${client}: ${text}</button>`;
  const violation =
    verdict?.state === "violated" &&
    html`
      ${buttons(button(app.t("consistency.jump"), () => jump(verdict.at ?? verdict.culprits[0]?.place ?? 0)))}
      ${verdict.cycle && drawCycle(app, verdict.cycle)}${verdict.anomaly && excludes(app, verdict.anomaly)}
      ${quiet(app.t("consistency.culprits"))}
      <ul class="operations">
        ${verdict.culprits.map((culprit) => html`<li>${operation(culprit)}</li>`)}
        ${verdict.more ? html`<li>${app.t("consistency.more", { count: verdict.more })}</li>` : null}
      </ul>`;
  return [
    html`
      <p class="verdict ${state}">
        ${icon(SIGNS[state], 15)}<b>${app.t(`consistency.state.${state}`)}</b>
        ${verdict?.why && `: ${reasonWords(app, verdict.why)}`}
      </p>`,
    [violation, verdict && keyed(model, orders(app, verdict, overlay, operation))],
  ];
}

/**
 * The levels of isolation that an anomaly excludes.
 * @param {App} app
 * @param {import("../../../crates/consistency/types/types.js").AnomalyView} anomaly
 */
export function excludes(app, { name: phrase, also, excludes: levels }) {
  const name = inEnglish(phrase);
  const names = also ? app.t("consistency.alsoCalled", { name, also: app.translated(also) }) : name;
  return html`
    <p class="quiet" data-key="excludes">${app.t("consistency.excludes", { name: names, list: levels.join(", ") })}</p>`;
}

/**
 * The orders that the numbers on the diagram show, as lists.
 * @param {App} app
 * @param {Verdict} verdict
 * @param {import("./overlay.js").Overlay} overlay
 * @param {OperationButton} operation
 */
function orders(app, verdict, overlay, operation) {
  if (verdict.orders.length === 0) return null;
  const { playground, frame } = app.run;
  const operations = playground.operations(frame.cursor.branch);
  const item = (/** @type {number} */ place) => {
    const { client = -1, text = "", outcome = null } = operations[place] ?? {};
    const words = outcome === null ? text : `${text} → ${outcome}`;
    return html`<li>${operation({ place, client: frame.clients[client]?.name ?? "", text: words })}</li>`;
  };
  return verdict.orders.map(({ places, client, session }, index) => {
    const count = places.length;
    const title =
      verdict.state === "violated"
        ? app.t("consistency.longest", { count })
        : client === null
          ? app.t("consistency.witness", { count })
          : app.t("consistency.view", {
              client,
              session: session ? app.t("consistency.session", { session }) : "",
              count,
            });
    const choose = () => {
      overlay.chosen = index;
      app.changed();
    };
    return html`
      <details>
        <summary @click=${choose}>${title}</summary>
        ${quiet(app.t("consistency.pointHint"))}
        <ol class="operations">${places.slice(0, LISTED_MAX).map(item)}</ol>
        ${count > LISTED_MAX && quiet(app.t("consistency.more", { count: count - LISTED_MAX }))}
      </details>`;
  });
}
