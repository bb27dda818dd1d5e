// Builds elements without innerHTML, and the page's icons as inline SVG (font glyphs are empty boxes
// on machines that lack the font).

const SVG = "http://www.w3.org/2000/svg";

/** @typedef {Node | string | number | null | undefined | false} Child */

/**
 * An element. In `properties`, `class` and attributes are set as attributes, `on…` functions become
 * listeners (`onclick`), `data` fills `dataset`, booleans add or leave out an attribute, and
 * `style` is an object of style properties (set from JavaScript, which the page's CSP allows).
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {Record<string, any> | null} [properties]
 * @param {...(Child | Child[])} children
 * @returns {HTMLElementTagNameMap[T]}
 */
export function h(tag, properties, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(properties ?? {})) {
    if (value === undefined || value === null || value === false) continue;
    if (name.startsWith("on") && typeof value === "function") {
      element.addEventListener(name.slice(2), value);
    } else if (name === "data") {
      Object.assign(element.dataset, value);
    } else if (name === "style") {
      Object.assign(element.style, value);
    } else {
      element.setAttribute(name, value === true ? "" : String(value));
    }
  }
  append(element, children);
  return element;
}

/**
 * @param {Element} element
 * @param {(Child | Child[])[]} children
 */
function append(element, children) {
  for (const child of children.flat()) {
    if (child === null || child === undefined || child === false) continue;
    element.append(child instanceof Node ? child : String(child));
  }
}

/**
 * The focused element in the tree of a node, which may be a shadow root.
 * @param {Node} node
 */
export function activeBeside(node) {
  return /** @type {Document | ShadowRoot} */ (node.getRootNode()).activeElement;
}

/**
 * Replaces everything inside an element.
 * @param {Element} element
 * @param {...(Child | Child[])} children
 */
export function fill(element, ...children) {
  element.replaceChildren();
  append(element, children);
}

/**
 * The icons, drawn by stroke in a box of 16 × 16. The stage draws the same paths on its canvas.
 * Those that the first load does not need are added by ui/more-icons.js.
 * @type {Record<string, string>}
 */
export const ICON_PATHS = {
  play: "M5 3.2v9.6l7.6-4.8z",
  pause: "M5.5 3.5v9M10.5 3.5v9",
  "step-back": "M10.5 3.5 6 8l4.5 4.5",
  skip: "M3 3.5 7.5 8 3 12.5M8.5 3.5 13 8l-4.5 4.5",
  "step-forward": "M5.5 3.5 10 8l-4.5 4.5",
  down: "M4 6l4 4 4-4",
  share: "M8 10V2.5M5 5l3-3 3 3M3.5 8v5.5h9V8",
  cross: "M4 4l8 8M12 4l-8 8",
  warning: "M8 2.2 14.5 13.5h-13zM8 6.4v3.2M8 11.6v.2",
  clock: "M8 2.2a5.8 5.8 0 1 1 0 11.6a5.8 5.8 0 1 1 0-11.6M8 4.8V8l2.2 1.6",
  disk: "M3 4.4c0-2.4 10-2.4 10 0v7.2c0 2.4-10 2.4-10 0zM3 4.4c0 2.4 10 2.4 10 0",
  cut: "M8 1.5v2M8 6v4M8 12.5v2M2 8h3M11 8h3",
  restart: "M13 8a5 5 0 1 1-1.6-3.7M13 2v3h-3",
  more: "M3 8h.2M8 8h.2M13 8h.2",
  list: "M6 4h8M6 8h8M6 12h8M2 4h.5M2 8h.5M2 12h.5",
  branch: "M2 5h12M4.5 5c3 0 2 6 5.5 6h4",
  up: "M4 10l4-4 4 4",
  rule: "M4.8 4.5h6.4a3.5 3.5 0 0 1 0 7h-6.4a3.5 3.5 0 0 1 0-7M11 6.6v2.8",
  mask: "M1.5 4.5c4 1 9 1 13 0 0 5-1.5 7-3.5 7-1.5 0-2-1.5-3-1.5s-1.5 1.5-3 1.5c-2 0-3.5-2-3.5-7zM4.3 7.7l1.6.5M11.7 7.7l-1.6.5",
};

const FILLED = new Set(["play"]);

/**
 * An inline SVG icon, hidden from screen readers: its button carries the words.
 * @param {string} name one of ICON_PATHS
 * @param {number} [size] in px
 * @returns {SVGSVGElement}
 */
export function icon(name, size = 16) {
  const svg = document.createElementNS(SVG, "svg");
  const attributes = {
    viewBox: "0 0 16 16",
    width: size,
    height: size,
    fill: "none",
    stroke: "currentColor",
    "stroke-width": 1.5,
    "stroke-linecap": "round",
    "stroke-linejoin": "round",
    "aria-hidden": "true",
    class: "icon",
  };
  for (const [key, value] of Object.entries(attributes)) svg.setAttribute(key, String(value));
  const path = document.createElementNS(SVG, "path");
  path.setAttribute("d", ICON_PATHS[name] ?? ICON_PATHS.more);
  if (FILLED.has(name)) path.setAttribute("fill", "currentColor");
  svg.append(path);
  return svg;
}

/**
 * A `keydown` listener that keeps the page's shortcuts from acting while the user types. In an embedded run,
 * embed/keys.js decides which keys the host page gets.
 * @param {Event} event
 */
export function stopShortcuts(event) {
  if (!(/** @type {Node} */ (event.currentTarget).getRootNode() instanceof ShadowRoot)) event.stopPropagation();
}
