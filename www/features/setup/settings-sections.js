// The fields of the settings panel, section by section.

import { workloadChoices, workloadText } from "../../run/workloads.js";
import { heading, quiet } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { choiceField, numberField, protocolField, seedField, switchField, textField } from "./setting-fields.js";

/** @import { App } from "../../run/app.js" */
/** @import { Setup } from "../../../crates/web/types/types.js" */
/**
 * @typedef {{id: string, value: string, commit: (entered: string) => void}} FieldState
 * @typedef {(id: string, field: string, value: string | number) => FieldState} Bind gives the state of a field, by the
 *   id of its element and its name in the core
 */

const DURATION_MAX_MS = 1e9;

/** @param {App} app @param {Bind} bind */
export function settingsSections(app, bind) {
  const setup = app.run.playground.setup();
  return html`
    <div>
      ${heading(app.t("settings.protocol", { title: app.run.descriptor.title }))}${protocolFields(app, bind)}
      ${heading(app.t("settings.clientsAsk"))}${workloadFields(app, bind, setup)}
      ${heading(app.t("settings.cluster"))}${clusterFields(app, bind)}
      ${heading(app.t("settings.network"))}${networkFields(app, bind, setup)}
    </div>`;
}

/** @param {App} app @param {"clients" | "seed" | "low" | "loss" | "duplicate" | "ordered"} name */
const labelled = (app, name) => ({ label: app.t(`settings.${name}`), text: app.t(`settings.${name}.text`) });

/** @param {App} app */
const steps = (app) => ({ less: app.t("settings.less"), more: app.t("settings.more") });

/** @param {App} app @param {FieldState} state @param {{label: string, text?: string}} words */
const duration = (app, state, words) => numberField(steps(app), { ...state, ...words, unit: "ms" }, 0, DURATION_MAX_MS);

/** @param {App} app @param {Bind} bind */
function protocolFields(app, bind) {
  const { descriptor, about } = app.run;
  if (descriptor.settings.length === 0) return quiet(app.t("settings.none"));
  return descriptor.settings.map((setting) => {
    const value = about.settings.find(({ id }) => id === setting.id)?.value ?? "";
    return protocolField(
      steps(app),
      descriptor,
      setting,
      bind(`setting-${setting.id}`, `setting.${setting.id}`, value),
    );
  });
}

/** @param {App} app @param {Bind} bind @param {Setup} setup */
function workloadFields(app, bind, { workload, restLow, restHigh }) {
  const words = { label: app.t("settings.workload"), text: workloadText(app, workload) };
  return [
    choiceField({ ...bind("workload", "workload", workload), ...words }, workloadChoices(app)),
    workload !== "" && [
      duration(app, bind("workload-low", "restLow", restLow), { label: app.t("settings.rest-low") }),
      duration(app, bind("workload-high", "restHigh", restHigh), { label: app.t("settings.rest-high") }),
    ],
  ];
}

/** @param {App} app @param {Bind} bind */
function clusterFields(app, bind) {
  const [low, high] = app.run.descriptor.nodes_range;
  const field = (/** @type {"nodes" | "clients" | "seed"} */ name) => ({
    // The source code of a subject may refuse numbers within the protocol's range, so the range is not stated.
    ...(name === "nodes" ? { label: app.t("settings.nodes") } : labelled(app, name)),
    ...bind(`start-${name}`, name, app.run.about[name]),
  });
  return [
    numberField(steps(app), field("nodes"), low, high),
    numberField(steps(app), field("clients"), 0, null),
    seedField(field("seed"), app.t("settings.newSeed")),
  ];
}

/** @param {App} app @param {Bind} bind @param {Setup} setup */
const networkFields = (app, bind, { delayLow, delayHigh, loss, duplicate, ordered }) => [
  duration(app, bind("network-low", "delayLow", delayLow), {
    ...labelled(app, "low"),
    ...(app.run.frame.figure.hasSites && { text: app.t("settings.low.sites") }),
  }),
  duration(app, bind("network-high", "delayHigh", delayHigh), { label: app.t("settings.high") }),
  textField({ ...bind("network-loss", "loss", loss), ...labelled(app, "loss"), unit: "%" }),
  textField({ ...bind("network-duplicate", "duplicate", duplicate), ...labelled(app, "duplicate"), unit: "%" }),
  switchField({ ...bind("network-ordered", "ordered", ordered ? "true" : ""), ...labelled(app, "ordered") }),
];
