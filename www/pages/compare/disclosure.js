// A line of settings that is a button: it shows or hides their fields.

import { icon } from "../../ui/components.js";
import { html } from "../../ui/html.js";

/** @param {string} id of the element with the fields @param {string} look @param {() => void} show renders both */
export function createDisclosure(id, look, show) {
  const toggle = () => {
    disclosure.isOpen = !disclosure.isOpen;
    show();
  };
  const disclosure = {
    isOpen: false,
    /** @param {string} words @returns {import("../../ui/html.js").Template} */
    summary: (words) => html`
      <button type="button" class="plain ${look}" aria-expanded=${String(disclosure.isOpen)} aria-controls=${id}
        @click=${toggle}><span>${words}</span>${icon("down", 13)}</button>`,
  };
  return disclosure;
}
