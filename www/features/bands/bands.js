// Assembles the bands figure (the same requests and faults in several runs) with its headline and toolbar, for its own
// page and for embeds.

import { fill, h } from "../../lib/dom.js";
import { printScaled } from "../../lib/print.js";
import { render } from "../../ui/html.js";
import { popoverIsOpen, toggleFrom } from "../../ui/popover.js";
import { toggleOnSpaceAfterClick } from "../../ui/space-key.js";
import { createBar } from "./bar.js";
import { createFigure } from "./figure.js";

/** @typedef {import("./page.js").BandsPage} BandsPage */

const HEADLINE_PX_MIN = 14;

/** Appends the parts to an element of the class `bands`. @param {HTMLElement} host @param {BandsPage} page */
export function createBands(host, page) {
  const invitation = h("p", { id: "invitation" });
  const sentence = h("p", { id: "headline", role: "status" });
  const figure = h("div", { id: "bands" });
  const bar = h("div", { id: "bar", role: "toolbar" });
  const notes = h("div", { id: "notes" });
  host.classList.toggle("compare", page.kind === "compare");
  host.append(invitation, sentence, figure, notes, bar);
  page.on(["open", "edit", "translated"], () => render(page.notes(), notes));
  createHeadline(sentence, invitation, page);
  createFigure(figure, page);
  printScaled(figure);
  createBar(bar, page);
  page.on(["open", "language"], () => (bar.ariaLabel = page.t("bar.label")));
  page.on("open", () => host.classList.add("has-script"));
}

/**
 * Creates the headline, whose font shrinks to fit its box, because a box that grew would move the figure during a drag.
 * If the smallest font is still too large, the box grows and keeps that height until another figure opens.
 * @param {HTMLElement} host @param {HTMLElement} invitation @param {BandsPage} page
 */
function createHeadline(host, invitation, page) {
  const fit = () => {
    host.style.fontSize = "";
    let size = parseFloat(getComputedStyle(host).fontSize);
    while (host.scrollHeight > host.clientHeight && size > HEADLINE_PX_MIN) host.style.fontSize = `${--size}px`;
    // A `ResizeObserver` callback must not resize what it observes, so the box grows in the next frame.
    if (host.scrollHeight > host.clientHeight) requestAnimationFrame(grow);
  };
  const grow = () => (host.style.minHeight = `${host.scrollHeight}px`);
  page.on("open", () => {
    host.style.minHeight = "";
    fit();
  });
  page.on("change", () => {
    const pieces = page.headline();
    if (pieces.map(({ text }) => text).join("") === host.textContent) return;
    const [first, more] = page.texts.invitation;
    fill(invitation, first, h("span", { class: "roomy" }, more));
    fill(
      host,
      pieces.map(({ text, tone }) => (tone ? h("b", { class: tone }, text) : text)),
    );
    fit();
  });
  new ResizeObserver(fit).observe(host);
}

/** Listens for the keys of playback. @param {Document | HTMLElement} host @param {BandsPage} page @param {AbortSignal} [signal] */
export function addPlaybackKeys(host, page, signal) {
  const root = /** @type {Document | ShadowRoot} */ (host.getRootNode());
  toggleOnSpaceAfterClick(root, (control) => !page.isEmpty && toggleFrom(control, page.playback), signal);
  host.addEventListener("keydown", (event) => onPlaybackKey(page, /** @type {KeyboardEvent} */ (event)), { signal });
}

/** @param {BandsPage} page @param {KeyboardEvent} event */
function onPlaybackKey(page, event) {
  const { key, target } = event;
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || popoverIsOpen() || page.isEmpty)
    return;
  const isOn = (/** @type {string} */ selector) => target instanceof Element && target.matches(selector);
  if (key === " " && !isOn("button, summary")) page.playback.toggle();
  else if (key === "ArrowLeft" && !isOn("input")) page.playback.step(-1);
  else if (key === "ArrowRight" && !isOn("input")) page.playback.step(1);
  else return;
  event.preventDefault();
}
