// Keeps the accessible names and the tab order of the buttons over nodes and clients up to date.

import { CLIENT_BASE } from "../../core/types.js";
import { clientSentence, nodeName } from "../../run/names.js";

/** During playback, names that change in every frame would help nobody. */
const PLAYING_INTERVAL_MS = 400;

/**
 * @param {HTMLElement} host contains the buttons
 * @param {import("../../run/run-page.js").RunPage} app
 */
export function nameEndpoints(host, app) {
  const { run } = app;
  const selectedNode = () => (run.selection?.type === "node" ? run.selection.node : undefined);
  const clientName = (/** @type {number} */ client) =>
    app.t("a11y.client", { name: run.frame.clients[client].name }) + app.t("page.colon") + clientSentence(app, client);

  let [namedAt, isStale] = [0, false];
  app.on("layout", () => (isStale = true));
  app.on(["selection", "open", "language"], () => (namedAt = -Infinity));
  app.on("draw", () => {
    if (!isStale || (app.playback.playing && performance.now() - namedAt < PLAYING_INTERVAL_MS)) return;
    [namedAt, isStale] = [performance.now(), false];
    host.setAttribute("aria-label", app.t("a11y.nodes"));
    for (const button of host.querySelectorAll("button[data-endpoint]")) {
      const endpoint = Number(button.getAttribute("data-endpoint"));
      const isClient = endpoint >= CLIENT_BASE;
      if (!(isClient ? run.frame.clients[endpoint - CLIENT_BASE] : run.frame.nodes[endpoint])) continue;
      const label = isClient ? clientName(endpoint - CLIENT_BASE) : nodeName(app, run, endpoint);
      if (button.getAttribute("aria-label") !== label) button.setAttribute("aria-label", label);
      button.setAttribute("aria-pressed", String(endpoint === selectedNode()));
      // The nodes share one tab stop, from which the arrow keys move on.
      button.setAttribute("tabindex", isClient || endpoint === (selectedNode() ?? 0) ? "0" : "-1");
    }
  });

  // Keyboard commands act on the selection, so keyboard focus selects.
  host.addEventListener("focusin", ({ target }) => {
    if (!(target instanceof HTMLElement) || !target.matches(":focus-visible")) return;
    const node = Number(target.dataset.endpoint);
    if (node < CLIENT_BASE && node !== selectedNode()) run.select({ type: "node", node });
  });
}
