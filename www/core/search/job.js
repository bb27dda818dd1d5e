// One request to the search worker, as a promise: for callers that need the result and show no progress.

import { WorkerClient } from "../../lib/rpc.js";
import { searchWorker } from "../../lib/workers.js";
import { phraseOf } from "../errors.js";
import { withModule } from "../user-modules.js";

/** @import { Handlers, Progress } from "./search-worker.js" */
/**
 * @typedef {{view?: import("./search.js").View, counterexample?: import("./search.js").Counterexample | null,
 *   survey?: import("../../../crates/web/types/types.js").Survey, grade?: "met" | "failed" | "undecided", problem?: import("../../i18n/phrase.js").Phrase,
 *   isSampled?: boolean, conclusion?: import("../../../pkg/consensus_playground.js").Conclusion}} Result
 * @typedef {Partial<Awaited<ReturnType<Handlers["grade"]>> & Awaited<ReturnType<Handlers["survey"]>>>} Answer
 */

/**
 * @template {"hint" | "grade" | "survey"} Kind
 * @param {Kind} kind
 * @param {Parameters<Handlers[Kind]>[0]} job
 * @param {AbortSignal} signal ends the worker
 * @returns {Promise<Result | null>} null if it was aborted
 */
export async function runJob(kind, job, signal) {
  if (signal.aborted) return null;
  /** @type {WorkerClient<Handlers>} */
  const worker = new WorkerClient(searchWorker());
  /** @type {Result["view"]} */
  let view;
  const result = worker
    .ask(kind, withModule(job), (/** @type {Progress} */ progress) => (view = progress.view))
    .then(
      (/** @type {Answer} */ { why, report, ...rest }) => ({
        ...rest,
        view,
        problem: why,
        isSampled: report?.isSampled,
      }),
      (error) => ({ view, problem: phraseOf(error) }),
    );
  worker.tell("caption", { caption: { language: "en", title: "", note: "" } });
  /** @type {Promise<null>} */
  const aborted = new Promise((resolve) => signal.addEventListener("abort", () => resolve(null)));
  return Promise.race([aborted, result]).finally(() => worker.end());
}
