// Starts workers and adds style sheets, from files of their own. The single HTML file replaces this module
// (www/single-file/).

import { failDownload, hasChanged } from "./build.js";
import { h } from "./dom.js";
import { assetAddress } from "./root.js";

const HISTORY_WORKER = "features/history/history-worker.js";

/**
 * Starts a worker. A page opened from a sandboxed frame has no origin, and may start a worker only from a blob. In that
 * case a small stub imports the real script, and then replays the messages that arrived in the meantime.
 * @param {URL} address
 */
function worker(address) {
  // A worker cannot tell the user that the server has another build.
  void hasChanged();
  if (globalThis.origin !== "null") return new Worker(address, { type: "module" });
  const text = `const said = []; onmessage = (event) => said.push(event);
import(${JSON.stringify(address.href)}).then(() => said.forEach((event) => onmessage(event)), (error) => setTimeout(() => { throw error; }));`;
  return new Worker(URL.createObjectURL(new Blob([text], { type: "text/javascript" })));
}

/** A worker that checks histories. */
export function historyWorker() {
  return worker(assetAddress(HISTORY_WORKER));
}

/** The history worker's module, for a browser that starts no worker. @returns {Promise<any>} */
export function historyWorkerModule() {
  return import(assetAddress(HISTORY_WORKER).href);
}

/** A worker that searches. */
export function searchWorker() {
  return worker(assetAddress("core/search/search-worker.js"));
}

/** A worker that converts recordings. */
export function tracesWorker() {
  return worker(assetAddress("pages/programs/traces-worker.js"));
}

/** @type {Map<string, Promise<unknown>>} */
const sheets = new Map();

/**
 * Adds the style sheet of a lazily loaded feature, once; after a failure the next call tries again.
 * @param {string} path below www/
 * @returns {Promise<unknown>} need not be awaited
 */
export function addStyles(path) {
  const known = sheets.get(path);
  if (known) return known;
  // Exported pictures take their colours from the style sheets, which a page without an origin can read only with CORS.
  const link = h("link", { rel: "stylesheet", crossorigin: "anonymous", href: assetAddress(path) });
  const loading = new Promise((resolve, reject) => {
    link.onload = resolve;
    link.onerror = reject;
  }).catch(() => failDownload(path));
  loading.catch(() => {
    sheets.delete(path);
    link.remove();
  });
  sheets.set(path, loading);
  document.head.append(link);
  return loading;
}
