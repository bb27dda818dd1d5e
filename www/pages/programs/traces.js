// Converts recordings in a worker: each call of crates/traces/src/wasm.rs reads a whole file, which may take seconds.

import { build, failDownload, hasChanged, siteVersion } from "../../lib/build.js";
import { ROOT } from "../../lib/root.js";
import { WorkerClient } from "../../lib/rpc.js";
import { tracesWorker } from "../../lib/workers.js";

/** @typedef {{name: "convert", text: string, option?: string} | {name: "mermaid", text: string, option: number}} Call */

const GLUE = "pkg/programs/traces.js";

/**
 * Rejects with a string if the text is wrong, and with an error if the worker fails.
 * @param {Call} call
 * @returns {Promise<string>}
 */
export async function traces(call) {
  if (!siteVersion() && (await hasChanged())) await failDownload(GLUE);
  /** @type {WorkerClient<import("./traces-worker.js").Handlers>} */
  const worker = new WorkerClient(tracesWorker(), "Failed to fetch the worker");
  const module = new URL(GLUE + (build.query ?? ""), ROOT).href;
  // WebAssembly's memory never shrinks, so each call has a worker of its own.
  return worker.ask("call", { ...call, module }).finally(() => worker.end());
}
