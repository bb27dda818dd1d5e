// Toasts: short messages at the edge of the page, in a polite live region for screen readers. All except the offer of
// an update disappear by themselves.

import { fill, h, icon } from "../lib/dom.js";
import { createProgress } from "./progress.js";
import { offerUpdates } from "./update-offer.js";

const STAYS_MS = 4200;
const STAYS_WHEN_BAD_MS = 8000;
const OFFER_STAYS_MS = 12_000;
const SHOWN_MAX = 3;

/**
 * @param {HTMLElement} host an element with role="status"
 * @param {import("../run/page.js").Page} page
 * @param {AbortSignal} [closing] for a page that ends before its document
 */
export function createToasts(host, page, closing) {
  createProgress(host, page, closing);
  offerUpdates(page);
  page.on("toast", ({ text, kind, button, isOutdated }) => {
    for (const other of host.children) if (other.getAttribute("data-text") === text) other.remove();
    const stopWatching = isOutdated && page.on("change", () => isOutdated() && close());
    const close = () => {
      stopWatching?.();
      toast.remove();
    };
    const toast = h(
      "div",
      { class: `toast ${kind}`, data: { text } },
      kind === "bad" ? icon("warning") : null,
      h("span", null, text),
    );
    if (button) {
      toast.append(
        h(
          "button",
          {
            type: "button",
            class: "edge",
            onclick: () => {
              close();
              button.run();
            },
          },
          button.words,
        ),
      );
    }
    const dismiss = h("button", {
      type: "button",
      class: "plain square",
      "aria-label": page.t("toast.close"),
      onclick: close,
    });
    fill(dismiss, icon("cross", 12));
    toast.append(dismiss);
    host.append(toast);
    if (host.childElementCount > SHOWN_MAX) host.querySelector(".info,.bad")?.remove();
    const staysMs = button || kind === "offer" ? OFFER_STAYS_MS : kind === "bad" ? STAYS_WHEN_BAD_MS : STAYS_MS;
    if (kind !== "update") window.setTimeout(close, staysMs);
  });
}
