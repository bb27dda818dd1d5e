// The upper edge of the diagram, which is dragged to give it more or less of the window.

import { h } from "../lib/dom.js";

/** The least height of the diagram, what the rest of the page keeps, and the step of an arrow key; in px. */
const HEIGHT = { least: 180, rest: 330, step: 40 };
/** Dragged so far up, the strip opens into the diagram. */
const OPEN_PX = 24;

/**
 * @param {HTMLElement} host has the class `tall` while the diagram is open
 * @param {() => void} open
 */
export function createEdge(host, open) {
  const edge = h("div", { class: "diagram-edge", role: "separator", "aria-valuemin": HEIGHT.least });
  const resize = (/** @type {number} */ wanted) => {
    const most = Math.max(HEIGHT.least, innerHeight - HEIGHT.rest);
    const height = Math.round(Math.max(HEIGHT.least, Math.min(most, wanted)));
    host.style.setProperty("--diagram-height", `${height}px`);
    edge.setAttribute("aria-valuemax", String(most));
    edge.setAttribute("aria-valuenow", String(height));
  };
  let isOpen = false;
  edge.addEventListener("pointerdown", (event) => {
    isOpen = host.classList.contains("tall");
    edge.setPointerCapture(event.pointerId);
    event.preventDefault();
  });
  edge.addEventListener("pointermove", ({ pointerId, clientY }) => {
    const { top, bottom } = host.getBoundingClientRect();
    if (!edge.hasPointerCapture(pointerId) || !(isOpen || clientY < top - OPEN_PX)) return;
    if (!isOpen) open();
    isOpen = true;
    resize(bottom - clientY);
  });
  edge.addEventListener("focus", () => resize(host.offsetHeight));
  edge.addEventListener("keydown", (event) => {
    const way = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (!way) return;
    event.preventDefault();
    event.stopPropagation();
    resize(host.offsetHeight + way * HEIGHT.step);
  });
  return edge;
}
