// The map of models: a button each, an arrow from each to those that it implies. A button's border shows
// the model's availability during a partition, and its icon the verdict.

import { lookUp } from "../../i18n/i18n.js";
import { icon } from "../../ui/components.js";
import { html, svg } from "../../ui/html.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("./checker.js").Models} Models */
/** @typedef {import("./record.js").Record} Record */

/** Column and row of each model. @type {{[model: string]: [number, number]}} */
const POSITIONS = {
  "strict-serializable": [1, 0],
  linearizable: [0, 1],
  serializable: [1, 1],
  sequential: [0, 2],
  "snapshot-isolation": [1, 2],
  "read-committed": [1, 3],
  causal: [0, 3],
  pram: [0, 4],
  "writes-follow-reads": [1, 4],
  "read-your-writes": [0, 5],
  "monotonic-reads": [1, 5],
  "monotonic-writes": [2, 5],
  "strong-eventual": [2, 2],
  eventual: [2, 3],
};
const ROWS = 6;
/** @type {{[state: string]: string}} */
export const SIGNS = {
  holds: "check",
  violated: "cross",
  "gave-up": "warning",
  "not-applicable": "minus",
  open: "more",
};

/**
 * A model's status, as a word.
 * @param {Record} record @param {string} model
 */
export function stateOf(record, model) {
  return record.verdict(model)?.state ?? "open";
}

/** The name of a model. @param {App} app @param {Models["models"][number]} model */
export function titleOf(app, { id, title }) {
  return lookUp(app.language, `model.${id}`) ?? title;
}

/**
 * @param {App} app @param {Record} record @param {Models} models @param {string} selected
 * @param {(id: string) => void} choose
 */
export function mapOf(app, record, models, selected, choose) {
  const positionOf = (/** @type {string} */ id) => POSITIONS[id] ?? [2, 0];
  const arrows = models.implications.map(([from, to]) => {
    const [[x1, y1], [x2, y2]] = [positionOf(from), positionOf(to)];
    // Coordinates are in hundredths of a column and of a row. A button is 73 hundredths of a row high.
    return svg`
      <path d="M${x1 * 100 + 50} ${y1 * 100 + 73}L${x2 * 100 + 50} ${y2 * 100}"
        class=${[from, to].every((id) => stateOf(record, id) === "holds") && "lit"} vector-effect="non-scaling-stroke" />`;
  });
  const buttons = models.models.map((model) => {
    const { id, availability } = model;
    const [x, y] = positionOf(id);
    const state = stateOf(record, id);
    const title = titleOf(app, model);
    return html`
      <button type="button" class="model ${availability} ${state}" data-key="model-${id}"
        data-former=${record.isFormer(id) && "yes"} aria-pressed=${String(id === selected)}
        aria-label="${title}: ${app.t(`consistency.state.${state}`)}. ${availabilityOf(app, model)}"
        .style=${`left: ${x * 33.33}%; top: ${(y / ROWS) * 100}%`} @click=${() => choose(id)}>
        <span class="title">${icon(SIGNS[state], 13)}${title}</span>
      </button>`;
  });
  return html`
    <div class="model-map" role="group" aria-label=${app.t("consistency.map")}>
      <svg viewBox="0 0 300 ${ROWS * 100}" preserveAspectRatio="none" aria-hidden="true">${arrows}</svg>
      ${buttons}
    </div>`;
}

/** @param {App} app @param {Models["models"][number]} model */
export const availabilityOf = (app, { availability }) =>
  app.t("consistency.price", { availability: app.t(`consistency.available.${availability}`) });

/** @param {App} app */
export function legendOf(app) {
  const legend = /** @type {const} */ (["none", "sticky", "total"]).map(
    (kind) => html`<li class=${kind}><i></i>${app.t(`consistency.available.${kind}`)}</li>`,
  );
  return html`
    <ul class="model-legend" aria-label=${app.t("consistency.legend")}>
      <li>${app.t("consistency.reading")}</li>${legend}
    </ul>`;
}
