// The drawer between the stage and the bar that holds the space-time diagram.

import { fill, h, icon } from "../../lib/dom.js";
import { printScaled } from "../../lib/print.js";

/** In px: the drawer's least height, the height left to the rest of the page, and the step of an arrow key. */
const HEIGHT = { min: 180, rest: 330, step: 40 };

/**
 * @param {HTMLElement} host
 * @param {import("../../run/app.js").App} app
 * @param {import("./overlays.js").Overlays} overlays
 * @returns {HTMLElement} the button that opens and closes the drawer
 */
export function createDiagramDrawer(host, app, overlays) {
  /** @type {{update(): void} | null} */
  let diagram = null;
  let isOpenedByPanel = false;
  const content = h("div", { class: "diagram" });
  const edge = createEdge(host);
  const button = h("button", { type: "button", id: "diagram-toggle", class: "edge with-icon", onclick: toggle });
  fill(host, content, edge);
  printScaled(host);

  function relabel() {
    fill(button, icon(host.hidden ? "up" : "down"), app.t("bar.diagram"));
    button.ariaExpanded = String(!host.hidden);
    edge.ariaLabel = app.t("bar.diagramHeight");
    if (!host.hidden) edge.ariaValueNow = String(host.offsetHeight);
  }

  function toggle() {
    isOpenedByPanel = false;
    overlays.open(({ createRunDiagram }) => {
      host.hidden = !host.hidden;
      relabel();
      diagram ??= createRunDiagram(content, app);
      update();
    });
  }

  function update() {
    if (!host.hidden) diagram?.update();
  }

  app.on(["open", "language"], relabel);
  app.on(["open", "change", "theme"], update);
  app.on("tick", () => app.playback.playing && update());
  // The consistency panel draws its verdict in the diagram.
  app.on("panel", (id) => {
    const isNeeded = id === "consistency" && app.run.about.clients > 0;
    const mustToggle = isNeeded ? host.hidden : isOpenedByPanel;
    if (!mustToggle || !matchMedia("(min-width: 861px)").matches) return;
    toggle();
    isOpenedByPanel = isNeeded;
  });
  return button;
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
