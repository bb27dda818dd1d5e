// `consensus-playground` in Node, where everything is read from the disk on import.

import "../pkg/node.js";

export * from "./core-calls.js";

/** Does nothing, because Node loads everything on import. It exists so that a script for browsers runs unchanged. */
export async function load() {}
