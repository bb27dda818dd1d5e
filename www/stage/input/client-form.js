// The form in which a client sends a request. Embedded runs open it, so it does without lit-html (see popover.js).

import { callCoreAsync } from "../../core/engine.js";
import { CLIENT_BASE } from "../../core/types.js";
import { rectAround } from "../../drawing/geometry.js";
import { discOf } from "../../drawing/layouts/clients.js";
import { fill, h } from "../../lib/dom.js";
import { changeSetup } from "../../run/change-setup.js";
import { workloadChoices } from "../../run/workloads.js";
import { OperationForm } from "../../ui/operation-form.js";
import { closePopover, closing, note, openPanel, popTitle } from "../../ui/popover.js";
import { clientSentence } from "../../run/names.js";
import { memberRows } from "./site-menus.js";

/** @typedef {import("../../run/run-page.js").RunPage} RunPage */

/** @param {string} label @param {HTMLElement} input */
const field = (label, input) => h("div", { class: "field" }, h("label", { for: input.id }, label), input);
const problemLine = () => h("p", { class: "problem", role: "alert" });

/** @param {import("./controls.js").StageControls} controls @param {number} client */
export function openClientForm(controls, client) {
  const { app, stage } = controls;
  const box = stage.layout?.context.clients[client];
  const anchor = controls.anchorOf(box && rectAround(discOf(box), 2 * box.radius));
  const panel = openForm(app, client, anchor);
  // The form covers less of the picture below the client than beside it.
  const below = anchor.bottom + 10;
  if (below + panel.getBoundingClientRect().height > window.innerHeight - 8) return;
  const left = Math.min(anchor.left - 40, window.innerWidth - panel.getBoundingClientRect().width - 8);
  panel.style.left = `${Math.max(stage.area.getBoundingClientRect().left + 8, left)}px`;
  panel.style.top = `${below}px`;
}

/** @param {RunPage} app @param {number} client @param {import("../../ui/popover.js").Anchor} anchor */
function openForm(app, client, anchor) {
  const { frame, descriptor, about } = app.run;
  const title = app.t("client.title", { name: frame.clients[client].name });
  const body =
    descriptor.operations.length === 0
      ? [note(app.t("client.noOperations"))]
      : [requestForm(app, client), about.workloads.length > 0 && app.panels && workloadSwitch(app)];
  return openPanel(anchor, { title, className: "pop-form" }, [
    popTitle(title),
    note(clientSentence(app, client)),
    ...body,
    ...memberRows(app, CLIENT_BASE + client, anchor).map(({ label, run }) =>
      h("button", { type: "button", class: "menu-row", onclick: closing(run) }, label),
    ),
  ]);
}

/** @param {RunPage} app @param {number} client */
function requestForm(app, client) {
  const { run } = app;
  const { contact, open } = run.frame.clients[client];
  const form = new OperationForm(app, client, "client");
  const [parts, problem] = [h("div", { class: "parts" }), problemLine()];
  const send = h("button", { type: "submit", class: "primary" }, app.t("client.ask"));
  const showParts = () => fill(parts, form.partInputs(field));
  const check = () => {
    const reason = run.refusal(form.action());
    problem.textContent = reason;
    send.setAttribute("aria-disabled", String(reason !== null));
    return reason === null;
  };
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (!check()) return;
    const action = form.action();
    form.markSent();
    closePopover();
    run.act(action);
  };
  const actButton = (/** @type {string} */ words, /** @type {string} */ type) =>
    h("button", { type: "button", class: "edge", onclick: closing(() => run.act({ type, client })) }, words);
  const operation = form.operationSelect();
  operation.addEventListener("input", showParts);
  const node = form.nodeSelect(app.t("client.itsChoice", { name: run.frame.nodes[contact]?.name ?? "?" }));
  const others = open && [actButton(app.t("client.retry"), "retry"), actButton(app.t("client.giveUp"), "give-up")];
  showParts();
  check();
  return h(
    "form",
    { class: "form", oninput: check, onsubmit },
    field(app.t("client.operation"), operation),
    parts,
    field(app.t("client.node"), node),
    problem,
    h("div", { class: "buttons" }, send, others),
  );
}

/** A workload is part of the setup, so choosing one restarts the run. @param {RunPage} app */
function workloadSwitch(app) {
  const problem = problemLine();
  const choices = workloadChoices(app).map(({ value, words }) => h("option", { value }, words));
  const select = h("select", { id: "client-workload" }, choices);
  const showPresent = () =>
    callCoreAsync(() => (select.value = app.run.playground.setup().workload)).catch((error) => app.reportError(error));
  select.addEventListener("change", async () => {
    problem.textContent = await changeSetup(app, "workload", select.value).then((reason) => {
      if (reason === null) closePopover();
      else void showPresent();
      return reason;
    });
  });
  void showPresent();
  const label = h("label", { for: select.id }, app.t("client.byThemselves"));
  return h("div", { class: "form workload-switch" }, label, select, note(app.t("client.startsAnew")), problem);
}
