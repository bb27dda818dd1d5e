// The script for documentation pages. It registers the custom element, replaces code blocks in the language `consensus`
// by that element, and resizes embedded iframes to the height that they request.

import { blockAttributes } from "./block.js";
import { define, NAME } from "./element.js";

/**
 * The selectors of a `consensus` code block, as written by MkDocs, mdBook and markdown-it; reveal.js; superfences;
 * Sphinx; VitePress and Docusaurus.
 */
const BLOCKS = [
  "pre > code.language-consensus",
  "pre > code.consensus",
  "div.consensus",
  "pre.consensus",
  "div.highlight-consensus",
  "div.language-consensus",
].join(", ");
/** The longest wait for the host page's framework to hydrate the page, and the polling interval. */
const FRAMEWORK_MS = 10_000;
const LOOK_EVERY_MS = 50;
const HEIGHT = { least: 120, most: 2000, withProgram: 620 };

/**
 * For each embed element, the code block that it replaces.
 * @type {WeakMap<Element, HTMLElement>}
 */
const blocks = new WeakMap();
let timer = 0;

if (typeof document !== "undefined") {
  define();
  // Some sites change their content without a page load.
  new MutationObserver(upgrade).observe(document.documentElement, { childList: true, subtree: true });
  upgrade();
  addEventListener("message", resize);
}

function upgrade() {
  // A framework that replaces a block does not know of the run beside it.
  for (const run of document.querySelectorAll(NAME)) if (blocks.get(run)?.isConnected === false) run.remove();
  for (const found of document.querySelectorAll(BLOCKS)) {
    const block = /** @type {HTMLElement} */ (found.localName === "code" ? found.parentElement : found);
    if (block.dataset.consensus !== undefined || block.parentElement?.closest(`[data-consensus], ${NAME}`)) continue;
    if (isAwaited(block)) {
      timer ||= window.setTimeout(lookAgain, LOOK_EVERY_MS);
      continue;
    }
    const attributes = blockAttributes(linesOf(block.querySelector("pre code, pre") ?? block));
    const run = document.createElement(NAME);
    for (const [name, value] of Object.entries(attributes)) run.setAttribute(name, value);
    if ("program" in attributes) run.style.setProperty("--least-height", `${HEIGHT.withProgram}px`);
    blocks.set(run, block);
    block.dataset.consensus = "";
    setHidden(block, true);
    // A block that cannot be played stays readable.
    run.addEventListener("consensus-error", () => setHidden(block, false));
    block.before(run);
  }
}

/** Some highlighters end each line with `<br>`. `innerText` would miss those in a hidden tab. @param {Element} code */
function linesOf(code) {
  const copy = /** @type {Element} */ (code.cloneNode(true));
  for (const lineBreak of copy.querySelectorAll("br")) lineBreak.replaceWith("\n");
  return copy.textContent ?? "";
}

/** A theme's rule for `pre` would override the attribute alone. @param {HTMLElement} block @param {boolean} isHidden */
function setHidden(block, isHidden) {
  block.hidden = isHidden;
  block.style.display = isHidden ? "none" : "";
}

function lookAgain() {
  timer = 0;
  upgrade();
}

/**
 * True if VitePress or Docusaurus has yet to hydrate the server-rendered HTML, which must stay unchanged until then.
 * Both leave a marker in the document when they are done.
 * @param {HTMLElement} block
 */
function isAwaited(block) {
  const root = block.matches("div.language-consensus") ? block.closest("#app") : null;
  const isStarting = (root && !("__vue_app__" in root)) || document.documentElement.dataset.hasHydrated === "false";
  return isStarting && performance.now() < FRAMEWORK_MS;
}

/** @param {MessageEvent} event from one of the page's frames, perhaps */
function resize({ data, source }) {
  if (data?.type !== NAME || data.version !== 1 || data.event !== "resize" || !Number.isFinite(data.height)) return;
  for (const frame of document.querySelectorAll("iframe")) {
    // An iframe with a `height` attribute keeps the height that the page's author chose.
    if (frame.contentWindow !== source || frame.hasAttribute("height")) continue;
    frame.style.height = `${Math.min(HEIGHT.most, Math.max(HEIGHT.least, data.height))}px`;
  }
}
