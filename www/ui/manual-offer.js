// A link to the manual as the button of a toast.

import { manualAddress } from "./manual.js";

/** @param {import("../run/page.js").Page} page @param {import("./manual.js").Topic} topic */
export function manualOffer(page, topic) {
  const href = manualAddress(topic);
  return href ? { words: page.t("manual.see"), run: () => void open(href, "_blank", "noopener") } : undefined;
}
