// One order for the search worker, as a promise: for callers that need the result and show no progress.

import { searchWorker } from "../../lib/workers.js";
import { withModule } from "../user-modules.js";

/**
 * @typedef {{view?: import("./search.js").View, counterexample?: import("./search.js").Counterexample | null,
 *   survey?: import("../../../crates/web/types/types.js").Survey, grade?: "met" | "failed" | "undecided", problem?: string,
 *   isSampled?: boolean, conclusion?: import("../../../pkg/consensus_playground.js").Conclusion}} Result
 */

/**
 * @param {import("./search-worker.js").Job} job
 * @param {AbortSignal} signal ends the worker
 * @returns {Promise<Result | null>} null if it was aborted
 */
export function runJob(job, signal) {
  return new Promise((resolve) => {
    if (signal.aborted) return resolve(null);
    const worker = searchWorker();
    /** @type {Result["view"]} */
    let view;
    const end = (/** @type {Result | null} */ result) => {
      worker.terminate();
      resolve(result);
    };
    signal.addEventListener("abort", () => end(null));
    worker.onerror = (event) => {
      event.preventDefault();
      end({ problem: event.message || "the worker has stopped" });
    };
    worker.onmessage = ({ data }) => {
      if (data.kind === "progress") view = data.view;
      else
        end({
          view,
          counterexample: data.counterexample,
          survey: data.survey,
          grade: data.grade,
          conclusion: data.conclusion,
          problem: data.why,
          isSampled: data.report?.isSampled,
        });
    };
    worker.postMessage(withModule(job));
    worker.postMessage({ kind: "caption", caption: { language: "en", title: "", note: "" } });
  });
}
