// The progress of a long replay, with a button that stops it.

import { h } from "../lib/dom.js";

/** @param {HTMLElement} host @param {import("../run/page.js").Page} page */
export function createProgress(host, page) {
  const [words, bar, button] = [h("span"), h("progress", { max: "1000" }), h("button", { class: "edge" })];
  const root = h("div", { class: "toast progress" }, h("label", null, words, bar), button);
  page.on("progress", (progress) => {
    if (!progress) return root.remove();
    bar.value = progress.permille;
    button.onclick = progress.stop;
    if (root.parentNode) return;
    words.textContent = page.t("toast.replaying");
    button.textContent = page.t("toast.stop");
    host.append(root);
  });
}
