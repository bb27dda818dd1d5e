// The details beside the picture: all that is known of a node, a client or a message, with buttons for what can be
// done to it; and a list of all of them, for those who use no mouse.

import { afterClick } from "../../lib/press.js";
import { button, onSubmit, withValue } from "../../ui/components.js";
import { html, keyed, render, repeat } from "../../ui/html.js";
import { saveText } from "./recorded-files.js";
import { parseExactly } from "./recording.js";
import { inShort, outcome } from "./run.js";

/** @typedef {import("./run.js").OwnRun} OwnRun */
/** @typedef {{type: "node"|"client", name: string} | {type: "message", id: number} | {type: "differences"} | null} Chosen */

/** The messages that are listed; the picture has the others. */
const LISTED_MAX = 12;

/**
 * @param {HTMLElement} host
 * @param {OwnRun} run
 */
export function createDetails(host, run) {
  /** @type {Chosen} */
  let chosen = null;
  /** The index of the kind of request that a client's form shows. */
  let requestKind = 0;
  let presses = 0;

  /** @param {Chosen} next @param {FocusOptions} [focus] */
  const choose = (next, focus) => {
    chosen = next;
    requestKind = 0;
    const { recording } = run;
    run.selection =
      next?.type === "node"
        ? { type: "node", node: recording.nodes.indexOf(next.name) }
        : next?.type === "client"
          ? { type: "client", client: [...recording.now.clients.keys()].indexOf(next.name) }
          : next?.type === "message"
            ? next
            : null;
    run.invalidate();
    show();
    host.querySelector("h2")?.focus(focus);
  };

  /** @param {string} title */
  const head = (title) => html`
    <div class="details-head"><h2 tabindex="-1">${title}</h2>${chosen && button(run.t("programs.all"), () => choose(null))}</div>`;
  const actions = (/** @type {unknown[]} */ ...buttons) => html`<div class="actions">${buttons}</div>`;

  /** The messages in which a replay differs from the earlier run. */
  function differences() {
    const json = (/** @type {unknown} */ body) => ({ body: JSON.stringify(body) ?? run.t("programs.noMessages") });
    const rows = run.recording.differences.map((index) => {
      const { node, to, was, body } = run.recording.events[index - 1];
      return html`
        <li>
          ${button(`${node} → ${to}`, () => run.seek(index))}
          <pre>${run.t("programs.was", json(was))}</pre><pre>${run.t("programs.is", json(body))}</pre>
        </li>`;
    });
    return html`${head(run.t("programs.differences"))}<ul class="rows differences">${rows}</ul>`;
  }

  function overview() {
    const { recording, state, earlier } = run;
    /** @param {"node" | "client"} type @param {string} name @param {unknown} words */
    const row = (type, name, words) =>
      html`<li>${button(name, () => choose({ type, name }))}<span>${words}</span></li>`;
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
        ${button(`${from} → ${to}`, () => choose({ type: "message", id }))}
        <span>${inShort(body)}</span>
        ${run.isPresent && (dueMs === null || state.pace === 0) && button(run.t("programs.deliver"), () => run.order({ do: "deliver", msg: id }))}
      </li>`;
    const replay = [
      recording.differences.length > 0 && button(run.t("programs.differences"), () => choose({ type: "differences" })),
      earlier && button(run.t("programs.saveEarlier"), () => saveText("earlier-run.jsonl", earlier.text)),
    ];
    return html`
      ${head(run.t("programs.who"))}
      ${replay.some(Boolean) && actions(replay)}
      <ul class="rows">${nodes}${clients}</ul>
      <h3>${run.t("programs.messages")}</h3>
      ${flights.length === 0 && html`<p class="soft">${run.t("programs.noMessages")}</p>`}
      <ul class="rows">${repeat(flights, ({ id }) => id, flight)}</ul>`;
  }

  /** @param {string} name */
  function node(name) {
    const { status = "down", view, lines = [], why } = run.state.nodes.get(name) ?? {};
    const programs = run.recording.header?.nodes ?? [];
    const isProgram = programs.includes(name);
    const steps = status === "down" ? ["restart", "lose-disk"] : ["crash", status === "up" ? "pause" : "resume"];
    const faults = actions(
      repeat(
        steps,
        (step) => step,
        (step) => button(run.t(`programs.${step}`), () => run.step(`${step} ${name}`)),
      ),
      programs.length > 1 && button(run.t("programs.isolate"), () => run.step(`partition ${name}`)),
    );
    return html`
      ${head(name)}
      <p>${status === "up" ? run.t("programs.up") : run.t(`node.${status}`)}</p>
      ${why && html`<pre class="bad" lang="en">${why}</pre>`}
      ${run.isPresent && isProgram && faults}
      ${view ? html`<h3>${run.t("programs.says")}</h3><pre lang="en">${JSON.stringify(view, null, 1)}</pre>` : null}
      ${!view && isProgram && status !== "down" && !run.recording.header?.source && html`<p>${run.t("programs.howToReport")}</p><pre>{"view": {"messages": 3}}</pre>`}
      ${isProgram && html`<h3>${run.t("programs.log")}</h3><pre lang="en">${lines.join("\n") || run.t("programs.noLog")}</pre>`}`;
  }

  /** @param {number} id */
  function message(id) {
    const sent = run.bodyOf(id);
    const isInFlight = run.state.flights.has(id);
    const order = (/** @type {string} */ command) => () => run.order({ do: command, msg: id });
    const edit = () => {
      try {
        void run.order({ do: "edit", msg: id, body: parseExactly(host.querySelector("textarea")?.value ?? "") });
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
      ${head(sent ? `${sent.from} → ${sent.to}` : run.t("programs.messages"))}
      ${isInFlight ? run.isPresent && commands : html`<p class="soft">${run.t("programs.arrived")}</p>`}
      <textarea rows="9" spellcheck="false" aria-label=${run.t("programs.body")} ?readonly=${!isInFlight || !run.isPresent}
        .value=${JSON.stringify(sent?.body, null, 1) ?? ""}></textarea>`;
  }

  /** @param {string} name */
  function client(name) {
    const { open, last } = run.state.clients.get(name) ?? {};
    return html`
      ${head(name)}
      ${open && html`<p>${run.t("client.waiting", { what: inShort(open.body) })}</p>`}
      ${last && html`<p>${inShort(last.body)} → ${last.told ? outcome(last.told) : run.t("client.noAnswer")}</p>`}
      ${run.isPresent && requestForm(name)}`;
  }

  /** @param {string} name of the client */
  function requestForm(name) {
    const { requests = [], nodes = [] } = run.recording.header ?? {};
    const [type = "", ...fields] = requests[requestKind] ?? [];
    const send = (/** @type {HTMLFormElement} */ form) => {
      const values = [...form.querySelectorAll("input")].map((input) => [input.name, valueOf(input.value)]);
      const [, to] = form.querySelectorAll("select");
      void run.step(`invoke ${name} ${JSON.stringify({ type, ...Object.fromEntries(values) })} to ${to.value}`);
    };
    const chooseKind = withValue((kind) => {
      requestKind = requests.findIndex(([one]) => one === kind);
      show();
    });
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

  function view() {
    if (chosen?.type === "node") return node(chosen.name);
    if (chosen?.type === "client") return client(chosen.name);
    if (chosen?.type === "message") return message(chosen.id);
    return chosen ? differences() : overview();
  }

  function show() {
    host.hidden = !run.recording.header;
    // What was typed stays until something else is chosen.
    if (!host.hidden && run.frame) render(keyed(chosen, view()), host);
  }

  run.on(["open", "language", "play"], show);
  // A button that moves between press and release gets no click.
  run.on(["moment", "heard"], () => presses > 0 || show());
  host.addEventListener("pointerdown", () => {
    presses++;
    afterClick(() => {
      presses--;
      show();
    });
  });
  run.on("replayed", () => run.recording.differences.length > 0 && choose({ type: "differences" }));
  return { choose };
}

/** A value as somebody wrote it: JSON where it is some, and else a text. @param {string} text */
function valueOf(text) {
  try {
    return parseExactly(text);
  } catch {
    return text;
  }
}
