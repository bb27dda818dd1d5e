// What the details show: a list of all nodes, clients and messages, or one of them with the buttons for it.

import { button, onSubmit, withValue } from "../../ui/components.js";
import { html, keyed, repeat } from "../../ui/html.js";
import { saveText } from "./recorded-files.js";
import { parseExactly } from "./recording.js";
import { inShort, outcome } from "./run.js";

/** @import { Details } from "./details.js" */

/** The maximum number of messages in the list. The others are shown only in the figure. */
const LISTED_MAX = 12;

/** @param {Details} details */
export function detailsView(details) {
  const { chosen } = details;
  if (chosen?.type === "node") return node(details, chosen.name);
  if (chosen?.type === "client") return client(details, chosen.name);
  if (chosen?.type === "message") return message(details, chosen.id);
  return chosen ? differences(details) : overview(details);
}

/** @param {Details} details @param {string} title */
const head = (details, title) => html`
  <div class="details-head">
    <h2 tabindex="-1">${title}</h2>${details.chosen && button(details.run.t("programs.all"), () => details.choose(null))}
  </div>`;

const actions = (/** @type {unknown[]} */ ...buttons) => html`<div class="actions">${buttons}</div>`;

/** The messages in which a replay differs from the earlier run. @param {Details} details */
function differences(details) {
  const { run } = details;
  const json = (/** @type {unknown} */ body) => ({ body: JSON.stringify(body) ?? run.t("programs.noMessages") });
  const rows = run.recording.differences.map((index) => {
    const { node, to, was, body } = run.recording.events[index - 1];
    return html`
      <li>
        ${button(`${node} → ${to}`, () => run.seek(index))}
        <pre>${run.t("programs.was", json(was))}</pre><pre>${run.t("programs.is", json(body))}</pre>
      </li>`;
  });
  return html`${head(details, run.t("programs.differences"))}<ul class="rows differences">${rows}</ul>`;
}

/** @param {Details} details */
function overview(details) {
  const { run } = details;
  const { recording, state, earlier } = run;
  /** @param {"node" | "client"} type @param {string} name @param {unknown} words */
  const row = (type, name, words) =>
    html`<li>${button(name, () => details.choose({ type, name }))}<span>${words}</span></li>`;
  const nodes = recording.nodes.map((name, index) => {
    const { activity, status } = run.frame.nodes[index];
    return row("node", name, status === "up" ? activity : run.t(`node.${status}`));
  });
  const clients = [...state.clients].map(([name, { open, last }]) =>
    row("client", name, open ? run.t("client.waiting", { what: inShort(open.body) }) : outcome(last?.told)),
  );
  const flights = [...state.flights.values()].slice(0, LISTED_MAX);
  const flight = (/** @type {typeof flights[number]} */ { id, from, to, body, dueMs }) => html`
    <li data-message=${id}>
      ${button(`${from} → ${to}`, () => details.choose({ type: "message", id }))}
      <span>${inShort(body)}</span>
      ${run.isPresent && (dueMs === null || state.pace === 0) && button(run.t("programs.deliver"), () => run.order({ do: "deliver", msg: id }))}
    </li>`;
  const replay = [
    recording.differences.length > 0 &&
      button(run.t("programs.differences"), () => details.choose({ type: "differences" })),
    earlier && button(run.t("programs.saveEarlier"), () => saveText("earlier-run.jsonl", earlier.text)),
  ];
  return html`
    ${head(details, run.t("programs.who"))}
    ${replay.some(Boolean) && actions(replay)}
    <ul class="rows">${nodes}${clients}</ul>
    <h3>${run.t("programs.messages")}</h3>
    ${flights.length === 0 && html`<p class="soft">${run.t("programs.noMessages")}</p>`}
    <ul class="rows">${repeat(flights, ({ id }) => id, flight)}</ul>`;
}

/** @param {Details} details @param {string} name */
function node(details, name) {
  const { run } = details;
  const { status = "down", view, lines = [], why } = run.state.nodes.get(name) ?? {};
  const { nodes: programs = [], source } = run.recording.header ?? {};
  const isProgram = programs.includes(name);
  return html`
    ${head(details, name)}
    <p>${status === "up" ? run.t("programs.up") : run.t(`node.${status}`)}</p>
    ${why && html`<pre class="bad" lang="en">${why}</pre>`}
    ${run.isPresent && isProgram && faults(run, name, status)}
    ${view ? html`<h3>${run.t("programs.says")}</h3><pre lang="en">${JSON.stringify(view, null, 1)}</pre>` : null}
    ${!view && isProgram && status !== "down" && !source && html`<p>${run.t("programs.howToReport")}</p><pre>{"view": {"messages": 3}}</pre>`}
    ${isProgram && html`<h3>${run.t("programs.log")}</h3><pre lang="en">${lines.join("\n") || run.t("programs.noLog")}</pre>`}`;
}

/** @param {Details["run"]} run @param {string} name of a program @param {string} status */
function faults(run, name, status) {
  const steps = status === "down" ? ["restart", "lose-disk"] : ["crash", status === "up" ? "pause" : "resume"];
  const fault = (/** @type {string} */ step) => button(run.t(`programs.${step}`), () => run.step(`${step} ${name}`));
  const hasPeers = (run.recording.header?.nodes?.length ?? 0) > 1;
  return actions(
    repeat(steps, (step) => step, fault),
    hasPeers && button(run.t("programs.isolate"), () => run.step(`partition ${name}`)),
  );
}

/** @param {Details} details @param {number} id */
function message(details, id) {
  const { run } = details;
  const sent = run.bodyOf(id);
  const isInFlight = run.state.flights.has(id);
  const order = (/** @type {string} */ command) => () => run.order({ do: command, msg: id });
  const edit = () => {
    try {
      void run.order({ do: "edit", msg: id, body: parseExactly(details.host.querySelector("textarea")?.value ?? "") });
    } catch (error) {
      run.toast(run.t("programs.noJson", { why: error instanceof Error ? error.message : String(error) }), "bad");
    }
  };
  const commands = actions(
    button(run.t("programs.deliver"), order("deliver")),
    button(run.t("programs.drop-message"), order("drop")),
    button(run.t("programs.copy"), order("copy")),
    button(run.t("programs.edit"), edit),
  );
  return html`
    ${head(details, sent ? `${sent.from} → ${sent.to}` : run.t("programs.messages"))}
    ${isInFlight ? run.isPresent && commands : html`<p class="soft">${run.t("programs.arrived")}</p>`}
    <textarea rows="9" spellcheck="false" aria-label=${run.t("programs.body")} ?readonly=${!isInFlight || !run.isPresent}
      .value=${JSON.stringify(sent?.body, null, 1) ?? ""}></textarea>`;
}

/** @param {Details} details @param {string} name */
function client(details, name) {
  const { run } = details;
  const { open, last } = run.state.clients.get(name) ?? {};
  return html`
    ${head(details, name)}
    ${open && html`<p>${run.t("client.waiting", { what: inShort(open.body) })}</p>`}
    ${last && html`<p>${inShort(last.body)} → ${last.told ? outcome(last.told) : run.t("client.noAnswer")}</p>`}
    ${run.isPresent && requestForm(details, name)}`;
}

/** @param {Details} details @param {string} name of the client */
function requestForm(details, name) {
  const { run } = details;
  const { requests = [], nodes = [] } = run.recording.header ?? {};
  const [type = "", ...fields] = requests[details.requestKind] ?? [];
  const send = (/** @type {HTMLFormElement} */ form) => {
    const values = [...form.querySelectorAll("input")].map((input) => [input.name, valueOf(input.value)]);
    const [, to] = form.querySelectorAll("select");
    void run.step(`invoke ${name} ${JSON.stringify({ type, ...Object.fromEntries(values) })} to ${to.value}`);
  };
  const chooseKind = withValue((kind) => details.chooseRequest(requests.findIndex(([one]) => one === kind)));
  const option = (/** @type {string} */ value) =>
    html`<option value=${value} ?selected=${value === type}>${value}</option>`;
  return html`
    <form class="asking" @submit=${onSubmit(send)}>
      <label>
        ${run.t("programs.request")}<select class="edge" @change=${chooseKind}>${requests.map(([one]) => option(one))}</select>
      </label>
      <div class="fields">${keyed(
        type,
        fields.map((field) => html`<label>${field}<input name=${field}></label>`),
      )}</div>
      <label>${run.t("programs.to")}<select class="edge">${nodes.map(option)}</select></label>
      <button type="submit" class="primary">${run.t("programs.askNow")}</button>
    </form>`;
}

/**
 * Parses a value that the user typed: as JSON if it is valid JSON, and otherwise as a string.
 * @param {string} text
 */
function valueOf(text) {
  try {
    return parseExactly(text);
  } catch {
    return text;
  }
}
