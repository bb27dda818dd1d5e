// `consensus-playground` in Node, where everything is read from the disk on import.

import "../pkg/node.js";

export * from "./core-calls.js";

/** Nothing is left to load, so a script for browsers runs unchanged. */
export async function load() {}
