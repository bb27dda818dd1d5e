// Checks histories beside the page: an entry point of its own, with a core of its own. Where workers
// cannot be had the page imports it and has the same done in short slices.

import { serve } from "../../lib/rpc.js";
import { Checks } from "./checker.js";

/** The length of a slice here, where only a stop has to be answered. */
const SLICE_MS = 40;

/** @param {number} sliceMs @param {MessagePort} [port] */
export function serveChecks(sliceMs, port) {
  /** @type {import("./checker.js").Handlers} */
  const checks = new Checks(sliceMs);
  serve(checks, port);
}

if ("WorkerGlobalScope" in globalThis) serveChecks(SLICE_MS);
