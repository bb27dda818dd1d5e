// The names of the lanes, as buttons that select a node or client.

import { CLIENT_BASE } from "../core/types.js";
import { DIAGRAM } from "../drawing/sizes/diagram.js";
import { html } from "../ui/html.js";

/**
 * @param {import("../run/page.js").Page} page
 * @param {import("./types.js").DiagramSource} source
 * @param {import("../drawing/layouts/diagram/layout.js").LaneGrid} grid
 */
export function laneNames(page, source, { yOf, nodePitch, clientPitch }) {
  const { frame, selection } = source.run;
  const selected =
    selection?.type === "client" ? CLIENT_BASE + selection.client : selection?.type === "node" && selection.node;
  // Where lanes are closer than a line of text, only every few are named.
  const stride = Math.ceil(DIAGRAM.nameFont.size / nodePitch);
  /** @type {(name: string, endpoint: number, height: number, target: import("../core/types.js").Selection) => unknown} */
  const button = (name, endpoint, height, target) => html`
    <button type="button" tabindex="-1" aria-pressed=${String(endpoint === selected)}
      aria-label=${page.t("timeline.select", { name })} .style=${`top: ${yOf(endpoint)}px; height: ${height}px`}
      @click=${() => source.select(target)}>${name}</button>`;
  return html`
    ${frame.nodes.map(({ name }, node) => node % stride === 0 && button(name, node, stride * nodePitch, { type: "node", node }))}
    ${frame.clients.map(({ name }, client) => button(name, CLIENT_BASE + client, clientPitch, { type: "client", client }))}`;
}
