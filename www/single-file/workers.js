// In the place of lib/workers.js where everything lies in one file. Pages that were opened from a disk may
// start no worker from another file, and none that is a module; one whose text they have themselves, and that
// is a classic script, they may. What it needs of the core they compile and hand over.

import { compiled, textOf } from "./files.js";
import { HISTORY_WORKER, SEARCH_WORKER, STYLES } from "./texts.js";

/** @param {string} text */
function worker(text) {
  const address = URL.createObjectURL(new Blob([text], { type: "text/javascript" }));
  const made = new Worker(address);
  made.addEventListener("message", (event) => {
    const { wants } = event.data ?? {};
    if (typeof wants !== "string") return;
    // None of the page's business.
    event.stopImmediatePropagation();
    (wants.endsWith(".wasm") ? compiled(wants) : textOf(wants)).then(
      (content) => made.postMessage({ wants, content }),
      (error) => made.postMessage({ wants, why: String(error?.message ?? error) }),
    );
  });
  // It has been read by the time that it speaks.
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
