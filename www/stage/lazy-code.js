// Loads code that the first picture does not need, when a stage first asks for it.

const RETRY_MS = 5000;

/** @type {Map<string, "loading" | "loaded" | "failed">} */
const states = new Map();

/** Called when code has arrived, or with the reason for a failure. @type {Set<(error?: unknown) => void>} */
export const codeListeners = new Set();

/** Starts to load code unless that has been done, and returns its state. @param {string} name @param {() => Promise<unknown>} load */
export function fetchCode(name, load) {
  if (!states.has(name)) {
    states.set(name, "loading");
    load()
      .then(
        () => void states.set(name, "loaded"),
        (error) => {
          states.set(name, "failed");
          setTimeout(() => states.delete(name), RETRY_MS);
          return error;
        },
      )
      .then((error) => codeListeners.forEach((listener) => listener(error)));
  }
  return states.get(name);
}
