// The other side of traces.js: answers one call.

import { serve } from "../../lib/rpc.js";

/** @typedef {typeof handlers} Handlers */

const handlers = {
  /** @param {import("./traces.js").Call & {module: string}} call @returns {Promise<string>} */
  async call({ module, name, text, option }) {
    const glue = await import(module);
    await glue.default({ module_or_path: module.replace(/\.js(?=\?|$)/, "_bg.wasm") });
    return glue[name](text, option);
  },
};

serve(handlers);
