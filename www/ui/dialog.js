// Modal dialogs.

import { h } from "../lib/dom.js";
import { stopShortcuts } from "./components.js";

/**
 * An empty dialog, to render into and show. It is removed when it closes.
 * @param {Record<string, string>} attributes
 * @param {Element} [parent]
 */
export function createDialog(attributes, parent = document.body) {
  const dialog = h("dialog", { ...attributes, onkeydown: stopShortcuts, onclose: () => dialog.remove() });
  return parent.appendChild(dialog);
}
