// The way from any run to the free play of its subject.

import { fetchMore } from "../../core/engine.js";
import { scenarioList } from "../../core/json-files.js";
import { termTable } from "../../core/search-terms.js";
import { isPlayScenario, playScenarioOf, subjectOf } from "../../run/subjects.js";
import { gallery } from "./dialogs.js";

/** @import { App } from "../../run/app.js" */

/** @param {App} app */
export const isFreePlay = ({ run }) => isPlayScenario(run.scenarioId ?? "");

/** A run without such a scenario, such as a user's own design, leads to the gallery. @param {App} app */
export async function openFreePlay(app) {
  const { run } = app;
  const { ticket } = run;
  const onError = (/** @type {unknown} */ error) => app.reportError(error);
  try {
    const [scenarios, { families }] = await Promise.all([scenarioList(), termTable(), fetchMore()]);
    if (ticket !== run.ticket) return;
    const subjects = families.flatMap((family) => family.subjects);
    const named =
      scenarios.find(({ id }) => id === run.scenarioId)?.subject ?? (run.playground && subjectOf(run, subjects));
    const whole = subjects.find(({ parts }) => parts?.some(({ id }) => id === named));
    const play = playScenarioOf(scenarios, whole?.id ?? named);
    await (play ? run.openScenario(play) : gallery(app, null, onError, { atSubject: Boolean(named) }));
  } catch (error) {
    onError(error);
  }
}
