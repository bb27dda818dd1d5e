// The progress of the downloads that a run waits for, or of a long replay with a button that stops it.

import { h } from "../lib/dom.js";
import { downloadListeners } from "../lib/download-progress.js";

/** @param {HTMLElement} host @param {import("../run/page.js").Page} page @param {AbortSignal} [closing] */
export function createProgress(host, page, closing) {
  const button = h("button", { class: "edge" });
  const showReplay = createBar(host, "progress", () => page.t("toast.replaying"), button);
  page.on("progress", (progress) => {
    button.onclick = progress && progress.stop;
    if (!button.isConnected) button.textContent = page.t("toast.stop");
    showReplay(progress && progress.permille);
  });

  const showDownload = createBar(host, "download", () => page.t("page.loading"));
  const onDownload = (/** @type {number | null} */ permille) => showDownload(page.isWaiting ? permille : null);
  downloadListeners.add(onDownload);
  page.on("open", () => showDownload(null));
  closing?.addEventListener("abort", () => {
    downloadListeners.delete(onDownload);
    showDownload(null);
  });
}

/**
 * @param {HTMLElement} host
 * @param {string} look
 * @param {() => string} label
 * @param {HTMLElement} [button]
 * @returns {(permille: number | null) => void} null removes the bar
 */
function createBar(host, look, label, button) {
  const [words, bar] = [h("span"), h("progress", { max: "1000" })];
  const root = h("div", { class: `toast ${look}` }, h("label", null, words, bar), button);
  return (permille) => {
    if (permille === null) return root.remove();
    bar.value = permille;
    if (root.parentNode) return;
    words.textContent = label();
    host.append(root);
  };
}
