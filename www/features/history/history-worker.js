// The worker that checks histories off the main thread, with its own instance of the core. Where workers are
// unavailable, the page imports this module and runs the same code in short time slices.

import { serve } from "../../lib/rpc.js";
import { Checks } from "./checker.js";

/** The length of a time slice in the worker, which only needs to stay responsive to a request to stop. */
const SLICE_MS = 40;

/** @param {number} sliceMs @param {MessagePort} [port] */
export function serveChecks(sliceMs, port) {
  /** @type {import("./checker.js").Handlers} */
  const checks = new Checks(sliceMs);
  serve(checks, port);
}

if ("WorkerGlobalScope" in globalThis) serveChecks(SLICE_MS);
