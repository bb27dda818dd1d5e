// Replaces lib/workers.js in the single-file build. A page opened from disk may not start a worker from another file,
// nor a module worker, so workers are classic scripts started from source text that the page holds. The page compiles
// the modules of the core that a worker needs, and sends them to it.

import { compiled, textOf } from "./files.js";
import { HISTORY_WORKER, SEARCH_WORKER, STYLES } from "./texts.js";

/** @param {string} text */
function worker(text) {
  const address = URL.createObjectURL(new Blob([text], { type: "text/javascript" }));
  const made = new Worker(address);
  made.addEventListener("message", (event) => {
    const { wants } = event.data ?? {};
    if (typeof wants !== "string") return;
    // A request for a file is answered here, and must not reach the page's other listeners.
    event.stopImmediatePropagation();
    (wants.endsWith(".wasm") ? compiled(wants) : textOf(wants)).then(
      (content) => made.postMessage({ wants, content }),
      (error) => made.postMessage({ wants, why: String(error?.message ?? error) }),
    );
  });
  // By its first message the worker has loaded its script, so the blob URL can be released.
  made.addEventListener("message", () => URL.revokeObjectURL(address), { once: true });
  return made;
}

export const historyWorker = () => worker(HISTORY_WORKER);
export const searchWorker = () => worker(SEARCH_WORKER);

/** @returns {Promise<any>} */
export async function historyWorkerModule() {
  throw new Error("this browser starts no worker from a file");
}

/** @param {string} name */
export async function addStyles(name) {
  if (document.querySelector(`style[data-name="${name}"]`)) return;
  const style = document.createElement("style");
  style.dataset.name = name;
  style.textContent = STYLES[name];
  document.head.append(style);
}
