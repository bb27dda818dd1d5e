// The elements of a caption, on the main page and in embeds.

import { h } from "../lib/dom.js";
import { fitCaption } from "./fit-caption.js";

/**
 * @import { CaptionContent } from "../run/caption.js"
 * @import { Panels } from "../run/panels.js"
 */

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
 * The explanation below the headline. There is room for one: a rule that is off, else the heading, else a rule that
 * has applied.
 * @param {CaptionContent} content @param {Panels} [panels]
 */
function explanation({ heading, rule }, panels) {
  if (heading && !rule?.isMissed) return heading;
  if (!rule) return null;
  const look = { class: "caption-rule", "data-missed": rule.isMissed };
  if (!panels) return h("span", look, rule.text);
  return h("button", { ...look, type: "button", onclick: () => panels.show("rules", { rule: rule.id }) }, rule.text);
}

/**
 * The headline, and the line below it.
 * @param {CaptionContent} content
 * @param {Panels} [panels] without panels, a rule is no button
 * @returns {import("../lib/dom.js").Child[]}
 */
export function captionNodes(content, panels) {
  const { text, marked = "", aside, answer } = content;
  const at = marked ? text.lastIndexOf(marked) : -1;
  const more = explanation(content, panels);
  const line = [
    aside && h("span", { class: "caption-aside" }, aside),
    more && h("span", { class: "caption-more" }, aside && " · ", more),
  ];
  return [
    at < 0 ? text : [text.slice(0, at), h("mark", null, marked), text.slice(at + marked.length)],
    answer && [" ", answerButton(answer)],
    (aside || more) && [" ", h("small", { class: "caption-line" }, line)],
  ].flat();
}
