// Requests to a computation that a search worker holds, as promises.

import { WorkerClient } from "../../lib/rpc.js";
import { searchWorker } from "../../lib/workers.js";
import { phraseOf } from "../errors.js";
import { fieldsOf } from "../fields.js";
import { inEnglish } from "../../i18n/phrase.js";
import { withModule } from "../user-modules.js";

/** @template Answers the type of the answer to each request */
export class RequestWorker {
  /** @type {WorkerClient<import("./search-worker.js").Handlers>} */
  #worker = new WorkerClient(searchWorker());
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
    const send = () =>
      this.#worker.ask(this.kind, withModule({ text, fields: fieldsOf({ request, ...fields }) })).catch((error) => {
        const phrase = phraseOf(error);
        throw Object.assign(new Error(inEnglish(phrase)), { phrase });
      });
    const answer = this.#last.then(send);
    this.#last = answer;
    return answer;
  }

  end() {
    this.#worker.end();
  }
}
