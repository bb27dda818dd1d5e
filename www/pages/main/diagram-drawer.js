// The drawer between the stage and the bar that holds the space-time diagram.

import { createRunDiagram } from "../../diagram/run-source.js";
import { fill, h } from "../../lib/dom.js";
import { printScaled } from "../../lib/print.js";

/** In px: the drawer's least height, the height left to the rest of the page, and the step of an arrow key. */
const HEIGHT = { min: 180, rest: 330, step: 40 };

/**
 * @param {HTMLElement} host
 * @param {import("../../run/app.js").App} app
 * @returns {() => void} opens or closes the drawer
 */
export function createDiagramDrawer(host, app) {
  /** @type {{update(): void} | null} */
  let diagram = null;
  const content = h("div", { class: "diagram" });
  const edge = createEdge(host);
  fill(host, content, edge);
  printScaled(host);

  function update() {
    if (host.hidden) return;
    edge.ariaLabel = app.t("bar.diagramHeight");
    diagram ??= createRunDiagram(content, app);
    diagram.update();
  }

  app.on(["open", "change", "theme"], update);
  app.on("tick", () => app.playback.playing && update());
  return () => {
    host.hidden = !host.hidden;
    edge.ariaValueNow = String(host.offsetHeight);
    update();
  };
}

/** The upper edge, which resizes the drawer. @param {HTMLElement} host */
function createEdge(host) {
  const edge = h("div", { class: "diagram-edge", role: "separator", tabindex: 0, "aria-valuemin": HEIGHT.min });
  const resize = (/** @type {number} */ wanted) => {
    const max = Math.max(HEIGHT.min, innerHeight - HEIGHT.rest);
    const height = Math.round(Math.max(HEIGHT.min, Math.min(max, wanted)));
    host.style.setProperty("--diagram-height", `${height}px`);
    edge.ariaValueMax = String(max);
    edge.ariaValueNow = String(height);
  };
  edge.addEventListener("pointerdown", (event) => {
    edge.setPointerCapture(event.pointerId);
    event.preventDefault();
  });
  edge.addEventListener("pointermove", ({ pointerId, clientY }) => {
    if (edge.hasPointerCapture(pointerId)) resize(host.getBoundingClientRect().bottom - clientY);
  });
  edge.addEventListener("focus", () => resize(host.offsetHeight));
  edge.addEventListener("keydown", (event) => {
    const direction = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (!direction) return;
    event.preventDefault();
    event.stopPropagation();
    resize(host.offsetHeight + direction * HEIGHT.step);
  });
  return edge;
}
