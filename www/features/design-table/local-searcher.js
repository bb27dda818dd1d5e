// Searches a table on this thread, for an embedded run and for `render`. A page of another origin cannot start our worker.

// @ts-expect-error: only the page uses this export, so the package does not declare it.
import { tableAnswer } from "../../../pkg/consensus_playground.js";
import { fieldsOf } from "../../core/fields.js";
import { phrased } from "../../core/phrased.js";

let count = 0;

/** @param {() => Promise<unknown>} [pause] before each request @returns {import("./source.js").Searcher} */
export function localSearcher(pause) {
  const id = ++count;
  /** @type {Promise<any>} */
  let last = Promise.resolve();
  /** @type {(request: string, fields: object, text?: string) => Promise<any>} */
  const ask = (request, fields, text = "") =>
    (last = last
      .catch(() => {})
      .then(pause)
      .then(() => phrased(() => tableAnswer(fieldsOf({ id, request, ...fields }), text))));
  return { ask, end: () => void ask("end", {}).catch(() => {}) };
}
