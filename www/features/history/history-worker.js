// Checks histories beside the page: an entry point of its own, with a core of its own. Where workers
// cannot be had the page imports it and has the same done in short slices.

import { serve } from "./checker.js";

export { serve };

/** The length of a slice here, where only a stop has to be answered. */
const SLICE_MS = 40;

const scope = /** @type {any} */ (globalThis);
if (typeof scope.WorkerGlobalScope === "function" && globalThis instanceof scope.WorkerGlobalScope)
  serve(scope, SLICE_MS);
