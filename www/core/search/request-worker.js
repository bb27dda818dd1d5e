// Requests to a computation that a search worker holds, as promises.

import { searchWorker } from "../../lib/workers.js";
import { fieldsOf } from "../fields.js";
import { inEnglish } from "../../i18n/phrase.js";
import { withModule } from "../user-modules.js";

/** @template Answers the type of the answer to each request */
export class RequestWorker {
  #worker = searchWorker();
  /** The last request, which the next waits for. @type {Promise<unknown>} */
  #last = Promise.resolve();

  /** @param {"why" | "failures" | "table"} kind */
  constructor(kind) {
    this.kind = kind;
  }

  /**
   * After one request has failed, all later ones fail in the same way. After `end`, none is answered.
   * @template {keyof Answers} Request
   * @param {Request} request
   * @param {object} fields
   * @param {string} [text] a scenario
   * @returns {Promise<Answers[Request]>}
   */
  ask(request, fields, text = "") {
    const worker = this.#worker;
    /** @returns {Promise<Answers[Request]>} */
    const send = () =>
      new Promise((resolve, reject) => {
        worker.onerror = (event) => {
          event.preventDefault();
          reject(new Error(event.message || "the worker has stopped"));
        };
        worker.onmessage = ({ data }) => {
          if (data.kind === "failed") reject(Object.assign(new Error(inEnglish(data.why)), { phrase: data.why }));
          else resolve(data.answer);
        };
        worker.postMessage(withModule({ kind: this.kind, text, fields: fieldsOf({ request, ...fields }) }));
      });
    const answer = this.#last.then(send);
    this.#last = answer;
    return answer;
  }

  end() {
    this.#worker.onmessage = null;
    this.#worker.terminate();
  }
}
