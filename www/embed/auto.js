// For pages of documentation: makes the element known, turns code blocks that are called `consensus` into
// it where they stand, and gives framed runs the height they ask for.

import { define, NAME } from "./element.js";

/** The generators' markup for a block: MkDocs, mdBook and markdown-it; reveal.js; superfences; Sphinx; VitePress. */
const BLOCKS = [
  "pre > code.language-consensus",
  "pre > code.consensus",
  "div.consensus",
  "pre.consensus",
  "div.highlight-consensus",
  "div.language-consensus",
].join(", ");
/** The longest wait for a page's framework, and the interval between looks. */
const FRAMEWORK_MS = 10_000;
const LOOK_EVERY_MS = 50;
const HEIGHT = { least: 120, most: 2000, withProgram: 620 };

if (typeof document !== "undefined") {
  define();
  // Some pages change without being loaded anew.
  new MutationObserver(upgrade).observe(document.documentElement, { childList: true, subtree: true });
  upgrade();
  addEventListener("message", resize);
}

function upgrade() {
  for (const found of document.querySelectorAll(BLOCKS)) {
    const block = /** @type {HTMLElement} */ (found.localName === "code" ? found.parentElement : found);
    if (block.dataset.consensus !== undefined || block.parentElement?.closest(`[data-consensus], ${NAME}`)) continue;
    if (isAwaited(block)) {
      timer ||= window.setTimeout(lookAgain, LOOK_EVERY_MS);
      continue;
    }
    const code = block.querySelector("pre code, pre") ?? block;
    const run = document.createElement(NAME);
    run.setAttribute("scenario", `${(code.textContent ?? "").trim()}\n`);
    // A block has no attributes that every generator keeps.
    if (/^\s*program\b.*# *shown\s*$/m.test(code.textContent ?? "")) {
      run.setAttribute("program", "");
      run.style.setProperty("--least-height", `${HEIGHT.withProgram}px`);
    }
    if (/^\s*program\b.*# *stepped\s*$/m.test(code.textContent ?? "")) run.setAttribute("code", "");
    block.dataset.consensus = "";
    setHidden(block, true);
    // A block that cannot be played stays readable.
    run.addEventListener("consensus-error", () => setHidden(block, false));
    block.before(run);
  }
}

/** A theme's rule for `pre` would override the attribute alone. @param {HTMLElement} block @param {boolean} isHidden */
function setHidden(block, isHidden) {
  block.hidden = isHidden;
  block.style.display = isHidden ? "none" : "";
}

let timer = 0;
function lookAgain() {
  timer = 0;
  upgrade();
}

/**
 * True if VitePress has still to take over what its server wrote: it must find that as it was. When it has,
 * Vue leaves its mark.
 * @param {HTMLElement} block
 */
function isAwaited(block) {
  const root = block.matches("div.language-consensus") ? block.closest("#app") : null;
  return root !== null && !("__vue_app__" in root) && performance.now() < FRAMEWORK_MS;
}

/** @param {MessageEvent} event from one of the page's frames, perhaps */
function resize({ data, source }) {
  if (data?.type !== NAME || data.version !== 1 || data.event !== "resize" || !Number.isFinite(data.height)) return;
  for (const frame of document.querySelectorAll("iframe")) {
    // A height of their own is somebody's wish.
    if (frame.contentWindow !== source || frame.hasAttribute("height")) continue;
    frame.style.height = `${Math.min(HEIGHT.most, Math.max(HEIGHT.least, data.height))}px`;
  }
}
