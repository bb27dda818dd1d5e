// The state and the fields of a client's request, which the stage's form and the inspector lay out in their own ways.

import { lastValue, offeredOperation, partsOf, partWords, phrase, rememberAsked } from "../run/operations.js";
import { options, verbatim, withValue } from "./components.js";
import { html, live } from "./html.js";

/** @typedef {import("./html.js").Template} Template */

export class OperationForm {
  #name = "";
  /** The node to send to; empty for the client's own choice. */
  #node = "";
  /** What was typed, by part. It stays when another operation is chosen. @type {Map<string, string>} */
  #values = new Map();
  #valueOf = (/** @type {string} */ part) => this.#values.get(part) ?? lastValue(part);

  /** @param {import("../run/run-page.js").RunPage} app @param {number} client @param {string} prefix of the fields' ids */
  constructor(app, client, prefix) {
    this.app = app;
    this.client = client;
    this.prefix = prefix;
  }

  get #operation() {
    const isOffered = this.app.run.sheet.operations.some(({ name }) => name === this.#name);
    return isOffered ? this.#name : (this.#name = offeredOperation(this.app));
  }

  /** @returns {import("../core/types.js").Action} */
  action() {
    const node = this.#node === "" ? null : Number(this.#node);
    return { type: "invoke", client: this.client, node, operation: phrase(this.app, this.#operation, this.#valueOf) };
  }

  /** Remembers the request that was sent, from which the next one's defaults follow. */
  markSent() {
    rememberAsked(this.app, this.#operation, this.#valueOf);
    this.#values.clear();
  }

  operationSelect() {
    const names = this.app.run.sheet.operations.map(({ name }) => name);
    return html`
      <select id="${this.prefix}-operation" data-first @input=${withValue((name) => (this.#name = name))}>
        ${options(verbatim(names), this.#operation)}
      </select>`;
  }

  /** An input for each part of the operation. @param {(id: string, label: string, input: Template) => Template} row */
  partInputs(row) {
    return partsOf(this.app, this.#operation).map((part) => {
      const id = `${this.prefix}-${part}`;
      const input = html`
        <input type="text" id=${id} maxlength=${part === "amount" ? 7 : 32} inputmode=${part === "amount" && "numeric"}
          autocomplete="off" autocapitalize="off" spellcheck="false" .value=${live(this.#valueOf(part))}
          @input=${withValue((value) => this.#values.set(part, value))}>`;
      return row(id, partWords(this.app, part), input);
    });
  }

  /** @param {string} words for the client's own choice */
  nodeSelect(words) {
    const nodes = this.app.run.frame.nodes.map(({ name }, node) => ({ value: String(node), words: name }));
    return html`
      <select id="${this.prefix}-node" @input=${withValue((node) => (this.#node = node))}>
        ${options([{ value: "", words }, ...nodes], this.#node)}
      </select>`;
  }
}
