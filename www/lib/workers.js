// Starts workers and adds style sheets, from files of their own. The single HTML file replaces this module
// (www/single-file/).

import { failDownload, hasChanged } from "./build.js";
import { h } from "./dom.js";
import { assetAddress } from "./root.js";

const HISTORY_WORKER = "features/history/history-worker.js";

/**
 * A page that a sandboxed frame has opened has no origin, and may start a worker from a text of its own alone. That
 * one fetches what it is, and is told then what was said to it meanwhile.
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
  // Pictures have the colours of the page's sheets, which a page without an origin could not read else.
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
