// Converts recordings in a worker: each call of crates/traces/src/wasm.rs reads a whole file, which may take seconds.

import { build, failDownload, hasChanged, siteVersion } from "../../lib/build.js";
import { ROOT } from "../../lib/root.js";
import { tracesWorker } from "../../lib/workers.js";

/**
 * @typedef {{name: "convert", text: string, option?: string} | {name: "mermaid", text: string, option: number}} Call
 * @typedef {{text: string} | {refusal: string} | {failure: string}} Answer
 */

const GLUE = "pkg/programs/traces.js";

/**
 * Rejects with a string if the text is wrong, and with an error if the worker fails.
 * @param {Call} call
 * @returns {Promise<string>}
 */
export async function traces(call) {
  if (!siteVersion() && (await hasChanged())) await failDownload(GLUE);
  const worker = tracesWorker();
  const answer = new Promise((resolve, reject) => {
    worker.onerror = (event) => reject(new Error(event.message || "Failed to fetch the worker"));
    worker.onmessage = (/** @type {MessageEvent<Answer>} */ { data }) => {
      if ("text" in data) resolve(data.text);
      else reject("refusal" in data ? data.refusal : new Error(data.failure));
    };
  });
  worker.postMessage({ ...call, module: new URL(GLUE + (build.query ?? ""), ROOT).href });
  // WebAssembly's memory never shrinks, so each call has a worker of its own.
  return answer.finally(() => worker.terminate());
}
