// The stage for those who do not see or point at it: real buttons over nodes and clients, with full names.

import { fill, h } from "../lib/dom.js";
import { CLIENT_BASE } from "../core/types.js";
import { clientSentence, nodeName } from "../run/names.js";

/** @typedef {import("../run/run-page.js").RunPage} RunPage */

/**
 * Lays the buttons over the canvas and keeps their places and names.
 * @param {import("./stage.js").Stage} stage
 * @param {RunPage} app
 */
export function createButtons(stage, app) {
  /** @type {HTMLButtonElement[]} */
  let buttons = [];
  const nodeCount = () => app.run.frame.nodes.length;
  const total = () => nodeCount() + app.run.frame.clients.length;
  const endpointOf = (/** @type {number} */ at) => (at < nodeCount() ? at : CLIENT_BASE + at - nodeCount());

  // The figure's own buttons stand beside this group, and keep the focus when a run is replaced.
  const group = stage.overlay.appendChild(h("div", { role: "group", class: "endpoints" }));

  const rebuild = () => {
    buttons = Array.from({ length: total() }, (_, at) =>
      h("button", {
        type: "button",
        class: "endpoint",
        data: { endpoint: String(endpointOf(at)) },
        "aria-haspopup": "true",
      }),
    );
    group.setAttribute("aria-label", app.t("a11y.nodes"));
    fill(group, buttons);
  };

  const place = () => {
    if (buttons.length !== total()) rebuild();
    buttons.forEach((button, at) => {
      const node = stage.layout.nodes[at];
      const client = stage.layout.clients[at - nodeCount()];
      const box =
        at < nodeCount()
          ? node && { x: node.x, y: node.y, w: Math.max(24, node.w), h: Math.max(24, node.h) }
          : client && {
              x: client.left + client.w / 2,
              y: client.top + client.h / 2,
              w: Math.max(44, client.w),
              h: Math.max(32, client.h),
            };
      if (!box) return;
      button.style.left = `${box.x - box.w / 2}px`;
      button.style.top = `${box.y - box.h / 2}px`;
      button.style.width = `${box.w}px`;
      button.style.height = `${box.h}px`;
    });
  };

  const name = () => {
    buttons.forEach((button, at) => {
      const label =
        at < nodeCount()
          ? nodeName(app, app.run, at)
          : `${app.t("a11y.client", { name: app.run.frame.clients[at - nodeCount()]?.name ?? "" })}${app.t("page.colon")}${clientSentence(app, at - nodeCount())}`;
      if (button.getAttribute("aria-label") !== label) button.setAttribute("aria-label", label);
      const selected = app.run.selection?.type === "node" && app.run.selection.node === at;
      button.setAttribute("aria-pressed", String(selected));
      // One stop for Tab among all nodes; the arrow keys walk on from there.
      const stop = app.run.selection?.type === "node" ? app.run.selection.node : 0;
      button.tabIndex = at === stop || at >= nodeCount() ? 0 : -1;
    });
  };

  // Whoever walks to a node by keyboard wants the keys to act on it.
  stage.overlay.addEventListener("focusin", (event) => {
    const button = event.target;
    if (!(button instanceof HTMLElement) || !button.matches(":focus-visible")) return;
    const endpoint = Number(button.dataset.endpoint);
    const same = app.run.selection?.type === "node" && app.run.selection.node === endpoint;
    if (endpoint < CLIENT_BASE && !same) app.run.select({ type: "node", node: endpoint });
  });
  app.on("layout", place);
  app.on("open", () => {
    rebuild();
    place();
  });
  app.on("selection", name);
  let [namedAt, isStale] = [0, false];
  app.on("change", () => (isStale = true));
  app.on("tick", () => {
    // While it runs, names that change sixty times a second help nobody.
    if (!isStale || (app.playback.playing && performance.now() - namedAt < 400)) return;
    [namedAt, isStale] = [performance.now(), false];
    place();
    name();
  });
}
