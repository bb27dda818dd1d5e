// The other side of traces.js: answers one call.

/**
 * @param {import("./traces.js").Call & {module: string}} call
 * @returns {Promise<import("./traces.js").Answer>}
 */
async function answer({ module, name, text, option }) {
  try {
    const glue = await import(module);
    await glue.default({ module_or_path: module.replace(/\.js(?=\?|$)/, "_bg.wasm") });
    return { text: glue[name](text, option) };
  } catch (error) {
    if (typeof error === "string") return { refusal: error };
    return { failure: error instanceof Error ? error.message : String(error) };
  }
}

globalThis.onmessage = async (event) => postMessage(await answer(event.data));

export {};
