// The page of a history as one HTML file: what is shown, with its styles and without its controls.

import { h } from "../../lib/dom.js";

/** @param {HTMLElement} root @param {string} title */
export function reportOf(root, title) {
  const copy = /** @type {HTMLElement} */ (root.cloneNode(true));
  copy.classList.add("is-report");
  for (const control of copy.querySelectorAll(".history-foot :is(button, details, input), .checking, .said"))
    control.remove();
  for (const button of copy.querySelectorAll("button")) button.disabled = true;
  const rules = [...document.styleSheets].flatMap((sheet) => {
    try {
      return [...sheet.cssRules].map(textOf);
    } catch {
      // The rules of a style sheet that a browser extension added cannot be read.
      return [];
    }
  });
  const head = [
    h("meta", { charset: "utf-8" }),
    h("meta", { name: "viewport", content: "width=device-width, initial-scale=1" }),
    h("title", null, title),
  ];
  return (
    `<!doctype html>\n<html lang="${document.documentElement.lang}">\n${head.map((one) => one.outerHTML).join("\n")}\n` +
    `<style>\n${rules.join("\n")}\n</style>\n<body>${copy.outerHTML}</body>\n</html>\n`
  );
}

/** @param {CSSRule} rule @returns {string} */
const textOf = (rule) =>
  rule instanceof CSSImportRule ? [...(rule.styleSheet?.cssRules ?? [])].map(textOf).join("\n") : rule.cssText;
