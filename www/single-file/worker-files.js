// Replaces lib/files.js in the workers of the single-file build: the worker requests modules and texts from the page.

/** @type {Map<string, {resolve(content: any): void, reject(error: Error): void}>} */
const waiting = new Map();

addEventListener("message", (event) => {
  const { wants, content, why } = event.data ?? {};
  const one = waiting.get(wants);
  if (typeof wants !== "string" || !one) return;
  event.stopImmediatePropagation();
  waiting.delete(wants);
  if (why === undefined) one.resolve(content);
  else one.reject(new Error(why));
});

/** @param {string} path */
function ask(path) {
  return new Promise((resolve, reject) => {
    waiting.set(path, { resolve, reject });
    /** @type {{postMessage(message: unknown): void}} */ (/** @type {unknown} */ (self)).postMessage({ wants: path });
  });
}

/** A module of the core. @type {(path: string) => Promise<WebAssembly.Module>} */
export const compiled = ask;

/** @type {(path: string) => Promise<string | null>} */
export const textOf = ask;
