// The inspector's views of a message in flight and of a client.

import { KIND_REPLY, KIND_REQUEST, MESSAGE } from "../../core/types.js";
import { messageRow } from "../../stage/input/menus.js";
import { endpointName } from "../../run/names.js";
import { heading, onSubmit, quiet } from "../../ui/components.js";
import { html } from "../../ui/html.js";
import { actionButton, buttonGroup, factTable } from "./facts.js";
import { resultWords } from "./overview.js";

/** @typedef {import("../../run/app.js").App} App */

const DELAY_MS = 50;

/** @param {App} app @param {number} id */
export function messageView(app, id) {
  const { frame, descriptor, playground } = app.run;
  const row = messageRow(app, id);
  if (row === null)
    return html`<div class="who"><h2>${app.t("inspector.message")}</h2></div>${quiet(app.t("inspector.messageGone"))}`;
  const label = app.withNames(playground.label(id, true));
  if (!label) return null;
  const read = (/** @type {keyof typeof MESSAGE} */ field) => frame.messages[row + MESSAGE[field]];
  const kind = read("kind");
  const tone = kind === KIND_REQUEST || kind === KIND_REPLY ? "client" : (descriptor.messages[kind]?.tone ?? "control");
  const leftMs = read("dueMs") - frame.cursor.nowMs;
  const due = `${read("dueMs")} ms${leftMs > 0 ? ` (${app.t("inspector.dueIn", { ms: leftMs })})` : ""}`;
  const times = [
    { name: app.t("inspector.sent"), value: `${read("sentMs")} ms` },
    { name: app.t("inspector.due"), value: app.run.byHand ? app.t("inspector.dueByHand") : due },
  ];
  const actions = [{ type: "deliver" }, { type: "drop" }, { type: "duplicate" }, { type: "delay", byMs: DELAY_MS }].map(
    (action) =>
      actionButton(
        app,
        { ...action, message: id },
        app.t(`action.${action.type}`, { ms: DELAY_MS }),
        app.t(`action.${action.type}.hint`),
      ),
  );
  return html`
    <div class="who">
      <h2 class="tone ${tone}">${label.kind}</h2>
      <span class="route">${endpointName(app.run, read("from"))} → ${endpointName(app.run, read("to"))}</span>
    </div>
    ${read("lost") !== 0 && html`<p class="warn">${app.t("inspector.willBeLost")}</p>`}
    ${read("dead") !== 0 && quiet(app.t("inspector.dead"))}
    ${heading(app.t("inspector.fields"))}
    ${label.fields.length > 0 ? factTable(app, label.fields, null, app.t("inspector.fields")) : quiet(app.t("inspector.noFields"))}
    ${factTable(app, times, null, app.t("inspector.sent"))}
    ${heading(app.t("inspector.actions"))}
    ${buttonGroup(app.t("inspector.actions"), actions)}`;
}

/** @param {App} app @param {import("../../ui/operation-form.js").OperationForm} form @param {() => void} update */
export function clientView(app, form, update) {
  const { client } = form;
  const state = app.run.frame.clients[client];
  if (!state) return null;
  const facts = [
    { name: app.t("inspector.waitsFor"), value: state.open?.text ?? app.t("inspector.nothing") },
    { name: app.t("inspector.contact"), value: endpointName(app.run, state.contact) },
    {
      name: app.t("inspector.lastOperation"),
      value: state.last ? resultWords(app, state.last) : app.t("inspector.nothing"),
    },
  ];
  const request = () => {
    // While the client waits for a response, show the reason with which the core would refuse another request.
    const reason = state.open && app.run.refusal({ ...form.action(), operation: state.open.text });
    return html`
      <form class="invoke" @change=${update} @submit=${onSubmit(() => app.run.act(form.action()) && form.markSent())}>
        <label>${app.t("inspector.operation")}${form.operationSelect()}</label>
        ${form.partInputs((label, input) => html`<label>${label}${input}</label>`)}
        <label>${app.t("inspector.askNode")}${form.nodeSelect(app.t("inspector.askLast"))}</label>
        <button type="submit" class="edge strong" aria-disabled=${Boolean(reason)} title=${reason} aria-description=${reason}>
          ${app.t("action.invoke")}
        </button>
      </form>`;
  };
  const actions = ["retry", "give-up"].map((type) =>
    actionButton(app, { type, client }, app.t(`action.${type}`), app.t(`action.${type}.hint`)),
  );
  return html`
    <div class="who"><h2 class="tone client">${app.t("inspector.client", { name: state.name })}</h2></div>
    ${factTable(app, facts, null, state.name)}
    ${heading(app.t("inspector.request"))}
    ${app.run.descriptor.operations.length > 0 ? request() : quiet(app.t("client.noOperations"))}
    ${buttonGroup(app.t("inspector.actions"), actions)}`;
}
