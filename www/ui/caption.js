// The elements of a caption, on the main page and in embeds.

import { h } from "../lib/dom.js";
import { fitCaption } from "./fit-caption.js";

/** @param {{label: string, text: string}} answer */
function answerButton({ label, text }) {
  const button = h("button", { type: "button", class: "caption-answer" }, label);
  button.addEventListener("click", () => {
    const [answer, caption] = [h("em", { tabindex: -1 }, text), button.closest("[data-fit]")];
    button.replaceWith(answer);
    if (caption instanceof HTMLElement && caption.parentElement) fitCaption(caption, caption.parentElement);
    answer.focus({ preventScroll: true });
  });
  return button;
}

/**
 * @param {import("../run/caption.js").CaptionContent} content
 * @param {import("../run/panels.js").Panels} [panels] without panels, the chip only shows its rule's text
 * @returns {import("../lib/dom.js").Child[]}
 */
export function captionNodes({ text, marked = "", heading, aside, rule, answer }, panels) {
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
    answer && [" ", answerButton(answer)],
    aside && [" ", h("small", { class: "caption-aside" }, aside)],
  ].flat();
}
