// The setup that both sides share: nodes, clients, seed, network and workload, in one line, and the fields behind it.

import { button, unlessTyping, withValue } from "../../ui/components.js";
import { html, live, render } from "../../ui/html.js";
import { createDisclosure } from "./disclosure.js";

/** @typedef {import("./comparison.js").Comparison} Comparison */

const NONE = "none";
const CLIENTS_MAX = 26;

/** @param {HTMLElement} host @param {Comparison} page */
export function createCommon(host, page) {
  const disclosure = createDisclosure("common-fields", "common-summary", show);

  function show() {
    const [left] = page.columns;
    if (!left.playground) return void render(null, host);
    const { nodes, clients, seed, network, workload } = left.about;
    const workloadWords = workload ? page.say(workload) : page.t("compare.noWorkload");
    const [first] = sharedWorkloads(page);
    const addWorkload = () => page.change("busyWorkload", first.id);
    const view = html`
      ${disclosure.summary(page.t("compare.common", { nodes, clients, seed, network: page.say(network), workload: workloadWords }))}
      ${!workload && clients > 0 && first && button(page.t("compare.addWorkload"), addWorkload, { look: "edge common-ask" })}
      <div class="common-fields" id="common-fields" ?hidden=${!disclosure.isOpen}>${fields(page)}</div>`;
    render(view, host);
  }
  page.on(["open", "unchanged", "language"], show);
}

/** @param {Comparison} page */
function fields(page) {
  const [{ about, setup }] = page.columns;
  const { workload = "", restLow, restHigh } = setup ?? {};
  const field = (/** @type {string} */ name, /** @type {unknown} */ control) =>
    html`<div class="field"><label for="common-${name}">${page.t(`compare.field.${name}`)}</label>${control}</div>`;
  /** @param {string} name @param {string | number} value @param {{key?: string, min?: number, max?: number}} [options] */
  const input = (name, value, { key = name, min, max } = {}) =>
    field(
      name,
      html`
        <input id="common-${name}" type=${min === undefined ? "text" : "number"} min=${min} max=${max} autocomplete="off"
          spellcheck="false" .value=${unlessTyping(`common-${name}`, value)}
          @change=${withValue((entered) => page.change(key, entered.trim()))}>`,
    );
  const choose = withValue((id) => page.change("busyWorkload", id === NONE ? "" : id));
  const select = html`
    <select id="common-workload" @change=${choose}>
      <option value=${NONE} .selected=${live(!workload)}>${page.t("compare.noWorkload")}</option>
      ${sharedWorkloads(page).map(({ id, text }) => html`<option value=${id} title=${text} .selected=${live(id === workload)}>${id}</option>`)}
    </select>`;
  return [
    input("nodes", about.nodes, { min: 2 }),
    input("clients", about.clients, { min: 0, max: CLIENTS_MAX }),
    input("seed", about.seed),
    input("network", about.network),
    field("workload", select),
    workload !== "" && input("pace", `${restLow}..${restHigh}`, { key: "rest" }),
  ];
}

/** The workloads that both protocols support. @param {Comparison} page */
function sharedWorkloads(page) {
  const [first, ...others] = page.runs().map(({ about }) => about.workloads);
  return first.filter(({ id }) => others.every((list) => list.some((other) => other.id === id)));
}
