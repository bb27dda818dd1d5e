// The state and the fields of a client's request, which the stage's form and the inspector lay out in their own ways.

import { fill, h } from "../lib/dom.js";
import { offeredOperation, offeredValue, partsOf, partWords, phrase, rememberAsked } from "../run/operations.js";

/** Replaces the options of a select if they differ, and keeps the choice. @param {HTMLSelectElement} select @param {string[][]} options words and values */
function setOptions(select, options) {
  if (String(options) === String([...select.options].map(({ label, value }) => [label, value]))) return select;
  const chosen = select.value;
  fill(
    select,
    options.map(([words, value]) => new Option(words, value, false, value === chosen)),
  );
  return select;
}

/** The form of a client's request. It keeps its field elements, so typed text survives when they are laid out again. */
export class OperationForm {
  #operation = h("select", { "data-first": true });
  /** The node to send to; empty for the client's own choice. */
  #node = h("select");
  /** @type {Map<string, HTMLInputElement>} */
  #inputs = new Map();
  /** What was typed, by part. It stays when another operation is chosen. @type {Map<string, string>} */
  #values = new Map();
  #valueOf = (/** @type {string} */ part) => this.#values.get(part) ?? offeredValue(this.app, part);

  /** @param {import("../run/run-page.js").RunPage} app @param {number} client @param {string} prefix of the fields' ids */
  constructor(app, client, prefix) {
    this.app = app;
    this.client = client;
    this.prefix = prefix;
    this.#operation.id = `${prefix}-operation`;
    this.#node.id = `${prefix}-node`;
    this.operationSelect().value = offeredOperation(app);
  }

  /** @returns {import("../core/types.js").Action} */
  action() {
    const node = this.#node.value === "" ? null : Number(this.#node.value);
    return {
      type: "invoke",
      client: this.client,
      node,
      operation: phrase(this.app, this.#operation.value, this.#valueOf),
    };
  }

  /** Remembers the request that was sent, from which the next one's defaults follow. */
  markSent() {
    rememberAsked(this.app, this.#operation.value, this.#valueOf);
    this.#values.clear();
  }

  operationSelect() {
    return setOptions(
      this.#operation,
      this.app.run.descriptor.operations.map(({ name }) => [name, name]),
    );
  }

  /**
   * An input for each part of the operation.
   * @template Row
   * @param {(label: string, input: HTMLInputElement) => Row} row
   */
  partInputs(row) {
    return partsOf(this.app, this.#operation.value).map((part) => {
      const input = this.#inputs.get(part) ?? this.#createInput(part);
      if (input.value !== this.#valueOf(part)) input.value = this.#valueOf(part);
      return row(partWords(this.app, part), input);
    });
  }

  /** @param {string} part */
  #createInput(part) {
    const limits = part === "amount" ? { maxlength: 7, inputmode: "numeric" } : { maxlength: 32 };
    const verbatim = { autocomplete: "off", autocapitalize: "off", spellcheck: "false" };
    const input = h("input", { type: "text", id: `${this.prefix}-${part}`, ...limits, ...verbatim });
    input.addEventListener("input", () => this.#values.set(part, input.value));
    this.#inputs.set(part, input);
    return input;
  }

  /** @param {string} words for the client's own choice */
  nodeSelect(words) {
    return setOptions(this.#node, [
      [words, ""],
      ...this.app.run.frame.nodes.map(({ name }, node) => [name, String(node)]),
    ]);
  }
}
