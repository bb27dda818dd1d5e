// The elements of a caption, on the main page and in embeds.

import { h } from "../lib/dom.js";

/**
 * @param {import("../run/caption.js").CaptionContent} content
 * @param {import("../run/panels.js").Panels} [panels] without panels, the chip only shows its rule's text
 * @returns {import("../lib/dom.js").Child[]}
 */
export function captionNodes({ text, marked = "", heading, aside, rule }, panels) {
  const at = marked ? text.lastIndexOf(marked) : -1;
  const chip = rule && {
    class: "rule-chip",
    "aria-description": rule.text,
    "data-missed": rule.isMissed,
    tabindex: 0,
    onclick: () => panels?.show("rules", { rule: rule.id }),
  };
  return [
    heading && h("small", { class: "caption-heading", title: heading }, heading),
    at < 0 ? text : [text.slice(0, at), h("mark", null, marked), text.slice(at + marked.length)],
    rule && [" ", h(panels ? "button" : "span", chip, rule.label)],
    aside && [" ", h("small", { class: "caption-aside" }, aside)],
  ].flat();
}
