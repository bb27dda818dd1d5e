// The stage's two forms: a client's request, and the nodes that a partition cuts off.

import { callCoreAsync } from "../core/engine.js";
import { changeSetup } from "../run/change-setup.js";
import { workloadChoices } from "../run/workloads.js";
import { button, buttons, onSubmit, options, withValue } from "../ui/components.js";
import { html, render } from "../ui/html.js";
import { OperationForm } from "../ui/operation-form.js";
import { closePopover, closing, note, openPanel, popTitle } from "../ui/popover.js";
import { clientSentence } from "./names.js";

/** @typedef {import("../run/run-page.js").RunPage} RunPage */
/** @typedef {import("../ui/popover.js").Anchor} Anchor */

/** @param {string} id @param {string} label @param {unknown} input */
const field = (id, label, input) => html`<div class="field"><label for=${id}>${label}</label>${input}</div>`;

/** @param {string | null} words */
const problemLine = (words) => html`<p class="problem" role="alert">${words}</p>`;

/** @param {RunPage} app @param {number} client @param {Anchor} anchor */
export function openClientForm(app, client, anchor) {
  const { name, contact, open } = app.run.frame.clients[client];
  const title = app.t("client.title", { name });
  const head = [popTitle(title), note(clientSentence(app, client))];
  const form = new OperationForm(app, client, "client");
  const hasWorkloads = app.run.about.workloads.length > 0 && app.panels;
  let [workload, workloadProblem] = ["", ""];

  function submit() {
    const action = form.action();
    if (app.run.refusal(action) !== null) return update();
    form.markSent();
    closePopover();
    app.run.act(action);
  }

  /** A workload is part of the setup, so choosing one restarts the run. */
  function workloadSwitch() {
    const choose = async (/** @type {string} */ id) => {
      const reason = await changeSetup(app, "workload", id);
      if (reason === null) return closePopover();
      workloadProblem = reason;
      update();
    };
    return html`
      <div class="form workload-switch">
        <label for="client-workload">${app.t("client.byThemselves")}</label>
        <select id="client-workload" @change=${withValue(choose)}>${options(workloadChoices(app), workload)}</select>
        ${note(app.t("client.startsAnew"))}${problemLine(workloadProblem)}
      </div>`;
  }

  function view() {
    if (app.run.sheet.operations.length === 0) return [head, note(app.t("client.noOperations"))];
    const reason = app.run.refusal(form.action());
    const act = (/** @type {string} */ type) => closing(() => app.run.act({ type, client }));
    const ownChoice = app.t("client.itsChoice", { name: app.run.frame.nodes[contact]?.name ?? "?" });
    return html`
      ${head}
      <form class="form" @input=${update} @submit=${onSubmit(submit)}>
        ${field("client-operation", app.t("client.operation"), form.operationSelect())}
        <div class="parts">${form.partInputs(field)}</div>
        ${field("client-node", app.t("client.node"), form.nodeSelect(ownChoice))}
        ${problemLine(reason)}
        ${buttons(
          html`<button type="submit" class="primary" aria-disabled=${String(reason !== null)}>${app.t("client.ask")}</button>`,
          open && [button(app.t("client.retry"), act("retry")), button(app.t("client.giveUp"), act("give-up"))],
        )}
      </form>
      ${hasWorkloads && workloadSwitch()}`;
  }

  function update() {
    render(view(), panel);
  }

  const panel = openPanel(anchor, { title, className: "pop-form" }, view());
  if (hasWorkloads) {
    callCoreAsync(() => (workload = app.run.playground.setup().workload)).then(update, (error) =>
      app.reportError(error),
    );
  }
  return panel;
}

/**
 * @param {RunPage} app
 * @param {Anchor} anchor
 * @param {() => void} drawLine starts the mode in which a line over the stage cuts
 */
export function openPartitionForm(app, anchor, drawLine) {
  const title = app.t("partition.title");
  const { nodes } = app.run.frame;
  const healAll = { type: "heal-all" };

  /** @param {HTMLFormElement} form */
  function submit(form) {
    const side = new FormData(form).getAll("side").map(Number);
    if (side.length === 0 || side.length === nodes.length) return render(view(app.t("partition.chooseSome")), panel);
    closePopover();
    app.run.act({ type: "partition", side });
  }

  /** @param {string} problem @returns {import("../ui/html.js").Template} */
  const view = (problem) => html`
    ${popTitle(title)}
    <form class="form" @input=${() => render(view(""), panel)} @submit=${onSubmit(submit)}>
      ${note(app.t("partition.how"))}
      <fieldset class="checks">
        <legend>${app.t("partition.side")}</legend>
        ${nodes.map(({ name }, node) => html`<label class="check"><input type="checkbox" name="side" value=${node}>${name}</label>`)}
      </fieldset>
      ${problemLine(problem)}
      ${buttons(
        html`<button type="submit" class="primary">${app.t("partition.cut")}</button>`,
        button(app.t("partition.draw"), closing(drawLine)),
        button(
          app.t("partition.healAll"),
          closing(() => app.run.act(healAll)),
          { reason: app.run.refusal(healAll) },
        ),
      )}
    </form>`;
  const panel = openPanel(anchor, { title, className: "pop-form" }, view(""));
  return panel;
}
