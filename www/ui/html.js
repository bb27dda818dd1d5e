// lit-html's templates, with two rules from JSX. A line break and its indentation are not text, so the layout of a
// template never changes the page. `null`, `undefined` and `false` render nothing and leave an attribute out; an ARIA
// state that must say "false" takes `String(value)`.
//
// The Content Security Policy forbids the attribute `style`: bind the property, as in `.style=${"width: 5%"}`.
// Nothing in the first load of the main page, and nothing in an embedded run, may import this module.

import { html as litHtml, nothing, render, svg as litSvg } from "../vendor/lit-html.js";

export { guard, keyed, live, noChange, render, repeat } from "../vendor/lit-html.js";

/** @typedef {import("lit-html").TemplateResult} Template */
/** @typedef {unknown} Content whatever a template can show: text, templates, elements, or arrays of these */

/** lit-html recognises a template by the identity of its strings. @type {WeakMap<object, TemplateStringsArray>} */
const trimmed = new WeakMap();

/** @param {TemplateStringsArray} strings */
function withoutLineBreaks(strings) {
  let result = trimmed.get(strings);
  if (!result) {
    const parts = strings
      .join("\0")
      .replace(/(<[^>]*>)|\s*\n\s*/g, "$1")
      .split("\0");
    trimmed.set(strings, (result = Object.assign(parts, { raw: parts })));
  }
  return result;
}

/** @param {unknown} value @returns {unknown} */
const orNothing = (value) =>
  Array.isArray(value) ? value.map(orNothing) : value === false ? nothing : (value ?? nothing);

/** @type {(strings: TemplateStringsArray, ...values: unknown[]) => Template} */
export const html = (strings, ...values) => litHtml(withoutLineBreaks(strings), ...values.map(orNothing));

/** For the elements inside an `<svg>`. @type {typeof html} */
export const svg = (strings, ...values) => litSvg(withoutLineBreaks(strings), ...values.map(orNothing));

/** The nodes of a template that is shown once and never updated, such as a row of a menu. @param {Template} template */
export function nodesOf(template) {
  const fragment = document.createDocumentFragment();
  render(template, fragment);
  return fragment;
}
