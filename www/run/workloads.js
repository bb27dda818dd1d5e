// The workloads, as choices in words; used by the settings and by the client's
// form.

import { addWords, lookUp } from "../i18n/i18n.js";
import english from "../locale/en.workloads.js";

/** @typedef {import("./run-page.js").RunPage} RunPage */

addWords(english, () => import("../locale/zh.workloads.js"));

/**
 * @param {RunPage} app
 * @param {import("../core/types.js").About} [about] of another run than the open one
 * @returns {{value: string, words: string}[]} the first is none
 */
export function workloadChoices(app, about = app.run.about) {
  const words = (/** @type {string} */ id) => lookUp(app.language, `workload.${id}`) ?? id;
  return [
    { value: "", words: app.t("workload.none") },
    ...about.workloads.map(({ id }) => ({ value: id, words: words(id) })),
  ];
}

/**
 * The description of the selected workload.
 * @param {RunPage} app
 * @param {string} id
 */
export function workloadText(app, id) {
  if (id !== "" && app.run.about.clients === 0) return app.t("workload.noClients");
  if (id !== "" && app.run.byHand) return app.t("workload.byHand");
  return app.run.about.workloads.find((workload) => workload.id === id)?.text ?? app.t("workload.none.text");
}
