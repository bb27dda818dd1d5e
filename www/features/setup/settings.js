// The setup of the open run, to change while watching it: the protocol's settings, the workload, the size of the
// cluster and the network, with the formulas that they decide.

import { quorumSets } from "../../core/quorums.js";
import { addQuorumRings } from "../../drawing/parts/quorum-rings.js";
import { changeSetup, formerCount, takeBack } from "../../run/change-setup.js";
import { workloadChoices, workloadText } from "../../run/workloads.js";
import { button, heading, quiet } from "../../ui/components.js";
import { html, render } from "../../ui/html.js";
import { formulaSection } from "./formulas.js";
import { choiceField, numberField, protocolField, seedField, switchField, textField } from "./setting-fields.js";
import { createSurvey } from "./survey.js";

/** @typedef {import("../../run/app.js").App} App */
/** @typedef {import("../../../crates/web/types/types.js").Setup} Setup */

const DURATION_MAX_MS = 1e9;

/** @param {HTMLElement} host @param {App} app */
export function create(host, app) {
  const survey = createSurvey(app, show);
  /** @type {import("../../core/types.js").Formula[]} */
  let formulas = [];
  /** The index of the formula whose quorums the stage marks; -1 for none. */
  let marked = -1;
  /** The result of the last change, shown below its field. @type {{id: string, problem: string, effect: string} | null} */
  let outcome = null;
  /** Changes are applied one after the other, each to the result of the last. */
  let queue = Promise.resolve();
  let isPending = false;

  /** @param {string} id of the element @param {string} field @param {string} value */
  async function change(id, field, value) {
    const before = formulas;
    isPending = true;
    const problem = (await changeSetup(app, field, value)) ?? "";
    isPending = false;
    // The formulas may be scrolled out of sight.
    const effect = formulas
      .filter(({ text, filled }) => before.some((old) => old.text === text && old.filled !== filled))
      .map(({ filled, holds }) => app.t(holds ? "formulas.nowHolds" : "formulas.nowFails", { filled }))
      .join(" · ");
    outcome = { id, problem, effect };
    show();
  }

  /** The state of a field. @param {string} id @param {string} field its name in the core @param {string | number} value */
  const bind = (id, field, value) => ({
    ...(outcome?.id === id && outcome),
    id,
    value: String(value),
    commit: (/** @type {string} */ entered) => void (queue = queue.then(() => change(id, field, entered))),
  });

  /** @param {"nodes" | "clients" | "seed" | "low" | "loss" | "duplicate" | "ordered"} name */
  const labelled = (name) => ({ label: app.t(`settings.${name}`), text: app.t(`settings.${name}.text`) });

  const steps = () => ({ less: app.t("settings.less"), more: app.t("settings.more") });

  function protocolFields() {
    const { descriptor, about } = app.run;
    if (descriptor.settings.length === 0) return quiet(app.t("settings.none"));
    return descriptor.settings.map((setting) => {
      const value = about.settings.find(({ id }) => id === setting.id)?.value ?? "";
      return protocolField(steps(), descriptor, setting, bind(`setting-${setting.id}`, `setting.${setting.id}`, value));
    });
  }

  /** @param {ReturnType<typeof bind>} state @param {{label: string, text?: string}} words */
  const duration = (state, words) => numberField(steps(), { ...state, ...words, unit: "ms" }, 0, DURATION_MAX_MS);

  /** @param {Setup} setup */
  function workloadFields({ workload, restLow, restHigh }) {
    const words = { label: app.t("settings.workload"), text: workloadText(app, workload) };
    return [
      choiceField({ ...bind("workload", "workload", workload), ...words }, workloadChoices(app)),
      workload !== "" && [
        duration(bind("workload-low", "restLow", restLow), { label: app.t("settings.rest-low") }),
        duration(bind("workload-high", "restHigh", restHigh), { label: app.t("settings.rest-high") }),
      ],
    ];
  }

  function clusterFields() {
    const [low, high] = app.run.descriptor.nodes_range;
    const field = (/** @type {"nodes" | "clients" | "seed"} */ name) => ({
      ...labelled(name),
      ...bind(`start-${name}`, name, app.run.about[name]),
    });
    return [
      numberField(steps(), { ...field("nodes"), text: app.t("settings.nodes.text", { low, high }) }, low, high),
      numberField(steps(), field("clients"), 0, null),
      seedField(field("seed"), app.t("settings.newSeed")),
    ];
  }

  /** @param {Setup} setup */
  const networkFields = ({ delayLow, delayHigh, loss, duplicate, ordered }) => [
    duration(bind("network-low", "delayLow", delayLow), {
      ...labelled("low"),
      ...(app.run.frame.figure.hasSites && { text: app.t("settings.low.sites") }),
    }),
    duration(bind("network-high", "delayHigh", delayHigh), { label: app.t("settings.high") }),
    textField({ ...bind("network-loss", "loss", loss), ...labelled("loss"), unit: "%" }),
    textField({ ...bind("network-duplicate", "duplicate", duplicate), ...labelled("duplicate"), unit: "%" }),
    switchField({ ...bind("network-ordered", "ordered", ordered ? "true" : ""), ...labelled("ordered") }),
  ];

  /** @param {number} index */
  function mark(index) {
    marked = formulas[index]?.quorums.length ? index : -1;
    const quorums = marked < 0 ? null : quorumSets(formulas[marked].quorums, app.run.about.nodes);
    app.emit("overlay", quorums && ((context) => addQuorumRings(context, quorums)));
  }
  const unmark = () => mark(-1);
  const markTarget = (/** @type {Event} */ event) => {
    const figure = /** @type {Element} */ (event.target).closest("[data-formula]");
    const index = figure instanceof HTMLElement ? Number(figure.dataset.formula) : -1;
    if (index !== marked) mark(index);
  };

  function show() {
    if (!app.run.playground) return;
    formulas = app.run.playground.formulas();
    if (marked >= 0) mark(marked);
    const setup = app.run.playground.setup();
    const isChanged = formerCount(app) > 0;
    const view = html`
      <div class="panel settings" @pointerover=${markTarget} @focusin=${markTarget} @pointerleave=${unmark}
        @focusout=${unmark}>
        <div class="formulas">${formulaSection(app, formulas)}</div>
        ${survey()}
        <div class="take-back">
          ${quiet(app.t(isChanged ? "settings.changed" : "settings.hint"))}
          ${isChanged && button(app.t("settings.takeBack"), () => takeBack(app))}
        </div>
        <div>
          ${heading(app.t("settings.protocol", { title: app.run.descriptor.title }))}${protocolFields()}
          ${heading(app.t("settings.clientsAsk"))}${workloadFields(setup)}
          ${heading(app.t("settings.cluster"))}${clusterFields()}
          ${heading(app.t("settings.network"))}${networkFields(setup)}
        </div>
      </div>`;
    render(view, host);
  }

  app.on("open", () => (outcome = null));
  app.on(["pace", "line"], show);
  app.on("panel", (id) => id !== "settings" && unmark());
  // While a change is applied, its field shows the new value and the run still has the old one.
  return { update: () => isPending || show() };
}
