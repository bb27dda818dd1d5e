// The line that says why an attempt has failed. It has its room from the start of a run, so that no node moves for it.

import { h } from "../../lib/dom.js";
import { setText } from "./text.js";

export function createSetback() {
  const line = h("p", { class: "play-setback", role: "status" });
  const element = h("div", { class: "play-setback-room" }, line);
  /** @param {string} text @param {string} longest decides the height */
  const update = (text, longest) => {
    setText(line, text);
    element.dataset.longest = longest;
  };
  return { element, update };
}
